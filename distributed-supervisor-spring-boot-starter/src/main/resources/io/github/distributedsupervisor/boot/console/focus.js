import { byId } from './dom.js';

/** The element that had the focus last, and its neighbours, the nearest first. */
let around = [];

const canTakeFocus = (element) => element.getClientRects().length > 0 && !element.disabled;

export function focus(element) {
  if (element.tabIndex < 0) {
    element.tabIndex = -1;
  }
  element.focus({ preventScroll: true });
}

/** Changes the page. If that takes the focused element away, the focus goes to the next item, or else to the part around it. */
export function keepingFocus(change) {
  const focused = document.activeElement;
  if (focused !== document.body) {
    around = [];
    for (let each = focused; each !== document.body; each = (each.matches('li, tr, main > *') && each.nextElementSibling) || each.parentElement) {
      around.push(each);
    }
  }
  change();
  if (around.length > 0 && (focused !== document.activeElement || !canTakeFocus(around[0]))) {
    focus(around.find(canTakeFocus) ?? byId('children'));
  }
}
