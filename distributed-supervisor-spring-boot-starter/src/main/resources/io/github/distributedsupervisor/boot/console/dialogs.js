import { byId, show } from './dom.js';
import { select } from './parts.js';

let silence = 0;

/** Asks before an action, with a choice of nodes if there are some. Without `go` it only tells. Is falsy when cancelled. */
export function confirm(title, text, { go, danger, nodes } = {}) {
  const dialog = byId('confirm');
  if (dialog.open) {
    return Promise.resolve(''); // it asks about something else
  }
  show(byId('confirm-title'), title);
  show(byId('confirm-text'), text);
  show(byId('confirm-choice'), nodes && ['To', select('confirm-node', 'Node', nodes.map(({ id, name }) => [id, name]), nodes[0].id)]);
  Object.assign(byId('confirm-cancel'), { textContent: go ? 'Cancel' : 'Close', onclick: () => dialog.close() });
  Object.assign(byId('confirm-go'), { textContent: go ?? '', hidden: !go, className: danger ? 'danger' : 'primary', onclick: () => dialog.close('go') });
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve(dialog.returnValue && { node: byId('confirm-node')?.value }), { once: true });
  });
}

/** In the open dialog, if there is one: browsers hide the rest of the page from screen readers. */
export function say(text, isProblem = false) {
  const notice = byId('notice');
  (document.querySelector('dialog[open]') ?? document.body).append(notice);
  notice.dataset.tone = isProblem ? 'bad' : 'good';
  notice.hidden = false;
  notice.textContent = text;
  clearTimeout(silence);
  silence = setTimeout(() => (notice.hidden = true), 6000);
}
