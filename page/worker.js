// The lab, in a thread of its own, so that a long computation never stops the page.
//
// To it:    start {args, env, rows, columns, files, folder}   once; the files are written before main runs
//           program {piece}                                   the next part of outage.xz, or none at its end
//           keys {text}   size {rows, columns}   write {path, bytes}
//           request {text}                                    see `request` in page/main/lab.js
//           throttle {isThrottled}                            draws fewer frames while there is no input
//           hangUp                                            the lab keeps an unsaved world, and ends
//           read {id, path}   list {id, path}                 also after the exit
// From it:  loading {done, of}   screen {text}   out {text}   err {text}   link {url}   download {name, bytes}
//           copy {text}                                       for the clipboard
//           state {state, requests}                           after each frame; see page/main/state.js
//           changed                                           something below HOME was written
//           unsaved {unsaved}                                 after each key: a world was changed and not saved
//           reply {id, bytes}                                 null: there is no such file
//           reply {id, files}                                 all files below the path, as {path: bytes}
//           exit {status}
import create, {packedBytes} from './outage.js';
import {joinStreams} from './wasm-streams.js';
import {XzReadableStream} from './xz.js';

/**
 * @typedef {{type: 'start', args?: string[], env?: Record<string, string>, rows?: number, columns?: number,
 *            files?: Record<string, Uint8Array>, folder?: string}} Start
 * @typedef {Start | {type: 'keys' | 'request', text: string} | {type: 'size', rows: number, columns: number}
 *           | {type: 'write', path: string, bytes: Uint8Array} | {type: 'hangUp'} | {type: 'throttle', isThrottled: boolean}
 *           | {type: 'read' | 'list', id: number, path: string} | {type: 'program', piece?: Uint8Array}} Message
 */

const HOME = '/home/lab';
const DEFECT_STATUS = 3;
const OUT_OF_MEMORY_STATUS = -2;
// Every fifth frame of 33 ms is drawn. With a longer gap, the dots on the wires would seem to lose their direction.
const THROTTLED_GAP_MS = 150;
// The effect of a key may need a few frames of simulation, so these are all drawn.
const AFTER_INPUT_MS = 400;

/** What Emscripten made of the C sources; null while it loads. @type {any} */
let lab = null;
/** Messages that came meanwhile. @type {Message[]} */
const early = [];
/** By enum page_timer. @type {ReturnType<typeof setInterval>[]} */
const timers = [];
let over = false;
let changed = false;
let isMemoryRefused = false;
/** Keys are dropped until this timer comes. @type {ReturnType<typeof setTimeout> | undefined} */
let dropping;
/** What the lab prints while it describes a frame. @type {string | null} */
let frameText = null;
let requests = 0;
let isThrottled = false;
let timerAtMs = 0, drawnAtMs = 0, inputAtMs = 0;

// --- files ---

/** @param {string} path @param {Uint8Array} bytes */
function write(path, bytes) {
  const whole = path.startsWith('/') ? path : `${lab.FS.cwd()}/${path}`;
  lab.FS.mkdirTree(whole.slice(0, whole.lastIndexOf('/')));
  lab.FS.writeFile(whole, bytes);
}

/** @param {string} path @returns {number} 0: nothing is there */
function modeOf(path) {
  return lab.FS.analyzePath(path).object?.mode ?? 0;
}

/** @param {string} path @returns {Uint8Array | null} */
function read(path) {
  return lab.FS.isFile(modeOf(path)) ? lab.FS.readFile(path) : null;
}

/** @param {string} path @param {Record<string, Uint8Array>} files */
function list(path, files = {}) {
  const bytes = read(path);
  if (bytes) files[path] = bytes;
  if (!lab.FS.isDir(modeOf(path))) return files;
  for (const name of lab.FS.readdir(path)) {
    if (name !== '.' && name !== '..') list(`${path.replace(/\/$/, '')}/${name}`, files);
  }
  return files;
}

