const byId = (id) => document.getElementById(id);
const main = document.querySelector('main');
const room = new URLSearchParams(location.search).get('room') ?? 'lobby';
const address = `rooms/${encodeURIComponent(room)}`;
let lastId = 0;

// Whatever comes from the room is set as text, never as HTML.
const make = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });

function showLine({ id, author, text }) {
  if (id > lastId + 1) {
    byId('lines').append(make('p', `The room no longer has the lines ${lastId + 1} to ${id - 1}.`));
  }
  lastId = id;
  const line = make('p', '');
  line.append(make('b', author), make('span', text));
  line.classList.toggle('assistant', author === 'assistant');
  line.dataset.id = id;
  byId('lines').append(line);
}

function showDraft({ writing, text }) {
  byId('draft').hidden = !writing;
  byId('draft').lastChild.textContent = text;
  byId('stop').disabled = !writing;
}

const scrolling = (show) => (event) => {
  const atEnd = main.scrollHeight - main.scrollTop - main.clientHeight < 40;
  show(JSON.parse(event.data));
  if (atEnd) {
    main.scrollTop = main.scrollHeight;
  }
};

async function send(method, path, content) {
  const request = { method, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(content) };
  const confirmed = await fetch(`${address}/${path}`, request).then((answer) => answer.ok, () => false);
  byId('problem').textContent = confirmed ? '' : 'The room has not confirmed that. Try again if it does not appear.';
  return confirmed;
}

// The browser connects again by itself, and sends the header Last-Event-ID.
const events = new EventSource(address);
events.addEventListener('line', scrolling(showLine));
events.addEventListener('draft', scrolling(showDraft));
events.addEventListener('end', ({ data }) => {
  events.close();
  byId('status').textContent = data === 'failed' ? 'This room has failed. Reload the page.' : 'This room was closed.';
});
events.onerror = () => {
  byId('status').textContent = events.readyState === EventSource.CLOSED ? 'This room cannot be opened.' : 'Connecting …';
};
events.onopen = async () => {
  const { node, scripted } = await (await fetch('about')).json();
  byId('status').textContent = `Connected to ${node}`;
  byId('scripted').hidden = !scripted;
};

byId('room').value = room;
byId('stop').onclick = () => send('DELETE', 'answer');
byId('say').onsubmit = async (event) => {
  event.preventDefault();
  const text = byId('text').value;
  byId('text').value = '';
  if (!(await send('POST', event.submitter.value, { author: byId('author').value, text }))) {
    byId('text').value ||= text;
  }
};
