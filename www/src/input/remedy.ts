// Tries the edits that a remedy makes to New, and takes them back.

import type { Inputs } from "../engine/inputs.js";
import type { Example } from "../examples/examples.js";
import { isRewrittenAsJson, REWRITTEN_AS_JSON } from "../report/corrected.js";
import { DisplayError } from "../report/errors.js";
import { SIDES, type Side } from "../report/types.js";
import type { Context } from "../ui/context.js";
import type { Panels } from "./panels.js";

/** The documents after a remedy was tried, and New before that. */
export interface TriedRemedy extends Pick<Inputs, Side> {
  readonly untriedNew: string;
}

interface RemedyOwner {
  readonly context: Context;
  readonly isPlan: boolean;
  readonly panels: Panels;
  readonly undo: { watch(): () => boolean };
  example: Example | undefined;
  edit(inputs: Partial<Inputs>): void;
}

export class RemedyTrial {
  tried: TriedRemedy | undefined;

  constructor(private readonly input: RemedyOwner) {}

  /** New as it was before any remedy was tried. It outlasts answers, but not an edit to either document. */
  get untriedNew(): string | undefined {
    const { input, tried } = this;
    const isCurrent = !input.isPlan && SIDES.every((side) => input.context.host[side] === tried?.[side]);
    return isCurrent ? tried?.untriedNew : undefined;
  }

  /** Replaces New with the corrected document, once the current input has its result. */
  async apply(): Promise<void> {
    const { context, undo, panels } = this.input;
    const { host, analysis, announcer } = context;
    await analysis.settle();
    if (!analysis.isCurrent || analysis.isPending || !analysis.result?.pair?.canCorrect) return;

    const hasChanged = undo.watch();
    const untriedNew = this.untriedNew ?? host.new;
    if (typeof untriedNew !== "string") return;

    try {
      const text = await (await analysis.query("correctedNew")).text();
      if (hasChanged()) return;

      if (isRewrittenAsJson(analysis.problems, text)) announcer.toast(REWRITTEN_AS_JSON);
      this.#rewriteNew(text);
      this.tried = { old: host.old, new: text, untriedNew };
      // Without its edits, the remedy can move above the table.
      panels.expectFocusLoss();
    } catch (error) {
      announcer.toast(error instanceof DisplayError ? error.message : "New was not edited. Try again.");
    }
  }

  /** Restores only New, so the answers that were given since the remedy stay. */
  revert(): void {
    const { untriedNew } = this;
    if (untriedNew === undefined) return;

    this.#rewriteNew(untriedNew);
    this.tried = undefined;
    this.input.context.announcer.announce("Undone");
  }

  /** An example stays one, so that a paste still drops its rules. */
  #rewriteNew(text: string): void {
    const { input } = this;
    input.edit({ new: text });
    input.example &&= { ...input.example, inputs: { ...input.example.inputs, new: text } };
  }
}
