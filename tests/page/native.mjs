// The native program, with a home of its own: as a command, and on a screen in tmux.
import {execFile} from 'node:child_process';
import {mkdtempSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {promisify} from 'node:util';
import {scratch} from './browser.mjs';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** A new home that has this file. */
export function homeWith(name, text) {
  const home = mkdtempSync(join(scratch, 'home-'));
  writeFileSync(join(home, name), text);
  return home;
}

export async function output(program, args, home = mkdtempSync(join(scratch, 'home-'))) {
  const env = {PATH: process.env.PATH, HOME: home, LANG: 'C.UTF-8', OUTAGE_DATA: ROOT};
  return (await promisify(execFile)(program, args, {cwd: home, env, maxBuffer: 1 << 26})).stdout;
}

/** Runs the lab in a terminal of this size, and gives `work` tmux's commands for it. */
export async function inTerminal(program, args, {columns, rows}, work) {
  const home = mkdtempSync(join(scratch, 'home-'));
  const tmux = (...words) => output('tmux', ['-u', '-f', '/dev/null', '-S', join(home, 'tmux'), ...words], home);
  await tmux('new-session', '-d', '-x', `${columns}`, '-y', `${rows}`, 'env', 'TERM=tmux-256color', program, ...args);
  try {
    await work(tmux);
  } finally {
    await tmux('kill-server');
  }
}

let firstAnswer;

/** Returns what the first tour says after each of its three buttons, with the figures of the topic's answer. */
export async function readFirstTourLosses(program) {
  firstAnswer ??= output(program, ['explore', 'persistence', '--tradeoffs', '--json']);
  const {options} = JSON.parse(await firstAnswer);
  const getLoss = option => options.find(({name}) => name === option).cells.find(({column}) => column === 'lost').text;
  return ['all the data is lost', `those ${getLoss('rdb')} orders`, `only ${getLoss('aof')} orders`];
}
