// Reports on two single values under `one-or-many`.

import { expect, test } from "vitest";
import { compare, toText } from "whyreplace";

test("the rule for two single scalars is suggested for the elements", () => {
  const report = compare({ a: "1" }, { a: 1 }, { rules: { "*": { a: ["one-or-many", "immutable"] } } });

  expect(report.findings).toMatchObject([{ path: "a", suggestion: { path: "a[*]", rule: ["integer"] } }]);
  expect(toText(report)).toMatchSnapshot();
});

test("an immutable key of a single object forces replacement as written", () => {
  const rules = { "*": { a: "one-or-many", "a[*].kind": "immutable" } } as const;
  const report = compare({ a: { kind: "ssd" } }, { a: { kind: "hdd" } }, { rules });

  expect(report.conclusion.expected).toMatchObject({ action: "replace", paths: ["a.kind"] });
});
