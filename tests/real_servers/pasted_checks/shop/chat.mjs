// A client of Chat.java that loses pushes and acknowledgments. Its argument is the server's URL.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';

async function call(path, parameters) {
  const response = await fetch(`${process.argv[2]}/${path}?${new URLSearchParams({ room: 1, ...parameters })}`);
  assert.equal(response.status, 200);
  return response.text();
}

// The test fires the timers, so that it never waits for them.
const setInterval = callback => callback;
const setTimeout = callback => callback();
const nextPush = async () => JSON.parse(await call('relayed'));
const shown = [];
let failsNextFetch = false;
let onLastPage = () => {};

async function fetchAfter(seq) {
  if (failsNextFetch) {
    failsNextFetch = false;
    throw new Error('offline');
  }
  // Pages of one message make the client fetch repeatedly.
  const page = JSON.parse(await call('after', { seq })).slice(0, 1);
  if (!page.length) setImmediate(onLastPage);
  return page;
}

async function send(text) {
  await call('send', createDraft(text));
  return nextPush();
}

// paste: missed-messages reconnect chat-catch-up 3
const inbox = createInbox(0, fetchAfter, message => shown.push(message.seq + message.text));
// paste: missed-messages gap chat-gap 1
// paste: missed-messages resend chat-resend 1

const late = await send('a');
await send('b');
await inbox.catchUp();
onMessage(late);
assert.deepEqual(shown.splice(0), ['1a', '2b'], 'a reconnect fetches each message once');

await send('c');
onMessage(await send('d'));
await new Promise(resolve => { onLastPage = resolve; });
assert.deepEqual(shown.splice(0), ['4d', '3c'], 'a gap starts a fetch');

let attempts = 0;
await sendUntilAcked(createDraft('e'), async draft => {
  await call('send', draft);
  if (++attempts < 3) throw new Error('the ack was lost');
});
await send('f');
failsNextFetch = true;
await gapTimer();
await gapTimer();
assert.deepEqual([attempts, ...shown], [3, '5e', '6f'], 'resends leave neither a duplicate nor a hole');
await assert.rejects(sendUntilAcked(createDraft('g'), () => Promise.reject(new Error('forbidden'))), /forbidden/);
