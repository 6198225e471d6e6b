// What the element is given: documents, or a report in their place, and what decides about them.

import type { Dialect, OldIs, SharedOptions } from "whyreplace";
import type { Source } from "../report/types.js";
import type { DOCUMENTS } from "./analysis.js";

export interface Given extends Record<(typeof DOCUMENTS)[number], Source> {
  /** A report as plain data or as JSON, in place of what it was made of. */
  report: unknown;
  rules: string;
  type: string;
  oldIs: OldIs | "guess";
  dialect: Dialect;
  options: SharedOptions;
}

/** What decides about the documents. */
export const SETTINGS = ["rules", "type", "oldIs", "dialect", "options"] as const;

/** What an element begins with. */
export const NOTHING: Given = {
  old: "",
  new: "",
  plan: "",
  report: undefined,
  rules: "{}",
  type: "",
  oldIs: "inputs",
  dialect: "json",
  options: {},
};
