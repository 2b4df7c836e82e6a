// Pasting, with the keyboard or with one of the lab's buttons.
import {takePastedProgress} from './files.js';
import {type} from './lab.js';
import {CLOSE, dialog, showNotice} from './notice.js';
import {say} from './words.js';

/** An escape in pasted text could end the brackets, and the rest would be pressed as keys. @param {string} pasted */
function sendPaste(pasted) {
  if (takePastedProgress(pasted)) return;
  const text = pasted.replaceAll('\x1b', '').replace(/\r?\n/g, '\r');
  if (text) type(`\x1b[200~${text}\x1b[201~`);
}

/** Browsers allow reading only within a click, and some never do, so a text box is the fallback. */
export async function pasteFromClipboard() {
  const text = await navigator.clipboard?.readText?.().catch(() => '');
  if (text?.trim()) return sendPaste(text);
  const input = Object.assign(document.createElement('textarea'), {rows: 6});
  input.setAttribute('aria-labelledby', 'notice-title');
  showNotice({title: say('pasteHere'), words: say('pasteHelp'), input, choices: [{word: 'usePasted', act: () => sendPaste(input.value)}, CLOSE]});
}

export function listenToPaste() {
  // WebKit offers no paste in a read-only text area unless this event is canceled.
  addEventListener('beforepaste', event => event.preventDefault());
  addEventListener('paste', event => {
    if (dialog.open) return;
    event.preventDefault();
    event.stopPropagation();
    sendPaste(event.clipboardData?.getData('text/plain') ?? '');
  }, {capture: true});
}
