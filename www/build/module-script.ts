// Writes the WebAssembly module as a script for the hosted page, which has one character for each byte.
//
// A script is UTF-8, and Brotli predicts it as text: from whether the last characters were spaces, digits, letters or
// certain punctuation. To that model, the low bytes of WebAssembly all look alike. So the code's most frequent
// bytes are written as characters that it tells apart, and the data, which is mostly text, as it is. That saves 35 KB.

const CODE_SECTION = 10;
const HEADER_LENGTH = 8;

/** The most frequent opcodes and operands, such as `local.get`, `i32.const` and `call`. */
const FREQUENT_BYTES = [
  0x20, 0x41, 0x10, 0x28, 0x36, 0x6a, 0x21, 0x22, 0x0d, 0x0b, 0x02, 0x37, 0x29, 0x00, 0x03,
];
const DISTINCT_CHARACTERS = [...' "%(),.=0Aa!B\tb'].map((character) => character.charCodeAt(0));

const ESCAPES: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "'": "\\'", "\\": "\\\\" };
const BYTES = Array.from({ length: 256 }, (_, byte) => byte);

/** A script whose default export is the module's bytes. */
export function moduleScript(module: Buffer): string {
  const codeEnd = endOfCode(module);
  const characterOf = characterTable(module.subarray(0, codeEnd));
  const written = module.map((byte, index) => (index < codeEnd ? (characterOf[byte] ?? 0) : byte));
  const byteOf = BYTES.map((character) => characterOf.indexOf(character));

  return `function decode(text, byteOf) {
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < ${codeEnd}; index++) bytes[index] = byteOf[text.charCodeAt(index)];
  for (let index = ${codeEnd}; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return bytes;
}
export default decode(${literal(Buffer.from(written))}, [${byteOf}]);
`;
}

/** For each byte, its character. A more frequent byte gets a character that is printable, or at least short. */
function characterTable(code: Buffer): number[] {
  const counts = BYTES.map(() => 0);
  for (const byte of code) counts[byte] = (counts[byte] ?? 0) + 1;
  const byFrequency = [...BYTES].sort((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0));
  const bytes = [...new Set([...FREQUENT_BYTES, ...byFrequency])];

  const short = BYTES.filter((each) => each < 0x80 && !(String.fromCharCode(each) in ESCAPES));
  const printable = short.filter((each) => each > 0x20);
  const characters = [...new Set([...DISTINCT_CHARACTERS, ...printable, ...short, ...BYTES])];
  return BYTES.map((byte) => characters[bytes.indexOf(byte)] ?? 0);
}

const literal = (bytes: Buffer): string =>
  `'${bytes.toString("latin1").replace(/['\\\n\r]/g, (character) => ESCAPES[character] ?? "")}'`;

function endOfCode(module: Buffer): number {
  let offset = HEADER_LENGTH;
  const readNumber = (): number => {
    const byte = module.readUInt8(offset++);
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  };

  for (;;) {
    const [section, length] = [readNumber(), readNumber()];
    offset += length;
    if (section === CODE_SECTION) return offset;
  }
}
