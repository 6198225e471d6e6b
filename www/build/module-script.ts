// Writes the WebAssembly module as a script for the hosted page, which has one character for each byte.
//
// A script is UTF-8, and Brotli predicts it as text: from whether the last characters were spaces, digits, letters or
// certain punctuation. To that model, the low bytes of WebAssembly all look alike. So the code's most frequent
// bytes are written as characters that it tells apart, and the data, which is mostly text, as it is. That saves about 2% of the download.

const CODE_SECTION = 10;
const HEADER_LENGTH = 8;

/** The frequent bytes, by the characters that they get. Brotli treats the characters of one group alike. */
const GROUPS: readonly (readonly [characters: string, ...bytes: number[]])[] = [
  [" ", 0x20], // local.get
  [",:", 0x21, 0x22], // local.set, local.tee
  ["a", 0x41], // i32.const
  ["=", 0x6a], // i32.add
  ["(<[{", 0x28, 0x29, 0x2d, 0x2f], // loads
  [")>]}", 0x36, 0x37, 0x3a, 0x3b], // stores
  ["0", 0x10], // call
  ["%", 0x0d], // br_if
  ['"', 0x0b], // end
  [".", 0x40], // an empty block type
  ["\t", 0x02], // block, and the usual alignment
  ["AE", 0x00, 0x03],
];

/** The characters for the next most frequent bytes. */
const SPARE = `BCDFGHJKLMNPQRSTVWXYZ${String.fromCharCode(...Array(32).keys())}!#$&*+-/?@^_\`|~bcdfghjklmnpqrstvwxyz`;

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

/** For each byte, its character. A frequent byte gets one that takes a single byte in the script. */
function characterTable(code: Buffer): number[] {
  const counts = BYTES.map(() => 0);
  for (const byte of code) counts[byte] = (counts[byte] ?? 0) + 1;
  const byFrequency = [...BYTES].sort((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0));
  const bytes = [...new Set([...GROUPS.flatMap(([, ...grouped]) => grouped), ...byFrequency])];

  const preferred = [...Buffer.from(GROUPS.map(([characters]) => characters).join("") + SPARE)];
  const isShort = (each: number) => each < 0x80 && !(String.fromCharCode(each) in ESCAPES);
  const characters = [...new Set([...[...preferred, ...BYTES].filter(isShort), ...BYTES])];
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