/** Emscripten's file system tells nobody of a change, so its functions that make one do. */
function watchHome() {
  for (const name of ['write', 'truncate', 'rename', 'unlink']) {
    const change = lab.FS[name];
    lab.FS[name] = (/** @type {any} */ file, /** @type {any[]} */ ...rest) => {
      const path = typeof file === 'string' ? file : (file.path ?? lab.FS.getPath(file));
      changed ||= (path.startsWith('/') ? path : `${lab.FS.cwd()}/`).startsWith(`${HOME}/`);
      return change(file, ...rest);
    };
  }
}

/** What is written there goes to the page as it is, not line by line. @param {number} descriptor @param {string} type */
function forward(descriptor, type) {
  const stream = lab.FS.getStream(descriptor);
  const decoder = new TextDecoder();
  stream.stream_ops = {
    ...stream.stream_ops,
    /** @param {unknown} _ @param {Int8Array} memory @param {number} at @param {number} count */
    write(_, memory, at, count) {
      const text = decoder.decode(memory.slice(at >>> 0, (at >>> 0) + count), { stream: true });
      if (type === 'out' && frameText !== null) frameText += text;
      else if (count) postMessage({ type, text });
      return count;
    },
  };
}

// --- the lab calls these: lab/tui/term/page/page.h ---

const worker = {
  /** @param {number} timer @param {number} everyMs */
  timer(timer, everyMs) {
    clearInterval(timers[timer]);
    if (everyMs) timers[timer] = setInterval(() => onTimer(timer), everyMs);
  },
  // Messages that wait now come before a timer that is set now.
  dropKeys() {
    clearTimeout(dropping);
    dropping = setTimeout(() => (dropping = undefined));
  },
  /** @param {string} text */
  show: (text) => postMessage({ type: 'screen', text }),
  /** @param {string} url */
  link: (url) => postMessage({ type: 'link', url }),
  /** @param {string} text */
  copy: (text) => postMessage({ type: 'copy', text }),
  /** @param {string} path */
  download(path) {
    const bytes = read(path);
    if (bytes) postMessage({ type: 'download', name: path.slice(path.lastIndexOf('/') + 1), bytes });
  },
  /** @param {boolean} unsaved */
  unsaved: (unsaved) => postMessage({ type: 'unsaved', unsaved }),
  beginState() {
    frameText = '';
    drawnAtMs = timerAtMs;
  },
  /** @param {string} json */
  state(json) {
    postMessage({ type: 'state', requests, state: { ...JSON.parse(json), text: frameText?.trim() } });
    frameText = null;
  },
  /** @param {number} status */
  exit(status) {
    if (over) return;
    over = true;
    timers.forEach((timer) => clearInterval(timer));
    if (status !== DEFECT_STATUS && status !== OUT_OF_MEMORY_STATUS) lab._fflush(0);
    tellChange();
    postMessage({ type: 'exit', status });
  },
};

/** @param {number} timer */
function onTimer(timer) {
  timerAtMs = performance.now();
  const defersDraw = isThrottled && timerAtMs - drawnAtMs < THROTTLED_GAP_MS && timerAtMs - inputAtMs > AFTER_INPUT_MS;
  enter(() => lab._page_timer(timer, defersDraw));
}

function tellChange() {
  if (changed) postMessage({ type: 'changed' });
  changed = false;
}

/** @param {unknown} error */
function fail(error) {
  postMessage({ type: 'err', text: `outage: ${error}\n` });
  worker.exit(isMemoryRefused ? OUT_OF_MEMORY_STATUS : DEFECT_STATUS);
}

/** Every call of the lab goes through here. @param {() => void} call */
function enter(call) {
  if (over) return;
  try {
    call();
  } catch (thrown) {
    // Emscripten leaves C by throwing: after the exit, and with "unwind" where loop_run begins to wait.
    if (!over && thrown !== 'unwind') fail(thrown);
  }
  tellChange();
}

