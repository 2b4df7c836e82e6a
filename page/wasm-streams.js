// Sorts the bytes of a WebAssembly module into streams of one kind each, such as opcodes or local variables, and back.
// Similar bytes are then adjacent, so xz compresses the code about 7% better.
// Constants, labels and call targets repeat together with their opcodes, so they stay in that stream.

const [OTHER, OPCODE, SIZE, LOCALS, VARIABLE, ALIGNMENT, OFFSET] = Array(7).keys();
const STREAMS = OFFSET + 1, HEADER_BYTES = 4 * STREAMS, CODE_SECTION = 10;

/** The streams of each opcode's immediate operands, which are all LEB128 numbers. @type {number[][]} */
const OPERANDS = Array(256).fill([])
  .fill([OPCODE], 0x02, 0x05) // block, loop, if
  .fill([OPCODE], 0x0c, 0x0e) // br, br_if
  .fill([OPCODE], 0x10, 0x11) // call
  .fill([OPCODE, OPCODE], 0x11, 0x12) // call_indirect
  .fill([VARIABLE], 0x20, 0x25) // local.*, global.*
  .fill([ALIGNMENT, OFFSET], 0x28, 0x3f) // loads and stores
  .fill([OPCODE], 0x41, 0x43); // i32.const, i64.const

/**
 * Visits a module's bytes in order. Both directions use this walk, so an opcode that it does not know costs only compression.
 * @param {number} length @param {(stream: number) => number} move Copies the next byte from or to a stream, and returns it.
 */
function walk(length, move) {
  let position = 0;
  const byte = (/** @type {number} */ stream) => (position < length ? (position++, move(stream)) : 0);
  const number = (/** @type {number} */ stream) => {
    for (let value = 0, factor = 1; ; factor *= 128) {
      const next = byte(stream);
      value += (next & 127) * factor;
      if (next < 128) return value;
    }
  };
  const copy = (/** @type {number} */ count) => {
    for (const end = Math.min(length, position + count); position < end;) byte(OTHER);
  };
  const body = () => {
    const size = number(SIZE), end = Math.min(length, position + size);
    for (let count = 2 * number(LOCALS); count > 0 && position < end; count--) number(LOCALS);
    while (position < end) {
      const opcode = byte(OPCODE);
      for (const stream of OPERANDS[opcode]) number(stream);
      if (opcode === 0x0e) for (let count = number(OPCODE); count >= 0 && position < end; count--) number(OPCODE); // br_table
      if (opcode === 0x43 || opcode === 0x44) copy(opcode === 0x43 ? 4 : 8); // f32.const, f64.const
      if (opcode === 0xfc) for (let count = {10: 2, 11: 1}[number(OPCODE)] ?? 0; count > 0; count--) byte(OPCODE); // memory.copy, memory.fill
    }
  };
  copy(8);
  while (position < length) {
    const section = byte(OTHER), size = number(OTHER);
    if (section !== CODE_SECTION) copy(size);
    else for (let count = number(OTHER); count > 0 && position < length; count--) body();
  }
}

/** Returns the length of each stream in four bytes, and then the streams. @param {Uint8Array} module */
export function splitStreams(module) {
  const streams = Array.from({length: STREAMS}, () => /** @type {number[]} */ ([]));
  let read = 0, written = HEADER_BYTES;
  walk(module.length, stream => {
    streams[stream].push(module[read]);
    return module[read++];
  });
  const packed = new Uint8Array(HEADER_BYTES + module.length);
  streams.forEach((stream, index) => {
    new DataView(packed.buffer).setUint32(4 * index, stream.length);
    packed.set(stream, written);
    written += stream.length;
  });
  return packed;
}

/** Restores the module. @param {Uint8Array} packed */
export function joinStreams(packed) {
  const header = new DataView(packed.buffer, packed.byteOffset), module = new Uint8Array(packed.length - HEADER_BYTES);
  const cursors = [HEADER_BYTES];
  for (let index = 0; index < STREAMS; index++) cursors.push(cursors[index] + header.getUint32(4 * index));
  let written = 0;
  walk(module.length, stream => (module[written++] = packed[cursors[stream]++]));
  return module;
}
