// Updates that regenerate a secret, expire images or shorten the retention that the CDK sets.

import { describe, expect, test } from "vitest";
import { gate, review, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

function predicted(Type: string, old: object, now: object) {
  const [before, after] = [old, now].map((Properties) => ({ Resources: { It: { Type, Properties } } }));
  const [resource] = reviewTemplates(before ?? {}, after ?? {}, { schemas }).resources;
  return `${resource?.happens?.action}, ${resource?.impact.dataLoss}`;
}

function printed(type: string, ...tree: string[]) {
  const text = ["Stack Shop", "Resources", `[~] ${type} It It1A2B3C4D`, ...tree, ""];
  const [resource] = review([...text, "✨  Number of stacks with differences: 1"].join("\n")).resources;
  return `${resource?.happens?.action}, ${resource?.impact.dataLoss}`;
}

describe("a generated secret", () => {
  const SECRET = "AWS::SecretsManager::Secret";
  const generated = (GenerateSecretString: object) => ({ GenerateSecretString });

  test.each<[old: object, now: object, loss: string]>([
    [generated({ PasswordLength: 32 }), generated({ PasswordLength: 64 }), "possible"],
    [generated({}), generated({ ExcludePunctuation: true }), "possible"],
    [{ SecretString: "fixed" }, generated({}), "possible"],
    [generated({ PasswordLength: 32 }), { ...generated({ PasswordLength: "32" }), Description: "a" }, "no"],
    [generated({}), { SecretString: "fixed" }, "no"],
  ])("from %j to %j", (old, now, loss) => {
    expect(predicted(SECRET, old, now)).toBe(`update, ${loss}`);
  });

  test.each([
    [["     └─ [~] .PasswordLength:", "         ├─ [-] 32", "         └─ [+] 64"]],
    [["     └─ [+] Added: .ExcludeCharacters"]],
    [["     └─ [-] Removed: .ExcludeCharacters"]],
    [["     └─ [~] .ExcludePunctuation:"]],
  ])("in text, with %j", (lines) => {
    expect(printed(SECRET, " └─ [~] GenerateSecretString", ...lines)).toBe("update, possible");
  });
});

describe("the log retention of the CDK", () => {
  const RETENTION = "Custom::LogRetention";
  const days = (RetentionInDays?: number) => ({ LogGroupName: "/aws/lambda/api", RetentionInDays });

  test.each([
    [365, 1, "yes"],
    [undefined, 7, "yes"],
    [7, 365, "no"],
    [7, undefined, "no"],
  ])("from %s to %s days", (old, now, loss) => {
    expect(predicted(RETENTION, days(old), days(now))).toBe(`update, ${loss}`);
  });

  test("in text", () => {
    const from = (old: number, now: number) =>
      printed(RETENTION, " └─ [~] RetentionInDays", `     ├─ [-] ${old}`, `     └─ [+] ${now}`);
    expect([from(365, 1), from(1, 365)]).toEqual(["update, yes", "update, no"]);
  });

  test.each([
    ["api", "failed"],
    ["worker", "passed"],
  ])("a first period for a literal name, beside the existing function %s", (FunctionName, result) => {
    const Api = { Type: "AWS::Lambda::Function", Properties: { FunctionName } };
    const Logs = { Type: RETENTION, Properties: days(7) };
    const report = reviewTemplates({ Resources: { Api } }, { Resources: { Api, Logs } }, { schemas });

    expect(gate(report, { failOn: ["data-loss"] }).result).toBe(result);
  });

  test("another log group may replace it", () => {
    expect(predicted(RETENTION, days(7), { ...days(7), LogGroupName: "other" })).toBe("replace, possible");
  });
});

describe("an ECR lifecycle policy", () => {
  const keep = (countNumber: number, ...tagPrefixList: string[]) => ({
    ...(tagPrefixList.length > 0 ? { tagStatus: "tagged", tagPrefixList } : { tagStatus: "any" }),
    countType: "imageCountMoreThan",
    countNumber,
  });
  const untagged = (countNumber: number) => ({
    tagStatus: "untagged",
    countType: "sinceImagePushed",
    countNumber,
  });
  const policy = (selections: object[], type = "expire") =>
    JSON.stringify({
      rules: selections.map((selection, index) => ({ rulePriority: index + 1, selection, action: { type } })),
    });
  const repository = (selections: object[]) =>
    selections.length > 0 ? { LifecyclePolicy: { LifecyclePolicyText: policy(selections) } } : {};

  const change = (type: string, actions: string[], before: object | null, after: object | null) => ({
    address: `${type}.app`,
    type,
    name: "app",
    change: { actions, before, after },
  });
  const attached = (text: string) => ({ repository: "app", policy: text });
  const planned = (...changes: object[]) =>
    review(JSON.stringify({ resource_changes: changes })).resources.at(-1)?.impact.dataLoss;

  test.each<[name: string, old: object[], now: object[], loss: string]>([
    ["fewer images", [keep(500)], [keep(1)], "possible"],
    ["more images", [keep(1)], [keep(500)], "no"],
    ["a first rule", [], [untagged(7)], "possible"],
    ["another rule", [keep(500)], [untagged(7), keep(500)], "possible"],
    ["traded limits", [keep(5, "pr"), keep(50, "v")], [keep(50, "pr"), keep(5, "v")], "possible"],
    ["a new exemption", [keep(10)], [keep(900, "v"), keep(10)], "no"],
    ["a lost exemption", [keep(900, "v"), keep(10)], [keep(10)], "possible"],
    ["a removed rule", [keep(5, "pr"), untagged(7), keep(50)], [keep(50)], "no"],
    ["reordered prefixes", [keep(5, "a", "b")], [keep(5, "b", "a")], "no"],
  ])("with %s", (_, old, now, loss) => {
    const [before, after] = [attached(policy(old)), attached(policy(now))];

    expect(predicted("AWS::ECR::Repository", repository(old), repository(now))).toBe(`update, ${loss}`);
    expect(planned(change("aws_ecr_lifecycle_policy", ["delete", "create"], before, after))).toBe(loss);
  });

  test("a new one expires images only in an existing repository", () => {
    const created = (text: string) => change("aws_ecr_lifecycle_policy", ["create"], null, attached(text));
    const moved = {
      ...change("aws_ecr_lifecycle_policy", ["delete"], attached(policy([keep(5)])), null),
      address: "aws_ecr_lifecycle_policy.old",
    };
    const newRepository = change("aws_ecr_repository", ["create"], null, { name: "app" });

    expect(planned(created(policy([keep(5)])))).toBe("possible");
    expect(planned(newRepository, created(policy([keep(5)])))).toBe("no");
    expect(planned(moved, created(policy([keep(5)])))).toBe("no");
    expect(planned(moved, created(policy([keep(1)])))).toBe("possible");
    expect(planned(created(policy([keep(5)], "transition")))).toBe("no");
  });

  test("in the text of cdk diff", () => {
    const from = (old: number, now: number) =>
      printed(
        "AWS::ECR::Repository",
        " └─ [~] LifecyclePolicy",
        "     └─ [~] .LifecyclePolicyText:",
        `         ├─ [-] ${policy([keep(old)])}`,
        `         └─ [+] ${policy([keep(now)])}`,
      );
    expect([from(500, 1), from(1, 500)]).toEqual(["update, possible", "update, no"]);
  });

  test("in plan text, which hides the rest of a rule", () => {
    const text = (edit: string) => `  # aws_ecr_lifecycle_policy.app must be replaced
-/+ resource "aws_ecr_lifecycle_policy" "app" {
      ~ policy = jsonencode(
          ~ {
              ~ rules = [
                  ~ {
                      ~ selection = {
                          ~ countNumber = ${edit}
                            # (2 unchanged attributes hidden)
                        }
                        # (3 unchanged attributes hidden)
                    },
                ]
            } # forces replacement
        )
        # (1 unchanged attribute hidden)
    }

Plan: 1 to add, 0 to change, 1 to destroy.
`;
    const losses = ["500 -> 1", "1 -> 500"].map((edit) => review(text(edit)).resources[0]?.impact.dataLoss);
    expect(losses).toEqual(["possible", "no"]);
  });
});
