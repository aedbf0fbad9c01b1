const SHAPES = ['svg', 'use', 'path'];
const HANDLERS = ['onclick', 'onchange'];

export const byId = (id) => document.getElementById(id);

const isThere = (value) => value !== null && value !== undefined && value !== false;

/** Lets a long name wrap after its punctuation, so that no line ends inside a word. */
const wrappable = (text) => text.split(/(\S{20,})/).flatMap((part, i) => i % 2 === 0 ? [part]
  : part.match(/[^.:/_$(,=]*[.:/_$(,=]*/g).filter(Boolean).flatMap((piece) => [piece, document.createElement('wbr')]));

const nodesOf = (content, wraps = true) => content.flat(Infinity).filter(isThere)
  .flatMap((each) => (wraps && typeof each === 'string' ? wrappable(each) : [each]))
  .filter((each) => each !== '').map((each) => (each instanceof Node ? each : new Text(each)));

/** Makes an element. Text is always text, whatever it contains. */
export function make(tag, attributes = {}, ...content) {
  const element = SHAPES.includes(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  Object.entries(attributes).filter(([, value]) => isThere(value)).forEach(([name, value]) => set(element, name, value));
  element.append(...nodesOf(content, tag !== 'option'));
  return element;
}

function set(element, name, value) {
  if (HANDLERS.includes(name)) {
    element[name] = value;
  } else if (name === 'style') {
    element.style.cssText = value; // the policy of the page forbids the attribute
  } else {
    element.setAttribute(name, value === true ? '' : value);
  }
}

/**
 * Gives an element this content, and changes only what differs, so that the focus and a selection stay. Elements are
 * matched by their tag, class and `data-key`. One with `data-fixed` is never changed.
 */
export const show = (parent, ...content) => patch(parent, nodesOf(content));

function patch(parent, wanted) {
  const keyOf = (node) => `${node.nodeName} ${node.getAttribute?.('class')} ${node.dataset?.key}`;
  const present = new Map();
  parent.childNodes.forEach((node) => present.set(keyOf(node), [...(present.get(keyOf(node)) ?? []), node]));
  const kept = wanted.map((node) => present.get(keyOf(node))?.shift());
  [...present.values()].flat().forEach((node) => node.remove());
  wanted.forEach((fresh, i) => {
    const node = kept[i] ? update(kept[i], fresh) : fresh;
    if (parent.childNodes[i] !== node) {
      parent.insertBefore(node, parent.childNodes[i] ?? null);
    }
  });
}

function update(node, fresh) {
  if (node instanceof Text) {
    if (node.data !== fresh.data) {
      node.data = fresh.data;
    }
  } else if (!node.hasAttribute('data-fixed')) {
    const { value } = fresh;
    for (const name of new Set([...node.getAttributeNames(), ...fresh.getAttributeNames()])) {
      const wanted = fresh.getAttribute(name);
      if (!['open', 'tabindex'].includes(name) && wanted !== node.getAttribute(name)) { // the user and the focus change these
        wanted === null ? node.removeAttribute(name) : set(node, name, wanted);
      }
    }
    HANDLERS.forEach((name) => (node[name] = fresh[name]));
    patch(node, [...fresh.childNodes]);
    if (node.tagName === 'SELECT' && node.value !== value) {
      node.value = value;
    }
  }
  return node;
}

/** Browsers have no clipboard for pages without TLS, except on this machine. */
export async function copy(text) {
  if (navigator.clipboard) {
    return navigator.clipboard.writeText(text);
  }
  const area = make('textarea', { readonly: true });
  area.value = text;
  (document.querySelector('dialog[open]') ?? document.body).append(area);
  area.select();
  document.execCommand('copy');
  area.remove();
}
