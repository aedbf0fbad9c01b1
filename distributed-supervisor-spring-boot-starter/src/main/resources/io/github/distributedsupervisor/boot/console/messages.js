import { byId, make, sync, write } from './dom.js';
import { count, duration } from './words.js';

const STATUSES = {
  RETRYING: 'is going to be repeated, and holds back the later ones',
  DEAD_LETTER: 'is a dead letter, and holds back the later ones',
  REFUSED: 'was refused',
};

/** Shows the backlog and the failures of durable messages, if there are any. */
export function showMessages({ due, delayed, deadLetters, refused, oldestDueMillis, failed }, change) {
  byId('messages').hidden = due + delayed + deadLetters + refused === 0;
  const numbers = [count(due, 'is due', 'are due'), count(delayed, 'is delayed', 'are delayed'),
    count(deadLetters, 'is a dead letter', 'are dead letters'), count(refused, 'was refused', 'were refused')];
  write(byId('backlog'), `${numbers.join(', ')}.${due + deadLetters ? ` The oldest has been due for ${duration(oldestDueMillis)}.` : ''}`);
  byId('failed-messages').hidden = failed.length === 0;
  sync(byId('failed-messages'), failed, (each) => JSON.stringify(each), (each) => {
    const target = { id: each.id, name: `Message ${each.id}` };
    const button = (action, label) => change
      && make('button', { type: 'button', 'aria-label': `${label} message ${each.id}`, onclick: () => change(action, target) }, label);
    return make('li', {}, make('strong', {}, `${target.name} to ${each.receiver}`), ` ${STATUSES[each.status]}. `,
      make('code', {}, `${each.method} ${each.arguments}`), ` ${count(each.attempts, 'attempt', 'attempts')}: ${each.cause} `,
      button('repeat', 'Repeat'), ' ', button('discard', 'Discard'));
  }, () => {});
}
