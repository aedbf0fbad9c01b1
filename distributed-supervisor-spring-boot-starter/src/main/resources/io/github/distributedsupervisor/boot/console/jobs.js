import { actionButton } from './actions.js';
import { make } from './dom.js';
import { due, duration } from './format.js';
import { fact, link, moment, panel, statusLabel } from './parts.js';
import { scheduleText } from './schedules.js';
import { conditionOf } from './statuses.js';

export function showJobs(model) {
  const jobs = model.work.value?.jobs ?? [];
  panel('jobs', model, [model.work], jobs.length > 0 && make('ul', { class: 'rows' }, jobs.map((job) => make('li', { 'data-key': job.name },
    make('div', { class: 'who' }, link({ child: job.name }, job.name), statusLabel(conditionOf(job, model))),
    make('div', { class: 'what runs' }, job.schedules.map((each) => showSchedule(each, job, true, model.work.read)),
      job.schedules.length === 0 && job.node && make('p', {}, `It runs on ${job.node.name}, without a schedule.`)),
    make('div', { class: 'acts' }, job.schedules.length > 0 && actionButton('child', job.paused ? 'resume' : 'pause', job, job.name))))));
}

/** A job has its times in the name of its reminder. */
export function showSchedule({ name, times, next, last }, child, isJob, read) {
  const words = isJob ? scheduleText(name) : `${name}: ${times ? scheduleText(times) : 'a reminder'}`;
  return make('div', { class: 'run', 'data-key': name },
    make('dl', {},
      fact('Schedule', words),
      fact('Last run', last ? [moment(last.firedAt), make('span', { 'data-tone': last.failure && 'bad' }, result(last))] : 'None yet'),
      fact('Next run', child.paused ? 'None, until you resume it' : next ? due(next, read) : 'Never again'),
      last?.failure && fact('Cause', last.failure)),
    !child.paused && actionButton('child', 'run-now', { ...child, schedule: name }, child.name));
}

function result({ scheduledFor, firedAt, endedAt, failure }) {
  const late = new Date(firedAt) - new Date(scheduledFor);
  const took = duration(new Date(endedAt) - new Date(firedAt));
  return `${late < 1000 ? '' : `, ${duration(late)} late`}, ${failure ? `failed after ${took}` : `succeeded in ${took}`}`;
}
