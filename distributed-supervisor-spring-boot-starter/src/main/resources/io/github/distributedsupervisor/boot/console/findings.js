// Derives the headline from the model. A finding has a tone, a symbol, a text and a reason. Only the lack of findings is green.

import { all, children, clock, count, duration, number, sentence, some, span, sum } from './format.js';
import { nameText } from './names.js';
import { nodeNews } from './news.js';
import { CONDITIONS, kindOf } from './statuses.js';

const BEHIND = 60_000;
const LATELY = 10_000;
const NEEDED = { pulse: ['nodes'], work: ['listeners', 'jobs'], halted: ['declared children'], messages: ['durable messages'], stuck: ['busy methods'] };
const ROLES = {
  WAITING: ['warn', 'busy', 'This node waits before it starts children'],
  CUT_OFF: ['bad', 'ill', 'This node has stopped its workers, jobs and listeners'],
  STANDBY: ['warn', 'waits', 'This node is a standby'],
};
const KINDS = { ENTITY: ['entity', 'entities'], LISTENER: ['listener', 'listeners'], JOB: ['job', 'jobs'], WORKER: ['worker', 'workers'] };

const finding = (tone, symbol, text, reason) => ({ tone, symbol, text, reason });
const verb = (amount, one, many) => (amount === 1 ? one : many);

export function findings(model) {
  const { value, at, problem } = model.cluster;
  if (problem) {
    return [finding('bad', 'unknown', value ? `Old data, from ${clock(at)}` : 'No data',
      `${sentence(problem)} ${value ? 'The page shows what it knew then, and its actions are off. It' : 'The page'} keeps trying.`),
    value?.census && !model.pulse.problem && ofSilence(value)].filter(Boolean);
  }
  const asking = finding('quiet', 'waits', 'Asking the nodes …', '');
  if (!value?.census) {
    return [value ? ofRole(value.role) : asking];
  }
  const found = [ofNodes, ofOutage, ofKnowledge, ofMessages, ofJobs, ofChanges].flatMap((each) => each(model)).filter(Boolean);
  if (found.length > 0) {
    return [...found.filter(({ tone }) => tone === 'bad'), ...found.filter(({ tone }) => tone !== 'bad')];
  }
  return [Object.keys(NEEDED).every((name) => model[name].value) ? allWell(model) : asking];
}

const ofRole = (role) => finding(...ROLES[role.kind], sentence(role.reason));

function progress({ census: { running, total }, nodes }) {
  return `${number(running)} of ${number(total)} run on ${where(nodes)}`;
}

function where(nodes) {
  const away = nodes.filter((node) => node.draining).map((node) => node.name);
  return `${count(nodes.length, 'node', 'nodes')}.${away.length ? ` ${all(away)} ${verb(away.length, 'takes', 'take')} no children.` : ''}`;
}

function ofKnowledge(model) {
  const missing = Object.keys(NEEDED).filter((name) => model[name].problem);
  return missing.length > 0 && finding('warn', 'unknown', `The state of ${all(missing.flatMap((name) => NEEDED[name]))} is not known`,
    sentence(model[missing[0]].problem));
}

function ofNodes(model) {
  const summary = model.cluster.value;
  const { role, lease, unreachable } = summary;
  const loss = ofLoss(model);
  const silence = ofSilence(summary);
  return [
    role?.kind === 'CUT_OFF' && ofRole(role),
    !role && !lease.held && finding('bad', 'ill', 'This node runs no children', `${lease.needed} nodes must reach each other for that, and fewer do.`),
    loss,
    silence,
    !loss && !silence && unreachable.length > 0
      && finding('warn', 'unknown', 'Some children cannot be read', 'The list is incomplete. That is usual for a moment after a node was lost.'),
    !loss && role?.kind === 'WAITING' && ofRole(role),
    !loss && role?.kind === 'ACTIVE' && role.remainingMillis > 0 && finding('warn', 'waits', 'This node still waits for lost nodes',
      `If they had workers, or jobs in a run, these start in ${span(role.remainingMillis)}.`),
    !loss && model.pulse.value?.missesActiveNode && !summary.census.gone.some((node) => node.draining)
      && finding('warn', 'unknown', 'An active node is missing', 'The database lists more active nodes than this node reaches.'),
    role?.databaseProblem && finding('warn', 'waits', 'This node does not reach the database', sentence(role.databaseProblem)),
  ];
}

