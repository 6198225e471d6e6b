import { expect, test } from "vitest";
import { review } from "whyreplace";

const planOf = (version: unknown, ...entries: object[]) =>
  JSON.stringify({
    plan_version: version,
    cli_version: "1.34.0",
    plan: Object.fromEntries(entries.map((entry, index) => [`resources.jobs.job${index}`, entry])),
  });
const SKIP = { action: "skip" };

test.each([
  [1, [SKIP], false],
  [2, [], true],
  [3, [], true],
  [4, [], true],
  [4, [{}], true],
  [5, [SKIP, { action: "create" }], true],
  [5, [], false],
  [5, [SKIP, {}], false],
  [5, [SKIP, { action: "" }], false],
  [5, [SKIP, { action: "purge" }], false],
  [4.5, [SKIP], false],
  ["next", [SKIP], false],
])("version %j with the entries %j is supported: %j", (version, entries, isSupported) => {
  const codes = review(planOf(version, ...entries)).diagnostics.map(({ code }) => code);
  expect(codes.includes("plan-version")).toBe(!isSupported);
});

test.each([
  ["delete", true, "forget"],
  ["delete", false, "delete"],
  ["recreate", true, "replace"],
])("%s with state_only: %j is a %s", (action, isStateOnly, expected) => {
  const [job] = review(planOf(4, { action, state_only: isStateOnly })).resources;
  expect(job?.happens?.action).toBe(expected);
});

test.each([
  ["update", ""],
  ["recreate", "[redacted]"],
])("a redacted secret in %s is not equal to another", (action, old) => {
  const changes = { value: { action, old, new: "[redacted]", remote: "[redacted]" } };
  const [job] = review(planOf(4, { action, changes })).resources;
  expect(job?.rows).toMatchObject([{ path: "value", class: "masked" }]);
  expect(["yes", "unknown"]).toContain(job?.reallyChanges);
});
