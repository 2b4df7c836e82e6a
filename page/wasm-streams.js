// Sorts the bytes of a WebAssembly module into streams of one kind each, such as opcodes or local variables, and back.
// Similar bytes are then adjacent, so xz compresses the code about 8% better.
// Constants, labels and call targets repeat together with their opcodes, so they stay in that stream.

const [OTHER, OPCODE, LOCALS, VARIABLE, ALIGNMENT, OFFSET] = Array(6).keys();
const STREAMS = OFFSET + 1, HEADER_BYTES = 4 * STREAMS + 4, CODE_SECTION = 10;

/** The streams of each opcode's immediate operands, which are all LEB128 numbers. @type {number[][]} */
const OPERANDS = Array(256).fill([])
  .fill([OPCODE], 0x02, 0x05) // block, loop, if
  .fill([OPCODE], 0x0c, 0x0e) // br, br_if
  .fill([OPCODE], 0x10, 0x11) // call
  .fill([OPCODE, OPCODE], 0x11, 0x12) // call_indirect
  .fill([VARIABLE], 0x20, 0x23) // local.*
  .fill([OPCODE], 0x23, 0x25) // global.*
  .fill([ALIGNMENT, OFFSET], 0x28, 0x3f) // loads and stores
  .fill([OPCODE], 0x41, 0x43); // i32.const, i64.const

/**
 * Visits a module's bytes in order. Both directions use this walk, and split-program.js checks that they agree.
 * @param {() => boolean} hasMore
 * @param {(stream: number) => number} move Copies the next byte from or to a stream, and returns it.
 * @param {(moveBody: () => void) => void} moveFunction Drops or restores a function's size, which follows from its body.
 */
function walk(hasMore, move, moveFunction) {
  const byte = (/** @type {number} */ stream) => {
    if (!hasMore()) throw new RangeError('The program is truncated.');
    return move(stream);
  };
  const number = (/** @type {number} */ stream) => {
    for (let value = 0, factor = 1; ; factor *= 128) {
      const next = byte(stream);
      value += (next & 127) * factor;
      if (next < 128) return value;
    }
  };
  const copy = (/** @type {number} */ count) => {
    for (; count > 0; count--) byte(OTHER);
  };
  const body = () => {
    for (let count = 2 * number(LOCALS); count > 0; count--) number(LOCALS);
    for (let depth = 1; depth > 0;) {
      const opcode = byte(OPCODE);
      if (opcode >= 0x02 && opcode <= 0x04) depth++; // block, loop, if
      if (opcode === 0x0b) depth--; // end
      for (const stream of OPERANDS[opcode]) number(stream);
      if (opcode === 0x0e) for (let count = number(OPCODE); count >= 0; count--) number(OPCODE); // br_table
      if (opcode === 0x43 || opcode === 0x44) copy(opcode === 0x43 ? 4 : 8); // f32.const, f64.const
      if (opcode === 0xfc) for (let count = {10: 2, 11: 1}[number(OPCODE)] ?? 0; count > 0; count--) byte(OPCODE); // memory.copy, memory.fill
    }
  };
  copy(8);
  while (hasMore()) {
    const section = byte(OTHER), size = number(OTHER);
    if (section !== CODE_SECTION) copy(size);
    else for (let count = number(OTHER); count > 0; count--) moveFunction(body);
  }
}

/** Returns the length of each stream and of the module in four bytes, and then the streams. @param {Uint8Array} module */
export function splitStreams(module) {
  const streams = Array.from({length: STREAMS}, () => /** @type {number[]} */ ([]));
  let read = 0, written = HEADER_BYTES;
  walk(() => read < module.length, stream => {
    streams[stream].push(module[read]);
    return module[read++];
  }, moveBody => {
    while (module[read] >= 128) read++;
    read++;
    moveBody();
  });
  const packed = new Uint8Array(HEADER_BYTES + module.length);
  streams.forEach((stream, index) => {
    new DataView(packed.buffer).setUint32(4 * index, stream.length);
    packed.set(stream, written);
    written += stream.length;
  });
  new DataView(packed.buffer).setUint32(4 * STREAMS, module.length);
  return packed.subarray(0, written);
}

/** Restores the module. @param {Uint8Array} packed */
export function joinStreams(packed) {
  const header = new DataView(packed.buffer, packed.byteOffset), module = new Uint8Array(header.getUint32(4 * STREAMS));
  const cursors = [HEADER_BYTES];
  for (let index = 0; index < STREAMS; index++) cursors.push(cursors[index] + header.getUint32(4 * index));
  let written = 0;
  walk(() => written < module.length, stream => (module[written++] = packed[cursors[stream]++]), moveBody => {
    const start = written, size = [];
    moveBody();
    for (let rest = written - start; rest > 0; rest >>= 7) size.push(rest < 128 ? rest : (rest & 127) | 128);
    module.copyWithin(start + size.length, start, written).set(size, start);
    written += size.length;
  });
  return module;
}
