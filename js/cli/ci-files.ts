// A private channel to integrations/report.mjs, which needs several outputs of one run: standard input cannot be read twice.

import { appendFileSync, writeFileSync } from "node:fs";
import type { CiSummary } from "./ci-summary.js";
import { io } from "./io.js";

/** Computes only the files that an integration has asked for. */
export function writeCiFiles(summary: () => CiSummary, html: () => Iterable<string>): void {
  const { WHYREPLACE_INTERNAL_SUMMARY: summaryFile, WHYREPLACE_INTERNAL_HTML: htmlFile } = io.env;
  const json = summaryFile ? JSON.stringify(summary()) : "";
  if (htmlFile) for (const part of html()) appendFileSync(htmlFile, part);
  // Write the summary last, because an integration takes it as the sign that the HTML is complete.
  if (summaryFile) writeFileSync(summaryFile, json);
}
