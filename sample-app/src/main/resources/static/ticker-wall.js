import { ask, get, post } from './actions.js';
import { ownerColour } from './colours.js';
import { guide } from './guide.js';
import { Tile } from './tile.js';
import { showTrading } from './trading.js';

const SLOW_MILLIS = 30_000;
const LOOK_MILLIS = 1_000;
const FRESH_MILLIS = 2_000;
const tiles = new Map();
const element = (id) => document.getElementById(id);
let lastWall = { node: '', nodes: [] };
let awaitedNodes = 0;
let heardAt = null;

function show(wall) {
  if (!awaitedNodes && wall.nodes.length > lastWall.nodes.length) {
    notice(''); // a node has come late
  }
  lastWall = wall;
  element('running').textContent = wall.running;
  element('instruments').textContent = wall.instruments;
  element('node-count').textContent = wall.nodes.length;
  element('longest-gap').textContent = wall.maxGapMs ?? '–';
  element('longest-gap-unit').hidden = wall.maxGapMs === null;
  element('duplicates').textContent = wall.duplicates;
  element('duplicates-figure').classList.toggle('wrong', wall.duplicates > 0);
  document.title = `Ticker Wall · ${wall.node}`;
  showNodes(wall);
  guide(wall.nodes);
  if (wall.trading) {
    showTrading(tell);
  }
  for (const data of wall.tiles) {
    tileOf(data.name).show(data);
  }
}

function tileOf(name) {
  let tile = tiles.get(name);
  if (!tile) {
    tile = new Tile(name, () => tell(post(`api/children/${name}/crash`)));
    tiles.set(name, tile);
    element('tiles').append(tile.root);
  }
  return tile;
}

/** Keeps the cards of the nodes that are still there, so that the keyboard focus stays where it was. */
function showNodes(wall) {
  const list = element('nodes');
  const seen = new Set(wall.nodes.map((node) => node.id));
  for (const card of [...list.children]) {
    if (!seen.has(card.dataset.id)) {
      card.remove();
    }
  }
  for (const node of wall.nodes) {
    const card = list.querySelector(`[data-id="${CSS.escape(node.id)}"]`) ?? addCard(list, node);
    showNode(card, node);
  }
  if (awaitedNodes && wall.nodes.length >= awaitedNodes) {
    awaitNoNode();
    notice('');
  }
}

function addCard(list, node) {
  const card = element('node-template').content.firstElementChild.cloneNode(true);
  card.dataset.id = node.id;
  card.style.setProperty('--owner', ownerColour(node.name));
  for (const button of card.querySelectorAll('button')) {
    button.addEventListener('click', () => end(node, button.dataset.command));
    button.setAttribute('aria-label', `${button.textContent} ${node.name}`);
  }
  list.append(card);
  return card;
}

function showNode(card, node) {
  const name = card.querySelector('.node-name');
  const linked = node.port > 0 && !node.local;
  if (linked !== (name.firstElementChild !== null) || !name.textContent) {
    name.replaceChildren(linked ? pageLink(node) : node.name);
  }
  const words = [`${node.children} ${node.children === 1 ? 'feed' : 'feeds'}`];
  if (node.local) {
    words.push('this page');
  }
  if (node.draining) {
    words.push('takes no feeds'); // it was drained, or it is stopping
  }
  const detail = words.join(' · ');
  const text = card.querySelector('.node-detail');
  if (text.textContent !== detail) {
    text.textContent = detail;
  }
}

function pageLink(node) {
  const link = document.createElement('a');
  link.href = `${location.protocol}//${location.hostname}:${node.port}/`;
  link.textContent = node.name;
  return link;
}

async function end(node, command) {
  if (node.local && !(await confirmed(node, command))) {
    return;
  }
  await tell(post(`api/nodes/${encodeURIComponent(node.id)}/${command}`));
}

