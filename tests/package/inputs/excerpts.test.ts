// An excerpt loses no change silently, and prints no secret whose context it omits.

import { describe, expect, test } from "vitest";
import { type Comparison, gate, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { compareDiff, comparePasted, isDiff } from "#package/api/pasted.js";

const GIT = ["--- a/app.yaml", "+++ b/app.yaml"];
const RETYPED = ["@@ -5,2 +5,2 @@", " spec:", "-  port: 80", '+  port: "80"'];

const diff = (...lines: string[]) => compareDiff(`${lines.join("\n")}\n`, { facts });
const pathsOf = ({ findings }: Comparison) => findings.map(({ path }) => path);
const codesOf = ({ diagnostics }: Comparison) => diagnostics.map(({ code }) => code);
const printsCanary = (report: Comparison) => (toText(report) + JSON.stringify(report)).includes("canary");

describe("secrets", () => {
  test.each([
    ["stringData:", false],
    ["data:", false],
    ["credentials:", false],
    ["settings:", true],
  ])("a value below git's heading %s is printed: %s", (heading, isPrinted) => {
    const report = diff(...GIT, `@@ -7 +7 @@ ${heading}`, "-  smtp: canary one", "+  smtp: canary two");
    expect(printsCanary(report)).toBe(isPrinted);
  });

  test.each([
    ['"data": {"url": "VALUE"},', false],
    ['{..., "stringData": {"url": "VALUE"}}', false],
    ['{"kind": ..., "data": {"url": "VALUE"}}', false],
    ['{"kind": "ConfigMap", ..., "data": {"url": "VALUE"}}', true],
    ['{"data": {"url": "VALUE"}}', true],
  ])("the value in %s is printed: %s", (shape, isPrinted) => {
    const report = comparePasted(shape.replace("VALUE", "canary a"), shape.replace("VALUE", "canary b"), {});
    expect(printsCanary(report)).toBe(isPrinted);
  });

  test("Ansible's sides may be those of a Secret", () => {
    const sides = { before: { data: { url: "canary a" } }, after: { data: { url: "canary b" } } };
    const report = diff(`changed: [web] => ${JSON.stringify({ diff: sides })}`);

    expect(pathsOf(report)).toEqual(["data.url"]);
    expect(printsCanary(report)).toBe(false);
  });
});

describe("a change that is not read", () => {
  test.each([
    ["an indented hunk", ["and also:", "    @@ -9,2 +9 @@", "     disk:", "    -  size: 100"]],
    ["indented signs", ["...", "    disk:", "  -   size: 100", "  +   size: 10"]],
    ["a placeholder on both sides", ["@@ -9 +9 @@", "-host: <redacted>", "+host: <redacted>"]],
    ["a binary file", ["Binary files a/keys.jks and b/keys.jks differ"]],
    ["a renamed file", ["similarity index 100%", "rename from db.yaml", "rename to db.txt"]],
    ["a suppressed diff", ["shop, db, Secret (v1) has changed, but diff is empty after suppression."]],
    ["a rejected object", ['The StatefulSet "db" is invalid: spec: Forbidden']],
  ])("%s is counted, and leaves the verdict open", (_, lines) => {
    const report = diff(...GIT, ...RETYPED, ...lines);

    expect(pathsOf(report)).toContain("spec.port");
    expect(report.conclusion?.reasons).toContainEqual({ kind: "unread-hunks", path: "", detail: "1" });
    expect(report.conclusion?.normalized.verdict).toBe("update-or-replace");
  });

  test("a final newline is no such change", () => {
    const report = diff(...GIT, ...RETYPED, " a: 1", "-b: 2", "\\ No newline at end of file", "+b: 2");
    expect(codesOf(report)).not.toContain("hunk-unread");
  });

  test("the diff of a merge is refused", () => {
    const report = diff(...GIT, "@@@ -1,2 -1,3 +1,2 @@@", "- a: 1", "+ a: 2", " -b: 1");
    expect(codesOf(report)).toEqual(["diff-unreadable"]);
  });

  test("one Ansible task does not stand for the others", () => {
    const task = 'ok: [web] => {"diff": {"before": {"a": 1}, "after": {"a": 1}}}';

    expect(codesOf(diff(...GIT, "@@ -1 +1 @@", "-Login no", "+Login yes", task))).toEqual([
      "diff-unreadable",
    ]);
    expect(isDiff(`${task}\nchanged: [db] => {"diff": [{"before": {"a": 1}, "after": {"a": 2}}]}`)).toBe(
      false,
    );
  });
});

describe("an object that exists on one side", () => {
  const manifest = (sign: string) => ["apiVersion: v1", "kind: Service"].map((line) => sign + line);
  const kubectl = ["--- /tmp/LIVE-1/v1.Service.shop.web", "+++ /tmp/MERGED-2/v1.Service.shop.web"];
  const deletedFile = ["--- a/web.yaml", "+++ /dev/null", "@@ -1,2 +0,0 @@", ...manifest("-")];

  test.each([
    ["helm", "delete", ["shop, web, Service (v1) has been removed:", ...manifest("- "), "+ "]],
    ["kubectl", "create", [...kubectl, "@@ -0,0 +1,2 @@", ...manifest("+")]],
    ["git", "delete", deletedFile],
    ["an insertion without context", "update", [...GIT, "@@ -0,0 +1 @@", "+size: 1"]],
  ])("in the diff of %s: %s", (_, action, lines) => {
    const report = diff(...lines);

    expect(report.conclusion?.expected.action).toBe(action);
    expect(gate(report, { failOn: ["replace"] }).result).toBe("undecided");
    expect(toText(report)).toMatchSnapshot();
  });

  test("beside other files, it is one change", () => {
    expect(pathsOf(diff(...GIT, ...RETYPED, ...deletedFile))).toEqual([
      '["app.yaml"].spec.port',
      '["web.yaml"]',
    ]);
  });
});

test("no edit undoes a type that the user may have corrected", () => {
  expect(diff(...GIT, ...RETYPED).conclusion?.fix?.edits ?? []).toEqual([]);
  expect(diff(...RETYPED).conclusion?.fix?.edits ?? []).toEqual([]);
});

test("lines may end with a carriage return alone", () => {
  expect(pathsOf(compareDiff([...GIT, ...RETYPED].join("\r"), {}))).toEqual(["spec.port"]);
});

describe("dots", () => {
  test.each([
    ["spec:\n  size: 1\n    ...\n", "undecided"],
    ["size: 1\n  ...\n", "undecided"],
    ["zones:\n- a\n  ...\n", "undecided"],
    ["script: | # prints dots\n  a\n  ...\n", "passed"],
    ["spec:\n  size: 1\n...\n  zone: a\n", "undecided"],
    ["size: 1\n...\nzone: a\n", "undecided"],
    ["script: |\n  a\n...\n  b\n", "undecided"],
    ["size: 1\n  ... # omitted\n", "undecided"],
    ["size: 1\n...\nzone: a\n...\nsize: 2\n", "undecided"],
    ["zone: a\n...\n    hidden: parent\n", "undecided"],
    ["size: 1\n...\n", "passed"],
    ["size: 1\n... # end\n  # comment\n", "passed"],
    ["size: 1\n...\n# comment\n---\nzone: a\n", "passed"],
    ["size: 1\n...\n%YAML 1.2\n---\nzone: a\n", "passed"],
    ["size: 1\n...\nsize: 2\n", "passed"],
  ])("in %j leave a gate %s", (text, result) => {
    expect(gate(comparePasted(text, text, {}), { failOn: ["delete"] }).result).toBe(result);
  });

  test.each([
    ["spec:\n  zone: a\n...\n  size: N\nstatus: up\n", "spec.size"],
    ["kind: Disk\n... # omitted\n...\nspec:\n  size: N\n", "spec.size"],
    ["spec:\r\n  zone: a\r\n...\r\n  size: N\r\n", "spec.size"],
    ["spec:\r  zone: a\r...\r  size: N\r", "spec.size"],
    ["spec:\n  zone: ...\n...\n  size: N\n", "spec.size"],
    ["spec:\n  zone: a\n...\n  tier: b\n…\n# comment\n  size: N\n", "spec.size"],
    ["# values.yaml\n...\n  # comment\nsize: N\n", "size"],
    ["disks:\n...\n- size: N\n", "disks[1].size"],
    ["script: |\n  a\n...\n  # N\nzone: a\n", "script"],
    ["size: N\n...\nzone: a\nsize: 0\n", "[0].size"],
    ["disk:\n  size: N\n...\n  size: 0\n", "[0].disk.size"],
  ])("in the first column of %j leave a change at %s", (text, path) => {
    const report = comparePasted(text.replace("N", "1"), text.replace("N", "2"), {});
    expect(report.findings.filter((each) => each.class === "real").map((each) => each.path)).toEqual([path]);
  });

  test("in the first column stand for the whole value of the key above, which is not null", () => {
    const { findings } = comparePasted("zones:\n- a\nsize: 1\n", "zones: # all\n...\nsize: 1\n", {});
    expect(findings).toMatchObject([{ path: "zones", class: "unknown" }]);
  });

  test.each([
    "kind: Secret\n...\ndata:\n  url: VALUE\n",
    "kind: Secret\ndata:\n  a: b\n...\n  url: VALUE\n",
    "kind: ConfigMap\n---\nkind: Secret\nstringData:\n...\n  url: VALUE\n",
  ])("in the first column of %j reveal no secret", (shape) => {
    const report = comparePasted(shape.replace("VALUE", "canary a"), shape.replace("VALUE", "canary b"), {});
    expect(printsCanary(report)).toBe(false);
  });

  test("stand for values that get no rule, and are no part of the scalar above", () => {
    const { findings } = comparePasted("size: 1\nzone: a\n", "size: 1\n  ...\n", {});
    expect(findings).toMatchObject([{ path: "zone", class: "unknown", suggestion: null }]);
  });
});
