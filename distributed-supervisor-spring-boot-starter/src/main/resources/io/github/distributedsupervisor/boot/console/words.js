/** What each status is called, looks like and means. The order is that of the chips. */
export const STATUSES = {
  RUNNING: ['Running', 'well', 'good', 'It handles messages.'],
  STARTING: ['Starting', 'busy', 'warn', 'It is getting ready. Messages wait.'],
  RESTARTING: ['Restarting', 'busy', 'warn', 'It crashed and starts again, perhaps after a delay. Messages wait.'],
  MOVING: ['Moving', 'busy', 'warn', 'It goes to another node with its state. Messages wait.'],
  FAILING_OVER: ['Failing over', 'busy', 'warn', 'Its node died. Another one is about to start it. Messages wait.'],
  WAITING: ['Waiting', 'waits', 'warn', 'No node that is here can run it, or it is no longer declared.'],
  STOPPING: ['Stopping', 'ends', 'quiet', 'It is being terminated.'],
  PASSIVE: ['Asleep', 'sleeps', 'quiet', 'Its state is kept. The next message wakes it.'],
  QUARANTINED: ['Quarantined', 'ill', 'bad', 'It failed too often and stays stopped until you release it. Messages are refused.'],
  UNREADABLE: ['Unreadable', 'ill', 'bad', 'Its record cannot be read. It does not run.'],
};

const REASONS = {
  PINNED: 'somebody chose this node for it',
  PARTITION_OWNER: 'this node keeps its record',
  STRATEGY: 'the placement strategy chose it',
  DEPUTY: 'the node that keeps its record takes no children now',
  TYPE_ELSEWHERE: 'the node that keeps its record does not know its type',
  TYPE_NOWHERE: 'no node knows its type',
  NOWHERE: 'no node can take it now',
};

export const count = (number, one, many) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
export const children = (number) => count(number, 'child', 'children');
const are = (number, what) => `${children(number)} ${number === 1 ? 'is' : 'are'} ${what}`;

const ROLES = {
  ACTIVE: ['active'],
  WAITING: ['waiting', 'warn', 'busy', 'This node waits before it starts children'],
  CUT_OFF: ['cut off', 'bad', 'ill', 'This node has stopped its children'],
  STANDBY: ['a standby', 'warn', 'waits', 'This node is a standby'],
};

const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;

/** Who is active, and how long this node has waited and will wait. */
export function roleText({ kind, address, activeNodes, remainingMillis, databaseProblem }, since) {
  return [
    `This node, ${address}, has been ${ROLES[kind][0]} since ${since}.`,
    remainingMillis !== null && `If nothing changes, it waits another ${duration(remainingMillis)}.`,
    activeNodes.length ? `The database lists as active: ${activeNodes.join(', ')}.` : 'It knows of no active node.',
    databaseProblem && `Its last statement in the database failed: ${databaseProblem}`,
  ].filter(Boolean).join(' ');
}

