import { post } from './actions.js';

const PERIOD_MILLIS = 700;
const SLOW_MILLIS = 1_500;
const element = (id) => document.getElementById(id);
let providerDown = false;

/** Shows the trades from now on. `tell` gets each request of the button. */
export function showTrading(tell) {
  if (element('trading').hidden) {
    element('trading').hidden = false;
    element('provider').addEventListener('click', () => tell(post(`api/provider/${providerDown ? 'up' : 'down'}`)));
    poll();
  }
}

async function poll() {
  const waiting = () => say('waiting', 'Waiting for the portfolios…');
  const slow = setTimeout(waiting, SLOW_MILLIS);
  const view = await fetch('api/trading').then((answer) => answer.ok && answer.json()).catch(() => null);
  clearTimeout(slow);
  if (view) {
    show(view);
  } else {
    waiting();
  }
  setTimeout(poll, PERIOD_MILLIS);
}

function show(view) {
  const { inStates, inTable, confirmed } = view.counts;
  providerDown = view.providerDown;
  element('provider').textContent = providerDown ? 'Bring the provider back' : 'Take the provider down';
  element('in-states').textContent = inStates;
  element('in-table').textContent = inTable;
  element('confirmed').textContent = confirmed;
  if (inStates !== inTable || confirmed > inTable) {
    say('wrong', 'The counts differ.');
  } else if (view.discarded > 0) {
    say('good', `States and rows agree. Confirmations that an operator has discarded: ${view.discarded}.`);
  } else if (confirmed < inTable) {
    say('waiting', `States and rows agree. Confirmations that wait: ${view.waiting}.`);
  } else {
    say('good', 'All three counts agree.');
  }
}

function say(state, text) {
  element('agreement').dataset.state = state;
  element('agreement').textContent = text;
}
