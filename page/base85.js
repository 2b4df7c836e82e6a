// Encodes the program and the script of outage.html. Base85 adds a quarter to its size, while Base64 would add a third.

/** None of these needs an escape in a JavaScript string or in a script element. */
const DIGITS = '()*+,-./0123456789:;=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_!abcdefghijklmnopqrstuvwxyz{|}~';
const BASE = 85;

/** Every four bytes become five digits. An xz file needs no padding, because its size is a multiple of four. @param {Uint8Array} bytes */
export function encodeBase85(bytes) {
  if (bytes.length % 4) throw new Error(`Base85 needs a multiple of 4 bytes, but got ${bytes.length}`);
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length), text = new Uint8Array(bytes.length / 4 * 5);

  for (let group = 0; group < bytes.length / 4; group++) {
    let word = words.getUint32(group * 4);
    for (let digit = 4; digit >= 0; digit--, word = Math.floor(word / BASE)) text[group * 5 + digit] = DIGITS.charCodeAt(word % BASE);
  }
  return new TextDecoder().decode(text);
}

/** @param {string} text */
export function decodeBase85(text) {
  const values = new Uint8Array(128).map((_, code) => DIGITS.indexOf(String.fromCharCode(code)));
  const words = new DataView(new ArrayBuffer(text.length / 5 * 4));

  for (let group = 0; group < text.length / 5; group++) {
    let word = 0;
    for (let digit = 0; digit < 5; digit++) word = word * BASE + values[text.charCodeAt(group * 5 + digit)];
    words.setUint32(group * 4, word);
  }
  return words.buffer;
}