function ofSilence(summary) {
  // a record that lay on a silent node is missed by the node that answers, which then lists itself
  const silent = summary.unreachable.filter((name) => name !== summary.node?.name);
  return silent.length > 0 && finding('warn', 'unknown',
    `${all(silent).replace(/^the /, 'The ')} ${verb(silent.length, 'does', 'do')} not answer${waiting(summary)}`, 'What runs there is missing on this page.');
}

function waiting({ statuses, census }) {
  const amount = (statuses.FAILING_OVER ?? 0) + census.uncounted;
  return amount > 0 ? `, and ${children(amount)} ${verb(amount, 'waits', 'wait')}` : '';
}

/** A page that was opened after the loss takes the name of the node from the history. */
function ofLoss({ cluster: { value: summary, read }, events }) {
  const { role, statuses, census, nodes } = summary;
  const told = nodeNews(events.value?.events ?? [], nodes).filter(({ left }) => !left);
  const seen = census.gone.filter((node) => !node.draining || node.children > 0).map(({ name }) => name);
  const certain = statuses.FAILING_OVER > 0 || (role?.kind === 'WAITING' && role.remainingMillis !== null);
  const recent = told.filter(({ at, restarted }) => read - new Date(at) < LATELY && restarted.length === 0);
  if (!certain && !(census.gone.length > 0 ? seen.length > 0 && census.uncounted > 0 : recent.length > 0)) {
    return false;
  }
  const names = [...new Set(seen.length ? seen : told.slice(0, 1).map(({ node }) => node))];
  const text = `${some(names) || 'A node'} ${certain ? verb(names.length || 1, 'was lost', 'were lost') : verb(names.length, 'is gone', 'are gone')}`;
  const rest = role?.remainingMillis ? ` The last of its children can start in ${span(role.remainingMillis)}, when they have certainly stopped.` : '';
  return finding(waiting(summary) ? 'bad' : 'warn', 'busy', `${text}${waiting(summary)}`, `${progress(summary)}${rest}`);
}

function ofMessages(model) {
  const types = model.messages.value?.types ?? [];
  const noun = (list) => (list.every(({ type }) => kindOf(type, model) === 'LISTENER') ? ['event', 'events'] : ['message', 'messages']);
  const names = (list) => some(list.map(({ type }) => type));
  const total = (list, field) => sum(list.map((each) => each[field]));
  const counted = (field, tone, symbol, one, many, reason) => {
    const list = types.filter((each) => each[field] > 0);
    const amount = total(list, field);
    return amount > 0 && finding(tone, symbol, `${count(amount, ...noun(list))} to ${names(list)} ${verb(amount, one, many)}`, reason);
  };
  const paused = types.filter((each) => each.paused);
  const behind = types.filter((each) => !each.paused && !each.retrying && !each.deadLetters && each.oldestDueMillis > BEHIND);
  const waits = (list) => `${count(total(list, 'due'), ...noun(list))} ${verb(total(list, 'due'), 'waits', 'wait')}`;
  return [
    counted('deadLetters', 'bad', 'ill', 'is a dead letter', 'are dead letters',
      'A dead letter waits until you retry or discard it, and holds back the later messages of an entity.'),
    paused.length > 0 && finding('warn', 'paused', `${names(paused)} ${verb(paused.length, 'is', 'are')} paused, and ${waits(paused)}`,
      'Nothing is delivered until you resume it.'),
    counted('retrying', 'warn', 'busy', 'is failing', 'are failing', 'Each failure is listed below, with its cause and its next attempt.'),
    ofStuck(model.stuck.value ?? []),
    behind.length > 0 && finding('warn', 'waits', `${names(behind)} ${verb(behind.length, 'is', 'are')} behind`,
      `${waits(behind)}, the oldest for ${duration(Math.max(...behind.map((each) => each.oldestDueMillis)))}.`),
    counted('refused', 'warn', 'waits', 'was refused', 'were refused', 'A refused message waits until you retry or discard it, and holds nothing back.'),
  ];
}

