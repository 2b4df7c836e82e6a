// Each core experiment's story, played with the mouse alone.
import {findWords, readState, waitForWords} from './touch.mjs';

const SKIP = 'Skip to the result';

/** A step is the words to click, or a pattern that the screen must then show. */
const STORIES = {
  persistence: [
    '○ AOF', 'Power cut', /power cut lost/, 'kill -9', /nothing more was lost/, 'AOF fsync', '○ always', 'Slow disk', /ms, was /,
    'Repair the disk', /ms now/,
  ],
  replication: [
    '○ Sentinel', 'Distance', '○ Overseas', '─ master', 'Destroy the master', /100 ms, was 1/, '─ old master', 'Rebuild the host', /replica/,
    'Destroy the new master', /After "Destroy the new master"/,
  ],
  'keep-alive': [
    /Replay with Default client/, 'Replay with Default client', /Send steady traffic/, 'Send steady traffic', 'Add loss', /End loss/, 'End loss', /Add loss/,
    'More load', /200 requests/, 'More load', /run out of ports/,
  ],
  websocket: ['○ 32', 'More load', /5,000 of 5,000/, 'More load', /8,192 of 10,000/, 'kill -9', /8,192 in total/],
  spof: [
    '○ Two', '─ chat-1', 'Power off chat-1', /chat-2 kept the service up/, '─ chat-2', 'Power off chat-2', / 0 of 30/,
    '─ chat-1', 'Power on chat-1', /30 of 30/,
  ],
};

/** The clock is paused first, so that the button cannot change under the pointer. */
async function skipToResult(tab, click) {
  await tab.waitForState(({experiment}) => !experiment.isComputing);
  if (!(await tab.text()).includes(SKIP)) return;
  if (await findWords(tab, '▶ ')) await click('▶ ');
  await tab.waitForState(({isRunning}) => !isRunning);
  if (await findWords(tab, SKIP)) await click(SKIP);
  await tab.waitForState(({experiment}) => experiment.button !== SKIP && !experiment.isComputing);
}

async function playStory(tab, steps) {
  const click = async words => {
    const {x, y} = await waitForWords(tab, words);
    const {address} = await readState(tab);
    await tab.page.mouse.click(x, y);
    // A component and More open a menu, and all other steps change the address.
    if (words.startsWith('─') || words === 'More') await tab.shows('Menu');
    else if (steps.includes(words)) await tab.waitForState(state => state.address !== address && !state.experiment.isComputing);
  };
  await tab.waitForState(({experiment}) => experiment?.hasPicture);
  for (const step of steps) {
    if (typeof step === 'string') {
      await click(step);
    } else {
      await skipToResult(tab, click);
      await tab.shows(step);
    }
  }
}

export default Object.fromEntries(Object.entries(STORIES).map(([name, steps]) => [
  `live: the mouse alone plays the story of ${name}`,
  async ({open}) => playStory(await open(`#explore=${name}`), steps),
]));
