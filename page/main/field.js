// On a touch device, an HTML input lies over the lab's open field and passes its text on to the lab.
//
// The input takes the focus only when a field is tapped, because a keyboard would hide the question.
import {findTarget} from './cells.js';
import {sayInput} from './input-words.js';
import {element} from './notice.js';
import {onState, state} from './state.js';
import {grid, isTouchDevice, onFit, terminal} from './terminal.js';

const MIN_HEIGHT_PIXELS = 44;
const NUMBER_ROWS = 3; // A number's field is padded to this height, and must not show around the input.
const MIN_WIDTH_PIXELS = 280;
const HEADER_ROWS = 2;
const WIDE_COLUMNS = 80;
const END_OF_FIELD = '\x05'; // Ctrl-E. It also ends overtype, in which the next character replaces the text.
const CLEAR_FIELD = '\x05\x15'; // Ctrl-E, Ctrl-U
const CLEAR_EDITOR_LINE = '\x1b[3;6~'; // Ctrl-Shift-Delete, because Ctrl-U pastes in nano.
/** @type {Record<string, string | undefined>} */
const LAB_KEYS = {Escape: '\x1b', ArrowUp: '\x1b[A', ArrowDown: '\x1b[B'};

const form = Object.assign(document.createElement('form'), {id: 'field', hidden: true, autocomplete: 'off'});
const input = Object.assign(document.createElement('input'), {enterKeyHint: 'go', autocapitalize: 'none', spellcheck: false});
const instruction = Object.assign(document.createElement('p'), {id: 'instruction', hidden: true});
const unit = document.createElement('span');
const enter = Object.assign(document.createElement('button'), {type: 'button', textContent: '↵'});

/** @type {(text: string) => void} */
let send;
/** The text that the lab has once it has read all keys. */
let sentText = '';
/** Texts that were sent but not yet drawn. Their late echo must not undo newer typing. @type {string[]} */
let awaitedEchoes = [];
/** @type {typeof state.field} */
let shownField = null;
let isComposing = false;
/** A field was tapped, but the lab has not drawn it as open yet. */
let isOpening = false;

function sendText() {
  const text = input.value;
  if (form.hidden || text === sentText) return;
  // The lab may have refused a character, so counting backspaces could delete too much.
  if (text.startsWith(sentText) && !shownField?.isEditor) {
    send(END_OF_FIELD + text.slice(sentText.length));
    for (let end = sentText.length + 1; end <= text.length; end++) awaitedEchoes.push(text.slice(0, end));
  } else {
    send((shownField?.isEditor ? CLEAR_EDITOR_LINE : CLEAR_FIELD) + text);
    for (let end = 0; end <= text.length; end++) awaitedEchoes.push(text.slice(0, end));
  }
  sentText = text;
}

/** Sends the input's text, including a syllable that is still being composed, and closes the keyboard. */
export function commitField() {
  input.blur();
  isComposing = false;
  sendText();
}

/** A phone opens its keyboard only within the tap, so this cannot wait for the lab. @param {import('./state.js').Target} target */
export function focusField({inputMode = 'text'}) {
  if (!shownField) {
    isOpening = true;
    input.value = sentText = '';
    form.classList.add('small');
    form.hidden = false;
  }
  input.inputMode = inputMode;
  input.focus({preventScroll: true});
}

/** Takes over a text that the lab itself has changed, for example by completion. @param {string} text */
function receiveText(text) {
  const echo = awaitedEchoes.indexOf(text);
  awaitedEchoes = echo < 0 ? [] : awaitedEchoes.slice(echo + 1);
  if (echo >= 0 || isComposing) return;
  sentText = text;
  if (input.value !== text) input.value = text;
}

