import { address, go } from './address.js';
import { byId, choose, make, sync, write } from './dom.js';
import { TYPE_ACTIONS, count, duration } from './words.js';

const STATUSES = {
  RETRYING: ['warn', 'is going to be retried'],
  DEAD_LETTER: ['bad', 'is a dead letter'],
  REFUSED: ['quiet', 'was refused'],
};

/** The type of the listed messages, and the cursors of the pages up to the one that is shown. */
let listed = { type: '', cursors: [] };

export const failedPage = () => ({ type: listed.type, after: listed.cursors.at(-1) });

/** Shows the backlog and the failures of durable messages, if a type can receive some. */
export function showMessages(messages, change, reload) {
  const { types, failed, next } = messages;
  byId('messages').hidden = types.length === 0;
  write(byId('backlog'), backlogText(messages));
  sync(byId('message-types'), types, (each) => [each.type, each.paused], (each) => showType(each, change), updateType);

  const turn = (type, cursors) => {
    listed = { type, cursors };
    reload();
  };
  const { type, cursors } = listed;
  byId('failed-pages').hidden = failed.length === 0 && !type && cursors.length === 0;
  choose(byId('failed-type'), [['', 'All types'], ...types.map((each) => [each.type, each.type])], type);
  byId('failed-type').onchange = (event) => turn(event.target.value, []);
  Object.assign(byId('failed-previous'), { disabled: cursors.length === 0, onclick: () => turn(type, cursors.slice(0, -1)) });
  Object.assign(byId('failed-next'), { disabled: !next, onclick: () => turn(type, [...cursors, next]) });
  byId('failed-messages').hidden = failed.length === 0;
  sync(byId('failed-messages'), failed, (each) => JSON.stringify(each), (each) => showFailed(each, change),
    (element, each) => updateFailed(element, each, types));
}

function backlogText({ due, retrying, delayed, deadLetters, refused, oldestDueMillis }) {
  const failing = retrying ? ` (${retrying.toLocaleString('en')} failing)` : '';
  const numbers = [[due, `is due${failing}`, `are due${failing}`], [delayed, 'is delayed', 'are delayed'],
    [deadLetters, 'is a dead letter', 'are dead letters'], [refused, 'was refused', 'were refused']]
    .filter(([number]) => number > 0).map((each) => count(...each));
  return `${numbers.join(', ') || 'No message waits'}.${due + deadLetters ? ` The oldest has been due for ${duration(oldestDueMillis)}.` : ''}`;
}

function showType({ type, paused }, change) {
  const button = (action) => {
    const { label, danger } = TYPE_ACTIONS[action];
    const onclick = () => change('message-type', action, { id: type, name: `Type ${type}` });
    return make('button', { type: 'button', class: danger && 'danger', 'aria-label': `${label} messages to ${type}`, onclick }, `${label} …`);
  };
  return make('li', {}, make('div', { class: 'bar' },
    make('p', {}, make('strong', {}, paused ? `${type} is paused: ` : `${type}: `), make('span')),
    ...(change ? [paused ? 'resume' : 'pause', 'repeat', 'discard'].map(button) : [])));
}

function updateType(element, each) {
  element.dataset.tone = each.deadLetters ? 'bad' : each.paused || each.retrying ? 'warn' : 'quiet';
  write(element.querySelector('span'), backlogText(each));
}

function showFailed({ id, receiver, method, arguments: values, status, attempts, cause, nextAttempt }, change) {
  const [tone, meaning] = STATUSES[status];
  const target = { id, name: `Message ${id} to ${receiver}` };
  const button = (action, label, style) => make('button',
    { type: 'button', class: style, 'aria-label': `${label} message ${id}`, onclick: () => change('message', action, target) }, `${label} …`);
  const open = (event) => {
    event.preventDefault();
    go({ child: receiver });
  };
  const fact = (term, ...content) => [make('dt', {}, term), make('dd', {}, ...content)];
  return make('li', { 'data-tone': tone },
    make('div', { class: 'bar' },
      make('p', {}, make('strong', {}, `Message ${id} to `, make('a', { href: address({ child: receiver }), onclick: open }, receiver)), ` ${meaning}.`),
      ...(change ? [button('repeat', 'Retry'), button('discard', 'Discard', 'danger')] : [])),
    make('dl', {},
      ...fact('Method', make('code', { title: method }, method.replace(/[\w.$]*[.$]/g, '').replaceAll(',', ', '))),
      ...fact('Arguments', make('code', {}, values)),
      ...fact('Cause', cause, attempts > 0 && make('small', {}, ` after ${count(attempts, 'attempt', 'attempts')}`)),
      ...(nextAttempt ? fact('Next attempt', make('time', { datetime: nextAttempt })) : [])));
}

function updateFailed(element, { receiver, nextAttempt }, types) {
  if (nextAttempt) {
    const at = new Date(nextAttempt);
    const millis = at - Date.now();
    const due = millis > 0 ? `In ${duration(millis)}, at ${at.toLocaleString()}` : 'Due now';
    const isPaused = types.some(({ type, paused }) => paused && receiver.startsWith(`${type}:`));
    write(element.querySelector('time'), isPaused ? `${due}, but its type is paused` : due);
  }
}
