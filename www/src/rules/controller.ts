// What is chosen in rows, written into the text of the rules; and the way back.

import type { Family, Suggestion } from "whyreplace";
import { isLess } from "#package/text/verdict.js";
import type { ComparisonController } from "../engine/analysis.js";
import { TEXT } from "../messages.js";
import type { Answer, LoadedRuleFile, Row } from "../report/types.js";
import type { Announcer } from "../ui/announcer.js";
import { outcomeOf } from "../ui/tone.js";
import { EQUALITY } from "./choice.js";
import { History, type Origin } from "./history.js";
import { familyOf } from "./keywords.js";

/** Where the rules are. */
export interface Ruled {
  rules: string;
  readonly type: string;
}

/** What a choice changed: the verdict, or nothing where a plan says what will happen. */
function effectOf(before: Answer, { resource }: Answer): string {
  if (before.resource === null || resource === null) return TEXT.sameForPlan;
  const { happens, verdict } = resource;
  if (happens === null || happens.certainty === "past")
    return TEXT.rulesChanged(outcomeOf(before.resource), outcomeOf(resource));
  return isLess(verdict.action, happens.action) ? TEXT.markedSame(happens.action) : TEXT.sameForPlan;
}

export class RuleChoices {
  #history = new History();
  /** The words that were taken away by a key, by section and path. */
  readonly #switchedOff = new Map<string, string[]>();

  /** The answer before the last choice, until it is told what that changed. */
  #before: Answer | undefined;
  /** What became of the rule files that were chosen last. */
  loaded: readonly LoadedRuleFile[] = [];

  constructor(
    private readonly of: Ruled,
    private readonly comparison: ComparisonController,
    private readonly announcer: Announcer,
    /** A choice was made: nobody types any longer. */
    private readonly chosen: () => void,
  ) {}

  get canUndo(): boolean {
    return this.#history.canUndo;
  }

  /** What the rule at exactly a path says; the rules that stand here are not those of a report that was made before. */
  readonly wordsAt = (path: string): readonly string[] =>
    this.comparison.isRecorded ? [] : (this.comparison.rulesView.words.get(path) ?? []);

  /** Changes the text, so that it can be undone. */
  set(text: string, origin: Origin) {
    if (text === this.of.rules) return;
    this.#history.record(this.of.rules, origin);
    if (origin === "chosen") this.#chosen();
    this.of.rules = text;
  }

  /** Rules that go away with what they were about can be brought back. */
  leave(rules: string) {
    this.#history.record(rules, "chosen");
  }

  /** Exchanges the words of some families in the rule at a path. */
  async choose(path: string, families: readonly Family[], chosen: readonly string[]) {
    this.#choose(await this.comparison.edited("setWords", path, chosen, families));
  }

  async accept(...suggestions: Suggestion[]) {
    this.#choose(await this.comparison.edited("accept", suggestions));
  }

  #choose(text: string | undefined) {
    if (text !== undefined) this.set(text, "chosen");
  }

  /** Takes the words at a row's path away, or brings back what was taken away or is suggested. */
  async switch({ path, suggestion }: Row) {
    const words = this.wordsAt(path).filter((word) => familyOf(word) === "equality");
    const place = JSON.stringify([this.comparison.rulesView.section, path]);
    const before = this.#switchedOff.get(place);
    if (words.length > 0) this.#switchedOff.set(place, words);
    if (words.length > 0) await this.choose(path, EQUALITY, []);
    else if (before !== undefined) await this.choose(path, EQUALITY, before);
    else if (suggestion !== null && suggestion.grade !== "ask") await this.accept(suggestion);
    else this.announcer.announce(TEXT.nothingToSwitch);
  }

  /** Brings the rules of files in, as far as they are about what is here. */
  async load(files: readonly File[]) {
    const here = this.#here;
    const read = await this.comparison.ruleFiles(files, here);
    if (read === undefined) return this.announcer.tell(TEXT.filesNotRead);
    this.loaded = read;
    const usable = read.filter(({ taken }) => taken !== null).map(({ rules }) => rules);
    this.#choose(await this.comparison.edited("mergeRules", usable, here));
  }

  /** Each type and address that something here has, and what stands for all; of a pair whose type is not known, it may be any. */
  get #here(): string[] | undefined {
    const items = this.comparison.answer?.plan?.items;
    if (items !== undefined)
      return [...new Set(["*", ...items.flatMap(({ type, address }) => [type, address])])];
    return this.of.type === "" ? undefined : ["*", this.of.type];
  }

  travel(way: "undo" | "redo") {
    const text = this.comparison.isRecorded ? undefined : this.#history[way](this.of.rules);
    if (text === undefined) return;
    this.#chosen();
    this.of.rules = text;
    this.announcer.announce(way === "undo" ? TEXT.undone : TEXT.redone);
  }

  #chosen() {
    this.#before ??= this.comparison.answer;
    this.chosen();
  }

  /** Tells what the last choices changed, once that is decided; false where there were none. */
  tellEffect(answer: Answer): boolean {
    if (this.#before === undefined) return false;
    this.announcer.tell(effectOf(this.#before, answer));
    this.#before = undefined;
    return true;
  }

  /** What was chosen was about other documents. */
  renew() {
    this.#switchedOff.clear();
    this.#before = undefined;
    this.loaded = [];
  }

  /** The rules are another example's: there is no way back to those of the last. */
  forget() {
    this.#history = new History();
    this.renew();
  }

  /** The type that a choice is about in the whole plan; null where it is about one resource alone. */
  get sharedType(): string | null {
    const { answer, rulesView } = this.comparison;
    return answer?.plan && rulesView.section === answer.resource?.type ? rulesView.section : null;
  }
}
