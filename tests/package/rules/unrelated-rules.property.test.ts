// In generated code, the rules for other properties change neither a property's decision nor its part of the state.

import { describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import {
  applied,
  PROVIDER_LANGUAGES,
  type Preview,
  type PreviewResult,
  type Props,
  reread,
  stored,
} from "../../support/provider-calls.js";
import { type RandomResource, randomResource, withAcceptedRules } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

const PROPERTIES = ["name", "size", "zones", "disks", "tags", "spec"];

/** The rules for every third property stay, and so do those with a wildcard, which concern each one. */
const TRIALS = Array.from({ length: scaled(42) }, (_, seed) => {
  const { rules, options, pairs } = withAcceptedRules(randomResource(seed + 1, 20));
  const kept = PROPERTIES.filter((_, at) => at % 3 === seed % 3);
  const related = Object.entries(rules).filter(([path]) =>
    [...kept, "*"].some((each) => path.startsWith(each)),
  );
  return {
    kept,
    options,
    ruleSets: [Object.fromEntries(related), rules],
    previews: pairs.flatMap(previewsOf),
  };
});

/** An edit against each kind of state, and an unedited resource that the service rewrote or changed later. */
function previewsOf({ old, now }: RandomResource["pairs"][number]): Preview[] {
  return [
    { olds: stored(old), news: now },
    { olds: applied(old, old), news: now },
    { olds: applied(old, now), news: old },
    { olds: applied(old, now), news: now },
    { olds: reread(applied(old, old), now), news: old },
  ];
}

function partOf({ changed, replaces, state, inputsIn }: PreviewResult, name: string) {
  const { _inputKeys: names = {}, _earlierValues: earlier = { value: [] } } = state;
  return {
    changes: changed.includes(name),
    replaces: replaces.includes(name),
    value: state[name],
    names: (names as Props)[name],
    earlier: (earlier as { value: unknown[][] }).value.filter(([key]) => key === name),
    compared: inputsIn[name],
  };
}

describe.each(PROVIDER_LANGUAGES)("in $language", ({ generate, preview }) => {
  test("a rule affects only its own property", async () => {
    const runs = TRIALS.flatMap(({ ruleSets, options, previews }) => {
      const comparison = compare({ name: "a" }, { name: "a" }, options);
      return ruleSets.map((rules) => ({ source: generate({ "*": rules }, comparison), previews }));
    });
    const results = await preview(runs);

    const parts = TRIALS.flatMap(({ kept, ruleSets, previews }, trial) =>
      previews.flatMap((call, at) =>
        kept.map((name) => {
          const [alone, together] = [0, 1].map((side) =>
            partOf(results[2 * trial + side]?.[at] as PreviewResult, name),
          );
          return { alone, together, context: JSON.stringify({ name, rules: ruleSets[1], ...call }) };
        }),
      ),
    );
    for (const { alone, together, context } of parts) expect(together, context).toEqual(alone);
    expect(new Set(parts.map(({ alone }) => `${alone?.changes} ${alone?.replaces}`))).toEqual(
      new Set(["false false", "true false", "true true"]),
    );
  });

  test.each([
    ["a set", { list: "set" }],
    ["a scope for elements", { "list[*]": "backend-default" }],
    ["a nested cost", { "spec.kind": "immutable" }],
    ["keys-case-insensitive", { tags: "keys-case-insensitive" }],
    ["one-or-many", { list: "one-or-many" }],
    ["json", { spec: "json" }],
  ])("decides alike beside %s", async (_, unrelated) => {
    const rules = { limits: "increase-only", policy: "immutable", region: ["computed", "immutable"] };
    const edit = (old: Props, news: Props) => ({ olds: applied(old, old), news });
    const previews = [
      edit({ limits: { cpu: "1Gi" } }, { limits: { cpu: "2Gi", memory: "1Gi" } }),
      { olds: applied({ policy: '{"a":1,"b":2}' }, { policy: { a: 1, b: 2 } }), news: { policy: { a: 1 } } },
      edit({ region: "eu" }, {}),
      { olds: applied({ zones: ["a", "b"] }, { zones: ["b", "a"] }), news: { zones: ["a", "b"] } },
    ];
    const [alone = [], together] = await preview(
      [rules, { ...rules, ...unrelated }].map((each) => ({ source: generate({ "*": each }), previews })),
    );

    expect(together).toEqual(alone);
    expect(alone.map(({ replaces, isRefused }) => (isRefused ? "refused" : replaces))).toEqual([
      "refused",
      ["policy"],
      [],
      [],
    ]);
  });
});