/** @param {string} text @param {(at: number, count: number) => void} call gets the text in the lab's memory */
function withText(text, call) {
  const bytes = new TextEncoder().encode(`${text}\0`);
  const at = lab._malloc(bytes.length) >>> 0;
  if (!at) return;
  lab.HEAPU8.set(bytes, at);
  call(at, bytes.length - 1);
  lab._free(at);
}

/** @param {string} text */
function type(text) {
  withText(text, (at, count) => lab._page_typed(at, count, dropping !== undefined));
  inputAtMs = performance.now();
}

/** @param {string} text */
function request(text) {
  requests++;
  withText(text, lab._page_request);
}

// --- the start ---

/** @type {ReadableStreamDefaultController<Uint8Array>} */
let download;
let downloadedBytes = 0;
const packed = new ReadableStream({ start: (controller) => void (download = controller) });

/** @param {Uint8Array | undefined} piece */
function addPiece(piece) {
  if (!piece) return download.close();
  downloadedBytes += piece.length;
  postMessage({ type: 'loading', done: downloadedBytes, of: packedBytes }); // Not every host gives a Content-Length.
  download.enqueue(piece);
}

/** Emscripten hides a refused growth, after which the program may have to abort. @param {WebAssembly.Instance} instance */
function watchMemory(instance) {
  const memory = Object.values(instance.exports).find((value) => value instanceof WebAssembly.Memory);
  if (!memory) return instance;
  const grow = memory.grow.bind(memory);
  memory.grow = (pages) => {
    isMemoryRefused = true;
    const previous = grow(pages);
    isMemoryRefused = false;
    return previous;
  };
  return instance;
}

/** @param {unknown} error */
function failToStart(error) {
  isMemoryRefused ||= error instanceof RangeError;
  fail(error);
}

/** @param {Record<string, string>} env */
async function load(env) {
  const streams = await new Response(new XzReadableStream(packed)).arrayBuffer();
  const program = await WebAssembly.compile(joinStreams(new Uint8Array(streams)));
  return create({
    worker,
    thisProgram: 'outage',
    /** @param {WebAssembly.Imports} imports @param {(instance: WebAssembly.Instance) => void} done */
    instantiateWasm(imports, done) {
      WebAssembly.instantiate(program, imports).then(watchMemory).then(done, failToStart);
      return {};
    },
    preRun: [(/** @type {any} */ made) => Object.assign(made.ENV, env)],
    onExit: worker.exit,
  });
}

/** @param {Start} message */
async function start({ args = [], env = {}, rows = 0, columns = 0, files = {}, folder = HOME }) {
  lab = await load({ HOME, OUTAGE_DATA: '/usr/share/outage', LANG: 'C', ...env });
  lab.FS.mkdirTree(HOME);
  lab.FS.mkdirTree(folder);
  lab.FS.chdir(folder);
  for (const [path, bytes] of Object.entries(files)) write(path, bytes);
  watchHome();
  forward(1, 'out');
  forward(2, 'err');
  enter(() => {
    lab._page_size(rows, columns);
    lab.callMain(args);
  });
  early.splice(0).forEach(receive);
}

/** @param {Message} message */
function receive(message) {
  if (message.type === 'start') start(message).catch(failToStart);
  else if (message.type === 'program') addPiece(message.piece);
  else if (!lab) early.push(message);
  else if (message.type === 'keys') enter(() => type(message.text));
  else if (message.type === 'request') enter(() => request(message.text));
  else if (message.type === 'size') enter(() => lab._page_size(message.rows, message.columns));
  else if (message.type === 'throttle') isThrottled = message.isThrottled;
  else if (message.type === 'hangUp') enter(() => lab._page_hang_up());
  else if (message.type === 'write') write(message.path, message.bytes);
  else if (message.type === 'read') postMessage({ type: 'reply', id: message.id, bytes: read(message.path) });
  else if (message.type === 'list') postMessage({ type: 'reply', id: message.id, files: list(message.path) });
  tellChange();
}

addEventListener('message', (event) => receive(event.data));
