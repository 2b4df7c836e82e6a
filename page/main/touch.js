// A finger as a mouse: a tap is a click on the nearest target, and a swipe turns the wheel.
// A sideways swipe that starts on a timeline is a drag.
import {cellAt, isOnCells, roomScrolls, startDrag, targetNear, wheelReport} from './cells.js';
import {clickCell} from './controls.js';
import {commitField} from './field.js';
import {takeKeys} from './keyboard.js';
import {element} from './notice.js';

const TAP_PIXELS = 10; // a finger that moves less has tapped
const SNAP_PIXELS = 16; // With this margin, a target of one row is 44 px high.
const NOTCH_PIXELS = 24;

const isPinchZoomed = () => (visualViewport?.scale ?? 1) > 1.01;

/** @param {(text: string) => void} send @param {() => boolean} swipes false: a swipe is the browser's */
export function listenToTouch(send, swipes) {
  /** @type {{first: Touch, notchY: number, moved: boolean, pans: boolean, drag?: import('./cells.js').Drag} | undefined} */
  let finger;
  const room = element('room');
  const endTouch = () => {
    finger?.drag?.end();
    finger = undefined;
  };
  room.addEventListener('touchstart', event => {
    endTouch();
    const [first] = event.touches;
    finger = event.touches.length === 1 && isOnCells(event) ? {first, notchY: first.clientY, moved: false, pans: false} : undefined;
  }, {passive: true});
  room.addEventListener('touchmove', event => {
    if (!finger) return;
    const {clientX, clientY} = event.touches[0];
    const right = clientX - finger.first.clientX, down = clientY - finger.first.clientY;
    if (!finger.moved && Math.hypot(right, down) > TAP_PIXELS) {
      finger.moved = true;
      const isSideways = Math.abs(right) > Math.abs(down), cell = targetNear(finger.first, SNAP_PIXELS);
      finger.pans = !swipes() || isPinchZoomed() || isSideways || roomScrolls(down > 0);
      if (cell?.isTimeline && isSideways && !isPinchZoomed()) finger.drag = startDrag(send, cell);
    }
    if (finger.drag) {
      if (event.cancelable) event.preventDefault(); // The browser would scroll, or go back in its history.
      finger.drag.move({clientX, clientY});
      return;
    }
    while (!finger.pans && Math.abs(clientY - finger.notchY) >= NOTCH_PIXELS) {
      const isUp = clientY > finger.notchY;
      finger.notchY += isUp ? NOTCH_PIXELS : -NOTCH_PIXELS;
      send(wheelReport(cellAt(finger.first), isUp));
    }
  }, {passive: false});
  room.addEventListener('touchend', event => {
    if (finger && !finger.moved && event.cancelable) { // A touch that stops a scroll cannot be canceled.
      event.preventDefault(); // or the browser adds a click of its own
      const cell = targetNear(finger.first, SNAP_PIXELS) ?? cellAt(finger.first);
      commitField();
      takeKeys();
      clickCell(send, cell);
    }
    endTouch();
  });
  room.addEventListener('touchcancel', endTouch);
}
