// The screen as text for screen readers. They announce only the lines that are added.
import {element} from './notice.js';
import {onState, state} from './state.js';
import {rowText, terminal} from './terminal.js';

const SETTLE_MS = 300;
const STILL_MS = 1500;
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

/** Numbers change with every frame, so only input, a new screen or a still picture is announced. */
export function followForReaders() {
  let shown = '';
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let stillTimer;
  const schedule = () => {
    clearTimeout(timer);
    timer = setTimeout(update, SETTLE_MS);
  };
  for (const input of ['keydown', 'click']) element('room').addEventListener(input, schedule, {capture: true});
  onState(({screen, address, language, text, isRunning, experiment}) => {
    // A table that is still being computed would be announced again for each row.
    if (experiment?.isComputing) return;
    const now = JSON.stringify([screen, address, language, text, isRunning]);
    if (now !== shown) schedule();
    shown = now;
    clearTimeout(stillTimer);
    // Home's card pauses before each repetition, which is no news.
    if (screen !== 'home') stillTimer = setTimeout(update, STILL_MS);
  });
}
