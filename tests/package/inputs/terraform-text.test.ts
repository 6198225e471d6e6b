import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import type { Plan, Resource } from "whyreplace";
import { detect, review } from "whyreplace";
import { atlantis, planText, RECORDINGS, recorded, WRAPPERS } from "../../support/plan-text.js";
import { runCli, terraformPlan } from "../../support/run-cli.js";
import { sample } from "../../support/sampling.js";

const NO_CHANGES = recorded("no-changes--tf1.15.5");
const UPDATE = planText("update", ["~ size = 1 -> 2"]);
const DELETE = planText("delete", ['- id = "a" -> null']);

const errors = (plan: Plan): string[] =>
  plan.diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
const actions = (resources: readonly Resource[]): string[] =>
  resources
    .map(({ happens, address }) => `${happens?.action} ${address}`)
    .filter((line) => !/^(no-op|read|import) /.test(line))
    .sort();
const byStack = ({ stacks, resources }: Plan) =>
  Object.fromEntries(
    stacks.map(({ name }) => [name, actions(resources.filter(({ stack }) => stack === name))]),
  );
const differences = ({ findings }: Resource) =>
  findings.map(({ path, old, new: now }) => [path, old?.text, now?.text]);

function first(text: string): Resource {
  const [resource] = review(text).resources;
  if (resource === undefined) throw new Error("no resource was read");
  return resource;
}

describe("recordings", () => {
  test.each(Object.entries(RECORDINGS))("%s has the actions of its JSON", (name, { text, stacks }) => {
    const plan = review(text);
    // Terraform drops its own color markup from addresses.
    const printed = Object.entries(stacks).map(([stack, lines]) => [
      stack,
      lines.map((line) => line.replace("[red]", "")).sort(),
    ]);
    expect(byStack(plan)).toEqual(Object.fromEntries(printed));
    expect([...new Set(errors(plan))]).toEqual(name.includes("error-") ? ["plan-incomplete"] : []);
    expect(detect(text).format).toBe(name.startsWith("stream/") ? "terraform-stream" : "terraform-text");
  });

  const destructive = Object.entries(RECORDINGS).filter(([, { stacks }]) =>
    Object.values(stacks)
      .flat()
      .some((line) => /^(replace|delete) /.test(line)),
  );

  test.each(sample(destructive))(
    "%s, cut after any line, has an error or all of its actions",
    (_, { text }) => {
      const [lines, expected] = [text.split("\n"), actions(review(text).resources)];
      const accepted = new Map<number, unknown>();
      for (let length = 0; length < lines.length; length++) {
        const plan = review(lines.slice(0, length).join("\n"));
        if (errors(plan).length === 0) accepted.set(length, actions(plan.resources));
        plan.dispose();
      }
      expect([...accepted].filter(([, read]) => !isDeepStrictEqual(read, expected))).toEqual([]);
    },
  );

  test.each(["lookalike-values--tf1.15.5", "count-shift--tofu1.11.5", "stream/deposed--tf1.15.5"])(
    "%s, without its beginning or any one line, has an error or all of its actions",
    (name) => {
      const [lines, expected] = [recorded(name).split("\n"), actions(review(recorded(name)).resources)];
      for (const kept of lines.flatMap((_, cut) => [
        lines.slice(cut),
        lines.filter((_, index) => index !== cut),
      ])) {
        const plan = review(kept.join("\n"));
        if (errors(plan).length === 0) expect(actions(plan.resources)).toEqual(expected);
      }
    },
  );
});

describe("wrappers", () => {
  test.each(Object.entries(WRAPPERS))("%s", (_, wrap) => {
    for (const text of [recorded("heredocs--tf1.15.5"), recorded("lists--tf1.15.5"), NO_CHANGES]) {
      const [plain, wrapped] = [review(text), review(wrap(text))];
      expect(errors(wrapped)).toEqual([]);
      expect(byStack(wrapped)).toEqual(byStack(plain));
      expect(wrapped.resources.map(differences)).toEqual(plain.resources.map(differences));
    }
  });

  test("Atlantis projects are named stacks, and none may be missing", () => {
    const comment = atlantis({ app: NO_CHANGES, db: DELETE });
    expect(byStack(review(comment))).toEqual({ app: [], db: ["delete demo_thing.main"] });
    for (const end of ["### 2.", "Terraform will perform"]) {
      expect(errors(review(comment.slice(0, comment.indexOf(end))))).toEqual(["plan-fragment"]);
    }
  });

  test("a failed Terragrunt unit is an error", () => {
    expect(errors(review(`${NO_CHANGES}\n12:00:00.000 ERROR  [db] tofu invocation failed`))).toEqual([
      "plan-incomplete",
    ]);
  });
});

