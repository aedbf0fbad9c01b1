// The nodes count their children at different moments, so a child on its way is counted twice or not at all.
// The census keeps the numbers steady while the cluster changes, and remembers the nodes that have gone.

import { sum } from './format.js';

const SETTLING = 10_000;
const READINGS = 3;
const ASLEEP = ' asleep'; // no type has this name

/** While the cluster changes, a number does not fall, and rises only when several readings agree. */
function steady(before, counted, changing) {
  const recent = [...(before?.recent ?? [counted, counted]), counted].slice(-READINGS);
  const [least, middle] = [...recent].sort((one, other) => one - other);
  return { recent, number: changing ? Math.max(before?.number ?? 0, least) : middle };
}

export function nextCensus(before, { role, nodes, unreachable, statuses, types, children }, now) {
  if (role?.kind === 'STANDBY') {
    return null;
  }
  const of = (status) => statuses[status] ?? 0;
  const shape = JSON.stringify([nodes.map((node) => [node.id, node.draining && node.children]), of('MOVING'), of('FAILING_OVER')]);
  const disturbed = (before && shape !== before.shape) || unreachable.length > 0 || (role && role.kind !== 'ACTIVE');
  const disturbedAt = disturbed ? now : before?.disturbedAt ?? -Infinity;
  const changing = now - disturbedAt < SETTLING;

  const counted = new Map([...Object.entries(types), [ASLEEP, of('PASSIVE')]]);
  const counts = new Map([...new Set([...counted.keys(), ...(before?.counts.keys() ?? [])])]
    .map((type) => [type, steady(before?.counts.get(type), counted.get(type) ?? 0, changing)]));
  const byType = new Map([...counts].filter(([type, { number }]) => type !== ASLEEP && number > 0)
    .map(([type, { number }]) => [type, number]));
  const total = sum([...byType.values()]);
  const asleep = counts.get(ASLEEP).number;
  const uncounted = changing ? Math.max(0, total - children.total - Math.max(0, asleep - of('PASSIVE'))) : 0;

  const earlier = changing || of('FAILING_OVER') > 0 || role?.remainingMillis ? [...(before?.gone ?? []), ...(before?.nodes ?? [])] : [];
  const gone = earlier.filter(({ id }) => !nodes.some((node) => node.id === id));
  return { shape, disturbedAt, counts, nodes, gone, byType, total, asleep, uncounted, running: Math.min(children.running, total) };
}
