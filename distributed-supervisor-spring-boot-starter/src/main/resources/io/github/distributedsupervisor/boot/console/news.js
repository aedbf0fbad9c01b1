import { children, downtime } from './format.js';

/**
 * Which nodes have gone lately, newest first, and which of their children started again elsewhere. When these are many, the event of the
 * node itself is not among the latest any more. Then it is not known whether the list is complete.
 */
export function nodeNews(events, nodes) {
  const gone = new Map();
  const joined = new Set();
  for (const { kind, node, from, child, downtimeMillis, at } of events) {
    const name = { NODE_DOWN: node, NODE_LEAVING: node, FAILED_OVER: from }[kind];
    if (kind === 'NODE_UP') {
      joined.add(node);
    }
    // what happened before a node came back, such as a drain, is no part of a later loss, and no news unless children failed over
    const isOver = joined.has(name) && (gone.get(name)?.complete ?? !child);
    if (name && !isOver) {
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

export function newsText({ node, left, complete, restarted }) {
  if (!restarted.length) {
    return left ? `${node} has left. Its children moved to other nodes.` : `${node} is gone.`;
  }
  const longest = Math.max(...restarted.map((each) => each.downtimeMillis ?? 0));
  return `${node} was lost. ${complete ? children(restarted.length) : 'Its children'} started again${longest ? ` within ${downtime(longest)}` : ''}.`;
}
