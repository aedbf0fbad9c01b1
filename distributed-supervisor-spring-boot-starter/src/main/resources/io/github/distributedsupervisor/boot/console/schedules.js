import { all, capital } from './format.js';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const MACROS = {
  '@hourly': '0 0 * * * *', '@daily': '0 0 0 * * *', '@midnight': '0 0 0 * * *', '@weekly': '0 0 0 * * 0', '@monthly': '0 0 0 1 * *',
};

/** Puts a period or a cron expression of Spring into words. An unusual expression stays as it is, because a guess could be wrong. */
export function scheduleText(text) {
  const times = text.replace(/ #\d+$/, '');
  const [, kind, period] = times.match(/^(?:(fixedDelay|fixedRate) )?(PT\S+)$/) ?? [];
  if (period) {
    return kind === 'fixedDelay' ? `${periodText(period)} after each run` : `Every ${periodText(period)}`;
  }
  if (times === 'once') {
    return 'Once';
  }
  const [second, minute, hour, day, month, weekday, zone] = times.replace(/^@\w+/, (macro) => MACROS[macro] ?? macro).split(/\s+/);
  const time = weekday && month === '*' && timeText(second, minute, hour);
  const days = time && daysText(day, weekday);
  if (!days) {
    return `By the cron expression ${times}`;
  }
  const words = time.startsWith('at') ? `${days} ${time}` : days === 'every day' ? time : `${time}, ${days}`;
  return `${capital(words)}${zone ? ` (${zone === 'Z' ? 'UTC' : zone})` : ''}`;
}

function periodText(period) {
  const part = (unit) => Number(period.match(`([\\d.]+)${unit}`)?.[1] ?? 0);
  const parts = [[Math.floor(part('H') / 24), 'd'], [part('H') % 24, 'h'], [part('M'), 'min'], [part('S'), 's']];
  return parts.filter(([amount]) => amount > 0).map((each) => each.join(' ')).join(' ');
}

const isNumber = (field) => /^\d+$/.test(field);
const two = (field) => String(field).padStart(2, '0');

/** The words for a field that fires at even distances, or false. */
function every(field, cycle, unit) {
  const step = field === '*' ? 1 : Number(field.match(/^[*0]\/(\d+)$/)?.[1]);
  return cycle % step === 0 && (step === 1 ? `every ${unit}` : `every ${step} ${unit}s`);
}

function timeText(second, minute, hour) {
  const hours = hour.split(',');
  if (isNumber(second) && isNumber(minute) && hours.every(isNumber)) {
    return `at ${all(hours.map((each) => `${two(each)}:${two(minute)}${Number(second) ? `:${two(second)}` : ''}`))}`;
  }
  const [, from, to] = hour.match(/^(\d+)-(\d+)$/) ?? [];
  if (second === '0' && isNumber(minute)) {
    const often = every(hour, 24, 'hour');
    return from ? `every hour from ${two(from)}:${two(minute)} to ${two(to)}:${two(minute)}`
      : often && `${often}${Number(minute) ? ` at minute ${Number(minute)}` : ''}`;
  }
  const often = second === '0' ? every(minute, 60, 'minute') : minute === '*' && every(second, 60, 'second');
  return often && (hour === '*' ? often : from && `${often} from ${two(from)}:00 to ${two(to)}:59`);
}

function daysText(day, weekday) {
  const isAny = (field) => field === '*' || field === '?';
  if (isAny(weekday)) {
    return isAny(day) ? 'every day' : day === 'L' ? 'on the last day of each month' : isNumber(day) && `on day ${day} of each month`;
  }
  const nameOf = (field) => (isNumber(field) ? DAYS[field] : DAYS.find((name) => name.slice(0, 3).toUpperCase() === field.toUpperCase()));
  const ranges = weekday.split(',').map((range) => range.split('-').map(nameOf));
  return isAny(day) && ranges.flat().every(Boolean) && `every ${all(ranges.map((range) => range.join(' to ')))}`;
}
