// The users of StoredChat.java. Each room has members on every server, and the only argument is the plan in JSON.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const plan = JSON.parse(process.argv[2]);
const FINAL_TEXT = 0x81, MASKED = 0x80, LONG_LENGTH = 126;
let fetchesGaps = false;

// paste: chat-catch-up

// Debian's Node.js has no WebSocket client. This returns a function that sends a short STOMP frame.
async function connect(server, onFrame) {
  const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Version': 13, 'Sec-WebSocket-Key': randomBytes(16).toString('base64') };
  const [, socket] = await once(http.get(`${server}/chat`, { headers, agent: false }), 'upgrade');
  let data = Buffer.alloc(0);
  socket.on('close', () => assert.fail('a user was disconnected'));
  socket.on('data', more => {
    data = Buffer.concat([data, more]);
    while (data.length >= 4) {
      const [start, size] = data[1] === LONG_LENGTH ? [4, data.readUInt16BE(2)] : [2, data[1]];
      if (data.length < start + size) return;
      onFrame(data.toString('utf8', start, start + size - 1));
      data = data.subarray(start + size);
    }
  });
  return frame => socket.write(Buffer.from([FINAL_TEXT, MASKED | (frame.length + 1), 0, 0, 0, 0, ...Buffer.from(frame), 0]));
}

function startFetching(inbox) {
  // paste: chat-gap
  return onMessage;
}

async function join(server, room) {
  const shown = new Set();
  const fetchAfter = async seq => (await fetch(`${server}/after?room=${room}&seq=${seq}`)).json();
  const inbox = createInbox(0, fetchAfter, message => {
    assert(!shown.has(message.text), 'a message was shown twice');
    shown.add(message.text);
  });

  let receiveAndFetch;
  const send = await connect(server, frame => {
    if (frame.startsWith('CONNECTED')) return send(`SUBSCRIBE\nid:1\ndestination:/topic/rooms/${room}\n\n`);
    if (fetchesGaps) receiveAndFetch ??= startFetching(inbox);
    (receiveAndFetch ?? inbox.receive)(JSON.parse(frame.split('\n\n')[1]));
  });
  send('CONNECT\naccept-version:1.2\n\n');
  return { shown, say: text => send(`SEND\ndestination:/app/rooms/${room}\n\n${text}`) };
}

const phones = [];
for (let seat = 0; seat < plan.roomSize; seat++) {
  for (let room = 0; room < plan.rooms; room++) phones.push(await join(plan.servers[(seat + room) % plan.servers.length], room));
}
// Nothing confirms a subscription, so the users greet their rooms until everyone has received a message.
for (let round = 0; phones.some(phone => !phone.shown.size); round++) {
  phones.slice(0, plan.rooms).forEach(phone => phone.say(`hello-${round}`));
  await sleep(2000);
}

console.log('started');
const start = performance.now();
const count = Math.round(plan.rate * plan.seconds);
for (let number = 0; number < count; number++) {
  const dueSeconds = number / plan.rate;
  await sleep(Math.max(0, start + 1000 * dueSeconds - performance.now()));
  fetchesGaps = dueSeconds >= plan.fetchFrom;
  phones[number % phones.length].say(`message-${number}`);
}

// Messages that still wait in a server's queue are late, not missed.
for (let stored = 0; stored < count; await sleep(3000)) stored = await (await fetch(`${plan.servers[0]}/stored`)).json();
const delivered = phones.flatMap(phone => [...phone.shown]).filter(text => text.startsWith('message-')).length;
console.log(`missed ${count * plan.roomSize - delivered}`);
process.exit(0);
