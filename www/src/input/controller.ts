// Writes typed, pasted and opened input into the element's properties.

import type { Input } from "whyreplace";
import type { Direction, TextField } from "../editor/types.js";
import { DEFAULT_INPUTS, DOCUMENTS, hasInput, type Inputs, inputsOf, NO_RULES } from "../engine/inputs.js";
import { editableSource, FIELD_LIMIT, isEmpty, type Source, StackFiles } from "../engine/source.js";
import type { Example } from "../examples/examples.js";
import { type Problem, type Result, SIDES, type Side } from "../report/types.js";
import type { RulesController } from "../rules/controller.js";
import type { ShareController } from "../share/controller.js";
import type { Context } from "../ui/context.js";
import { INPUT_NAME } from "../ui/diagnostics.js";
import { oldThenNew, sideNamed } from "./file-names.js";
import { History } from "./history.js";
import { PairType } from "./pair-type.js";
import { isDocument, isInsertion, replacesField } from "./paste.js";
import { TypeField } from "./type-field.js";

/** The pause in typing after which the input is analyzed, and after which its errors are shown and an undo step ends. */
const TYPING_MS = { analyze: 200, showErrors: 600 };
const OPTION_FIELDS = ["rules", "remote", "provider-diff", "update-outputs"] as const;

/** Everything that undo restores. */
interface Snapshot extends Inputs {
  example: Example | undefined;
  parkedPlan: Source;
  isPlanTab: boolean;
  isFromLink: boolean;
}

export class InputController {
  /** Which panels are expanded. */
  readonly panels = { documents: true, rules: false };
  /** The example, until its documents are edited. */
  example: Example | undefined;
  readonly typeField: TypeField;

  readonly #pairType: PairType;
  readonly #history = new History(() => this.#snapshot());
  #isPlanTab = false;
  /** The plan that the Plan tab shows again after a visit to the other tab. */
  #parkedPlan: Source = "";
  /** The input that a script has set, once the user has changed it. */
  #original: Snapshot | undefined;
  /** Whether the user, rather than a script, has made the changes that are not rendered yet. */
  #isUserChange = false;
  #typingIn: Input | undefined;
  #typingTimer: ReturnType<typeof setTimeout> | undefined;
  #mayLoseFocus = false;
  #seenProblems: readonly Problem[] = [];
  #lastPaste: string | undefined;
  /** The two files that were opened together, until another input replaces them. */
  #fileNames: string[] = [];

  constructor(
    readonly context: Context,
    readonly rules: RulesController,
    private readonly share: ShareController,
  ) {
    this.typeField = new TypeField(context);
    this.#pairType = new PairType(context.host);
    rules.beforeEdit = () => this.#record();
  }

  /** Whether the Plan tab is shown without a plan. */
  get awaitsPlan(): boolean {
    return this.#isPlanTab && !this.context.host.readonly;
  }

  /** Whether the user has changed the input that a script has set. */
  get isEdited(): boolean {
    return this.#original !== undefined && this.#history.differs(this.#original);
  }

  /** Whether leaving the page would discard input that neither an example nor a link holds. */
  get isUnsaved(): boolean {
    const { host } = this.context;
    const plan = this.isPlan ? host.plan : this.#parkedPlan;
    const inputs = { ...inputsOf(host), plan };
    const hasRules = ![NO_RULES, ""].includes(host.rules.trim());
    return this.example === undefined && (hasInput(inputs) || hasRules) && !this.share.isLinked(inputs);
  }

  get isPlan(): boolean {
    return !isEmpty(this.context.host.plan);
  }

  /** The type that the current pair did not inherit from the previous one. */
  get clearedType(): string | undefined {
    return this.context.host.type === "" ? this.#pairType.cleared : undefined;
  }

  get debounceMs(): number {
    return this.#typingIn === undefined ? 0 : TYPING_MS.analyze;
  }

  errorAt(field: Input): Problem | undefined {
    return this.#typingIn === field ? undefined : this.context.analysis.errorIn(field);
  }

