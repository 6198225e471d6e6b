// The two tests that every advice rule has. tests/advice/coverage.test.ts checks that none is missing.

import { describe, expect, test } from "vitest";
import type { Fix, Plan } from "whyreplace";
import { adviceOf, handleOf } from "#package/bridge/source.js";
import type { Situation } from "#package/generated/types.js";

export interface RuleCase {
  /** The situation that the rule reports. Null if it only keeps later rules from giving advice. */
  situation: Situation["name"] | null;
  /** Where the input comes from: the tool that recorded it, or the report or documentation that it is rebuilt from. */
  source: string;
  /** An input on which the rule is right. */
  right: () => Plan;
  /** A similar input on which the same statement would be false, such as the user simply making that edit. */
  nearMiss: () => Plan;
  /** For a rule that cannot tell the two apart: the condition under which it speaks on the near miss. */
  condition?: RegExp;
}

/** The fixes of a plan's causes and resources that report a situation. */
function fixesFor(plan: Plan, situation: Situation["name"]): Fix[] {
  const [, ofCauses] = handleOf(plan).use((held) => held.causes());
  const changed = plan.resources.filter(({ fixes }) => fixes.length > 0);
  const owners = [
    ...plan.causes.map(({ fixes }, index) => ({ fixes, advice: ofCauses[index] })),
    ...changed.map((resource) => ({ fixes: resource.fixes, advice: adviceOf(resource) })),
  ];
  return owners.flatMap(({ fixes, advice }) =>
    fixes.filter((_, index) => advice?.[index]?.situation.name === situation),
  );
}

const undoing = ({ resources }: Plan): Fix[] =>
  resources.flatMap(({ fixes }) => fixes).filter(({ kind }) => kind !== "protect");

/** `cases` has the rules by their path in src/plan/advice/rules/, such as `values::drift`. */
export function testRules(cases: Record<string, RuleCase>): void {
  describe.each(Object.entries(cases))("%s", (_, { situation, right, nearMiss, condition }) => {
    test("is right", () => {
      if (situation === null) return expect(undoing(right())).toEqual([]);
      const [fix] = fixesFor(right(), situation);
      expect(fix).toBeDefined();
      expect([fix?.when, fix?.text, fix?.cost].filter(Boolean).join("\n")).toMatchSnapshot();
    });

    test(`is ${condition ? "conditional" : "silent"} on a near miss`, () => {
      if (situation === null) return expect(undoing(nearMiss())).not.toEqual([]);
      const plan = nearMiss();
      expect(plan.format).not.toBe("refused");
      const fixes = fixesFor(plan, situation);
      if (condition === undefined) return expect(fixes).toEqual([]);
      expect(fixes[0]).toMatchObject({
        when: expect.not.stringMatching("recommended"),
        text: expect.stringMatching(condition),
      });
    });
  });
}
