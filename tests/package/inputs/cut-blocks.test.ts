// How the readers treat the gaps in a block, and what the report then leaves unsaid.

import { describe, expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { runCliWith } from "../../support/run-cli.js";

const resourceOf = (text: string) => review(text).resources[0];
const paths = (text: string) => resourceOf(text)?.rows?.map(({ path }) => path.replace('["(unnamed)"]', "?"));
const kinds = (text: string) => resourceOf(text)?.fixes.map(({ kind }) => kind);

const update = (...body: string[]) => planText("update", body);
const step = (op: string, ...body: string[]) =>
  [
    `    ${op === "update" ? "~ " : "+-"}loom:index:Frame: (${op})`,
    "        [urn=urn:pulumi:dev::shop::loom:index:Frame::main]",
    ...body.map((line) => `      ${line}`),
    "",
  ].join("\n");

describe("a gap hides a parent", () => {
  const NESTED = "    ~ zone = 1 -> 2";

  test.each([
    ["in Terraform", update("~ size = 1 -> 2", "...", NESTED, "  }"), ["?.zone", "size"]],
    ["without indentation", update("...", NESTED, "  }").replace(/ +\.\.\./, "..."), ["?.zone"]],
    ["of a later line only", update("...", "~ size = 1 -> 2", "...", NESTED, "  }"), ["?.zone", "size"]],
    ["inside a block", update("~ disk {", "    ...", `    ${NESTED}`, "      }", "  }"), ["disk[0]?.zone"]],
    [
      "below a lone heading",
      `  # a_b.c will be updated in-place\n...\n      ${NESTED}\n        }\n`,
      ["?.zone"],
    ],
    ["in Pulumi", step("update", "~ size: 1 => 2", "...", "    ~ zone: 1 => 2", "  }"), ["?.zone", "size"]],
    ["of an index", step("update", "...", '    ~ [2]: "a" => "b"'), ["?[2]"]],
    [
      "twice",
      step("update", "...", "    ~ zone: 1 => 2", "  }", "...", "    ~ zone: 3 => 4", "  }"),
      ["?[0].zone", "?[1].zone"],
    ],
  ])("%s", (_, text, expected) => {
    expect(paths(text)?.sort()).toEqual(expected);
    expect(JSON.stringify(resourceOf(text)?.fixes)).not.toMatch(/unnamed|zone/);
  });

  test.each([
    ["before a top-level line", update("...", "~ zone = 1 -> 2")],
    ["that ends a block", update("disk {", "  ...", "~ zone = 1 -> 2").replace("disk", "  disk")],
    ["without a heading", `      ${NESTED}\n        }\n    }\n`],
    ["without a Pulumi heading", "          ~ zone: 1 => 2\n        }\n"],
  ])("but not %s", (_, text) => expect(paths(text)).toEqual(["zone"]));
});

describe("a brace that may be the resource's own names no parent", () => {
  const HEADING = "  # a_b.c will be updated in-place";
  const OPENING = '  ~ resource "a_b" "c" {';
  const BODY = ["      ~ zone = 1 -> 2", "    }"];
  const indented = (width: number, lines: string[]) =>
    lines.map((line) => (line === "..." ? line : " ".repeat(width) + line)).join("\n");

  describe.each([0, 2, 4, 8])("indented by %i", (width) => {
    test.each([
      ["after a gap at the margin", [HEADING, OPENING, "...", ...BODY]],
      ["after a gap at its column", [HEADING, OPENING, "    ...", ...BODY]],
      ["one column too deep", [HEADING, OPENING, "...", "      ~ zone = 1 -> 2", "     }"]],
      ["without a `resource` line", [HEADING, ...BODY]],
      ["without a heading", [OPENING, "...", ...BODY]],
      ["in Pulumi", [...step("update", "...", "~ zone: 1 => 2").split("\n"), "    }"]],
    ])("%s", (_, lines) => {
      const text = indented(width, lines);
      expect(paths(text)).toEqual(["zone"]);
      expect(paths(text.trimStart())).toEqual(["zone"]);
    });

    test("unlike a deeper one", () => {
      const lines = [HEADING, OPENING, "...", "          ~ zone = 1 -> 2", "        }", "    }"];
      expect(paths(indented(width, lines))).toEqual(["?.zone"]);
    });
  });
});

describe("below an unnamed parent", () => {
  const EDIT = '"plum-4711-old" -> "plum-4711-new"';
  const cut = (...lines: string[]) => ["...", ...lines.map((line) => `    ${line}`), "  }"];
  const typed = (type: string, ...body: string[]) => planText("update", body, type);
  const output = (text: string, rules: object, ...flags: string[]) => {
    const files = { "plan.txt": text, "rules.json": JSON.stringify(rules) };
    return runCliWith(files, ["plan.txt", "--rules", "rules.json", ...flags]).stdout;
  };

  const parameter = step("update", ...cut(`~ value: ${EDIT.replace("->", "=>")}`));
  const document = [
    "~ body = jsonencode(",
    "    ~ {",
    ...cut(`~ pin = ${EDIT}`).map((line) => `        ${line}`),
  ];

  test.each([
    ["a sensitive attribute", typed("aws_ssm_parameter", ...cut(`~ value = ${EDIT}`)), {}],
    ["one in Pulumi", parameter.replaceAll("loom:index:Frame", "aws:ssm/parameter:Parameter"), {}],
    ["a Secret's data", typed("kubernetes_secret", ...cut("~ data = {", `    ~ "url" = ${EDIT}`, "  }")), {}],
    ["an entry of that data", typed("kubernetes_secret", ...cut(`~ "url" = ${EDIT}`)), {}],
    ["a value that a sibling describes", update('  type = "SecureString"', ...cut(`~ value = ${EDIT}`)), {}],
    ["the path of a rule", update(...cut(`~ pin = ${EDIT}`)), { "*": { pin: "secret" } }],
    ["one in a document", update(...document, "      }", "  )"), { "*": { "body.pin": "secret" } }],
    ["a copy", typed("aws_ssm_parameter", `~ description = ${EDIT}`, ...cut(`~ value = ${EDIT}`)), {}],
  ])("%s is redacted", (_, text, rules) => {
    expect(output(text, rules)).toContain("sensitive");
    for (const flag of ["--verbose", "--markdown", "--json", "--html"]) {
      const printed = output(text, rules, flag);
      expect([printed.length > 0, printed.includes("plum-4711")]).toEqual([true, false]);
    }
  });

  test("other values are shown", () => {
    expect(output(typed("aws_ssm_parameter", ...cut(`~ tier = ${EDIT}`)), {})).toContain(EDIT);
  });
});

test.each([
  ["a map", update("+ labels = {", "    ...", "  }")],
  ["a block", update("- disk {", "    ...", "    # (2 unchanged attributes hidden)", "  }")],
  ["a document", update("+ body = jsonencode(", "    ...", "  )")],
  ["a Pulumi list", step("update", "- threads: [", "...", "  ]")],
  ["a block inside another", update("+ disk {", "    + key {", "        ...", "      }", "  }")],
  ["a value inside another", step("update", "+ warp: {", "    + threads: [")],
])("%s without its members is not empty", (_, text) => {
  expect(resourceOf(text)?.rows).toHaveLength(1);
  expect(toText(review(text))).not.toMatch(/empty|equivalent|\[\]|\{\}/);
});

test.each([
  ["Terraform", "~ size = 1 -> 2"],
  ["Pulumi", "  ~ size: 1 => 2"],
  ["the CDK", " └─ [~] Size\n     ├─ [-] 1\n     └─ [+] 2\n\n✨  Number of stacks with differences: 1\n"],
])("lines of %s without a heading may be a replacement", (_, text) => {
  for (const verbose of [false, true])
    expect(toText(review(text), { verbose })).toContain("may be a replacement");
});

test("a gap that joins two objects loses neither of their values", () => {
  const text = step("update", "~ warp: {", "    ~ zone: 1 => 2", "...", "    - zone: 2", "  }");
  expect(paths(text)?.sort()).toEqual(["warp.zone", "warp?.zone"]);
});

test("a cut value that does not change gets no row", () => {
  expect(paths(step("update", "~ size: 1 => 2", "  warp: {"))).toEqual(["size"]);
});

test("only a whole block blames the default tags", () => {
  const tags = ["~ tags_all = {", '    ~ "Team" = "red" -> "blue"', "  }"];
  expect(kinds(update(...tags))).toEqual(["provider"]);
  expect(kinds(update("...", ...tags))).toEqual([]);

  const tagsAll = step("update", "~ tagsAll: {", '    ~ Team: "red" => "blue"', "  }");
  expect(kinds(`${tagsAll}Resources:\n    ~ 1 to update\n`)).toEqual(["provider"]);
  expect(kinds(tagsAll)).toEqual([]);
});

test("only a whole Terraform block has a probable cause", () => {
  const size = "~ size = 1 -> 2";
  expect(resourceOf(planText("replace", [size]))?.because).toMatchObject([{ path: "size", probable: true }]);

  const cut = resourceOf(planText("replace", ["...", size]));
  expect(cut).toMatchObject({ because: [], rows: [{ path: "size" }] });
  expect(cut?.fixes.filter(({ primary }) => primary)).toMatchObject([{ kind: "find-cause" }]);
});

describe("a nested value that becomes unknown", () => {
  const nested = (line: string) => ["~ settings = {", `    ${line}`, "  }"];

  test("may be the provider's doing if it is an attribute", () => {
    expect(kinds(update(...nested("+ checksum = (known after apply)")))?.[0]).toBe("provider");
  });

  test.each([
    ["is a map entry", update(...nested('+ "QUEUE_URL" = (known after apply)'))],
    ["is an element", update("~ ids = [", '    "a",', "  + (known after apply),", "  ]")],
    [
      "forces replacement",
      planText("replace", nested("+ checksum = (known after apply) # forces replacement")),
    ],
  ])("is not if it %s", (_, text) => expect(kinds(text)).not.toContain("provider"));
});

test.each([
  [["~ size: 1 => 2"], ["size"]],
  [["~ size: 1 => 2", "~ zone: 1 => 2"], []],
  [[], [null]],
])("a provider upgrade beside %j has the causes %j", (body, expected) => {
  const provider = (version: string) => `urn:pulumi:dev::shop::pulumi:providers:loom::default_${version}::id`;
  const text = step("replace", `  [provider: ${provider("1_4_0")} => ${provider("1_5_0")}]`, ...body);
  expect(resourceOf(text)?.because.map(({ path }) => path)).toEqual(expected);
});

describe("a name on one side of a line diff", () => {
  const HELM = "shop, web, ConfigMap (v1) has changed:";
  const exitCode = (heading: string, ...names: string[]) => {
    const diff = [
      heading,
      "  apiVersion: v1",
      "  kind: ConfigMap",
      "  metadata:",
      ...names,
      "    labels: {}",
      "",
    ];
    return runCliWith({ "web.diff": diff.join("\n") }, ["web.diff", "--fail-on", "replace"]).status;
  };

  test("forces nothing under Helm's heading, and still passes no gate", () => {
    expect([exitCode(HELM, "-   name: web"), exitCode(HELM, "+   name: web")]).toEqual([2, 2]);
  });

  test("forces replacement in another diff, as do two names", () => {
    expect(exitCode("===== /ConfigMap shop/web ======", "-   name: web")).not.toBe(0);
    expect(exitCode("--- a/web.yaml\n+++ b/web.yaml\n@@ -1,5 +1,4 @@", "-   name: web")).toBe(1);
    expect(exitCode(HELM, "-   name: web", "+   name: api")).toBe(1);
  });
});
