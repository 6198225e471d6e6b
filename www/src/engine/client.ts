// Calls the worker's methods. WebAssembly cannot be interrupted, so canceling terminates the worker.

import workerText from "virtual:worker";
import { NoModule, packedModule } from "#package/bridge/packed.js";
import { DisplayError, DownloadError } from "../report/errors.js";
import type { Methods, Progress, Reply } from "./worker.js";

export type Method = keyof Methods;
export type Args<M extends Method> = Parameters<Methods[M]>;
export type Returned<M extends Method> = Promise<Awaited<ReturnType<Methods[M]>>>;

/** How long a new run waits for the current one before terminating it. */
const GRACE_MS = 300;

/** The user canceled the call, or the element was removed. */
export class Canceled extends Error {}
/** A newer run replaced the call. */
export class Superseded extends Canceled {}

/** Shared by all elements and workers of the page. */
let compiledModule: Promise<WebAssembly.Module> | undefined;
let workerUrl: string | undefined;

export class WorkerClient {
  readonly #pending = new Map<number, { resolve(result: never): void; reject(error: Error): void }>();
  #worker: Worker | undefined;
  #started: Promise<void> | undefined;
  #hasModule = false;
  #calls = 0;
  #stopReason: Error | undefined;

  constructor(
    private readonly onProgress?: (progress: Progress) => void,
    private readonly onLoad?: () => void,
  ) {}

  get hasModule(): boolean {
    return this.#hasModule;
  }

  /** Whether it waits for the module to download and compile. */
  get isStarting(): boolean {
    return this.#started !== undefined && !this.#hasModule;
  }

  /** An eager worker loads its script while the module downloads and compiles. */
  start(isEager = false): Promise<void> {
    if (this.#started !== undefined) return this.#started;

    compiledModule ??= packedModule();
    const spawn = async () => (this.#worker ??= this.#spawn());
    const started: Promise<void> = Promise.all([compiledModule, isEager && spawn()])
      .then(([module]) => {
        this.#hasModule = true;
        this.onLoad?.();
        // If `stop` was called during the download, reject: sending would start a worker that nothing terminates.
        if (started !== this.#started) throw this.#stopReason;
        return this.#send("start", [module]);
      })
      .catch((error: unknown) => {
        if (error instanceof NoModule) throw new DownloadError("module-text.js");
        throw error instanceof Canceled ? error : new DisplayError(startupMessage(error));
      });
    this.#started = started;
    return started;
  }

  async call<M extends Method>(method: M, ...args: Args<M>): Returned<M> {
    const started = this.start();
    await started;
    if (started !== this.#started) throw this.#stopReason;
    return this.#send(method, args);
  }

  /** Waits briefly for pending calls, and returns whether they have finished. */
  async becomesIdle(): Promise<boolean> {
    const deadline = performance.now() + GRACE_MS;
    while (this.#pending.size > 0 && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    return this.#pending.size === 0;
  }

  /** Terminates the worker and rejects its pending calls. The next call starts a new one. */
  stop(reason: Error): void {
    this.#worker?.terminate();
    this.#worker = this.#started = undefined;
    this.#stopReason = reason;
    for (const { reject } of this.#pending.values()) reject(reason);
    this.#pending.clear();
  }

  #send<M extends Method>(method: M, args: Args<M>): Returned<M> {
    this.#worker ??= this.#spawn();
    const id = ++this.#calls;
    this.#worker.postMessage({ id, method, args });
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  #spawn(): Worker {
    workerUrl ??= createWorkerUrl();
    const worker = new Worker(workerUrl);
    worker.addEventListener("message", ({ data }: MessageEvent<Reply | Progress>) => {
      if ("totals" in data) return this.onProgress?.(data);

      const call = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      if ("error" in data)
        call?.reject(data.isForUser ? new DisplayError(data.error) : new Error(data.error));
      else call?.resolve(data.result as never);
    });
    // Report a crash as a RangeError, because a worker usually crashes when it is out of memory.
    const crash = () => this.#worker === worker && this.stop(new RangeError("the worker crashed"));
    worker.addEventListener("error", crash);
    worker.addEventListener("messageerror", crash);
    return worker;
  }
}

function startupMessage(error: unknown): string {
  return String(error).includes("WebAssembly")
    ? "This page blocks WebAssembly. Add 'wasm-unsafe-eval' to script-src in its Content Security Policy."
    : "This page blocks the worker. Add worker-src blob: to its Content Security Policy. If it requires Trusted Types, add whyreplace to trusted-types.";
}

/** TypeScript's DOM library does not declare Trusted Types. */
interface TrustedTypes {
  createPolicy<Rules>(name: string, rules: Rules): Rules;
}

/** Only a worker created from a blob inherits the page's Content Security Policy. */
function createWorkerUrl(): string {
  const url = URL.createObjectURL(new Blob([workerText], { type: "text/javascript" }));
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  const policy = trustedTypes?.createPolicy("whyreplace", { createScriptURL: (url: string) => url });
  return policy?.createScriptURL(url) ?? url;
}
