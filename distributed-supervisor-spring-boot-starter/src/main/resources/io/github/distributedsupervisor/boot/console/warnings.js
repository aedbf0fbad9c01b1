import { actionButton } from './actions.js';
import { make } from './dom.js';
import { duration } from './format.js';
import { childLink } from './names.js';
import { panel } from './parts.js';

const list = (id, items) => items?.length > 0 && make('ul', { class: 'news scrolls', tabindex: 0, 'aria-labelledby': `${id}-title` }, items);

export function showWarnings(model) {
  const { halted, stuck, differences } = model;
  panel('missing', model, [halted], list('missing', halted.value?.missing.map((name) => make('li', { 'data-key': name },
    childLink(name), ' ', actionButton('child', 'start', { name }, name)))));
  panel('stuck', model, [stuck], list('stuck', stuck.value?.map(({ name, node, busyMillis }) => make('li', { 'data-key': name },
    childLink(name), ` has been in one method for at least ${duration(busyMillis)}, on ${node.name}.`))));
  panel('declarations', model, [differences], list('declarations', differences.value?.map((each) => make('li', { 'data-key': each.name },
    make('strong', {}, each.name), ` ${each.difference}. ${each.advice}. `,
    each.difference.startsWith('differs') && actionButton('child', 'update', each, each.name)))));
}