describe("values", () => {
  test.each<[string, string[], unknown[]]>([
    [
      "exact numbers",
      ["~ a = 9007199254740992 -> 9007199254740993"],
      ["a", "9007199254740992", "9007199254740993"],
    ],
    [
      "syntax in a string",
      ['~ a = "x -> y" -> "# forces replacement"'],
      ["a", '"x -> y"', '"# forces replacement"'],
    ],
    [
      "hidden elements",
      ["~ a = [", "      # (2 unchanged elements hidden)", "    ~ 1 -> 2,", "  ]"],
      ["a[2]", "1", "2"],
    ],
    ["a nested block", ["~ disk {", "    ~ size = 1 -> 2", "  }"], ["disk[0].size", "1", "2"]],
    ["a YAML dash", ["~ a = <<-EOT", "      - x", "    - EOT", "  EOT"], ["a", '"- x\\nEOT\\n"', '"- x\\n"']],
    ["a carriage return", ["~ a = <<-EOT", "    - x\r", "    + x", "  EOT"], ["a", '"x\\r\\n"', '"x\\n"']],
  ])("%s", (_, body, expected) => {
    expect(differences(first(planText("update", body)))).toEqual([expected]);
  });

  test("Terraform 0.11", () => {
    const plan = review(`Terraform will perform the following actions:

  - aws_eip.old

-/+ module.app.aws_instance.web (new resource required)
      id:              "i-1" => <computed> (forces new resource)
      disk.#:          "1" => "1"
      disk.0.size:     "8" => "16" (forces new resource)

  ~ aws_vpc.main
      tags.%:          "1" => "2"
      tags.k8s.io/app: "" => "shop"

Plan: 1 to add, 1 to change, 2 to destroy.`);
    expect(errors(plan)).toEqual([]);
    expect(plan.resources.map(({ type, because }) => [type, ...because.map(({ path }) => path)])).toEqual([
      ["aws_eip"],
      ["aws_instance", "disk[0].size"],
      ["aws_vpc", 'tags["k8s.io/app"]'],
    ]);
  });
});

test.each([
  ["one line", '~ zone = "a" -> "b" # forces replacement'],
  ["one quoted line", '> ~ zone = "a" -> "b" # forces replacement'],
  [
    "a cut-off value",
    '-/+ resource "a_b" "c" {\n~ zone = "a" -> "b" # forces replacement\n~ id = "a" -> (kno',
  ],
  ["a bullet for a symbol", '- zone = "a" -> "b" # forces replacement'],
  [
    "no indentation",
    '-/+ resource "a_b" "c" {\n~ tags = {\n+ "x" = "y"\n}\n~ zone = "a" -> "b" # forces replacement',
  ],
  ["an ellipsis", '# a_b.c must be replaced\n...\n~ zone = "a" -> "b" # forces replacement\n(...)'],
  ["a missing brace", '  ~ tags = {\n      + "x" = "y"\n  ~ zone = "a" -> "b" # forces replacement'],
  ["a diff fence", 'Why?\n```diff\n!   zone = "a" -> "b" # forces replacement\n```\nThanks'],
  ["typographic quotes", "~ zone = “a” → “b” # forces replacement"],
  ["visible color codes", '  [33m~[0m[0m zone = "a" [33m->[0m "b" [31m# forces replacement[0m'],
  [
    "no line breaks",
    '# a_b.c must be replaced -/+ resource "a_b" "c" { name = "x" ~ zone = "a" -> "b" # forces replacement }',
  ],
  ["a row of 0.11", 'zone: "a" => "b" (forces new resource)'],
  ["a wrapped row of 0.11", '-/+ a_b.c\n  zone: "a" =>\n"b" (forces new resource)'],
])("a fragment with %s is read, and is incomplete", (_, text) => {
  expect(first(text)).toMatchObject({ happens: { action: "replace" }, because: [{ path: "zone" }] });
  expect(differences(first(text))).toContainEqual(["zone", '"a"', '"b"']);
  expect(review(text).stacks.map(({ complete }) => complete)).toEqual([false]);
});

