// The parts that several panels have.

import { address, go } from './address.js';
import { byId, make, show } from './dom.js';
import { clock, sentence, span, sum } from './format.js';
import { CONDITIONS } from './statuses.js';

export const icon = (name) => make('svg', { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' }, make('use', { href: `#${name}` }));

export const moment = (at) => make('time', { datetime: at }, clock(at));

export const fact = (term, ...content) => make('div', { 'data-key': term }, make('dt', {}, term), make('dd', {}, content));

/** The same colour for the same node, as on other pages. Neighbouring names get different ones. */
export function owner(node) {
  return `--owner: var(--node-${(sum([...node].map((each) => each.codePointAt(0))) + 5) % 8})`;
}

export const swatch = (node) => make('span', { class: 'swatch', 'aria-hidden': 'true', style: owner(node) });

/** A link within the page, unless somebody wants it in another tab. */
export function link(changes, text, attributes) {
  const onclick = (event) => {
    event.stopPropagation();
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey && event.button === 0) {
      event.preventDefault();
      go(changes);
    }
  };
  return make('a', { href: address(changes), onclick, ...attributes }, text);
}

/** The value stays an option even when it is not among the options any more. */
export function select(id, label, options, value, onChoice) {
  const offered = options.some(([each]) => each === value) ? options : [...options, [value, value]];
  return make('select', { id, 'aria-label': label, onchange: (event) => onChoice?.(event.target.value) },
    offered.map(([each, text]) => make('option', { value: each, selected: each === value, 'data-key': each }, text)));
}

export function statusLabel(condition) {
  const [label, symbol, tone] = CONDITIONS[condition] ?? [condition, 'waits', 'warn'];
  return make('span', { class: condition === 'SILENT' ? 'status silent' : 'status', 'data-tone': tone }, icon(symbol), make('span', {}, label));
}

/** Wraps what comes from these sources. If one of them is old, it says so, loses its colours, and switches its actions off. */
export function dated(sources, ...content) {
  const [old] = sources.filter(({ problem }) => problem).sort((one, other) => one.at - other.at);
  const note = old && make('p', { class: 'old' }, icon('unknown'), make('span', {},
    `${old.value ? `Old data, from ${clock(old.at)} (${span(Date.now() - old.at)} ago)` : 'Not known'}. ${old.isExplained ? '' : sentence(old.problem)}`));
  const element = make('div', { class: 'dated', 'data-old': Boolean(old) }, note ?? null, content);
  if (old) {
    element.querySelectorAll('button.act').forEach((button) => (button.disabled = true));
    element.querySelectorAll('.status:not(.silent)').forEach((label) => label.replaceChildren(icon('unknown'), `Was ${label.textContent.toLowerCase()}`));
  }
  return element;
}

/** Shows a section, or hides it if it has no content. All panels are as old as the connection to the node. */
export function panel(id, model, sources, content) {
  const all = [model.cluster, ...sources].map((source) => ({ ...source, isExplained: Boolean(model.cluster.problem) })); // by the headline
  byId(id).hidden = !content;
  show(byId(id).querySelector('.body'), content ? dated(all, content) : null);
}
