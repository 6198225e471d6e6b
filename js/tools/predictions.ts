import type { Coverage, Format } from "../generated/types.js";

/** The formats whose actions whyreplace predicts rather than reads, with the caveat to show for each. */
export const PREDICTION_CAVEAT: Partial<Record<Format, string>> = {
  "cloudformation-templates": "Predicted from two templates. Create a change set to confirm.",
};

export const isPredicted = (format: Format): boolean => Object.hasOwn(PREDICTION_CAVEAT, format);

/** How the tool of a type makes its own prediction. The spelling of the type tells the tool, even if no provider facts cover it. */
export function previewFor(coverage: Coverage | undefined): string {
  const { type = "", isManifest = false } = coverage ?? {};
  if (isManifest) return "`kubectl apply --dry-run=server`";
  if (type.includes("::")) return "a change set";
  return type.includes(":") ? "a preview" : "a plan";
}