describe("claims", () => {
  const MISMATCH = '~ port = "80" -> 80';
  const rule = (from: string, to: string) => [
    "~ rule {",
    `    ~ key = "${from}" -> "${to}"`,
    "      # (1 unchanged attribute hidden)",
    "  }",
  ];

  test("a type mismatch is recognized", () => {
    expect(first(planText("update", [MISMATCH])).reallyChanges).toBe("no");
  });

  test.each([
    ["equal redactions", ['~ owner = "xxxx" -> "xxxx"']],
    ["masks", ["~ owner = *** -> ***"]],
    ["redacted elements", ["~ owners = [", '    - "<id>",', '    + "<id>",', "  ]"]],
    ["an omission", ["..."]],
    ["a sensitive value", ["~ owner = (sensitive value)"]],
    ["an unknown value", ['~ owner = "a" -> (known after apply)']],
    ["whitespace changes", ["~ policy = jsonencode({}) # whitespace changes"]],
  ])("no all-clear with %s", (_, body) => {
    const [resource] = review(planText("update", [MISMATCH, ...body]), {
      rules: { "*": { port: ["integer"], rule: ["set"] } },
    }).resources;
    expect(resource).toMatchObject({ reallyChanges: "unknown", verdict: { action: "update" } });
  });

  test("blocks with hidden attributes that exchange a value really change, even in a set", () => {
    const text = planText("update", [...rule("a", "b"), ...rule("b", "a")]);
    expect(review(text, { rules: { "*": { rule: "set" } } }).resources[0]?.reallyChanges).toBe("yes");
  });

  test("a difference between redacted values is not called equivalent", () => {
    const verdict = (id: string) =>
      first(planText("update", [`~ a = "[\\"${id}\\"]" -> "[ \\"${id}\\" ]"`])).findings[0]?.reallyChanges;
    expect([verdict("abcd"), verdict("xxxx")]).toEqual(["probably-not", "unknown"]);
  });

  test("without a marker, changed attributes are probable causes", () => {
    const id = '~ id = "a" -> (known after apply)';
    expect(first(planText("replace", [id, "~ size = 1 -> 2"])).because).toMatchObject([
      { path: "size", probable: true },
    ]);
    expect(first(planText("replace", [id]))).toMatchObject({ because: [], reallyChanges: "unknown" });
  });

  test("a whitespace change is one cause", () => {
    expect(first(recorded("json-whitespace--tf1.15.5")).because).toMatchObject([
      { path: "content", event: "reformatted" },
    ]);
  });

  test("hidden settings count as the worst case", () => {
    const { impact, atStake } = first(recorded("aws-database-encryption--tf1.15.5"));
    expect(impact.dataLoss).toBe("yes");
    expect(atStake?.note).toMatchInlineSnapshot(
      `"This is the worst case: the input does not show all backup and protection settings"`,
    );
  });

  test("an intact deletion shows all settings", () => {
    const loss = (line: string) =>
      first(planText("delete", ['- id = "i-1" -> null', line], "aws_instance")).impact.dataLoss;
    expect(["", "...", "- disable_api_termination = true -> null"].map(loss)).toEqual([
      "possible",
      "yes",
      "no",
    ]);
  });

  test("errors are shown without source excerpts", () => {
    const { diagnostics } = review(recorded("error-precondition--tf1.15.5"));
    expect(diagnostics.flatMap(({ message, notes }) => [message, ...notes])).toMatchInlineSnapshot(`
      [
        "planning failed, so this plan cannot be applied",
        "the run failed: Resource precondition failed",
        "In main.tf line 6, in resource "terraform_data" "a".",
        "n must be 1.",
      ]
    `);
  });
});

