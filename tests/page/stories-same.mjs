// The page gives what the native program gives: digests, cells, widths.
import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {until} from './browser.mjs';
import {inTerminal, output, ROOT} from './native.mjs';

const LESSONS = ['plug', 'save-point', 'log', 'copy', 'referees', 'slots', 'handshake', 'keep-alive'];

/** In the page: its cells with their looks, and those of a second terminal that is shown `captured`. */
async function cellsBeside(captured) {
  const {terminal} = await import('./main/terminal.js');
  const other = new (await import('./main/xterm.js')).Terminal({cols: terminal.cols, rows: terminal.rows, allowProposedApi: true});
  await new Promise(done => other.write(captured.replace(/\n$/, '').replaceAll('\n', '\r\n'), done));
  const cellsOf = shown => Array.from({length: shown.rows}, (_, row) => Array.from({length: shown.cols}, (_, column) => {
    const cell = shown.buffer.active.getLine(row).getCell(column);
    if (!cell.getChars().trim() && !cell.isInverse()) return '';
    return `${cell.getChars()}${cell.getFgColor()}${cell.isBold() ? 'b' : ''}${cell.isDim() ? 'd' : ''}${cell.isInverse() ? 'i' : ''}`;
  }).join('|'));
  return [cellsOf(terminal), cellsOf(other)];
}

/** Both get the same keys; after each, the screens must come to the same cells. */
async function sameCells({open, profile, native}, language, viewport, world, keys) {
  const tab = await open(`#${world}`, await profile({locale: language, viewport}));
  await tab.shows(`${world}.lab`);
  await inTerminal(native, ['--lang', language, world], await tab.size(), async tmux => {
    let before;
    for (const key of [undefined, ...keys]) {
      if (key) await Promise.all([tab.press(key), tmux('send-keys', key.replace('Arrow', ''))]);
      let ours, theirs;
      await until(async () => {
        [ours, theirs] = await tab.page.evaluate(cellsBeside, await tmux('capture-pane', '-e', '-N', '-p'));
        return ours.join() === theirs.join() && ours.join() !== before;
      }, () => `after ${key}, unchanged or different:\n${ours.flatMap((row, at) => (row === theirs[at] ? [] : [`page   ${row}`, `native ${theirs[at]}`])).join('\n')}`);
      before = ours.join();
    }
  });
}

function signsIn(folder) {
  return readdirSync(folder, {withFileTypes: true}).map(entry => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? signsIn(path) : readFileSync(path, 'utf8').replace(/[^\P{ASCII}]/gu, '');
  }).join('');
}

export default {
  async 'twenty worlds and more have the digests of the native program'({open, native}) {
    const names = [...readdirSync(join(ROOT, 'worlds')).map(name => name.replace('.lab', '')), ...LESSONS];
    const tab = await open('#one-redis');
    assert.ok(names.length >= 20);
    for (const name of names) {
      const args = ['run', name, '--until', '10s', '--json'];
      const [ours, theirs] = await Promise.all([
        tab.page.evaluate(async args => (await (await import('./main/program.js')).command({args})).out, args),
        output(native, args).catch(failed => failed.stdout), // an expect may not hold that early
      ]);
      assert.match(JSON.parse(ours).digest, /^[0-9a-f]{16}$/);
      assert.deepEqual(JSON.parse(ours), JSON.parse(theirs), name);
    }
  },

  'the same cells as the terminal, in English': stage => sameCells(stage, 'en', {width: 1280, height: 800}, 'redis-sentinel', ['.', 'ArrowDown', 'a']),
  'the same cells as the terminal, in Korean': stage => sameCells(stage, 'ko', {width: 640, height: 420}, 'two-web', ['ArrowDown', 'e']),

  async 'signs are as wide as the C library says'({open}) {
    const signs = [...new Set(`${['lab', 'sim', 'briefs', 'lessons', 'on-call', 'worlds'].map(name => signsIn(join(ROOT, name))).join('')}😀🔥✅漢あ＠é`)]
      .filter(sign => !/[\p{M}\p{C}]/u.test(sign));
    const wcwidth = 'import ctypes,sys; print([ctypes.CDLL(None).wcwidth(ord(sign)) for sign in sys.argv[1]])';
    const wanted = JSON.parse(await output('python3', ['-c', `import locale; locale.setlocale(locale.LC_ALL, ""); ${wcwidth}`, signs.join('')]));
    const tab = await open('#one-redis');
    await tab.shows('paused');
    const widths = await tab.page.evaluate(async signs => {
      const {terminal} = await import('./main/terminal.js');
      return Promise.all(signs.map(sign => new Promise(done => terminal.write(`\r${sign}`, () => done(terminal.buffer.active.cursorX)))));
    }, signs);
    assert.deepEqual(signs.filter((_, at) => widths[at] !== wanted[at]), []);
  },
};
