// Home's topics and their path, by mouse and by touch.
import {PHONE} from './browser.mjs';
import {FIRST_LESSON, FIRST_TOPIC} from './lessons.mjs';
import {readFirstTourLosses} from './native.mjs';
import {AT_GUESS} from './stories-lab.mjs';
import {clickWords, tapWords} from './touch.mjs';

export default {
  async 'path: the mouse follows Try it, Answer and a lesson, Back retraces them, and the ticks are stored'({open, native}) {
    const [tab, losses] = await Promise.all([open(), readFirstTourLosses(native)]);
    for (const [index, button] of ['Enter', 'Replay with RDB', 'Replay with the AOF'].entries()) {
      await clickWords(tab, button);
      await tab.shows(losses[index]);
    }
    await clickWords(tab, 'See the answer');
    await clickWords(tab, 'Next lesson');
    await tab.shows(AT_GUESS); // The lesson skips the tour that has just been played.
    await tab.isAt('#1&step=guess');
    await tab.page.goBack();
    await tab.waitForState(({address}) => address.endsWith('step=tradeoffs'));
    await tab.page.goBack();
    await tab.waitForState(({address}) => address.includes('step=try&stop=4'));
    await tab.page.goBack();
    await tab.waitForState(({screen}) => screen === 'home');
    await tab.stored();
    await tab.page.reload();
    await tab.shows(/Try it +✓[^]*Answer +✓/);
    await clickWords(tab, 'HTTP keep-alive');
    await clickWords(tab, 'Reuse a connection');
    await tab.page.waitForURL(/#explore=keep-alive.*step=try/);
  },

  async 'path: a phone starts at the first topic, and a finger opens its steps, its answer and a run'({open, profile}) {
    const tab = await open('', await profile(PHONE));
    await tapWords(tab, `○ ${FIRST_TOPIC}`);
    await tab.page.waitForURL(/#list=topic/);
    await tab.shows(FIRST_LESSON.title);
    await tapWords(tab, 'Which setting');
    await tab.waitForState(({experiment}) => experiment?.tradeoffs);
    await tapWords(tab, 'None');
    await tapWords(tab, 'Watch this run');
    await tab.page.waitForURL(/#explore=persistence,.*p@/);
    await tab.page.evaluate(() => history.go(-2));
    await tab.waitForState(({address}) => address.startsWith('#list=topic'));
    await tapWords(tab, '‹');
    await tab.isAt('');
  },
};
