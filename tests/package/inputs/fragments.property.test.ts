// Less input gives fewer claims, never different ones: a cut block may only say what the whole plan says too.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { gate, type Resource, review, toText } from "whyreplace";
import { readPlan } from "../../support/corpus.js";
import { RECORDINGS } from "../../support/plan-text.js";
import { seeded } from "../../support/seeded.js";

const BLOCKS = 60;
const MARKER = "# forces replacement";

interface Block {
  lines: string[];
  /** The number of lines in its heading. */
  start: number;
  whole: Resource;
}

function terraformBlocks(plan: string): Block[] {
  const { resources } = review(plan);
  const pattern = /^ {2}# (.+?) (?:will be updated in-place|must be replaced)\n[\s\S]*?\n {4}\}$/gm;

  return [...plan.matchAll(pattern)].flatMap(([text, address]) => {
    const [whole, ...twins] = resources.filter((each) => each.address === address);
    const lines = text.split("\n");
    const start = lines.findIndex((line) => line.includes(' resource "')) + 1;
    return whole && twins.length === 0 && start > 0 ? { lines, start, whole } : [];
  });
}

function pulumiBlocks(preview: string): Block[] {
  const { resources } = review(preview);
  const pattern = /^ {4}(?:~ |\+-)\S+: \((?:update|replace)\).*\n(?: {6}.*\n)+/gm;

  return [...preview.matchAll(pattern)].flatMap(([text]) => {
    const whole = resources.find(({ address }) => text.includes(`[urn=${address}]`));
    const lines = text.trimEnd().split("\n");
    const start = lines.filter((line) => /^ +\[(id|urn|provider)/.test(line)).length + 1;
    return whole ? { lines, start, whole } : [];
  });
}

/** The `--diff` texts among the strings of a recording. */
function previewsIn(value: unknown): string[] {
  if (typeof value === "string") return /^ +\[urn=/m.test(value) ? [value] : [];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(previewsIn) : [];
}

/** No recorded preview has nested lists. */
const NESTED_PREVIEW = `Previewing update (dev):
    ~ loom:index/frame:Frame: (update)
        [id=f-1]
        [urn=urn:pulumi:dev::shop::loom:index/frame:Frame::main]
      + colors : [
      +     [0]: "red"
      +     [1]: "blue"
        ]
      ~ heddles: [
          ~ [1]: {
                  ~ gauge: 10 => 12
                  - wires: {
                      - left: 1
                    }
                }
        ]
      ~ size   : 2 => 3
Resources:
    ~ 1 to update
`;

const recording = (name: string) => JSON.parse(readPlan(name).toString());

const PLANS = {
  Terraform: () =>
    [
      ...Object.values(RECORDINGS),
      ...Object.values<{ text: string }>(recording("terraform-text/text-and-json.json")),
    ].flatMap(({ text }) => terraformBlocks(text)),
  Pulumi: () =>
    [
      readFileSync("tests/corpus/pulumi-text/diff.txt", "utf8"),
      ...previewsIn(recording("real-tools/pulumi-engine.json")),
      ...previewsIn(recording("real-tools/pulumi-dynamic.json")),
    ].flatMap(pulumiBlocks),
  "nested Pulumi": () => pulumiBlocks(NESTED_PREVIEW),
};

/** A block's head, its tail, a few inner lines, and the block with a gap. */
function cutsOf({ lines, start }: Block, draw: (limit: number) => number): string[] {
  const from = start + draw(lines.length - start);
  const to = from + 1 + draw(Math.min(4, lines.length - from));
  const gap = `${/^ */.exec(lines[from] ?? "")?.[0]}...`;

  const cuts = [
    lines.slice(0, to - 1),
    lines.slice(from),
    lines.slice(from, to),
    [...lines.slice(0, from), gap, ...lines.slice(to)],
  ];
  return cuts.map((cut) => `${cut.join("\n")}\n`);
}

const firstKey = (path: string) => path.split(/[.[]/)[0];

/** The claims about a part that its whole block does not support. */
function falseClaims(part: Resource, whole: Resource, fragment: string, output: string): string[] {
  const isHeaded = part.address === whole.address;
  const [rows, wholeRows] = [part.rows ?? [], whole.rows ?? []];
  const named = rows.filter(({ path }) => !path.includes("(unnamed)"));
  const keys = wholeRows.map(({ path }) => firstKey(path));
  const isInvented = ({ path }: { path: string }) =>
    /^\["\[\d/.test(path) || (isHeaded && !keys.includes(firstKey(path)));
  const isEmptied = (text = "") => ["[]", "{}"].includes(text) && !fragment.includes(text);
  const isUnmarked = fragment.includes(' resource "') && !fragment.includes(MARKER);

  const claims = {
    action: part.happens?.action !== whole.happens?.action && !output.includes("may be a replacement"),
    spurious: part.reallyChanges === "no" && whole.reallyChanges === "yes",
    cause: isUnmarked && part.because.some(({ probable }) => probable),
    "default tags": output.includes("default tags"),
    "provider bug": output.includes("provider bug") && !output.includes("nothing else changes"),
    key: named.some(isInvented),
    "advice on an unnamed row": part.fixes.some(({ text }) => text.includes("(unnamed)")),
    "empty value": rows.some(
      (row) => row.cause === "empty" && [row.old, row.new].some((side) => isEmptied(side?.text ?? "")),
    ),
  };
  return Object.entries(claims).flatMap(([name, isFalse]) => (isFalse ? name : []));
}

describe.each(Object.entries(PLANS))("a cut %s block", (_, blocksOf) => {
  test.each([1, 2])("makes no false claim, and keeps the true ones (seed %i)", (seed) => {
    const draw = seeded(seed);
    const blocks = blocksOf().filter(({ lines, start }) => lines.length > start);
    const failures: { fragment: string; claims: string[] }[] = [];
    let advised = 0;

    for (let count = 0; count < BLOCKS; count++) {
      const block = blocks[draw(blocks.length)] as Block;
      for (const fragment of cutsOf(block, draw)) {
        const report = review(fragment);
        const [part] = report.resources;
        if (part === undefined) continue;

        const output = toText(report);
        const claims = falseClaims(part, block.whole, fragment, output);
        if (!output.includes("incomplete plan")) claims.push("complete");
        if (gate(report, { failOn: ["delete"] }).result === "passed") claims.push("gate");
        if (claims.length > 0) failures.push({ fragment, claims });
        if (part.fixes.some(({ kind }) => kind === "keep")) advised++;
      }
    }

    expect(failures).toEqual([]);
    // Silence alone must not pass.
    expect(advised).toBeGreaterThan(BLOCKS / 2);
  });
});
