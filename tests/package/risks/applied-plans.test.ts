// Compares reports of real AWS plans with the recorded outcome of each resource; see tests/corpus/README.md.

import { describe, expect, test } from "vitest";
import type { Event, Fix, FixKind, Resource } from "whyreplace";
import * as whyreplace from "whyreplace";
import truths from "../../corpus/terraform-aws/truth.json";
import { readPlan } from "../../support/corpus.js";

/** The recorded result of applying one resource of one plan. */
interface Truth {
  plan: string;
  resource: string;
  /** The action, and sometimes a remark. */
  happens: string;
  /** Begins with the property, if it is one. */
  cause: string;
  real: boolean;
  /** The labeled advice. */
  fix: string;
}

/** The fixes that match a piece of advice, by its wording. */
const IDEAS: readonly (readonly [advice: RegExp, kinds: readonly FixKind[]])[] = [
  [/^moved /, ["move"]],
  [/^for_each/, ["for-each"]],
  [/ in place of security_groups/, ["rename"]],
  [/encrypted copy/, ["migrate"]],
  [/^removed block/, ["adopt"]],
  [/^removed /, ["forget"]],
  [/^plan without/, ["plan-again"]],
  [/_replace_on_change/, ["in-place"]],
  [/^do not mix/, ["yield"]],
  [/^(?:keep|write|pin|list|use|take) /, ["keep", "ignore"]],
];

/** The event that a recorded cause describes. */
const EVENTS: readonly (readonly [cause: RegExp, event: Event])[] = [
  [/without (?:a )?moved block|type was changed|under its new type/, "renamed"],
  [/^the list /, "shifted"],
  [/^the provider now looks in|removed the rule at the last apply/, "gone"],
  [/^the inline route block/, "rival"],
  [/with -destroy/, "destroy"],
  [/by -replace/, "request"],
  [/^no longer in the configuration/, "removed"],
  [/^new in the configuration|not in the state/, "new"],
];

const HAPPENS: Record<string, string> = { nothing: "no-op", import: "update" };

/** Resources with their applied results. Each plan is read once. */
function* compared(): Generator<[Truth, Resource]> {
  for (const plan of new Set(truths.map(({ plan }) => plan))) {
    const report = whyreplace.review(readPlan(`terraform-aws/${plan}`));
    for (const truth of truths.filter((truth) => truth.plan === plan)) {
      const found = report.resources.find(({ address }) => address === truth.resource);
      if (found !== undefined) yield [truth, found];
    }
  }
}

/** Whether the cause that was written down is among those of the report: by its property, or as an event. */
function isExplained({ cause }: Truth, { because }: Resource): boolean {
  const [property = ""] = cause.replace("provider default_tags", "tags_all").split(/[\s:,]/);
  const [name = ""] = property.split(/[.[]/);
  const isNamed = (path: string | null) => path?.split(/[.[]/)[0] === name;
  const expected = EVENTS.find(([pattern]) => pattern.test(cause))?.[1];
  const wasOutside = property === "drift";
  return because.some(
    ({ path, event, by }) => event === expected || isNamed(path) || (wasOutside && by === "remote"),
  );
}

/** Whether the first fix matches the advice. A cascade uses its root's fix. */
function isSameIdea({ fix }: Truth, { address, fixes: [first] }: Resource): boolean {
  const root = /^follows from ([^:]+)/.exec(fix)?.[1];
  if (root !== undefined) return first?.address === root;
  const kinds = IDEAS.find(([advice]) => advice.test(fix))?.[1] ?? [];
  return first !== undefined && first.address === address && kinds.includes(first.kind);
}

describe("applied plans", () => {
  test("actions, causes and spurious changes match the applied result", () => {
    const all = [...compared()];
    const changing = all.filter(([{ happens }]) => happens !== "nothing");
    const wrong = all.filter(([{ happens }, resource]) => {
      const [action = ""] = happens.split(" ");
      return resource.happens?.action !== (HAPPENS[action] ?? action);
    });
    expect(wrong.map(([{ plan, resource }]) => `${plan} ${resource}`)).toEqual([]);
    const share = (is: (truth: Truth, resource: Resource) => boolean) =>
      changing.filter(([truth, resource]) => is(truth, resource)).length / changing.length;
    const isReal = ({ reallyChanges }: Resource) => reallyChanges === "yes";
    // A replacement or deletion is never reported as only possible.
    expect(share((_, { happens }) => happens?.action === "update" || happens?.certainty === "definite")).toBe(
      1,
    );
    expect(changing.filter((pair) => !isExplained(...pair)).map(([truth]) => truth)).toEqual([]);
    expect(share((truth, resource) => isReal(resource) === truth.real)).toBeGreaterThan(0.95);
  });

  test("replacements and deletions have a fix, and nearly all match the labeled advice", () => {
    const lost = [...compared()].filter(([{ happens }]) => /^(?:replace|delete)/.test(happens));
    const isStep = ({ kind }: Fix) => kind !== "protect";
    // No advice undoes the rotation of a secret.
    const withoutStep = lost.filter(([, { fixes }]) => !fixes.some(isStep));
    expect(withoutStep.map(([{ plan }]) => plan)).toEqual(["e-write-only-version.json"]);
    // Instances of one resource count once.
    const one = new Map(
      lost.map(([truth, resource]) => [
        `${truth.plan} ${truth.resource.replace(/\[.*/, "")}`,
        [truth, resource] as const,
      ]),
    );
    const others = [...one].filter(([, [truth, resource]]) => !isSameIdea(truth, resource));
    console.log(
      `${one.size - others.length} of ${one.size} steps are the same idea; not: ${others.map(([name]) => name).join(", ")}`,
    );
    expect(others.length / one.size).toBeLessThan(0.08);
  });
});
