// `npm run check -- fuzz TARGET [seconds]` looks for inputs that break a law: fuzz/src/lib.rs says which. It needs a C++ compiler, and the
// stable Rust that builds all else. What it finds it keeps in target/fuzz/, and goes on from there the next time.
//
// Further arguments are libFuzzer's: the name of a file runs that file alone.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { CASES, caseNames, readCase } from "../../tests/support/cli-cases.ts";
import { output, root, run, runAsScript, runTool } from "../process.mjs";

const folder = join(root, "target", "fuzz");

/** What `cargo fuzz` gives the compiler for coverage without a sanitizer. */
const COVERAGE = [
  "-Cpasses=sancov-module",
  ...["level=4", "inline-8bit-counters", "pc-table", "trace-compares"].map(
    (option) => `-Cllvm-args=-sanitizer-coverage-${option}`,
  ),
];

/** What each target begins with; several texts have a NUL between them. */
const SEEDS = {
  cloudformation: () => {
    const folder = join(root, "tests", "corpus", "cloudformation");
    const pairs = JSON.parse(gunzipSync(readFileSync(join(folder, "pairs.json.gz"))));
    return [
      ...pairs.map((pair) => `${pair.old}\0${pair.new}`),
      readFileSync(join(folder, "change-set.json")),
      ...cliInputs("causes/template-edits"),
    ];
  },
  parser: () => cases("cases").flatMap((each) => [textOf(each, "old"), textOf(each, "new")]),
  paths: () => cases("cases").flatMap((each) => Object.keys(patterns(each))),
  rules: () => {
    const rules = cases("cases").flatMap((each) => (each.rules ? [JSON.stringify(each.rules)] : []));
    const commented = [
      "t: # a\n  a: immutable # b\n  'b[*]': [trim]\n  c:\n    - set\n# d",
      '// a\n{"t": {"a": "immutable", /* b */ "c": ["trim"],},}',
    ];
    const edits = ['{"t":{"a":[]}}', '{"t":{"c":"set"}}', '{"*":{"d":["trim","mutable"]}}'];
    return [
      ...rules.map((text, index) => `${text}\0${rules.at(index - 1)}`),
      ...commented.flatMap((text) => edits.map((edit) => `${text}\0${edit}`)),
    ];
  },
  compare: () =>
    cases("cases").map((each) =>
      [textOf(each, "old"), textOf(each, "new"), JSON.stringify(patterns(each))].join("\0"),
    ),
  diff: () => SEEDS.compare(),
  live: () =>
    SEEDS.compare().flatMap((text) => {
      const [old, now] = text.split("\0");
      return [`${text}\0${old}\0${old}`, `${text}\0${now}\0${old}`];
    }),
  shapes: () => [
    '{"type":"a_b","values":{"name":"a","diskSize":1,"rules":[{"toPort":2}]}}\0name: b # c\ndisk_size: "2"\nrule:\n- to_port: 1\n',
    'type: a_b\ninstances:\n- attributes: {name: a, tags: {b: "1"}}\0{"type":"a_b","inputs":{"name":"c","tags":{"b":1}}}',
    '{"id":1,"properties":{"name":"a","diskSize":2}}\0{ name: "b", rule: { to_port: 1 } }',
    '{"apiVersion":"v1","kind":"Secret","data":{"a":"YQ=="},"stringData":{"b":"c"}}\0apiVersion: v1\nkind: Secret\nstringData: {a: a}',
  ],
  syntaxes: () => [
    "a: &a {x: 0x1F, y: !Ref é}\nb:\n  <<: [*a]\n  c: |\n    d\n---\n- yes",
    "apiVersion: v1\nkind: Secret\nmetadata: {uid: a}\ndata: {a: b}",
    '```json\n{"a": [1,], /* b */} // c\n```',
    "T { a: [Object], b: Map(1) { 'c' => 1n }, d: 'e' +\n 'f', g: [ ... 2 more items ], h: undefined }",
    "{'a': (None, b'\\x00'), 1: Decimal('1'), u'b': <T object>}",
    '{"lineage":"a","resources":[{"type":"t","name":"n","instances":[{"attributes":{"id":"1"}}]}]}',
  ],
  "terraform-text": () => {
    const file = join(root, "tests", "corpus", "terraform-text", "recordings.json.gz");
    const flat = '-/+ a_b.c (new resource required)\n  d.#: "1" => "2"\n  d.0.e: "" => <computed>\n';
    const paste =
      '> **\\~ a\\_b** = &quot;c&quot; (forces replacement)<br>• d {\n• e = "**f**" –> null\n<snip>\n';
    return [
      flat,
      paste,
      ...[
        "inputs/terraform-text",
        "inputs/copied-text",
        "advice/renames",
        "risks/retained-objects",
        "risks/data-loss",
      ].flatMap(cliInputs),
      ...Object.values(JSON.parse(gunzipSync(readFileSync(file)))).map(({ text }) => text),
    ];
  },
  "pulumi-text": () => [...recordings("pulumi-text"), ...cliInputs("inputs/pulumi-runs")],
  excerpts: () =>
    [
      "inputs/excerpts",
      "inputs/line-diffs",
      "pairs/manifest-streams",
      "pairs/chart-upgrades",
      "pairs/type-mismatches",
    ].flatMap(cliInputs),
  "cdk-diff": () => recordings("cdk-diff"),
  plans: () => cases("plans").map((each) => each.text ?? JSON.stringify(each.plan)),
};

