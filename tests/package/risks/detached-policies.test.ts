// Replacing a policy attachment by creating it first leaves the policy detached.

import { expect, test } from "vitest";
import { comparePlans, plansToMarkdown, review, toMarkdown, toText } from "whyreplace";
import { planOf } from "../../support/plans.js";

const CERTAIN = "The policy ends up detached:";
const CONDITIONAL = "The policy ends up detached if the unknown values stay the same:";
const IF_KEPT = "Any principal that stays in the attachment may lose the policy:";

const attachment = (heading: string, ...rows: string[]) => `Terraform will perform the following actions:

  # aws_iam_user_policy_attachment.main ${heading}
+/- resource "aws_iam_user_policy_attachment" "main" {
      ~ id = "miller-1" -> (known after apply)
${rows.map((row) => `      ${row} # forces replacement\n`).join("")}    }

Plan: 1 to add, 0 to change, 1 to destroy.
`;

const forcedBy = (...rows: string[]) => attachment("must be replaced", ...rows);
const TAINTED = attachment("is tainted, so must be replaced");
const UNKNOWN_USER = '~ user = "miller" -> (known after apply)';

const warningIn = (report: string) => /(?:The policy ends up|Any principal)[^:]*:/.exec(report)?.[0];

test.each([
  ["a taint", CERTAIN, TAINTED],
  ["an unknown user", CONDITIONAL, forcedBy(UNKNOWN_USER)],
  ["a sensitive user", CONDITIONAL, forcedBy("~ user = (sensitive value)")],
  ["text that is cut off before its cause", CONDITIONAL, forcedBy().replace(/ {4}\}.*/s, "")],
  ["another user", undefined, forcedBy('~ user = "miller" -> "baker"')],
  ["another policy for an unknown user", undefined, forcedBy('~ policy_arn = "a" -> "b"', UNKNOWN_USER)],
  ["deleting first", undefined, TAINTED.replace("+/-", "-/+")],
  ["another type", undefined, TAINTED.replaceAll("iam_user_policy", "volume")],
])("the warning for %s is %s, also in a saved report", (_, warning, text) => {
  const plan = review(text);
  const reports = [toText(plan), toMarkdown(plan), toText(JSON.parse(JSON.stringify(plan)))];
  expect(reports.map(warningIn)).toEqual([warning, warning, warning]);
});

test("an old attachment that is only forgotten detaches nothing", () => {
  const values = '{"user": "miller", "policy_arn": "a"}';
  const address = "aws_iam_user_policy_attachment.main";
  const plan = review(planOf([{ address, actions: ["create", "forget"], before: values, after: values }]));
  expect(warningIn(toText(plan))).toBeUndefined();
});

test("a comparison of two plans has the warning", () => {
  expect(warningIn(plansToMarkdown(comparePlans(review(TAINTED), review(TAINTED))))).toBe(CERTAIN);
});

function renamed(old: object, now: object, unknown = {}) {
  const unchanged = { policy_arn: "a", users: null, groups: null };
  const resource = {
    address: "aws_iam_policy_attachment.main",
    actions: ["create", "delete"],
    before: JSON.stringify({ name: "old", ...unchanged, ...old }),
    after: JSON.stringify({ name: "new", ...unchanged, ...now }),
    change: { replace_paths: '[["name"]]', after_unknown: JSON.stringify(unknown) },
  };
  return planOf([resource]);
}

const renamedInText = (otherRoles: string, otherLists: string) => `
  # aws_iam_policy_attachment.main must be replaced
+/- resource "aws_iam_policy_attachment" "main" {
      ~ name = "old" -> "new" # forces replacement
      ~ roles = [
          - "miller",
          + "baker",
          ${otherRoles}
        ]
      ${otherLists}
        # (2 unchanged attributes hidden)
    }

Plan: 1 to add, 0 to change, 1 to destroy.
`;

const EMPTY_LISTS = "- users = [] -> null\n      - groups = [] -> null";

test.each([
  ["other roles", undefined, renamed({ roles: ["a", "b"] }, { roles: ["c"] })],
  ["a user of the role's name", undefined, renamed({ roles: ["a"] }, { roles: null, users: ["a"] })],
  ["the same roles", CERTAIN, renamed({ roles: ["a"], users: [] }, { roles: ["a"] })],
  ["a role that stays", CERTAIN, renamed({ roles: ["a", "b"] }, { roles: ["b", "c"] })],
  ["a user that stays", CERTAIN, renamed({ roles: ["a"], users: ["u"] }, { roles: ["b"], users: ["u"] })],
  ["unknown roles", IF_KEPT, renamed({ roles: ["a"] }, {}, { roles: true })],
  ["an unknown role", IF_KEPT, renamed({ roles: ["a"] }, { roles: ["b", null] }, { roles: [false, true] })],
  ["other roles in text", undefined, renamedInText("", EMPTY_LISTS)],
  ["a hidden role", CERTAIN, renamedInText("  # (1 unchanged element hidden)", EMPTY_LISTS)],
  ["a sensitive role", IF_KEPT, renamedInText("+ (sensitive value),", EMPTY_LISTS)],
  ["users that may be hidden", IF_KEPT, renamedInText("", "")],
])("the warning for a list of principals with %s is %s", (_, warning, input) => {
  expect(warningIn(toText(review(input)))).toBe(warning);
});

test("a saved report does not show which principals stay, so it warns conditionally", () => {
  const plan = review(renamed({ roles: ["a", "b"] }, { roles: ["b", "c"] }));
  expect(warningIn(toText(JSON.parse(JSON.stringify(plan))))).toBe(IF_KEPT);
});
