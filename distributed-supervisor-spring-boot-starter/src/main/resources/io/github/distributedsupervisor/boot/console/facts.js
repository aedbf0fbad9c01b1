import { make } from './dom.js';
import { count, due, duration, number } from './format.js';
import { fact, swatch } from './parts.js';

const REASONS = {
  PINNED: 'somebody chose this node for it',
  PARTITION_OWNER: 'this node keeps its record',
  STRATEGY: 'the placement strategy chose it',
  DEPUTY: 'the node that keeps its record takes no children now',
  TYPE_ELSEWHERE: 'the node that keeps its record does not know its type',
  BUILD_ELSEWHERE: 'the node that keeps its record has another build',
  TYPE_NOWHERE: 'no node knows its type',
  NOWHERE: 'no node can take it now',
};
const TYPES = { JOB: () => 'A job', LISTENER: () => 'A durable listener', ENTITY: (type) => `${type}, an entity`, WORKER: (type) => `${type}, a worker` };

export function showFacts({ type, kind, node, incarnation, mailbox, restarts }, place, read) {
  return make('dl', { class: 'facts pairs' },
    restarts.nextStart && fact('Next start', due(restarts.nextStart, read)),
    fact('Type', TYPES[kind]?.(type) ?? type),
    fact('Node', node ? [swatch(node.name), node.name] : 'None', place && make('small', {}, placement(place))),
    fact('Incarnation', String(incarnation)),
    kind !== 'JOB' && kind !== 'LISTENER' && fact('Mailbox', mailbox ? `${count(mailbox.size, 'call waits', 'calls wait')}, of ${number(mailbox.capacity)} at most` : '–',
      mailbox?.size > 0 && make('small', {}, `The oldest has waited for ${duration(mailbox.oldestMillis)}.`)),
    fact('Restarts', number(restarts.total), make('small', {}, restartRule(restarts, kind))));
}

function restartRule({ limited, inWindow, allowed, windowMillis }, kind) {
  if (limited) {
    return `${inWindow} after crashes in the last ${duration(windowMillis)}. More than ${allowed} put it into quarantine.`;
  }
  return `There is no limit. After a crash it starts again, with growing delays.${kind === 'ENTITY' ? ' After many crashes, it may sleep until its next message.' : ''}`;
}

function placement({ node, belongs, reason, pin, ifLost }) {
  const why = belongs ? `It belongs on ${belongs.name}, because ${REASONS[reason]}.` : `It can run nowhere, because ${REASONS[reason]}.`;
  const loss = node && ifLost.find((each) => each.lost?.id === node.id);
  const then = loss && (loss.then ? ` If ${node.name} were lost, it would continue on ${loss.then.name}.` : ` If ${node.name} were lost, it would wait.`);
  return `${why}${then ?? ''}${pin?.required ? ' It runs on no other node.' : ''}`;
}
