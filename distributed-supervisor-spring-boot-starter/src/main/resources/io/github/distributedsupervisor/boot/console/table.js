import { address, clearFilters, go, isFiltered, state, trail } from './address.js';
import { byId, icon, make, swatch, sync, write } from './dom.js';
import { follow } from './overview.js';
import { STATUSES, count } from './words.js';

const COLUMNS = { name: 'Name', status: 'Status', type: 'Type', node: 'Node', restarts: 'Restarts' };

let next = null;

export function showColumns(sort) {
  const columns = byId('columns');
  sync(
    columns,
    Object.keys(COLUMNS),
    (column) => column,
    (column) => make('th', { scope: 'col', 'data-column': column },
      make('button', { type: 'button', onclick: () => turn(column) }, COLUMNS[column], make('span', { 'aria-hidden': 'true' }))),
    (cell, column) => {
      const order = sort === column ? 'ascending' : sort === `-${column}` ? 'descending' : 'none';
      cell.setAttribute('aria-sort', order);
      write(cell.querySelector('span'), { ascending: ' ▲', descending: ' ▼', none: '' }[order]);
    },
  );
}

/** Whoever sorts by restarts looks for the most. */
function turn(column) {
  const [first, second] = column === 'restarts' ? [`-${column}`, column] : [column, `-${column}`];
  go({ sort: (state.sort || 'name') === first ? second : first });
}

export function statusLabel(status) {
  const [label, symbol, tone] = STATUSES[status] ?? [status, 'waits', 'warn'];
  return make('span', { class: 'status', 'data-tone': tone }, icon(symbol), label);
}

export function showRows({ role, items, total, sort, after }) {
  next = after;
  showColumns(sort);
  sync(
    byId('rows'),
    items,
    (child) => child.name,
    (child) => {
      const open = () => ({ child: child.name });
      const name = make('a', { href: address(open()) }, child.name);
      const row = make('tr', {}, make('th', { scope: 'row', 'data-column': 'name' }, name, make('small')),
        ...['status', 'type', 'node', 'restarts'].map((column) => make('td', { 'data-column': column })));
      row.addEventListener('click', (event) => {
        if (event.target === name || !getSelection().toString()) {
          follow(event, open);
        }
      });
      return row;
    },
    showRow,
  );
  const asked = state.sort || 'name';
  const capped = asked !== sort ? ' In the order of their names, because more than 1,000 match.' : '';
  write(byId('matches'), total ? `${count(total, 'child', 'children')}${isFiltered() ? ' found' : ''}, page ${trail().length + 1} of ${Math.max(1, Math.ceil(total / 50))}.${capped}` : '');
  byId('none').hidden = items.length > 0;
  write(byId('none'), role?.kind === 'STANDBY' ? 'A standby does not know the children. Open this page on an active node.'
    : isFiltered() ? 'No child matches these filters.' : 'There are no children.');
  byId('clear').hidden = !isFiltered();
  byId('previous').disabled = !state.after;
  byId('next').disabled = !after;
}

function showRow(row, child) {
  row.querySelector('a').href = address({ child: child.name });
  const shown = JSON.stringify([child.status, child.type, child.node?.name, child.restarts]);
  if (row.dataset.shown === shown) {
    return;
  }
  const [name, status, type, node, restarts] = row.children;
  const isNew = !row.dataset.shown;
  row.dataset.shown = shown;
  write(name.querySelector('small'), [child.type, child.node?.name].filter(Boolean).join(' on '));
  status.replaceChildren(statusLabel(child.status));
  write(type, child.type);
  node.replaceChildren(...(child.node ? [swatch(child.node.name), child.node.name] : ['–']));
  write(restarts, child.restarts.toLocaleString('en'));
  if (!isNew) {
    row.classList.remove('changed');
    void row.offsetWidth; // lets the animation begin anew
    row.classList.add('changed');
  }
}

export function startTable() {
  showColumns(state.sort || 'name');
  byId('next').addEventListener('click', () => go({ after: next }, { trail: [...trail(), state.after] }));
  byId('previous').addEventListener('click', () => go({ after: trail().at(-1) ?? '' }, { trail: trail().slice(0, -1) }));
  byId('clear').addEventListener('click', () => {
    byId('search').value = '';
    clearFilters();
    byId('search').focus();
  });
  byId('type').addEventListener('change', (event) => go({ type: event.target.value }));
  byId('node').addEventListener('change', (event) => go({ node: event.target.value }));
  let typing = 0;
  byId('search').addEventListener('input', (event) => {
    clearTimeout(typing);
    typing = setTimeout(() => go({ search: event.target.value.trim() }, { replace: true }), 200);
  });
}
