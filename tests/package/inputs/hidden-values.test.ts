// Text omits what does not change. Such a value never reassures, never proves, and is never printed as data.

import { describe, expect, test } from "vitest";
import { type Resource, review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planText } from "../../support/plan-text.js";

const HIDDEN_ATTRIBUTES = "# (3 unchanged attributes hidden)";

function resourceOf(action: "update" | "replace" | "delete", type: string, body: string[]): Resource {
  const [resource] = review(planText(action, body, type), { facts }).resources;
  if (resource === undefined) throw new Error("no resource");
  return resource;
}

const mayWeaken = ({ securityChanges }: Resource) => securityChanges.some((each) => each.mayWeaken);

describe("data loss", () => {
  const table = "azurerm_log_analytics_workspace_table";

  test.each([
    ["falls back to a hidden period", ["- total_retention_in_days = 30 -> null"], "yes", true],
    ["is shortened beside a hidden total", ["~ retention_in_days = 90 -> 30"], "yes", true],
    ["is shortened, as printed", ["~ total_retention_in_days = 90 -> 60"], "yes", false],
    ["grows", ["~ total_retention_in_days = 60 -> 90"], "no", false],
    ["is set for the first time", ["+ total_retention_in_days = 365"], "no", false],
  ])("a retention that %s", (_name, lines, dataLoss, isWorstCase) => {
    const { impact, atStake } = resourceOf("update", table, [...lines, HIDDEN_ATTRIBUTES]);
    expect([impact.dataLoss, /worst case/.test(atStake?.note ?? "")]).toEqual([dataLoss, isWorstCase]);
  });

  test("a deletion without the setting that would refuse it is the worst case", () => {
    const { impact, atStake } = resourceOf("delete", "aws_ecr_repository", ['- name = "app" -> null']);
    expect([impact.dataLoss, atStake?.note]).toEqual(["yes", expect.stringContaining("worst case")]);
  });
});

describe("security", () => {
  const rule = "aws_vpc_security_group_ingress_rule";

  test.each([
    [["~ to_port = 443 -> 65535"], true],
    [["~ from_port = 443 -> 0"], true],
    [["~ to_port = 65535 -> 443"], false],
    [["~ from_port = 80 -> 8080", "~ to_port = 80 -> 8080"], false],
  ])("ports: %s", (lines, expected) => {
    expect(mayWeaken(resourceOf("update", rule, [...lines, HIDDEN_ATTRIBUTES]))).toBe(expected);
  });

  const condition = (mark: string, value: string) => [
    `${mark} Condition = {`,
    `${mark} StringLike = {`,
    `${mark} "aws:ResourceTag/Team" = ${value}`,
    "}",
    "}",
  ];
  const inList = (lines: string[]) => ["~ Statement = [", "~ {", ...lines, HIDDEN_ATTRIBUTES, "},", "]"];
  const alone = (lines: string[]) => ["~ Statement = {", ...lines, HIDDEN_ATTRIBUTES, "}"];

  test.each([
    ["loses its condition", inList(condition("-", '"a"')), true],
    ["loses its condition, outside of a list", alone(['~ Sid = "a" -> "b"', ...condition("-", '"a"')]), true],
    ["opens its condition", inList(condition("~", '"a" -> "*"')), true],
    ["gains a condition with a wildcard", inList(condition("+", '"*"')), false],
    ["is renamed", inList(['~ Sid = "a" -> "b"']), false],
  ])("a statement with a hidden effect %s", (_name, lines, expected) => {
    const body = ["~ policy = jsonencode(", "~ {", ...lines, HIDDEN_ATTRIBUTES, "}", ")"];
    expect(mayWeaken(resourceOf("update", "aws_iam_policy", body))).toBe(expected);
  });

  test("a replacement that drops one of several log types does not reset the list", () => {
    const logs = ["~ enabled_cluster_log_types = [", '- "audit",', "# (1 unchanged element hidden)", "]"];
    const body = ['~ name = "a" -> "b" # forces replacement', ...logs, HIDDEN_ATTRIBUTES];
    expect(resourceOf("replace", "aws_eks_cluster", body).securityChanges).not.toEqual([]);
  });
});

test.each([
  ["goes back, as after an automatic upgrade", '~ engine_version = "15.7" -> "15.4"', "ignore"],
  ["rises", '~ engine_version = "15.4" -> "15.7"', "keep"],
])("a version that %s, beside a hidden upgrade setting", (_name, line, kind) => {
  expect(resourceOf("update", "aws_db_instance", [line, HIDDEN_ATTRIBUTES]).fixes[0]?.kind).toBe(kind);
});

