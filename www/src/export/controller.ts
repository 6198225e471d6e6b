// What can be taken along from the report that is shown: made when it is looked at or copied, and once.

import { PYTHON } from "#package/normalizer/python.js";
import { normalizerIn } from "#package/normalizer/source.js";
import { TYPESCRIPT } from "#package/normalizer/typescript.js";
import { type ComparisonController, sizeOfAll } from "../engine/analysis.js";
import { Superseded } from "../engine/client.js";
import { FIELD_LIMIT } from "../engine/source.js";
import { LAZY_TEXT, type Taken } from "../lazy/messages.js";
import type { TakeawayText } from "../report/types.js";
import { copied } from "../ui/clipboard.js";
import { takeawayText } from "./text.js";

const LANGUAGES = { typescript: TYPESCRIPT, python: PYTHON };

/** What there is of a report that was made before, which does not tell its rules; of a plan; and of two documents. */
const KINDS = {
  recorded: ["markdown", "report"],
  plan: ["markdown", "rules", "report"],
  pair: ["typescript", "python", "rules", "markdown", "report"],
} satisfies Record<string, readonly Taken[]>;

export class Takeaways {
  /** What somebody opened, chose or wanted, as far as they did. */
  #chosen: { isOpen?: boolean; what?: Taken; isSuggested?: boolean } = {};
  #shown: { what: Taken; text: TakeawayText } | undefined;
  #made = new Map<string, Promise<TakeawayText>>();
  #wanted: Promise<TakeawayText> | undefined;

  constructor(
    private readonly comparison: ComparisonController,
    private readonly place: { readonly readonly: boolean },
  ) {}

  /** Whether it is of two documents, whose normaliser is what most people came for. */
  get isOfPair(): boolean {
    const { isRecorded, answer } = this.comparison;
    return !isRecorded && answer !== undefined && answer.plan === null;
  }

  get all(): readonly Taken[] {
    return KINDS[this.isOfPair ? "pair" : this.comparison.isRecorded ? "recorded" : "plan"];
  }

  get what(): Taken {
    const { all } = this;
    return all.find((what) => what === this.#chosen.what) ?? all[0] ?? "markdown";
  }

  /** Of two documents it is seen at once, unless they are so long that it takes a while, or only the result is wanted. */
  get isOpen(): boolean {
    const isShort = sizeOfAll(this.comparison.inputs) <= FIELD_LIMIT;
    return this.#chosen.isOpen ?? (this.isOfPair && isShort && !this.place.readonly);
  }

  /** Whether the rules are to have those that are suggested, too. */
  get isSuggested(): boolean {
    return this.#chosen.isSuggested ?? this.isOfPair;
  }

  /** What was made is of another report. */
  renew() {
    this.#made = new Map();
  }

  /** What is shown: the last one until the next is made. */
  get shown(): TakeawayText | undefined {
    return this.#shown?.what === this.what ? this.#shown.text : undefined;
  }

  /** The chosen text, or another one, of the report that is shown. */
  of(what = this.what, isSuggested = this.isSuggested): Promise<TakeawayText> {
    const name = `${what} ${isSuggested}`;
    const made = this.#made;
    // Without a result, what was made is of documents that are gone.
    const before = this.comparison.answer && made.get(name);
    if (before !== undefined) return before;
    const making = this.#make(what, isSuggested);
    made.set(name, making);
    making.catch(() => made.delete(name));
    return making;
  }

  /** Chooses another text; that of before is not shown in its place. */
  choose(change: { what?: Taken; isSuggested?: boolean }) {
    Object.assign(this.#chosen, change);
    this.#shown = undefined;
  }

  /** Opens or closes it; that it is open by itself is no choice. */
  toggle(isOpen: boolean) {
    if (isOpen !== this.isOpen) this.#chosen.isOpen = isOpen;
  }

  /** Brings what is chosen, while it is looked at. */
  async show(): Promise<void> {
    if (!this.isOpen) return;
    const { what } = this;
    const wanted = this.of(what);
    this.#wanted = wanted;
    const text = await wanted.catch(() => undefined);
    if (text !== undefined && this.#wanted === wanted) this.#shown = { what, text };
  }

  /** Copies a text, and says what became of that. Nothing may be waited for before the clipboard is asked. */
  async copied(what: Taken, near: ShadowRoot, isSuggested?: boolean): Promise<string> {
    const text = this.of(what, isSuggested).then(({ whole }) => whole);
    try {
      return (await copied(text, near)) ? LAZY_TEXT.copied(what, (await text).size) : LAZY_TEXT.notCopied;
    } catch {
      return LAZY_TEXT.notMade;
    }
  }

  async #make(what: Taken, isSuggested: boolean): Promise<TakeawayText> {
    if (!this.comparison.isCurrent) throw new Superseded();
    if (what === "typescript" || what === "python") {
      return takeawayText(normalizerIn(LANGUAGES[what], await this.comparison.material(isSuggested)));
    }
    if (what === "rules" && !isSuggested) return takeawayText(this.comparison.inputs.settings.rules);
    return this.comparison.take(what);
  }
}
