// What the page knows, and how old that is. Each source is read by itself, so one that fails holds up no other.

const GRACE = 3000;
const RETRY = 1000;
const HURRY = 5000;
const GIVE_UP = 30_000;

/** The most that a slow answer adds to the wait for the next one. It may have been the last of a failing node. */
const PATIENCE = 5000;

/** Answers that come within this time are shown together. */
const TOGETHER = 40;

const sources = {};
let changed = () => {};
let hurriesUntil = 0;

/**
 * Adds a source.
 *
 * @param every the pause between two reads. It grows up to five times when the answers take long
 * @param grace how late an answer may be
 * @param subject says what is to be read, or is false when nothing is
 * @param keeps whether the last answer still holds when the subject changes
 */
export function source(name, { every, grace = GRACE, load, subject = () => true, keeps = false }) {
  sources[name] = { every, grace, load, subject, keeps, asked: false, value: null, at: 0, freshUntil: 0, problem: '' };
}

async function poll(each) {
  clearTimeout(each.timer);
  each.running?.abort();
  const asked = each.subject();
  if (asked !== each.asked && !(each.keeps && asked && each.asked)) {
    Object.assign(each, { value: null, at: 0, problem: '', freshUntil: Date.now() + GRACE });
  }
  each.asked = asked;
  if (asked === false || document.hidden) {
    return;
  }
  const running = (each.running = new AbortController());
  const begin = Date.now();
  each.timer = setTimeout(() => poll(each), GIVE_UP);
  const outcome = await each.load(running.signal).then((value) => ({ value }), ({ message }) => ({ problem: message }));
  if (running.signal.aborted) {
    return;
  }
  const now = Date.now();
  const usual = now < hurriesUntil ? each.every : Math.min(5 * each.every, Math.max(each.every, 10 * (now - begin)));
  const pause = outcome.problem ? Math.min(usual, Math.max(RETRY, 10 * (now - begin))) : usual;
  Object.assign(each, outcome.problem ? outcome
    : { ...outcome, at: now, problem: '', freshUntil: now + pause + each.grace + Math.min(PATIENCE, 2 * (now - begin)) });
  clearTimeout(each.timer);
  each.timer = setTimeout(() => poll(each), pause);
  follow();
}

export function follow() {
  Object.values(sources).filter((each) => each.subject() !== each.asked).forEach(poll);
  changed();
}

function refresh() {
  Object.values(sources).forEach(poll);
  changed();
}

/** Reads all sources now, and without longer pauses for a while, because somebody waits for the effect of an action. */
export function hurry() {
  hurriesUntil = Date.now() + HURRY;
  refresh();
}

/** Tells a listener of each answer, and of each second by which the answers age. */
export function start(listener) {
  let timer = 0;
  changed = () => (timer ||= setTimeout(() => {
    timer = 0;
    listener();
  }, TOGETHER));
  Object.values(sources).forEach((each) => (each.freshUntil = Date.now() + GRACE));
  document.addEventListener('visibilitychange', refresh);
  setInterval(changed, 1000);
  refresh();
}

/** The last answer of a source, which is null before the first one. `problem` is empty unless a newer one is missing. */
export function known(name) {
  const { value, at, freshUntil, problem, asked } = sources[name];
  const silence = document.hidden ? 'The page does not ask while it is hidden' : 'The node has not answered in time';
  return { value, at, problem: asked === false ? '' : problem || (Date.now() > freshUntil ? silence : '') };
}