describe("an upload", () => {
  const key = '~ key = "app-ca978112.zip" -> "app-3e23e816.zip" # forces replacement';

  test.each([
    ['~ etag = "0cc175b9" -> "92eb5ffe"', "upload"],
    ['~ source_hash = "0cc175b9" -> "92eb5ffe"', "upload"],
    ['~ etag = "0cc175b9" -> (known after apply)', undefined],
    ['etag = "0cc175b9"', undefined],
    ['- source = "app.zip" -> null\n~ etag = "0cc175b9" -> "92eb5ffe"', undefined],
  ])("with %s", (line, relation) => {
    const resource = resourceOf("replace", "aws_s3_object", [key, line, HIDDEN_ATTRIBUTES]);
    expect(resource.counterpart?.relation).toBe(relation);
    expect(resource.impact.dataLoss === "yes").toBe(relation === undefined && !line.includes("source ="));
  });
});

describe("a removed host port", () => {
  const task = (outer: string[], inner: string[]) =>
    resourceOf("replace", "aws_ecs_task_definition", [
      "~ container_definitions = jsonencode(",
      "~ [",
      "~ {",
      ...inner,
      "~ portMappings = [",
      "~ {",
      "- hostPort = 8080",
      "# (1 unchanged attribute hidden)",
      "},",
      "]",
      HIDDEN_ATTRIBUTES,
      "},",
      "] # forces replacement",
      ")",
      ...outer,
      HIDDEN_ATTRIBUTES,
    ]);
  const portRow = ({ rows }: Resource) => rows?.find(({ path }) => path.endsWith("hostPort"));

  test("is undecided, and forces nothing beside an edit, if the network mode is hidden", () => {
    const resource = task([], ['~ image = "web:1" -> "web:2"']);
    expect(portRow(resource)).toMatchObject({ reallyChanges: "unknown", forcesReplace: false });
    expect(resource.counterpart?.relation).toBe("revision");
  });

  test("is no evidence of a new revision on its own", () => {
    const resource = task([], []);
    expect([resource.reallyChanges, resource.counterpart]).toEqual(["unknown", null]);
  });

  test("is real in a visible bridge network", () => {
    expect(portRow(task(['network_mode = "bridge"'], []))?.reallyChanges).toBe("yes");
  });
});

describe("placeholders", () => {
  test("a reordered list shows its printed elements, as an excerpt", () => {
    const list = ["~ ids = [", '- "a",', '"b",', "# (3 unchanged elements hidden)", '"f",', '+ "a",', "]"];
    const [row] = resourceOf("update", "demo_thing", list).rows ?? [];
    expect([row?.old, row?.new]).toMatchObject([
      { text: '["a","b","f"]', isExcerpt: true },
      { text: '["b","f","a"]', isExcerpt: true },
    ]);
  });

  test("a key that `cdk diff` adds without its value has no text", () => {
    const diff = `Stack Shop
Resources
[~] AWS::Lambda::Function Worker Worker11F36D0F
 └─ [~] Environment
     └─ [~] .Variables:
         └─ [+] Added: .QUEUE_URL
`;
    const [resource] = review(diff).resources;
    expect(resource?.rows).toMatchObject([{ old: null, new: { text: null, isExcerpt: true } }]);
    expect(resource?.findings).toMatchObject([{ new: { text: null, isExcerpt: true } }]);
  });

  test.each(["(unchanged)", "...", "…", "\ufdd0"])("the user's string %j is a value", (value) => {
    const change = { actions: ["update"], before: { ids: ["a"] }, after: { ids: [value] } };
    const json = { format_version: "1.2", resource_changes: [{ address: "t.a", type: "t", change }] };
    const text = planText("update", ["~ ids = [", '- "a",', `+ "${value}",`, "]"]);

    const [fromJson, fromText] = [JSON.stringify(json), text].map(
      (plan) => review(plan).resources[0]?.rows?.[0]?.new,
    );
    expect(fromJson?.text).toBe(JSON.stringify(value));
    expect(fromText?.text).toBe(value === "\ufdd0" ? String.raw`"\\ufdd0"` : JSON.stringify(value));
  });

  test("elements whose attribute was cut off get no advice", () => {
    const [resource] = review(
      '- "a",\n+ "b",\n] # forces replacement\n~ id = "x" -> (known after apply)\n',
    ).resources;
    expect(resource?.rows?.[0]).toMatchObject({ old: { text: '"a"' }, new: { text: '"b"' } });
    expect(resource?.fixes.filter(({ text }) => text.includes("unnamed"))).toEqual([]);
  });

  test("a change of whitespace is named", () => {
    const body = ["~ policy = jsonencode( # whitespace changes force replacement", "{", "a = 1", "}", ")"];
    expect(toText(review(planText("replace", body)))).toMatchSnapshot();
  });
});

test.each([
  ["a member", ["     └─ [~] .Enabled:"]],
  ["a nested member", ["     └─ [~] .Disk:", "         └─ [~] .Enabled:"]],
])("`cdk diff` shows no value for a property if it omits %s", (_, members) => {
  const lines = [
    "Stack Shop",
    "Resources",
    "[~] AWS::Elasticsearch::Domain Search Search1A2B3C4D may be replaced",
    " └─ [~] EncryptionAtRestOptions (may cause replacement)",
    ...members,
  ];
  const [resource] = review(`${lines.join("\n")}\n`).resources;

  expect(resource?.rows).toMatchObject([{ old: null, new: null, forcesReplace: true }]);
});
