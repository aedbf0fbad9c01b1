import { go, state } from './address.js';
import { byId, copy, icon, make, swatch, sync, write } from './dom.js';
import { stateSection } from './state.js';
import { statusLabel } from './table.js';
import { ACTIONS, STATUSES, count, duration, event, placement } from './words.js';

const drawer = byId('drawer');
const parts = {};

/** Builds a part of the drawer again only when it shows something else, so that what is selected or focused stays. */
function part(name, data, ...content) {
  const shown = JSON.stringify(data);
  if (parts[name].dataset.shown !== shown) {
    parts[name].dataset.shown = shown;
    parts[name].replaceChildren(...content.flatMap((each) => each()).filter(Boolean));
  }
}

export function startDrawer() {
  const close = make('button', { type: 'button', class: 'close', 'aria-label': 'Close', onclick: () => drawer.close() }, '✕');
  for (const name of ['status', 'actions', 'facts', 'state', 'timeline', 'failures']) {
    parts[name] = make(name === 'facts' ? 'dl' : 'section', { class: name });
  }
  drawer.append(make('header', {}, make('h2', { id: 'child-name' }), close), ...Object.values(parts));
  drawer.addEventListener('close', () => state.child && go({ child: '' }));
  drawer.addEventListener('click', (event) => event.target === drawer && drawer.close());
}

/** Opens or closes the drawer, as the address says. */
export function turnDrawer() {
  if (state.child && drawer.dataset.child !== state.child) {
    drawer.dataset.child = state.child;
    write(byId('child-name'), state.child);
    Object.values(parts).forEach((each) => {
      each.replaceChildren();
      delete each.dataset.shown;
    });
  }
  if (state.child && !drawer.open) {
    drawer.showModal();
  } else if (!state.child && drawer.open) {
    drawer.close();
  }
}

export function showMissing(events) {
  Object.keys(parts).forEach((name) => part(name, null, () => []));
  part('status', 'missing', () => [make('p', {}, 'There is no child of this name. It has ended, or it never was.')]);
  showTimeline(events);
}

export function showChild(child, place, events, act, withState) {
  const [, , , meaning] = STATUSES[child.status] ?? [];
  part('status', child.status, () => [statusLabel(child.status), make('p', {}, meaning ?? '')]);
  showActions(child, act);
  showFacts(child, place, act);
  part('state', withState, () => (withState ? stateSection(state.child) : []));
  showTimeline(events);
  showFailures(child.failures);
}

/** The newest event first. */
function showTimeline(events) {
  if (!events) {
    if (!parts.timeline.childElementCount) {
      part('timeline', 'late', () => [make('p', {}, 'Its history did not answer.')]);
    }
    return;
  }
  const told = events.filter(({ kind }, i) => kind !== 'HANDED_OFF' || events[i - 1]?.kind !== 'MOVED'); // the move tells both
  part('timeline', events, () => events.length ? [make('h3', {}, 'Timeline')] : [], () => events.length ? [make('ol', { tabindex: 0, 'aria-label': 'Timeline' },
    ...told.map((each) => make('li', {}, moment(each.at), ' ', event(each))))] : []);
}

const moment = (at) => make('time', { datetime: at }, new Date(at).toLocaleString());

function showActions(child, act) {
  const possible = !act || child.status === 'UNREADABLE' ? []
    : [child.status === 'QUARANTINED' ? 'release' : 'restart', 'move', child.pin && 'unpin',
      child.schedules.length > 0 && (child.paused ? 'resume' : 'pause'), 'terminate'].filter(Boolean);
  sync(
    parts.actions,
    possible,
    (action) => action,
    (action) => make('button', { type: 'button', class: ACTIONS[action].danger ? 'danger' : null,
      onclick: () => act(action, parts.actions.child) }, `${ACTIONS[action].label} …`),
    () => {},
  );
  parts.actions.child = child;
}

function showFacts(child, place, act) {
  const { type, node, incarnation, mailbox, restarts, pin, schedules, paused } = child;
  const facts = {
    Type: [type],
    Node: [node ? make('span', {}, swatch(node.name), node.name) : 'none', place && make('small', {}, placement(place))],
    Incarnation: [String(incarnation)],
    Mailbox: [mailbox ? `${count(mailbox.size, 'message waits', 'messages wait')}, of ${mailbox.capacity.toLocaleString('en')} at most` : '–',
      mailbox?.size > 0 && make('small', {}, `the oldest for ${duration(mailbox.oldestMillis)}`)],
    Restarts: [restarts.total.toLocaleString('en'),
      make('small', {}, `${restarts.inWindow} after crashes in the last ${duration(restarts.windowMillis)}. The limit is ${restarts.allowed}.`)],
    ...(schedules.length > 0 && { Schedules: schedules.flatMap((each) => showSchedule(each, child, act)) }),
  };
  const shown = [type, node, incarnation, mailbox, restarts, pin, schedules, paused, place && placement(place)];
  part('facts', shown, () => Object.entries(facts).map(([term, content]) =>
    make('div', {}, make('dt', {}, term), make('dd', {}, ...content))));
}

function showSchedule({ name, times, next, last }, child, act) {
  const when = child.paused ? 'paused' : next ? moment(next) : 'never again';
  const run = act && !child.paused && make('button', { type: 'button', onclick: () => act('run-now', { ...child, schedule: name }) }, 'Run now …');
  return [
    make('div', {}, `${name}: `, when, ' ', run),
    make('small', {}, times ?? 'reminder', last && '; last run ', last && moment(last.firedAt), last && runText(last)),
  ];
}

function runText({ scheduledFor, firedAt, endedAt, failure }) {
  const late = new Date(firedAt) - new Date(scheduledFor);
  return `, took ${duration(new Date(endedAt) - new Date(firedAt))}${late < 1000 ? '' : `, ${duration(late)} late`}${failure ? `, failed: ${failure}` : ''}`;
}

function showFailures(failures) {
  part('failures', failures, () => failures.length ? [make('h3', {}, 'Last failures')] : [],
    () => [...failures].reverse().map(showFailure));
}

function showFailure({ at, type, message, stack, incarnation }, index) {
  const text = stack || `${type}: ${message}`;
  const button = make('button', { type: 'button' }, 'Copy');
  button.addEventListener('click', async () => {
    await copy(text);
    write(button, 'Copied');
    setTimeout(() => write(button, 'Copy'), 2000);
  });
  return make('details', { open: index === 0 },
    make('summary', {}, icon('ill'), make('strong', {}, type.split('.').at(-1)), message && `: ${message}`),
    make('p', {}, moment(at), ` · incarnation ${incarnation}`, button),
    make('pre', { tabindex: '0', role: 'region', 'aria-label': 'Stack trace' }, text));
}
