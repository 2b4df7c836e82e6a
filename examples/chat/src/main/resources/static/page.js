import { joinRoom } from './room.js';

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
const sender = /** @type {HTMLInputElement} */ (byId('sender'));
const text = /** @type {HTMLInputElement} */ (byId('text'));
/** @type {Map<string, HTMLElement>} */
const draftRows = new Map();

/** @param {import('./outbox.js').Draft} message */
function createRow(message) {
  const row = document.createElement('li');
  const name = document.createElement('b');
  // Unlike innerHTML, append never treats a user's text as markup.
  name.append(message.sender);
  row.append(name, message.text);
  return row;
}

/** @param {import('./inbox.js').Entry} entry */
function show(entry) {
  draftRows.get(entry.clientId)?.remove();
  draftRows.delete(entry.clientId);
  byId('messages').append(createRow(entry));
}

/** @param {boolean} online */
function showStatus(online) {
  byId('online').hidden = !online;
  byId('offline').hidden = online;
}

if (navigator.language.startsWith('ko')) {
  document.documentElement.lang = 'ko';
  for (const element of document.querySelectorAll('[data-ko]')) {
    element.textContent = element.getAttribute('data-ko');
  }
}

let number = Number(new URLSearchParams(location.search).get('room'));
if (!Number.isSafeInteger(number) || number < 1) number = 1;
byId('room').textContent = String(number);
sender.value ||= `user${Math.floor(Math.random() * 1000)}`;

const room = joinRoom(number, show, showStatus);
byId('form').addEventListener('submit', event => {
  event.preventDefault();
  const draft = room.send(sender.value, text.value);
  const row = createRow(draft);
  draftRows.set(draft.clientId, row);
  byId('drafts').append(row);
  text.value = '';
});
