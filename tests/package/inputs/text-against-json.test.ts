// The report on a plan's text may know less than the report on its JSON, but never contradicts it.

import { expect, test } from "vitest";
import { type DiffRow, type Resource, review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { readPlan } from "../../support/corpus.js";

const PLANS: Record<string, { text: string; json: string }> = JSON.parse(
  readPlan("terraform-text/text-and-json.json").toString(),
);

/** From the mildest ending to the worst. */
const ENDINGS = ["kept", "refused", "refused-not-empty", "copy", "recoverable", "deleted"];

function parsed(text: string | null | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

/** Every key and scalar, also inside strings that hold JSON. */
function atomsOf(value: unknown): string[] {
  const opened = typeof value === "string" && /^\s*[[{]/.test(value) ? (parsed(value) ?? value) : value;
  if (opened === null || opened === undefined) return [];
  if (typeof opened !== "object") return [String(opened)];
  return [...(Array.isArray(opened) ? [] : Object.keys(opened)), ...Object.values(opened).flatMap(atomsOf)];
}

const propertyOf = (path: string) => path.match(/^[^.[]+/)?.[0] ?? "";
const isCleared = ({ reallyChanges }: Resource | DiffRow) =>
  ["no", "probably-not"].includes(reallyChanges ?? "");
const isReal = ({ reallyChanges }: Resource | DiffRow) => reallyChanges === "yes";
const isHedged = ({ atStake }: Resource) =>
  atStake?.caveat === "assumed" || /worst case/.test(atStake?.note ?? "");

/** Text omits and shifts indexes. */
const editOf = ({ path, old, new: now }: DiffRow) =>
  JSON.stringify([path.replace(/\[\d+\]/g, ""), parsed(old?.text), parsed(now?.text)]);

function lossContradictions(text: Resource, json: Resource): string[] {
  const found = [];
  if (text.impact.dataLoss === "yes" && !isHedged(text) && json.impact.dataLoss === "no")
    found.push("a certain loss that does not happen");
  if (json.impact.dataLoss === "yes" && text.impact.dataLoss === "no") found.push("a missed loss");

  const [stated, actual] = [text, json].map(({ atStake }) => ENDINGS.indexOf(atStake?.ending ?? ""));
  if (stated !== -1 && Number(stated) < Number(actual) && !isHedged(json)) found.push("a false safeguard");
  return found;
}

function labelContradictions(text: Resource, json: Resource): string[] {
  const found = isCleared(text) && isReal(json) ? ["a real change is cleared"] : [];
  for (const row of text.rows ?? []) {
    const twins = (json.rows ?? []).filter((each) => editOf(each) === editOf(row));
    if (twins.length === 0) continue;
    if (isReal(row) && twins.every(isCleared)) found.push(`${row.label} is called real`);
    if (isCleared(row) && twins.every(isReal)) found.push(`${row.label} is cleared`);
  }
  return found;
}

/** The attributes that advice calls new, although they had a value. */
function falselyEmpty({ fixes }: Resource, before: Record<string, unknown> | null): string[] {
  const claims = fixes.flatMap(({ text }) => [...text.matchAll(/(?:state has no|plan adds) `(\w+)`/g)]);
  const hadValue = (name: string) =>
    atomsOf(before?.[name]).some((atom) => !["", "0", "false"].includes(atom));
  return claims.map(([, name = ""]) => name).filter(hadValue);
}

/** The old values in rows that the state does not have. */
function inventedValues({ rows = [] }: Resource, before: Record<string, unknown> | null): string[] {
  const squeezed = (text: string) => text.replace(/\s+/g, "");
  return rows.flatMap(({ path, old }) => {
    const truth = before?.[propertyOf(path)];
    const known = squeezed([...atomsOf(truth), typeof truth === "string" ? truth : ""].join("\0"));
    const isKnown = (atom: string) =>
      known.includes(squeezed(atom)) ||
      atomsOf(truth).some((each) => Number(each) === Number(atom)) ||
      /^(\[secret\]|\(sensitive value\))$/.test(atom);
    const lines = atomsOf(parsed(old?.text)).flatMap((atom) => atom.split("\n"));
    return lines.filter((line) => !isKnown(line));
  });
}

test.each(Object.entries(PLANS))("%s", (_name, { text, json }) => {
  const [fromText, fromJson] = [review(text, { facts }), review(json, { facts })];
  const changes: { address: string; change: { before: Record<string, unknown> | null } }[] =
    JSON.parse(json).resource_changes ?? [];

  const contradictions = fromText.resources.flatMap((resource) => {
    const isSame = ({ address }: { address: string }) => address === resource.address;
    const [twin, ...others] = fromJson.resources.filter(isSame);
    if (twin === undefined || others.length > 0) return [];
    if (twin.happens?.action !== resource.happens?.action) return [`${resource.address}: another action`];

    if (!["update", "replace"].includes(resource.happens?.action ?? ""))
      return lossContradictions(resource, twin).map((each) => `${resource.address}: ${each}`);

    const before = changes.find(isSame)?.change.before ?? null;
    return [
      ...lossContradictions(resource, twin),
      ...labelContradictions(resource, twin),
      ...falselyEmpty(resource, before).map((name) => `${name} is called new`),
      // OpenTofu itself prints wrong keys in a block that becomes unknown.
      ...inventedValues(resource, before)
        .filter((value) => !text.includes(`+ ${value} `))
        .map((value) => `${value} is invented`),
    ].map((each) => `${resource.address}: ${each}`);
  });
  expect(contradictions).toEqual([]);

  const outputs = [toText(fromText, { verbose: true }), toMarkdown(fromText), JSON.stringify(fromText)];
  expect(outputs.filter((output) => /\ufdd0|\\ufdd0|U\+FDD0/i.test(output))).toEqual([]);
});
