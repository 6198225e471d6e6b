// The plan that the reader pasted or opened before the current one. Only they know whether both are of one stack.

import { savedReportIn } from "../engine/saved-report.js";
import { editableSource, type Source, StackFiles } from "../engine/source.js";

interface OpenedPlan {
  readonly source: Source;
  /** Undefined until it has been read, and if the plan cannot be compared. */
  copy?: Source | undefined;
}

/** It is immutable, so that undo can restore it. */
export class OpenedPlans {
  constructor(
    private readonly last?: OpenedPlan,
    private readonly previous?: OpenedPlan,
  ) {}

  with(source: Source): OpenedPlans {
    if (source === this.last?.source) return this;

    const plan: OpenedPlan = { source };
    // The analysis reports a file that cannot be read.
    comparableCopy(source).then(
      (copy) => Object.assign(plan, { copy }),
      () => undefined,
    );
    return new OpenedPlans(plan, this.last);
  }

  /** The previous plan and the last one. Undefined unless the last one is `shown`. */
  pair(shown: Source): { old: Source; new: Source } | undefined {
    const { last, previous } = this;
    if (shown !== last?.source || shown instanceof StackFiles || previous?.copy === undefined)
      return undefined;
    return { old: previous.copy, new: last.copy ?? shown };
  }
}

/** The next plan often overwrites a file, which the browser then refuses to read. A saved report lacks its input. */
async function comparableCopy(source: Source): Promise<Source | undefined> {
  if (source instanceof StackFiles || (await savedReportIn(source)) !== undefined) return undefined;

  const plan = await editableSource(source);
  return plan instanceof File ? new File([await new Response(plan.stream()).blob()], plan.name) : plan;
}
