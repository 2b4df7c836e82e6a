// A drill on a phone, by touch alone.
import assert from 'node:assert/strict';
import {TALL_PHONE, until} from './browser.mjs';
import {findWords, tapWords, waitForWords} from './touch.mjs';

const MAX_TAPS = 40;
// "Skip ahead" is left out, so the story also checks that the clock runs by itself.
const MAIN_LABELS = ['Show a hint', 'Show the command', 'Run the command', 'Wait', 'Test your work', 'See the runbook'];

export default {
  async 'drill: a finger turns on the AOF at 390x844, copies one step, and the pass is stored'({open, profile}) {
    const phone = {...TALL_PHONE, permissions: ['clipboard-read', 'clipboard-write']};
    const tab = await open('#drill=aof', await profile(phone));
    const findMainLabel = async () => {
      const found = await Promise.all(MAIN_LABELS.map(label => findWords(tab, label)));
      return MAIN_LABELS.find((_, index) => found[index]?.top > phone.viewport.height * 0.75);
    };
    for (const label of ['Show a hint', 'Show the command', 'Run the command']) await tapWords(tab, label);
    await tab.shows('appendonlydir');
    await tapWords(tab, 'Undo');
    await until(async () => !(await tab.text()).includes('appendonlydir'), () => tab.text());
    let previous = '';
    for (let taps = 0; previous !== 'See the runbook'; taps++) {
      assert.ok(taps < MAX_TAPS, await tab.text());
      // The rewrite ends by itself, so "Wait" could be gone before a tap arrives.
      previous = await until(async () => {
        const label = await findMainLabel();
        return label !== previous && label !== 'Wait' && label;
      }, () => tab.text());
      const {width, height} = await tapWords(tab, previous);
      assert.ok(width >= 44 && height >= 44, `${previous} has ${width}x${height} px`);
      assert.equal(await tab.page.locator('#field input:focus').count(), 0, 'the keyboard opened by itself');
    }
    await waitForWords(tab, 'read its state');
    await tapWords(tab, 'Copy');
    await until(async () => /^redis-cli INFO server persistence\n?$/.test(await tab.page.evaluate(() => navigator.clipboard.readText())), () => tab.text());
    await tab.isAt('#drill=aof');
    await tab.page.tap('#more');
    assert.match(await tab.exported(), /topic="drill" subject="aof"/);
  },
};
