import { actionButton } from './actions.js';
import { state } from './address.js';
import { read } from './api.js';
import { confirm, say } from './dialogs.js';
import { make } from './dom.js';
import { children, count, downtime, sentence } from './format.js';
import { childLink } from './names.js';
import { newsText, nodeNews } from './news.js';
import { link, moment, owner, panel, swatch } from './parts.js';

const FEW = 24;

export function showNodes(model) {
  const summary = model.cluster.value;
  const news = summary ? nodeNews(model.events.value?.events ?? [], summary.nodes) : [];
  panel('nodes', model, [], summary && [
    make('ul', { class: 'cards' }, summary.nodes.map((node) => card(node, summary, model.streams.value?.[node.id], model.topics.value?.[node.id]))),
    make('ul', { id: 'news', class: 'news', 'aria-label': 'Nodes that have gone' }, news.map((each) =>
      make('li', { 'data-key': each.node }, moment(each.at), ` ${newsText(each)}`, each.restarted.length > 0 && showRestarted(each.restarted)))),
  ]);
}

function card(node, summary, streams, topics) {
  const { nodes, role } = summary;
  const most = Math.max(1, ...nodes.map((each) => each.children));
  const chosen = state.node === node.name;
  const detail = [
    node.children < 0 ? 'does not answer' : children(node.children),
    node.local && 'this page',
    node.draining && 'takes no children',
    streams?.served > 0 && `serves ${count(streams.served, 'stream', 'streams')}`,
    streams?.read > 0 && `reads ${count(streams.read, 'stream', 'streams')}`,
    topics?.subscribers > 0 && `${count(topics.subscribers, 'subscriber', 'subscribers')} of ${count(topics.topics, 'topic', 'topics')}`,
    topics?.missed > 0 && `${count(topics.missed, 'gap', 'gaps')} in topics`,
    node.load !== null && `${Math.round(100 * node.load)}\u00a0%\u00a0CPU`,
    node.version && `version ${node.version}`,
    node.build && `build ${node.build}`,
  ];
  const action = node.draining ? 'undrain' : nodes.length > 1 && 'drain';
  return make('li', { class: 'node', 'data-key': node.id, style: owner(node.name) }, swatch(node.name),
    make('div', {},
      link({ node: chosen ? '' : node.name }, node.name, { title: node.address, 'aria-current': chosen && 'true' }),
      make('p', {}, detail.filter(Boolean).join(' · ')),
      make('span', { class: 'load', 'aria-hidden': 'true' }, make('span', { style: `width: ${(100 * Math.max(0, node.children)) / most}%` }))),
    role?.kind !== 'STANDBY' && make('div', { class: 'acts' },
      make('button', { class: 'act', 'aria-label': `What if ${node.name} is lost`, onclick: () => whatIf(node, summary) }, 'What if …'),
      action && actionButton('node', action, node, node.name)));
}

async function whatIf(node, { nodes, children: { total } }) {
  const forecast = await read('forecast', { name: node.id }).catch(({ message }) => say(sentence(message), true));
  if (!forecast) {
    return;
  }
  const moves = forecast.targets.filter((each) => each.children > 0).map((each) => `${children(each.children)} on ${each.node.name}`);
  const lost = moves.length ? `Its children would continue elsewhere: ${moves.join(', ')}.` : 'No child would move.';
  const rest = forecast.nowhere ? ` ${children(forecast.nowhere)} would run nowhere.` : '';
  await confirm(`What if ${node.name} is lost?`,
    `${lost}${rest} If another node joined instead, about ${children(Math.round(total / (nodes.length + 1)))} would move to it.`);
}

function showRestarted(restarted) {
  const nodes = [...new Set(restarted.map((each) => each.node))].sort();
  return make('details', { open: restarted.length <= FEW }, make('summary', {}, 'Where they started, and how long it took'),
    nodes.map((node) => make('p', {}, make('strong', {}, swatch(node), node), restarted.filter((each) => each.node === node).map(({ child, downtimeMillis }) =>
      make('span', { 'data-key': child }, childLink(child), downtimeMillis ? ` ${downtime(downtimeMillis)}` : '')))));
}
