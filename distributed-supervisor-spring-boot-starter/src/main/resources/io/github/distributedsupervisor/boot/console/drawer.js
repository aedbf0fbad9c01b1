import { actionButton } from './actions.js';
import { go, state } from './address.js';
import { byId, copy, make, show } from './dom.js';
import { showFacts } from './facts.js';
import { sentence } from './format.js';
import { showSchedule } from './jobs.js';
import { backlogText, showFailed } from './messages.js';
import { partsOf, tenantLabel } from './names.js';
import { dated, icon, moment, statusLabel } from './parts.js';
import { stateSection } from './state.js';
import { CONDITIONS, STANDBY, conditionOf, kindOf } from './statuses.js';
import { showTimeline } from './timeline.js';

const drawer = byId('drawer');

export function startDrawer() {
  drawer.querySelector('.close').addEventListener('click', () => drawer.close());
  drawer.addEventListener('close', () => state.child && go({ child: '' }));
  drawer.addEventListener('click', (event) => event.target === drawer && drawer.close());
}

export function turnDrawer() {
  if (state.child && !drawer.open) {
    drawer.showModal();
  } else if (!state.child && drawer.open) {
    drawer.close();
  }
}

export function showDrawer(model) {
  if (state.child) {
    const { plain, tenant } = partsOf(state.child);
    show(byId('child-name'), plain, tenantLabel(tenant));
    show(drawer.querySelector('.body'), make('div', { 'data-key': state.child }, dated([model.child, model.cluster], content(model))));
  }
}

function content(model) {
  const { value, problem } = model.child;
  if (model.cluster.value?.role?.kind === 'STANDBY') {
    return make('p', {}, STANDBY);
  }
  const isOld = Boolean(problem || model.cluster.problem);
  const own = (source) => (isOld ? [] : [source]); // one note is enough
  const timeline = make('section', { class: 'timeline' }, dated(own(model.history), showTimeline(model.history.value?.events, value?.detail)));
  const assignment = value?.lacksOwner && make('div', { class: 'bar unowned' },
    make('p', {}, 'It was saved without a tenant, so no tenant reaches it.'), actionButton('child', 'assign-tenant', { name: state.child }));
  if (!value?.detail) {
    const why = value?.advice ? sentence(value.advice) : 'It has ended, or has not started yet.';
    return value && [make('p', { class: 'condition' }, `There is no child of this name. ${why}`), assignment, timeline];
  }
  const child = { ...value.detail, kind: kindOf(value.detail.type, model) };
  const condition = conditionOf(child, model, model.inbox.value?.failed);
  return [
    make('div', { class: 'condition' }, statusLabel(condition), !isOld && !model.inbox.problem && make('p', {}, CONDITIONS[condition]?.[3])),
    assignment,
    make('div', { class: 'actions' }, actionsOf(child).map((action) => actionButton('child', action, child))),
    make('section', { class: 'inbox' }, dated(own(model.inbox), showInbox(child, model))),
    showFacts(child, value.place, model.child.read),
    child.schedules.length > 0 && make('section', { class: 'runs' }, make('h3', {}, 'Schedules'),
      child.schedules.map((each) => showSchedule(each, child, child.kind === 'JOB', model.child.read))),
    model.about.value?.states && stateSection(state.child),
    timeline,
    child.failures.length > 0 && make('section', { class: 'failures' }, make('h3', {}, 'Last failures'), [...child.failures].reverse().map(showFailure)),
  ];
}

const actionsOf = ({ status, pin, schedules, paused }) => (status === 'UNREADABLE' ? []
  : [status === 'QUARANTINED' ? 'release' : 'restart', 'move', pin && 'unpin', schedules.length > 0 && (paused ? 'resume' : 'pause'), 'terminate'].filter(Boolean));

function showInbox({ kind }, model) {
  const { value, read } = model.inbox;
  return value && [
    make('h3', {}, kind === 'LISTENER' ? 'Events' : 'Durable messages'),
    make('p', {}, backlogText({ ...value, retrying: kind !== 'LISTENER' && value.failed.filter(({ status }) => status === 'RETRYING').length },
      kind === 'LISTENER' ? 'event' : 'message')),
    value.failed.length > 0 && make('ul', { class: 'failed scrolls', tabindex: 0, 'aria-label': 'Its failed messages' },
      value.failed.map((each) => showFailed(each, model, read))),
  ];
}

function showFailure({ at, type, message, stack, incarnation }, index) {
  const text = stack || `${type}: ${message}`;
  const onclick = async ({ target }) => {
    await copy(text);
    show(target, 'Copied');
    setTimeout(() => show(target, 'Copy'), 2000);
  };
  return make('details', { open: index === 0, 'data-key': `${at} ${incarnation}`, 'data-fixed': true },
    make('summary', {}, icon('ill'), make('strong', {}, type.split('.').at(-1)), message && `: ${message}`),
    make('p', {}, moment(at), ` · incarnation ${incarnation}`, make('button', { onclick }, 'Copy')),
    make('pre', { tabindex: 0, role: 'region', 'aria-label': `Stack trace of incarnation ${incarnation}` }, text));
}
