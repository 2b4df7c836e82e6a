// "Grow a chat" on a phone.
import assert from 'node:assert/strict';
import {TALL_PHONE} from './browser.mjs';
import {assertFits, tapWords, waitForWords} from './touch.mjs';

async function runDesign(tab, verdict) {
  await tapWords(tab, 'Run');
  await tab.shows(verdict);
}

export default {
  async 'levels: a finger finishes two levels, with a reload between them'({open, profile}) {
    const tab = await open('#list=briefs', await profile(TALL_PHONE));
    await tapWords(tab, 'Start designing');
    await runDesign(tab, 'nginx has reached');
    await assertFits(tab);

    await tapWords(tab, 'Change the design');
    const {height} = await waitForWords(tab, 'Raise nginx');
    assert.ok(height >= 44, `a row is ${height} px high`);
    await tapWords(tab, 'Raise nginx');
    await tapWords(tab, 'Give Spring');
    await tab.isAt('#grow-a-chat&level=1&changes=sockets,threads');
    await assertFits(tab);
    await runDesign(tab, 'Your design passes');
    await tapWords(tab, 'Review the design');
    await tapWords(tab, 'Next level');
    await tab.isAt('#grow-a-chat&level=2&changes=sockets,threads');

    await tab.stored();
    await tab.page.reload();
    await tab.shows('2/6 Power cut');
    await runDesign(tab, 'nothing has');
    await tapWords(tab, 'Change the design');
    await tapWords(tab, 'Restart containers');
    await tapWords(tab, 'fsync always');
    await tab.isAt('#grow-a-chat&level=2&changes=sockets,threads,always,autostart');
    await runDesign(tab, 'Your design passes');
    await tapWords(tab, 'Review the design');
    await tab.shows('Level 2 passed');

    // Back leaves the brief in one step, and the stored design opens without its address.
    await tab.page.goBack();
    await tab.isAt('#list=briefs');
    await tapWords(tab, 'Continue your design');
    await tab.isAt('#grow-a-chat&level=2&changes=sockets,threads,always,autostart');
  },
};
