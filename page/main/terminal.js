// The terminal: xterm.js, its font, and a size that fills the room.
import {Unicode11Addon} from './addon-unicode11.js';
import {FONT_URL} from './assets.js';
import {BLOCK_FONTS, BLOCK_WIDTH_EM} from './block-font.js';
import {element} from './notice.js';
import {onState} from './state.js';
import {Terminal} from './xterm.js';

const FONTS = 'Menlo, Consolas, "DejaVu Sans Mono", "Liberation Mono", "Roboto Mono"';
const KOREAN_FONT = 'Outage Hangul';
const SET_BACKGROUND = 11; // the number of the OSC sequence
const SCREEN_REPORT = 7770; // the lab's own sequence: COLUMNS;LANGUAGE
const MAX_ROOMY_FONT = 32; // A large window is often a shared screen, so its text grows with it.
const MAX_FONT = 16, MIN_FONT = 13, MIN_TOUCH_FONT = 15;
const MAX_PHONE_COLUMNS = 60;
const PHONE = {columns: 40, rows: 28};
const LEAST = {columns: 80, rows: 24};
const ROOMY = {columns: 120, rows: 30}; // From here on, the lab separates the parts of a screen with blank rows.
const WIDEST_SPACING = 0, NO_SPACING = BLOCK_FONTS.length - 1; // A spacing is an index into BLOCK_FONTS.

let spacing = NO_SPACING;
let hasKoreanFont = false;

/** Firefox 140 parses the name of a FontFace as CSS, where no word may start with a digit. @param {number} index */
function getBlockFontName(index) {
  return `OutageBlocks${index}`;
}

function getFontFamily() {
  // WebKit takes the height of a row from the first font, and the Korean one has no room between lines.
  return `${getBlockFontName(spacing)}, ${FONTS}, ${hasKoreanFont ? `"${KOREAN_FONT}", ` : ''}monospace`;
}

export const terminal = new Terminal({
  allowProposedApi: true, // for the table of widths
  fontFamily: getFontFamily(),
  scrollback: 0,
  altClickMovesCursor: false,
});

/** @type {'dark' | 'light'} */
export let theme = matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark';

/** Gives the page around the cells the lab's colors. */
function applyTheme() {
  document.documentElement.classList.toggle('light', theme === 'light');
  const style = getComputedStyle(document.documentElement);
  const [background, foreground] = ['--back', '--text'].map(name => style.getPropertyValue(name).trim());
  terminal.options.theme = {background, foreground, cursor: foreground, selectionBackground: '#af87ff66'};
}

/** Home and lessons have a layout for phones. A first guess saves a second resize at the start. */
let allowsPhone = !location.hash.includes('embed');
/** The room's width when the cells were chosen, or 0 if they must be chosen again. */
let fittedWidth = 0;

/** The lines and blocks of a system font leave gaps between cells, so page/block-font makes ones that overlap. */
function addBlockFonts() {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return;
  context.font = `1000px ${FONTS}, monospace`;
  const cellWidthEm = context.measureText('W').width / 1000;
  // The range of weights keeps the browser from thickening a bold block.
  const descriptors = {unicodeRange: 'U+5F, U+2500-2593', weight: '400 700', sizeAdjust: `${Math.round(100 * cellWidthEm / BLOCK_WIDTH_EM)}%`};
  BLOCK_FONTS.forEach(({bytes}, index) => document.fonts.add(new FontFace(getBlockFontName(index), bytes, descriptors)));
}

/** A row has a whole number of device pixels, so its height changes when the window moves to another monitor. */
function followPixelRatio() {
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', () => {
    requestAnimationFrame(fit);
    followPixelRatio();
  }, {once: true});
}

