// Less input is never more reassuring: plan text that hides some settings claims no more than the complete plan allows.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf, REPLACE } from "../../support/plans.js";
import { seeded } from "../../support/seeded.js";

type Settings = Record<string, unknown>;

interface Disposal {
  daysFrom?: string;
}

interface DeleteBehavior {
  of: string;
  guards?: { if: { setting: string; is?: string }[]; then: Disposal }[];
  default: Disposal;
}

const HARM = { kept: 0, refused: 0, "refused-not-empty": 1, copy: 2, recoverable: 3, deleted: 4 };

const categories: { endings?: DeleteBehavior[] }[] = JSON.parse(
  readFileSync(new URL("../../../data/impact/categories.json", import.meta.url), "utf8"),
);

/** The values to try for each of a type's own top-level settings. */
function choicesOf({ guards = [], default: fallback }: DeleteBehavior): Map<string, unknown[]> {
  const choices = new Map<string, unknown[]>();
  for (const { setting, is } of guards.flatMap((guard) => guard.if)) {
    const isFlag = is === "true" || is === "false" || is === "null";
    choices.set(setting, isFlag ? [true, false] : [is ?? "7", "0"]);
  }
  for (const { daysFrom } of [fallback, ...guards.map(({ then }) => then)]) {
    if (daysFrom) choices.set(daysFrom, daysFrom.includes("duration") ? ["604800s", "2592000s"] : [7, 30]);
  }
  return new Map([...choices].filter(([setting]) => !setting.includes(".")));
}

function statesOf(behavior: DeleteBehavior): Settings[] {
  let states: Settings[] = [{}];
  for (const [setting, values] of choicesOf(behavior))
    states = states.flatMap((state) => values.map((value) => ({ ...state, [setting]: value })));
  return states;
}

function stakeInJson(type: string, settings: Settings) {
  const side = (size: number) => JSON.stringify({ ...settings, name: `name-${size}`, size });
  const change = { replace_paths: '[["size"]]' };
  const text = planOf([
    { address: `${type}.main`, actions: REPLACE, before: side(1), after: side(2), change },
  ]);
  return review(text).resources[0]?.atStake;
}

function stakeInText(type: string, shown: Settings) {
  const text = [
    `  # ${type}.main must be replaced`,
    `-/+ resource "${type}" "main" {`,
    '      ~ name = "name-1" -> "name-2"',
    "      ~ size = 1 -> 2 # forces replacement",
    ...Object.entries(shown).map(([name, value]) => `      - ${name} = ${JSON.stringify(value)} -> null`),
    "        # (9 unchanged attributes hidden)",
    "    }",
    "Plan: 1 to add, 0 to change, 1 to destroy.",
  ];
  return review(text.join("\n")).resources[0]?.atStake;
}

const behaviors = categories.flatMap(({ endings = [] }) => endings);

test.each([1, 2])(
  "text claims no safeguard or period that the type's settings do not give: seed %d",
  (seed) => {
    const random = seeded(seed);
    let claims = 0;

    for (const behavior of behaviors) {
      const types = behavior.of.split(" ");
      const type = types[random(types.length)] ?? "";
      const states = statesOf(behavior);
      const state = states[random(states.length)] ?? {};
      const shown = Object.fromEntries(Object.entries(state).filter(() => random(3) > 0));

      const claim = stakeInText(type, shown);
      if (!claim || claim.ending === "deleted") continue;
      claims++;

      const label = `${type} ${JSON.stringify(shown)}`;
      const truth = stakeInJson(type, state);
      const possible = states.map((each) => stakeInJson(type, each)?.ending);
      expect(possible, label).toContain(claim.ending);
      expect(HARM[claim.ending], label).toBeGreaterThanOrEqual(HARM[truth?.ending ?? "kept"]);
      if (claim.days !== null && truth?.ending === "recoverable")
        expect(claim.days, label).toBeLessThanOrEqual(truth.days ?? 0);
    }
    expect(claims).toBeGreaterThan(20);
  },
);
