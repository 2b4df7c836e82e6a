// node page/pack.js MODULE FILE: sorts the code of a WebAssembly module into the streams of page/streams.js.
import {readFileSync, writeFileSync} from 'node:fs';
import {argv} from 'node:process';
import {ADDRESS, ADDRESSES, CODE_SECTION, CONSTANTS, deeper, join, LOCALS, NEAR, OPCODES, operands, REST, STREAMS} from './streams.js';

const module = readFileSync(argv[2]);
const streams = Array.from({length: STREAMS}, () => []);
const NOWHERE = -1;
let at = 0;

function byte(stream) {
  streams[stream]?.push(module[at]);
  return module[at++];
}

function number(stream) {
  for (let value = 0, shift = 0; ; shift += 7) {
    const part = byte(stream);
    value |= (part & 127) << shift;
    if (part < 128) return value;
  }
}

/** The first byte that the instruction at `from` has in the stream of opcodes. */
function opcodeAt(from) {
  const [opcode, first, second, third] = module.subarray(from, from + 4);
  return opcode === 0x41 && first > 127 && second > 127 && third < 128 ? ADDRESS : opcode;
}

function body(self) {
  number(NOWHERE);
  for (let count = 2 * number(LOCALS); count--;) number(LOCALS);
  for (let depth = 1; depth;) {
    const opcode = opcodeAt(at++);
    streams[OPCODES].push(opcode);
    if (opcode === ADDRESS) {
      streams[ADDRESSES].push(module[at + 2], module[at + 1], module[at]);
      at += 3;
    } else if (opcode === 0x41) {
      let end = at;
      while (module[end++] > 127);
      number(CONSTANTS + opcodeAt(end));
    } else if (opcode === 0x10) {
      const called = number(NOWHERE);
      if (Math.abs(called - self) < NEAR) streams[opcode].push(called - self + NEAR);
      else streams[opcode].push(2 * NEAR + (called >> 8), called & 255);
    } else {
      depth += deeper(opcode);
      operands(opcode, number, byte);
    }
  }
}

const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({kind}) => kind === 'function').length;
while (at < 8) byte(REST);
while (at < module.length) {
  const section = byte(REST), bytes = number(REST);
  if (section !== CODE_SECTION) {
    for (let count = bytes; count--;) byte(REST);
    continue;
  }
  const count = number(REST);
  streams[REST].push(imported);
  for (let made = 0; made < count; made++) body(imported + made);
}

const head = new DataView(new ArrayBuffer(4 + 4 * STREAMS));
[module, ...streams].forEach(({length}, place) => head.setUint32(4 * place, length));
const file = new Uint8Array(await new Blob([head, ...streams.map(stream => Uint8Array.from(stream))]).arrayBuffer());
if (!module.equals(join(file))) throw new Error(`${argv[2]} does not come back from its streams`);
writeFileSync(argv[3], file);
