// Finds the cell and the target under a pointer, and reports buttons to the lab in xterm's mode 1006.
import {element} from './notice.js';
import {state} from './state.js';
import {grid, terminal} from './terminal.js';

/** @typedef {{clientX: number, clientY: number}} Point */
/** @typedef {{row: number, column: number}} Cell Both count from 0. */
/** @typedef {{move: (point: Point) => void, end: () => void}} Drag */

const LEFT = 0, LEFT_MOTION = 32, WHEEL_UP = 64, WHEEL_DOWN = 65;

/** @param {number} value @param {number} first @param {number} count */
const clamp = (value, first, count) => Math.max(first, Math.min(first + count - 1, value));

/** HTML controls over the cells handle their own events. @param {Event} event */
export function isOnCells({target}) {
  return target === element('room') || (target instanceof Node && Boolean(terminal.element?.contains(target)));
}

/** @param {Point} point @returns {Cell} */
export function cellAt({clientX, clientY}) {
  const {left, top, width, height} = grid();
  return {
    row: clamp(Math.floor((clientY - top) / height), 0, terminal.rows),
    column: clamp(Math.floor((clientX - left) / width), 0, terminal.cols),
  };
}

/** @param {Cell} cell */
export function findTarget({row, column}) {
  return state.targets.find(target => row === clamp(row, target.row, target.rows) && column === clamp(column, target.column, target.columns));
}

/**
 * The closest cell that can be clicked, if there is one within `reach` pixels.
 * @param {Point} point @param {number} reach @returns {Cell & {isTimeline?: boolean} | undefined}
 */
export function targetNear(point, reach) {
  const {left, top, width, height} = grid(), under = cellAt(point);
  let closest;
  for (const target of state.targets) {
    const row = clamp(under.row, target.row, target.rows), column = clamp(under.column, target.column, target.columns);
    const distance = Math.hypot(
      Math.max(0, Math.abs(point.clientX - left - (column + 0.5) * width) - width / 2),
      Math.max(0, Math.abs(point.clientY - top - (row + 0.5) * height) - height / 2));
    if (distance > reach) continue;
    reach = distance;
    closest = {row, column, isTimeline: target.isTimeline};
  }
  return closest;
}

/** @param {number} button @param {Cell} cell */
function mouseReport(button, {row, column}, isRelease = false) {
  return `\x1b[<${button};${column + 1};${row + 1}${isRelease ? 'm' : 'M'}`;
}

/** @param {Cell} cell */
export function clickReport(cell) {
  return mouseReport(LEFT, cell) + mouseReport(LEFT, cell, true);
}

/**
 * Presses the button on a timeline. Only a new column is reported, because the row does not affect the time.
 * @param {(text: string) => void} send @param {Cell} start @returns {Drag}
 */
export function startDrag(send, {row, column}) {
  send(mouseReport(LEFT, {row, column}));
  return {
    move(point) {
      const previous = column;
      column = cellAt(point).column;
      if (column !== previous) send(mouseReport(LEFT_MOTION, {row, column}));
    },
    end: () => send(mouseReport(LEFT, {row, column}, true)),
  };
}

/** @param {Cell} cell @param {boolean} isUp */
export function wheelReport(cell, isUp) {
  return mouseReport(isUp ? WHEEL_UP : WHEEL_DOWN, cell);
}

/** While the room itself can scroll, the wheel and a swipe belong to the browser. @param {boolean} isUp */
export function roomScrolls(isUp) {
  const {scrollTop, scrollHeight, clientHeight} = element('room');
  return (isUp ? scrollTop : scrollHeight - clientHeight - scrollTop) >= 1;
}
