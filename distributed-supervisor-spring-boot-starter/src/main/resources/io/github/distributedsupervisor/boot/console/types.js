import { make } from './dom.js';
import { count } from './format.js';
import { backlogText, typeActions } from './messages.js';
import { link, panel, statusLabel } from './parts.js';
import { backlogOf, kindOf } from './statuses.js';

const NOUNS = { ENTITY: ['entity', 'entities'], WORKER: ['worker', 'workers'], undefined: ['child', 'children'] };

/** Shows each type of entities and workers, with its durable messages. A type that no node has can still have some. */
export function showTypes(model) {
  const { cluster, work, messages } = model;
  const counts = cluster.value?.census?.byType;
  const types = counts && work.value ? [...new Set([...counts.keys(), ...(messages.value?.types.map(({ type }) => type) ?? [])])].sort() : [];
  for (const [id, kinds] of [['entities', ['ENTITY', undefined]], ['workers', ['WORKER']]]) {
    const rows = types.filter((type) => kinds.includes(kindOf(type, model))).map((type) => row(type, counts.get(type) ?? 0, model));
    panel(id, model, [work, messages], rows.length > 0 && make('ul', { class: 'rows' }, rows));
  }
}

function row(type, amount, model) {
  const backlog = backlogOf(type, model);
  const condition = backlog?.paused ? 'PAUSED' : backlog?.deadLetters ? 'DEAD_LETTERS' : backlog?.retrying > 0 && 'FAILING';
  return make('li', { 'data-key': type },
    make('div', { class: 'who' }, link({ type }, type), condition && statusLabel(condition)),
    make('p', { class: 'what' }, `${count(amount, ...NOUNS[kindOf(type, model)])}. `, backlog && backlogText(backlog, 'message')),
    make('div', { class: 'acts' }, backlog && typeActions(backlog)));
}
