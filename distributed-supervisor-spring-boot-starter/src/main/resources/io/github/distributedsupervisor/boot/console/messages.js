import { actionButton } from './actions.js';
import { make } from './dom.js';
import { count, due, number, span } from './format.js';
import { childLink, nameText } from './names.js';
import { fact, panel, select } from './parts.js';
import { listFailed, listed } from './sources.js';
import { backlogOf, kindOf } from './statuses.js';

const STATUSES = {
  RETRYING: ['warn', 'is going to be retried'],
  DEAD_LETTER: ['bad', 'is a dead letter'],
  REFUSED: ['quiet', 'was refused'],
};

/** The events behind a failed one are counted up to this number. */
export const MOST_HELD = 1000;

export function showMessages(model) {
  const { types = [], failed = [], next } = model.messages.value ?? {};
  const { type, key, tenant, cursors } = listed;
  const field = (name, label) => make('input', {
    id: `failed-${name}`, type: 'search', placeholder: label, 'aria-label': `${label} of the failed events`, autocomplete: 'off',
    'data-key': `${name} of ${type}`, value: listed[name], onchange: (event) => listFailed({ [name]: event.target.value }),
  });
  const ofKey = { id: type, name: `The key ${key} of ${type}`, parameters: { key, tenant } };
  const turn = (id, label, disabled, to) =>
    make('button', { id, 'aria-label': `${label} failed messages`, disabled, onclick: () => listFailed({ cursors: to }) }, label);
  panel('messages', model, [model.messages], (failed.length > 0 || type !== '' || cursors.length > 0) && [
    make('div', { class: 'bar' },
      select('failed-type', 'Type of the failed messages', [['', 'All types'], ...types.map((each) => [each.type, each.type])], type, (chosen) => listFailed({ type: chosen, key: '', tenant: '' })),
      type !== '' && kindOf(type, model) === 'LISTENER' && [field('key', 'Key'), model.about.value?.tenants && field('tenant', 'Tenant')],
      key !== '' && failed.length > 0 && ['repeat', 'discard'].map((action) => actionButton('event-key', action, ofKey)),
      turn('failed-previous', 'Previous', cursors.length === 0, cursors.slice(0, -1)),
      turn('failed-next', 'Next', !next, [...cursors, next])),
    failed.length === 0 ? make('p', { class: 'none' }, 'No failed message is on this page.')
      : make('ul', { id: 'failed-messages', class: 'failed scrolls', tabindex: 0, 'aria-label': 'Messages that have failed' },
        failed.map((each) => showFailed(each, model, model.messages.read))),
  ]);
}

export function backlogText({ due: waiting, retrying, delayed, deadLetters, refused, oldestDueMillis }, noun) {
  const failing = retrying ? ` (${number(retrying)} failing)` : '';
  const numbers = [[waiting, `waits${failing}`, `wait${failing}`], [delayed, 'is delayed', 'are delayed'],
    [deadLetters, 'is a dead letter', 'are dead letters'], [refused, 'was refused', 'were refused']]
    .filter(([amount]) => amount > 0).map(([amount, one, many], i) => (i ? count(amount, one, many) : count(amount, `${noun} ${one}`, `${noun}s ${many}`)));
  const oldest = waiting + deadLetters > 0 ? ` The oldest has been due for ${span(oldestDueMillis)}.` : '';
  return `${numbers.join(', ') || `No ${noun} waits`}.${oldest}`;
}

export function typeActions({ type, paused, retrying, deadLetters, refused }) {
  return [paused ? 'resume' : 'pause', ...(retrying + deadLetters + refused > 0 ? ['repeat', 'discard'] : [])]
    .map((action) => actionButton('message-type', action, { id: type, name: type }, `messages to ${type}`));
}

export function showFailed({ id, receiver, method, arguments: values, status, attempts, cause, nextAttempt, heldBack }, model, read) {
  const [tone, meaning] = STATUSES[status];
  const target = { id, name: `Message ${id} to ${nameText(receiver)}` };
  const isPaused = backlogOf(receiver.split(':')[0], model)?.paused;
  return make('li', { 'data-key': id, 'data-tone': tone },
    make('div', { class: 'bar' },
      make('p', {}, make('strong', {}, `Message ${id} to `, childLink(receiver)), ` ${meaning}.`),
      ['repeat', 'discard'].map((action) => actionButton('message', action, target, `message ${id}`))),
    make('dl', { class: 'pairs' },
      fact('Method', make('code', { title: method }, method.replace(/[\w.$]*[.$]/g, '').replaceAll(',', ', '))),
      fact('Arguments', make('code', {}, values)),
      fact('Cause', cause, attempts > 0 && make('small', {}, ` after ${count(attempts, 'attempt', 'attempts')}`)),
      heldBack > 0 && fact('Holds back', `${heldBack < MOST_HELD ? '' : 'At least '}${count(heldBack, 'later event', 'later events')} of its key`),
      nextAttempt && fact('Next attempt', make('time', { datetime: nextAttempt }, due(nextAttempt, read), isPaused && ', but its type is paused'))));
}
