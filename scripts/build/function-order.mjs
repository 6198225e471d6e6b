// @ts-check
// Orders the functions of a WebAssembly module so that similar ones are adjacent, because gzip finds repetition only within 32 KB.

const CUSTOM_SECTION = 0;
const CODE_SECTION = 10;
const FUNCTION_NAMES = 1;
const HEADER_LENGTH = 8;

/** Similarity is the share of common byte sequences of this length. */
const SHINGLE_LENGTH = 6;
/** A sequence that more functions have says little about any of them. */
const MAX_OWNERS = 400;
/** The distance in bytes at which a placed function counts half as much. */
const HALF_LIFE = 10_000;

/**
 * Names each function by its new position, for `wasm-opt --reorder-functions-by-name`. The module must have no names yet.
 * @param {Buffer<ArrayBuffer>} module
 * @returns {Buffer}
 */
export function withOrderedNames(module) {
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(
    ({ kind }) => kind === "function",
  );
  const names = positionsOf(functionBodies(module)).map((position, index) => [
    ...leb128(imported.length + index),
    ...sized([...Buffer.from(String(position).padStart(6, "0"))]),
  ]);
  const section = [
    ...sized([...Buffer.from("name")]),
    FUNCTION_NAMES,
    ...sized([...leb128(names.length), ...names.flat()]),
  ];
  return Buffer.concat([module, Buffer.from([CUSTOM_SECTION, ...sized(section)])]);
}

/**
 * Greedily appends the function that is most similar to the latest ones. Quadratic in the number of functions.
 * @param {Buffer[]} bodies
 * @returns {number[]} The position of each function.
 */
function positionsOf(bodies) {
  const functions = bodies.map((body) => ({
    size: body.length,
    shingles: shinglesOf(body),
    score: 0,
    position: 0,
  }));
  /** @type {Map<number, typeof functions>} */
  const owners = new Map();
  for (const each of functions) {
    for (const shingle of each.shingles) {
      if (!owners.has(shingle)) owners.set(shingle, []);
      owners.get(shingle)?.push(each);
    }
  }
  let remaining = functions;
  while (remaining.length > 0) {
    const next = remaining.reduce((best, each) => (each.score > best.score ? each : best));
    next.position = functions.length - remaining.length;
    remaining = remaining.filter((each) => each !== next);
    const decay = 0.5 ** (next.size / HALF_LIFE);
    for (const each of remaining) each.score *= decay;
    for (const shingle of next.shingles) {
      const sharing = owners.get(shingle) ?? [];
      if (sharing.length > MAX_OWNERS) continue;
      for (const each of sharing) each.score += 1 / (sharing.length * each.size);
    }
  }
  return functions.map(({ position }) => position);
}

/**
 * @param {Buffer} body
 * @returns {Set<number>}
 */
function shinglesOf(body) {
  const length = Math.max(0, body.length - SHINGLE_LENGTH + 1);
  return new Set(Array.from({ length }, (_, start) => body.readUIntLE(start, SHINGLE_LENGTH)));
}

/**
 * @param {Buffer} module A valid module.
 * @returns {Buffer[]}
 */
function functionBodies(module) {
  let offset = HEADER_LENGTH;
  /** @returns {number} */
  const readNumber = () => {
    const byte = module.readUInt8(offset++);
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  };
  const readSized = () => {
    const size = readNumber();
    offset += size;
    return module.subarray(offset - size, offset);
  };
  while (readNumber() !== CODE_SECTION) readSized();
  const [, count] = [readNumber(), readNumber()];
  return Array.from({ length: count }, readSized);
}

/** @type {(value: number) => number[]} */
const leb128 = (value) => (value < 128 ? [value] : [(value % 128) + 128, ...leb128(value >>> 7)]);

/** @type {(bytes: number[]) => number[]} */
const sized = (bytes) => [...leb128(bytes.length), ...bytes];
