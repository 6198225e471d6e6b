// @ts-check
// Reads Go values from the memory of a stopped child process, using the binary's reflection data and symbols.
// The offsets here describe the runtime of Go 1.24 and 1.25 on x86-64 (package internal/abi).

import { execFileSync } from "node:child_process";
import { closeSync, openSync, readFileSync, readSync, realpathSync } from "node:fs";

const PAGE_SIZE = 4096;
const CHUNK_SIZE = 2 ** 26;
/** Chunks overlap, so that a scan sees a record that crosses their boundary. */
const CHUNK_OVERLAP = 64;

const KIND = { bool: 1, int: 2, int32: 5, int64: 6, float64: 14, pointer: 22, string: 24, struct: 25 };
const TYPE = { kind: 23, name: 40, element: 48, fields: 56, fieldCount: 64 };
const FIELD = { size: 24, type: 8, offset: 16 };
const MAP = { directory: 16, directorySize: 24, groups: 16, groupMask: 24, slots: 8, emptySlot: 128 };
const MAP_LIMITS = { entries: 5000, tables: 64, groups: 128 };
const MAX_STRING_SIZE = 2 ** 16;

/** An address does not hold the expected kind of value. Heap scans meet this all the time. */
export class BadRead extends Error {}

/**
 * @template T
 * @param {() => T} read
 */
export function attempt(read) {
  try {
    return read();
  } catch (error) {
    if (error instanceof BadRead) return undefined;
    throw error;
  }
}

/**
 * @template T
 * @param {(address: number) => T} compute
 * @returns {(address: number) => T}
 */
export function memoize(compute) {
  /** @type {Map<number, T>} */
  const cache = new Map();
  return (address) => {
    if (!cache.has(address)) cache.set(address, compute(address));
    return /** @type {T} */ (cache.get(address));
  };
}

/**
 * @param {Buffer} bytes
 * @param {number} offset
 */
const wordIn = (bytes, offset) => bytes.readUInt32LE(offset) + bytes.readUInt32LE(offset + 4) * 2 ** 32;

/** @param {number} pid */
function readMappings(pid) {
  const lines = readFileSync(`/proc/${pid}/maps`, "utf8").trim().split("\n");
  return lines.map((line) => {
    const [, from = "", to = "", mode, file = ""] = line.match(/^(\w+)-(\w+) (\S+) \S+ \S+ \S+ *(.*)/) ?? [];
    return { from: Number.parseInt(from, 16), to: Number.parseInt(to, 16), mode, file };
  });
}

/** @param {string} binary */
export function readSymbols(binary) {
  const listing = execFileSync("nm", ["-p", "--defined-only", binary], {
    maxBuffer: 2 ** 31,
    stdio: ["ignore", "pipe", "ignore"],
  });
  // Each line is a 16-digit address, a one-letter type and a name.
  /** @param {number} line */
  const addressAt = (line) => Number.parseInt(listing.toString("latin1", line, line + 16), 16);
  /** @type {Map<number, number>} */
  const lines = new Map();
  for (let line = 0; line < listing.length; line = listing.indexOf(10, line) + 1)
    lines.set(addressAt(line), line);
  return {
    file: realpathSync(binary),
    /** @param {number} address */
    nameOf(address) {
      const line = lines.get(address);
      if (line === undefined) throw new BadRead();
      return listing.toString("utf8", line + 19, listing.indexOf(10, line));
    },
    /** @param {string} name */
    addressOf(name) {
      const found = listing.indexOf(` ${name}\n`);
      if (found < 0) throw new Error(`${binary} has no symbol ${name}. Is it stripped?`);
      return addressAt(found - 18);
    },
  };
}

export class GoMemory {
  #file;
  #heap;
  #symbols;
  #slide;
  #types;

