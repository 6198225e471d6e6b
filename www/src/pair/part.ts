// The result for two documents: the verdict, then a row for each differing key.

import { html, nothing, type TemplateResult } from "lit";
import { outcomeLine } from "#package/text/pair-summary.js";
import type { ComparisonController } from "../engine/analysis.js";
import { lazy } from "../load-lazy.js";
import type { Answer, PairAnswer } from "../report/types.js";
import type { RuleChoices } from "../rules/controller.js";
import type { RowsView } from "../rules/controls.js";
import { pairTable } from "../table/table.js";
import type { Announcer } from "../ui/announcer.js";
import { focus } from "../ui/focus.js";
import type { Page } from "../ui/navigation.js";
import { marked } from "../ui/text.js";
import type { Decided } from "../ui/tone.js";
import { pairVerdict, type VerdictView } from "./view.js";

export class PairPart {
  constructor(
    private readonly host: Page,
    private readonly comparison: ComparisonController,
    private readonly choices: RuleChoices,
    private readonly announcer: Announcer,
  ) {}

  decided({ pair, unlisted }: Answer, isAnnounced: boolean): void {
    // Keys that only Old has are listed even when the user treats them as computed.
    if (unlisted.unmanaged > 0 && !this.comparison.isRecorded) void this.comparison.moreKeys("unmanaged", 0);
    if (isAnnounced || pair === null) return;
    this.announcer.announce(
      [pair.headline, ...pair.outcomes.map(outcomeLine)].join(". ").replaceAll("`", ""),
    );
  }

  view(
    rows: RowsView,
    pair: PairAnswer,
    staleness: string | null,
    copy: VerdictView["copy"],
  ): TemplateResult {
    const { answer, canChoose, showRow } = rows;
    const { replaces } = answer.resource.verdict;
    const { spellings } = pair;
    const hasRows = answer.total + spellings.length > 0;
    return html`<div class="detail">
      ${pairVerdict({ pair, staleness, canChoose, replaces, showRow, copy, acceptRules: () => void this.#acceptRules() })}
      ${hasRows ? pairTable({ ...rows, spellings, opened: (row) => lazy?.openedRow(rows, row) ?? nothing }) : nothing}
      ${stables(answer)}
    </div>`;
  }

  /** Adds every rule that has evidence, as one undo step. */
  async #acceptRules(): Promise<void> {
    await this.choices.accept(...(await this.comparison.suggestions()));
    // The focused button disappears.
    focus(this.host.renderRoot.querySelector<HTMLElement>(".verdict"));
  }
}

/** What others may rely on while an update is pending. */
function stables({ resource }: Decided) {
  const { stables } = resource.verdict;
  if (stables.length === 0) return nothing;
  return html`<p class="stables">Known before the apply: ${marked(stables.join(", "))}</p>`;
}
