// Gives Node.js the globals that the pasted client expects. The first argument is the page's URL.
import { setTimeout as sleep } from 'node:timers/promises';
import WebSocket from 'ws';

globalThis.location = new URL(process.argv[2]);
globalThis.WebSocket = WebSocket;
// Each user stands for a separate browser, so this shared storage keeps nothing.
globalThis.localStorage = { setItem() {}, removeItem() {} };

export async function until(condition) {
  while (!condition()) await sleep(20);
}
