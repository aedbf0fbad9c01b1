import { actionButton } from './actions.js';
import { go, state } from './address.js';
import { byId, make, show } from './dom.js';
import { findings } from './findings.js';
import { clock, number, span } from './format.js';
import { icon } from './parts.js';
import { STATUSES } from './statuses.js';

const ROLES = { ACTIVE: 'active', WAITING: 'waiting', CUT_OFF: 'cut off', STANDBY: 'a standby' };

export function showHeadline(model) {
  const { value: summary, problem, at } = model.cluster;
  const [first, ...others] = findings(model);
  const fresh = problem ? null : summary;
  document.title = `${first.text} · ${summary?.name ?? 'Supervisor'}`;
  byId('link').dataset.tone = problem ? 'bad' : summary ? 'good' : 'quiet';
  show(byId('link'), problem ? (summary ? `No news for ${span(Date.now() - at)}` : 'No data') : summary ? 'Live' : 'Connecting');
  byId('health').dataset.tone = first.tone;
  show(byId('health'), icon(first.symbol), make('div', {},
    make('p', { id: 'verdict', class: 'verdict', role: 'status' }, first.text),
    make('p', { id: 'reason' }, first.reason),
    fresh?.role && make('p', { id: 'role', class: 'role' }, roleText(summary.role)),
    fresh?.node && !model.pulse.problem && model.pulse.value?.awaitsLostNodes && actionButton('node', 'accept-losses', summary.node)));
  show(byId('findings'), others.map(({ tone, symbol, text, reason }) =>
    make('li', { 'data-tone': tone }, icon(symbol), make('span', {}, make('strong', {}, `${text}.`), ' ', reason))));
  showStatuses(summary, problem);
}

function roleText({ kind, since, address, activeNodes }) {
  const listed = activeNodes.length ? `The database lists as active: ${activeNodes.join(', ')}.` : 'It knows of no active node.';
  return `This node, ${address}, has been ${ROLES[kind]} since ${clock(since)}. ${listed}`;
}

function showStatuses(summary, isOld) {
  const statuses = summary?.statuses ?? {};
  const seen = Object.keys(STATUSES).filter((status) => statuses[status] || status === state.status);
  const part = (key, tone, amount) => amount > 0 && make('span', { 'data-key': key, 'data-tone': isOld ? 'quiet' : tone, style: `flex-grow: ${amount}` });
  show(byId('share'), seen.map((status) => part(status, STATUSES[status][2], statuses[status])), part('uncounted', 'warn', summary?.census?.uncounted));
  show(byId('statuses'), seen.map((status) => {
    const [label, symbol, tone, meaning] = STATUSES[status];
    const pressed = state.status === status;
    return make('button', { class: 'chip', 'data-key': status, 'data-tone': isOld ? 'quiet' : tone, title: meaning,
      'aria-pressed': String(pressed), onclick: () => go({ status: pressed ? '' : status }) },
    icon(isOld ? 'unknown' : symbol), isOld ? `Was ${label.toLowerCase()}` : label, make('strong', {}, number(statuses[status] ?? 0)));
  }));
}
