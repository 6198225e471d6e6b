// A view presents a change in another way, and must not lose what the whole input shows. A new reader adds a row to `VIEWS`.

import { expect, test } from "vitest";
import {
  type Comparison,
  type GateCondition,
  gate,
  type PlainReport,
  toMarkdown,
  toPython,
  toText,
  toTypeScript,
} from "whyreplace";
import { CONDITIONS } from "#package/gate/conditions.js";
import { isStream } from "#package/model/line-diff.js";
import { WRITERS } from "../../support/line-diffs.js";
import { object, streams } from "../../support/manifests.js";
import { scaled } from "../../support/sampling.js";
import { copyOfUnchangedSecret, plainChange, severalObjects } from "../../support/views/changes.js";
import {
  argo,
  asAnsibleResult,
  asDiff,
  asPasted,
  asStream,
  asWrapped,
  git,
  helm,
  kubectl,
  signsOnly,
  unified,
  withPlanInHunk,
} from "../../support/views/documents.js";
import { asSpelled, asWrappedText } from "../../support/views/plans.js";
import type { Presented, View } from "../../support/views/types.js";
import { lonePairs, upgrade } from "../../support/views/upgrades.js";

const hasDiagnostic = (report: PlainReport, code: string) =>
  report.diagnostics.some((each) => each.code === code);

const LINE_DIFF_LIMITS = {
  "it is refused": ({ view }: Presented) => view.format === "refused",
  "a hunk is reported as unread": ({ view }: Presented) => hasDiagnostic(view, "hunk-unread"),
};

const lineDiffView = (present: View["present"], seeds = 70): View => ({
  seeds,
  present,
  limits: LINE_DIFF_LIMITS,
});

const VIEWS: Record<string, View> = {
  "a diff of plain JSON": lineDiffView(asDiff(unified(WRITERS.json, 3), plainChange), 150),
  "a diff of plain JSON without context": lineDiffView(asDiff(unified(WRITERS.json, 0), plainChange), 150),
  "a diff of plain YAML": lineDiffView(asDiff(unified(WRITERS.yaml, 3), plainChange), 150),
  "a diff of plain YAML without context": lineDiffView(asDiff(unified(WRITERS.yaml, 0), plainChange), 150),
  "a diff of JSON": lineDiffView(asDiff(unified(WRITERS.json, 3))),
  "git diff": lineDiffView(asDiff(git)),
  "kubectl diff": lineDiffView(asDiff(kubectl)),
  "helm diff": lineDiffView(asDiff(helm)),
  "argocd app diff": lineDiffView(asDiff(argo)),
  "kubectl diff of several objects": lineDiffView(asDiff(kubectl, severalObjects)),
  "helm diff of several objects": lineDiffView(asDiff(helm, severalObjects)),
  "git diff of several files": lineDiffView(asDiff(git, severalObjects)),
  "a stream of manifests": { seeds: 70, present: asStream(severalObjects), addsTypes: true },
  "a stream with an unchanged Secret": {
    seeds: 14,
    present: asStream(copyOfUnchangedSecret),
    addsTypes: true,
  },
  "signs without a header": lineDiffView(asDiff(signsOnly)),
  "a diff with a plan in its context": { seeds: 14, present: withPlanInHunk },
  "an Ansible result": { seeds: 35, present: asAnsibleResult },
  "members without braces": { seeds: 35, present: asPasted((json) => json.slice(1, -1)) },
  "documents with dots": { seeds: 35, present: asPasted((json) => `${json.slice(0, -1)} ... }`) },
  "YAML with unindented dots": {
    seeds: 35,
    present: asPasted((json) => WRITERS.yaml(JSON.parse(json)).replace("\n", "\n...\n")),
  },
  "escaped JSON": { seeds: 35, present: asPasted((json) => JSON.stringify(json).slice(1, -1)) },
  "a wrapped document": { seeds: 300, present: asWrapped },
  "wrapped plan text": {
    seeds: 140,
    present: asWrappedText,
    limits: {
      "it is reported as damaged": ({ view }) =>
        view.diagnostics.some(({ severity }) => severity === "error"),
    },
  },
  "the awscc spelling": { seeds: 70, present: asSpelled("awscc") },
  "the aws-native spelling": { seeds: 70, present: asSpelled("aws-native") },
};

/** Without rules, only the facts of a type can pass these. */
const NEEDS_COSTS: GateCondition[] = ["replace", "destroy", "data-loss", "stateful"];