/** Lists up to three names, and counts the others. */
const some = (names) => new Intl.ListFormat('en-GB')
  .format(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} others`] : names);

/** Finds the work that fails or hangs although its children run. Each kind has a verdict, or is false. */
function workProblems({ backlogs, stuck }) {
  const ofMessages = (field, describe) => {
    const types = backlogs.filter((each) => each[field] > 0);
    const number = types.reduce((sum, each) => sum + each[field], 0);
    const subject = `${count(number, 'message', 'messages')} to ${some(types.map((each) => each.type))}`;
    return number > 0 && describe((one, many) => `${subject} ${number === 1 ? one : many}`);
  };
  return {
    dead: ofMessages('deadLetters', (they) => ['bad', 'ill', they('is a dead letter', 'are dead letters'),
      'A dead letter waits until you retry or discard it, and holds back the later messages of an entity.']),
    failing: ofMessages('retrying', (they) => ['warn', 'busy', they('is failing', 'are failing'),
      'Each failed message is listed below, with its cause and its next attempt.']),
    stuck: stuck.length > 0 && ['warn', 'waits', `${some(stuck.map(({ name }) => name))} may be stuck`,
      `A method has not returned for ${duration(stuck[0].busyMillis)}. See the log of ${stuck[0].node.name}.`],
    refused: ofMessages('refused', (they) => ['warn', 'waits', they('was refused', 'were refused'),
      'A refused message waits until you retry or discard it, and holds nothing back.']),
  };
}

/** The health of the cluster in one sentence, and what there is to know about it. No problem hides failing work. */
export function verdict(summary) {
  const work = workProblems(summary);
  const [tone, symbol, text, reason] = mostSerious(summary, work);
  const others = Object.values(work).filter(Boolean).map(([, , other]) => other).filter((other) => other !== text);
  return [tone, symbol, text, others.length ? `${reason} Also, ${others.join('; ')}.` : reason];
}

function mostSerious({ role, lease, unreachable, statuses, children: { total, running }, nodes }, work) {
  const of = (status) => statuses[status] ?? 0;
  const away = nodes.filter((node) => node.draining).map((node) => node.name);
  const where = `on ${count(nodes.length, 'node', 'nodes')}${away.length ? `. ${away.join(', ')} ${away.length === 1 ? 'takes' : 'take'} no children` : ''}`;
  const late = total - running - of('PASSIVE') - of('QUARANTINED') - of('UNREADABLE') - of('STOPPING');
  const silent = unreachable.length ? ` ${unreachable.join(', ')} did not answer: what runs there is missing on this page.` : '';
  if (role && role.kind !== 'ACTIVE') {
    return [...ROLES[role.kind].slice(1), sentence(role.reason)];
  }
  if (!lease.held) {
    return ['bad', 'ill', 'This node runs no children', `${lease.needed} nodes must reach each other for that, and fewer do.${silent}`];
  }
  if (of('QUARANTINED') + of('UNREADABLE') > 0) {
    const text = of('QUARANTINED') ? are(of('QUARANTINED'), 'quarantined') : are(of('UNREADABLE'), 'unreadable');
    return ['bad', 'ill', text, `${running.toLocaleString('en')} of ${total.toLocaleString('en')} run ${where}.${silent}`];
  }
  if (work.dead) {
    const [tone, symbol, text, reason] = work.dead;
    return [tone, symbol, text, `${reason}${silent}`];
  }
  if (unreachable.length > 0) {
    return ['warn', 'waits', `${unreachable.join(', ')} did not answer`, 'What runs there is missing on this page.'];
  }
  if (role?.databaseProblem) {
    return ['warn', 'waits', 'This node does not reach the database', sentence(role.reason)];
  }
  if (work.failing || work.stuck) {
    return work.failing || work.stuck;
  }
  if (late > 0) {
    return ['warn', 'busy', are(late, 'not running yet'), `${running.toLocaleString('en')} of ${total.toLocaleString('en')} run ${where}.`];
  }
  if (work.refused) {
    return work.refused;
  }
  if (total === 0) {
    return ['quiet', 'well', 'No children yet', `They appear here when the application starts some, ${where}.`];
  }
  const asleep = of('PASSIVE') ? `, and ${count(of('PASSIVE'), 'sleeps', 'sleep')} until a message comes` : '';
  return ['good', 'well', asleep ? `${children(running)} run` : `All ${children(running)} run`, `${where[0].toUpperCase()}${where.slice(1)}${asleep}.`];
}

/** Why a child is where it is, and what would become of it without its node. */
export function placement({ node, belongs, reason, pin, ifLost }) {
  const why = belongs ? `It belongs on ${belongs.name}, because ${REASONS[reason]}.` : `It can run nowhere, because ${REASONS[reason]}.`;
  const loss = node && ifLost.find((each) => each.lost?.id === node.id);
  const then = loss && (loss.then ? ` If ${node.name} were lost, it would continue on ${loss.then.name}.` : ` If ${node.name} were lost, it would wait.`);
  return `${why}${then ?? ''}${pin?.required ? ' It runs on no other node.' : ''}`;
}

/** Where the children of a node would go. The partitions move with the node, so the numbers are not exact. */
const expected = (forecast) => forecast?.targets.length
  ? ` (expected: ${forecast.targets.map((each) => `about ${each.children.toLocaleString('en')} to ${each.node.name}`).join(', ')})` : '';

/** What would become of the children if a node were lost, and if one more came. */
export function forecastText({ targets, nowhere }, { nodes, children: { total } }) {
  const moves = targets.filter((each) => each.children > 0).map((each) => `${children(each.children)} on ${each.node.name}`);
  const lost = moves.length ? `Its children would continue elsewhere: ${moves.join(', ')}.` : 'No child would move.';
  const rest = nowhere ? ` ${children(nowhere)} would run nowhere.` : '';
  return `${lost}${rest} If another node joined instead, about ${children(Math.round(total / (nodes.length + 1)))} would move to it.`;
}

/**
 * Which nodes have gone lately, newest first, and which of their children started again elsewhere. When these are many, the event of the
 * node itself is not among the latest any more. Then it is not known whether the list is complete.
 */
export function nodeNews(events, nodes) {
  const gone = new Map();
  for (const { kind, node, from, child, downtimeMillis, at } of events) {
    const name = { NODE_DOWN: node, NODE_LEAVING: node, FAILED_OVER: from }[kind];
    if (name) {
      const news = gone.get(name) ?? { node: name, at, left: false, complete: false, restarted: [] };
      news.left ||= kind === 'NODE_LEAVING';
      news.complete ||= !child;
      news.restarted.push(...(child ? [{ child, node, downtimeMillis }] : []));
      gone.set(name, news);
    }
  }
  const isBack = ({ node, restarted }) => !restarted.length && nodes.some(({ name }) => name === node);
  return [...gone.values()].filter((news) => !isBack(news)).slice(0, 3);
}

/** What became of a node and of its children. */
export function newsText({ node, left, complete, restarted }) {
  if (!restarted.length) {
    return left ? `${node} has left. Its children moved to other nodes.` : `${node} is gone.`;
  }
  const whose = complete ? `Its ${children(restarted.length)}` : 'Its children';
  const longest = Math.max(...restarted.map((each) => each.downtimeMillis ?? 0));
  return `${node} was lost. ${whose} started again${longest ? ` within ${downtime(longest)}` : ''}.`;
}

/** Like ACTIONS, for all durable messages to one type. */
export const TYPE_ACTIONS = {
  pause: {
    label: 'Pause',
    text: () => 'No node delivers its messages until you resume it, even after a restart. They can still be sent, and calls go on.',
    done: (name) => `${name} is paused.`,
  },
  resume: {
    label: 'Resume',
    text: () => 'The messages that have waited are delivered.',
    done: (name) => `${name} is resumed.`,
  },
  repeat: {
    label: 'Retry failed',
    text: () => 'All its failed messages get their attempts again, beginning now. That includes the refused ones.',
    done: (name) => `${name} gets its failed messages again.`,
  },
  discard: {
    label: 'Discard failed',
    text: () => 'All its failed messages are deleted and never take effect. That includes those that are still being retried.',
    danger: true,
    done: (name) => `${name} is rid of its failed messages.`,
  },
};

/** What an action is called, what it will do, and what is said afterwards. */
export const ACTIONS = {
  repeat: {
    label: 'Retry',
    text: () => 'It gets all its attempts again, beginning now.',
    done: (name) => `${name} is retried.`,
  },
  discard: {
    label: 'Discard',
    text: () => 'It is deleted and never takes effect. The later messages of its receiver go on.',
    danger: true,
    done: (name) => `${name} is discarded.`,
  },
  update: {
    label: 'Update',
    text: () => 'It gets the spec that this node declares, and keeps its state and reminders. It restarts if its type or arguments change.',
    done: (name) => `${name} is updated.`,
  },
  restart: {
    label: 'Restart',
    text: () => 'It stops after its current message and starts again on the same node with its state. Messages that wait are kept.',
    done: (name) => `${name} restarts.`,
  },
  move: {
    label: 'Move',
    text: () => 'It stops after its current message and continues on the other node with its state. It stays there until you let the cluster choose again.',
    done: (name) => `${name} moves.`,
  },
  unpin: {
    label: 'Let the cluster choose',
    text: (child) => `It no longer belongs to ${child.pin?.node}. The cluster chooses its node, and may move it at once.`,
    done: (name) => `${name} may run on any node.`,
  },
  release: {
    label: 'Release',
    text: () => 'It starts again at once, and messages reach it. Repair first what made it fail.',
    done: (name) => `${name} starts again.`,
  },
  'run-now': {
    label: 'Run now',
    text: ({ schedule }) => `“${schedule}” runs as soon as the child has finished what it does.`,
    done: (name) => `${name} was given the run.`,
  },
  pause: {
    label: 'Pause schedules',
    text: () => 'Its schedules and reminders run on no node until you resume them. A run that has begun is finished.',
    done: (name) => `The schedules of ${name} are paused.`,
  },
  resume: {
    label: 'Resume schedules',
    text: () => 'Its schedules and reminders run again. What was due meanwhile counts as missed, and usually runs once now.',
    done: (name) => `The schedules of ${name} run again.`,
  },
  terminate: {
    label: 'Terminate',
    danger: true,
    text: () => 'It ends for good, and its state is lost. Messages to this name fail until the application starts it again.',
    done: (name) => `${name} has ended.`,
  },
  drain: {
    label: 'Drain',
    danger: true,
    text: (node, forecast) => `${children(Math.max(0, node.children))} move to the other nodes with their state${expected(forecast)}. The node takes none until you undrain it or start its application again.`,
    done: (name) => `${name} gives its children away.`,
  },
  'accept-losses': {
    label: 'Accept lost nodes',
    danger: true,
    text: () => 'This standby takes over without waiting for the nodes that ran the children. Do this only when their processes have certainly ended, or children run twice.',
    done: (name) => `${name} takes over if the other nodes stay silent.`,
  },
  undrain: {
    label: 'Undrain',
    text: () => 'The node takes children again. Its share moves there with its state.',
    done: (name) => `${name} takes children again.`,
  },
};

/** What happened to a child, for its timeline. */
export function event({ kind, node, from, downtimeMillis, failure, schedule }) {
  const texts = {
    STARTED: `Started on ${node}`,
    RESTARTED: `Restarted on ${node}`,
    FAILED_OVER: `${from ?? 'Its node'} was lost. Started again on ${node}`,
    MOVED: from ? `Moved from ${from} to ${node}` : `Moved to ${node}`,
    WOKEN: `Woke on ${node}`,
    RELEASED: `Released from quarantine, on ${node}`,
    CRASHED: `Crashed on ${node}`,
    ENDED: `Ended itself on ${node}`,
    TERMINATED: 'Terminated',
    HANDED_OFF: `Left ${node}`,
    FELL_ASLEEP: `Fell asleep on ${node}`,
    REPLACED: `Replaced on ${node} by another instance`,
    CUT_OFF: `Stopped, because ${node} was cut off`,
    QUARANTINED: 'Quarantined',
    STATE_REPLACED: `Its state was replaced through ${node}`,
    RAN: `${schedule} ${failure ? 'failed' : 'ran'} on ${node}`,
  };
  const pause = downtimeMillis ? `${kind === 'FAILED_OVER' ? ' within' : '. It did not run for'} ${downtime(downtimeMillis)}` : '';
  return `${texts[kind] ?? kind}${pause}${failure ? `: ${failure}` : ''}`;
}

export function downtime(millis) {
  return millis < 10_000 ? `${millis.toLocaleString('en')} ms` : duration(millis);
}

export function duration(millis) {
  const units = [[86_400_000, 'd'], [3_600_000, 'h'], [60_000, 'min'], [1000, 's']];
  const [size, name] = units.find(([each]) => millis >= each) ?? [1, 'ms'];
  const number = millis / size;
  return `${size > 1 && number < 10 ? Math.round(10 * number) / 10 : Math.round(number)} ${name}`;
}
