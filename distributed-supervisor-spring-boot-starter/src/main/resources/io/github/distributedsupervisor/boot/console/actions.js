import { go } from './address.js';
import { act, read } from './api.js';
import { confirm, say } from './dialogs.js';
import { make } from './dom.js';
import { EFFECTS } from './effects.js';
import { sentence } from './format.js';
import { hurry, known } from './knowledge.js';
import { nameText } from './names.js';

/** An action keeps the focus when it turns into its opposite. */
const OPPOSITES = { resume: 'pause', undrain: 'drain', release: 'restart' };

/**
 * The button for an action, or null if the console is read-only.
 *
 * @param kind child, node, message, message-type or event-key
 * @param target has a `name`, and an `id` unless it is a child. Its `parameters` are sent with the action
 * @param about completes the label for screen readers
 */
export function actionButton(kind, action, target, about) {
  const { label, danger } = EFFECTS[kind][action];
  return known('about').value?.actions ? make('button', {
    class: danger ? 'act danger' : 'act',
    'data-key': OPPOSITES[action] ?? action,
    'aria-label': about && `${label} ${about}`,
    onclick: () => change(kind, action, target),
  }, `${label} …`) : null;
}

/** Says what will happen, does it when that is wanted, and says what came of it. */
async function change(kind, action, target) {
  const { label, text, danger, done } = EFFECTS[kind][action];
  const nodes = action === 'move' ? known('cluster').value.nodes.filter(({ id, draining }) => id !== target.node?.id && !draining) : null;
  if (nodes?.length === 0) {
    say('There is no other node.', true);
    return;
  }
  const forecast = action === 'drain' ? await read('forecast', { name: target.id }).catch(() => null) : null;
  const subject = kind === 'child' ? nameText(target.name) : target.name;
  const asksTenant = action === 'assign-tenant';
  const choice = await confirm(`${label}: ${subject}`, text(target, forecast), { go: label, danger, nodes, asksTenant });
  if (!choice) {
    return;
  }
  try {
    await act(kind, { name: kind === 'child' ? target.name : target.id, action, ...choice, ...target.parameters, schedule: target.schedule });
    if (action === 'terminate' || asksTenant) { // the name is gone
      go({ child: '' });
    }
    say(done(subject));
  } catch ({ status, message }) {
    say(status >= 400 && status < 500 ? `${subject} is as it was. ${sentence(message)}`
      : `It is not known what happened to ${subject}. ${sentence(message)} Look before you try again.`, true);
  }
  hurry();
}
