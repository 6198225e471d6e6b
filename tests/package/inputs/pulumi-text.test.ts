// Pulumi's human-readable output: `--diff`, the tree and progress lines.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { detect, review, toMarkdown, toText } from "whyreplace";
import { runCli } from "../../support/run-cli.js";

type Plan = ReturnType<typeof review>;

const fixture = (name: string) =>
  readFileSync(new URL(`../../corpus/pulumi-text/${name}.txt`, import.meta.url), "utf8");
const errors = (plan: Plan) =>
  plan.diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
const changed = (plan: Plan) => plan.resources.filter(({ happens }) => happens?.action !== "no-op");
const actions = (plan: Plan) =>
  changed(plan).map(({ happens, address }) => `${happens?.action} ${address.split("::").at(-1)}`);

const block = (marker: string, op: string, body = "", type = "db:index:Table") =>
  `${marker.padEnd(2)}${type}: (${op})\n    [id=1]\n    [urn=urn:pulumi:dev::shop::${type}::main]\n${body}\n`;
const replaced = (body: string) => review(block("+-", "replace", body)).resources[0];
const preview = (steps: string, totals: string) =>
  `Previewing update (dev):\n${steps}Resources:\n    ${totals}\n`;

const WRAPPERS: Record<string, (text: string) => string> = {
  "plain text": (text) => text,
  CRLF: (text) => text.replaceAll("\n", "\r\n"),
  colors: (text) => text.replace(/^.+$/gm, "\x1b[38;5;3m$&\x1b[0m"),
  "GitHub Actions": (text) => text.replace(/^/gm, "2025-03-01T10:00:00.1234567Z "),
  "a task runner": (text) => text.replace(/^/gm, "infra:preview: "),
  GitLab: (text) => text.replace(/^/gm, "2025-03-01T10:00:00.123456Z 01O "),
  "a diff fence": (text) => `\`\`\`diff\n${text.replace(/^( +)([-+~]+)/gm, "$2$1")}\`\`\`\n`,
};

describe.each(["diff", "tree", "progress"])("%s", (name) => {
  const text = fixture(name);
  const ACTIONS = ["create jobs", "update web server", "replace orders", "delete logs"];

  test.each(Object.entries(WRAPPERS))("is read with %s", (_, wrap) => {
    const plan = review(wrap(text));
    expect(detect(wrap(text)).format).toBe("pulumi-text");
    expect(actions(plan)).toEqual(ACTIONS);
    expect(errors(plan)).toEqual([]);
    expect(changed(plan)[2]?.because).toMatchObject([{ path: "engine", probable: true }]);
    expect(changed(plan)[2]?.impact.dataLoss).toMatch(/yes|unknown/);
    expect(plan.outputs.map(({ address }) => address)).toEqual(["endpoint"]);
  });

  test("no cut hides a change without an error that stops the gate", { tags: "slow" }, () => {
    const lines = text.split("\n");
    const kinds = (plan: Plan) => changed(plan).map(({ happens }) => happens?.action);
    for (let start = 0; start < lines.length; start++) {
      for (let end = start + 1; end <= lines.length; end++) {
        const cut = [...lines.slice(0, start), ...lines.slice(end)].join("\n");
        const plan = review(cut);
        if (errors(plan).length === 0)
          expect(kinds(plan), cut).toEqual(["create", "update", "replace", "delete"]);
      }
    }
  });

  test("two previews are two stacks", () => {
    const plan = review(text + text.replaceAll("dev", "prod"));
    expect([plan.stacks.length, actions(plan), errors(plan)]).toEqual([2, [...ACTIONS, ...ACTIONS], []]);
  });

  test("`pulumi up` lists each change once", () => {
    expect(actions(review(text + text.replace("Previewing update", "Updating")))).toEqual(ACTIONS);
  });
});

