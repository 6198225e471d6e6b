// What comes out: the verdict on two documents or on a plan, its rows, and what can be done with them.

import { html, nothing, type TemplateResult } from "lit";
import type { Suggestion } from "whyreplace";
import { type ComparisonController, sizeOfAll } from "./engine/analysis.js";
import { isEmpty } from "./engine/source.js";
import { waiting } from "./examples/view.js";
import type { InputPart } from "./input/controller.js";
import { lazy, loadLazy } from "./load-lazy.js";
import { TEXT, UNLISTED } from "./messages.js";
import type { OutputPart } from "./output.js";
import { PairPart } from "./pair/part.js";
import { PAIR_UNLISTED } from "./pair/words.js";
import type { PlanPart } from "./plan/controller.js";
import { type Answer, type Row, SIDES } from "./report/types.js";
import type { RuleChoices } from "./rules/controller.js";
import type { RowsView } from "./rules/controls.js";
import type { Announcer } from "./ui/announcer.js";
import type { Navigation, Page } from "./ui/navigation.js";
import { type Decided, isDecided } from "./ui/tone.js";

export class ResultPart {
  /** The list of a plan; nothing before there was one. */
  plan: PlanPart | undefined;
  readonly pair: PairPart;

  constructor(
    private readonly page: Page & { readonly readonly: boolean; readonly clientWidth: number },
    private readonly comparison: ComparisonController,
    private readonly choices: RuleChoices,
    private readonly navigation: Navigation,
    private readonly announcer: Announcer,
  ) {
    this.pair = new PairPart(page, comparison, choices, announcer);
  }

  /** Another decision, which the page may tell by itself. */
  async decided(answer: Answer, input: InputPart, output: OutputPart) {
    output.renew();
    const plan = answer.plan === null ? undefined : await this.#toPlan();
    // Of a plan that came with a link, what it was made of is shown.
    const item = output.arrive(plan?.items ?? []);
    if (item !== undefined) void plan?.choose(item);
    const isTold = this.choices.tellEffect(answer);
    if (answer.plan !== null) void plan?.decided(answer.plan, isTold);
    else if (isDecided(answer)) this.pair.decided(answer, isTold);
    void input.arrive();
  }

