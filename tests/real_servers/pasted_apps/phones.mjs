// Many users of the pasted client, who count their deliveries. The second argument is the plan in JSON.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from './browser.mjs';
import { connect } from './connection.js';
import { joinRoom } from './room.js';

const plan = JSON.parse(process.argv[3]);
const QUIET_MS = 8000;
// This is the default timeout of the lab's users.
const LATE_MS = 1000;
const { fetch } = globalThis;
let fetchesGaps = false;
// Until the plan turns fetching on, each fetch fails, which the client only logs.
console.warn = () => {};
globalThis.fetch = async (...request) => {
  if (fetchesGaps) return fetch(...request);
  return new Response('', { status: 503 });
};

// This is the client without the answer. It shows each push, and neither fetches nor resends.
function joinWithoutFetching(room, show, showStatus) {
  const client = connect(() => {
    client.subscribe(`/topic/rooms/${room}`, frame => show(JSON.parse(frame.body)));
    showStatus(true);
  }, () => showStatus(false));

  function send(sender, text) {
    client.publish({ destination: `/app/rooms/${room}`, body: JSON.stringify({ clientId: crypto.randomUUID(), sender, text }) });
  }

  return { send };
}

let join = joinWithoutFetching;
if (plan.fetchFrom < plan.seconds) join = joinRoom;

// The members of a room connect in turn, so round robin spreads them over the servers.
const phones = [];
const sentMs = new Map();
let delivered = 0, late = 0;

function countDelivery({ text }) {
  delivered++;
  if (performance.now() - sentMs.get(text) > LATE_MS) late++;
}

for (let room = 0; room < plan.rooms; room++) {
  for (let seat = 0; seat < plan.roomSize; seat++) {
    const phone = join(room, countDelivery, isOnline => { phone.isOnline = isOnline; });
    phones[seat * plan.rooms + room] = phone;
    await until(() => phone.isOnline);
  }
}
// Nothing confirms a subscription. The greetings do, and they also warm up the servers.
await sleep(2000);
phones.forEach(phone => phone.send('phone', 'hello'));
await until(() => delivered === phones.length * plan.roomSize);

console.log('started');
const start = performance.now();
for (let number = 0; number < Math.round(plan.rate * plan.seconds); number++) {
  const dueSeconds = number / plan.rate, phone = phones[number % phones.length];
  await sleep(Math.max(0, start + 1000 * dueSeconds - performance.now()));
  fetchesGaps = dueSeconds >= plan.fetchFrom;
  sentMs.set(`message-${number}`, performance.now());
  if (phone.isOnline) phone.send('phone', `message-${number}`);
}

// Messages that still wait in a queue are late, not missed.
for (let before = -1; before < delivered; await sleep(QUIET_MS)) before = delivered;
console.log(`delivered ${delivered} late ${late}`);
process.exit(0);
