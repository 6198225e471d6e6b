// The title of a comment, which states the worst consequence.

import { omissionLabel } from "../../view/captions.js";
import type { GateView, PlanView, ReportView, RiskView } from "../../view/types.js";
import { inline } from "./escape.js";

export const STOP = "🛑";
const WARNING = "⚠️";

export function symbolOf({ worst }: RiskView): string {
  if (worst === "none") return "";
  return worst === "data-loss" || worst === "not-copied" ? STOP : WARNING;
}

export const totalsText = ({ summary }: PlanView): string => `${summary.subject}: ${summary.headline}`;

/** `name` is the user's title, and may be empty. */
export function titleText(view: ReportView, name: string, gate?: GateView): string {
  const doubts: string[] = [];
  if (view.kind === "plan" && view.isIncomplete) doubts.push(omissionLabel(view.summary));
  if (gate?.result === "undecided" && gate.flags !== "") doubts.push("Gate inconclusive");
  const symbol = gate?.result === "failed" ? STOP : ownSymbol(view) || (doubts.length > 0 ? WARNING : "");
  const parts = [inline([name]), ...doubts, headlineOf(view, gate)];
  return `${symbol && `${symbol} `}${parts.filter(Boolean).join(" · ")}`;
}

function ownSymbol(view: ReportView): string {
  if (view.kind === "plan") return symbolOf(view.risk);
  return view.isRejected ? STOP : "";
}

function headlineOf(view: ReportView, gate?: GateView): string {
  if (view.kind === "plan") {
    // If the gate did not pass but no risk was found, show the totals instead of a reassuring headline.
    const contradictsGate = view.risk.worst === "none" && gate !== undefined && gate.result !== "passed";
    return (contradictsGate ? "" : inline(view.risk.headline)) || inline([totalsText(view)]);
  }
  if (view.headline) return view.headline;
  return view.comparisons.map(({ headline }) => headline).join("; ") || "The input could not be read";
}
