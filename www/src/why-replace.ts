import {
  type CSSResultGroup,
  html,
  LitElement,
  nothing,
  type PropertyDeclarations,
  type PropertyValues,
  type TemplateResult,
  unsafeCSS,
} from "lit";
import type { Dialect, OldIs, SharedOptions } from "whyreplace";
import { aliasSummary } from "#package/compat/aliases.js";
import { ComparisonController, DOCUMENTS, type Inputs, isNothing } from "./engine/analysis.js";
import { type Given, NOTHING, SETTINGS } from "./engine/inputs.js";
import type { Example } from "./examples/first.js";
import { emptyState, examplesMenu } from "./examples/view.js";
import { InputPart } from "./input/controller.js";
import { Intake } from "./input/drop.js";
import { inputView, planInput, rulesInput } from "./input/view.js";
import { commandsFor } from "./keyboard/commands.js";
import { commandOf } from "./keyboard/shortcuts.js";
import { lazy, loadLazy } from "./load-lazy.js";
import { TEXT } from "./messages.js";
import { OutputPart } from "./output.js";
import pairStyles from "./pair/pair.css?inline";
import type { PlanVerdict, VerdictDetail, WhyReplaceElement } from "./public.js";
import type { Answer, Source } from "./report/types.js";
import { ResultPart } from "./result.js";
import { RuleChoices } from "./rules/controller.js";
import styles from "./styles.css?inline";
import { Announcer } from "./ui/announcer.js";
import { focusOf, isActive, makeActive } from "./ui/focus.js";
import { Navigation } from "./ui/navigation.js";
import { isDecided } from "./ui/tone.js";

/**
 * `<why-replace>`: two documents, or a plan in their place, and a rule set in, the verdict and its reasons out. A `report`
 * that was made before takes their place: it is shown without WebAssembly and without a worker.
 */
export class WhyReplace extends LitElement implements WhyReplaceElement, Given {
  static override readonly styles: CSSResultGroup = [unsafeCSS(styles), unsafeCSS(pairStyles)];
  static override readonly properties: PropertyDeclarations = {
    old: {},
    new: {},
    plan: {},
    report: {},
    rules: {},
    type: { useDefault: true },
    oldIs: { attribute: "old-is", useDefault: true },
    olds: { noAccessor: true },
    dialect: { useDefault: true },
    options: { attribute: false },
    readonly: { type: Boolean, reflect: true },
    shareBase: { attribute: false },
    examples: { attribute: false },
    example: {},
  };

  declare readonly renderRoot: ShadowRoot;

  declare old: Source;
  declare new: Source;
  declare plan: Source;
  /** A report as plain data or as JSON, in place of what it was made of. */
  declare report: unknown;
  declare rules: string;
  declare type: string;
  declare oldIs: OldIs | "guess";
  declare dialect: Dialect;
  declare options: SharedOptions;
  declare readonly: boolean;
  /** What can be opened from the menu. */
  declare examples: readonly Example[];
  /** The address of the page that opens shared links; without it nothing is offered to be shared. */
  declare shareBase: string | undefined;
  /** The id of the example to open with. */
  declare example: string | undefined;