  /** Notices documents that a script has set, and expands panels that have new errors. */
  beforeRender(haveDocumentsChanged: boolean): void {
    const { host, analysis } = this.context;
    if (haveDocumentsChanged && hasInput(host)) this.#isPlanTab = false;
    if (haveDocumentsChanged && !this.#isUserChange) this.#forgetEdits();
    this.#isUserChange = false;
    if (host.compact && !host.hasUpdated)
      this.panels.rules = host.rules !== NO_RULES || Object.keys(host.options).length > 0;
    const example = { ...DEFAULT_INPUTS, ...this.example?.inputs };
    if (DOCUMENTS.some((name) => host[name] !== example[name])) this.example = undefined;
    if (analysis.problems === this.#seenProblems) return;
    this.#seenProblems = analysis.problems;
    this.panels.rules ||= OPTION_FIELDS.some((field) => analysis.errorIn(field));
    this.panels.documents ||= SIDES.some((side) => analysis.errorIn(side));
  }

  /** Reopens two unrelated plan files as stacks, so that neither is hidden. Returns whether it did. */
  separatesPlans({ sincePrevious }: Result): boolean {
    const areUnrelated = this.#fileNames.length > 0 && sincePrevious?.isComparable === false;
    if (areUnrelated) this.#openSidesAsStacks();
    return areUnrelated;
  }

  /** Ties the type to the compared pair, and focuses the result if the new input has replaced the focused control. */
  afterResult(): void {
    if (this.context.analysis.result?.pair) this.#pairType.onCompared();
    if (this.#mayLoseFocus) void this.context.navigation.recover(".plan-summary, .verdict");
    this.#mayLoseFocus = false;
  }

  setOpen(panel: "documents" | "rules", isOpen: boolean): void {
    this.panels[panel] = isOpen;
    this.context.host.requestUpdate();
  }

  focusField(side: Side): void {
    this.#isPlanTab = false;
    this.setOpen("documents", true);
    void this.context.navigation.to(`#${side}-field, .pane:has(.chip) #${side}-file`);
  }

  showTab(isPlan: boolean): void {
    const { host } = this.context;
    const plan = isPlan ? this.#parkedPlan : "";
    const parked = this.example ? "" : host.plan;
    if (this.isPlan || !isEmpty(plan)) this.#setPlan(plan);
    else if (!isPlan && this.context.analysis.isSaved && !this.#isPlanTab) this.replace();
    this.#parkedPlan = parked;
    this.#isPlanTab = isPlan && isEmpty(plan);
    host.requestUpdate();
  }

  clear(): void {
    const { isPlan } = this;
    this.replace();
    if (isPlan) this.showTab(true);
    if (isPlan) void this.context.navigation.to(".empty");
    else this.focusField("old");
  }

  /** Loads an example for a script. Undo does not go back beyond it. */
  load(example: Example): void {
    this.#reset(example.inputs, example);
    this.#forgetEdits();
  }

  /** Opens the input of a link. */
  openLinked(inputs: Partial<Inputs>): void {
    if (this.isUnsaved) this.#record();
    this.#reset(inputs);
  }

  /** Replaces all inputs. */
  replace(inputs: Partial<Inputs> = {}, example?: Example): void {
    if (hasInput(this.context.host) || this.isUnsaved) this.#record();
    this.#reset(inputs, example);
  }

  /** Changes some inputs. Consecutive edits in one `run` are one undo step. */
  edit(inputs: Partial<Inputs>, run?: string): void {
    this.#record(run);
    this.#set(inputs);
  }

  canStep(direction: Direction): boolean {
    return !this.context.host.readonly && this.#history.can(direction);
  }

  /** Undoes or redoes the last change to the documents, rules or settings. */
  step(direction: Direction): void {
    const snapshot = this.canStep(direction) && this.#history.step(direction);
    if (!snapshot) return;
    this.#restore(snapshot);
    this.context.announcer.announce(direction === "undo" ? "Undone" : "Redone");
  }

  /** Returns to the input that a script has set. */
  restoreOriginal(): void {
    this.#record();
    if (this.#original) this.#restore(this.#original);
    void this.context.navigation.to("#options");
  }

  chooseType(type: string): void {
    this.#pairType.reset();
    this.edit({ type }, "type");
  }

  type(field: Input, inputs: Partial<Inputs>): void {
    this.#record(field);
    this.#set(inputs);
    this.#typingIn = field;
    this.example = undefined;
    clearTimeout(this.#typingTimer);
    this.#typingTimer = setTimeout(() => this.stopTyping(), TYPING_MS.showErrors);
  }

  /** Starts an undo step, which includes the field's next edit. */
  beforePaste(field: Input): void {
    this.#history.endRun();
    this.#record(field);
  }

  stopTyping(): void {
    if (this.#typingIn !== undefined) this.#history.endRun();
    this.#typingIn = undefined;
    this.context.host.requestUpdate();
  }

  /** Returns true if the text must stay out of the field, because it is the second document or too long. */
  interceptPaste(side: Side, field: TextField, text: string): boolean {
    const { host } = this.context;
    const previous = this.example ? "" : host[side];
    const areBothWhole = field.value === this.#lastPaste || (isDocument(field.value) && isDocument(text));
    const isSecond =
      areBothWhole &&
      field.selectionStart === field.value.length &&
      isEmpty(host[side === "old" ? "new" : "old"]);
    this.#lastPaste = text.replaceAll("\r\n", "\n");
    if (isSecond || text.length > FIELD_LIMIT) {
      void this.open(text, isSecond ? undefined : side);
      return true;
    }
    if (this.example !== undefined) {
      // The field keeps the example until the editor pastes over it.
      this.#leaveExample({ [side]: host[side] });
      field.select();
    }
    if (isInsertion(field, text)) return false;
    const isWhole = replacesField(field, text);
    void this.context.analysis.isPlan(text).then((isPlan) => {
      if (isPlan) {
        this.#setPlan(text);
        this.#set({ [side]: previous });
      } else if (isWhole) this.#pairType.onReplaced(side);
    });
    return false;
  }

  /** Opens a plan, or one of two documents. */
  async open(source: Source, side?: Side): Promise<void> {
    const isPlan = await this.context.analysis.isPlan(source);
    if (isPlan) this.#openPlan(source);
    else if (isPlan === false) await this.#openDocument(source, side);
  }

  /** Two related files are before and after. Three or more are the plans of separate stacks. */
  async openFiles(files: File[], side?: Side): Promise<void> {
    const [first, second] = files;
    if (first === undefined) return;
    if (second === undefined) return this.open(first, side);
    if (files.length > 2) return this.#openPlan(new StackFiles(files));
    const ordered = oldThenNew(first, second);
    const [old = "", now = ""] = await Promise.all(ordered.map(editableSource));
    this.#openPlan("");
    this.#set({ old, new: now });
    this.#pairType.onReplaced(...SIDES);
    this.#fileNames = ordered.map(({ name }) => name);
  }

  treatSidesAsStacks(): void {
    this.#record();
    this.#openSidesAsStacks();
  }

  #openSidesAsStacks(): void {
    const { host } = this.context;
    const files = SIDES.map((side, index) => new File([host[side]], this.#fileNames[index] ?? side));
    this.#setPlan(new StackFiles(files));
  }

  #openPlan(plan: Source): void {
    this.#record();
    this.#setPlan(plan);
  }

  /** Without a side, uses the one that the file name indicates, else a free or invalid one, else starts a new pair. */
  async #openDocument(source: Source, side?: Side): Promise<void> {
    const { host, analysis, announcer } = this.context;
    const document = await editableSource(source);
    const followsPlan = this.isPlan;
    this.#record();
    if (followsPlan) this.#set({ old: "", new: "" });
    this.#setPlan("");
    const named = source instanceof File ? sideNamed(source.name) : undefined;
    const free = SIDES.find((side) => isEmpty(host[side])) ?? SIDES.find((side) => analysis.errorIn(side));
    const target = side ?? named ?? free;
    this.#set(target === undefined ? { old: document, new: "" } : { [target]: document });
    this.#pairType.onReplaced(...(target === undefined || followsPlan ? SIDES : [target]));
    if (side === undefined) announcer.announce(`Opened as ${INPUT_NAME[target ?? "old"]}`);
  }

  #setPlan(plan: Source): void {
    if (this.example !== undefined || this.context.analysis.isSaved) this.#leaveExample();
    if (plan === this.context.host.plan) return;
    this.#clearResult();
    this.#set({ plan });
  }

  /** The rules and settings of an example must not apply to the user's input. A type that the user chose does. */
  #leaveExample(inputs: Partial<Inputs> = {}): void {
    const { type } = this.context.host;
    this.#reset({ ...inputs, type: type === this.example?.inputs.type ? "" : type });
  }

  #reset(changes: Partial<Inputs>, example?: Example): void {
    this.#clearResult();
    this.#set({ ...DEFAULT_INPUTS, ...changes });
    this.example = example;
    this.#pairType.reset();
    this.#parkedPlan = "";
    this.#isPlanTab = false;
    // The inputs may equal the previous ones, which would not trigger a run.
    this.context.analysis.schedule();
    this.share.reset();
  }

  #set(inputs: Partial<Inputs>): void {
    const { host } = this.context;
    this.#typingIn = undefined;
    this.#fileNames = [];
    this.#isUserChange = true;
    Object.assign(host, inputs);
    host.requestUpdate();
  }

  #record(run?: string): void {
    this.#original ??= this.#snapshot();
    this.#history.record(run);
  }

  #forgetEdits(): void {
    this.#original = undefined;
    this.#history.clear();
  }

  #snapshot(): Snapshot {
    return {
      ...inputsOf(this.context.host),
      example: this.example,
      parkedPlan: this.#parkedPlan,
      isPlanTab: this.#isPlanTab,
      isFromLink: this.share.isFromLink,
    };
  }

  #restore({ example, parkedPlan, isPlanTab, isFromLink, ...inputs }: Snapshot): void {
    const { host, analysis, navigation } = this.context;
    const isOtherResult = inputs.plan !== host.plan || inputs.report !== host.report;
    analysis.isRestored ||= isOtherResult;
    if (isOtherResult) this.#clearResult();
    else if (inputs.rules !== host.rules) this.rules.expectEffect();
    if (inputs.type !== host.type) this.#pairType.reset();
    // The focused control may belong to the view that goes away.
    if (navigation.focused !== null && (isOtherResult || isPlanTab !== this.#isPlanTab))
      void navigation.recover("[data-region]");
    this.#set(inputs);
    this.example = example;
    this.#parkedPlan = parkedPlan;
    this.#isPlanTab = isPlanTab;
    this.share.isFromLink = isFromLink;
  }

  #clearResult(): void {
    this.context.analysis.clear();
    this.#mayLoseFocus = this.context.navigation.focused !== null;
  }
}
