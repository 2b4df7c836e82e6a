// The common beliefs on a phone.
import assert from 'node:assert/strict';
import {PHONE} from './browser.mjs';
import {assertFits, tapWords, waitForWords} from './touch.mjs';

export default {
  async 'beliefs: a finger guesses and watches the run, and a reload keeps the guess'({open, profile}) {
    const tab = await open('#list=beliefs&step=save-rule', await profile(PHONE));
    const {height} = await waitForWords(tab, 'Partly true');
    assert.ok(height >= 44, `a choice is ${height} px high`);
    await tapWords(tab, 'Partly true');
    await tapWords(tab, 'See the verdict');
    await tab.shows('Redis waits for both');
    await assertFits(tab);

    await tab.stored();
    await tab.page.reload();
    await tab.shows('Redis waits for both');
    await tapWords(tab, 'Watch the run');
    await tab.shows('Try it');
    await tab.page.goBack();
    await tapWords(tab, 'Next belief');
    await tab.isAt('#list=beliefs&step=interval');
  },
};