await runAsScript(import.meta.url, ([target, seconds = "60", ...more]) => {
  // About as many pairs as are run in both languages in a second.
  if (target === "normalizers") return fuzzNormalizers(Number(seconds) * 100);
  if (!Object.hasOwn(SEEDS, target)) {
    throw new Error(`usage: npm run check -- fuzz ${Object.keys(SEEDS).join("|")}|normalizers [seconds]`);
  }
  const program = build();
  const [found, seeds, findings] = ["corpus", "seeds", "findings"].map((name) => join(folder, name, target));
  rmSync(seeds, { recursive: true, force: true });
  for (const name of [found, seeds, findings]) mkdirSync(name, { recursive: true });
  for (const [index, text] of SEEDS[target]().entries()) writeFileSync(join(seeds, String(index)), text);
  const options = [
    `-max_total_time=${seconds}`,
    `-artifact_prefix=${findings}/`,
    "-timeout=10",
    "-print_final_stats=1",
  ];
  const inputs = more.some((argument) => !argument.startsWith("-")) ? [] : [found, seeds];
  run(program, [...options, ...more, ...inputs], { env: { FUZZ_TARGET: target } });
});

/** Builds for this machine by its name: so the flags are not for what runs while building. */
function build() {
  const host = /^host: (.+)$/m.exec(output("rustc", ["-vV"]))[1];
  const args = ["build", "--locked", "--profile", "fuzz", "--package", "fuzz", "--features", "libfuzzer"];
  const env = { RUSTFLAGS: COVERAGE.join(" ") };
  run("cargo", [...args, "--target", host, "--target-dir", folder], { env });
  return join(folder, host, "fuzz", "fuzzer");
}

function fuzzNormalizers(pairs) {
  const args = ["run", "tests/package/rules/normalizer.test.ts", "--hookTimeout=0", "--testTimeout=0"];
  runTool("vitest", "vitest", args, { env: { PAIRS: String(pairs) } });
}

/**
 * The texts in a folder of tests/corpus/.
 * @param {string} name
 */
function recordings(name) {
  const corpus = join(root, "tests", "corpus", name);
  return readdirSync(corpus).map((file) => readFileSync(join(corpus, file), "utf8"));
}

/**
 * The inputs of each case in a folder of tests/cli/cases/.
 * @param {string} name
 */
function cliInputs(name) {
  const plain = (file) => {
    const path = join(CASES, name, file);
    return existsSync(path) && statSync(path).isFile() ? readFileSync(path, "utf8") : [];
  };
  return caseNames(name)
    .map(readCase)
    .map(({ args, inputs }) => args.flatMap((argument) => inputs[argument] ?? plain(argument)).join("\0"));
}

/** All cases of a folder of tests/. */
function cases(name) {
  const files = readdirSync(join(root, "tests", name)).filter((file) => file.endsWith(".json"));
  return files.flatMap((file) => JSON.parse(readFileSync(join(root, "tests", name, file), "utf8")).cases);
}

function textOf(each, side) {
  return each[`${side}Text`] ?? JSON.stringify(each[side] ?? null);
}

/** The words of a case by pattern, whatever type they are for. */
function patterns({ rules = {} }) {
  return Object.assign({}, ...Object.values(rules));
}
