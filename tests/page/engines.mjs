// Debian's Chromium, Firefox and WebKitGTK behind one interface. Each keeps its profile in a folder, and throws if it cannot start.
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {createRequire} from 'node:module';
import {createInterface} from 'node:readline';
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {DESKTOP, launchWith, PATIENCE_MS} from './browser.mjs';

const X_KEYS = {'Enter': 'Return', ']': 'bracketright', '/': 'slash'};

/** Playwright and Puppeteer have the same names for these. */
function wrapPage(page, close) {
  return {
    goto: url => page.goto(url),
    reload: () => page.reload(),
    evaluate: (script, argument) => page.evaluate(script, argument),
    screenshot: async () => Buffer.from(await page.screenshot()),
    press: key => page.keyboard.press(key),
    async paste() {
      await page.keyboard.down('Control');
      await page.keyboard.press('v');
      await page.keyboard.up('Control');
    },
    close,
  };
}

async function startChromium(profile) {
  const context = await launchWith(profile);
  return wrapPage(await context.newPage(), () => context.close());
}

/** Playwright drives only its own builds of Firefox. */
async function startFirefox(profile) {
  const browser = await createRequire(new URL('../../page/', import.meta.url))('puppeteer-core').launch({
    browser: 'firefox', executablePath: '/usr/bin/firefox-esr', userDataDir: profile, defaultViewport: DESKTOP.viewport,
    timeout: PATIENCE_MS, extraPrefsFirefox: {'webgl.disabled': true},
    env: {...process.env, HOME: profile}, // Firefox refuses a home folder that belongs to another user.
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  return wrapPage(page, () => browser.close());
}

/** Starts a program, and returns it with a function that reads its next line. */
async function startProgram(name, args, env) {
  const child = spawn(name, args, {env}), lines = createInterface({input: child.stdout})[Symbol.asyncIterator]();
  let errors = '';
  child.stderr.on('data', text => (errors += text));
  child.stdin.on('error', error => (errors += error));
  await once(child, 'spawn');
  const ended = once(child, 'exit');
  process.on('exit', () => child.kill());
  const readLine = async () => {
    const {done, value} = await Promise.race([lines.next(), setTimeout(PATIENCE_MS, {done: true}, {ref: false})]);
    if (done) throw new Error(`${name} does not reply: ${errors}`);
    return value;
  };
  return {child, readLine, ended};
}

async function startWebKit(profile) {
  const display = await startProgram('Xvfb', ['-displayfd', '1', '-noreset', '-screen', '0', '1280x800x24']);
  const env = {...process.env, DISPLAY: `:${await display.readLine()}`, GDK_BACKEND: 'x11', HOME: profile, NO_AT_BRIDGE: '1'};
  const view = await startProgram(fileURLToPath(new URL('webkit-view', import.meta.url)), [profile], env);
  const ask = async request => {
    view.child.stdin.write(`${JSON.stringify(request)}\n`);
    const {value, error} = JSON.parse(await view.readLine());
    if (error) throw new Error(error);
    return value;
  };
  const press = key => execFileSync('xdotool', ['key', X_KEYS[key] ?? key], {env});
  return {
    goto: url => ask({url}),
    reload: () => ask({reload: true}),
    evaluate: script => ask({script: `(${script})() ?? null`}),
    press,
    paste: () => press('ctrl+v'),
    async close() {
      view.child.stdin.end();
      await Promise.race([view.ended, setTimeout(PATIENCE_MS, undefined, {ref: false})]);
      display.child.kill();
    },
  };
}

export const ENGINES = {Chromium: startChromium, Firefox: startFirefox, WebKit: startWebKit};
