// Says where a verdict on two documents comes from, and how to get a more definite one.

import type { Coverage, Outcome } from "../generated/types.js";
import type { Difference } from "../text/differences.js";
import { listedIn, type UpdateBasis } from "./pair-basis.js";
import { keyText } from "./pair-fix-text.js";
import { code, enumerate, joinRich, rich } from "./rich-text.js";
import type { RichText, VerdictOptions } from "./types.js";

export const keysText = (differences: readonly Difference[]): RichText =>
  enumerate(differences, ({ path }) => keyText(path));

/** Explains an outcome, given the differences that cause it. */
export function basisText(
  { action }: Outcome,
  causes: readonly Difference[],
  basis: UpdateBasis,
  coverage: Coverage,
  options: VerdictOptions,
): RichText {
  if (action === "replace") return forcingText(causes, coverage);
  if (action !== "update" || basis === "rules") return [];
  const { source } = coverage;
  if (basis === "none") return joinRich([gapText(causes, coverage), howToFindOut(coverage, options)]);
  return rich`${source ?? ""} does not mark ${keysText(causes)} as forcing replacement. Some replacements are conditional, so confirm with ${preview(coverage)}.`;
}

function forcingText(causes: readonly Difference[], { source, forcing, isManifest }: Coverage): RichText {
  const marked = listedIn(forcing, causes);
  if (source === null || marked.length === 0) return [];
  if (!isManifest) return rich`${source} marks ${keysText(marked)} as forcing replacement.`;
  return rich`${keysText(marked)} ${marked.length === 1 ? "is" : "are"} immutable in ${source}. The API server rejects the update, so the object must be deleted and created again.`;
}

/** Why the facts, if there are any, leave the outcome open. */
function gapText(causes: readonly Difference[], { type, source, conditional, unlisted }: Coverage): RichText {
  if (source === null) return type === "" ? [] : rich`No provider facts apply to ${code(type)}.`;
  const [sometimes, unknown] = [listedIn(conditional, causes), listedIn(unlisted, causes)];
  return joinRich([
    sometimes.length === 0
      ? []
      : rich`According to ${source}, ${keysText(sometimes)} can force replacement, depending on the values.`,
    unknown.length === 0 ? [] : rich`${source} does not list ${keysText(unknown)} for ${code(type)}.`,
  ]);
}

function howToFindOut(coverage: Coverage, { surface, isLog }: VerdictOptions): RichText {
  const { type, source } = coverage;
  if (source !== null) return rich`Use ${preview(coverage)} to get a definite verdict.`;
  const chooseType = surface === "page" ? ["Choose a resource type"] : rich`Pass ${code("--type")}`;
  const mark = type === "" && !isLog ? rich`${chooseType} or mark` : ["Mark"];
  return rich`${mark} the immutable keys${surface === "page" ? "" : rich` in ${code("--rules")}`} to get a definite verdict.`;
}

/** Accounts for the keys that provider facts exclude from the comparison. */
export const unsetText = ({ unset, source }: Coverage): RichText =>
  unset.length === 0
    ? []
    : rich`New omits ${enumerate(unset, code)}, which ${source ?? ""} computes or defaults.`;

/** The tool's own prediction. */
function preview({ type, isManifest }: Coverage): RichText {
  if (isManifest) return code("kubectl apply --dry-run=server");
  return [type.includes("::") ? "a change set" : type.includes(":") ? "a preview" : "a plan"];
}
