// The form in which the program travels.  xz packs WebAssembly's code a tenth smaller when like stands beside like:
// all opcodes, then all locals, all offsets of a load, and so on.  page/pack.js sorts them apart; `join` undoes it.
//
// The file: the length of the module and of each stream, in 4 bytes each, then the streams.

export const CODE_SECTION = 10;

/** Streams 0 to 255 have what follows the opcode of that number. */
export const OPCODES = 256, LOCALS = 257, ALIGNMENTS = 258, ADDRESSES = 259, REST = 260;
/** Small numbers of i32.const, by the opcode that follows. */
export const CONSTANTS = 261;
export const STREAMS = CONSTANTS + 256;

/** An opcode that WebAssembly leaves free stands for an i32.const of three bytes. */
export const ADDRESS = 0xc5;
/** A call of a function at most this far from the caller takes one byte, any other takes two. */
export const NEAR = 32;

/**
 * Copies what follows an opcode, but for i32.const and call.
 * @param {number} opcode
 * @param {(stream: number) => number} number copies a LEB128 and gives its value
 * @param {(stream: number) => number} byte
 */
export function operands(opcode, number, byte) {
  if (opcode >= 0x45 && opcode <= 0xc4) return; // arithmetic
  if (opcode >= 0x28 && opcode <= 0x3e) { // loads and stores
    number(ALIGNMENTS);
    number(opcode);
  } else if ((opcode >= 0x20 && opcode <= 0x24) || (opcode >= 0x3f && opcode <= 0x42) || (opcode >= 2 && opcode <= 4) ||
    opcode === 0x0c || opcode === 0x0d) {
    number(opcode);
  } else if (opcode === 0x0e) { // br_table
    for (let count = number(opcode) + 1; count--;) number(opcode);
  } else if (opcode === 0x11) { // call_indirect
    number(opcode);
    number(opcode);
  } else if (opcode === 0x43 || opcode === 0x44) { // f32.const, f64.const
    for (let count = opcode === 0x43 ? 4 : 8; count--;) byte(opcode);
  } else if (opcode === 0xfc) { // conversions, memory.init, data.drop, memory.copy, memory.fill
    for (let count = [2, 1, 2, 1][number(opcode) - 8] ?? 0; count--;) number(opcode);
  } else if (![0, 1, 5, 0x0b, 0x0f, 0x1a, 0x1b].includes(opcode)) {
    throw new Error(`unknown opcode ${opcode}`);
  }
}

/** How an opcode changes the depth of blocks. @param {number} opcode */
export const deeper = opcode => (opcode >= 2 && opcode <= 4 ? 1 : opcode === 0x0b ? -1 : 0);

/** @param {number} value @returns {number[]} */
function leb(value) {
  return value < 128 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)];
}

/** Where each stream begins in the file. @param {DataView} head */
function starts(head) {
  const found = new Uint32Array(STREAMS);
  found[0] = 4 + 4 * STREAMS;
  for (let stream = 1; stream < STREAMS; stream++) found[stream] = found[stream - 1] + head.getUint32(4 * stream);
  return found;
}

/** Puts its size in front of a function's code, and gives the new end. @param {Uint8Array} module @param {number} start @param {number} end */
function sized(module, start, end) {
  const size = leb(end - start);
  module.copyWithin(start + size.length, start, end);
  module.set(size, start);
  return end + size.length;
}

/** The module again, byte for byte. @param {Uint8Array} file */
export function join(file) {
  const head = new DataView(file.buffer, file.byteOffset);
  const module = new Uint8Array(head.getUint32(0)), next = starts(head);
  let to = 0;
  const take = (/** @type {number} */ stream) => file[next[stream]++];
  const byte = (/** @type {number} */ stream) => (module[to++] = file[next[stream]++]);
  const number = (/** @type {number} */ stream) => {
    for (let value = 0, shift = 0; ; shift += 7) {
      const part = byte(stream);
      value |= (part & 127) << shift;
      if (part < 128) return value;
    }
  };
  const copy = (/** @type {number} */ bytes) => {
    module.set(file.subarray(next[REST], (next[REST] += bytes)), to);
    to += bytes;
  };
  /** @param {number} self the number of this function */
  const body = self => {
    const start = to;
    for (let count = 2 * number(LOCALS); count--;) number(LOCALS);
    for (let depth = 1; depth;) {
      const opcode = byte(OPCODES);
      if (opcode === ADDRESS) {
        module[to - 1] = 0x41;
        for (let at = 3; at--;) module[to + at] = take(ADDRESSES);
        to += 3;
      } else if (opcode === 0x41) {
        number(CONSTANTS + file[next[OPCODES]]);
      } else if (opcode === 0x10) {
        const first = take(opcode);
        let called = first < 2 * NEAR ? self + first - NEAR : ((first - 2 * NEAR) << 8) | take(opcode);
        for (; called > 127; called >>= 7) module[to++] = called | 128;
        module[to++] = called;
      } else {
        depth += deeper(opcode);
        operands(opcode, number, byte);
      }
    }
    to = sized(module, start, to);
  };
  copy(8);
  while (to < module.length) {
    const section = byte(REST), bytes = number(REST);
    if (section !== CODE_SECTION) copy(bytes);
    else for (let count = number(REST), self = take(REST); count--;) body(self++);
  }
  return module;
}
