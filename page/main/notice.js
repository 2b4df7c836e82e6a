// What the page shows over and above the terminal. All of it is set as text, never as markup.
import {say} from './words.js';

/** @typedef {import('./words.js').Word} Word */
/** @typedef {{word: Word, act?: () => unknown}} Choice */

/** @param {string} id */
export function element(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`index.html has no #${id}`);
  return found;
}

export const dialog = /** @type {HTMLDialogElement} */ (element('notice'));
/** @type {Choice} */
export const CLOSE = {word: 'close'};

/**
 * Enter takes the first choice; Esc closes the notice.
 * @param {{title: string, words?: string, text?: string, input?: HTMLElement, choices?: Choice[]}} notice
 */
export function showNotice({title, words = '', text = '', input, choices = [CLOSE]}) {
  element('notice-title').textContent = title;
  element('notice-words').textContent = words;
  element('notice-text').textContent = text.trimEnd();
  element('notice-input').replaceChildren(input ?? '');
  const buttons = choices.map(({word, act}) => {
    const button = document.createElement('button');
    button.textContent = say(word);
    button.addEventListener('click', () => {
      dialog.close();
      act?.();
    });
    return button;
  });
  element('notice-choices').replaceChildren(...buttons);
  if (!dialog.open) dialog.showModal();
  (input ?? buttons[0])?.focus();
}

/** A line that stays above the terminal. @param {Word | undefined} word none takes it away */
export function showWarning(word) {
  const line = element('warning');
  line.hidden = !word;
  if (!word || line.dataset.word === word) return;
  line.dataset.word = word;
  line.textContent = say(word);
}

/** @param {number} done @param {number} of 0 while the whole is unknown */
export function showLoading(done, of) {
  element('loading').hidden = false;
  for (const bar of document.querySelectorAll('progress')) {
    if (of > 0) bar.value = Math.min(1, done / of);
    else bar.removeAttribute('value');
  }
}

/** The introduction stays if the lab fails to start, because its links still work. */
export function hideLoading() {
  element('loading').hidden = true;
}

export function showNoWasmNotice() {
  hideLoading();
  showNotice({title: say('noWasm'), words: say('noWasmHelp')});
}

/** @param {string} name @param {Uint8Array} bytes */
export function download(name, bytes) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([bytes.slice()], {type: 'application/octet-stream'}));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000); // Safari reads it after it has asked
}
