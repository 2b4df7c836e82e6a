// Redraws the diagram of an experiment's screen as SVG, which is small enough for the first paint and sharp at any size.
import {markdown} from './lesson.js';
import {readCells} from './screen.js';

/**
 * @typedef {import('@xterm/headless').IBufferCell} Cell
 * @typedef {{lines: string, shapes: string, dots: string, specks: string, text: string}} Layer The parts that have one color.
 */

const CELL_WIDTH = 10, CELL_HEIGHT = 20, BASELINE = 5;

/** Fonts leave gaps between these characters, so each is a path that starts at its cell's center. @type {Record<string, [keyof Layer, string]>} */
const PATHS = {
  '─': ['lines', 'm-5 0h10'], '│': ['lines', 'm0-10v20'],
  '╭': ['lines', 'm5 0q-5 0-5 5v5'], '╮': ['lines', 'm-5 0q5 0 5 5v5'], '╰': ['lines', 'm5 0q-5 0-5-5v-5'], '╯': ['lines', 'm-5 0q5 0 5-5v-5'],
  '▶': ['shapes', 'm-5-5l10 5-10 5z'], '●': ['dots', 'h0'], '·': ['specks', 'h0'],
};

/** Converts a color of xterm's 256, of which the themes use only the cube and the grays. @param {Cell} cell */
function getCssColor(cell) {
  const index = cell.getFgColor();
  if (!cell.isFgPalette() || index < 16) return 'var(--text)';
  if (index >= 232) return `rgb(${Array(3).fill(8 + 10 * (index - 232))})`;
  return `rgb(${[36, 6, 1].map(step => Math.floor((index - 16) / step) % 6).map(level => level && 55 + 40 * level)})`;
}

/** Returns the rows from the top of the first box to the bottom of the last. @param {Cell[][]} rows */
function cropToBoxes(rows) {
  const hasCorner = rows.map(row => row.some(cell => /[╭╰]/.test(cell.getChars())));
  if (!hasCorner.includes(true)) throw new Error('the first topic opens without a diagram');
  return rows.slice(hasCorner.indexOf(true), hasCorner.lastIndexOf(true) + 1);
}

/** @param {Cell[][]} dark @param {Cell[][]} light the same cells in the light theme */
function drawLayers(dark, light) {
  /** @type {Map<string, Layer>} */
  const layers = new Map();
  dark.forEach((cells, row) => cells.forEach((cell, column) => {
    const character = cell.getChars().trim();
    if (!character) return;

    const style = `--dark:${getCssColor(cell)};--light:${getCssColor(light[row][column])}${cell.isBold() ? ';font-weight:700' : ''}`;
    const layer = layers.get(style) ?? {lines: '', shapes: '', dots: '', specks: '', text: ''};
    layers.set(style, layer);

    const x = (column + cell.getWidth() / 2) * CELL_WIDTH, y = (row + 0.5) * CELL_HEIGHT, path = PATHS[character];
    if (path) layer[path[0]] += `M${x} ${y}${path[1]}`;
    else layer.text += `<text x="${x}" y="${y + BASELINE}">${markdown.utils.escapeHtml(character)}</text>`;
  }));
  return layers;
}

/** @param {import('./program.js').Screen} screen @param {{columns: number, rows: number}} size @param {string} className */
export async function drawDiagram(screen, size, className) {
  screen.resize(size);
  const themes = [];
  for (const theme of ['light', 'dark']) {
    screen.request(`theme ${theme}`);
    themes.push(cropToBoxes(await readCells(screen, size)));
  }

  const [light, dark] = themes;
  const groups = [...drawLayers(dark, light)].map(([style, {text, ...paths}]) => {
    const drawn = Object.entries(paths).filter(([, path]) => path).map(([kind, path]) => `<path class="${kind}" d="${path}"/>`);
    return `<g style="${style}">${drawn.join('')}${text}</g>`;
  });
  // The screen has an empty column on each side. The caption says in words what the diagram shows.
  const box = [CELL_WIDTH, 0, (size.columns - 2) * CELL_WIDTH, dark.length * CELL_HEIGHT].join(' ');
  return `<svg class="${className}" viewBox="${box}" aria-hidden="true">${groups.join('')}</svg>`;
}
