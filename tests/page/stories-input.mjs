// Input methods, paste, mouse and touch, and windows of every size.
import assert from 'node:assert/strict';
import {PHONE, until} from './browser.mjs';
import {FIRST_LESSON, opening, readLesson} from './lessons.mjs';
import {AT_GUESS, AT_HOME} from './stories-lab.mjs';
import {fontSize, readState, tapWords} from './touch.mjs';

const [QUESTION] = FIRST_LESSON.questions, [KOREAN_QUESTION] = readLesson('01-plug', 'ko').questions;
const CLIPBOARD = ['clipboard-read', 'clipboard-write'];
const clipboard = tab => until(() => tab.page.evaluate(() => navigator.clipboard.readText()), () => 'nothing was copied');

/** Leaves the last syllable of `4만` unfinished, as a Korean input method does. */
async function compose4Man(tab) {
  await tab.page.keyboard.type('4');
  const method = await tab.page.context().newCDPSession(tab.page);
  for (const text of 'ㅁ마만') await method.send('Input.imeSetComposition', {text, selectionStart: 1, selectionEnd: 1});
}

export default {
  async 'Korean: the browser\'s language, an input method, the font, and L'({open, profile}) {
    const tab = await open('', await profile({locale: 'ko-KR'}));
    await tab.shows('시스템 설계');
    const method = await tab.page.context().newCDPSession(tab.page);
    await method.send('Input.dispatchKeyEvent', {type: 'keyDown', key: 'ㄴ', code: 'KeyS', text: 'ㄴ', windowsVirtualKeyCode: 83});
    await method.send('Input.dispatchKeyEvent', {type: 'keyUp', key: 'ㄴ', code: 'KeyS', windowsVirtualKeyCode: 83});
    await tab.shows('처음부터 만들기');
    await tab.press('q', '시스템 설계');
    await tab.press('/');
    await tab.field();
    let typed = '> ';
    for (const steps of ['ㅋ쿼', 'ㄹ러럼']) {
      for (const text of steps) await method.send('Input.imeSetComposition', {text, selectionStart: 1, selectionEnd: 1});
      await method.send('Input.insertText', {text: steps.at(-1)});
      await tab.shows(new RegExp(`${(typed += steps.at(-1))}$`, 'm'));
    }
    await tab.press('Escape');
    await tab.field(false);
    await tab.page.waitForFunction(() => [...document.fonts].some(font => font.family.includes('Outage Hangul')));
    await tab.press('L', AT_HOME);
    await tab.page.getByText('Export progress').waitFor();
    await tab.page.reload();
    await tab.shows(AT_HOME);
  },

  async 'input: a tap submits 4만 while its last syllable is being composed'({open, profile}) {
    const tab = await open('#1&step=guess', await profile({...PHONE, locale: 'ko-KR', viewport: {width: 360, height: 640}, deviceScaleFactor: 3}));
    await tab.page.tap('#field input');
    assert.ok(await fontSize(tab) >= 15);
    const {columns, width, height} = await tab.size();
    assert.ok(columns >= 40 && columns * width <= 360 && height >= 15);
    await compose4Man(tab);
    await tapWords(tab, KOREAN_QUESTION.button);
    await tab.shows(/(내 예측|정답입니다): 40,000[^]*해설 보기/);
  },

  async 'input: a number field has only its input and unit, and stays above the keyboard'({open, profile}) {
    const tab = await open('#1&step=guess', await profile({...PHONE, locale: 'ko-KR'}));
    await tab.page.tap('#field input');
    assert.equal(await tab.page.getAttribute('input:focus', 'inputmode'), 'decimal');
    assert.deepEqual(await tab.page.locator('#field > :visible').evaluateAll(parts => parts.map(part => part.localName)), ['input', 'span']);
    const {unit} = (await readState(tab)).field;
    assert.match(unit, /^[가-힣]+$/);
    assert.equal(await tab.page.innerText('#field'), unit);
    const {rows} = await tab.size();
    await tab.page.setViewportSize({width: 390, height: 300});
    await tab.page.waitForFunction(() => document.querySelector('#field').getBoundingClientRect().bottom <= 300);
    assert.equal((await tab.size()).rows, rows);
    await tab.page.keyboard.type('40000');
    await until(async () => (await readState(tab)).field.text === '40000', () => tab.text());
  },

  async 'input: a click submits an unfinished 4만, a drag selects, and Tab leaves'({open, profile}) {
    const tab = await open('#1&step=guess', await profile({permissions: CLIPBOARD}));
    const {mouse} = tab.page;
    await tab.shows(AT_GUESS);
    const words = opening(FIRST_LESSON.facts), [x, y] = await tab.pointOf(words), {width} = await tab.size();
    await mouse.move(x - width / 4, y);
    await mouse.down();
    await mouse.move(x + (words.length - 0.5) * width, y, {steps: 2});
    await mouse.up();
    await tab.press('ControlOrMeta+c');
    assert.equal(await clipboard(tab), words);
    await tab.press('Shift+Tab');
    assert.equal(await tab.page.locator('textarea:focus').count(), 0);
    await tab.press('Tab');
    await tab.page.locator('textarea:focus').waitFor();
    await compose4Man(tab);
    const button = await tab.pointOf(QUESTION.button);
    await mouse.move(...button);
    assert.equal(await tab.page.evaluate(([x, y]) => getComputedStyle(document.elementFromPoint(x, y)).cursor, button), 'pointer');
    await mouse.click(...button);
    assert.match(await tab.shows('See why'), /(Your guess|You guessed right): 40,000 /);
    await tab.press('Enter', 'More detail');
    await tab.press('Tab');
    assert.equal(await tab.page.locator('textarea:focus').count(), 0);
  },

  async 'input: every step of the browser\'s zoom enlarges the text'({open}) {
    const tab = await open('#1&step=guess');
    await tab.shows(AT_GUESS);
    let previous = 0;
    for (const zoom of [1, 1.5, 2, 3]) {
      // Zoom gives the page fewer and larger CSS pixels.
      await tab.page.setViewportSize({width: Math.round(1366 / zoom), height: Math.round(657 / zoom)});
      await tab.page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));
      const pixels = zoom * await fontSize(tab);
      assert.ok(pixels > 1.1 * previous, `${pixels} px at ${zoom}x, after ${previous} px`);
      previous = pixels;
    }
    assert.ok((await tab.size()).columns < 80);
    await tab.page.mouse.move(200, 150);
    await tab.page.mouse.wheel(0, 100);
    await tab.page.waitForFunction(() => document.querySelector('#room').scrollTop > 0);
  },

  async 'pasted text presses no keys'({open, profile}) {
    const tab = await open('#one-redis', await profile({permissions: ['clipboard-read', 'clipboard-write']}));
    const paste = async text => {
      await tab.page.evaluate(text => navigator.clipboard.writeText(text), text);
      await tab.press('ControlOrMeta+v');
    };
    await tab.pauseAtStart();
    await tab.press(':');
    await tab.field();
    await paste('run 2s');
    await tab.shows('run 2s');
    await tab.press('Enter', '■ 2.0 s');
    await tab.field(false);
    await paste('q\x1b[201~qq');
    await tab.command('run 1s');
    await tab.shows('■ 3.0 s');
  },

  async 'on a phone a wide screen scrolls, offers its link, and takes taps and text'({open, profile}) {
    const tab = await open('#shop-sessions', await profile({...PHONE, permissions: CLIPBOARD}));
    await tapWords(tab, 'Start designing');
    assert.equal(await fontSize(tab), 15);
    await tab.page.getByText('Send link').tap();
    assert.match(await clipboard(tab), /#(shop-sessions|run=)/);
    assert.equal(await tab.page.getAttribute('textarea', 'inputmode'), 'none');
    await tapWords(tab, 'Add');
    await tapWords(tab, 'Search');
    await tab.waitForState(({field}) => field);
    assert.equal(await tab.page.getAttribute('input:focus', 'inputmode'), 'text');
    await tab.page.keyboard.type('redix');
    await tab.press('Backspace');
    await tab.press('s', /> redis\b/);
    assert.equal(await tab.page.inputValue('#field input'), 'redis');
  },

  async 'a click presses a key, and the cells fill the window'({open}) {
    const tab = await open('#one-redis');
    await tab.clickText('Space pause');
    await tab.shows('Space run');
    for (const [width, height] of [[1920, 1080], [700, 480]]) {
      await tab.page.setViewportSize({width, height});
      let size;
      await until(async () => {
        size = await tab.size();
        const right = size.left + size.columns * size.width, bottom = size.top + size.rows * size.height;
        const bar = await tab.page.locator('#bar').boundingBox();
        const fills = right <= width && right > width - 20 && bottom <= bar.y && bottom > bar.y - size.height - 3 && bar.y + bar.height === height;
        return fills && size.columns >= 80 && size.rows >= 24 && (await tab.rows()).at(-1).includes('? help');
      }, () => `${width}x${height}: ${JSON.stringify(size)}`);
    }
  },
};
