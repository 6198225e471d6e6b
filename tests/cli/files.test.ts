// Directories, compressed files, encodings and binary plans.

import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { stackNames } from "#package/model/stack-names.js";
import { DecodeError, decompress } from "#package/text/bytes.js";
import { planOf, replaced, updated } from "../support/plans.js";
import { runCliWith as run } from "../support/run-cli.js";

const LOSS = planOf([replaced("aws_db_instance.main", "engine", '"mysql"', '"postgres"')]);
const SAFE = planOf([updated("aws_iam_role.app", '{"a": 1}', '{"a": 2}')]);
const GATE = ["--fail-on", "data-loss"];

describe("several stacks", () => {
  const FILES = {
    "p/a.json": LOSS,
    "p/b/tfplan.json": SAFE,
    "p/c.json.gz": gzipSync(SAFE),
    "p/b/main.tf": "",
  };

  test.each([
    [["p"], ["a", "b", "c"]],
    [
      ["p/a.json", "p/b/tfplan.json", "p/c.json.gz"],
      ["p/a", "p/b", "p/c"],
    ],
    [
      ["--stacks", "p/a.json", "./p/c.json.gz"],
      ["p/a", "p/c"],
    ],
  ])("%j", (args, names) => {
    const { status, stdout } = run(FILES, [...args, ...GATE, "--json"]);
    expect([status, JSON.parse(stdout).stacks]).toMatchObject([1, names.map((name) => ({ name }))]);
  });

  test.each([
    "",
    "Error: no credentials",
    LOSS.slice(0, 90),
    "DIFF a: old='3' (str) new=4 (int)",
    '[{"address": "a", "old": {"a": 1}, "new": {"a": 2}}]',
  ])("the gate cannot decide with %j beside a plan", (content) => {
    expect(run({ "p/a.json": SAFE, "p/b.json": content }, ["p", "--fail-on", "replace"]).status).toBe(2);
  });

  test("a plan with the extension of a source file is read", () => {
    expect(run({ "p/a.json": SAFE, "p/plan.tf.json": LOSS }, ["p", ...GATE]).status).toBe(1);
  });

  test("a directory without plans is an error", () => {
    expect(run({ "p/main.tf": "" }, ["p", ...GATE]).status).toBe(2);
  });

  test("names stay unique", () => {
    expect(stackNames(["a.json", "a/plan.txt", "plan.json", "b.tfplan.json"])).toEqual([
      "a.json",
      "a/plan.txt",
      "plan",
      "b",
    ]);
  });
});

describe("decoding", () => {
  const ENTRY =
    '{"address": "aws_db_instance.main", "action": "replace", "reason": "migration", "until": "2999-01-01"}';
  const allow = (content: string | Buffer) =>
    run({ plan: LOSS, allow: content }, ["plan", ...GATE, "--allow", "allow"]);

  test.each(
    Object.entries({
      "gzipped UTF-16": gzipSync(Buffer.from(`\ufeff[${ENTRY}]`, "utf16le")),
      "JSON with comments": `// approved\n[${ENTRY},]`,
      YAML: "- address: aws_db_instance.main\n  action: replace\n  reason: migration\n  until: 2999-01-01\n",
    }),
  )("an allow file in %s", (_, content) => {
    expect(allow(content).status).toBe(0);
  });

  test("a syntax error in an allow file has a position", () => {
    expect(allow('[\n{"a" 1}]')).toMatchObject({ status: 2, stderr: expect.stringMatching(/allow\D+2\D+6/) });
  });

  test("the limit applies after decompression", async () => {
    const compressed = gzipSync(Buffer.alloc(100_000));
    expect(await decompress(compressed, 100_000)).toHaveLength(100_000);
    await expect(decompress(compressed, 99_999)).rejects.toThrow(DecodeError);
  });

  test("truncated gzip and trailing data never pass the gate", () => {
    const safe = gzipSync(SAFE);
    for (const plan of [
      safe.subarray(0, -4),
      Buffer.concat([safe, gzipSync(LOSS)]),
      Buffer.concat([safe, Buffer.from(LOSS)]),
    ]) {
      expect(run({ plan }, ["plan", ...GATE]).status).toBeGreaterThan(0);
    }
  });
});

// The stubs of `terraform` and `tofu` are shell scripts.
describe.skipIf(process.platform === "win32")("binary plans", () => {
  const SAVED = "PK\x03\x04 tfplan tfconfig/modules.json";
  const WORKS = `#!/bin/sh\n[ "$1 $2" = "show -json" ] && [ -s "$4" ] && [ -d .terraform ] && echo '${LOSS}'`;
  const FAILS = `#!/bin/sh\necho '${SAFE}'; echo "Error: Wrong version\npassword = made-up" >&2; exit 1`;

  test("falls back to tofu, in the plan's directory", () => {
    const files = { "a b/$(x)": SAVED, "a b/.terraform/x": "", "bin/terraform": FAILS, "bin/tofu": WORKS };
    expect(run(files, ["a b/$(x)", ...GATE])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("tofu show -json"),
    });
  });

  test.each([SAVED, "PK\x03\x04 plan.json"])("reports why %j cannot be converted", (plan) => {
    const { status, stderr } = run({ plan, "bin/terraform": FAILS }, ["plan", ...GATE]);
    expect(status).toBe(2);
    expect(stderr).toMatchSnapshot();
  });
});

test.each([
  [[], "1", true],
  [[], "0", false],
  [["--no-color"], "1", false],
])("color with %j and FORCE_COLOR=%s", (args, FORCE_COLOR, hasColor) => {
  expect(run({ plan: LOSS }, ["plan", ...args], { env: { FORCE_COLOR } }).stdout.includes("\x1b[")).toBe(
    hasColor,
  );
});

describe("a file over 1 MB", () => {
  const padded = (text: string): string => text + " ".repeat(1_100_000);
  const LARGE = padded(LOSS);

  test.each([
    ["UTF-8", LARGE],
    ["UTF-16", Buffer.from(`\ufeff${LARGE}`, "utf16le")],
    ["gzip", gzipSync(LARGE, { level: 0 })],
  ])("is read as %s", (_, content) => {
    const { status, stdout } = run({ plan: content }, ["plan", "--markdown", ...GATE]);
    expect([status, stdout]).toEqual([1, run({ plan: LOSS }, ["plan", "--markdown", ...GATE]).stdout]);
  });

  test("does not pass a gate if it is truncated", () => {
    expect(run({ plan: padded(SAFE.slice(0, -1)) }, ["plan", ...GATE]).status).toBe(2);
  });
});

test("streamed JSON equals the serialized report", async () => {
  const plan = planOf(
    Array.from({ length: 33 }, (_, n) => replaced(`aws_db_instance.r${n}`, "engine", "1", "2")),
  );
  expect(run({ plan }, ["plan", "--json"]).stdout).toBe(`${JSON.stringify(review(plan), null, 2)}\n`);
});
