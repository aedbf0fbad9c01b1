import { go, onChange, state } from './address.js';
import { Problem, act, read } from './api.js';
import { byId, choose, make, write } from './dom.js';
import { showChild, showMissing, startDrawer, turnDrawer } from './drawer.js';
import { failedPage, showMessages } from './messages.js';
import { showDifferences, showFilters, showHealth, showNews, showNodes, showStatuses, showStuck } from './overview.js';
import { showRows, startTable } from './table.js';
import { ACTIONS, TYPE_ACTIONS, forecastText, nodeNews } from './words.js';

const INTERVAL = 1000;
const LONGEST_INTERVAL = 5000;
const LATE = 3000;
const GIVE_UP = 15000;
const PAGE = 50;
const EVENTS = 80;

let about = { supervisors: [], actions: false, states: false };
let summary = null;
let running = new AbortController();
let timer = 0;
let missing = { name: '', at: 0 };
let past = { of: '', at: 0, events: null };
let newsAt = 0;
const work = { backlogs: [], stuck: [] };

/** Asks as long as somebody looks, and less often when the answers take long. */
async function refresh() {
  clearTimeout(timer);
  running.abort();
  const { signal } = (running = new AbortController());
  if (document.hidden) {
    return;
  }
  const begin = performance.now();
  const late = setInterval(() => {
    const waited = performance.now() - begin;
    showLink('lost', `No answer for ${Math.round(waited / 1000)} s`);
    if (waited > GIVE_UP) {
      refresh();
    }
  }, LATE);
  try {
    await Promise.all([refreshSummary(signal), refreshChild(signal)]);
    await refreshNews(signal);
    showLink('live', 'Live');
  } catch (problem) {
    if (signal.aborted) {
      return;
    }
    showProblem(problem);
  } finally {
    clearInterval(late);
  }
  if (!signal.aborted) {
    timer = setTimeout(refresh, Math.min(LONGEST_INTERVAL, Math.max(INTERVAL, 10 * (performance.now() - begin))));
  }
}

async function refreshSummary(signal) {
  const { search, status, type, node, sort, after } = state;
  const streams = await read('streams', {}, signal).catch(() => ({}));
  try {
    summary = await read('children', { contains: search, status, type, node, sort, after, limit: PAGE }, signal);
  } catch (problem) {
    if (problem.status === 400 && node) {
      say('That node has left the cluster. The children of all nodes are shown.');
      go({ node: '', after: '' });
    }
    throw problem;
  }
  showHealth({ ...summary, ...work });
  showStatuses(summary);
  showNodes(summary, streams, whatIf, about.actions && ((action, target) => change('node', action, target)));
  showFilters(summary);
  showRows(summary);
}

/** The latest events tell of nodes that are gone. They and the differences change rarely. */
async function refreshNews(signal) {
  if (Date.now() - newsAt > LONGEST_INTERVAL) {
    newsAt = Date.now();
    const latest = await read('children', { limit: 1, events: EVENTS }, signal).catch(() => null); // kept by a node that may be gone
    if (latest) {
      showNews(nodeNews(latest.events, latest.nodes));
    }
    const differences = await read('differences', {}, signal).catch(() => null);
    if (differences) {
      showDifferences(differences, about.actions && ((action, target) => change('child', action, target)));
    }
    work.stuck = await read('stuck', {}, signal).catch(() => work.stuck);
    showStuck(work.stuck);
    showHealth({ ...summary, ...work });
    const messages = await read('messages', failedPage(), signal).catch(() => null);
    if (messages) {
      work.backlogs = messages.types;
      showHealth({ ...summary, ...work });
      showMessages(messages, about.actions && change, () => {
        newsAt = 0;
        refresh();
      });
    }
  }
}

async function refreshChild(signal) {
  const name = state.child;
  if (!name || (name === missing.name && Date.now() - missing.at < LONGEST_INTERVAL)) {
    return;
  }
  try {
    const [child, place] = await Promise.all([read('child', { name }, signal), read('placement', { name }, signal)]);
    const events = await history(name, JSON.stringify([name, child.incarnation, child.status, child.failures]), signal);
    showChild(child, place, events, about.actions && ((action, target) => change('child', action, target)), about.states);
  } catch (problem) {
    if (problem.status !== 404) {
      throw problem;
    }
    missing = { name, at: Date.now() };
    showMissing(await history(name, name, signal));
  }
}

