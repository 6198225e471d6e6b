// The tabs "Old and new" and "Plan". Each keeps its own rules and its saved report.

import type { Inputs } from "../engine/inputs.js";
import { isEmpty, type Source } from "../engine/source.js";
import type { Context } from "../ui/context.js";

/** The input of the inactive tab that the element's properties cannot hold. The two documents and their options stay there. */
export interface InactiveTab {
  readonly isPlan: boolean;
  readonly plan: Source;
  /** A saved report on two documents, which would otherwise hide the plan. */
  readonly report?: unknown;
  /** Undefined if that tab has no input yet. */
  readonly rules?: string | undefined;
}

export class Tabs {
  /** Whether the user has chosen the Plan tab, which has no plan yet. */
  isEmptyPlanChosen = false;
  inactive: InactiveTab = { isPlan: true, plan: "" };

  /** `firstRules` gives the rules of a tab that has no input yet. */
  constructor(
    private readonly host: Context["host"],
    private readonly set: (inputs: Partial<Inputs>) => void,
    private readonly firstRules: () => string,
  ) {}

  get #hasPlan(): boolean {
    return !isEmpty(this.host.plan);
  }

  get hasInactiveInput(): boolean {
    const { host, inactive } = this;
    const documents = inactive.isPlan ? [inactive.plan] : [host.old, host.new];
    return !documents.every(isEmpty) || inactive.report !== undefined;
  }

  /** Whether the user has left a plan or a report in the other tab, or is about to paste a plan. */
  get isUsed(): boolean {
    return this.isEmptyPlanChosen || !isEmpty(this.inactive.plan) || this.inactive.report !== undefined;
  }

  /** Shows a plan, or the other tab if it is empty. */
  switchTo(plan: Source): void {
    const { host } = this;
    if (isEmpty(plan) === this.#hasPlan) {
      const { rules = this.firstRules(), report } = this.inactive;
      this.inactive = { isPlan: this.#hasPlan, plan: host.plan, rules: host.rules, report: host.report };
      this.set({ rules, report });
    }
    this.set({ plan });
  }

  discardInactive(): void {
    this.inactive = { isPlan: !this.#hasPlan, plan: "" };
  }
}
