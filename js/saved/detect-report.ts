// Tells the output of `--json` from other input, without parsing an ordinary plan.

import { decodeLossy, decodeText } from "../text/encoding.js";
import { isReportField } from "./read-report.js";

/** The number of leading bytes that `mayBeSavedReport` reads. */
export const HEAD_BYTES = 1024;

const FIRST_KEY = /^\s*\{\s*"(\w+)"/;
/** Every release starts a report like this, which identifies even a truncated one. */
const SIGNATURE =
  /^\s*\{\s*"schema"\s*:\s*[^,\s]+\s*,\s*"(?:version"\s*:\s*"[^"]+"\s*,\s*")?(?:obstacle"|format"\s*:\s*"[\w-]+"\s*,\s*"(?:identical"|summary"\s*:\s*\{\s*"resources"))/;

/** A code fence, comments, or the CLI's messages after `2>&1`. */
const PREAMBLE = /^(?:\s*(?:```|\/\/|#|whyreplace: ).*\r?\n)+/;

/** Blanks the lines around the JSON, so that line numbers stay correct. */
function withoutSurroundings(text: string): string {
  return text.replace(PREAMBLE, (lines) => lines.replace(/.+/g, "")).replace(/\n```\s*$/, "");
}

/** Any field may come first, as after `jq --sort-keys`. */
export function mayBeSavedReport(input: string | Uint8Array): boolean {
  const head = input.slice(0, HEAD_BYTES);
  const key = FIRST_KEY.exec(withoutSurroundings(typeof head === "string" ? head : decodeLossy(head)))?.[1];
  return key !== undefined && isReportField(key);
}

/** Returns the text of a saved report, valid or not, and undefined for any other input. */
export function savedReportText(input: string | Uint8Array): string | undefined {
  if (!mayBeSavedReport(input)) return undefined;

  // Leave invalid bytes to the core, which reports their position.
  const text = withoutSurroundings(typeof input === "string" ? input : (decodeText(input) ?? ""));
  return SIGNATURE.test(text) || hasReportFields(text) ? text : undefined;
}

function hasReportFields(text: string): boolean {
  if (!/"schema"\s*:\s*\d/.test(text)) return false;
  try {
    const { schema, diagnostics, format, losses } = JSON.parse(text.trimStart());
    return typeof schema === "number" && Array.isArray(diagnostics) && (format ?? losses) !== undefined;
  } catch {
    // Invalid JSON is no saved report. The core later reports the syntax error, with a position.
    return false;
  }
}