/** @param {(language: 'en' | 'ko') => void} onLanguage */
export function openTerminal(onLanguage) {
  addBlockFonts();
  terminal.loadAddon(new Unicode11Addon());
  terminal.unicode.activeVersion = '11';
  applyTheme();
  // The lab announces its background after `:theme`.
  terminal.parser.registerOscHandler(SET_BACKGROUND, color => {
    theme = color === 'white' ? 'light' : 'dark';
    applyTheme();
    return true;
  });
  terminal.parser.registerOscHandler(SCREEN_REPORT, report => {
    const [columns, language] = report.split(';');
    onLanguage(language === 'ko' ? 'ko' : 'en');
    if (allowsPhone === Number(columns) < LEAST.columns) return true;
    allowsPhone = !allowsPhone;
    fittedWidth = 0;
    setTimeout(fit); // xterm.js must not be resized while it parses.
    return true;
  });
  terminal.open(element('screen'));
  fit();
  new ResizeObserver(fit).observe(element('room'));
  followPixelRatio();
  let shownScreen = '';
  onState(({screen}) => {
    if (screen !== shownScreen) element('room').scrollTo(0, 0);
    shownScreen = screen;
  });
  // Safari lays its keyboard over the page, and only the visual viewport shrinks.
  visualViewport?.addEventListener('resize', () => {
    if (!visualViewport) return;
    document.body.style.setProperty('--visible-height', `${visualViewport.height * visualViewport.scale}px`);
  });
}

/** Where the cells are, and how large one is, in CSS pixels. */
export function grid() {
  const box = (element('screen').querySelector('.xterm-screen') ?? element('screen')).getBoundingClientRect();
  return {left: box.left, top: box.top, width: box.width / terminal.cols, height: box.height / terminal.rows};
}

/** Sets the font's size and the present spacing, and tells how many cells the room has then. @param {number} pixels */
function cellsAt(pixels) {
  terminal.options = {fontFamily: getFontFamily(), fontSize: pixels, lineHeight: 1};
  if (spacing !== NO_SPACING) {
    // xterm.js multiplies the font's own height in device pixels, and rounds the product down.
    const natural = Math.round(grid().height * devicePixelRatio);
    const wanted = Math.round(BLOCK_FONTS[spacing].lineHeight * pixels * devicePixelRatio);
    terminal.options.lineHeight = Math.max(1, (wanted + 0.5) / natural);
  }

  const room = element('room'), cell = grid();
  return {columns: Math.floor(room.clientWidth / cell.width), rows: Math.floor(room.clientHeight / cell.height)};
}

/**
 * The cells at the largest font that leaves room for `wanted`.
 * @param {typeof LEAST} wanted @param {number} largest @param {number} smallest
 */
function shrinkUntil(wanted, largest, smallest) {
  for (let pixels = largest; pixels >= smallest;) {
    const cells = cellsAt(pixels);
    const share = Math.min((cells.columns + 1) / wanted.columns, (cells.rows + 1) / wanted.rows);
    if (cells.columns >= wanted.columns && cells.rows >= wanted.rows) return cells;
    pixels = Math.min(pixels - 0.25, Math.ceil(pixels * share * 1.05 * 4) / 4);
  }
  return undefined;
}

/** The cells at a font of `pixels`, but at least `wanted`. The room scrolls over the excess. @param {typeof LEAST} wanted @param {number} pixels */
function scrollingCells(wanted, pixels) {
  const cells = cellsAt(pixels);
  return {columns: Math.max(wanted.columns, cells.columns), rows: Math.max(wanted.rows, cells.rows)};
}

/** @param {number} smallest */
function phoneCells(smallest) {
  let cells = shrinkUntil(PHONE, MAX_FONT, smallest);
  // Most fonts are a little wider than 0.6 em, so 40 columns of 15 px just miss a width of 360 px.
  if (!cells && cellsAt(smallest).columns === PHONE.columns - 1) terminal.options.letterSpacing = -1;
  cells ??= scrollingCells(PHONE, smallest);
  return {columns: Math.min(MAX_PHONE_COLUMNS, cells.columns), rows: cells.rows};
}

/** Spends the rows beyond `LEAST` on the space between lines. The font's size stays, and must leave room for `LEAST`. */
function spaceLines() {
  const pixels = terminal.options.fontSize ?? MAX_FONT;
  for (spacing = WIDEST_SPACING; ; spacing++) {
    const cells = cellsAt(pixels);
    if (cells.rows >= LEAST.rows || spacing === NO_SPACING) return cells;
  }
}

