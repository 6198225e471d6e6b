// Words the reading that the core chose for a line diff. Its condition is the label, so no output can drop it.

import { conclusionOf } from "../../model/conclusion.js";
import { detailOf, diffSource, objectsOf, pathInDiff, pathInObject } from "../../model/line-diff.js";
import type { PlainComparison } from "../../model/report.js";
import { firstSegments } from "../../text/path-syntax.js";
import { code, enumerate, fromMarkup, joinRich, rich } from "../rich-text.js";
import type { PairFixSection, RichText } from "../types.js";
import { MAX_VALUE_LENGTH } from "./edit-wording.js";
import { plainSection } from "./fix.js";

const IF_IT_RETURNS = "If this returns after each apply";
const GENERATORS = "Look for `rand`, `uuidv4`, `now` or `.Release.Revision`.";
const SECRET_WARNING =
  "An upgrade replaces the secret, unless the chart uses `lookup`: check with `helm diff upgrade --dry-run=server`.";

/** A key that a reading explains. The path of a whole object is empty. */
interface ExplainedKey {
  path: string;
  object: PlainComparison;
}

export function readingSection(whole: PlainComparison): PairFixSection | undefined {
  const reading = whole.conclusion?.reading;
  if (reading === undefined) return undefined;

  const keys = explainedKeys(whole, reading.paths);
  const names = namesOf(keys);
  const them = new Set(keys.map(({ path }) => path)).size === 1 ? "it" : "them";

  switch (reading.kind) {
    case "server-fields":
      return plainSection("If this is a Kubernetes object", rich`the server sets ${names}.`);
    case "generated":
      return generatedSection(keys, names);
    case "filled-in": {
      const objects = [...new Set(keys.map(({ object }) => object))];
      const isSafe = objects.every((each) => detailOf(conclusionOf(each), "unsafe-to-write") === undefined);
      const advice = isSafe ? ` If that is the default, write ${them} in New.` : "";
      return plainSection(IF_IT_RETURNS, rich`the server or a controller sets ${names}.${advice}`);
    }
    case "stored-form":
      return plainSection(
        IF_IT_RETURNS,
        rich`the server stores ${names} as ${storedValue(keys)}. Write ${them} that way.`,
      );
    default:
      return undefined;
  }
}

function explainedKeys(whole: PlainComparison, paths: readonly string[]): ExplainedKey[] {
  const objects = new Map(objectsOf(whole).map(({ name, report }) => [pathInDiff(name, ""), report]));
  return paths.map((path) => {
    const object = objects.get(firstSegments(path, 1));
    return object ? { path: pathInObject(path), object } : { path, object: whole };
  });
}

const kindOf = ({ object }: ExplainedKey): string | undefined =>
  detailOf(conclusionOf(object), "object-name")?.split(" ")[0];

function namesOf(keys: readonly ExplainedKey[]): RichText {
  const distinct = new Map(keys.map((key) => [key.path || kindOf(key), key]));
  return enumerate([...distinct.values()], (key) => (key.path === "" ? [wholeName(key)] : code(key.path)));
}

const wholeName = (key: ExplainedKey): string =>
  kindOf(key) ? `the name of the ${kindOf(key)}` : "the document";

function generatedSection(keys: readonly ExplainedKey[], names: RichText): PairFixSection {
  const isHelm = keys.every(({ object }) => diffSource(conclusionOf(object)) === "helm");
  const hasSecret =
    isHelm && keys.some((key) => kindOf(key) === "Secret" && !key.path.startsWith("metadata."));

  const text = joinRich([
    rich`a template generates ${names} at each render.`,
    fromMarkup(GENERATORS),
    hasSecret ? fromMarkup(SECRET_WARNING) : [],
  ]);
  return plainSection(isHelm ? "If you changed nothing" : "If New differs at each render", text);
}

/** Quotes a single short scalar. */
function storedValue([key, ...others]: readonly ExplainedKey[]): RichText {
  // Two hunks of a diff can have the same path. The value is then ambiguous, so it is not quoted.
  const [finding, ...namesakes] = key?.object.findings.filter(({ path }) => path === key.path) ?? [];
  const { text, type } = finding?.old ?? {};

  const isSingleScalar = others.length + namesakes.length === 0 && type !== "list" && type !== "map";
  return isSingleScalar && text && text.length <= MAX_VALUE_LENGTH ? code(text) : ["in Old"];
}
