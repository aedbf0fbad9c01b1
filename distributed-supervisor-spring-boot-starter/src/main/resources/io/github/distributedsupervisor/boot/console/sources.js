import { isFiltered, state } from './address.js';
import { read } from './api.js';
import { nextCensus } from './census.js';
import { follow, known, source } from './knowledge.js';
import { partsOf } from './names.js';

export const PAGE = 50;
const EVENTS = 80;

let census = null;

/** The type, key and tenant of the listed failed messages, and the cursors of the pages up to the one that is shown. */
export let listed = { type: '', key: '', tenant: '', cursors: [] };

/** Changes some of these, and begins at the first page unless the change has cursors. */
export function listFailed(change) {
  listed = { ...listed, cursors: [], ...change };
  follow();
}

const filters = ({ search, tenant, status, type, node, sort, after } = state) => ({ contains: search, tenant, status, type, node, sort, after });

/** A link can name a node that has left, or a status that never was. The rest of the page does without that filter. */
async function readCluster(signal) {
  const summary = await read('children', { ...filters(), limit: PAGE }, signal).catch(async (problem) => {
    if (problem.status !== 400 || !(isFiltered() || state.sort || state.after)) {
      throw problem;
    }
    return { ...(await read('children', { limit: 1 }, signal)), items: [], total: 0, after: null, refusal: problem.message };
  });
  census = nextCensus(census, summary, Date.now());
  return { ...summary, census };
}

async function readChild(signal) {
  const name = state.child;
  const [detail, place, owner] = await Promise.all([
    read('child', { name }, signal).catch(unlessMissing),
    read('placement', { name }, signal).catch(() => null),
    known('about').value?.tenants && !partsOf(name).tenant && read('owner', { name }, signal).catch(() => null),
  ]);
  return detail.name ? { detail, place, lacksOwner: owner?.missing } : { advice: detail.advice, lacksOwner: owner?.missing };
}

/** The node may know why a name finds nothing. */
const unlessMissing = (problem) =>
  (problem.status === 404 ? { advice: problem.message !== 'not found' && problem.message } : Promise.reject(problem));

const isMember = () => known('cluster').value?.role?.kind !== 'STANDBY';
const ofChild = () => isMember() && (state.child || false);
const plain = (path, parameters = () => ({})) => (signal) => read(path, parameters(), signal);
const named = () => ({ name: state.child });

/** Only a name with a type can get durable messages. */
const ofReceiver = () => state.child.includes(':') && Boolean(known('child').value?.detail) && ofChild();

const SOURCES = {
  about: { every: 10_000, load: plain('about') },
  cluster: { every: 1000, load: readCluster, subject: () => JSON.stringify(filters()), keeps: true },
  pulse: { every: 500, grace: 1500, load: plain('pulse') },
  halted: { every: 2000, load: plain('halted'), subject: isMember },
  work: { every: 2000, load: plain('work'), subject: isMember },
  messages: {
    every: 3000,
    load: plain('messages', () => ({ type: listed.type, key: listed.key, tenant: listed.key && listed.tenant, after: listed.cursors.at(-1) })),
    subject: () => isMember() && JSON.stringify(listed),
    keeps: true,
  },
  stuck: { every: 5000, load: plain('stuck'), subject: isMember },
  events: { every: 5000, load: plain('children', () => ({ limit: 1, events: EVENTS })), subject: isMember },
  differences: { every: 5000, load: plain('differences'), subject: isMember },
  streams: { every: 2000, load: plain('streams'), subject: isMember },
  registrations: { every: 2000, load: plain('registrations', () => ({ prefix: state.search })), subject: () => isMember() && `:${state.search}`, keeps: true },
  topics: { every: 2000, load: plain('topics'), subject: isMember },
  child: { every: 1000, load: readChild, subject: ofChild },
  inbox: { every: 2000, load: plain('inbox', named), subject: ofReceiver },
  history: { every: 1000, load: (signal) => read('history', named(), signal).catch(unlessMissing), subject: ofChild },
};

Object.entries(SOURCES).forEach(([name, each]) => source(name, each));

/** The model from which the whole page is derived. `read` is the time of an answer by the clock of the node. */
export function model() {
  const about = known('about');
  const skew = about.value ? about.value.now - about.at : 0;
  const all = Object.fromEntries(Object.keys(SOURCES).map((name) => [name, { ...known(name), read: known(name).at + skew }]));
  all.cluster.value &&= withSilence(all.cluster.value, all.pulse.value?.silent ?? []);
  return all;
}

/** The summary waits for a frozen node for several seconds, and the pulse for only one. */
function withSilence(summary, silent) {
  const nodes = summary.nodes.map((node) => (silent.includes(node.id) ? { ...node, children: -1 } : node));
  return { ...summary, nodes, unreachable: [...new Set([...summary.unreachable, ...nodes.filter(({ children }) => children < 0).map(({ name }) => name)])] };
}