/** The font has a lower limit, because shrinking it further would undo the browser's zoom. */
function chooseCells() {
  terminal.options.letterSpacing = 0;
  const smallest = isTouchDevice() ? MIN_TOUCH_FONT : MIN_FONT;
  spacing = WIDEST_SPACING;
  const roomy = shrinkUntil(ROOMY, MAX_ROOMY_FONT, MAX_FONT);
  if (roomy) return roomy;

  spacing = NO_SPACING;
  if (shrinkUntil(LEAST, MAX_FONT, smallest)) return spaceLines();

  // A picture in a blog is seen whole. An experiment has a layout for narrow frames, if they are tall enough.
  if (location.hash.includes('&embed')) {
    const narrow = allowsPhone && location.hash.startsWith('#explore=') && shrinkUntil(PHONE, MAX_FONT, MIN_FONT);
    if (narrow) return {columns: Math.min(MAX_PHONE_COLUMNS, narrow.columns), rows: narrow.rows};
    return shrinkUntil(LEAST, smallest, 3) ?? LEAST;
  }
  const prefersPhone = isTouchDevice() || cellsAt(smallest).columns < LEAST.columns;
  return allowsPhone && prefersPhone ? phoneCells(smallest) : scrollingCells(LEAST, smallest);
}

export function isTouchDevice() {
  return matchMedia('(pointer: coarse)').matches;
}

function isKeyboardOpen() {
  return isTouchDevice() && Boolean(document.activeElement?.matches('#field input, textarea[inputmode=text]'));
}

export function overflowsSideways() {
  return terminal.cols * grid().width > element('room').clientWidth + 1;
}

/** @type {(() => void)[]} */
const fitListeners = [];

/** @param {() => void} listener is called when the cells or the room have changed their size */
export function onFit(listener) {
  fitListeners.push(listener);
}

function fit() {
  const room = element('room');
  if (!room.clientWidth) return; // in a frame that is not shown yet
  // Under a phone's keyboard the cells stay as they are, and the room scrolls.
  if (room.clientWidth !== fittedWidth || !isKeyboardOpen()) {
    const cells = chooseCells();
    fittedWidth = room.clientWidth;
    terminal.resize(cells.columns, cells.rows);
    element('screen').style.left = `${Math.max(0, Math.floor((room.clientWidth - grid().width * terminal.cols) / 2))}px`;
  }
  // Shift+Tab then moves the focus to the room, where the arrow keys scroll.
  if (overflowsSideways() || terminal.rows * grid().height > room.clientHeight + 1) room.tabIndex = 0;
  else room.removeAttribute('tabindex');
  for (const listener of fitListeners) listener();
}

/** @param {number} row from 0 */
export function rowText(row) {
  return terminal.buffer.active.getLine(row)?.translateToString(true) ?? '';
}

/** @type {Promise<void> | undefined} */
let koreanFont;

/** Loads the font once; until then, and for syllables that it lacks, the system's font is used. */
export function useKoreanFont() {
  koreanFont ??= new FontFace(KOREAN_FONT, `url(${FONT_URL})`, {unicodeRange: 'U+3131-318E, U+AC00-D7A3'})
    .load()
    .then(font => {
      document.fonts.add(font);
      hasKoreanFont = true;
      terminal.options.fontFamily = getFontFamily();
    }, () => undefined);
  return koreanFont;
}

/** Without a graphics card WebGL runs on the CPU, at several times the cost of plain elements. */
function hasGraphicsCard() {
  const context = document.createElement('canvas').getContext('webgl2', {failIfMajorPerformanceCaveat: true});
  const names = context?.getExtension('WEBGL_debug_renderer_info');
  const renderer = names ? String(context?.getParameter(names.UNMASKED_RENDERER_WEBGL)) : '';
  context?.getExtension('WEBGL_lose_context')?.loseContext();
  return Boolean(context) && !/swiftshader|llvmpipe|software|basic render/i.test(renderer);
}

export let hasWebgl = false;

/** Draws with WebGL, whose lines and blocks join without gaps in every font. @param {boolean} [always] */
export async function useWebgl(always = false) {
  // Not on phones: where a browser emulates one, the canvas gets the wrong size.
  if (!always && (isTouchDevice() || !hasGraphicsCard())) return;
  try {
    const addon = new (await import('./addon-webgl.js')).WebglAddon();
    addon.onContextLoss(() => {
      addon.dispose();
      hasWebgl = false;
      fit();
    });
    terminal.loadAddon(addon);
    hasWebgl = true;
  } catch {
    // The terminal goes on drawing with elements.
  }
  fit(); // the two round the size of a cell differently
}
