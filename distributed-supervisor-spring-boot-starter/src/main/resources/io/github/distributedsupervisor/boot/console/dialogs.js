import { byId, make, show } from './dom.js';
import { select } from './parts.js';

let silence = 0;

/** Asks before an action, for a node or a tenant if it needs one. Without `go` it only tells. Is falsy when cancelled. */
export function confirm(title, text, { go, danger, nodes, asksTenant } = {}) {
  const dialog = byId('confirm');
  if (dialog.open) {
    return Promise.resolve(''); // it asks about something else
  }
  show(byId('confirm-title'), title);
  show(byId('confirm-text'), text);
  show(byId('confirm-choice'), nodes && ['To', select('confirm-node', 'Node', nodes.map(({ id, name }) => [id, name]), nodes[0].id)],
    asksTenant && ['Tenant', make('input', { id: 'confirm-tenant', required: true, autocomplete: 'off' })]);
  const tenant = byId('confirm-tenant');
  if (tenant) {
    tenant.value = ''; // it may have that of another entity
  }
  Object.assign(byId('confirm-cancel'), { textContent: go ? 'Cancel' : 'Close', onclick: () => dialog.close() });
  Object.assign(byId('confirm-go'), { textContent: go ?? '', hidden: !go, className: danger ? 'danger' : 'primary', onclick: () => (tenant?.reportValidity() ?? true) && dialog.close('go') });
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve(dialog.returnValue && { node: byId('confirm-node')?.value, tenant: tenant?.value.trim() }), { once: true });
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
