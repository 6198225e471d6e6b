// Initializes the WebAssembly module and copies documents into its memory.

import * as module from "../wasm/whyreplace.js";
import type { EncodedDocument, OptionDocuments } from "./documents.js";

let isReady = false;
let starting: Promise<void> | undefined;
/** The instance counter. A trap invalidates all handles of earlier instances. */
let instance = 0;
/** A view of the module's memory. It is detached when the memory grows. */
let memory = new Uint8Array();

/** Starts the module once; later calls wait for the first. A failed start may be tried again. */
export function start(instantiate: () => Promise<unknown>): Promise<void> {
  const started = async () => {
    await instantiate();
    isReady = true;
  };
  starting ??= started().catch((error: unknown) => {
    starting = undefined;
    throw error;
  });
  return starting;
}

/** Instantiates the module asynchronously, which works on every platform. */
export const instantiateFrom = (source: string | object) =>
  module.default({ module_or_path: (readFileUrl(source) ?? source) as WebAssembly.Module });

/** Node's `fetch` does not support file URLs. */
function readFileUrl(source: string | object): Uint8Array<ArrayBuffer> | undefined {
  if (!(source instanceof URL) || source.protocol !== "file:") return undefined;
  return nodeModule("node:fs")?.readFileSync(source);
}

interface NodeModules {
  "node:fs": typeof import("node:fs");
  "node:module": typeof import("node:module");
}

/** Returns a built-in module if the platform has it. An `import` would fail in browser bundles. */
export function nodeModule<Name extends keyof NodeModules>(name: Name): NodeModules[Name] | undefined {
  const platform = globalThis.process as { getBuiltinModule?(name: Name): NodeModules[Name] } | undefined;
  return platform?.getBuiltinModule?.(name);
}

let loadModule = fileBeside;

/** Replaces the synchronous source of the module's bytes. */
export function setModuleLoader(load: () => Uint8Array<ArrayBuffer> | undefined): void {
  loadModule = load;
}

/** Whether the module is running. Starts it if files can be read synchronously, as in Node.js. */
export function isStarted(): boolean {
  if (isReady) return true;
  const bytes = loadModule();
  if (bytes === undefined) return false;
  module.initSync({ module: bytes });
  isReady = true;
  return true;
}

/** Bundlers copy a file whose name is a literal in `new URL()`. Deployment tracers, which must find the file, also follow constants. */
const MODULE_FILE = "whyreplace.wasm";

/** Reads the package's .wasm file. Unavailable in browsers and bundles. */
function fileBeside(): Uint8Array<ArrayBuffer> | undefined {
  try {
    return readFileUrl(new URL(MODULE_FILE, import.meta.url));
  } catch {
    return undefined;
  }
}

/** Returns the current instance number. */
export function currentInstance(): number {
  return instance;
}

/** The bytes that are in use in the module's memory. */
export const allocatedBytes = (): number => (isReady ? module.allocatedBytes() : 0);

/** A document could not be allocated. This is the only error that leaves the instance usable. */
class NoMemory extends RangeError {
  constructor() {
    super("not enough memory for this document");
  }
}

/**
 * Calls into the module. A trap or stack overflow discards the instance, and the next call gets a new one.
 *
 * @throws Error if the module is not initialized. Errors from the call are rethrown.
 */
export function call<Result>(run: (exports: typeof module) => Result): Result {
  if (!isStarted()) throw new Error("call and await init() first");
  try {
    return run(module);
  } catch (error) {
    if (error instanceof NoMemory || error === lastFailure) throw error;
    lastFailure = isAllocationFailure(error)
      ? new RangeError("out of memory: allow the process more memory, or split the input", { cause: error })
      : error;
    restart();
    throw lastFailure;
  }
}

/** Calls nest, and only the innermost one can inspect the instance that failed. */
let lastFailure: unknown;

/** Rust aborts with an `unreachable` trap after a panic or a failed allocation. Only a panic runs the panic hook. */
function isAllocationFailure(error: unknown): boolean {
  return (
    error instanceof WebAssembly.RuntimeError && /unreachable/i.test(error.message) && !module.hasPanicked()
  );
}

function restart() {
  module.__wbg_reset_state();
  instance += 1;
  memory = new Uint8Array();
}

/** A document's address in the module's memory; 0 for none. */
export type Pointer = number;

/** Copies a document into the module. The call that takes it frees it. */
export function buffer(input: EncodedDocument): Pointer {
  if (typeof input !== "string") return ofBytes(input);
  // UTF-8 cannot encode a lone surrogate, so pass such text as UTF-16. The module then reports its position.
  return input.isWellFormed() ? ofText(input) : ofBytes(utf16(input));
}

function ofBytes(bytes: Uint8Array): Pointer {
  const pointer = resized(0, bytes.length);
  view(pointer, bytes.length).set(bytes);
  return pointer;
}

/** Lets `fill` write a document of at most `capacity` bytes in place. It returns the length, and must not call the module. */
export function filledBuffer(capacity: number, fill: (target: Uint8Array) => number): Pointer {
  const pointer = resized(0, capacity);
  return resized(pointer, fill(view(pointer, capacity)));
}

/** Copies the optional documents into the module's memory. */
export function optionBuffers([rules, providerDiff, updateOutputs, remote, others]: OptionDocuments) {
  const optional = (input: EncodedDocument | undefined) => (input === undefined ? 0 : buffer(input));
  return [
    optional(rules),
    optional(providerDiff),
    optional(updateOutputs),
    optional(remote),
    others,
  ] as const;
}

const ENCODER = new TextEncoder();

/** `encodeInto` writes directly into the module's memory. Most input needs one byte per character. */
function ofText(text: string): Pointer {
  const pointer = resized(0, text.length);
  // Non-ASCII characters need more bytes, so the buffer may fill up early.
  const { read, written } = ENCODER.encodeInto(text, view(pointer, text.length));
  if (read === text.length) return pointer;
  const rest = text.slice(read);
  // Grow the buffer for the rest of the text, which needs at most three bytes per UTF-16 code unit.
  const grown = resized(pointer, written + rest.length * 3);
  const more = ENCODER.encodeInto(rest, view(grown + written, rest.length * 3));
  return resized(grown, written + more.written);
}

function resized(pointer: Pointer, length: number): Pointer {
  const moved = module.resizeBuffer(pointer, length);
  if (moved === 0) throw new NoMemory();
  return moved;
}

function view(pointer: Pointer, length: number): Uint8Array {
  if (memory.length === 0) memory = new Uint8Array(module.linearMemory().buffer);
  return memory.subarray(pointer, pointer + length);
}

/** Little-endian UTF-16 with a byte order mark. */
function utf16(text: string): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(2 + text.length * 2));
  bytes.setUint16(0, 0xfeff, true);
  for (let index = 0; index < text.length; index++) {
    bytes.setUint16(2 + index * 2, text.charCodeAt(index), true);
  }
  return new Uint8Array(bytes.buffer);
}
