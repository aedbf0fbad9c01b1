/** What each status is called, looks like and means. The order is that of the chips. */
export const STATUSES = {
  RUNNING: ['Running', 'well', 'good', 'It handles messages.'],
  STARTING: ['Starting', 'busy', 'warn', 'It is getting ready. Messages wait.'],
  RESTARTING: ['Restarting', 'busy', 'warn', 'It crashed and starts again, perhaps after a delay. Messages wait.'],
  MOVING: ['Moving', 'busy', 'warn', 'It goes to another node with its state. Messages wait.'],
  FAILING_OVER: ['Failing over', 'busy', 'warn', 'Its node was lost. Another one is going to start it. Messages wait.'],
  WAITING: ['Waiting', 'waits', 'warn', 'No node that is here can run it, or it is no longer declared.'],
  STOPPING: ['Stopping', 'ends', 'quiet', 'It is being terminated.'],
  PASSIVE: ['Asleep', 'sleeps', 'quiet', 'Its state is kept. The next message wakes it.'],
  QUARANTINED: ['Quarantined', 'ill', 'bad', 'It failed too often and stays stopped until you release it. Messages are refused.'],
  UNREADABLE: ['Unreadable', 'ill', 'bad', 'Its record cannot be read. It does not run.'],
};

/** What a child that runs or sleeps is called when there is more to say about its work. */
export const CONDITIONS = {
  ...STATUSES,
  SILENT: ['Not known', 'unknown', 'warn', 'Its node does not answer.'],
  BLOCKED: ['Blocked', 'ill', 'bad', 'A dead letter holds back its later messages until you retry or discard it.'],
  DEAD_LETTERS: ['Failing', 'ill', 'bad', 'It has dead letters, which wait until you retry or discard them.'],
  PAUSED: ['Paused', 'paused', 'warn', 'Its durable messages wait until you resume its type.'],
  RUNS_PAUSED: ['Paused', 'paused', 'warn', 'Schedules and reminders do not run until you resume them.'],
  FAILING: ['Failing', 'busy', 'warn', 'A message has failed, and is going to be tried again.'],
  RUN_FAILED: ['Failing', 'busy', 'warn', 'Its last run has failed.'],
  STUCK: ['Busy', 'waits', 'warn', 'One of its methods has not returned for a long time.'],
  SCHEDULED: ['Scheduled', 'well', 'good', 'It runs at the times of its schedule.'],
  IDLE: ['Idle', 'sleeps', 'quiet', 'The next event starts it.'],
  ABSENT: ['Missing', 'ends', 'warn'],
};

export const STANDBY = 'A standby does not know the children. Open this page on an active node.';

/** ENTITY, LISTENER, JOB or WORKER. Undefined for a type that no node has. */
export function kindOf(type, { work }) {
  const kinds = work.value?.kinds ?? {};
  return Object.hasOwn(kinds, type) ? kinds[type] : type.startsWith('once-per-cluster:') ? 'JOB' : undefined;
}

export const backlogOf = (type, { messages }) => messages.value?.types.find((each) => each.type === type);

/**
 * What a child is doing, by all that the page knows. The headline, the panels and the table agree through this function.
 *
 * @param failed its failed messages; by default those that the page lists
 */
export function conditionOf(child, model, failed = model.messages.value?.failed.filter((each) => each.receiver === child.name) ?? []) {
  const kind = kindOf(child.type, model);
  if (child.node && model.cluster.value?.nodes.some((node) => node.id === child.node.id && node.children < 0)) {
    return 'SILENT';
  }
  if (child.status && !['RUNNING', 'PASSIVE'].includes(child.status)) {
    return child.status;
  }
  const backlog = backlogOf(child.type, model);
  const { paused, schedules = [] } = child.schedules ? child : model.work.value?.jobs.find(({ name }) => name === child.name) ?? {};
  const has = (status) => failed.some((each) => each.status === status);
  const listens = kind === 'LISTENER';
  const found = Object.entries({
    PAUSED: backlog?.paused,
    RUNS_PAUSED: paused ?? model.halted.value?.paused.includes(child.name),
    DEAD_LETTERS: listens && backlog?.deadLetters,
    BLOCKED: !listens && has('DEAD_LETTER'),
    FAILING: listens ? backlog?.retrying : has('RETRYING'),
    STUCK: model.stuck.value?.some(({ name }) => name === child.name),
    RUN_FAILED: schedules.some(({ last }) => last?.failure),
    IDLE: listens && child.status !== 'RUNNING',
    ABSENT: !child.status,
    SCHEDULED: kind === 'JOB' && schedules.length > 0,
  }).find(([, holds]) => holds);
  return found?.[0] ?? child.status;
}