/** Asks again only when something has happened, and now and then. Null when it is not known. */
async function history(name, of, signal) {
  if (of !== past.of || Date.now() - past.at > 10 * INTERVAL) {
    const events = await read('history', { name }, signal).then((found) => found.events, () => null);
    past = { of: events ? of : '', at: Date.now(), events };
  }
  return past.events;
}

function showLink(kind, text) {
  byId('link').dataset.state = kind;
  write(byId('link'), text);
}

function showProblem(problem) {
  if (problem instanceof Problem) {
    showLink('lost', problem.message);
  } else {
    showLink('lost', 'No connection, trying again');
  }
}

async function whatIf(node) {
  try {
    await confirm(`What if ${node.name} is lost?`, forecastText(await read('forecast', { name: node.id }), summary));
  } catch (problem) {
    say(`${node.name} does not answer.`, true);
  }
}

/** Says what will happen, does it when that is wanted, and says what came of it. */
async function change(kind, action, target) {
  const { label, text, danger, done } = (kind === 'message-type' ? TYPE_ACTIONS : ACTIONS)[action];
  const nodes = action === 'move' ? summary.nodes.filter(({ id, draining }) => id !== target.node?.id && !draining) : null;
  if (nodes?.length === 0) {
    say('There is no other node.', true);
    return;
  }
  const forecast = action === 'drain' ? await read('forecast', { name: target.id }).catch(() => null) : null;
  const choice = await confirm(`${label}: ${target.name}`, text(target, forecast), label, danger, nodes);
  if (!choice) {
    return;
  }
  try {
    await act(kind, { name: kind === 'child' ? target.name : target.id, action, node: choice.node, schedule: target.schedule });
    if (action === 'terminate') {
      go({ child: '' });
    }
    say(done(target.name));
    newsAt = 0;
  } catch (problem) {
    const refused = problem.status >= 400 && problem.status < 500;
    say((refused ? `${target.name} is as it was: ${problem.message}.`
      : `It is not known what happened to ${target.name}: ${problem.message}. Look before you try again.`).replace('..', '.'), true);
  }
  refresh();
}

/** Without anything to do it only tells. */
function confirm(title, text, go, danger, nodes) {
  const dialog = byId('confirm');
  if (dialog.open) {
    return Promise.resolve(''); // it asks about something else
  }
  write(byId('confirm-title'), title);
  write(byId('confirm-text'), text);
  write(byId('confirm-cancel'), go ? 'Cancel' : 'Close');
  write(byId('confirm-go'), go ?? '');
  byId('confirm-go').hidden = !go;
  byId('confirm-go').className = danger ? 'danger' : 'primary';
  byId('confirm-choice').hidden = !nodes;
  choose(byId('confirm-node'), (nodes ?? []).map(({ id, name }) => [id, name]), nodes?.[0].id ?? '');
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve(dialog.returnValue && { node: byId('confirm-node').value }), { once: true });
  });
}

let silence = 0;

/** In the open dialog, if there is one: browsers hide the rest of the page from screen readers. */
function say(text, isProblem = false) {
  const notice = byId('notice');
  (document.querySelector('dialog[open]') ?? document.body).append(notice);
  notice.dataset.tone = isProblem ? 'bad' : 'good';
  notice.hidden = false;
  notice.textContent = text;
  clearTimeout(silence);
  silence = setTimeout(() => (notice.hidden = true), 6000);
}

function showAbout() {
  const several = about.supervisors.length > 1;
  byId('supervisor').hidden = !several;
  choose(byId('supervisor'), about.supervisors.map((name) => [name, name]), state.supervisor || about.supervisors[0]);
  byId('footer').replaceChildren(about.actions ? 'You may restart, move and terminate children, and drain nodes.'
    : make('span', {}, 'Read-only. ', make('code', {}, 'management.endpoint.supervisor.access=unrestricted'), ' permits actions.'));
}

async function start() {
  startTable();
  startDrawer();
  byId('search').value = state.search;
  byId('supervisor').addEventListener('change', (event) => go({ supervisor: event.target.value, child: '' }));
  byId('confirm-cancel').addEventListener('click', () => byId('confirm').close());
  byId('confirm-go').addEventListener('click', () => byId('confirm').close('go'));
  onChange(() => {
    missing = { name: '', at: 0 };
    if (document.activeElement !== byId('search')) {
      byId('search').value = state.search;
    }
    turnDrawer();
    refresh();
  });
  document.addEventListener('visibilitychange', refresh);
  turnDrawer();
  try {
    about = await read('about');
    showAbout();
  } catch (problem) {
    showProblem(problem);
  }
  refresh();
}

start();
