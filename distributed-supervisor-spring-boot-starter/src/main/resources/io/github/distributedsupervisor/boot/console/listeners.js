import { make } from './dom.js';
import { count, sum } from './format.js';
import { MOST_HELD, backlogText, typeActions } from './messages.js';
import { link, panel, statusLabel } from './parts.js';
import { plot } from './plot.js';
import { listed } from './sources.js';
import { backlogOf, conditionOf } from './statuses.js';

export function showListeners(model) {
  const listeners = model.work.value?.listeners ?? [];
  panel('listeners', model, [model.work, model.messages],
    listeners.length > 0 && make('ul', { class: 'rows' }, listeners.map((listener) => row(listener, model))));
}

function row(listener, model) {
  const { type, name, trend } = listener;
  const backlog = backlogOf(type, model);
  const { read } = model.messages;
  // the last sample is some seconds old, and must not contradict the text beside it
  const waiting = backlog ? [...trend.filter(({ at }) => at < read), { at: read, waiting: backlog.due + backlog.deadLetters }] : trend;
  return make('li', { 'data-key': type },
    make('div', { class: 'who' }, link({ child: name }, type), statusLabel(conditionOf(listener, model)),
      model.messages.value && make('p', {}, backlogText(backlog ?? {}, 'event')), heldKeys(name, model.messages.value)),
    make('div', { class: 'what' },
      plot('Handled per second', trend, 'rate', model.work.read), plot('Waiting', waiting, 'waiting', model.work.read)),
    make('div', { class: 'acts' }, typeActions(backlog ?? { type })));
}

/** A failed event holds back the later ones of its key. Only the listed failures are known. */
function heldKeys(name, messages) {
  const held = messages?.failed.filter(({ receiver, heldBack }) => receiver === name && heldBack > 0).map(({ heldBack }) => heldBack) ?? [];
  const more = messages?.next || listed.cursors.length > 0 || held.includes(MOST_HELD);
  const behind = count(sum(held), 'event waits', 'events wait');
  return held.length > 0 && make('p', { class: 'held' },
    link({ child: name }, `${more ? 'At least ' : ''}${count(held.length, 'key is', 'keys are')} held`), `, and ${behind} behind ${held.length === 1 ? 'it' : 'them'}.`);
}
