// Prepares an old and a new value for display, on one line each or as a line diff.

import type { ShownValue } from "../../generated/types.js";
import { OMITTED_SENTINEL } from "../../model/labels.js";
import { pluralize } from "../../text/strings.js";
import { namedValues } from "../template/references.js";
import type { AttributeView, DiffLine, ValueSpan, ValueView, ViewOptions } from "../types.js";
import {
  asHeredoc,
  collectionLines,
  expandedLines,
  isCollection,
  parseJson,
  singleLine,
  textLines,
  UNKNOWN_VALUE,
  unescapeHtml,
} from "./json-format.js";
import { diffLines, diffSpans, elide, limitedSpans } from "./text-diff.js";

/** Collections and embedded documents longer than this get a line diff. */
const MAX_INLINE = 60;
/** A value with more lines or JSON members than this is diffed as one line, which bounds memory. */
const MAX_LINES = 100_000;

/** The member that marks one of Pulumi's assets, archives and resource references. */
const SIGNATURE =
  /"4dabf18193072939515e22adb298388d"\s*:\s*"\w+"\s*,|,\s*"4dabf18193072939515e22adb298388d"\s*:\s*"\w+"/g;

export const spanText = (spans: readonly ValueSpan[]): string => spans.map(({ text }) => text).join("");

/** A value's text, with its numbers as the input spells them. */
export const writtenText = ({ text, spelledText }: ShownValue): string | null =>
  text && (spelledText ?? text);

/** Returns the source text, unless the value is absent, unknown or redacted whole. */
function visibleText(value: ShownValue | null): string | null {
  if (value === null || value.type === "unknown") return null;
  const text = value.masked === null ? writtenText(value) : (value.redactedText ?? null);
  return text && unescapeHtml(text.replace(SIGNATURE, ""));
}

const isJsonDocument = (json: string | null): boolean => json !== null && /^"(?:[[{]|\\n| )+\\"/.test(json);

/** Whether a value is a string that holds JSON or several lines. */
export function isDocument(value: ShownValue | null): boolean {
  const json = value?.type === "string" ? visibleText(value) : null;
  return isJsonDocument(json) || /\\n[^"]/.test(json ?? "");
}

function placeholderOf({ type, text, masked, isExcerpt }: ShownValue): string {
  if (isExcerpt && masked === null) return "(value not shown)";
  if (text === OMITTED_SENTINEL) return "(omitted)";
  if (type === "unknown") return UNKNOWN_VALUE;
  return type === "null" ? "null" : "(sensitive value)";
}

export function valueView(value: ShownValue | null, options: ViewOptions): ValueView | null {
  if (value === null) return null;
  const text = visibleText(value);
  const spans = limitedSpans(text === null ? placeholderOf(value) : singleLine(text), options);
  return { type: value.type, placeholder: text === null, spans };
}

/** Formats two values with their differences highlighted, and as a line diff where one applies. */
export function valueDiff(
  oldValue: ShownValue | null,
  newValue: ShownValue | null,
  options: ViewOptions,
): Pick<AttributeView, "old" | "new" | "lines"> {
  const [old = null, now = null] = namedValues([oldValue, newValue], options);
  const [before, after] = [valueView(old, options), valueView(now, options)];
  const [oldText, newText] = [visibleText(old), visibleText(now)];

  if (before && after && oldText !== null && newText !== null) {
    [before.spans, after.spans] = diffSpans(singleLine(oldText), singleLine(newText), options);
  } else if (before && now?.type === "unknown" && isJsonDocument(oldText) && !options.verbose) {
    before.spans = [{ text: "(JSON document)", changed: false }];
  } else if (before?.type === "map" && now?.type === "unknown" && oldText !== null && !options.verbose) {
    // If a map becomes unknown, show only its size: most of its entries probably stay,
    // and any may be a secret.
    const size = Object.keys(parseJson(oldText) ?? {}).length;
    before.spans = [{ text: `(${pluralize(size, "entry", "entries")})`, changed: false }];
  } else if (before && after && oldText !== null && !options.verbose) {
    // Shorten the old value, because there is no visible new one to compare it with.
    before.spans = limitedSpans(elide(singleLine(oldText), 40), options);
  }

  const isVisible = !before?.placeholder && !after?.placeholder;
  const types = new Set([old, now].flatMap((value) => (value && value.type !== "null" ? value.type : [])));
  return {
    old: before,
    new: after,
    lines: isVisible && types.size === 1 ? lineDiff([oldText, newText], options) : null,
  };
}

/** Diffs the structure of JSON or, if that is equal or the values are not JSON, their lines. */
function lineDiff(texts: (string | null)[], options: ViewOptions): DiffLine[] | null {
  const sides = texts.map((text) => (text === null ? null : decode(text)));
  if (sides.some((text) => text !== null && text.split(/[\n,]|\\n/, MAX_LINES).length === MAX_LINES))
    return null;
  const layouts: ((text: string) => string[] | null)[] = [];
  if (sides.some((text) => text !== null && text.length > MAX_INLINE)) {
    // Write multiline strings as heredocs only if both sides exist. A value that is added or removed whole
    // has no lines to compare, and would reach the display limit sooner.
    const isEdited = sides.every((text) => text !== null && text !== "null");
    const expand = texts.every((text) => text === null || isCollection(text))
      ? collectionLines
      : expandedLines;
    layouts.push((text) => (text === "null" ? [text] : expand(text, isEdited ? asHeredoc : undefined)));
  }
  // Use no line diff if only outer whitespace differs: a final line break is easier to see as `\n`.
  if (sides.some((text) => text?.trim().includes("\n")) && sides[0]?.trim() !== sides[1]?.trim())
    layouts.push(textLines);
  for (const layout of layouts) {
    const [old, now] = sides.map((text) => (text === null ? [] : layout(text)));
    if (old && now && old.join("\n") !== now.join("\n")) return diffLines(old, now, options);
  }
  return null;
}

/** Returns the content of a string, or any other value without its indentation. */
function decode(json: string): string {
  const content = json.startsWith('"') ? parseJson(json) : undefined;
  return typeof content === "string" ? content : json.replace(/[\r\n]\s*/g, "");
}

/** A value's text with its secrets redacted. Empty if it is absent or wholly masked. */
export const textOrEmpty = (value: ShownValue | null): string => value?.text ?? value?.redactedText ?? "";
