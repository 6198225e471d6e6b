// Validates an untrusted saved report, keeping only known fields.

import type {
  Affected,
  Affects,
  Because,
  Coverage,
  Diagnostic,
  Finding,
  Fix,
  Group,
  Happens,
  Impact,
  InnerRule,
  MovedElement,
  Outcome,
  PathStep,
  PlainComparison,
  PlainPlan,
  PlainReport,
  PropertyDiff,
  ProviderCall,
  Resource,
  Settlement,
  ShownValue,
  Snippet,
  Stack,
  Stake,
  Suggestion,
  Summary,
  Tool,
  UpdateBody,
  ValueChange,
  Verdict,
} from "whyreplace";
import { InvalidReport, migrateReport } from "#package/compat/migrate.js";
import type { ComparedResource, PlaceInPlan } from "#package/report.js";
import { ACTION } from "#package/text/verdict.js";
import { FORMAT } from "#package/tools/index.js";
import { EVENTS } from "#package/view/cause.js";
import { PROVIDER_METHODS } from "#package/view/trace.js";
import { DisplayError } from "./errors.js";

/** Returns the value if it is valid, or throws an error that names its path. */
type Read<Type> = (value: unknown, path: string) => Type;

/** @throws DisplayError if the value is not a report. */
export function readReport(value: unknown): PlainReport {
  const report = migrate(typeof value === "string" ? parsed(value) : value);
  return "resources" in report ? PLAN(report, "") : COMPARISON(report, "");
}

function migrate(stored: unknown): PlainReport {
  try {
    return migrateReport(stored);
  } catch (error) {
    if (error instanceof InvalidReport) return refused(error.path, error.expected);
    throw error instanceof RangeError ? new DisplayError(error.message) : error;
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return refused("", "JSON");
  }
}

/** The message omits the value, which may be sensitive. */
function refused(path: string, expected: string): never {
  throw new DisplayError(`Invalid report: ${path || "the input"} must be ${expected}.`);
}

const text: Read<string> = (value, path) => (typeof value === "string" ? value : refused(path, "a string"));
const flag: Read<boolean> = (value, path) =>
  typeof value === "boolean" ? value : refused(path, "true or false");
const count: Read<number> = (value, path) =>
  Number.isSafeInteger(value) && (value as number) >= 0
    ? (value as number)
    : refused(path, "a non-negative integer");

function oneOf<Word extends string>(...words: readonly Word[]): Read<Word> {
  return (value, path) => words.find((word) => word === value) ?? refused(path, `one of ${words.join(", ")}`);
}

const named = <Word extends string>(names: Record<Word, unknown>): Read<Word> =>
  oneOf(...(Object.keys(names) as Word[]));

const maybe =
  <Type>(read: Read<Type>): Read<Type | null> =>
  (value, path) =>
    value === null || value === undefined ? null : read(value, path);

const optional =
  <Type>(read: Read<Type>): Read<Type | undefined> =>
  (value, path) =>
    value === undefined ? undefined : read(value, path);

const list =
  <Type>(read: Read<Type>): Read<Type[]> =>
  (value, path) =>
    Array.isArray(value)
      ? value.map((each, index) => read(each, `${path}[${index}]`))
      : refused(path, "a list");

type Reads<Type> = { [Field in keyof Type]-?: Read<Type[Field]> };

/** An object with these fields; others are left out. */
function object<Type extends object>(fields: Reads<Type>): Read<Type> {
  const reads = Object.entries(fields) as [string, Read<unknown>][];
  return (value, path) => {
    if (typeof value !== "object" || value === null) return refused(path, "an object");
    const read = reads.map(([name, read]) => [
      name,
      read(Reflect.get(value, name), path === "" ? name : `${path}.${name}`),
    ]);
    return Object.fromEntries(read.filter(([, field]) => field !== undefined)) as Type;
  };
}

const action = named(ACTION);
const certainty = oneOf("past", "definite", "possible");
const fieldAction = oneOf("skip", "resize", "update", "update-id", "recreate");
const texts = list(text);

const OUTCOME_FIELDS = { action, atLeast: action, certainty, replaces: texts };
const outcome = object<Outcome>(OUTCOME_FIELDS);