  readonly #comparison = new ComparisonController(
    this,
    (answer) => this.#decided(answer),
    async (report, shape) => new (await loadLazy()).Recorded(report, shape),
  );
  readonly #navigation = new Navigation(this);
  readonly #announcer = new Announcer(this);
  readonly #choices = new RuleChoices(this, this.#comparison, this.#announcer, () =>
    this.#input.stopTyping(),
  );
  readonly #result = new ResultPart(this, this.#comparison, this.#choices, this.#navigation, this.#announcer);
  readonly #output = new OutputPart(
    this,
    this.#comparison,
    this.#navigation,
    this.#announcer,
    () => this.#result.plan?.resources,
    (given) => {
      this.#input.begin(given);
      // The verdict is seen first.
      this.#input.fold(false);
    },
  );
  readonly #input = new InputPart(
    this,
    this.#comparison,
    this.#choices,
    this.#navigation,
    this.#announcer,
    () => this.#output.leave(),
  );
  readonly #intake = new Intake(this, {
    isFor: (event) => !this.readonly && this.isFor(event),
    keepsPaste: (event) => this.#isBehindDialog || focusOf(event) === "text",
    takeText: (text) => this.#input.take(text),
    takeFiles: (files, side) => this.#input.takeFiles(files, side),
  });
  readonly #commands = commandsFor({
    page: this,
    comparison: this.#comparison,
    choices: this.#choices,
    navigation: this.#navigation,
    announcer: this.#announcer,
    input: this.#input,
    output: this.#output,
    result: this.#result,
  });
  /** The example to open with may come later than its id. */
  #isExampleWanted = false;
  #areLettersOn = true;

  constructor() {
    super();
    Object.assign(this, NOTHING, { examples: [], readonly: false });
    this.addEventListener("focusin", () => makeActive(this));
  }

  /** @deprecated Use `oldIs`. */
  get olds(): OldIs {
    return this.oldIs === "state" ? "state" : "inputs";
  }

  set olds(value: OldIs | null) {
    this.oldIs = value ?? "inputs";
  }

  override connectedCallback() {
    super.connectedCallback();
    window.addEventListener("keydown", this.#keyPressed);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    window.removeEventListener("keydown", this.#keyPressed);
    if (isActive(this)) makeActive(undefined);
  }

  protected override willUpdate(changed: PropertyValues) {
    const example = this.examples.find(({ id }) => id === this.example);
    if (changed.has("example")) this.#isExampleWanted = true;
    if (this.#isExampleWanted && example !== undefined) {
      this.#isExampleWanted = false;
      this.#input.load(example);
    }
    this.#comparison.inputs = this.#inputs();
    this.#input.checkExample();
    this.#renew((...names) => names.some((name) => changed.has(name)));
    this.#input.unfoldProblems();
    // No result brings it then.
    if (lazy === undefined && isNothing(this)) void loadLazy().then(() => this.requestUpdate());
  }

  /** What was known is forgotten as far as it was about something else, and what is there now is compared. */
  #renew(hasChanged: (...names: (keyof Given)[]) => boolean) {
    if (hasChanged("plan", "report")) this.#result.plan?.renew();
    if (hasChanged("report")) this.#comparison.forget();
    if (hasChanged(...DOCUMENTS, "report")) {
      this.#comparison.renew();
      this.#choices.renew();
    }
    if (hasChanged(...DOCUMENTS, "report", ...SETTINGS)) this.#comparison.schedule(this.#input.patience);
  }

  #inputs(): Inputs {
    const { old, new: now, plan, report, type, dialect, options } = this;
    const oldIs = this.oldIs === "guess" ? "inputs" : this.oldIs;
    const rules = this.rules.trim() === "" ? "{}" : this.rules;
    const settings = { ...options, ...(type === "" ? {} : { type }), rules, oldIs, dialect };
    return { old, new: now, plan, report, settings };
  }

  async #decided(answer: Answer) {
    await this.#result.decided(answer, this.#input, this.#output);
    const { plan, format } = answer;
    if (plan !== null) {
      this.#tellVerdict({
        format: format as PlanVerdict["format"],
        summary: aliasSummary({ ...plan.summary }),
      });
    } else if (isDecided(answer)) {
      const { plain, verdict, counts } = answer.resource;
      this.#tellVerdict({ format: "pair", plain, raw: plain, verdict, counts });
    }
  }

  #tellVerdict(detail: VerdictDetail) {
    this.dispatchEvent(new CustomEvent("why-replace-verdict", { detail, bubbles: true, composed: true }));
  }

  protected override render() {
    const load = (example: Example) => this.#input.load(example);
    const lettersSwitched = (areOn: boolean) => {
      this.#areLettersOn = areOn;
      this.requestUpdate();
    };
    const { status, done } = this.#announcer;
    lazy?.dress(this.renderRoot);
    return html`
      ${this.readonly ? nothing : this.#bar(load)}
      ${this.#output.sharingView()}
      ${this.readonly ? nothing : inputView(this.#input)}
      ${!isNothing(this) ? this.#result.view(this.#input, this.#output) : this.readonly ? nothing : emptyState(this.examples, load)}
      ${this.readonly || this.#comparison.isRecorded ? nothing : rulesInput(this.#input)}
      ${lazy?.help(this.#areLettersOn, lettersSwitched)}
      <p class="for-readers" role="status" id="status">${status}</p>
      ${done === "" ? nothing : html`<p class="done" aria-hidden="true">${done}</p>`}
      ${this.#intake.isOver ? html`<div class="drop">${TEXT.dropHere}</div>` : nothing}
    `;
  }

  #bar(load: (example: Example) => void): TemplateResult {
    const { isRecorded, isCurrent } = this.#comparison;
    const { isPlan } = this.#input;
    const { canUndo } = this.#choices;
    const { undo, share, help } = this.#commands;
    return html`<div class="bar">
        ${this.examples.length > 0 ? examplesMenu(this.examples, load) : nothing}
        ${isPlan || isRecorded ? nothing : html`<button @click=${() => this.#input.swap()}>Swap ⇄</button>`}
        <button @click=${() => this.#input.clear()}>Clear</button>
        ${isPlan ? planInput(this.#input) : html`<span class="gap"></span>`}
        ${
          isRecorded || (isPlan && !canUndo)
            ? nothing
            : html`<button aria-disabled=${!canUndo} @click=${undo}>Undo rule change</button>`
        }
        ${this.shareBase === undefined ? nothing : html`<button ?disabled=${!isCurrent} @click=${share}>Share…</button>`}
        <button @click=${help}>Keys <kbd aria-hidden="true">?</kbd></button>
      </div>`;
  }

  /** Opens what a link carries: the part of its address from the `#` on. */
  async open(fragment: string) {
    await this.#output.open(fragment);
  }

  /** Whether something that happens in the page is for this element. */
  protected isFor(_event: Event): boolean {
    return isActive(this);
  }

  get #isBehindDialog(): boolean {
    return this.renderRoot.querySelector("dialog[open]") !== null;
  }

  #keyPressed = (event: KeyboardEvent) => {
    if (!this.isFor(event) || event.defaultPrevented) return;
    const command = commandOf(event, focusOf(event), this.#areLettersOn);
    if (command === undefined) return;
    if (command !== "close") {
      if (this.#isBehindDialog) return;
      event.preventDefault();
    }
    this.#commands[command]();
  };
}
