const DAY = 86_400_000;
const NUMBERS = new Intl.NumberFormat('en');
const LISTS = new Intl.ListFormat('en-GB');
const TIMES = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const DATES = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

export const number = (value) => NUMBERS.format(value);
export const count = (value, one, many) => `${number(value)} ${value === 1 ? one : many}`;
export const children = (value) => count(value, 'child', 'children');
export const capital = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
export const sentence = (text) => `${capital(text)}${text.endsWith('.') ? '' : '.'}`;
export const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
export const all = (texts) => LISTS.format(texts);

export const some = (names) => all(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} others`] : names);

export function duration(millis) {
  const units = [[DAY, 'd'], [3_600_000, 'h'], [60_000, 'min'], [1000, 's']];
  const [size, name] = units.find(([each]) => millis >= each) ?? [1, 'ms'];
  const value = millis / size;
  return `${size > 1 && value < 10 ? Math.round(10 * value) / 10 : Math.round(value)} ${name}`;
}

export const downtime = (millis) => (millis < 10_000 ? `${number(millis)} ms` : duration(millis));

/** A time span that changes at most once a second. */
export const span = (millis) => duration(1000 * Math.max(1, Math.round(millis / 1000)));

/** The time of day, with the date unless that is today. */
export function clock(at) {
  const date = new Date(at);
  return (date.toDateString() === new Date().toDateString() ? TIMES : DATES).format(date);
}

/** When something is due, seen from the time at which that was read. */
export function due(at, read) {
  const millis = new Date(at) - read;
  return millis > 0 ? `In ${span(millis)}, at ${clock(at)}` : millis > -3000 ? 'Due now' : `Due since ${clock(at)}`;
}
