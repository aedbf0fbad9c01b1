import { clearFilters, go, isFiltered, state, trail } from './address.js';
import { byId, make, show } from './dom.js';
import { children, number, sentence } from './format.js';
import { childLink } from './names.js';
import { panel, select, statusLabel, swatch } from './parts.js';
import { PAGE } from './sources.js';
import { STANDBY, STATUSES, conditionOf, kindOf } from './statuses.js';

const COLUMNS = { name: 'Name', status: 'Status', type: 'Type', node: 'Node', restarts: 'Restarts' };
const ARROWS = { ascending: ' ▲', descending: ' ▼', none: '' };

export const TYPED = ['search', 'tenant'];

export function startTable() {
  let typing = 0;
  TYPED.forEach((name) => byId(name).addEventListener('input', () => {
    clearTimeout(typing);
    typing = setTimeout(() => go(Object.fromEntries(TYPED.map((each) => [each, byId(each).value.trim()])), { replace: true }), 200);
  }));
}

export function showTable(model) {
  const summary = model.cluster.value;
  const typeName = (type) => (kindOf(type, model) === 'JOB' ? `job ${type.slice(type.indexOf(':') + 1)}` : type);
  const types = [...(summary?.census?.byType.keys() ?? [])].sort().map((type) => [type, typeName(type)]);
  byId('tenant').hidden = !model.about.value?.tenants;
  show(byId('filters'),
    select('type', 'Type', [['', 'All types'], ...types], state.type, (type) => go({ type })),
    select('status', 'Status', [['', 'All statuses'], ...Object.entries(STATUSES).map(([status, [label]]) => [status, label])], state.status, (status) => go({ status })),
    select('node', 'Node', [['', 'All nodes'], ...(summary?.nodes ?? []).map(({ name }) => [name, name])], state.node, (node) => go({ node })),
    (isFiltered() || Boolean(summary?.refusal)) && make('button', { id: 'clear', onclick: clear }, 'Clear filters'));
  panel('children', model, [], !summary ? [] : [
    make('table', { 'aria-labelledby': 'children-title' },
      make('thead', {}, make('tr', {}, Object.keys(COLUMNS).map((column) => heading(column, summary.sort)))),
      make('tbody', { id: 'rows' }, summary.items.map((child) => row(child, model)))),
    summary.items.length === 0 && make('p', { id: 'none', class: 'none' }, whyNone(summary)),
    pages(summary),
  ]);
}

function clear() {
  TYPED.forEach((name) => (byId(name).value = ''));
  clearFilters();
  byId('search').focus();
}

/** Whoever sorts by restarts looks for the most. */
function heading(column, sort) {
  const [first, second] = column === 'restarts' ? [`-${column}`, column] : [column, `-${column}`];
  const order = sort === column ? 'ascending' : sort === `-${column}` ? 'descending' : 'none';
  return make('th', { scope: 'col', 'data-column': column, 'aria-sort': order },
    make('button', { onclick: () => go({ sort: (state.sort || 'name') === first ? second : first }) },
      COLUMNS[column], make('span', { 'aria-hidden': 'true' }, ARROWS[order])));
}

function row(child, model) {
  const { name, node, restarts } = child;
  const kind = kindOf(child.type, model);
  const type = kind === 'JOB' || kind === 'LISTENER' ? kind.toLowerCase() : [child.type, kind?.toLowerCase()].filter(Boolean).join(' ');
  const cell = (column, ...content) => make('td', { 'data-column': column }, content);
  return make('tr', { 'data-key': name, onclick: () => void (getSelection().toString() || go({ child: name })) },
    make('th', { scope: 'row', 'data-column': 'name' }, childLink(name),
      make('small', {}, type, node && ` on ${node.name}`, restarts > 0 && `, restarts: ${number(restarts)}`)),
    cell('status', statusLabel(conditionOf(child, model))),
    cell('type', type),
    cell('node', node ? [swatch(node.name), node.name] : '–'),
    cell('restarts', number(restarts)));
}

function whyNone({ role, refusal, nodes }) {
  if (role?.kind === 'STANDBY') {
    return STANDBY;
  }
  if (!refusal) {
    return isFiltered() ? 'No child matches these filters.' : 'There are no children.';
  }
  const why = state.status && !STATUSES[state.status] ? `There is no status “${state.status}”.`
    : state.node && !nodes.some(({ name }) => name === state.node) ? `The node ${state.node} is not in the cluster. It may have left.`
      : `This link does not work any more. ${sentence(refusal)}`;
  return `${why} Clear the filters to see all children.`;
}

function pages({ total: counted, sort, after, census }) {
  const total = isFiltered() || !counted ? counted : census.total;
  const capped = (state.sort || 'name') !== sort ? ' In the order of their names, because more than 1,000 match.' : '';
  const button = (id, label, disabled, onclick) => make('button', { id, disabled, onclick }, label);
  return make('div', { class: 'pages' },
    make('p', { id: 'matches', role: 'status' },
      total > 0 && `${children(total)}${isFiltered() ? ' found' : ''}, page ${trail().length + 1} of ${Math.ceil(total / PAGE)}.${capped}`),
    button('previous', 'Previous', !state.after, () => go({ after: trail().at(-1) ?? '' }, { pages: trail().slice(0, -1) })),
    button('next', 'Next', !after, () => go({ after }, { pages: [...trail(), state.after] })));
}
