// Runs the page's own WebAssembly program in Node.js, so that building the page needs no native program.
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {joinStreams} from '../wasm-streams.js';

const ENV = {HOME: '/tmp', OUTAGE_DATA: '/usr/share/outage', OUTAGE_PROGRESS: '', LANG: 'C'};
const MAX_PROGRAM_BYTES = 1 << 26;
const FRAME_TIMER = 0; // See enum page_timer in lab/tui/term/page/page.h.
const FRAME_MS = 100; // The program accepts no longer frame.

// The glue code is built for a web worker, and reads the worker's address when it starts.
Object.assign(globalThis, {self: {location: {href: import.meta.url}}});

// The program's clock moves only between frames, so a picture neither waits for real time nor depends on the machine's speed.
let clockMs = 0;
performance.now = () => clockMs;

/** The program on a screen, which plays only when it is asked to. */
export class Screen {
  /** Everything that the program has sent to the terminal. */
  output = '';
  /** @type {import('../main/state.js').State | undefined} */
  #state;
  /** @type {any} */
  lab;
  host = {
    show: (/** @type {string} */ text) => void (this.output += text),
    state: (/** @type {string} */ json) => void (this.#state = JSON.parse(json)),
  };

  /** What the program reported about its last frame, without the text for screen readers. */
  get state() {
    if (!this.#state) throw new Error('the program has drawn nothing');
    return this.#state;
  }

  /** @param {string} text @param {(at: number, length: number) => void} receive */
  #send(text, receive) {
    const bytes = Buffer.from(`${text}\0`), at = this.lab._malloc(bytes.length);
    this.lab.HEAPU8.set(bytes, at);
    receive(at, bytes.length - 1);
    this.lab._free(at);
  }

  /** @param {string} keys */
  type(keys) {
    this.#send(keys, (at, length) => this.lab._page_typed(at, length, false));
  }

  /** @param {string} text See `request` in page/main/lab.js. */
  request(text) {
    this.#send(text, this.lab._page_request);
  }

  /** @param {{columns: number, rows: number}} size */
  resize({columns, rows}) {
    this.lab._page_size(rows, columns);
  }

  /** @param {number} milliseconds */
  playFor(milliseconds) {
    for (let played = 0; played < milliseconds; played += FRAME_MS) {
      clockMs += FRAME_MS;
      this.lab._page_timer(FRAME_TIMER, false);
    }
  }
}

/** @param {string} folder a built page */
export function compile(folder) {
  return WebAssembly.compile(joinStreams(execFileSync('xz', ['-dc', join(folder, 'outage.xz')], {maxBuffer: MAX_PROGRAM_BYTES})));
}

export class Program {
  /** @param {(options: object) => Promise<any>} create @param {WebAssembly.Module} module */
  constructor(create, module) {
    this.create = create;
    this.module = module;
  }

  /** @param {string} folder a built page @param {WebAssembly.Module} module its compiled program */
  static async load(folder, module) {
    const glue = await import(`data:text/javascript;base64,${readFileSync(join(folder, 'outage.js'), 'base64')}`);
    return new Program(glue.default, module);
  }

  /**
   * Calls main in a new instance, and returns when the program exits or waits for a key.
   * @param {string[]} args
   * @param {{columns?: number, rows?: number, host?: Screen['host'], print?: (line: string) => void,
   *          stdin?: () => number | null, stdout?: (byte: number) => void}} options
   */
  async #run(args, {columns = 80, rows = 24, host, ...streams}) {
    const lab = await this.create({
      ...streams,
      // Timers, the clipboard and the other services of page/worker.js do nothing here.
      worker: new Proxy(host ?? {}, {get: (given, name) => Reflect.get(given, name) ?? (() => undefined)}),
      thisProgram: 'outage',
      locateFile: (/** @type {string} */ name) => name,
      instantiateWasm: (/** @type {WebAssembly.Imports} */ imports, /** @type {(instance: WebAssembly.Instance) => void} */ done) => {
        WebAssembly.instantiate(this.module, imports).then(done);
        return {};
      },
      preRun: [(/** @type {any} */ made) => Object.assign(made.ENV, ENV)],
      onExit: (/** @type {number} */ status) => {
        if (status) throw new Error(`outage ${args.join(' ')} exited with the status ${status}`);
      },
    });
    lab._page_size(rows, columns);
    lab.callMain(args);
    lab._fflush(0);
    return lab;
  }

  /** @param {string[]} args @param {{columns: number, rows: number}} size */
  async openScreen(args, size) {
    const screen = new Screen();
    // Each frame also prints its text for screen readers, which must not reach the build's log.
    screen.lab = await this.#run(args, {...size, host: screen.host, print: () => undefined});
    return screen;
  }

  /**
   * Returns the output of `outage --plain`.
   * @param {string[]} args
   * @param {(output: string) => string | null} reply gets the output so far, and returns the next line, or null to end the input
   */
  async transcript(args, reply) {
    /** @type {number[]} */
    const output = [];
    /** @type {(number | null)[]} */
    let input = [];
    const text = () => Buffer.from(output).toString();
    const stdin = () => {
      if (!input.length) {
        const line = reply(text());
        // A null ends one read, so the program gets one line at a time.
        input = line === null ? [null] : [...Buffer.from(`${line}\n`), null];
      }
      return input.shift() ?? null;
    };
    await this.#run(['--plain', ...args], {stdin, stdout: byte => output.push(byte)});
    return text();
  }
}
