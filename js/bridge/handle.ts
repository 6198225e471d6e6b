// Owns comparisons in WebAssembly memory and limits their total size.
//
// Finalizers do not run during a synchronous loop. So every call that makes, reads or frees an evictable comparison is metered with the
// allocator's own count. The sum is what they keep together, however they share their input, rules and facts. Over the budget, the oldest
// are freed, and made again from their input if they are read.

import type { PairReportRow, PlanRow } from "../generated/boundary.js";
import type { FindingDetail, UnlistedKeys, UnlistedKind } from "../generated/types.js";
import type { ComparisonHandle } from "../wasm/whyreplace.js";
import { checkedInteger } from "./arguments.js";
import type { OptionDocuments } from "./documents.js";
import { allocatedBytes, optionBuffers, runtime } from "./module.js";
import { checkUnlistedKind } from "./options.js";

/** The budget for evictable comparisons, including what they have added to the module's caches. */
const MAX_KEPT_BYTES = 96 * 2 ** 20;

/** The budget for their input, which JavaScript retains. */
const MAX_KEPT_LENGTH = 16_000_000;

/** The minimum length charged per comparison, to cover its JavaScript objects. */
const MIN_LENGTH = 2_000;

/** Evictable comparisons, oldest first. */
const kept = new Set<Handle>();
let keptBytes = 0;
let keptLength = 0;

const isOverBudget = (): boolean => keptBytes > MAX_KEPT_BYTES || keptLength > MAX_KEPT_LENGTH;

/** The two evictable comparisons that were used last. */
let latest: Handle | undefined;
let previous: Handle | undefined;

function notEvictable(): never {
  throw new Error("this comparison cannot be evicted");
}

/** A comparison in WebAssembly memory, valid until it is disposed or the module restarts. */
export class Handle {
  readonly #instance = runtime.instance;
  readonly #make: () => ComparisonHandle;
  readonly #length: number;
  #held: ComparisonHandle | undefined;
  #isDisposed = false;
  #objects: Handle[] | undefined;

  /** `length` is the total input length. Pass 0 to prevent eviction. An evictable comparison is made on first use. */
  constructor(make: () => ComparisonHandle, length = 0) {
    // `make` keeps the input in memory, so store it only if the comparison can be evicted and made again.
    this.#make = length === 0 ? notEvictable : make;
    this.#length = length === 0 ? 0 : Math.max(length, MIN_LENGTH);
    if (length === 0) this.#held = make();
  }

  use<Result>(run: (held: ComparisonHandle) => Result): Result {
    const held = this.#restore();
    const result = this.#metered(() => runtime.call(() => run(held)));
    this.#evictOthers();
    return result;
  }

  /** Returns the comparison, and makes it if it is not in memory. */
  #restore(): ComparisonHandle {
    if (this.#isDisposed) throw new Error("this report has been disposed; run the comparison again");
    if (this.#instance !== runtime.instance) {
      throw new Error("this report was lost when the WebAssembly module restarted; run the comparison again");
    }

    this.#markUsed();
    return this.#held ?? this.#keep(this.#metered(this.#make));
  }

  #metered<Result>(run: () => Result): Result {
    if (this.#length === 0) return run();

    const before = allocatedBytes();
    const result = run();
    const after = allocatedBytes();

    // Keep the total between 0 and what the module has allocated. It can drift, because other calls fill and
    // empty the caches too, and a restart frees everything.
    keptBytes = Math.min(Math.max(keptBytes + after - before, 0), after);
    return result;
  }

  #markUsed() {
    if (this.#length === 0 || this === latest) return;
    previous = latest;
    latest = this;
  }

  #keep(held: ComparisonHandle): ComparisonHandle {
    this.#held = held;
    kept.add(this);
    keptLength += this.#length;

    this.#evictOthers();
    return held;
  }

  #evictOthers() {
    if (this.#length === 0 || !isOverBudget()) return;

    for (const oldest of kept) {
      // Spare the previously used report if both inputs fit the budget. Two reports that are read in turn
      // would otherwise evict each other at every step.
      const isSpared = oldest === previous && oldest.#length + this.#length <= MAX_KEPT_LENGTH;
      if (oldest !== this && !isSpared) oldest.#giveBack();
      if (!isOverBudget()) return;
    }
  }

  #giveBack() {
    if (kept.delete(this)) keptLength -= this.#length;
    if (this === latest) latest = undefined;
    if (this === previous) previous = undefined;

    if (this.#instance === runtime.instance) this.#metered(() => this.#held?.free());
    this.#held = undefined;
  }

  report(): PlanRow {
    return this.use((held) => held.report());
  }

  pairReport(): PairReportRow {
    return this.use((held) => held.pairReport());
  }

  detail(finding: number): FindingDetail | null {
    const id = checkedInteger(finding, "the finding ID");
    return this.use((held) => held.detail(id));
  }

  keys(resource: number, which: UnlistedKind, from?: number): UnlistedKeys {
    checkUnlistedKind(which);
    const id = checkedInteger(resource, "the resource ID");
    const start = checkedInteger(from ?? 0, "from");
    return this.use((held) => held.keys(id, which, start));
  }

  /** Reevaluates the same documents with other options. */
  decide(options: OptionDocuments): Handle {
    const decided = (held: ComparisonHandle) => runtime.call(() => held.decide(...optionBuffers(options)));
    return this.#derived(this.use(decided), () => this.#withCopy(decided));
  }

  /** Wraps a comparison that shares this one's input. It is evictable if this one is. */
  #derived(held: ComparisonHandle, makeAgain: () => ComparisonHandle): Handle {
    if (this.#length === 0) return new Handle(() => held);

    const handle = new Handle(makeAgain, this.#length);
    handle.#markUsed();
    handle.#keep(held);
    return handle;
  }

  /** Makes the comparison anew for one call, which works even after it is disposed. */
  #withCopy<Result>(run: (copy: ComparisonHandle) => Result): Result {
    const copy = this.#make();
    const result = run(copy);
    copy.free();
    return result;
  }

  /** One object of a line diff. It is disposed with this handle. */
  object(index: number): Handle {
    const object = new Handle(() => this.use((held) => held.object(index)));
    this.#objects ??= [];
    this.#objects.push(object);
    return object;
  }

  get isUsable(): boolean {
    return !this.#isDisposed && this.#instance === runtime.instance;
  }

  /** Returns the same plan with the secrets of `other` masked too, or undefined if that would change nothing. */
  withSecretsOf(other: Handle): Handle | undefined {
    const masked = (own: ComparisonHandle, foreign: ComparisonHandle) =>
      runtime.call(() => own.withSecretsOf(foreign));
    // Only short plans are evictable, so restoring the second never evicts the first.
    const [own, foreign] = [this.#restore(), other.#restore()];

    const isEvictable = other.#length > 0;
    const held = isEvictable ? this.#metered(() => masked(own, foreign)) : masked(own, foreign);
    if (held === undefined) return undefined;
    if (!isEvictable) return new Handle(() => held);

    const makeAgain = () =>
      this.#withCopy((own) => other.#withCopy((foreign) => masked(own, foreign) as ComparisonHandle));
    return this.#derived(held, makeAgain);
  }

  dispose() {
    for (const object of this.#objects ?? []) object.dispose();
    this.#isDisposed = true;
    this.#giveBack();
  }
}
