import { make } from './dom.js';
import { number } from './format.js';

const SPAN = 300_000;
const WIDTH = 300;
const HEIGHT = 40;

/** Samples that lie further apart have a gap between them. */
const GAP = 15_000;

/**
 * Plots one number of the last five minutes. The line has a gap where the number was not known.
 *
 * @param points each has a time `at`, and the number under the name `field`
 * @param now the right end
 */
export function plot(title, points, field, now) {
  const shown = points.filter(({ at }) => now - at <= SPAN);
  const most = Math.max(0, ...shown.map((point) => point[field] ?? 0));
  const isKnown = (point) => point !== undefined && point[field] !== null;
  const path = shown.map((point, i) => {
    const x = (WIDTH * (1 - Math.max(0, now - point.at) / SPAN)).toFixed(1);
    const y = (HEIGHT * (1 - point[field] / (most || 1))).toFixed(1);
    return !isKnown(point) ? '' : isKnown(shown[i - 1]) && point.at - shown[i - 1].at < GAP ? `L${x} ${y}` : `M${x} ${y}h0`;
  }).join('');
  const last = shown.at(-1);
  const current = isKnown(last) && now - last.at < GAP ? number(Math.round(10 * last[field]) / 10) : 'not known';
  const peak = path ? `at most ${number(Math.round(10 * most) / 10)}` : 'no samples yet';
  return make('figure', { class: 'plot', 'data-key': field },
    make('figcaption', {}, `${title}: `, make('strong', {}, current)),
    make('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': `${title} in the last five minutes: ${peak}` },
      make('path', { d: path || null })),
    make('small', {}, `last 5 min, ${peak}`));
}
