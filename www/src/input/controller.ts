// What comes in: examples, what is typed, pasted, dropped and chosen as files. It is written into the element's properties.

import { type ComparisonController, DOCUMENTS, type Field } from "../engine/analysis.js";
import { type Given, NOTHING } from "../engine/inputs.js";
import { FIELD_LIMIT, inOrder, isEmpty, sideNamed, sourceOf } from "../engine/source.js";
import type { Example } from "../examples/first.js";
import { loadLazy } from "../load-lazy.js";
import { TEXT } from "../messages.js";
import { type Problem, SIDES, type Side, type Source } from "../report/types.js";
import type { RuleChoices } from "../rules/controller.js";
import type { Announcer } from "../ui/announcer.js";
import type { Navigation, Page } from "../ui/navigation.js";
import { becomesPart, isDocument } from "./paste.js";

/** How long to wait after a key before comparing, and before saying that what was typed is wrong. */
const TYPING_MS = { compare: 200, complain: 600 };

export class InputPart {
  isOpen = true;
  areRulesOpen = false;
  /** The example that the documents are still those of: then a paste begins anew. */
  example: Example | undefined;
  /** The field that is being typed in: nothing in it is called wrong yet. */
  #typing: Field | "options" | undefined;
  #complaining: ReturnType<typeof setTimeout> | undefined;
  /** What has the focus may go when something else takes its place. */
  #isArriving = false;
  #seenProblems: readonly Problem[] = [];

  constructor(
    readonly given: Page & Given,
    readonly comparison: ComparisonController,
    readonly choices: RuleChoices,
    readonly navigation: Navigation,
    readonly announcer: Announcer,
    /** Something else is looked at from now on. */
    private readonly begun: () => void,
  ) {}

  get isPlan(): boolean {
    return !isEmpty(this.given.plan);
  }

  /** The error of a field that nobody is typing in. */
  complaint(field: Field): Problem | undefined {
    return this.#typing === field ? undefined : this.comparison.problemOf(field);
  }

  /** Errors in the documents beside Old and New, unless one of them is being typed. */
  get optionComplaints(): Problem[] {
    return this.#typing === "options" ? [] : this.comparison.optionProblems;
  }

  /** How long a comparison waits for more keys. */
  get patience(): number {
    return this.#typing === undefined ? 0 : TYPING_MS.compare;
  }

  /** Its documents may have been exchanged for others. */
  checkExample() {
    const { given, example } = this;
    const isOther = given.report !== undefined || DOCUMENTS.some((name) => given[name] !== example?.[name]);
    if (isOther) this.example = undefined;
  }