function confirmed(node, command) {
  const verb = command === 'stop' ? 'Stop' : 'Kill';
  return ask(
    `${verb} ${node.name}?`,
    lastWall.nodes.length > 1 ? 'It serves this page. Its feeds go on elsewhere, and the page of another node shows them.'
      : 'It is the only node, so all feeds end.',
    `${verb} it`,
  );
}

async function addNode() {
  const button = element('add-node');
  button.disabled = true;
  try {
    const started = await post('api/nodes');
    awaitNode(started);
  } catch (problem) {
    notice(problem.message);
  } finally {
    button.disabled = false;
  }
}

/** Presses in quick succession wait for as many nodes. */
function awaitNode(started) {
  awaitedNodes = Math.max(awaitedNodes, lastWall.nodes.length) + 1;
  notice(`A node starts as process ${started.pid}; it takes some seconds. Its log: ${started.log}`);
  watchStart(started, Date.now());
}

/** A start has failed only when its process has ended, however long it takes. */
async function watchStart(started, since) {
  await new Promise((resolve) => setTimeout(resolve, LOOK_MILLIS));
  const process = awaitedNodes && (await get(`api/processes/${started.pid}`).catch(() => ({ alive: true })));
  if (!awaitedNodes) {
    return;
  }
  if (!process.alive) {
    awaitNoNode();
    notice(`Process ${started.pid} has ended before it joined. Its log says why: ${started.log}`);
    return;
  }
  const slow = `Process ${started.pid} is still starting, perhaps because the machine is busy. Its log: ${started.log}`;
  if (Date.now() - since > SLOW_MILLIS && element('notice').textContent !== slow) {
    notice(slow);
  }
  watchStart(started, since);
}

function awaitNoNode() {
  awaitedNodes = 0;
}

async function tell(request) {
  try {
    await request;
  } catch (problem) {
    notice(problem.message);
  }
}

function notice(text, links = []) {
  const box = element('notice');
  box.hidden = !text;
  box.classList.toggle('lost', links.length > 0);
  box.replaceChildren(text, ...links);
}

function connected() {
  if (document.body.classList.contains('lost')) {
    document.body.classList.remove('lost');
    enableButtons(true);
    notice('');
  }
}

/** A frozen node keeps its connection open, so only the age of its last message shows whether the page is live. */
function showAge() {
  const lost = document.body.classList.contains('lost');
  const age = heardAt === null ? null : performance.now() - heardAt;
  const old = age > FRESH_MILLIS;
  const words = [lost && 'connection lost', old && `data is ${Math.floor(age / 1000)} s old`].filter(Boolean);
  const text = words.join(', ') || (age === null ? 'connecting' : 'live');
  document.body.classList.toggle('old', old);
  element('link').dataset.state = lost || old ? 'lost' : age === null ? 'waiting' : 'live';
  if (element('link').textContent !== text) {
    element('link').textContent = text;
  }
}

function disconnected() {
  if (document.body.classList.contains('lost')) {
    return;
  }
  document.body.classList.add('lost');
  enableButtons(false);
  showAge();
  awaitNoNode();
  const others = lastWall.nodes.filter((node) => !node.local && node.port > 0);
  const text = `${lastWall.node || 'The node'} does not answer; trying again.`;
  notice(others.length ? `${text} The other nodes:` : text, others.map(pageLink));
}

function enableButtons(enabled) {
  for (const button of document.querySelectorAll('main button')) {
    button.disabled = !enabled;
  }
}

/** The browser reconnects by itself unless the server answers with an error: then a new source has to be made. */
function listen() {
  const events = new EventSource('events');
  events.addEventListener('open', connected);
  events.addEventListener('message', (event) => {
    heardAt = performance.now();
    showAge();
    show(JSON.parse(event.data));
  });
  events.addEventListener('error', () => {
    disconnected();
    if (events.readyState === EventSource.CLOSED) {
      setTimeout(listen, 2000);
    }
  });
}

element('add-node').addEventListener('click', addNode);
setInterval(showAge, 500);
listen();
