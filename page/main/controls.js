// Activates the lab's click targets, and lays a transparent button or link over each for keyboards and screen readers.
import {clickReport, findTarget} from './cells.js';
import {commitField, focusField} from './field.js';
import {sayInput} from './input-words.js';
import {takeKeys} from './keyboard.js';
import {element} from './notice.js';
import {pasteFromClipboard} from './paste.js';
import {onState, state} from './state.js';
import {isTouchDevice, terminal} from './terminal.js';

/** @typedef {import('./state.js').Target} Target */

const WEB_URL = /^https?:\/\//;
const BORDERS_AND_SPACES = /[\u2500-\u259f\u2800-\u28ff\s]+/g;
/** @type {Record<string, Parameters<typeof sayInput>[0] | undefined>} */
const SYMBOL_NAMES = {'‹': 'previous', '›': 'next', '···': 'menu', '?': 'help', '↑': 'up', '↓': 'down', '←': 'previous', '→': 'next'};

/**
 * Call it within the user's gesture, because only then do browsers open the clipboard or a phone's keyboard.
 * @param {(text: string) => void} send @param {import('./cells.js').Cell} cell
 */
export function clickCell(send, cell) {
  const target = findTarget(cell);
  if (target?.isPaste) pasteFromClipboard();
  else if (target?.url) createLink(target).click();
  else send(clickReport(cell));
  if (target?.inputMode && isTouchDevice()) focusField(target);
}

/** Returns '' for a piece of a drawing, and for a scale, which has a field or keys as its alternative. @param {Target} target */
function getName({row, column, rows, columns, label, url, isTimeline, isScale}) {
  if (url) return url;
  if (isTimeline || isScale) return '';
  const lines = Array.from({length: rows}, (_, index) => terminal.buffer.active.getLine(row + index)?.translateToString(true, column, column + columns));
  const text = lines.join(' ').replace(BORDERS_AND_SPACES, ' ').trim();
  // A phone's back button is wider than its arrow, and covers the start of the title.
  const symbol = SYMBOL_NAMES[text.startsWith('‹') ? '‹' : text];
  if (symbol) return sayInput(symbol);
  if (label) return `${label}: ${text}`;
  return /[\p{L}\p{N}+<>-]/u.test(text) ? text : '';
}

/** Percentages follow the font size without measuring the page. @param {Target} target */
function getPlacement({row, column, rows, columns}) {
  const x = 100 / terminal.cols, y = 100 / terminal.rows;
  return `left:${column * x}%;top:${row * y}%;width:${columns * x}%;height:${rows * y}%`;
}

/** A real link, so that the browser shows its address and offers its own menu. @param {Target} target */
function createLink(target) {
  const link = Object.assign(document.createElement('a'), {target: '_blank', rel: 'noopener noreferrer'});
  if (target.url && WEB_URL.test(target.url)) link.href = target.url;
  link.style.cssText = getPlacement(target);
  return link;
}

/** @param {(text: string) => void} send @param {Target} target */
function createControl(send, target) {
  if (target.url) return createLink(target);
  const button = document.createElement('button');
  button.style.cssText = getPlacement(target);
  button.addEventListener('click', event => {
    event.stopPropagation(); // The room would focus the terminal.
    commitField();
    if (findTarget(target)?.inputMode) takeKeys();
    clickCell(send, target);
  });
  return button;
}

/** @param {(text: string) => void} send */
export function showControls(send) {
  const holder = Object.assign(document.createElement('div'), {id: 'controls'});
  /** A button that stays in place is kept, so that it keeps the focus. @type {Map<string, HTMLElement>} */
  const buttons = new Map();
  let hadField = false;
  // Some screens use Tab, but Shift+Tab always leaves the terminal, so the buttons come before it.
  element('screen').prepend(holder);
  holder.addEventListener('keydown', event => event.key === 'Escape' && takeKeys());
  onState(() => {
    const focused = holder.querySelector(':focus');
    const controls = state.targets.map(target => ({target, name: getName(target), placement: getPlacement(target) + (target.url ?? '')})).filter(({name}) => name);
    for (const [placement, button] of buttons) {
      if (controls.some(control => control.placement === placement)) continue;
      button.remove();
      buttons.delete(placement);
    }
    controls.forEach(({target, name, placement}, index) => {
      const button = buttons.get(placement) ?? holder.insertBefore(createControl(send, target), holder.children[index] ?? null);
      buttons.set(placement, button);
      // A screen reader would announce each new figure of the focused button.
      const ignored = button === focused && state.isRunning ? /[\d,.]+/g : '';
      if (button.getAttribute('aria-label')?.replace(ignored, '') !== name.replace(ignored, '')) button.setAttribute('aria-label', name);
    });
    if (focused && (!focused.isConnected || (state.field && !hadField))) takeKeys();
    hadField = Boolean(state.field);
  });
}
