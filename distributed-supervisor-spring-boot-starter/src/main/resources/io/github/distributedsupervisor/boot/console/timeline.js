import { make } from './dom.js';
import { downtime } from './format.js';
import { moment } from './parts.js';

/** Lists the events of a child, newest first. The last run comes from its record. */
export function showTimeline(events, child) {
  if (!events) {
    return null;
  }
  const isRecorded = (name, last) => events.some((each) => each.schedule === name && new Date(each.at) >= new Date(last.firedAt));
  const runs = (child?.schedules ?? []).filter(({ name, last }) => last && !isRecorded(name, last))
    .map(({ name, last }) => ({ kind: 'RAN', at: last.endedAt, schedule: name, failure: last.failure }));
  const told = [...runs, ...events.filter(({ kind }, i) => kind !== 'HANDED_OFF' || !['MOVED', 'RESTARTED'].includes(events[i - 1]?.kind))] // the start tells both
    .sort((one, other) => new Date(other.at) - new Date(one.at));
  return told.length > 0 && [make('h3', {}, 'Timeline'),
    told.some(({ kind }) => kind === 'RAN') && make('small', {}, 'Of each schedule, it keeps the last run, and one success and one failure a minute.'),
    make('ol', { tabindex: 0, 'aria-label': 'Timeline' },
    told.map((each) => make('li', { 'data-key': `${each.at} ${each.kind}` }, moment(each.at), ' ', eventText(each, child))))];
}

function eventText({ kind, node, from, downtimeMillis, failure, schedule }, child) {
  const run = child?.type.startsWith('once-per-cluster:') ? 'The job' : schedule;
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
    RAN: `${run} ${failure ? 'failed' : 'ran'}${node ? ` on ${node}` : ''}`,
  };
  const pause = downtimeMillis ? `${kind === 'FAILED_OVER' ? ' within' : '. It did not run for'} ${downtime(downtimeMillis)}` : '';
  return `${texts[kind] ?? kind}${pause}${failure ? `: ${failure}` : ''}`;
}
