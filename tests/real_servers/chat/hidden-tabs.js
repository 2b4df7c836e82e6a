// hidden-tabs.js DEVTOOLS URL...: opens the pages, and hides them behind a blank tab. After a line of input, it prints what they show.
import {once} from 'node:events';
import {setTimeout as sleep} from 'node:timers/promises';
import WebSocket from 'ws';

const [devtools, ...urls] = process.argv.slice(2);

async function openTab(url) {
  const response = await fetch(`${devtools}/json/new?${url}`, {method: 'PUT'});
  return response.json();
}

// DevTools is attached only during this call, so that it cannot change how Chromium treats the tab.
async function read(tab) {
  const socket = new WebSocket(tab.webSocketDebuggerUrl);
  await once(socket, 'open');
  socket.send(JSON.stringify({id: 1, method: 'Runtime.evaluate', params: {expression: `(${describePage})()`, returnByValue: true}}));
  const [reply] = await once(socket, 'message');
  socket.close();
  return JSON.parse(reply).result?.result.value;
}

function describePage() {
  const change = performance.getEntriesByType('visibility-state').at(-1);
  return {
    hidden_s: change.name === 'hidden' ? Math.round((performance.now() - change.startTime) / 1000) : 0,
    online: document.querySelector('#online:not([hidden])') !== null,
    disconnections: [...document.querySelectorAll('#events li')].map(row => row.textContent).reverse(),
    pushed: document.querySelectorAll('#messages li:not(:has(mark))').length,
  };
}

const tabs = [];
for (const url of urls) {
  tabs.push(await openTab(url));
  while (!(await read(tabs.at(-1)))?.online) await sleep(200);
}
await openTab('about:blank');
for (const tab of tabs) {
  while (!(await read(tab)).hidden_s) await sleep(200);
}
console.log('hidden');

await once(process.stdin, 'data');
console.log(JSON.stringify(await Promise.all(tabs.map(read))));
