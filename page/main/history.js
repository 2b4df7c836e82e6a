// Keeps the address, the title and the browser's history in step with the screen.
import {onState} from './state.js';
import {say} from './words.js';

/** Marks the entries that the running lab can open without a restart. */
const OWN = 'outage';
const REPLACE_INTERVAL_MS = 2000, REPLACE_BURST = 10;
let replaceTokens = REPLACE_BURST, refilledAtMs = 0;
/** The address of the last frame. It is undefined until the lab answers a new address. @type {string | null | undefined} */
let shown;
/** The place of that frame. A new address in the same place replaces the entry. @type {string | null} */
let shownPlace = null;

/** The next frame answers the current address, so it corrects the entry instead of adding one. */
export function expectArrival() {
  shown = undefined;
}

export function isOwnEntry() {
  return history.state === OWN;
}

/** Browsers limit changes of the history, so a token bucket slows down an address that follows the clock. */
function takeReplaceToken() {
  const nowMs = performance.now();
  replaceTokens = Math.min(REPLACE_BURST, replaceTokens + (nowMs - refilledAtMs) / REPLACE_INTERVAL_MS);
  refilledAtMs = nowMs;
  if (replaceTokens < 1) return false;
  replaceTokens--;
  return true;
}

/** @param {import('./state.js').State} state */
function record({address, place, screen, isRunning}) {
  // A console that stays open has refused Back because of unsaved work, and needs its entry again.
  const isArrival = shown === undefined && !(screen === 'drill' && place === shownPlace);
  if (address === shown) return;
  const staysInPlace = shown !== undefined && place === shownPlace;
  if (staysInPlace && isRunning && !takeReplaceToken()) return; // A later frame tries again.
  shown = address;
  shownPlace = place;
  // A screen without an address repeats the previous one, so that Back leaves that screen.
  const url = location.pathname + location.search + (address ?? location.hash);
  try {
    if (!isArrival && !staysInPlace && address !== location.hash) history.pushState(OWN, '', url);
    else if (address !== null) history.replaceState(OWN, '', url);
  } catch {
    // Safari limits how often a page may change its history. The next screen corrects the address.
  }
}

/** @param {() => boolean} isEmbedded */
export function followHistory(isEmbedded) {
  onState(state => {
    const whole = state.title ? `${state.title} · outage` : say('title');
    if (!isEmbedded()) record(state);
    // The title changes last, because the entry that was left keeps the title it had.
    if (document.title !== whole) document.title = whole;
  });
}
