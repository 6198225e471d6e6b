// @ts-check
// The table of a resource's old and new values.

import { element } from "./element.js";

/** @import { DiffRow, Resource, ShownValue } from "whyreplace" */

/** The UUIDs that stand for an unknown value inside a list or map. */
const UNKNOWN_MARKER = /(?:04da6b54|1c4a061d|3eeb2bf0|6a19a0b0|030794c1|e48ece36|dd056dcd)-[-\da-f]{27}/g;

/** The member that marks a Pulumi asset or archive. */
const PULUMI_SIGNATURE = /"4dabf18193072939515e22adb298388d":\s*"\w+",?/g;

/** A line break of the input, with its indentation. */
const LINE_BREAK = /\n\s*/g;

/**
 * @param {Resource} resource
 * @param {boolean} isNewObject Whether the new values belong to another object, as after a replacement.
 */
export function valuesView(resource, isNewObject) {
  const rows = resource.successorRows ?? resource.rows ?? [];
  const shown = rows.filter((row) => !isRoutine(row, isNewObject));

  const table = element("table", [...shown.map(changedRow), ...createdRows(resource)]);
  const view = element("div", [table]);

  const hiddenCount = rows.length - shown.length;
  if (hiddenCount > 0) view.append(element("small", [`Routine rows hidden: ${hiddenCount}`]));
  return view;
}

/**
 * Whether a row is no edit: the provider computes its value, or a new object starts without it.
 * @param {DiffRow} row
 * @param {boolean} isNewObject
 */
function isRoutine({ forcesReplace, computed, cause }, isNewObject) {
  if (forcesReplace) return false;

  const isUnset = isNewObject && (cause === "empty" || cause === "default");
  return computed || isUnset;
}

/** @param {DiffRow} row */
function changedRow(row) {
  const label = row.forcesReplace ? `${row.label} (forces replacement)` : row.label;
  return tableRow([label, valueText(row.old), valueText(row.new)], row.forcesReplace ? "forces" : "");
}

/**
 * A created resource has `values` in place of `rows`.
 * @param {Resource} resource
 */
function createdRows({ happens, verdict, values }) {
  if ((happens ?? verdict).action !== "create") return [];

  const configured = values.filter(({ origin }) => origin === "set");
  return configured.map(({ path, value }) => tableRow([path, "", valueText(value)]));
}

/** @param {string[]} texts */
function tableRow(texts, className = "") {
  const cells = texts.map((text) => element("td", [text]));
  return element("tr", cells, className);
}

/** @param {ShownValue | null} value */
function valueText(value) {
  if (value === null) return "";
  if (value.type === "unknown") return "(known after apply)";

  const text = value.masked ? (value.redactedText ?? "(sensitive)") : (value.text ?? "(not shown)");
  return text
    .replace(UNKNOWN_MARKER, "(known after apply)")
    .replace(PULUMI_SIGNATURE, "")
    .replace(LINE_BREAK, "");
}
