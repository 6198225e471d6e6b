// @ts-check
// Starts an unconfigured provider and finds the schemas of its resource types in its heap.
// A structure counts only if its names and flags match `terraform providers schema -json`.

import { isDeepStrictEqual } from "node:util";
import { isFrameworkSchema, readFrameworkObject } from "./framework.mjs";
import { attempt, GoMemory, readSymbols } from "./go-memory.mjs";
import { startPlugin } from "./plugin.mjs";
import { INJECTED, matchesSchema } from "./schema.mjs";
import { sdkReader } from "./sdk.mjs";

/**
 * @typedef {import("./schema.mjs").Behaviors} Behaviors
 * @typedef {Map<string, import("./schema.mjs").Schema>} Schemas
 * @typedef {{ sdk: boolean, behaviors: Behaviors }} Inspected
 * @typedef {NonNullable<ReturnType<typeof sdkReader>>} SdkReader
 */

/**
 * Finds the map slots whose key is a type name and whose value is an SDK resource or a framework schema.
 *
 * @param {GoMemory} memory
 * @param {Schemas} schemas
 * @param {SdkReader | undefined} sdk
 * @returns {Generator<[string, Inspected]>}
 */
function* findByName(memory, schemas, sdk) {
  const lengths = new Set([...schemas.keys()].map(({ length }) => length));
  const slots = memory.scanHeap(
    (halves, at) => halves[at + 3] === 0 && halves[at + 4] !== 0 && lengths.has(halves[at + 2] ?? 0),
  );
  for (const slot of slots) {
    const type = attempt(() => memory.string(slot));
    if (type === undefined || !schemas.has(type)) continue;
    const value = memory.word(slot + 16);
    if (memory.isReadOnlyData(value)) {
      const schema = attempt(() => memory.interfaceValue(slot + 16));
      const behaviors = schema && attempt(() => isFrameworkSchema(schema) && readFrameworkObject(schema));
      if (behaviors) yield [type, { sdk: false, behaviors }];
    } else {
      const behaviors = attempt(() => sdk?.readResource(value));
      if (behaviors) yield [type, { sdk: true, behaviors }];
    }
  }
}

/** @param {Iterable<string>} names */
const signatureOf = (names) =>
  [...names]
    .filter((name) => !INJECTED.has(name))
    .sort()
    .join();

/**
 * The addresses that look like the header of a map with up to 1024 entries: a count, a seed and a directory.
 *
 * @param {GoMemory} memory
 */
const findMaps = (memory) =>
  memory.scanHeap((halves, at) => {
    const count = halves[at] ?? 0;
    if (at % 4 !== 0 || count === 0 || count > 1024 || halves[at + 1] !== 0) return false;
    return halves[at + 3] !== 0 && halves[at + 5] !== 0 && (halves[at + 6] ?? 0) <= 1 && halves[at + 7] === 0;
  });

/**
 * An SDK schema that is built on demand has no name beside it, so it is recognized by its keys.
 *
 * @param {GoMemory} memory
 * @param {Schemas} schemas
 * @param {SdkReader} sdk
 * @param {Set<number>} olderMaps
 * @returns {Generator<[string, Inspected]>}
 */
function* findByKeys(memory, schemas, sdk, olderMaps) {
  /** @type {Map<string, string[]>} */
  const types = new Map();
  for (const [type, schema] of schemas) {
    const signature = signatureOf(schema.keys());
    types.set(signature, [...(types.get(signature) ?? []), type]);
  }
  const sizes = new Set([...schemas.values()].flatMap(({ size }) => [size, size - 1, size - 2, size - 3]));
  for (const map of findMaps(memory)) {
    if (olderMaps.has(map) || !sizes.has(memory.word(map))) continue;
    const names = attempt(() => memory.mapEntries(map, 8).map(([name]) => name));
    for (const type of (names && types.get(signatureOf(names))) ?? []) {
      const behaviors = attempt(() => sdk.readSchemaMap(map));
      if (behaviors) yield [type, { sdk: true, behaviors }];
    }
  }
}

/**
 * Keeps the types whose matching candidates all agree.
 *
 * @param {Iterable<[string, Inspected]>} candidates
 * @param {Schemas} schemas
 */
function unanimous(candidates, schemas) {
  /** @type {Map<string, Inspected>} */
  const found = new Map();
  const disputed = new Set();
  for (const [type, candidate] of candidates) {
    if (!matchesSchema(schemas.get(type) ?? new Map(), candidate.behaviors)) continue;
    if (!found.has(type)) found.set(type, candidate);
    else if (!isDeepStrictEqual(found.get(type), candidate)) disputed.add(type);
  }
  return new Map([...found].filter(([type]) => !disputed.has(type)));
}

/**
 * @param {string} binary
 * @param {Schemas} schemas
 * @returns {Promise<Map<string, Inspected>>}
 */
export async function inspect(binary, schemas) {
  const symbols = readSymbols(binary);
  // Without garbage collection, schemas that are built on demand stay in the heap.
  const plugin = await startPlugin(binary, { GOGC: "off" });
  /**
   * @template T
   * @param {(memory: GoMemory) => T} read
   */
  function whileStopped(read) {
    process.kill(plugin.pid, "SIGSTOP");
    const memory = new GoMemory(plugin.pid, symbols);
    const result = read(memory);
    memory.close();
    process.kill(plugin.pid, "SIGCONT");
    return result;
  }
  try {
    // The first call builds every schema, including those of data sources and of state upgraders.
    await plugin.validate("none", {});
    const olderMaps = whileStopped((memory) => new Set(findMaps(memory)));
    // A malformed configuration makes the provider build the type's schema, and fails before other code runs.
    for (const type of schemas.keys()) await plugin.validate(type, 0);
    return whileStopped((memory) => {
      const sdk = sdkReader(memory);
      const named = unanimous(findByName(memory, schemas, sdk), schemas);
      const rest = new Map([...schemas].filter(([type]) => !named.has(type)));
      if (!sdk || rest.size === 0) return named;
      return new Map([...named, ...unanimous(findByKeys(memory, rest, sdk, olderMaps), rest)]);
    });
  } finally {
    await plugin.stop();
  }
}
