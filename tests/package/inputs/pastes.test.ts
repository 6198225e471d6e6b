// Fragments of Terraform plans, as people paste them into issues and chats.

import { describe, expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { planText } from "../../support/plan-text.js";

const UNKNOWN = "(known after apply)";

const changes = (text: string) =>
  review(text).resources.flatMap(({ findings }) =>
    findings.map(({ path, old, new: now, forcesReplace }) => [path, old?.text, now?.text, forcesReplace]),
  );
const errors = (text: string) =>
  new Set(review(text).diagnostics.flatMap(({ severity, code }) => (severity === "error" ? code : [])));

describe("an attribute that forces replacement", () => {
  const expected = changes('~ zone_name = "east_1" -> "west_1" # forces replacement');

  test("as printed", () => expect(expected).toEqual([["zone_name", '"east_1"', '"west_1"', true]]));

  test.each([
    '**~ zone_name** = "east_1" -> "west_1" # forces replacement',
    '~ **zone_name = "east_1" -> "west_1"** # forces replacement',
    '~ zone_name = **"east_1"** -> **"west_1"** # **forces replacement**',
    '~ zone_name = "**east**_1" -> "**west**_1" # forces replacement',
    '_~ zone_name = "east_1" -> "west_1" # forces replacement_',
    '~ zone_name = "east_1" -> "west_1" *# forces replacement*',
    '\\~ zone\\_name = "east\\_1" -\\> "west\\_1" \\# forces replacement',
    '~ `zone_name` = `"east_1"` -> `"west_1"` # forces replacement',
    '```~ zone_name = "east_1" -> "west_1" # forces replacement```',
    '> > ~ zone_name = "east_1" -> "west_1" # forces replacement',
    "&gt; ~ zone_name = &quot;east_1&quot; -&gt; &quot;west_1&quot; # forces replacement",
    '<pre><code>~ zone_name = "east_1" -> "west_1" <b># forces replacement</b></code></pre>',
    '~ zone_name = \\"east_1\\" -> \\"west_1\\" # forces replacement',
    "~ zone_name = “east_1” –> “west_1” # forces replacement",
    '* ~ zone_name = "east_1" -> "west_1" # forces replacement',
    'zone_name = "east_1" -> "west_1" forces replacement',
    '~ zone_name = "east_1" -> "west_1" #Forces Replacement',
    '~ zone_name = "east_1" -> "west_1" (forces replacement)',
    '~ zone_name = "east_1" -> "west_1" <-- forces replacement',
    '~ zone_name = "east_1" -> "west_1" # forces repl',
    '~ zone_name = "east_1" -> "west_1"\n# forces replacement',
    '# forces replacement ~ zone_name = "east_1" -> "west_1"',
    '~ zone_name = # forces replacement "east_1" -> "west_1"',
    '~ zone_name = "east_1" # forces replacement -> "west_1"',
    'Every plan shows `~ zone_name = "east_1" -> "west_1" # forces replacement`, but why?',
    '~ zone_name = "east_1" ->\n"west_1" # forces\nreplacement',
    'resource "demo_thing" "main" {\n  zone_name = var.zone\n}\n\n~ zone_name = "east_1" -> "west_1" # forces replacement',
    '<snip>\n~ zone_name = "east_1" -> "west_1" # forces replacement\n[... 20 more lines]',
    '   12:00:01 ~ zone_name = "east_1" -> "west_1" # forces replacement',
  ])("%s", (text) => {
    expect(changes(text)).toEqual(expected);
    expect(errors(text)).toEqual(new Set(["plan-fragment"]));
  });
});

test.each([
  '~ disk { ~ size = 1 -> 2 - kind = "a" -> null }',
  'disk {\nsize = 1 -> 2\nkind = "a" -> null\n}',
  '~ disk {\n~ size = 1 -> 2\n• kind = "a" -> null\n}',
  '~ disk {<br>~ size = 1 -> 2<br>- kind = "a" -> null<br>}',
  '~ disk { # (2 unchanged attributes hidden) ~ size = 1 -> 2 - kind = "a" -> null }',
  '~ disk {\njob-1 |   ~ size = 1 -> 2\njob-1 |   - kind = "a" -> null\njob-1 | }',
  '~ disk {\n...\n~ size = 1 -> 2\n(...)\n- kind = "a" -> null',
])("a block: %s", (text) =>
  expect(changes(text)).toEqual(changes('~ disk {\n  ~ size = 1 -> 2\n  - kind = "a" -> null\n}')),
);

test.each([
  ['~ glob = "**/a/**" -> "b"', '"**/a/**"'],
  ['~ url = "a?b&amp;c" -> "b"', '"a?b&amp;c"'],
  ['~ regex = "a\\\\_\\\\[" -> "b"', '"a\\\\_\\\\["'],
  ['~ text = "`a` forces replacement" -> "b"', '"`a` forces replacement"'],
  ["~ text = <<-EOT\n      **a** `b`\n    - c\n  EOT", '"**a** `b`\\nc\\n"'],
])("a value is not markup: %s", (text, old) =>
  expect(changes(`**~ a** = 1 -> 2\n${text}`).at(-1)).toEqual([
    expect.anything(),
    old,
    expect.anything(),
    false,
  ]),
);

test.each([
  [
    "- disk {\n- size = 1 -> null\n}\n+ disk {\n+ size = 2\n}".replace(/^[+-]/gm, "•"),
    "- disk {\n- size = 1 -> null\n}\n+ disk {\n+ size = 2\n}",
  ],
  [
    `~ ids = ["a", ...] -> ${UNKNOWN} # forces replacement`,
    `~ ids = ["a"] -> ${UNKNOWN} # forces replacement`,
  ],
  [
    `- "a",\n] -> ${UNKNOWN} # forces replacement`,
    `~ "(unnamed)" = [\n- "a",\n] -> ${UNKNOWN} # forces replacement`,
  ],
])("a collection: %s", (text, printed) => {
  expect(changes(text)).toEqual(changes(printed));
  expect(errors(text)).toEqual(new Set(["plan-fragment"]));
});

test("rows that lost their indentation are not taken for the rest of a wrapped heading", () => {
  const heading = "-/+ demo_thing.with_a_name_that_is_longer_than_its_rows (new resource required)";
  const rows = [
    'id: "1" => <computed> (forces new resource)',
    'zone: "a" => "b" (forces new resource)',
    "na",
  ];
  const { resources } = review([heading, ...rows].join("\n"));
  expect(resources.map(({ happens }) => happens?.action)).toEqual(["replace"]);
});

describe("a whole plan", () => {
  const plan = planText("replace", ['~ zone_name = "a" -> "b" # forces replacement']);

  test.each([
    ["escapes", plan.replace(/[_#~]/g, "\\$&")],
    ["escaped underscores", plan.replaceAll("_", "\\_")],
    ["a bold name", plan.replace("zone_name", "**zone_name**")],
    ["entities", plan.replaceAll('"', "&quot;").replaceAll(">", "&gt;")],
  ])("with %s is read, but passes no gate", (_, text) => {
    expect(review(text).resources.map(({ address }) => address)).toEqual(["demo_thing.main"]);
    expect(changes(text)).toEqual(changes(plan));
    expect(errors(text)).toEqual(new Set(["plan-fragment"]));
  });
});

test.each([
  "~ rules = [ # forces replacement\n  - {",
  '~ rules = [ # forces replacement\n  - "kept",',
  '~ rules = [ # forces replacement\n  - "kept",\n  ...\n  + "b",\n]',
  '- rules = { # forces replacement\n  - "a" = "kept"',
  '- rule { # forces replacement\n  - name = "kept" -> null',
  '- name = "kept',
  '  - "kept",\n] -> (known after apply) # forces replacement',
])("no code is built from a truncated value: %s", (text) => {
  const [resource] = review(
    `# demo_thing.main must be replaced\n-/+ resource "demo_thing" "main" {\n${text}`,
  ).resources;
  expect(resource?.fixes.flatMap(({ snippets }) => snippets.map(({ code }) => code)).join()).not.toMatch(
    /kept|\{\s*\}/,
  );
});

describe("context", () => {
  const stated = (text: string) =>
    review(text).resources.map(({ address, happens }) => [address, happens?.action, happens?.reasons]);
  const WARNING = "Warning: this will destroy the imported resource";
  const BODY = '-/+ resource "demo_db" "main" {\n+ mode = "a" # forces replacement';

  test.each([
    `# demo_db.main must be replaced\n# (imported from "db-1")\n# ${WARNING}\n${BODY}`,
    `demo_db.main must be replaced\n${WARNING}\n${BODY}`,
    `# ${WARNING}\n${BODY}`,
    `**# demo_db.main must be replaced**\n**# ${WARNING}**\n${BODY}`,
  ])("an import: %s", (text) => expect(stated(text)).toEqual([["demo_db.main", "replace", ["importing"]]]));

  const READ = `# module.app.data.demo_net.main will be read during apply
# (depends on a resource or a module with changes pending)
<= data "demo_net" "main" {
+ cidr = ${UNKNOWN}
...
# module.app.demo_rule.web must be replaced
-/+ resource "demo_rule" "web" {
~ cidr = "10.0.0.0/8" -> ${UNKNOWN} # forces replacement`;

  test.each([
    ["as printed", READ],
    ["without comment signs", READ.replace(/^# /gm, "")],
    ["quoted and escaped", READ.replace(/[_#(<]/g, "\\$&").replace(/^/gm, "> ")],
    ["on one line", READ.replaceAll("\n", " ")],
  ])("a deferred data source, %s", (_, text) =>
    expect(stated(text)).toEqual([
      ["module.app.data.demo_net.main", "read", ["read_because_dependency_pending"]],
      ["module.app.demo_rule.web", "replace", []],
    ]),
  );
});

describe("layout", () => {
  const FRAGMENT = '-/+ resource "demo_thing" "main" {\n~ size = "1" -> "2" # forces replacement';

  test.each([toText, toMarkdown])("the answer precedes one note (%#)", (render) =>
    expect(render(review(FRAGMENT))).toMatchSnapshot(),
  );

  test.each([
    ["a failed run", `${FRAGMENT}\n}\nError: timeout\n`],
    ["a truncated log", `${planText("update", ["~ a = 1 -> 2"])}\nInitializing the backend...\n`],
    ["a summary alone", "Plan: 0 to add, 0 to change, 0 to destroy.\n"],
  ])("%s keeps its alert", (_, text) => expect(toText(review(text)).split("\n\n", 2)).toMatchSnapshot());
});

describe("the first advice", () => {
  const first = (text: string) => review(text).resources[0]?.fixes[0];
  const resource = (type: string, body: string, symbol = "-/+") =>
    `# ${type}.main ${symbol === "~" ? "will be updated in-place" : "must be replaced"}\n${symbol} resource "${type}" "main" {\n${body}\n}`;

  test("removes a new block, which is no default", () => {
    expect(first(resource("acme_cluster", '+ pool { # forces replacement\n+ size = "a"\n}'))?.kind).toBe(
      "keep",
    );
  });

  test("does not remove a known default that the paste does not show as configured", () => {
    const text = resource("azurerm_storage_account", '+ dns_endpoint_type = "Standard" # forces replacement');
    expect(first(text)?.kind).toBe("provider");
  });

  test("does not declare a value that the state has only as a hash", () => {
    const text = resource("aws_instance", `- user_data = "${"ab".repeat(20)}" -> null # forces replacement`);
    expect(first(text)?.kind).toBe("ignore");
  });

  test("takes an unknown value beside an emptied one for its result", () => {
    const text = resource("acme_config", `~ updated = "Monday" -> ${UNKNOWN}\n- ignored = [] -> null`, "~");
    expect(first(text)?.summary).toMatch(/^Set `ignored`/);
  });
});
