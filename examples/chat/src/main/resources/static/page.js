import { joinRoom } from './room.js';

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
const sender = /** @type {HTMLInputElement} */ (byId('sender'));
const text = /** @type {HTMLInputElement} */ (byId('text'));
const korean = navigator.language.startsWith('ko');
/** @type {(en: string, ko: string) => string} */
const tr = (en, ko) => korean ? ko : en;
/** @type {Map<string, {draft: {tries: number}, row: HTMLElement}>} */
const unsent = new Map();
let server = '', offlineSince = 0;

/** @type {(tag: string, ...content: (Node | string)[]) => HTMLElement} */
function create(tag, ...content) {
  const element = document.createElement(tag);
  // Unlike innerHTML, append never treats a user's text as markup.
  element.append(...content);
  return element;
}

/** @param {{sender: string, text: string}} message */
const createRow = message =>
  create('li', create('b', message.sender), message.text);

/** @param {import('./inbox.js').Entry} entry */
function show(entry) {
  const row = createRow(entry), own = unsent.get(entry.clientId);
  if (entry.fetched) row.append(create('mark', tr('fetched', '조회됨')));
  if (own && own.draft.tries > 1) {
    row.append(create('mark', tr('resent', '재전송됨')));
  }
  own?.row.remove();
  unsent.delete(entry.clientId);
  byId('messages').append(row);
}

/** @type {(event: string, time?: number) => void} */
function log(event, time = Date.now()) {
  const clock = new Date(time).toTimeString().slice(0, 8);
  byId('events').prepend(create('li', `${clock} ${event}`));
}

/** @param {boolean} online */
function showStatus(online) {
  byId('online').hidden = !online;
  byId('offline').hidden = online;
  byId('server').textContent = '';
  if (online) {
    room.client.subscribe('/app/server', frame => {
      byId('server').textContent = server = frame.body;
    });
  }

  if (online && offlineSince) {
    const seconds = Math.round((Date.now() - offlineSince) / 1000);
    log(tr(`Disconnected from ${server}, and offline for ${seconds} s.`,
      `${server} 연결이 끊겨 ${seconds}초 동안 오프라인이었습니다.`), offlineSince);
    offlineSince = 0;
  } else if (!online && server) {
    // Each failed reconnection also ends here.
    offlineSince ||= Date.now();
  }
}

/** @param {{clientId: string}} reply */
function showRejection({ clientId }) {
  unsent.get(clientId)?.row.append(create('mark',
    tr('rejected: empty or too long', '거절됨: 비었거나 너무 깁니다')));
  unsent.delete(clientId);
}

function clearMessages() {
  byId('messages').replaceChildren();
  log(tr('The stored history has changed, so it was loaded again.',
    '저장된 기록이 바뀌어 다시 불러왔습니다.'));
}

if (korean) {
  document.documentElement.lang = 'ko';
  for (const element of document.querySelectorAll('[data-ko]')) {
    element.textContent = element.getAttribute('data-ko');
  }
}

let number = Number(new URLSearchParams(location.search).get('room'));
if (!Number.isSafeInteger(number) || number < 1) number = 1;
byId('room').textContent = String(number);
sender.value ||= `user${Math.floor(Math.random() * 1000)}`;

const room = joinRoom(number, show, showStatus, showRejection, clearMessages);
byId('form').addEventListener('submit', event => {
  event.preventDefault();
  const draft = room.send(sender.value, text.value);
  const row = createRow(draft);
  unsent.set(draft.clientId, { draft, row });
  byId('drafts').append(row);
  text.value = '';
});