  /**
   * @param {number} pid
   * @param {ReturnType<typeof readSymbols>} symbols
   */
  constructor(pid, symbols) {
    const mappings = readMappings(pid);
    this.#file = openSync(`/proc/${pid}/mem`, "r");
    this.#heap = mappings.filter(({ mode, file }) => mode === "rw-p" && /^$|^\[anon/.test(file));
    this.#symbols = symbols;
    const base = mappings.find(({ file }) => file === symbols.file)?.from ?? 0;
    this.#slide = base - this.#linkAddress(base);
    this.#types = {
      from: this.#symbols.addressOf("runtime.types") + this.#slide,
      to: this.#symbols.addressOf("runtime.etypes") + this.#slide,
    };
  }

  close() {
    closeSync(this.#file);
  }

  /**
   * The address of the first loadable segment in the ELF header at `base`.
   *
   * @param {number} base
   */
  #linkAddress(base) {
    let header = base + this.word(base + 32);
    while (this.bytes(header, 4).readUInt32LE() !== 1) header += 56;
    return this.word(header + 16);
  }

  /**
   * @param {number} address
   * @param {number} size
   */
  #read(address, size) {
    const bytes = Buffer.allocUnsafeSlow(size);
    try {
      if (readSync(this.#file, bytes, 0, size, address) === size) return bytes;
    } catch {
      // The address is not mapped.
    }
    throw new BadRead();
  }

  #page = memoize((index) => this.#read(index * PAGE_SIZE, PAGE_SIZE));

  /**
   * @param {number} address
   * @param {number} size
   */
  bytes(address, size) {
    const offset = address % PAGE_SIZE;
    if (offset + size > PAGE_SIZE) return this.#read(address, size);
    return this.#page(Math.floor(address / PAGE_SIZE)).subarray(offset, offset + size);
  }

  /** @param {number} address */
  word(address) {
    if (address % 8 !== 0) throw new BadRead();
    return wordIn(this.#page(Math.floor(address / PAGE_SIZE)), address % PAGE_SIZE);
  }

  /** @param {number} address */
  byte(address) {
    return this.#page(Math.floor(address / PAGE_SIZE)).readUInt8(address % PAGE_SIZE);
  }

  /** @param {number} address */
  string(address) {
    const size = this.word(address + 8);
    if (size > MAX_STRING_SIZE) throw new BadRead();
    return size === 0 ? "" : this.bytes(this.word(address), size).toString();
  }

  /**
   * Type descriptors, itabs and string constants are read-only data.
   *
   * @param {number} address
   */
  isReadOnlyData(address) {
    return address >= this.#types.from && address < this.#types.to;
  }

  /** @param {number} type */
  #kind(type) {
    return this.byte(type + TYPE.kind) & 31;
  }

  /** @param {number} address */
  #name(address) {
    return this.bytes(address + 2, this.byte(address + 1) & 127).toString();
  }

  /** Such as `schema.Resource`, for both the type and a pointer to it. */
  typeName = memoize((type) => {
    const offset = this.bytes(type + TYPE.name, 4).readUInt32LE();
    return this.#name(this.#types.from + offset).replace(/^\*/, "");
  });

  /** The name of the function behind a `func` value, without its import path. */
  functionName = memoize((closure) =>
    this.#symbols.nameOf(this.word(closure) - this.#slide).replace(/^[^[]*\//, ""),
  );

  /** Empty unless the type is a struct. */
  fields = memoize((type) => {
    /** @type {Map<string, { type: number, offset: number }>} */
    const fields = new Map();
    if (!this.isReadOnlyData(type) || this.#kind(type) !== KIND.struct) return fields;
    for (let index = 0; index < this.byte(type + TYPE.fieldCount); index++) {
      const field = this.word(type + TYPE.fields) + index * FIELD.size;
      const layout = { type: this.word(field + FIELD.type), offset: this.word(field + FIELD.offset) };
      fields.set(this.#name(this.word(field)), layout);
    }
    return fields;
  });

  /**
   * Finds the descriptor of the struct type that has this name and field.
   *
   * @param {string} name
   * @param {string} field
   */
  findStruct(name, field) {
    for (let type = this.#types.from; type + TYPE.fieldCount < this.#types.to; type += 8) {
      if (this.#kind(type) !== KIND.struct) continue;
      if (attempt(() => this.typeName(type) === name && this.fields(type).has(field))) return type;
    }
    return undefined;
  }

  /**
   * The value in an interface, following one pointer.
   *
   * @param {number} type
   * @param {number} data
   */
  unbox(type, data) {
    return new GoValue(this, this.#kind(type) === KIND.pointer ? this.word(type + TYPE.element) : type, data);
  }

  /**
   * The value of the non-empty interface at `address`.
   *
   * @param {number} address
   */
  interfaceValue(address) {
    return this.unbox(this.word(this.word(address) + 8), this.word(address + 8));
  }

  /** @param {GoValue} value */
  scalar({ type, address }) {
    const kind = this.#kind(type);
    if (kind === KIND.bool) return this.byte(address) === 1;
    if (kind === KIND.string) return this.string(address);
    if (kind === KIND.float64) return this.bytes(address, 8).readDoubleLE();
    if (kind === KIND.int32) return this.bytes(address, 4).readInt32LE();
    if (kind !== KIND.int && kind !== KIND.int64) return undefined;
    const integer = Number(this.bytes(address, 8).readBigInt64LE());
    return Number.isSafeInteger(integer) ? integer : undefined;
  }

  /**
   * The keys of a Swiss map with string keys, sorted, each with the address of its value.
   *
   * @param {number} map
   * @param {number} valueSize
   */
  mapEntries(map, valueSize) {
    /** @type {[string, number][]} */
    const entries = [];
    if (map === 0) return entries;
    const size = this.word(map);
    if (size > MAP_LIMITS.entries) throw new BadRead();
    const slotSize = 16 + valueSize;
    for (const group of size === 0 ? [] : this.#mapGroups(map, 8 + MAP.slots * slotSize)) {
      for (let index = 0; index < MAP.slots; index++) {
        const slot = group + 8 + index * slotSize;
        if (this.byte(group + index) < MAP.emptySlot) entries.push([this.string(slot), slot + 16]);
      }
    }
    if (entries.length !== size) throw new BadRead();
    return entries.sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /**
   * @param {number} map
   * @param {number} groupSize
   */
  #mapGroups(map, groupSize) {
    const directory = this.word(map + MAP.directory);
    const length = this.word(map + MAP.directorySize);
    // A small map points straight to its only group.
    if (length === 0) return [directory];
    if (length > MAP_LIMITS.tables) throw new BadRead();
    const tables = new Set(Array.from({ length }, (_, index) => this.word(directory + 8 * index)));
    return [...tables].flatMap((table) => {
      const count = this.word(table + MAP.groupMask) + 1;
      if (count > MAP_LIMITS.groups) throw new BadRead();
      return Array.from({ length: count }, (_, index) => this.word(table + MAP.groups) + index * groupSize);
    });
  }

  /**
   * Finds every word in the heap for which `test` holds, given the 32-bit halves around it.
   *
   * @param {(halves: Uint32Array, index: number) => boolean} test
   */
  *scanHeap(test) {
    for (const { from, to } of this.#heap) {
      for (let start = from; start < to; start += CHUNK_SIZE) {
        const halves = new Uint32Array(
          this.#read(start, Math.min(CHUNK_SIZE + CHUNK_OVERLAP, to - start)).buffer,
        );
        const end = Math.min(CHUNK_SIZE / 4, halves.length);
        for (let index = 0; index < end; index += 2) if (test(halves, index)) yield start + 4 * index;
      }
    }
  }
}

/** A typed value. Asking for a field that its struct lacks is a fatal error, because the layout has changed. */
export class GoValue {
  /**
   * @param {GoMemory} memory
   * @param {number} type
   * @param {number} address
   */
  constructor(memory, type, address) {
    this.memory = memory;
    this.type = type;
    this.address = address;
  }

  get typeName() {
    return this.memory.typeName(this.type);
  }

  /** @param {string} name */
  has(name) {
    return this.memory.fields(this.type).has(name);
  }

  /** @param {string} name */
  field(name) {
    const field = this.memory.fields(this.type).get(name);
    if (!field) throw new Error(`layout changed: ${this.typeName} has no field ${name}`);
    return new GoValue(this.memory, field.type, this.address + field.offset);
  }

  /** @param {string} name */
  scalar(name) {
    return this.memory.scalar(this.field(name));
  }

  /**
   * A pointer, map or function, or the first word of an interface. Zero means nil.
   *
   * @param {string} name
   */
  pointer(name) {
    return this.memory.word(this.field(name).address);
  }

  /**
   * The value of a field of type `any`.
   *
   * @param {string} name
   */
  any(name) {
    const type = this.pointer(name);
    return type === 0 ? undefined : this.memory.unbox(type, this.memory.word(this.field(name).address + 8));
  }

  /**
   * The values in a slice of non-empty interfaces.
   *
   * @param {string} name
   */
  interfaces(name) {
    const length = this.memory.word(this.field(name).address + 8);
    return Array.from({ length }, (_, index) => this.memory.interfaceValue(this.pointer(name) + 16 * index));
  }
}
