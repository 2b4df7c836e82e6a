// A drag selects text, as on any page. Only clicks, the wheel and drags on a timeline reach the lab.
import {cellAt, isOnCells, roomScrolls, startDrag, targetNear, wheelReport} from './cells.js';
import {clickCell} from './controls.js';
import {element} from './notice.js';
import {onState} from './state.js';
import {grid, terminal} from './terminal.js';

const MOUSE_TRACKING_MODE = 1000;
const CLICK_PIXELS = 5; // A pointer that moves further is selecting.

/** @param {MouseEvent} event */
function isPlainPress(event) {
  return event.button === 0 && !event.shiftKey && !event.ctrlKey && event.target !== element('room') && isOnCells(event);
}

/** @param {(text: string) => void} send */
function listenToTimelineDrags(send) {
  /** @type {import('./cells.js').Drag | undefined} */
  let drag;
  const end = () => {
    drag?.end();
    drag = undefined;
  };
  element('room').addEventListener('mousedown', event => {
    const cell = targetNear(event, 0);
    if (!cell?.isTimeline || !isPlainPress(event)) return;
    // Both xterm.js and the browser would start a selection.
    event.stopPropagation();
    event.preventDefault();
    terminal.clearSelection();
    terminal.focus();
    drag = startDrag(send, cell);
  }, {capture: true});
  // The release is lost if another window takes the pointer, so motion without a button also ends the drag.
  addEventListener('mousemove', event => (event.buttons ? drag?.move(event) : end()));
  addEventListener('mouseup', end);
}

/** @param {(text: string) => void} send */
function listenToClicks(send) {
  /** @type {MouseEvent | undefined} */
  let press;
  element('room').addEventListener('mousedown', event => {
    press = isPlainPress(event) ? event : undefined;
  });
  addEventListener('mouseup', ({clientX, clientY}) => {
    const start = press;
    press = undefined;
    if (!start || Math.hypot(clientX - start.clientX, clientY - start.clientY) > CLICK_PIXELS) return;
    // A double click selects a word, except on a target, where it is two clicks.
    if (start.detail > 1 && terminal.hasSelection() && !targetNear(start, 0)) return;
    terminal.clearSelection();
    clickCell(send, cellAt(start));
  });
}

function showHandOverTargets() {
  /** @type {MouseEvent | undefined} */
  let pointer;
  const update = () => element('screen').classList.toggle('over-target', Boolean(pointer && targetNear(pointer, 0)));
  element('room').addEventListener('mousemove', event => {
    pointer = event;
    update();
  });
  onState(update);
}

/** @param {(text: string) => void} send @param {() => boolean} labScrolls */
function listenToWheel(send, labScrolls) {
  let pixels = 0;
  element('room').addEventListener('wheel', event => {
    event.stopPropagation(); // xterm.js would send arrow keys, and would prevent zooming with Ctrl.
    const isUp = event.deltaY < 0, isSideways = Math.abs(event.deltaX) >= Math.abs(event.deltaY);
    if (event.ctrlKey || isSideways || !labScrolls() || roomScrolls(isUp)) return;
    const rowHeight = grid().height;
    pixels += event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? event.deltaY : event.deltaY * rowHeight;
    if (Math.abs(pixels) < rowHeight) return;
    pixels = 0;
    send(wheelReport(cellAt(event), isUp));
  }, {capture: true, passive: true});
}

/** @param {(text: string) => void} send @param {() => boolean} labScrolls false: the wheel is the browser's */
export function listenToMouse(send, labScrolls) {
  // xterm.js selects without a modifier only while it does not track the mouse.
  terminal.parser.registerCsiHandler({prefix: '?', final: 'h'}, modes => modes.includes(MOUSE_TRACKING_MODE));
  listenToClicks(send);
  listenToTimelineDrags(send);
  listenToWheel(send, labScrolls);
  showHandOverTargets();
}
