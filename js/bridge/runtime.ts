// Starts a WebAssembly module, copies documents into its memory, and restarts it after a trap.

import { decodeLossy, decodeText, isUtf8 } from "../text/encoding.js";
import type { EncodedDocument } from "./documents.js";
import { type ModuleLoader, readFileUrl } from "./module-file.js";

/** The generated functions that both modules have. */
interface Bindings {
  default(source: { module_or_path: WebAssembly.Module }): Promise<unknown>;
  initSync(source: { module: BufferSource }): unknown;
  hasPanicked(): boolean;
  linearMemory(): WebAssembly.Memory;
  resizeBuffer(pointer: Pointer, length: number): Pointer;
  __wbg_reset_state(): void;
}

/** A document's address in the module's memory; 0 for none. */
export type Pointer = number;

/** A document could not be allocated. This is the only error that leaves the instance usable. */
class NoMemory extends RangeError {
  constructor() {
    super("not enough memory for this document");
  }
}

const ENCODER = /* @__PURE__ */ new TextEncoder();
const WITH_MARK = { ignoreBOM: true };

export class Runtime<Module extends Bindings> {
  /** The synchronous source of the module's bytes. An entry point can replace it. */
  load: ModuleLoader;
  isReady = false;
  /** The instance counter. A trap invalidates all handles of earlier instances. */
  instance = 0;

  readonly #module: Module;
  /** The error for a call before `init`. */
  readonly #notStarted: () => Error;
  #starting: Promise<void> | undefined;
  /** A view of the module's memory. It is detached when the memory grows. */
  #memory = new Uint8Array();
  /** Calls nest, and only the innermost one can inspect the instance that failed. */
  #lastFailure: unknown;

  constructor(module: Module, load: ModuleLoader, notStarted: () => Error) {
    this.#module = module;
    this.load = load;
    this.#notStarted = notStarted;
  }

  /**
   * Starts the module once; later calls wait for the first. A failed start may be tried again. `fallback`
   * supplies the module if there is neither a source nor a file.
   */
  init(source: string | object | undefined, fallback: () => Promise<object>): Promise<void> {
    this.#starting ??= this.#instantiate(source, fallback).catch((error: unknown) => {
      this.#starting = undefined;
      throw error;
    });
    return this.#starting;
  }

  async #instantiate(source: string | object | undefined, fallback: () => Promise<object>): Promise<void> {
    if (source === undefined && this.isStarted()) return;

    const module = source ?? (await fallback());
    await this.#module.default({ module_or_path: readFileUrl(module) ?? module });
    this.isReady = true;
  }

  /** Whether the module is running. Starts it if files can be read synchronously, as in Node.js. */
  isStarted(): boolean {
    if (this.isReady) return true;
    const bytes = this.load();
    if (bytes === undefined) return false;

    this.#module.initSync({ module: bytes });
    this.isReady = true;
    return true;
  }

  /**
   * Calls into the module. A trap or stack overflow discards the instance, and the next call gets a new one.
   *
   * @throws Error if the module is not initialized. Errors from the call are rethrown.
   */
  call<Result>(run: (exports: Module) => Result): Result {
    if (!this.isStarted()) throw this.#notStarted();
    try {
      return run(this.#module);
    } catch (error) {
      if (error instanceof NoMemory || error === this.#lastFailure) throw error;
      this.#lastFailure = this.#isAllocationFailure(error)
        ? new RangeError("out of memory: allow the process more memory, or split the input", { cause: error })
        : error;
      this.#restart();
      throw this.#lastFailure;
    }
  }

  /** Rust traps with `unreachable` after a panic or a failed allocation. Only a panic runs the panic hook. */
  #isAllocationFailure(error: unknown): boolean {
    const isAbort = error instanceof WebAssembly.RuntimeError && /unreachable/i.test(error.message);
    return isAbort && !this.#module.hasPanicked();
  }

  #restart(): void {
    this.#module.__wbg_reset_state();
    this.instance += 1;
    this.#memory = new Uint8Array();
  }

  /** Copies a document into the module, as UTF-8. The call that takes it frees it. */
  buffer(input: EncodedDocument): Pointer {
    if (typeof input === "string")
      return input.isWellFormed() ? this.#ofText(input) : this.#ofBytes(invalidAt(input, /\p{Surrogate}/u));
    if (isUtf8(input)) return this.#ofBytes(input);

    const text = decodeText(input, WITH_MARK);
    if (text !== undefined) return this.#ofText(text);
    return this.#ofBytes(invalidAt(decodeLossy(input, WITH_MARK), /\uFFFD/));
  }

  #ofBytes(bytes: Uint8Array): Pointer {
    const pointer = this.#resized(0, bytes.length);
    this.#view(pointer, bytes.length).set(bytes);
    return pointer;
  }

  /**
   * Lets `fill` write a document of at most `capacity` bytes in place. It returns the length, and must not
   * call the module.
   */
  filledBuffer(capacity: number, fill: (target: Uint8Array) => number): Pointer {
    const pointer = this.#resized(0, capacity);
    return this.#resized(pointer, fill(this.#view(pointer, capacity)));
  }

  /** `encodeInto` writes directly into the module's memory. Most input needs one byte per character. */
  #ofText(text: string): Pointer {
    const pointer = this.#resized(0, text.length);
    // Non-ASCII characters need more bytes, so the buffer may fill up early.
    const { read, written } = ENCODER.encodeInto(text, this.#view(pointer, text.length));
    if (read === text.length) return pointer;
    const rest = text.slice(read);
    // Grow the buffer for the rest of the text, which needs at most three bytes per UTF-16 code unit.
    const grown = this.#resized(pointer, written + rest.length * 3);
    const more = ENCODER.encodeInto(rest, this.#view(grown + written, rest.length * 3));
    return this.#resized(grown, written + more.written);
  }

  #resized(pointer: Pointer, length: number): Pointer {
    const moved = this.#module.resizeBuffer(pointer, length);
    if (moved === 0) throw new NoMemory();
    return moved;
  }

  #view(pointer: Pointer, length: number): Uint8Array {
    if (this.#memory.length === 0) this.#memory = new Uint8Array(this.#module.linearMemory().buffer);
    return this.#memory.subarray(pointer, pointer + length);
  }
}

/** The text before `damage` in UTF-8, and then an invalid byte, whose position the module reports. */
function invalidAt(text: string, damage: RegExp): Uint8Array {
  const bytes = ENCODER.encode(`${text.slice(0, text.search(damage))}?`);
  return bytes.fill(0xff, -1);
}