const ofStuck = (stuck) => stuck.length > 0 && finding('warn', 'waits', `${some(stuck.map(({ name }) => name))} may be stuck`,
  `A method has not returned for ${duration(stuck[0].busyMillis)}. See the log of ${stuck[0].node.name}.`);

function ofJobs({ work: { value, read }, stuck, halted }) {
  const paused = halted.value?.paused.filter((name) => !value?.jobs.some((job) => job.name === name)) ?? [];
  const failure = (job) => job.schedules.find(({ last }) => last?.failure)?.last.failure;
  const isLate = (job) => job.status === 'RUNNING' && !stuck.value?.some(({ name }) => name === job.name)
    && job.schedules.some(({ next }) => next && read - new Date(next) > BEHIND);
  const which = (test, symbol, one, many, reason) => {
    const jobs = value?.jobs.filter(test) ?? [];
    return jobs.length > 0 && finding('warn', symbol,
      `The ${verb(jobs.length, 'job', 'jobs')} ${some(jobs.map(({ name }) => name))} ${verb(jobs.length, one, many)}`, reason(jobs[0]));
  };
  return [
    which((job) => job.paused, 'paused', 'is paused', 'are paused', () => 'A paused job runs on no node until you resume it.'),
    which((job) => !job.paused && failure(job), 'busy', 'has failed', 'have failed', (job) => `The last run of ${job.name} ended with ${failure(job)}`),
    which((job) => !job.paused && !failure(job) && isLate(job), 'waits', 'is late', 'are late', () => 'A run has been due for over a minute.'),
    paused.length > 0 && finding('warn', 'paused', `The schedules of ${some(paused.map(nameText))} are paused`, CONDITIONS.RUNS_PAUSED[3]),
  ];
}

const those = (summary, status, tone, what, more = 0) => {
  const amount = (summary.statuses[status] ?? 0) + more;
  return amount > 0 && finding(tone, CONDITIONS[status][1], `${children(amount)} ${verb(amount, 'is', 'are')} ${what}`, progress(summary));
};

/** Children that do not run come before the troubles of those that do. */
function ofOutage({ cluster: { value: summary }, halted }) {
  const { statuses: { WAITING = 0, RESTARTING = 0, FAILING_OVER = 0 }, census: { running, total, asleep } } = summary;
  const isOutage = WAITING + RESTARTING + FAILING_OVER > Math.max(1, running) || (running === 0 && total > 2 * asleep);
  const missing = halted.value?.missing ?? [];
  return [
    isOutage && finding('bad', 'ill', running ? 'Most children do not run' : 'No child runs', progress(summary)),
    those(summary, 'QUARANTINED', 'bad', 'quarantined'),
    those(summary, 'UNREADABLE', 'bad', 'unreadable'),
    those(summary, 'RESTARTING', 'warn', 'restarting'),
    those(summary, 'WAITING', 'warn', 'waiting for a node'),
    missing.length > 0 && finding('warn', 'ends', `${some(missing)} ${verb(missing.length, 'is', 'are')} missing`, 'The application declares what is listed below, but it does not run.'),
  ];
}

function ofChanges(model) {
  const summary = model.cluster.value;
  const explained = ofLoss(model) || summary.nodes.some((node) => node.children < 0);
  return [those(summary, 'MOVING', 'warn', 'moving', explained ? 0 : summary.census.uncounted), those(summary, 'STARTING', 'warn', 'starting')];
}

function allWell(model) {
  const { census: { total, asleep, byType }, nodes } = model.cluster.value;
  if (total === 0) {
    return finding('quiet', 'well', 'Nothing runs yet', `Entities, listeners and jobs appear here when they start, on ${where(nodes)}`);
  }
  const amountOf = (kind) => (kind === 'LISTENER' ? model.work.value.listeners.length // an idle one has no child
    : sum([...byType].map(([type, amount]) => ((kindOf(type, model) ?? 'WORKER') === kind ? amount : 0))));
  const kinds = Object.entries(KINDS).map(([kind, words]) => [amountOf(kind), ...words]).filter(([amount]) => amount > 0);
  const sleeping = asleep ? ` ${count(asleep, 'of them sleeps', 'of them sleep')} until a message comes.` : '';
  return finding('good', 'well', 'Everything runs', `${all(kinds.map((each) => count(...each)))} on ${where(nodes)}${sleeping}`);
}
