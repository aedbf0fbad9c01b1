import { read } from './api.js';
import { make, show } from './dom.js';
import { count } from './format.js';

const WITHHELD = {
  HIDDEN: 'hidden',
  UNKNOWN: 'not shown, because this node cannot tell whether it is sensitive',
  CYCLE: 'refers to an object around it',
};
const OPEN_LEVELS = 2;

/** A state is read only when somebody asks for it, because it may have personal data, and each read is audited. */
export function stateSection(name) {
  const content = make('div', { class: 'content' });
  const button = make('button', {}, 'Show');
  button.addEventListener('click', async () => {
    const shown = await read('state', { name }).then(showState, (problem) => [note(`The state was not read: ${problem.message}`, 'bad')]);
    content.replaceChildren(...shown.filter(Boolean));
    show(button, 'Read again');
  });
  return make('section', { class: 'state', 'data-key': name, 'data-fixed': true },
    make('div', { class: 'bar' }, make('h3', {}, 'Saved state'), button), content);
}

const note = (text, tone) => make('p', { 'data-tone': tone, role: tone && 'alert' }, text);

function showState({ status, stateVersion, tree, problem }) {
  const age = ['PASSIVE', 'QUARANTINED'].includes(status) ? '' : ' Unless the child is durable, it may have changed since its last save.';
  return [
    problem && note(problem, 'warn'),
    !tree && !problem && note('It has saved no state.'),
    tree && make('ul', { class: 'tree' }, showNode(tree, 0)),
    tree && note(`State version ${stateVersion}, read at ${new Date().toLocaleTimeString()}.${age}`),
  ];
}

function showNode({ name, kind, type, text, parts, omitted }, level) {
  const label = level > 0 && [make('bdi', { class: 'name' }, name === '' ? '""' : name), ': '];
  const line = (...content) => [label, content];
  if (kind === 'VALUE') {
    return make('li', {}, line(make('bdi', { class: 'value' }, type === 'String' ? `"${text}"` : text),
      omitted > 0 && make('small', {}, ` and ${count(omitted, 'more character', 'more characters')}`)));
  }
  if (kind !== 'OBJECT') {
    return make('li', {}, line(make('em', {}, WITHHELD[kind])));
  }
  const size = parts.length + omitted;
  const head = line(type, ' ', make('small', {}, size ? count(size, 'part', 'parts') : 'empty'));
  return size === 0 ? make('li', {}, head) : make('li', {}, make('details', { open: level < OPEN_LEVELS && parts.length <= 20 },
    make('summary', {}, head),
    make('ul', {}, parts.map((part) => showNode(part, level + 1)),
      omitted > 0 && make('li', {}, make('em', {}, `${count(omitted, 'more part is', 'more parts are')} left out`)))));
}