test("the gate passes only on complete text", () => {
  const update = block("~", "update", "  ~ size: 1 => 2");
  const inputs = [preview(update, "~ 1 to update"), fixture("tree"), update];
  expect(inputs.map((text) => runCli(Buffer.from(text), "--fail-on", "replace").status)).toEqual([0, 1, 2]);
});

test.each([
  [preview("", "4 unchanged"), []],
  [preview("", "- 1 to delete"), ["plan-fragment"]],
  [preview(block("~", "update", "  ~ tags: {"), "~ 1 to update"), ["plan-fragment"]],
  [preview(block("~", "update", "    ..."), "~ 1 to update"), ["plan-fragment"]],
  [preview(block("~", "migrate"), "1 unchanged"), ["plan-fragment"]],
  [`${block("~", "update")}Resources:\n    ~ 1 to update`, ["plan-fragment"]],
  [preview("error: preview failed\n", "1 unchanged"), ["plan-incomplete"]],
  [preview("", "1 errored"), ["plan-incomplete"]],
])("completeness of %j", (text, expected) => {
  expect(errors(review(text))).toEqual(expected);
});

test.each([
  ['  ~ port: "5432" => 5432', "port", '"5432"', "5432"],
  ["  ~ n: 9007199254740993 => 9007199254740992", "n", "9007199254740993", "9007199254740992"],
  ['  ~ rule: "a => b" => "c: \\"d\\""', "rule", '"a => b"', '"c: \\"d\\""'],
  ["  ~ ports: [\n      ~ [2]: {\n              ~ to: 1 => 2\n            }\n    ]", "ports[2].to", "1", "2"],
  ["~ spec: {\n~ size: 1 => 2\n}", "spec.size", "1", "2"],
  ['  - zone: "a"\n  + zone: [\n  +     [0]: "b"\n    ]', "zone", '"a"', '["b"]'],
  [
    "  ~ code: archive(file:1a2b3c4->5d6e7f8) { app.zip }",
    "code",
    '"archive(file:1a2b3c4) { app.zip }"',
    '"archive(file:5d6e7f8) { app.zip }"',
  ],
  ["  ~ doc: (json) {\n      ~ a: 1 => 2\n    }", "doc", '"{\\"a\\":1}"', '"{\\"a\\":2}"'],
  ['  ~ doc: (json) {\n      - a: 1\n    }\n => "b"', "doc", '"{\\"a\\":1}"', '"b"'],
  ['  ~ doc: "\\"[1]\\"" => "\\"[ 1 ]\\""', "doc", '"[1]"', '"[ 1 ]"'],
])("values of %j", (body, path, old, now) => {
  expect(replaced(body)?.findings).toMatchObject([{ path, old: { text: old }, new: { text: now } }]);
});

test.each([
  "  ~ key: [secret] => [secret]",
  '  ~ key: "a" => "a"',
  '  ~ key: "***" => "***"',
  "  ~ key: <old> => <new>",
  '  ~ key: "a" => [unknown]',
  "  ~ key (hidden)",
  '  ~ key: [\n      - [0]: "a"\n      + [1]: "a"\n    ]',
  "    [provider: a => b]",
  "    ...",
])("%j keeps a type mismatch from clearing the replacement", (line) => {
  const mismatch = '  ~ port: "5432" => 5432';
  expect(replaced(mismatch)?.reallyChanges).toBe("probably-not");
  expect(replaced(`${line}\n${mismatch}`)?.reallyChanges).toMatch(/^(yes|unknown)$/);
});

test("a replacement marker makes the cause definite", () => {
  const because = replaced("  ~ a: 1 => 2\n  ~ b: 1 => 2 # forces replacement")?.because;
  expect(because?.map(({ path, probable }) => [path, probable])).toEqual([["b", undefined]]);
});

test("replacement steps give the order and the old settings", () => {
  const type = "aws:rds/instance:Instance";
  const steps = [
    block("--", "delete-replaced", "    skipFinalSnapshot: true\n    deletionProtection: false", type),
    block("+-", "replace", '  ~ engine: "a" => "b"', type),
    block("++", "create-replacement", '  ~ engine: "a" => "b"', type),
  ];
  expect(review(steps.join("")).resources).toMatchObject([
    { happens: { action: "replace", order: "delete-first" }, impact: { dataLoss: "yes" } },
  ]);
});

