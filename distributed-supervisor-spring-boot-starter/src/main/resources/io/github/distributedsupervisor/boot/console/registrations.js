import { state } from './address.js';
import { make } from './dom.js';
import { count } from './format.js';
import { partsOf, tenantLabel } from './names.js';
import { moment, panel, swatch } from './parts.js';

/** The search for children also selects the registrations whose names begin with its text. */
export function showRegistrations(model) {
  const page = model.registrations.value;
  panel('registrations', model, [model.registrations], page?.total > 0 && [
    make('p', {}, `${count(page.total, 'object is', 'objects are')} registered. `, hint(page)),
    make('ul', { class: 'rows' }, page.items.map(({ name, node, since }) => make('li', { 'data-key': name },
      make('div', { class: 'who' }, make('bdi', {}, partsOf(name).plain), tenantLabel(partsOf(name).tenant)),
      make('div', { class: 'what' }, make('p', {}, swatch(node), `on ${node} since `, moment(since)))))),
  ]);
}

function hint({ items, next }) {
  if (state.search) {
    return items.length ? `The names of these begin with “${state.search}”.` : `No name begins with “${state.search}”.`;
  }
  return next && 'To find one, type the beginning of its name into the search below.';
}
