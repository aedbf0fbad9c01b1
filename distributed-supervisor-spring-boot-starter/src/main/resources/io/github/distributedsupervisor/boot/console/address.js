import { byId } from './dom.js';
import { focus } from './focus.js';

const FILTERS = ['search', 'tenant', 'status', 'type', 'node'];
const NAMES = ['supervisor', ...FILTERS, 'sort', 'after', 'child'];

/** All that the page shows is in its address, so that it can be sent to somebody. */
export const state = {};

let changed = () => {};

function fromAddress() {
  const query = new URLSearchParams(location.search);
  NAMES.forEach((name) => (state[name] = query.get(name) ?? ''));
  state.status = state.status.toUpperCase();
  changed();
}

/** The address of this page with some changes; other filters begin on the first page. */
export function address(changes) {
  const next = { ...state, ...changes };
  if (!('after' in changes) && [...FILTERS, 'sort', 'supervisor'].some((name) => next[name] !== state[name])) {
    next.after = '';
  }
  return `?${new URLSearchParams(NAMES.filter((name) => next[name]).map((name) => [name, next[name]]))}`;
}

export function go(changes, { replace = false, pages = trail() } = {}) {
  const target = address(changes);
  history[replace ? 'replaceState' : 'pushState']({ trail: new URLSearchParams(target).get('after') ? pages : [] }, '', target);
  fromAddress();
  if (changes.type || changes.node || changes.status) {
    byId('children').scrollIntoView();
    focus(document.activeElement.closest('#filters *') ?? byId('children'));
  }
}

/** Where the pages before this one begin, as far as they were seen. */
export const trail = () => history.state?.trail ?? [];

export const isFiltered = () => FILTERS.some((name) => state[name]);

export const clearFilters = () => go(Object.fromEntries([...FILTERS, 'sort', 'after'].map((name) => [name, ''])));

export function onChange(listener) {
  changed = listener;
}

addEventListener('popstate', fromAddress);
fromAddress();