const position = object({ offset: count, line: count, column: count });
const range = object({ start: position, end: position });

const shown = object<ShownValue>({
  type: oneOf(
    "null",
    "boolean",
    "number",
    "string",
    "list",
    "map",
    "asset",
    "archive",
    "secret",
    "unknown",
    "output",
    "reference",
  ),
  text: maybe(text),
  masked: maybe(oneOf("declared", "guessed")),
  range: maybe(range),
});

const RULE_FIELDS = { path: text, rule: texts, sameIf: maybe(text) };

const suggestion = object<Suggestion>({
  grade: oneOf("certain", "likely", "ask"),
  ...RULE_FIELDS,
  inside: list(object<InnerRule>(RULE_FIELDS)),
  left: count,
  outcome: maybe(outcome),
});

const moved = object<MovedElement>({ from: text, to: text, matchedBy: texts });
/** Any string is accepted, because a newer release may add causes. */
const cause = text as Read<Finding["cause"]>;

const step: Read<PathStep> = (value, path) => {
  if (typeof value === "string" || typeof value === "number") return value;
  const isKnown = typeof value === "object" && value !== null && !Array.isArray(value);
  if (!isKnown || Object.values(value).some((member) => typeof member === "object" && member !== null)) {
    return refused(path, "a path segment");
  }
  return value as PathStep;
};

const kind = oneOf("add", "delete", "update", "move");

const reallyChanges = oneOf("no", "probably-not", "unknown", "yes");
const evidence = maybe(object({ reason: text, source: maybe(text) }));
const valueChanges = list(object<ValueChange>({ path: text, kind, old: maybe(shown), new: maybe(shown) }));

const finding = object<Finding>({
  reallyChanges,
  evidence,
  id: count,
  path: text,
  steps: list(step),
  kind,
  old: maybe(shown),
  new: maybe(shown),
  remote: maybe(shown),
  side: oneOf("local", "remote", "both"),
  class: named<Finding["class"]>({ real: true, spurious: true, unknown: true, masked: true, ignored: true }),
  cause,
  action: maybe(fieldAction),
  reason: maybe(text),
  forcesReplace: flag,
  consequence: flag,
  settledBy: maybe(
    object<Settlement>({ kind: oneOf("rule", "built-in", "scope", "option"), text, source: optional(text) }),
  ),
  embedded: maybe(oneOf("json", "yaml", "xml", "base64", "url")),
  message: text,
  group: maybe(count),
  suggestion: maybe(suggestion),
});

const group = object<Group>({
  reallyChanges,
  evidence,
  old: maybe(shown),
  new: maybe(shown),
  id: count,
  path: text,
  cause,
  message: text,
  findings: list(count),
  total: count,
  forcesReplace: flag,
  moved: maybe(moved),
  keys: list(texts),
  suggestion: maybe(suggestion),
});

const KINDS = ["add", "add-replace", "delete", "delete-replace", "update", "update-replace"] as const;

const verdict = object<Resource["verdict"]>({
  ...OUTCOME_FIELDS,
  changes: flag,
  deleteBeforeReplace: flag,
  stables: texts,
  reasons: texts,
  changesId: flag,
  detailedDiff: list(object<PropertyDiff>({ path: text, kind: oneOf(...KINDS), inputDiff: flag })),
} satisfies Record<keyof Verdict, unknown>);

const link = object({
  from: text,
  property: maybe(text),
  kind: oneOf("property", "dependency", "provider", "reference", "trigger"),
});

const happens = maybe(
  object<Happens>({
    action,
    order: maybe(oneOf("create-first", "delete-first")),
    certainty,
    reasons: texts,
  }),
);

