// Writes the user's input into the element's properties, with undo.

import type { PropertyValues } from "lit";
import type { Input } from "whyreplace";
import type { Direction } from "../editor/types.js";
import {
  DEFAULT_INPUTS,
  DOCUMENTS,
  hasInput,
  type Inputs,
  inputsOf,
  NO_RULES,
  SETTINGS,
} from "../engine/inputs.js";
import { isEmpty, type Source } from "../engine/source.js";
import type { Example } from "../examples/examples.js";
import { DisplayError } from "../report/errors.js";
import { type Problem, type Result, SIDES, type Side } from "../report/types.js";
import type { RulesController } from "../rules/controller.js";
import type { ShareController } from "../share/controller.js";
import type { Context } from "../ui/context.js";
import { History } from "./history.js";
import { Opener } from "./opener.js";
import { PairType } from "./pair-type.js";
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
  readonly panels = { documents: true, rules: false, menu: false };
  /** The example, until its documents are edited. */
  example: Example | undefined;
  readonly typeField: TypeField;
  readonly opener: Opener;

  readonly #pairType: PairType;
  readonly #history = new History(() => this.#snapshot());
  #isPlanTab = false;
  /** The plan that the Plan tab shows again after a visit to the other tab. */
  #parkedPlan: Source = "";
  /** The input that a script has set, once the user has changed it. */
  #original: Snapshot | undefined;
  /** Whether the user, rather than a script, has made the changes that are not rendered yet. */
  #isUserChange = false;
  /** The input right after "Try the fix". */
  #fixed: Snapshot | undefined;
  #typingIn: Input | undefined;
  #typingTimer: ReturnType<typeof setTimeout> | undefined;
  #mayLoseFocus = false;
  #seenProblems: readonly Problem[] = [];

  constructor(
    readonly context: Context,
    readonly rules: RulesController,
    private readonly share: ShareController,
  ) {
    this.typeField = new TypeField(context);
    this.#pairType = new PairType(context.host, () => this.#set({ type: "" }));
    this.opener = new Opener(context, this.#pairType, {
      hasExample: () => this.example !== undefined,
      leaveExample: (inputs) => this.#leaveExample(inputs),
      record: () => this.#record(),
      set: (inputs) => this.#set(inputs),
      setPlan: (plan) => this.#setPlan(plan),
    });
    rules.beforeEdit = () => {
      this.#record();
      this.#isUserChange = true;
    };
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
    const hasSettings = ![NO_RULES, ""].includes(host.rules.trim()) || Object.keys(host.options).length > 0;
    return this.example === undefined && (hasInput(inputs) || hasSettings) && !this.share.isLinked(inputs);
  }

  get isFixApplied(): boolean {
    return this.#fixed !== undefined && !this.#history.differs(this.#fixed) && this.canStep("undo");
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

  /** Notices inputs that a script has set, and expands panels that have new errors. */
  beforeRender(changed: PropertyValues): void {
    const { host, analysis } = this.context;
    const haveDocumentsChanged = DOCUMENTS.some((name) => changed.has(name));
    if (haveDocumentsChanged && hasInput(host)) this.#isPlanTab = false;
    if (haveDocumentsChanged && !this.#isUserChange) this.#forgetEdits();
    if (this.#original && !this.#isUserChange)
      for (const name of SETTINGS)
        if (changed.has(name)) Object.assign(this.#original, { [name]: host[name] });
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
    const areUnrelated = this.opener.fileNames.length > 0 && sincePrevious?.isComparable === false;
    if (areUnrelated) this.opener.openSidesAsStacks();
    return areUnrelated;
  }

  /** Ties the type to the compared pair, and focuses the result if the new input has replaced the focused control. */
  afterResult(): void {
    if (this.context.analysis.result?.pair) this.#pairType.onCompared();
    if (this.#mayLoseFocus) void this.context.navigation.recover(".plan-summary, .verdict");
    this.#mayLoseFocus = false;
  }

  setOpen(panel: keyof InputController["panels"], isOpen: boolean): void {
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

  /** Replaces New with the corrected document. An example stays one, so that a paste still drops its rules. */
  async applyFix(): Promise<void> {
    const { analysis, announcer } = this.context;
    if (!analysis.isCurrent || analysis.isPending) return;
    const before = this.#snapshot();
    try {
      const text = await (await analysis.query("correctedNew")).text();
      if (this.#history.differs(before)) return;
      this.edit({ new: text });
      this.example &&= { ...this.example, inputs: { ...this.example.inputs, new: text } };
      this.#fixed = this.#snapshot();
    } catch (error) {
      announcer.toast(error instanceof DisplayError ? error.message : "The fix was not applied. Try again.");
    }
  }

  canStep(direction: Direction): boolean {
    return !this.context.host.readonly && this.#history.can(direction);
  }

  /** Undoes or redoes the last change to the documents, rules or settings. */
  step(direction: Direction): void {
    const { pending } = this.opener;
    // A paste that is still being read is the last change.
    if (pending.size > 0) {
      void Promise.allSettled(pending).then(() => this.step(direction));
      return;
    }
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
    this.#history.endRun();
    this.#typingIn = undefined;
    this.context.host.requestUpdate();
  }

  treatSidesAsStacks(): void {
    this.#record();
    this.opener.openSidesAsStacks();
  }

  #setPlan(plan: Source): void {
    if (this.example !== undefined || this.context.analysis.isSaved) this.#leaveExample();
    if (plan === this.context.host.plan) return;
    this.#history.endRun();
    this.#parkedPlan = "";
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
    this.panels.menu = false;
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
    this.opener.fileNames = [];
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
