import { children, number } from './format.js';

const TERMINATIONS = {
  ENTITY: 'Its state and its reminders are deleted. The next call or message creates it again, with an empty state.',
  LISTENER: 'It stops, but its events are kept, and they start it again at once. To hold them back, pause it instead.',
  JOB: 'It forgets its planned runs, and runs no more until you start it or a node that declares it starts. To hold it back, pause it instead.',
  WORKER: 'It ends for good, and its state is lost. Messages to this name fail until it is started anew.',
  undefined: 'It ends, and its state is lost. If it is an entity, its next message creates it again, with an empty state.',
};

/** Where the children of a node would go. The partitions move with the node, so the numbers are not exact. */
const expected = (forecast) => (forecast?.targets.length
  ? ` (expected: ${forecast.targets.map((each) => `about ${number(each.children)} to ${each.node.name}`).join(', ')})` : '');

const effect = (label, text, done, danger = false) =>
  ({ label, text: typeof text === 'string' ? () => text : text, done: (name) => done.replace('#', () => name), danger });

/** What each action is called, what it will do, and what is said afterwards. A # stands for the name of its target. */
export const EFFECTS = {
  child: {
    start: effect('Start', 'It starts as it is declared, without its earlier state. A job that runs only once runs again.', '# has started.'),
    update: effect('Update', 'It gets the spec that this node declares, and keeps its state and reminders. It restarts if its type or arguments change.', '# is updated.'),
    restart: effect('Restart', 'It stops after its current message and starts again on the same node with its state. Messages that wait are kept.', '# restarts.'),
    move: effect('Move', 'It stops after its current message and continues on the other node with its state. It stays there until you let the cluster choose again.', '# moves.'),
    unpin: effect('Let the cluster choose', (child) => `It no longer belongs to ${child.pin?.node}. The cluster chooses its node, and may move it at once.`, '# may run on any node.'),
    release: effect('Release', 'It starts again at once, and messages reach it. Repair first what made it fail.', '# starts again.'),
    'run-now': effect('Run now', 'The run begins as soon as its current work is done.', '# was given the run.'),
    pause: effect('Pause', 'Its schedules and reminders run on no node until you resume them. A run that has begun is finished.', 'The schedules of # are paused.'),
    resume: effect('Resume', 'Its schedules and reminders run again. What was due meanwhile counts as missed, and usually runs once now.', 'The schedules of # run again.'),
    'assign-tenant': effect('Assign to a tenant', 'It then belongs to this tenant for good, with its state, reminders and waiting messages. Check the spelling.', '# has its tenant.', true),
    terminate: effect('Terminate', (child) => TERMINATIONS[child.kind], '# has ended.', true),
  },
  node: {
    drain: effect('Drain', (node, forecast) => `${children(Math.max(0, node.children))} move to the other nodes with their state${expected(forecast)}.`
      + ' The node takes none until you undrain it or start its application again.', '# gives its children away.', true),
    undrain: effect('Undrain', 'The node takes children again. Its share moves there with its state.', '# takes children again.'),
    'accept-losses': effect('Accept lost nodes', 'This node stops waiting for the missing nodes, and their children start again.'
      + ' Do this only when their processes have certainly ended, or children run twice.', '# no longer waits for the missing nodes.', true),
  },
  message: {
    repeat: effect('Retry', 'It gets all its attempts again, beginning now.', '# is retried.'),
    discard: effect('Discard', 'It is deleted and never takes effect. The later messages of its receiver go on.', '# is discarded.', true),
  },
  'event-key': {
    repeat: effect('Retry this key', 'Its failed events get their attempts again, beginning now.', '# gets its failed events again.'),
    discard: effect('Discard for this key', 'Its failed events are deleted and never take effect. The events that they hold back are delivered.', '# is rid of its failed events.', true),
  },
  'message-type': {
    pause: effect('Pause', 'No node delivers its messages or events until you resume it, even after a restart. They can still be sent, and calls go on.', '# is paused.'),
    resume: effect('Resume', 'What has waited is delivered.', '# is resumed.'),
    repeat: effect('Retry failed', 'All its failed messages get their attempts again, beginning now. That includes the refused ones.', '# gets its failed messages again.'),
    discard: effect('Discard failed', 'All its failed messages are deleted and never take effect. That includes those that are still being retried.', '# is rid of its failed messages.', true),
  },
};
