import { address, go, state } from './address.js';
import { byId, choose, icon, make, swatch, sync, write } from './dom.js';
import { ACTIONS, STATUSES, children, downtime, duration, newsText, roleText, verdict } from './words.js';

const link = (changes, text, attributes) => make('a', { href: address(changes), ...attributes }, text);

/** Follows a link within the page, unless somebody wants it in another tab. */
export function follow(event, changes) {
  if (!event.ctrlKey && !event.metaKey && !event.shiftKey && event.button === 0) {
    event.preventDefault();
    go(changes());
  }
}

export function showHealth(summary) {
  const [tone, symbol, text, reason] = verdict(summary);
  const health = byId('health');
  if (health.dataset.tone !== tone || health.dataset.symbol !== symbol) {
    Object.assign(health.dataset, { tone, symbol });
    health.querySelector('use').setAttribute('href', `#${symbol}`);
  }
  write(byId('verdict'), text);
  write(byId('reason'), reason);
  byId('role').hidden = !summary.role;
  write(byId('role'), summary.role ? roleText(summary.role, timeOf(summary.role.since)) : '');
  document.title = `${text} · ${summary.name}`;
}

export function showStatuses({ statuses }) {
  const seen = Object.keys(STATUSES).filter((status) => statuses[status] || status === state.status);
  sync(byId('share'), seen, (status) => status, () => make('span'), (part, status) => {
    part.dataset.tone = STATUSES[status][2];
    part.style.flexGrow = statuses[status] ?? 0;
  });
  sync(
    byId('statuses'),
    seen,
    (status) => status,
    (status) => {
      const [label, symbol, tone, meaning] = STATUSES[status];
      const toggle = () => go({ status: state.status === status ? '' : status });
      return make('button', { type: 'button', class: 'chip', 'data-tone': tone, title: meaning, onclick: toggle },
        icon(symbol), label, make('strong'));
    },
    (chip, status) => {
      write(chip.lastChild, (statuses[status] ?? 0).toLocaleString('en'));
      chip.setAttribute('aria-pressed', state.status === status);
    },
  );
}

/** Lists the children and listeners whose method has not returned. */
export function showStuck(stuck) {
  byId('stuck').hidden = stuck.length === 0;
  const create = ({ name: child }) => make('li', {},
    link({ child }, child, { onclick: (event) => follow(event, () => ({ child })) }), make('span'));
  sync(byId('stuck-children'), stuck, ({ name, node }) => [name, node.id], create, (item, { node, busyMillis }) =>
    write(item.lastChild, ` has been in one method for at least ${duration(busyMillis)}, on ${node.name}.`));
}

const streams = (count) => `${count.toLocaleString('en')} ${count === 1 ? 'stream' : 'streams'}`;

export function showNodes({ nodes, role }, open, onAsk, onChange) {
  const most = Math.max(1, ...nodes.map((node) => node.children));
  sync(
    byId('nodes'),
    nodes,
    (node) => node.id,
    (node) => {
      const name = link({ node: node.name }, node.name);
      name.addEventListener('click', (event) => follow(event, () => ({ node: state.node === node.name ? '' : node.name })));
      return make('li', { class: 'node' }, swatch(node.name), make('div', {}, name, make('p'),
        make('span', { class: 'load', 'aria-hidden': 'true' }, make('span'))),
        make('div', { class: 'acts' },
          make('button', { type: 'button', 'aria-label': `What if ${node.name} is lost`, onclick: () => onAsk(node) }, 'What if …')));
    },
    (card, node) => {
      card.node = node;
      const [name, detail, load] = card.querySelector('div').children;
      name.href = address({ node: node.name });
      name.title = node.address;
      name.toggleAttribute('aria-current', state.node === node.name);
      write(detail, [
        node.children < 0 ? 'does not answer' : children(node.children),
        node.draining && 'takes no children',
        open[node.id]?.served > 0 && `serves ${streams(open[node.id].served)}`,
        open[node.id]?.read > 0 && `reads ${streams(open[node.id].read)}`,
        node.load !== null && `${Math.round(100 * node.load)} % CPU`,
        node.version && `version ${node.version}`,
      ].filter(Boolean).join(' · '));
      load.firstChild.style.width = `${(100 * Math.max(0, node.children)) / most}%`;
      load.firstChild.style.setProperty('--owner', card.firstChild.style.getPropertyValue('--owner'));
      const standby = role?.kind === 'STANDBY';
      card.lastChild.firstChild.hidden = standby;
      const other = standby ? 'accept-losses' : nodes.length > 1 ? 'drain' : '';
      const action = !onChange ? (node.draining ? 'badge' : '') : node.draining ? 'undrain' : other;
      if (card.dataset.action !== action) {
        card.dataset.action = action;
        card.querySelector('.action')?.remove();
        if (action === 'badge') {
          card.lastChild.append(make('span', { class: 'action badge' }, icon('busy'), 'Drained'));
        } else if (action) {
          card.lastChild.append(make('button', { type: 'button', class: 'action', 'aria-label': `${ACTIONS[action].label} ${node.name}`,
            onclick: () => onChange(action, card.node) }, `${ACTIONS[action].label} …`));
        }
      }
    },
  );
}

const FEW = 24;
const DAY = 24 * 60 * 60 * 1000;

/** The time of day, with the date when that was not today or yesterday. */
function timeOf(at) {
  const date = new Date(at);
  return Date.now() - date < DAY ? date.toLocaleTimeString() : date.toLocaleString();
}

/** Nodes that are gone are on no card, so somebody who comes later is told of them here. */
export function showNews(news) {
  sync(byId('news'), news, ({ node }) => node, () => make('li'), (item, each) => {
    const shown = JSON.stringify(each);
    if (item.dataset.shown !== shown) {
      item.dataset.shown = shown;
      item.replaceChildren(make('time', { datetime: each.at }, timeOf(each.at)), ` ${newsText(each)}`,
        ...(each.restarted.length ? [showRestarted(each.restarted)] : []));
    }
  });
}

/** @param change null when the page may not change anything */
export function showDifferences(differences, change) {
  byId('declarations').hidden = differences.length === 0;
  sync(byId('differences'), differences, (each) => JSON.stringify(each), (each) =>
    make('li', {}, make('strong', {}, each.name), ` ${each.difference}. ${each.advice}. `,
      change && each.difference.startsWith('differs')
        && make('button', { type: 'button', 'aria-label': `Update ${each.name}`, onclick: () => change('update', each) }, 'Update')),
  () => {});
}

/** Where the children of a lost node run now. */
function showRestarted(restarted) {
  const nodes = [...new Set(restarted.map((each) => each.node))].sort();
  return make('details', { open: restarted.length <= FEW }, make('summary', {}, 'Where they run now, and how long it took'),
    ...nodes.map((node) => make('p', {}, make('strong', {}, swatch(node), node), ...restarted.filter((each) => each.node === node).map(({ child, downtimeMillis }) =>
      make('span', {}, link({ child }, child, { onclick: (event) => follow(event, () => ({ child })) }), downtimeMillis ? ` ${downtime(downtimeMillis)}` : '')))));
}

export function showFilters({ types, nodes }) {
  const typeNames = Object.keys(types);
  choose(byId('type'), [['', 'All types'], ...typeNames.map((type) => [type, type])], state.type);
  choose(byId('node'), [['', 'All nodes'], ...nodes.map((node) => [node.name, node.name])], state.node);
}
