// The screen as text for screen readers. They announce only the lines that are added.
import {element} from './notice.js';
import {onState, state} from './state.js';
import {rowText, terminal} from './terminal.js';

const SETTLE_MS = 300;
const STILL_MS = 1500;
const RUNNING_GAP_MS = 5000;
const FIGURE = /\d[\d,.]*/g;
const DRAWING = /[\u2500-\u259f\u2800-\u28ff•●]|(?: ·){2,}/g;

/** Where --plain has no text for a screen, its rows are read without their lines and bars. */
function readLines() {
  const rows = state.text ? [state.title, ...state.text.split('\n')] :
    Array.from({length: terminal.rows}, (_, row) => (row === state.field?.row ? '' : rowText(row).replace(DRAWING, ' ')));
  return rows.map(row => row.replace(/\s+/g, ' ').trim()).filter(row => /[\p{L}\p{N}]/u.test(row));
}

/** Unchanged lines stay in the document, because a line that is moved would be announced again. */
function update() {
  const region = element('reader'), lines = readLines();
  for (const old of [...region.children]) if (!lines.includes(old.textContent ?? '')) old.remove();
  lines.forEach((line, index) => {
    if (region.children[index]?.textContent === line) return;
    const paragraph = document.createElement('p');
    paragraph.textContent = line;
    region.insertBefore(paragraph, region.children[index] ?? null);
  });
  while (region.children.length > lines.length) region.lastElementChild?.remove();
}

/** Returns what a running screen says apart from its figures. @param {import('./state.js').State} state */
function getWording({experiment, text}) {
  return (experiment?.headline ?? text).replace(FIGURE, '#');
}

/**
 * Input, a new screen and a still picture are announced. While the clock runs, figures change with every frame,
 * so only new wording is announced, and at most once in RUNNING_GAP_MS.
 */
export function followForReaders() {
  let shown = '', announcedWording = '', announcedAtMs = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let stillTimer;
  const announce = () => {
    clearTimeout(timer);
    timer = undefined;
    announcedWording = getWording(state);
    announcedAtMs = performance.now();
    update();
  };
  const schedule = () => {
    clearTimeout(timer);
    timer = setTimeout(announce, SETTLE_MS);
  };
  for (const input of ['keydown', 'click', 'touchend']) element('room').addEventListener(input, schedule, {capture: true});
  onState(({screen, address, place, language, text, isRunning, experiment}) => {
    // A table that is still being computed would be announced again for each row.
    if (experiment?.isComputing && !isRunning) return;
    const now = JSON.stringify([screen, language, isRunning ? place : [address, text]]);
    const isDue = isRunning && timer === undefined && performance.now() - announcedAtMs >= RUNNING_GAP_MS;
    if (now !== shown || (isDue && getWording(state) !== announcedWording)) schedule();
    shown = now;
    clearTimeout(stillTimer);
    // Home's card pauses before each repetition, which is no news.
    if (screen !== 'home' && !isRunning) stillTimer = setTimeout(announce, STILL_MS);
  });
}
