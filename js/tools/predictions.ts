import type { Format } from "../generated/types.js";

/** The formats whose actions whyreplace predicts rather than reads, with the caveat to show for each. */
export const PREDICTION_CAVEAT: Partial<Record<Format, string>> = {
  "cloudformation-templates": "Predicted from two templates. Create a change set to confirm.",
};