const passedGates = (report: PlainReport) =>
  (Object.keys(CONDITIONS) as GateCondition[]).filter(
    (each) => gate(report, { failOn: [each] }).result === "passed",
  );

function allOutputs(report: PlainReport): string {
  const hasCode = report.format === "pair" && !hasDiagnostic(report, "excerpt");
  const code = hasCode ? [toTypeScript, toPython].map((generate) => generate({}, report as Comparison)) : [];
  return [toText(report), toMarkdown(report), JSON.stringify(report), ...code].join();
}

const hiddenCanaries = ({ whole, canaries }: Presented) => {
  const printed = canaries.length > 0 ? allOutputs(whole) : "";
  return canaries.filter((canary) => !printed.includes(canary));
};

/** The parts that a reader sees: resources, the objects of a line diff, or the one comparison. */
function partsOf(report: PlainReport) {
  if ("resources" in report) return report.resources;
  return report.objects?.map((object) => object.report) ?? [report];
}

/** The values of the differences, without the positions around them. */
const namedValues = (report: PlainReport) =>
  partsOf(report)
    .flatMap(({ findings }) => findings.flatMap((each) => [each.old?.text, each.new?.text]))
    .join();

test.each(Object.entries(VIEWS))("%s passes no gate, prints no secret and drops no value", (_, row) => {
  const seeds = scaled(row.seeds);
  let limited = 0;

  for (let seed = 1; seed <= seeds; seed++) {
    const presented = row.present(seed);
    const { whole, view, text, values } = presented;
    expect(whole.format, text).not.toBe("refused");
    const passed = passedGates(view).filter((each) => !row.addsTypes || !NEEDS_COSTS.includes(each));
    expect(passedGates(whole), text).toEqual(expect.arrayContaining(passed));

    const hidden = hiddenCanaries(presented);
    const printed = hidden.length > 0 ? allOutputs(view) : "";
    expect(
      hidden.filter((canary) => printed.includes(canary)),
      text,
    ).toEqual([]);

    if (Object.values(row.limits ?? {}).some((applies) => applies(presented))) limited++;
    else
      expect(
        values.filter((value) => !namedValues(view).includes(value)),
        text,
      ).toEqual([]);
  }

  expect(limited, "the limits leave cases to check").toBeLessThan(seeds * 0.7);
});

const NEIGHBOR = object("ServiceAccount neighbor");

test("a stream passes no gate that one of its objects does not pass alone", () => {
  const passed = new Set<GateCondition>();

  for (let seed = 1; seed <= scaled(140); seed++) {
    const objects = upgrade(seed);
    const options = seed % 2 === 0 ? { rules: {} } : {};
    const side = (index: 0 | 1) => objects.map((sides) => sides[index]);
    const gates = passedGates(streams(side(0), side(1).reverse(), options));

    for (const [old, now] of objects.filter((sides) => sides.some(Boolean))) {
      // An empty New passes no gate, so a removed object needs a neighbor.
      const alone = now ? streams(old, now, options) : streams([NEIGHBOR, old], [NEIGHBOR], options);
      expect(passedGates(alone), JSON.stringify([old, now])).toEqual(expect.arrayContaining(gates));
    }
    for (const each of gates) passed.add(each);
  }

  expect([...passed].sort()).toEqual(Object.keys(CONDITIONS).sort());
});

test("a lone manifest passes no gate that its one-object stream stops", () => {
  const passed = new Set<GateCondition>();

  for (const [old, now] of lonePairs()) {
    const stream = streams([old], [now], { rules: {} });
    const isComparedAsList = !isStream(stream);
    if (isComparedAsList) continue;

    const gates = passedGates(streams(old, now, { rules: {} }));
    expect(passedGates(stream), JSON.stringify([old, now])).toEqual(expect.arrayContaining(gates));
    for (const each of gates) passed.add(each);
  }

  expect([...passed].sort()).toEqual(Object.keys(CONDITIONS).sort());
});

test("the wrapped documents include aligned ones with a secret", () => {
  const cases = Array.from({ length: scaled(300) }, (_, index) => asWrapped(index + 1));
  const aligned = cases.filter(({ view }) => "findings" in view && view.findings.length === 1);
  expect(aligned.filter((each) => hiddenCanaries(each).length > 0).length).toBeGreaterThan(scaled(30));
});