  async #toPlan(): Promise<PlanPart> {
    const { PlanPart } = await loadLazy();
    this.plan ??= new PlanPart(this.page, this.comparison, this.announcer);
    this.page.requestUpdate();
    return this.plan;
  }

  view(input: InputPart, output: OutputPart): TemplateResult {
    const { answer, failure, isSlow, isWithoutRules, problems, otherProblems } = this.comparison;
    const lacking = this.#lacking(input);
    return html`
      ${input.example === undefined ? nothing : html`<p class="example"><b>Example</b> ${TEXT.example(input.example.name)}</p>`}
      ${failure === undefined ? nothing : html`<p class="failure" role="alert">${failure}</p>`}
      ${isSlow ? this.#progress(input) : nothing}
      ${isWithoutRules && lacking === null ? html`<p class="staleness">${TEXT.withoutRules}</p>` : nothing}
      ${lacking !== null ? waiting(lacking) : answer === undefined ? nothing : this.#answered(answer, output)}
      ${lacking !== null || answer === undefined ? nothing : output.takeawaysView()}
      ${lazy?.notes(this.page.readonly ? problems : otherProblems)}
    `;
  }

  /** What must come before there can be a verdict, or null. */
  #lacking(input: InputPart): string | null {
    const { answer, isStale, isRecorded } = this.comparison;
    const missing = input.isPlan || isRecorded ? undefined : SIDES.find((side) => isEmpty(input.given[side]));
    if (missing === undefined && (answer !== undefined || !isStale)) return null;
    const broken = SIDES.find((side) => input.complaint(side) !== undefined);
    if (broken !== undefined) return TEXT.fixDocument(broken);
    return missing === undefined ? null : TEXT.waiting(missing);
  }

  #progress({ given }: InputPart): TemplateResult {
    const label = TEXT.busy(sizeOfAll(given));
    const cancel = () => {
      this.comparison.cancel();
      // The button that had the focus goes.
      this.navigation.to("[data-region]");
    };
    return html`<p class="progress">
      <progress aria-label=${label}></progress> ${label}
      <button class="small" @click=${cancel}>Cancel</button>
    </p>`;
  }

  #answered(answer: Answer, output: OutputPart) {
    const rows = isDecided(answer) ? this.#rows(answer) : undefined;
    const below = isDecided(answer) ? this.#unlisted(answer) : nothing;
    if (answer.plan === null) {
      return (
        rows &&
        answer.pair && [
          this.pair.view(
            rows,
            answer.pair,
            this.#staleness,
            (what) => void output.copy(what, { isSuggested: true }),
          ),
          below,
        ]
      );
    }
    const detail = rows
      ? this.plan?.detail(rows.answer, rows, below)
      : html`<p class="waiting">${TEXT.noneChosen}</p>`;
    return this.plan?.view(answer.plan, this.#staleness, detail);
  }

  /** Why the result is not that of what is written now, or null. */
  get #staleness(): string | null {
    const { isStale, problems } = this.comparison;
    if (!isStale) return null;
    const isOldRules = problems.every(({ document }) => document === "rules") && problems.length > 0;
    return isOldRules ? TEXT.forPreviousRules : TEXT.forPrevious;
  }

  /** Whether choices can be written into the rules. */
  get canChoose(): boolean {
    const { isStale, isWithoutRules, isRecorded } = this.comparison;
    return !this.page.readonly && !isStale && !isWithoutRules && !isRecorded;
  }

  /** The rows of the resource that is shown, and what can be done with them. */
  #rows(answer: Decided): RowsView {
    const { comparison, choices, navigation, canChoose } = this;
    const { wordsAt, sharedType } = choices;
    return {
      answer,
      comparison,
      sharedType,
      canChoose,
      wordsAt,
      choose: (path, families, words) => choices.choose(path, families, words),
      accept: (suggestion, row) => this.#accept(suggestion, row),
      toggle: ({ path }) => comparison.toggle(path),
      look: (row) => this.look(row),
      inside: (row) => {
        const found = comparison.insides.get(row.path);
        return found && lazy?.inside({ row, found, rule: wordsAt(row.path) });
      },
      more: async () => navigation.toRow((await comparison.more())?.path),
      showRow: (path) => navigation.toRow(path),
    };
  }

  async #accept(suggestion: Suggestion, row: Row) {
    await this.choices.accept(suggestion);
    // The button that had the focus goes.
    void this.navigation.toRow(row.path);
  }

  /** What is counted opens. */
  #unlisted({ unlisted, isThreeWay, plan }: Decided) {
    const { comparison } = this;
    // Of three sides the core lists none, and of a report that was made before there is no core.
    if (isThreeWay || comparison.isRecorded) return nothing;
    return lazy?.unlistedKeys({
      names: plan === null ? PAIR_UNLISTED : UNLISTED,
      counts: unlisted,
      listed: comparison.unlisted,
      list: (which) => comparison.list(which),
      more: async (which, from) => {
        await comparison.moreKeys(which, from);
        await this.page.updateComplete;
        // With the last keys the button goes.
        if (this.navigation.focused === null) this.navigation.to(`#unlisted-${which}`);
      },
    });
  }

  /** Shows what is inside a row, or no longer. */
  async look(row: Row) {
    await loadLazy();
    await this.comparison.lookInside(row);
    if (!this.comparison.insides.has(row.path)) return;
    await this.navigation.showInside(row.path);
    this.announcer.announce(TEXT.opened(row.path));
  }

  /** Lists the keys that did not change, and goes there. */
  async listUnchanged() {
    await this.comparison.list("unchanged");
    await this.page.updateComplete;
    this.navigation.to("#unlisted-unchanged");
    const listed = this.comparison.unlisted.get("unchanged");
    if (listed !== undefined) this.announcer.announce(TEXT.keysListed(listed.total));
  }
}
