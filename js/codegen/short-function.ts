// Generates the function that a handwritten `diff` calls first, so that it keeps its own decisions.
//
//   rule               state        input        the state after the call
//   integer            "3"          3            3            equivalent, so it becomes the input
//   integer            "3"          12           3            the input is canonical, so the two can be ordered
//   case-insensitive   "STANDARD"   "Premium"    "STANDARD"   the input is not, so the state stays

import { optionsOf, topLevelKeysOf } from "../bridge/source.js";
import type { Finding } from "../generated/types.js";
import type { RuleSet } from "../model/options.js";
import type { Comparison } from "../model/report.js";
import { type Language, usedBy, withPrefix } from "./language.js";
import { materialOf } from "./material.js";
import { stepsOf } from "./pattern.js";
import { planFor } from "./plan.js";
import { PYTHON } from "./python/index.js";
import { helperSections, importLines, joinSections } from "./source.js";
import { flatTable, type RuleTable } from "./table.js";
import { expand } from "./template.js";
import { TYPESCRIPT } from "./typescript/index.js";
import { wrapperFeatures } from "./wrappers.js";

export interface ShortFunction {
  source: string;
  /** The line to add to `diff`. */
  call: string;
  /** A condition on an old value, which the call can break. */
  condition: string;
}

const IN_PYTHON = `
# Keep your diff, and make this its first line: $CALL
# olds then has the inputs' form. Check each condition on an old value.
# If update compares olds with news, add there: compared = normalize_state(olds, news)
# Use that only to compare. Keep olds for requests, which need the service's spelling.
def normalize_state(olds: dict[str, Any], news: dict[str, Any]) -> dict[str, Any]:
    """Return the state, with its values in the form of the new inputs."""
    converters: dict[str, Any] = $TABLE
    state = dict(olds)
    for name in converters.keys() & olds.keys() & news.keys():
        old, new = converters[name](olds[name]), converters[name](news[name])
        if old == new:  @!containers
        if serialize(old) == serialize(new):  @containers
            state[name] = news[name]
        elif new == news[name]:  @!containers
        elif serialize(new) == serialize(news[name]):  @containers
            state[name] = old
    return state`;

const IN_TYPESCRIPT = `
// Keep your diff, and make this its first line: $CALL
// olds then has the inputs' form. Check each condition on an old value.
// If update compares olds with news, add there: const compared = normalizeState(olds, news);
// Use that only to compare. Keep olds for requests, which need the service's spelling.
/** Return the state, with its values in the form of the new inputs. */
export function normalizeState<State extends object>(olds: State, news: object): State {
  const converters: Record<string, (value: unknown) => unknown> = $TABLE;
  const [state, inputs] = [new Map(Object.entries(olds)), new Map(Object.entries(news))];
  for (const [name, convert] of Object.entries(converters)) {
    if (!state.has(name) || !inputs.has(name)) continue;
    const input: unknown = inputs.get(name);
    const [old, now] = [convert(state.get(name)), convert(input)];
    if (old === now) state.set(name, input);  @!containers
    else if (now === input) state.set(name, old);  @!containers
    if (serialize(old) === serialize(now)) state.set(name, input);  @containers
    else if (serialize(now) === serialize(input)) state.set(name, old);  @containers
  }
  return Object.fromEntries(state) as State;
}`;

/**
 * The function is pasted into the provider's file, where a helper would silently replace an imported module
 * of its name. `reservedNames` lists such helpers, which get a prefix.
 */
const TARGETS = {
  python: {
    language: PYTHON,
    template: IN_PYTHON,
    call: "olds = normalize_state(olds, news)",
    condition: 'olds["tier"] == "Basic"',
    reservedNames: ["email", "string", "uuid"],
  },
  typescript: {
    language: TYPESCRIPT,
    template: IN_TYPESCRIPT,
    call: "olds = normalizeState(olds, news);",
    condition: 'olds.tier === "Basic"',
    reservedNames: [],
  },
};

/** Returns null if the rules have no normalizer, or need more than the function can do. */
export function shortFunctionIn(
  target: keyof typeof TARGETS,
  rules: RuleSet | string,
  comparison: Comparison,
): ShortFunction | null {
  const { language, template, call, condition, reservedNames } = TARGETS[target];
  const table = converterTable(language, rules, comparison);
  if (table === null) return null;

  // Every helper is expanded, so ENGINE_KEYS needs a value. It can be empty: the helpers in use lack it.
  const slots = { ...table.slots, CALL: call, ENGINE_KEYS: "" };
  const expanded = (each: string) => expand(each, table.features, slots);
  const main = expanded(template);
  const helpers = usedBy(
    language,
    main,
    [...Object.values(language.words), ...language.helpers].map(expanded),
  );

  const imports = importLines(language, [main, ...helpers]).join("\n");
  const source = joinSections(language, [imports, main, ...helperSections(helpers)]);
  return { source: withPrefix("as_", reservedNames, source), call, condition };
}

/** The normalizers of the top-level keys, if converting the state's values is all that the rules ask for. */
function converterTable(
  language: Language,
  rules: RuleSet | string,
  comparison: Comparison,
): RuleTable | null {
  const material = materialOf(rules, comparison);
  if (wrapperFeatures(material.wrappers).length > 0 || hasAnotherShape(comparison)) return null;

  // Drop the rules for the keys that only Old has, because the user's `diff` must skip those keys anyway.
  const outputs = topLevelKeysOf(comparison).keys.flatMap(({ path, isInNew }) =>
    isInNew ? [] : stepsOf(path),
  );
  const ofInputs = material.rules.filter(({ steps }) => !outputs.some((key) => key === steps[0]));
  const { root, omissions } = planFor(language, { ...material, rules: ofInputs });

  const table = flatTable(language, root, false);
  if (table === null || omissions.length > 0) return null;
  return table.features.has("form") && !table.features.has("ignore") ? table : null;
}

/**
 * Whether Old has renamed keys, or a key inside an object that New lacks. A handwritten `diff` would still see
 * a change there. Rules, a dialect or Old as state could hide those keys, so this compares without them.
 */
function hasAnotherShape(comparison: Comparison): boolean {
  const unruled = comparison.decide({
    ...optionsOf(comparison),
    rules: {},
    oldIs: "inputs",
    dialect: undefined,
  });
  try {
    return topLevelKeysOf(unruled).hasConvertedKeys || unruled.findings.some(isExtraKeyInObject);
  } finally {
    unruled.dispose();
  }
}

/** Whether only Old has a key, at any depth of a top-level object. A JSON string has no keys of its own. */
function isExtraKeyInObject({ kind, steps, embedded }: Finding): boolean {
  const isInObject = typeof steps[1] === "string" && embedded === null;
  return kind === "delete" && isInObject && typeof steps.at(-1) === "string";
}
