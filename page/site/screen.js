// Captures the program's screen in the format of `tmux capture-pane -e`, which page/site/images draws.
import {Unicode11Addon} from '@xterm/addon-unicode11';
import xterm from '@xterm/headless';

/** With a border, these cells fill an image of 1200x630 pixels. */
export const SIZE = {columns: 98, rows: 25};

/** @param {38 | 48} code @param {number} color @param {boolean} isRgb */
const colorCodes = (code, color, isRgb) => (isRgb ? [code, 2, color >> 16, (color >> 8) & 255, color & 255] : [code, 5, color]);

/** Returns the SGR sequence that sets the cell's colors and attributes. @param {import('@xterm/headless').IBufferCell} cell */
function styleOf(cell) {
  const codes = [cell.isBold() && 1, cell.isDim() && 2, cell.isUnderline() && 4, cell.isInverse() && 7].filter(Boolean);
  if (!cell.isFgDefault()) codes.push(...colorCodes(38, cell.getFgColor(), cell.isFgRGB()));
  if (!cell.isBgDefault()) codes.push(...colorCodes(48, cell.getBgColor(), cell.isBgRGB()));
  return `\x1b[${[0, ...codes].join(';')}m`;
}

/** @param {import('./program.js').Program} program @param {import('./words.js').Language} language @param {string} address */
export function openAddress(program, language, address) {
  return program.openScreen(['--theme', 'dark', '--lang', language, address], SIZE);
}

/** Returns the cells of each row. @param {import('./program.js').Screen} screen @param {typeof SIZE} size */
export async function readCells({output}, {columns, rows}) {
  const terminal = new xterm.Terminal({cols: columns, rows, scrollback: 0, allowProposedApi: true, logLevel: 'off'});
  terminal.loadAddon(new Unicode11Addon());
  terminal.unicode.activeVersion = '11';
  await new Promise(parsed => terminal.write(output, () => parsed(undefined)));
  const buffer = terminal.buffer.active;
  return Array.from({length: rows}, (_, row) => Array.from({length: columns}, (_, column) => buffer.getLine(row)?.getCell(column) ?? buffer.getNullCell()));
}

/** @param {import('./program.js').Screen} screen */
export async function captureScreen(screen) {
  const lines = (await readCells(screen, SIZE)).map(cells => cells.filter(cell => cell.getWidth()));
  const styled = lines.map(cells => {
    let text = '', previous = '';
    for (const cell of cells) {
      const style = styleOf(cell);
      text += (style === previous ? '' : style) + (cell.getChars() || ' ');
      previous = style;
    }
    return text;
  });
  return styled.join('\n');
}