test("an old object under another URN belongs to a replacement only if its steps are shown", () => {
  const steps = block("+-", "replace") + block("--", "delete-replaced").replace("main", "old");
  expect(actions(review(steps))).toEqual(["replace main", "delete old"]);
  expect(actions(review(block("++", "create-replacement") + steps))).toEqual(["replace main"]);
});

test("the details of a tree add values to its rows", () => {
  const details = fixture("diff").replace(/.*/, "").split("\nResources:")[0];
  const plan = review(`${fixture("tree")}Do you want to perform this update? details${details}`);
  expect([plan.resources.length, errors(plan)]).toEqual([5, []]);
  expect(changed(plan)[2]?.findings).toMatchObject([{ path: "engine" }]);
});

test("retained and refreshed resources are not deletions", () => {
  expect(actions(review(block("-", "delete[retain]")))).toEqual(["forget main"]);
  const refresh = review(preview(block("-", "delete"), "- 1 to delete").replace("update", "refresh"));
  expect([actions(refresh), refresh.drift.length, errors(refresh)]).toEqual([[], 1, []]);
});

test("properties without a header are a fragment", () => {
  const plan = review("  ~ spec: {\n      ~ size: 1 => 2\n");
  expect(plan.resources[0]?.because).toMatchObject([{ path: "spec.size" }]);
  expect(errors(plan)).toEqual(["plan-fragment"]);
});

test.each([
  '  ~ password: "canary-1" => "canary-2"',
  '  ~ pin: "canary-1" => [secret]',
  '  ~ pin: [secret] => "canary-1"',
  '  ~ config: (json) {\n      ~ password: "canary-1" => "canary-2"\n    }',
  '  ~ config: (json) {\n      ~ pin: "canary-1" => [secret]\n    }',
  "  ~ privateKey: \n      - canary-1\n      + canary-2",
  "~ privateKey: \n- canary-1\n+ canary-2",
  '  ~ password: "canary-1',
  '  ~ code: archive(assets:1a->2b) {\n      ~ "a.js": asset(text:3c->4d) {\n          + "canary": asset(file:5e) { canary }\n        }\n    }',
  '  + code: archive(assets:1a) {\n        "a.js": asset(text:3c) {\n            canary\n        }\n    }',
  '  ~ code: asset(text:1a->2b) {"canary-1" => "canary-2"\n    }',
  "  ~ code: archive(uri:1a->2b) { https://ci:canary-1@files.test/a.zip->https://ci:canary-2@files.test/b.zip }",
  "error: login failed for canary-1",
])("%j prints no secret", (body) => {
  const plan = review(block("+-", "replace", body));
  expect(actions(plan)).toEqual(["replace main"]);
  expect(JSON.stringify([plan, toText(plan), toMarkdown(plan)])).not.toContain("canary");
});

test("reads the table of early versions", () => {
  const plan = review(`Previewing update of stack 'dev'
     Type               Name  Plan    Info
 ~   └─ db:index:Table  main  update  changes: ~ size, + zone

info: 1 change previewed:
    ~ 1 resource to update
      2 resources unchanged`);
  expect([errors(plan), actions(plan)]).toEqual([[], ["update main"]]);
  expect(plan.resources[0]?.because.map(({ path }) => path)).toEqual(["size", "zone"]);
});

test("keeps list items that lost a level of indentation", () => {
  const resource = replaced("  ~ ports: [\n  # omitted\n  ~ [0]: 1 => 2\n    ]");
  expect(resource?.because.map(({ path }) => path)).toEqual(["ports[0]"]);
});

