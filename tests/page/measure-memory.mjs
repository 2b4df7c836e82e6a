// node --wasm-max-mem-pages=4096 tests/page/measure-memory.mjs PAGE-FOLDER [LESSON...]
// Plays every lesson and core experiment to its end, completes their trade-off tables, and prints the page's memory for each.
// The word `live` in place of the lessons plays only the experiments, and `tables` only completes their tables.
// The word `topics` plays each core topic's tour and then its answer, in one instance.
// The flag caps the memory at 256 MiB. It is a benchmark, because it takes minutes.
import assert from 'node:assert/strict';
import {compile, Program} from '../../page/site/program.js';
import {STORIES} from './lessons.mjs';

const LESSONS = 30, MAX_KEYS = 200, MAX_PAUSES = 10, FIX_OPTIONS = '12345678';
const TABLES = ['persistence', 'persistence,question=size,data=8GB,writes=3000,ram=12GiB', 'replication', 'keep-alive',
  'websocket', 'websocket,question=chat,online=30000,ram=8GiB', 'spof'];
const LIVE_RUNS = ['persistence,p@42.6s', 'replication,p@20.5s', 'keep-alive,traffic=steady,l@10s', 'websocket,x@10s', 'spof,2@10.5s'];
const [folder, ...chosen] = process.argv.slice(2);
const program = await Program.load(folder, await compile(folder));
const failures = [];

function finishComputing(screen) {
  do screen.playFor(500);
  while (screen.state.experiment?.isComputing || (screen.state.isRunning && screen.state.address?.includes('watch')));
}

function playLesson(screen) {
  for (let keys = 0; keys < MAX_KEYS; keys++) {
    finishComputing(screen);
    const step = /step=(\w+)/.exec(screen.state.address)?.[1];
    if (step === 'work') return;
    for (const option of step === 'fix' ? FIX_OPTIONS : '') {
      screen.type(option);
      finishComputing(screen);
    }
    screen.type({guess: '1\r', fix: ']'}[step] ?? (step === 'explore' && keys > 12 ? ']' : '\r'));
  }
  assert.fail(`The lesson stays at ${screen.state.address}.`);
}

function completeTable(screen) {
  finishComputing(screen);
  assert.ok(screen.state.experiment.tradeoffs, 'The table is incomplete.');
}

function playTopic(screen) {
  for (let keys = 0; keys < MAX_KEYS && !screen.state.address.includes('step=tradeoffs'); keys++) {
    finishComputing(screen);
    screen.type('\r');
  }
  completeTable(screen);
}

/** A link pauses at its result and whenever its time axis is full, so Space lets the run go on. */
function playToEnd(screen) {
  for (let pauses = 0; pauses < MAX_PAUSES; pauses++) {
    do screen.playFor(5000);
    while (screen.state.isRunning || screen.state.experiment.isComputing);
    if (screen.state.experiment.button === 'Start over') break;
    screen.type(' ');
  }
  assert.equal(screen.state.experiment.button, 'Start over');
  assert.ok(!screen.output.includes('ends early'), 'The run was shortened.');
}

async function report(address, play) {
  const screen = await program.openScreen(['--lang', 'en', address], {columns: 120, rows: 40});
  const start = Date.now();
  try {
    play(screen);
    assert.ok(!screen.output.includes('no more memory'), 'The memory ran out.');
  } catch (error) {
    failures.push(address);
    console.log(`${address} failed: ${error.message}`);
  }
  console.log(`${address}: ${Math.round(screen.lab.HEAPU8.length / 2 ** 20)} MiB, ${((Date.now() - start) / 1000).toFixed(1)} s`);
}

await report('#', finishComputing);
const lessons = chosen.length ? chosen.filter(word => !['live', 'tables', 'topics'].includes(word)) : Array.from({length: LESSONS}, (_, index) => index + 1);
for (const lesson of lessons) await report(`#${lesson}`, playLesson);
for (const run of chosen.length && !chosen.includes('live') ? [] : LIVE_RUNS) await report(`#explore=${run}`, playToEnd);
for (const name of chosen.length && !chosen.includes('tables') ? [] : TABLES) await report(`#explore=${name}&step=tradeoffs`, completeTable);
for (const {address} of chosen.length && !chosen.includes('topics') ? [] : STORIES) await report(address, playTopic);
assert.deepEqual(failures, []);
