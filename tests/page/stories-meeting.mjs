// A meeting of three browsers: the host uses the mouse, and one guest uses a phone.
import assert from 'node:assert/strict';
import {PHONE, until} from './browser.mjs';
import {FIRST_LESSON} from './lessons.mjs';
import {AT_GROUP_GUESS, AT_HOME} from './stories-lab.mjs';
import {readState, tapWords} from './touch.mjs';

const CLIPBOARD = {permissions: ['clipboard-read', 'clipboard-write']};

const copied = (tab, words) => until(async () => {
  const text = await tab.page.evaluate(() => navigator.clipboard.readText());
  return text.includes(words) && text;
}, () => `${words} was not copied`);
const click = async (tab, words) => tab.page.mouse.click(...(await tab.pointOf(words)));
const tap = async (tab, words) => tab.page.touchscreen.tap(...(await tab.pointOf(words)));

/** Gives a name and a guess, and returns the line for the chat. */
async function guessAs(tab, press, name, guess) {
  await tab.shows('What is your name?');
  await tab.page.keyboard.type(name);
  await tab.shows(name);
  await press(tab, 'See the first question');
  await tab.shows('Create my chat');
  await tab.page.keyboard.type(guess);
  await tab.shows(Number(guess).toLocaleString('en-US'));
  await press(tab, 'Create my chat');
  await press(tab, 'Copy the line');
  return copied(tab, `outage guess | ${name} | 01-plug |`);
}

export default {
  async 'a meeting of three profiles: a phone guesses by touch, and the host imports by click'({open, profile}) {
    const host = await open('', await profile(CLIPBOARD));
    await host.shows(AT_HOME);
    await click(host, 'Study group');
    await host.shows('Start the meeting');
    await click(host, 'Copy a link');
    const [hash] = (await copied(host, '#meeting=')).match(/#meeting=\S+/);
    await click(host, 'Esc close');

    const phone = await open(hash, await profile({...PHONE, ...CLIPBOARD, viewport: {width: 390, height: 844}}));
    const first = await guessAs(phone, tap, 'Minsu', '40000');
    assert.ok((await phone.size()).columns < 80);
    const second = await guessAs(await open(hash, await profile(CLIPBOARD)), click, 'Jiyeong', '1500');

    await click(host, 'Start the meeting');
    await host.shows(AT_GROUP_GUESS);
    await host.page.evaluate(text => navigator.clipboard.writeText(text), `${first}\n${second}\nHajun: 700\nHajun: lol`);
    await host.press('ControlOrMeta+v', 'From the chat');
    await click(host, 'CHAT LINE');
    await click(host, 'Use these guesses');
    await until(async () => !(await host.text()).includes('From the chat'), () => 'the paste is still shown');
    const screen = await host.shows(FIRST_LESSON.questions.at(-1).button);
    for (const words of ['Minsu', '40,000', 'Jiyeong', '1,500', 'Hajun', '700']) assert.ok(screen.includes(words), screen);
  },

  async 'on a phone, the input of a meeting covers only its own field'({open, profile}) {
    const host = await open('#list=meeting', await profile(PHONE));
    await tapWords(host, 'Start');
    await host.page.locator('#field input').waitFor();
    const {field} = await readState(host), cell = await host.size(), box = await host.page.locator('#field').boundingBox();
    assert.deepEqual([box.width / cell.width, box.height / cell.height].map(Math.round), [field.columns, 1]);
    await host.page.tap('#field input');
    await host.page.keyboard.type('1234');
    await host.shows(/A +1,?234/);
  },

  async 'the summary of a meeting is there after a reload'({open, profile}) {
    const host = await open('#list=meeting', await profile(CLIPBOARD));
    const paste = async text => {
      await host.page.evaluate(text => navigator.clipboard.writeText(text), text);
      await host.press('ControlOrMeta+v', 'From the chat');
      await host.press('Enter');
    };
    await host.shows('Start the meeting');
    await host.press('Enter', AT_GROUP_GUESS);
    await paste('Minsu: 40000\nJiyeong: 1500\nHajun: 700');
    await host.shows(FIRST_LESSON.questions.at(-1).button);
    await host.press('Enter', 'See the answer');
    await host.press('Enter', 'Watch out');
    await host.press('f', 'Next person');
    await paste('Minsu: Check the volume\nJiyeong: SIGTERM is not a crash\nHajun: Test a restart');
    await host.shows('See the summary');
    await host.press('Enter', 'Markdown');
    await until(async () => !(await host.text()).includes('Computing the table'), () => 'the table is not finished');
    const summary = await host.shows('Markdown');
    for (const words of ['40,000', '1,500', '700', 'Check the volume', 'Test a restart']) assert.ok(summary.includes(words), summary);
    await host.page.waitForURL(/#list=summary$/);
    await host.stored();
    await host.page.reload();
    assert.equal(await host.shows('Markdown'), summary);
  },
};
