// users.js SETTINGS: users who chat until a line arrives on standard input. It appends their events to a file, as JSON lines.
import {once} from 'node:events';
import {appendFileSync} from 'node:fs';
import {setTimeout as sleep} from 'node:timers/promises';
import {Parser} from '@stomp/stompjs';
import {joinInChromium} from './chromium-user.js';
import {joinInNode} from './node-user.js';

const settings = JSON.parse(process.argv[2]);
let typing = true;

async function join(user) {
  const room = 1 + Math.floor(user / settings.room_size);
  const record = (kind, {seq, text, sender} = {}) => appendFileSync(settings.events,
    JSON.stringify({kind, time: Date.now() / 1000, user, room, seq, text, sender}) + '\n');
  // The page does not distinguish a push from a fetched message, so pushes are read from the WebSocket.
  const parser = new Parser(frame => {
    if (Object.fromEntries(frame.headers).destination !== `/topic/rooms/${room}`) return;
    record('pushed', JSON.parse(new TextDecoder().decode(frame.binaryBody)));
  }, () => {});

  let open = joinInNode;
  if (user < settings.browsers) open = joinInChromium;
  const send = await open({...settings, room, record, onFrame: data => parser.parseChunk(data)});
  return {user, room, record, send};
}

async function type({user, room, record, send}) {
  // The messages are evenly spaced, both in each room and overall.
  const turn = (user % settings.room_size) * (settings.count / settings.room_size) + room - 1;
  await sleep(1000 + 1000 * settings.interval_s * turn / settings.count);
  for (let count = 1; typing; count++) {
    const message = {sender: `user${user}`, text: `${user}.${count} <i>'안녕'</i> 👋`};
    record('typed', message);
    await Promise.all([send(message.sender, message.text), sleep(1000 * settings.interval_s)]);
  }
}

// One user joins at a time, so that round robin spreads every room over both servers.
const users = [];
for (let user = 0; user < settings.count; user++) users.push(await join(user));
users.forEach(type);
console.log('typing');

await once(process.stdin, 'data');
typing = false;
console.log('quiet');
