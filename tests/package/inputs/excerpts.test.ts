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

test("a mismatch in one file does not hide another file's edit", () => {
  const edit = ["--- a/db.yaml", "+++ b/db.yaml", "@@ -1 +1 @@", "-size: 1", "+size: 2"];
  const { conclusion } = diff(...GIT, ...RETYPED, ...edit);
  expect(conclusion.normalized.action).toBe("update");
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

  test("outside of every object leaves their verdict open too", () => {
    const binary = "Binary files a/keys.jks and b/keys.jks differ";
    const other = ["--- a/db.yaml", "+++ b/db.yaml"];
    const retyped = diff(...GIT, ...RETYPED, ...other, ...RETYPED, binary);
    expect(retyped.conclusion.normalized.verdict).toBe("update-or-replace");

    const comment = ["@@ -1,2 +1,2 @@", "-# one", "+# two", " port: 80"];
    const { verdict, conclusion } = diff(...GIT, ...comment, ...other, ...comment, binary);
    expect(verdict).toMatchObject({ action: "update", certainty: "possible" });
    expect(conclusion.expected.verdict).toBe("update-or-replace");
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
    ["disks:\n...\n- size: N\n", "disks[0].size"],
    ["script: |\n  a\n...\n  # N\nzone: a\n", "script"],
    ["size: N\n...\nzone: a\nsize: 0\n", "[0].size"],
    ["disk:\n  size: N\n...\n  size: 0\n", "[0].disk.size"],
  ])("in the first column of %j leave a change at %s", (text, path) => {
    const report = comparePasted(text.replace("N", "1"), text.replace("N", "2"), {});
    expect(report.findings.filter((each) => each.class === "real").map((each) => each.path)).toEqual([path]);
  });

  test.each([
    ["zones:\n- a\n- b\nsize: 1\n", "zones:\n- a\n...\nsize: 1\n", ["zones[1]"]],
    ["spec:\n  a: 1\n  b: 2\nsize: 1\n", "spec:\n  a: 1\n...\nsize: 1\n", ["spec.b"]],
    [
      "a:\n  b:\n  - c: 1\n    d: 2\n  - 3\n  e: 4\nf: 5\n",
      "a:\n  b:\n  - c: 1\n...\nf: 5\n",
      ["a.b[0].d", "a.b[1]", "a.e"],
    ],
    ["a:\n- b: 1\n  c: 2\n- d: 3\n- e: 4\n", "a:\n- b: 1\n...\n- e: 4\n", ["a[0].c", "a[1]"]],
    ["a:\n  b: |\n    c: 1\n  d: 2\ne: 3\n", "a:\n  b: |\n    c: 1\n...\ne: 3\n", ["a.d"]],
    ["a:\n- {b: 1}\n- 2\nc: 3\n", "a:\n- {b: 1}\n...\nc: 3\n", ["a[1]"]],
    ['a:\n- "b: 1"\n- 2\nc: 3\n', 'a:\n- "b: 1"\n...\nc: 3\n', ["a[1]"]],
    ['a:\n  b: "c\n    d: 1"\n  e: 2\nf: 3\n', 'a:\n  b: "c\n    d: 1"\n...\nf: 3\n', ["a.e"]],
  ])("in the first column continue what they end: %j against %j", (old, now, paths) => {
    const { findings } = comparePasted(old, now, {});
    expect(findings.map((each) => [each.path, each.class]).sort()).toEqual(
      paths.map((path) => [path, "unknown"]),
    );
  });

  test.each([
    ["metadata:\n  name: web\n...\n  storageClassName: gpN\n", "update-or-replace"],
    ["metadata:\n  name: web\n...\n  labels:\n    a: b\n\n  storageClassName: gpN\n", "update-or-replace"],
    ["metadata:\n  name: web\nspec:\n...\n  storageClassName: gpN\n", "replace"],
    ["metadata:\n  labels:\n    tier: tN\n...\n  name: web\n", "likely-update"],
    ["spec:\n...\n  volumeMode: Block\nmetadata:\n  labels:\n    tier: tN\n", "likely-update"],
  ])("in the first column may hide a parent key: %j is %s", (shape, verdict) => {
    const side = (n: string) => `apiVersion: v1\nkind: PersistentVolumeClaim\n${shape.replace(/N$/m, n)}`;
    expect(comparePasted(side("1"), side("2"), { facts }).conclusion?.expected.verdict).toBe(verdict);
  });

  describe("in a stream of manifests", () => {
    const manifest = (kind: string, rest: string) =>
      `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: web\n${rest}`;
    const claim = (spec: string) => manifest("PersistentVolumeClaim", `spec:\n${spec}`);
    const settings = (value: string) => manifest("ConfigMap", `data:\n  mode: ${value}\n`);
    const compareStreams = (old: string[], now: string[], options = {}) =>
      comparePasted(old.join("---\n"), now.join("---\n"), { facts, ...options });
    const verdictsOf = ({ objects = [] }: Comparison) =>
      objects.map(({ report }) => report.conclusion?.expected.verdict);

    test.each([
      "  storageClassName: CLASS\n...\nstatus:\n  phase: Bound\n",
      "  volumeMode: Block\n...\n  storageClassName: CLASS\n",
      "  storageClassName: CLASS\n  ...\n",
    ])("leave each object its verdict: %j", (spec) => {
      const side = (value: string) => [claim(spec.replace("CLASS", value)), settings(value)];
      const report = compareStreams(side("a"), side("b"));

      expect(verdictsOf(report)).toEqual(["replace", "likely-update"]);
      expect(gate(report, { failOn: ["replace"] }).result).toBe("failed");
      expect(gate(report, { failOn: ["replace"], except: ["PersistentVolumeClaim"] }).result).toBe(
        "undecided",
      );
      expect(gate(report.objects?.[1]?.report as Comparison, { failOn: ["delete"] }).result).toBe(
        "undecided",
      );
    });

    test("pass no gate, even if no object differs", () => {
      const stream = [claim("  volumeMode: Block\n"), manifest("Service", "...\nspec:\n  type: NodePort\n")];
      const report = compareStreams(stream, stream);

      expect(gate(report, { failOn: ["replace"] }).result).toBe("undecided");
      expect(toText(report)).not.toContain("No changes");
    });

    test("stand for parts of the same object, wherever it is, and for its namespace", () => {
      const old = [settings("a"), manifest("Service", "  namespace: shop\nspec:\n  type: NodePort\n")];
      const { objects } = compareStreams(old, [
        manifest("Service", "  ...\n...\nstatus: {}\n"),
        settings("a"),
      ]);

      expect(objects).toHaveLength(1);
      expect(objects?.[0]?.report.findings.filter((each) => each.class === "real")).toEqual([]);
    });

    test("delete no object that they may stand for", () => {
      const [first, second] = ["a", "b"].map((name) =>
        JSON.stringify({ apiVersion: "v1", kind: "Service", metadata: { name } }),
      );
      const report = comparePasted(`[${first}, ${second}]`, `[${first}, ...]`, { facts });
      expect(report.findings).toMatchObject([{ class: "unknown" }]);
    });

    test("leave the secret rules of an object in force", () => {
      const side = (value: string) => [
        claim(`  volumeMode: Block\n...\n  volumeName: canary-${value}\n`),
        settings("a"),
      ];
      expect(
        printsCanary(
          compareStreams(side("a"), side("b"), { rules: { "*": { "spec.volumeName": "secret" } } }),
        ),
      ).toBe(false);
    });
  });

  test("in the first column stand for the whole value of the key above, which is not null", () => {
    const { findings } = comparePasted("zones:\n- a\nsize: 1\n", "zones: # all\n...\nsize: 1\n", {});
    expect(findings).toMatchObject([{ path: "zones", class: "unknown" }]);
  });

  test.each([
    "kind: Secret\n...\ndata:\n  url: VALUE\n",
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: a\n...\ndata:\n  url: VALUE\n",
    "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n...\nstringData:\n  url: VALUE\n---\nb: c\n",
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
