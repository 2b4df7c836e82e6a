// A drill is not stored, so the page asks before a reload discards one, and explains the restart afterward.
import {showNotice} from './notice.js';
import {onState, state} from './state.js';
import {say} from './words.js';

const KEY = 'outage-unfinished-drill';

/** Stores the address of this tab's unfinished drill, or '', and returns the previous one. @param {string} address */
function swapStoredAddress(address) {
  try {
    const previous = sessionStorage.getItem(KEY);
    if (address) sessionStorage.setItem(KEY, address);
    else sessionStorage.removeItem(KEY);
    return previous;
  } catch {
    return null;
  }
}

export function guardUnfinishedDrill() {
  addEventListener('beforeunload', event => state.hasUnfinishedDrill && event.preventDefault());

  // A phone may reload a background tab without any event, so the address is stored as soon as there is work to lose.
  /** @type {string | undefined} */
  let stored;
  onState(({address, hasUnfinishedDrill}) => {
    const unfinished = (hasUnfinishedDrill && address) || '', isFirstFrame = stored === undefined;
    if (unfinished === stored) return;
    stored = unfinished;
    const previous = swapStoredAddress(unfinished);
    if (isFirstFrame && previous && previous === address) showNotice({title: say('drillRestarted'), words: say('drillRestartedHelp')});
  });
}
