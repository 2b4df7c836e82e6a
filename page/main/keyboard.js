// Keys, input methods and paste.
//
// The lab shows its cursor only in a field. Elsewhere a letter is an action, so the terminal's
// text area is read-only there: no input method holds a key back, and no phone opens its keyboard.
// In a field, a phone types into the input of field.js.
import {sayInput} from './input-words.js';
import {dialog} from './notice.js';
import {onState, state} from './state.js';
import {isTouchDevice, terminal} from './terminal.js';

const CURSOR_MODE = 25;
/** With Ctrl, these paste, find, reload, focus the address, bookmark, print and zoom. */
const BROWSER_SHORTCUTS = ['KeyV', 'KeyF', 'KeyR', 'KeyL', 'KeyD', 'KeyP', 'Minus', 'Equal', 'Digit0'];
let inField = false;
let keyboardWanted = false;

/** @param {KeyboardEvent} event */
function isForBrowser(event) {
  if (event.key === 'Tab') return event.shiftKey || !state.usesTab;
  if (/^F([2-9]|1\d)$/.test(event.key)) return true;
  if (event.altKey && event.key.startsWith('Arrow')) return true;
  if (!event.ctrlKey || event.altKey) return false;
  return BROWSER_SHORTCUTS.includes(event.code) || (event.code === 'KeyC' && terminal.hasSelection());
}

/** Call it when a picture is complete. */
export function followField() {
  const area = terminal.textarea, typing = inField || keyboardWanted;
  const inputMode = keyboardWanted || (inField && !isTouchDevice()) ? 'text' : 'none';
  if (!area || (area.readOnly === !typing && area.inputMode === inputMode)) return;
  area.readOnly = !typing;
  area.inputMode = inputMode;
  if (document.activeElement === area) takeKeys();
}

/** A phone looks at the text area only when it gets the focus. */
export function takeKeys() {
  if (dialog.open) return;
  terminal.blur();
  terminal.focus();
}

/** Opens or closes a phone's keyboard outside fields, for keys that the key line lacks. */
export function toggleKeyboard() {
  keyboardWanted = !keyboardWanted;
  followField();
  takeKeys();
}

/** xterm.js drops an unfinished syllable when it loses the focus. @param {(text: string) => void} send */
function commitSyllableBeforeClicks(send) {
  let syllable = '';
  terminal.textarea?.addEventListener('compositionupdate', ({data}) => (syllable = data));
  terminal.textarea?.addEventListener('compositionend', () => (syllable = ''));
  addEventListener('pointerdown', () => {
    if (!syllable) return;
    send(syllable);
    syllable = '';
    takeKeys();
  }, {capture: true});
}

function describeTerminal() {
  const description = Object.assign(document.createElement('p'), {id: 'terminal-description', hidden: true});
  document.body.append(description);
  terminal.textarea?.setAttribute('aria-describedby', description.id);
  onState(() => {
    if (description.textContent === sayInput('leaving')) return;
    description.textContent = sayInput('leaving');
    terminal.textarea?.setAttribute('aria-label', sayInput('terminal'));
  });
}

/** @param {(text: string) => void} send @param {(text: string) => boolean} takePaste returns true if the text is not for the lab */
export function listenToKeys(send, takePaste) {
  commitSyllableBeforeClicks(send);
  describeTerminal();
  terminal.onData(send);
  terminal.attachCustomKeyEventHandler(event => !isForBrowser(event));
  for (const final of ['h', 'l'])
    terminal.parser.registerCsiHandler({prefix: '?', final}, modes => {
      if (modes.includes(CURSOR_MODE)) inField = final === 'h';
      return false;
    });
  // WebKit offers no paste in a read-only text area unless this event is canceled.
  addEventListener('beforepaste', event => event.preventDefault());
  // An escape in pasted text could end the brackets, and the rest would be pressed as keys.
  addEventListener('paste', event => {
    if (dialog.open) return;
    event.preventDefault();
    event.stopPropagation();
    const pasted = event.clipboardData?.getData('text/plain') ?? '';
    if (takePaste(pasted)) return;
    const text = pasted.replaceAll('\x1b', '').replace(/\r?\n/g, '\r');
    if (text) send(`\x1b[200~${text}\x1b[201~`);
  }, {capture: true});
  followField();
}
