// people.js PORT PEOPLE SECONDS: all connect, then each sends one message a second, whatever became of the last one.
// A latency counts from when the message was due.  Prints one line of JSON; the line "sending" comes before it.
const WebSocket = require("ws");
const [port, people, seconds] = process.argv.slice(2).map(Number);
const AT_ONCE = 50; // handshakes
const PATIENCE_MS = 500; // for the last answers
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const answers = []; // [due, latency]

function connect() {
  return new Promise((done) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/`, { handshakeTimeout: 2000 });
    socket.on("open", () => done(socket)).on("error", () => done(null));
    socket.on("message", (due) => answers.push([Number(due), performance.now() - Number(due)]));
  });
}

function percentile(some, share) {
  return some.map(([, latency]) => latency).sort((a, b) => a - b)[Math.floor(some.length * share)] ?? 0;
}

async function main() {
  const sockets = [];
  while (sockets.length < people)
    sockets.push(...(await Promise.all(Array.from({ length: Math.min(AT_ONCE, people - sockets.length) }, connect))));
  const open = sockets.filter(Boolean).map((socket) => [Math.random() * 1000, socket]).sort((a, b) => a[0] - b[0]);
  console.log("sending");
  const began = performance.now();
  for (let second = 0; second < seconds; second++)
    for (const [phase, socket] of open) {
      const due = began + second * 1000 + phase;
      if (due > performance.now()) await sleep(due - performance.now());
      socket.send(String(due));
    }
  const sent = open.length * seconds;
  while (answers.length < sent && performance.now() < began + seconds * 1000 + PATIENCE_MS) await sleep(5);
  const median = (second) => percentile(answers.filter(([due]) => Math.floor((due - began) / 1000) === second), 0.5);
  const result = { outside: people - open.length, sent, answered: answers.length, p99_ms: percentile(answers, 0.99) };
  console.log(JSON.stringify({ ...result, growth_ms: median(seconds - 1) - median(0) }));
  process.exit(0);
}

main();