  /** New errors are not folded away. */
  unfoldProblems() {
    const { problems } = this.comparison;
    if (problems === this.#seenProblems) return;
    this.#seenProblems = problems;
    // The notes about them come later than the first verdict, and there may be none.
    if (problems.length > 0) void loadLazy().then(() => this.given.requestUpdate());
    if (this.comparison.problemOf("rules") !== undefined) this.areRulesOpen = true;
    if (SIDES.some((side) => this.comparison.problemOf(side) !== undefined)) this.isOpen = true;
  }

  load(example: Example) {
    const { plan, old, new: now, type, oldIs, rules } = example;
    this.begin({ ...NOTHING, plan, old, new: now, type, oldIs, rules });
    this.example = example;
  }

  clear() {
    this.begin(NOTHING);
    void this.toField("old");
  }

  begin(given: Given) {
    const { rules } = this.given;
    // Rules of an example are about nothing else.
    if (this.example !== undefined) this.choices.forget();
    else if (rules !== given.rules && rules !== NOTHING.rules) this.choices.leave(rules);
    this.#isArriving = this.navigation.focused !== null;
    Object.assign(this.given, given);
    this.stopTyping();
    this.example = undefined;
    this.comparison.forget();
    // What is the same as before is shown again, too.
    this.comparison.schedule(0);
    this.begun();
  }

  swap() {
    const { given } = this;
    [given.old, given.new] = [given.new, given.old];
    this.stopTyping();
  }

  put(side: Side, source: Source) {
    this.stopTyping();
    this.example = undefined;
    this.given[side] = source;
  }

  typed(field: Field | "options", change: () => void) {
    this.#typing = field;
    this.example = undefined;
    change();
    clearTimeout(this.#complaining);
    this.#complaining = setTimeout(() => this.left(), TYPING_MS.complain);
  }

  /** Nobody types any longer: what is wrong can be said. */
  left() {
    clearTimeout(this.#complaining);
    this.stopTyping();
    this.given.requestUpdate();
  }

  stopTyping() {
    this.#typing = undefined;
  }

  /** A second document goes to the other field, a plan takes the place of both, and what is too long never gets into a field. */
  pasted(side: Side, event: ClipboardEvent) {
    const text = event.clipboardData?.getData("text") ?? "";
    const field = event.target as HTMLTextAreaElement;
    if (text === "") return;
    let before = this.given[side];
    if (this.example !== undefined) {
      this.#endExample();
      // Its text stays until the browser pastes over it, so that this can be undone.
      this.given[side] = before;
      field.select();
      before = "";
    }
    const isSecond = isEmpty(this.given[side === "old" ? "new" : "old"]) && isDocument(field.value);
    const goesToOther = isSecond && field.selectionStart === field.value.length && isDocument(text);
    if (goesToOther || text.length > FIELD_LIMIT) {
      event.preventDefault();
      void this.take(text, goesToOther ? undefined : side);
    } else if (!becomesPart(field, text)) {
      // The field takes it as any text, and has its own again should it be a plan.
      void this.#takePlan(text).then((isTaken) => isTaken && this.put(side, before));
    }
  }

  /** Takes a document as a plan, if it is one, else for a side. */
  async take(source: string | File, side?: Side) {
    if (await this.#takePlan(source)) return;
    this.#endExample();
    const [name, document] =
      typeof source === "string" ? ["", source] : [source.name, await sourceOf(source)];
    const to = side ?? this.#freeSide(name);
    this.#setPlan("");
    this.put(to, document);
    if (side === undefined) this.announcer.announce(TEXT.pasted(to));
  }

  /** Takes one file for a side, or two for both. */
  async takeFiles(files: File[], side?: Side) {
    const [first, second] = inOrder(files);
    if (first === undefined) return;
    if (second === undefined) return this.take(first, side);
    const [old, now] = await Promise.all([sourceOf(first), sourceOf(second)]);
    this.#endExample();
    this.#setPlan("");
    this.put("old", old);
    this.put("new", now);
  }

  async #takePlan(source: Source): Promise<boolean> {
    if (!(await this.comparison.isPlan(source))) return false;
    this.#endExample();
    this.#setPlan(source);
    return true;
  }

  /** A plan takes the place of two documents, and these take its place. */
  #setPlan(source: Source) {
    if (source === this.given.plan) return;
    this.stopTyping();
    this.comparison.forget();
    this.#isArriving = this.navigation.focused !== null;
    this.given.plan = source;
  }

  /** Goes back to two documents. */
  leavePlan(side: Side) {
    this.#setPlan("");
    void this.toField(side);
  }

  /** The plan is one of two documents after all. */
  async takePlanAsDocument() {
    const { plan } = this.given;
    const document = typeof plan === "string" ? plan : await sourceOf(plan);
    this.#setPlan("");
    const side = this.#freeSide();
    this.put(side, document);
    void this.toField(side);
  }

  /** What had the focus went when something else took its place: the focus goes to what is said of that. */
  async arrive() {
    if (!this.#isArriving) return;
    this.#isArriving = false;
    this.given.requestUpdate();
    await this.given.updateComplete;
    if (this.navigation.focused === null) this.navigation.to(".opening, .verdict");
  }

  async toField(side: Side) {
    this.fold(true);
    await this.navigation.toField(side);
  }

  fold(isOpen: boolean) {
    this.isOpen = isOpen;
    this.given.requestUpdate();
  }

  foldRules(areOpen: boolean) {
    this.areRulesOpen = areOpen;
    this.given.requestUpdate();
  }

  /**
   * Where a document goes that was given to no side: where its name says, else to the side that is free. Where none is, and after a plan,
   * it begins a new pair.
   */
  #freeSide(name = ""): Side {
    this.#endExample();
    const { given, comparison } = this;
    const named = sideNamed(name);
    const isFree = (side: Side) => isEmpty(given[side]) || comparison.problemOf(side) !== undefined;
    if (this.isPlan || (named === undefined && !SIDES.some(isFree))) given.old = given.new = "";
    return named ?? SIDES.find(isFree) ?? "old";
  }

  /** Its rules, type and settings are about no other documents; nor is a report. */
  #endExample() {
    if (this.example !== undefined || this.comparison.isRecorded) this.begin(NOTHING);
  }
}
