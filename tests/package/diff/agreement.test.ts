// `diff` decides as `compare` does. It refuses only what `compare` warns of, a guess, and a replacement that
// corrected rules would change.

import { expect, test } from "vitest";
import { checkRules, compare } from "whyreplace";
import type { DiffOptions } from "whyreplace/diff";
import { isPlainData, isPlainObject } from "#package/bridge/encode.js";
import { REFUSED_RULE_CODES } from "#package/generated/refusals.js";
import { allCases, normalizerVectors } from "../../support/cases.js";
import { diff } from "../../support/diff.js";
import { correctedRules, replacementUnder } from "../../support/mistaken-rules.js";
import { randomResource } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

/** These are refusals only if a replacement depends on them. */
const MAY_BE_REFUSED = ["rule-misspelled", "not-a-number", "ref-key-missing", "order-ambiguous"];
/** The guesses that a report leaves to its reader, each with the action that the report gives. */
const GUESSES = {
  "only the state has": "replace",
  "paired by position": "replace",
  "adding or removing an element": "replace",
  "adds a `write-only`": "update",
};
/** The two differ by design on Pulumi's own keys and on Kubernetes manifests. */
const EXCEPTIONS = ["__provider", "__defaults", "__internal", "apiVersion"];

const ACTIONS = ["no-op", "update", "replace"];

/** Asserts the law, and returns the action or "refused". */
function agreedAction(old: object, now: object, options: DiffOptions): string {
  const label = JSON.stringify([old, now, options]);
  const report = compare(old, now, { ...options, rulesApplied: true });
  if (report.format === "refused") {
    report.dispose();
    expect(() => diff(old, now, options), label).toThrow(TypeError);
    return "refused";
  }

  const { action, atLeast, changes, replaces, deleteBeforeReplace, stables } = report.verdict;
  const changedKeys = report.changedProperties.map(({ property }) => property).sort();
  const isInvalid = checkRules(options.rules).some(
    ({ severity, code }) => severity === "error" || REFUSED_RULE_CODES.includes(code),
  );
  const isDoubtful = report.diagnostics.some(({ code }) => MAY_BE_REFUSED.includes(code));
  // If `diff` answers despite this warning, an unknown value has deferred the question.
  const isDeferred = report.diagnostics.some(({ code }) => code === "elements-undecided");
  // A report leaves open whether a key that only the state has was removed. `diff` takes it as removed.
  const hasOpenKeys = report.conclusion.open !== undefined;
  report.dispose();

  let result: ReturnType<typeof diff>;
  try {
    result = diff(old, now, options);
  } catch (error) {
    const ignoresDrift = /ignore-remote|\(local/.test(JSON.stringify(options.rules));
    const mayBeDrift = ignoresDrift && options.oldIs === "state" && action === "replace";
    expect(error, label).toBeInstanceOf(TypeError);
    const isGuess = Object.entries(GUESSES).some(
      ([text, given]) => `${error}`.includes(text) && action === given,
    );
    if (isInvalid || isDoubtful || mayBeDrift || isGuess) return "refused";

    const corrected = { ...options, rules: correctedRules(old, now, options) };
    expect(action, `${error} ${label}`).toBe("replace");
    expect(replacementUnder(old, now, corrected), `${error} ${label}`).not.toEqual(
      replacementUnder(old, now, options),
    );
    return "refused";
  }

  expect(isInvalid, label).toBe(false);
  const least = isDeferred && atLeast === "replace" ? "update" : atLeast;
  expect(result, label).toMatchObject({
    action,
    atLeast: hasOpenKeys ? expect.toBeOneOf(ACTIONS.slice(ACTIONS.indexOf(least))) : least,
    changes,
    replaces,
    deleteBeforeReplace,
    changedKeys,
  });
  expect(
    result.stables.filter((key) => key in old || key in now),
    label,
  ).toEqual(stables);
  return action;
}

function parsedObject(text = ""): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isPlainObject(value) && isPlainData(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

test("on seeded documents and rules", () => {
  const actions = new Set<string>();
  for (let seed = 1; seed <= scaled(700); seed++) {
    const { rules, pairs } = randomResource(seed, 6);
    const oldIs = seed % 2 === 0 ? "inputs" : "state";
    for (const { old, now } of pairs)
      actions.add(agreedAction(old, now, { rules: { topic: rules }, type: "topic", oldIs }));
  }
  expect(actions).toEqual(new Set(["no-op", "update", "replace", "refused"]));
});

test("on the stored pairs that have rules", () => {
  const actions = [];
  for (const stored of [...allCases(), ...normalizerVectors()]) {
    const old = parsedObject(stored.old);
    const now = parsedObject(stored.now);
    const rules = parsedObject(stored.rules) as DiffOptions["rules"] | undefined;
    if (!old || !now || !rules || EXCEPTIONS.some((key) => key in old || key in now)) continue;

    for (const type of Object.keys(rules).filter((name) => name !== "$schema")) {
      for (const oldIs of ["inputs", "state"] as const)
        actions.push(agreedAction(old, now, { rules, type, oldIs }));
    }
  }
  expect(actions.filter((action) => action !== "refused").length).toBeGreaterThan(1_000);
});