const PLACE_FIELDS: Reads<Pick<Resource, PlaceInPlan>> = {
  id: count,
  stack: text,
  address: text,
  constructPath: optional(text),
  qualifiedAddress: optional(text),
  previousAddress: maybe(text),
  deposed: maybe(text),
  deferred: maybe(text),
  because: list(
    object<Because>({
      path: maybe(text),
      event: maybe(oneOf(...EVENTS)),
      of: maybe(text),
      by: oneOf("local", "remote", "both"),
      probable: optional(flag),
    }),
  ),
  impact: object<Impact>({
    destruction: oneOf("never", "deferred", "now"),
    dataLoss: oneOf("no", "possible", "yes"),
    unknownType: flag,
  }),
  atStake: maybe(
    object<Stake>({
      kind: text,
      holdsData: oneOf("surely", "perhaps", "no"),
      ending: oneOf("kept", "refused", "refused-not-empty", "copy", "recoverable", "deleted"),
      days: maybe(count),
      lost: text,
      note: maybe(text),
      snapshot: maybe(text),
      safeOrder: texts,
    }),
  ),
  fixes: list(
    object<Fix>({
      kind: text as Read<Fix["kind"]>,
      when: oneOf("recommended", "if-unintended", "if-intended"),
      recurring: flag,
      address: text,
      text,
      cost: text,
      grade: oneOf("certain", "likely", "ask"),
      snippets: list(
        object<Snippet>({
          language: oneOf("hcl", "shell", "typescript", "python", "yaml", "json"),
          code: text,
        }),
      ),
    }),
  ),
  conversation: list(
    object<ProviderCall>({
      method: oneOf(...PROVIDER_METHODS),
      end: oneOf("answered", "failed", "open"),
      preview: flag,
      hasOld: flag,
      refused: texts,
      ignoreChanges: texts,
      happens,
      disagreements: texts,
      changes: valueChanges,
    }),
  ),
  causedBy: maybe(object({ address: text, property: maybe(text) })),
  affects: object<Affects>({
    total: count,
    hasMore: flag,
    listed: list(object<Affected>({ address: text, action, via: list(link) })),
  }),
};

const COMPARED_FIELDS: Reads<ComparedResource> = {
  type: text,
  happens,
  reallyChanges,
  plain: outcome,
  verdict,
  suggested: object({ certain: outcome, likely: outcome }),
  counts: object({
    real: count,
    spurious: count,
    unknown: count,
    masked: count,
    ignored: count,
    unmanaged: count,
    unchanged: count,
    spelling: count,
  }),
  findings: list(finding),
  coverage: optional(
    object<Coverage>({
      type: text,
      hasCostRules: flag,
      source: maybe(text),
      isManifest: flag,
      forcing: texts,
      conditional: texts,
      unlisted: texts,
      resolvedForcing: texts,
      security: texts,
      removed: texts,
      unset: texts,
    }),
  ),
  groups: list(group),
  updateBody: maybe(object<UpdateBody>({ set: texts, unset: texts, withheld: texts })),
};

const resource = object<Resource>({ ...PLACE_FIELDS, ...COMPARED_FIELDS });

const actions = object<Summary["happens"]>({
  "no-op": count,
  read: count,
  forget: count,
  import: count,
  create: count,
  update: count,
  replace: count,
  delete: count,
});

const schema: Read<number> = (value, path) => (value === 1 ? 1 : refused(path, "1"));

const diagnostics = list(
  object<Diagnostic>({
    source: optional(text),
    code: text,
    severity: oneOf("error", "warning", "note"),
    message: text,
    document: oneOf("old", "new", "remote", "plan", "rules", "provider-diff", "update-outputs"),
    range: maybe(range),
    notes: texts,
  }),
);

const COMPARISON = object<PlainComparison>({
  schema,
  format: oneOf("pair", "refused"),
  identical: flag,
  spellings: optional(valueChanges),
  ...COMPARED_FIELDS,
  diagnostics,
});

const { pair, ...PLAN_FORMATS } = FORMAT;

const PLAN = object<PlainPlan>({
  schema,
  format: named(PLAN_FORMATS),
  summary: object<Summary>({
    resources: count,
    happens: actions,
    verdicts: actions,
    spuriousReplaces: count,
    spuriousUpdates: count,
  }),
  stacks: list(
    object<Stack>({
      name: text,
      tool: object<Tool>({
        id: text,
        cli: maybe(text),
        appliesPlan: flag,
        countsUnchanged: flag,
        strictImports: flag,
        namesStacks: flag,
      }),
      version: maybe(text),
      complete: flag,
      omitsUnchanged: flag,
    }),
  ),
  resources: list(resource),
  drift: list(resource),
  outputs: list(resource),
  diagnostics,
});