function placeForm() {
  if (!shownField) return;
  const cell = grid(), screenWidth = cell.width * terminal.cols;
  // A meeting on a phone has a small field for each person, and a larger input would cover the others and their names.
  const isSmall = shownField.numeric && terminal.cols < WIDE_COLUMNS && shownField.columns < terminal.cols / 2;
  form.classList.toggle('small', isSmall);
  // A wide screen leaves no blank rows around its prompt, so the input shows in one row and takes taps above it.
  const isOneRow = !shownField.numeric && terminal.cols >= WIDE_COLUMNS && shownField.row >= HEADER_ROWS;
  form.classList.toggle('one-row', isOneRow);
  form.style.setProperty('--above-row', `${Math.max(0, MIN_HEIGHT_PIXELS - cell.height)}px`);

  const visibleWidth = Math.max(MIN_WIDTH_PIXELS, element('room').clientWidth - (isOneRow ? shownField.column * cell.width : 0));
  const width = Math.min(visibleWidth, screenWidth, Math.max(isSmall ? 0 : MIN_WIDTH_PIXELS, shownField.columns * cell.width));
  const left = Math.min(shownField.column * cell.width, screenWidth - width);
  // A small field's target includes the label above it, if it has one.
  const {row, rows} = (isSmall && findTarget(shownField)) || {row: shownField.row, rows: 1};
  let height = Math.max(MIN_HEIGHT_PIXELS, shownField.numeric ? NUMBER_ROWS * cell.height : 0);
  if (isSmall) height = rows > 1 ? MIN_HEIGHT_PIXELS : cell.height;
  let top = Math.min((row + rows / 2) * cell.height - height / 2, terminal.rows * cell.height - height);
  if (isOneRow) top = (row + 1) * cell.height - height;
  Object.assign(form.style, {left: `${left}px`, top: `${Math.max(0, top)}px`, width: `${width}px`, height: `${height}px`});
  if (document.activeElement === input) form.scrollIntoView({block: 'nearest', inline: 'nearest'});
}

/** A keyboard scrolls a drill's instruction out of view, so a copy stays at the top of the room. */
function pinInstruction() {
  const room = element('room');
  instruction.hidden = !shownField?.headline || document.activeElement !== input || room.scrollTop < HEADER_ROWS * grid().height;
  if (instruction.hidden) return;
  const [headline, detail] = [shownField?.headline, shownField?.detail].map((text = '') => text.replaceAll('`', ''));
  instruction.replaceChildren(Object.assign(document.createElement('b'), {textContent: headline}), ` ${detail}`);
  instruction.style.top = `${Math.max(room.offsetTop, visualViewport?.offsetTop ?? 0)}px`;
}

function labelForm() {
  const isNumeric = Boolean(shownField?.numeric);
  form.classList.toggle('numeric', isNumeric);
  input.inputMode = isNumeric ? 'decimal' : 'text';
  input.placeholder = sayInput(isNumeric ? 'typeNumber' : 'typeText');
  input.setAttribute('aria-label', shownField?.label || sayInput('field'));
  unit.textContent = shownField?.unit ?? '';
  enter.hidden = isNumeric; // The screen's main button submits a number.
}

function followState() {
  isOpening &&= !state.field && document.activeElement === input;
  if (isOpening) return;
  const previous = shownField;
  shownField = isTouchDevice() ? state.field : null;
  if (!shownField && form.contains(document.activeElement)) terminal.focus();
  form.hidden = !shownField;
  if (!shownField) return;
  const isNewField = previous?.label !== shownField.label;
  if (isNewField || document.activeElement !== input) awaitedEchoes = [];
  if (isNewField || document.activeElement !== input || previous?.text !== shownField.text) receiveText(shownField.text);
  labelForm();
  if (previous?.row !== shownField.row || previous.column !== shownField.column || previous.columns !== shownField.columns) placeForm();
}

function submit() {
  if (shownField?.isEditor) { // The keyboard stays open for the next line.
    sendText();
    awaitedEchoes = [];
    send(`${END_OF_FIELD}\r`);
    input.focus({preventScroll: true});
    return;
  }
  commitField();
  send('\r');
  terminal.focus();
}

function listenToInput() {
  input.addEventListener('compositionstart', () => (isComposing = true));
  input.addEventListener('compositionend', () => {
    isComposing = false;
    sendText();
  });
  // An unfinished syllable is held back, because the lab takes a lone consonant for a key.
  input.addEventListener('input', () => isComposing || sendText());
  input.addEventListener('focus', placeForm);
  input.addEventListener('keydown', event => {
    const deletesLine = shownField?.isEditor && event.key === 'Backspace' && !input.value;
    const key = deletesLine ? '\x7f' : LAB_KEYS[event.key];
    if (!key || event.isComposing) return;
    event.preventDefault();
    if (shownField?.isEditor) awaitedEchoes = [];
    send(key);
  });
}

/** @param {(text: string) => void} sendToLab */
export function listenToField(sendToLab) {
  send = sendToLab;
  input.setAttribute('autocorrect', 'off');
  enter.setAttribute('aria-label', 'Enter');
  form.append(input, unit, enter);
  element('screen').append(form);
  form.addEventListener('click', event => event.stopPropagation()); // The room would focus the terminal.
  form.addEventListener('submit', event => {
    event.preventDefault();
    submit();
  });
  listenToInput();
  enter.addEventListener('click', submit);
  onState(followState);
  onFit(placeForm);

  document.body.append(instruction);
  onState(pinInstruction);
  for (const event of ['scroll', 'focusin', 'focusout']) element('room').addEventListener(event, pinInstruction);
}
