import { onChange, state } from './address.js';
import { byId, make, show } from './dom.js';
import { showDrawer, startDrawer, turnDrawer } from './drawer.js';
import { keepingFocus } from './focus.js';
import { showHeadline } from './headline.js';
import { showJobs } from './jobs.js';
import { follow, start } from './knowledge.js';
import { showListeners } from './listeners.js';
import { showMessages } from './messages.js';
import { showNodes } from './nodes.js';
import { select } from './parts.js';
import { showRegistrations } from './registrations.js';
import { model } from './sources.js';
import { TYPED, showTable, startTable } from './table.js';
import { showTypes } from './types.js';
import { showWarnings } from './warnings.js';

const SECTIONS = {
  missing: 'Missing children',
  stuck: 'Busy for a long time',
  nodes: 'Nodes',
  declarations: 'Children that differ from the application',
  entities: 'Entities',
  listeners: 'Listeners',
  jobs: 'Jobs',
  workers: 'Workers',
  messages: 'Failed messages and events',
  registrations: 'Registrations',
};
const PANELS = [showHeadline, showAbout, showWarnings, showNodes, showTypes, showListeners, showJobs, showMessages, showRegistrations, showTable, showDrawer];

function showAbout({ about: { value }, cluster }) {
  byId('confirm-go').disabled = Boolean(cluster.problem);
  if (value) {
    const { supervisors, actions } = value;
    const chosen = state.supervisor || supervisors[0];
    show(byId('supervisors'), (supervisors.length > 1 || (state.supervisor && !supervisors.includes(chosen)))
      && select('supervisor', 'Supervisor', supervisors.map((name) => [name, name]), chosen, (supervisor) => location.assign(`?${new URLSearchParams({ supervisor })}`)));
    show(byId('footer'), actions ? 'You may restart, move and terminate children, and drain nodes.'
      : ['Read-only. ', make('code', {}, 'management.endpoint.supervisor.access=unrestricted'), ' permits actions.']);
  }
}

function followAddress() {
  TYPED.filter((name) => document.activeElement !== byId(name)).forEach((name) => (byId(name).value = state[name]));
  turnDrawer();
}

byId('children').before(...Object.entries(SECTIONS).map(([id, title]) =>
  make('section', { id, 'aria-labelledby': `${id}-title`, hidden: true }, make('h2', { id: `${id}-title` }, title), make('div', { class: 'body' }))));
startTable();
startDrawer();
followAddress();
onChange(() => {
  followAddress();
  follow();
});
start(() => {
  const now = model();
  keepingFocus(() => PANELS.forEach((showPanel) => showPanel(now)));
});
