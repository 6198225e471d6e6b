// @ts-check
// `npm run check -- cdk`: changes each forcing path of 200 seeded types, formats the difference with the CDK's library, and checks that
// the text passes no gate that the two templates fail. It also counts the harmless updates that the text does not pass.
// `--record` updates the sample that `npm test` replays.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { gate, review, reviewTemplates } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { root } from "../process.mjs";
import { load } from "./cdk.mjs";

/** @typedef {{ name: string, old: object, now: object }} TemplateChange */

const TYPE_COUNT = 200;
const SAMPLE_SIZE = 60;
const CONDITIONS = /** @type {const} */ (["destroy", "data-loss", "stateful"]);

const { formatDifferences, fullDiff } = load("@aws-cdk/cloudformation-diff");
const specification = load("@aws-cdk/aws-service-spec").loadAwsServiceSpecSync();

const LONG_LIST = Array.from({ length: 12 }, (_, index) => `item-${index}`);

/** The old and the new value. The CDK prints each of these differently. */
const EDITS = {
  string: ["first", "second"],
  boolean: [false, true],
  added: [undefined, "second"],
  list: [LONG_LIST, LONG_LIST.map((item) => item.replace("6", "six"))],
};

/** @type {<Item>(items: Item[], nameOf: (item: Item) => string) => Item[]} */
const shuffled = (items, nameOf) =>
  items
    .map((item) => ({ item, key: createHash("sha256").update(nameOf(item)).digest("hex") }))
    .sort((a, b) => a.key.localeCompare(b.key))
    .map(({ item }) => item);

/** @type {(steps: string[], value: unknown) => unknown} */
const nested = ([step, ...rest], value) => {
  if (step === undefined) return value;
  return step === "*" ? [nested(rest, value) ?? "other"] : { [step]: nested(rest, value) };
};

/**
 * @param {string} type
 * @param {string} path
 * @param {object} [others] Further resources.
 * @returns {TemplateChange[]}
 */
function changesOf(type, path, others = {}) {
  /** @type {(value: unknown) => object} */
  const template = (value) =>
    JSON.parse(
      JSON.stringify({
        Resources: { Main: { Type: type, Properties: nested(path.split("/"), value) }, ...others },
      }),
    );
  return Object.entries(EDITS).map(([edit, [old, now]]) => ({
    name: `${type} ${path} (${edit})`,
    old: template(old),
    now: template(now),
  }));
}

/** @type {(change: TemplateChange) => string} */
function printed({ old, now }) {
  let text = "";
  /** @type {(part: string) => void} */
  const write = (part) => {
    text += part;
  };
  formatDifferences({ write }, fullDiff(structuredClone(old), structuredClone(now)));
  return `Stack Shop\n${stripVTControlCharacters(text)}\n✨  Number of stacks with differences: 1\n`;
}

/** @type {(change: TemplateChange) => boolean} */
function isPrintable(change) {
  try {
    return printed(change) !== "";
  } catch {
    // The CDK parses policies, and throws on the placeholder values.
    return false;
  }
}

/** @type {(change: TemplateChange) => TemplateChange & { text: string, passes: boolean[], templatesPass: boolean[] }} */
function judged(change) {
  const text = printed(change);
  const plans = [
    review(text, { facts }),
    reviewTemplates(change.old, change.now, { schemas: facts.schemas, facts }),
  ];
  const [passes = [], templatesPass = []] = plans.map((plan) =>
    CONDITIONS.map((condition) => gate(plan, { failOn: [condition] }).result === "passed"),
  );
  for (const plan of plans) plan.dispose();
  return { ...change, text, passes, templatesPass };
}

const rows = facts.schemas.split("\n").map((line) => line.split("|"));
const chosen = shuffled(
  rows.filter(([, createOnly]) => createOnly),
  ([type = ""]) => type,
).slice(0, TYPE_COUNT);
/** @type {TemplateChange[]} */
const forcing = [];
/** @type {TemplateChange[]} */
const mutable = [];
for (const [type = "", createOnly, conditional] of chosen) {
  const paths = `${createOnly} ${conditional}`.split(" ").filter(Boolean);
  forcing.push(...paths.flatMap((path) => changesOf(type, path)));
  const [{ properties = {} } = {}] = specification.lookup("resource", "cloudFormationType", "equals", type);
  const isMutable = (/** @type {string} */ name) => !paths.some((path) => path.split("/")[0] === name);
  const siblings = paths.filter((path) => path.includes("/")).map((path) => path.replace(/[^/]*$/, "Other"));
  mutable.push(
    ...[...Object.keys(properties).filter(isMutable), ...new Set(siblings)].flatMap((path) =>
      changesOf(type, path),
    ),
  );
}
// The text does not list a table whose name comes from an updated property.
for (const [type = "", , , , , readable = ""] of rows) {
  for (const name of readable.split(" ").filter(Boolean)) {
    const table = {
      Type: "AWS::DynamoDB::Table",
      Properties: { TableName: { "Fn::GetAtt": ["Main", name] } },
    };
    forcing.push(...changesOf(type, name, { Table: table }).slice(0, 1));
  }
}

const results = forcing.filter(isPrintable).map(judged);
const missed = results.filter(({ passes, templatesPass }) =>
  passes.some((each, at) => each && !templatesPass[at]),
);
const unmarked = results.filter(({ text }) => !/ (?:replace|may be replaced)\s*$/m.test(text));
console.log(
  `${results.length} forcing changes, of which the CDK prints ${unmarked.length} as updates. ${missed.length} pass a gate. The CDK cannot print ${forcing.length - results.length} more.`,
);
const updates = mutable
  .filter(isPrintable)
  .map(judged)
  .filter(({ templatesPass: [passes] }) => passes);
const blocked = updates.filter(({ passes: [passes] }) => !passes);
const byCdk = blocked.filter(({ text }) => /replacement\)/.test(text));
console.log(
  `${updates.length} harmless updates. The text blocks ${blocked.length}, of which the CDK itself marks ${byCdk.length}.`,
);
assert.deepEqual(
  missed.map(({ name }) => name),
  [],
);

if (process.argv.includes("--record")) {
  const sample = [unmarked, updates.filter((each) => !blocked.includes(each))].flatMap((all) =>
    shuffled(all, ({ name }) => name).slice(0, SAMPLE_SIZE),
  );
  const lines = sample.map(({ name, old, now, text }) => JSON.stringify({ name, old, now, text }));
  writeFileSync(
    join(root, "tests", "corpus", "real-tools", "cdk-gates.json"),
    `[\n${lines.join(",\n")}\n]\n`,
  );
}