describe("rows", () => {
  const rowsOf = (...lines: string[]) =>
    replaced(lines.join("\n"))?.rows?.map(({ label, old, new: now }) => [label, old?.text, now?.text]);

  test("an archive has a row for each changed file", () => {
    const rows = rowsOf(
      "  ~ code: archive(assets:1a->2b) {",
      '      ~ "lib": archive(assets:3c->4d) {',
      '              + "new.js": asset(file:5e) { src/new.js }',
      "        }",
      '      ~ "main.js": asset(file:6f->7a) { old/main.js->src/main.js }',
      "    }",
      "  ~ size: 1 => 2",
    );
    expect(rows).toEqual([
      ['code.lib["new.js"]', undefined, '"asset(file:5e) { src/new.js }"'],
      ['code["main.js"]', '"asset(file:6f) { old/main.js }"', '"asset(file:7a) { src/main.js }"'],
      ["size", "1", "2"],
    ]);
  });

  test("a list in a decoded string keeps its indexes", () => {
    const list = ["      ~ hops: [", '          - [1]: "a"', '          + [3]: "b"', "        ]"];
    expect(rowsOf("  ~ route: (json) {", ...list, "    }")).toEqual([
      ["route.hops[1]", '"a"', undefined],
      ["route.hops[3]", undefined, '"b"'],
    ]);
  });

  test("elements that trade places keep their rows, and are still recognized", () => {
    const list = [
      "  ~ subnetIds: [",
      '      ~ [1]: "subnet-b" => "subnet-c"',
      '      ~ [2]: "subnet-c" => "subnet-b"',
      "    ]",
    ];
    const [resource] = review(
      block("+-", "replace", list.join("\n"), "aws:eks/nodeGroup:NodeGroup"),
    ).resources;

    expect(resource?.rows?.map(({ path }) => path)).toEqual(["subnetIds[1]", "subnetIds[2]"]);
    expect(resource?.reallyChanges).toBe("probably-not");
  });

  test.each(["set", "lowercase", "keyed(name)"])("the rule %s finds no element in a gap", (word) => {
    const list = '  ~ hops: [\n      - [1]: "a"\n      - [2]: "b"\n      + [4]: "c"\n    ]';
    const [resource] = review(block("~", "update", list), { rules: { "*": { hops: word } } }).resources;

    expect(resource?.rows?.map(({ kind, path }) => `${kind} ${path}`).sort()).toEqual([
      "add hops[4]",
      "delete hops[1]",
      "delete hops[2]",
    ]);
  });
});

test.each([
  ['  ~ id: "1" => [unknown]', "definite"],
  ['  ~ id: "1" => [unknown]\n  ~ zone: "a" => [unknown]', "possible"],
  ['  ~ zone: "a" => [unknown]\n  ~ key (hidden)', "definite"],
  ['  ~ zone: "a" => [unknown] # forces replacement\n  ~ size: 1 => 2', "possible"],
])("the replacement for %j is %s", (body, certainty) => {
  expect(replaced(body)?.happens?.certainty).toBe(certainty);
});

test("a changed provider is the only probable cause", () => {
  const provider = (name: string) => `urn:pulumi:dev::shop::pulumi:providers:db::${name}::1`;
  const because = replaced(
    `    [provider: ${provider("east")} => ${provider("west")}]\n  ~ size: 1 => 2`,
  )?.because;
  expect(because?.map(({ path }) => path)).toEqual(["provider"]);
});

test("the undo of an element that is added after a gap removes it", () => {
  const plan = review(block("+-", "replace", '  ~ hops: [\n      + [2]: "c"\n    ]'));
  expect(plan.resources[0]?.fixes[0]?.text).toMatchInlineSnapshot(`"Remove the new elements from \`hops\`."`);
});

test("a deleted list does not lose its secret elements", () => {
  const plan = review(block("-", "delete", '    hops: [\n        [0]: [secret]\n        [1]: "a"\n    ]'));
  expect(plan.resources[0]?.values.map(({ value }) => value.masked)).toContain("declared");
});