describe("gates", () => {
  const json = JSON.stringify(terraformPlan({ "db.main": { actions: ["delete"], before: {}, after: null } }));

  test.each([
    ["plan text", DELETE],
    ["truncated plan text", DELETE.slice(0, 50)],
    ["a summary", "Plan: 0 to add, 0 to change, 1 to destroy."],
    ["a fragment", '  ~ zone = "a" -> "b" # forces replacement'],
    ["text with another prefix", DELETE.replace(/^/gm, "db_1 | ")],
    ["an apply log", "demo_thing.other: Destroying... [id=a]"],
    ["a JSON plan", json],
    ["the start of a JSON plan", json.slice(0, 20)],
    ["a truncated JSON plan", json.slice(0, 30)],
    ["the end of a JSON plan", json.slice(30)],
    ["a message stream", recorded("stream/deposed--tf1.15.5")],
    ["Pulumi text", "    - aws:s3/bucket:Bucket: (delete)\nResources:\n    - 1 to delete"],
    ["Databricks text", "delete jobs.a\n\nPlan: 0 to add, 0 to change, 1 to delete, 0 unchanged"],
    ["a CDK diff", "Resources\n[-] AWS::S3::Bucket Logs Logs6819BB44 destroy"],
  ])("a harmless plan does not hide %s", (_, other) => {
    for (const text of [NO_CHANGES, UPDATE].flatMap((plan) => [`${plan}\n${other}`, `${other}\n${plan}`])) {
      const plan = review(text);
      expect(errors(plan).length + plan.summary.happens.delete, text).toBeGreaterThan(0);
    }
  });

  test.each([
    ["a shell trace", `+ TF_LOG=info\n+ terraform plan\n${UPDATE}`],
    ["a formatting diff", `-  size = 1\n+  size  = 1\n${UPDATE}`],
    ["a leading summary", `Plan: 0 to add, 1 to change, 0 to destroy.\n${UPDATE}`],
    ["a JSON plan in a value", planText("update", ["~ a = <<-EOT", `    + ${json}`, "  EOT"])],
  ])("%s does not prevent reading", (_, text) => {
    expect(errors(review(text))).toEqual([]);
    expect(byStack(review(text))).toEqual({ default: ["update demo_thing.main"] });
  });

  test.each([
    '- resource "a_b" "c" {',
    "-/+ a_b.c (new resource required)",
    "~ a = 1 -> 2 # forces replacement",
    "Planning failed. Terraform encountered an error",
  ])("an empty JSON plan does not hide %s", (text) => {
    expect(errors(review(`${text}\n${JSON.stringify(terraformPlan({}))}`))).toContain("plan-unread");
  });

  test("a quoted closing sentence is not a plan", () => {
    expect(review("+ grep No changes. Your infrastructure matches the configuration.").format).toBe(
      "refused",
    );
  });

  test("exit codes", () => {
    const exit = (text: string) =>
      runCli(Buffer.from(text), "--fail-on", "delete", "--fail-on", "data-loss").status;
    expect([UPDATE, DELETE, UPDATE.replace(/Plan:.*/, "")].map(exit)).toEqual([0, 1, 2]);
  });
});

test.each(["jsonencode--tf1.15.5", "sensitive--tf1.15.5", "map-keys--tf1.3.9", "outputs-only--tofu1.11.5"])(
  "damage to %s never produces malformed values",
  (name) => {
    const text = recorded(name);
    const insertions = ["", "\n", "é", '"', "{", "]", " -> ", " = ", "***", "<<-EOT\n", "\n- ", "\\"];
    for (let step = 0; step < 120; step++) {
      const start = (step * 7919) % text.length;
      const damaged =
        text.slice(0, start) + insertions[step % insertions.length] + text.slice(start + (step % 50));
      expect(
        errors(review(damaged)).filter((code) => !code.startsWith("plan-")),
        damaged,
      ).toEqual([]);
    }
  },
);

test("an unmarked set element with an unknown value is new, as in Terraform 0.12", () => {
  const text = planText("update", [
    "~ route = [",
    "    - {",
    '        - gateway = "nat-1"',
    "      },",
    "      {",
    "          gateway = (known after apply)",
    "      },",
    "  ]",
  ]);
  expect(first(text).findings).toMatchObject([{ path: "route[0].gateway", class: "unknown" }]);
});

test("an object with hidden members is an excerpt, also in a document", () => {
  const text = planText("update", [
    "~ policy = jsonencode(",
    "    ~ {",
    '        + sub = "main"',
    "          # (1 unchanged attribute hidden)",
    "      }",
    "  )",
  ]);
  expect(first(text).findings).toMatchObject([
    { path: "policy", cause: "real", old: { text: '"{}"', isExcerpt: true }, new: { isExcerpt: true } },
  ]);
});
