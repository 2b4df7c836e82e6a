// The --network part of measure.mjs: how long a first visit takes on a slow mobile connection.
// The host does the throttling, so it also applies to the requests of workers.
import {readdirSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import {gzipSync} from 'node:zlib';
import {launch, PHONE, serve} from './browser.mjs';

const BYTES_PER_MS = 1_600_000 / 8 / 1000;
const RTT_MS = 150;
const HANDSHAKE_ROUND_TRIPS = 2; // TCP and TLS 1.3
const CHUNK_BYTES = 4096;
const READABLE_TARGET_MS = 1000, PLAYABLE_TARGET_MS = 15_000;
const FIRST_PAINT_TARGET_MS = 1500;
const VISITS = 3;

/** Returns a `send` for serve() that compresses text with gzip. All its responses share one link. */
function slowLink() {
  const connected = new WeakSet(), compressed = new Map();
  let freeAt = 0;
  return async (response, bytes, name) => {
    const isNew = !connected.has(response.socket);
    connected.add(response.socket);
    if (/\.(html|js|css|svg|txt|xml)$/.test(name)) {
      if (!compressed.has(name)) compressed.set(name, gzipSync(bytes));
      bytes = compressed.get(name);
      response.setHeader('Content-Encoding', 'gzip');
    }
    await sleep(RTT_MS * (1 + (isNew ? HANDSHAKE_ROUND_TRIPS : 0)));
    for (let at = 0; at < bytes.length && !response.destroyed; at += CHUNK_BYTES) {
      const chunk = bytes.subarray(at, at + CHUNK_BYTES);
      // Within a response, a timer that fires late must not slow the link down.
      freeAt = (at ? freeAt : Math.max(freeAt, performance.now())) + chunk.length / BYTES_PER_MS;
      await sleep(Math.max(0, freeAt - performance.now()));
      response.write(chunk);
    }
    response.end();
  };
}

/** Waits for a performance entry, and returns its time since the epoch. */
async function timeOf(page, name) {
  const time = await page.waitForFunction(name => {
    const [entry] = performance.getEntriesByName(name);
    return entry && performance.timeOrigin + entry.startTime;
  }, name);
  return time.jsonValue();
}

/** Opens a lesson's static page in a new profile and presses Start at once. Both times count from the first request. */
async function visit(browser, url, path) {
  const context = await browser.newContext(PHONE), page = await context.newPage();
  await page.goto(url + path, {waitUntil: 'commit'});
  const readable = await timeOf(page, 'first-contentful-paint');
  await page.waitForSelector('.question');
  const start = await page.evaluate(() => performance.timeOrigin);
  await page.click('.start');
  const playable = await timeOf(page, 'first-picture');
  await context.close();
  return {readable: readable - start, playable: playable - start};
}

/** Opens the app in a new profile, and returns the time of its first paint. */
async function measureFirstPaint(browser, url) {
  const context = await browser.newContext(PHONE), page = await context.newPage();
  await page.goto(url, {waitUntil: 'commit'});
  const painted = await timeOf(page, 'first-contentful-paint');
  await page.waitForSelector('#intro svg:visible');
  const start = await page.evaluate(() => performance.timeOrigin);
  await context.close();
  return painted - start;
}

export async function measureNetwork(folder) {
  const url = await serve(folder, slowLink()), browser = await launch();
  const lesson = readdirSync(join(folder, 'lessons/ko')).find(name => name.endsWith('plug.html'));
  const report = (ms, target) => `${(ms / 1000).toFixed(2)} s (target ${target / 1000} s)`;
  console.log(`At 1.6 Mbit/s with a round-trip time of ${RTT_MS} ms`);
  for (let count = 0; count < VISITS; count++)
    console.log(`index.html: first paint after ${report(await measureFirstPaint(browser, url), FIRST_PAINT_TARGET_MS)}`);
  console.log(`lessons/ko/${lesson}:`);
  for (let count = 0; count < VISITS; count++) {
    const {readable, playable} = await visit(browser, url, `lessons/ko/${lesson}`);
    console.log(`question readable after ${report(readable, READABLE_TARGET_MS)}, playable after ${report(playable, PLAYABLE_TARGET_MS)}`);
  }
  await browser.close();
}
