// Plants secrets in every place that a format marks, and searches all output of the package and the CLI for them.
/** @module-tag smoke */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Comparison, Finding, Plan, UnlistedKind } from "whyreplace";
import { PlanDocument } from "../../../www/src/report/document.js";
import { PLANS, pair, SECRET_BY_RULE, tracesIn } from "../../support/canaries.js";
import { packed } from "../../support/packed.js";
import { entriesOf } from "../../support/plan-document.js";
import { runCliIn } from "../../support/run-cli.js";

const { folder, load } = packed();
const whyreplace = await load();
await whyreplace.init();

const KINDS: UnlistedKind[] = ["unchanged", "unmanaged", "ignored"];

/** Everything that a report gives, each as text. */
async function told(
  report: Comparison | Plan,
  findings: Finding[],
  options = {},
): Promise<Record<string, unknown>> {
  const { report: shared } = (await whyreplace.fromFragment(
    await whyreplace.toFragment({ report: report.toJSON() }),
  )) as { report: unknown };
  return {
    report,
    "decided again": report.decide(options).toJSON(),
    details: findings.map(({ id }) => report.detail(id)),
    Markdown: whyreplace.toMarkdown(report),
    "verbose Markdown": whyreplace.toMarkdown(report, { verbose: true }),
    "verbose text": whyreplace.toText(report, { verbose: true }),
    rules: whyreplace.toRules(report, findings),
    link: shared,
  };
}

const leaks = (said: Record<string, unknown>) =>
  Object.entries(said).flatMap(([name, value]) =>
    tracesIn(JSON.stringify(value) ?? "").map((trace) => `${name}: ${trace}`),
  );

test.each(Object.entries(PLANS))("no output for a plan shows a secret: %s", async (name, make) => {
  const text = make();
  expect(tracesIn(text).length).toBeGreaterThan(50);
  const plan = whyreplace.review(text, { rules: SECRET_BY_RULE });
  const all = [...plan.resources, ...plan.drift, ...plan.outputs];
  const keys = all.flatMap(({ id }) => KINDS.map((kind) => plan.keys(id, kind)));
  const said = await told(
    plan,
    all.flatMap(({ findings }) => findings),
    { rules: SECRET_BY_RULE },
  );
  const document = new PlanDocument(plan);
  const page = [document.overview(), document.rows(entriesOf(document).map(({ id }) => id))];
  expect(document.search("canary").matches.size).toBe(0);
  expect(
    leaks({
      ...said,
      keys,
      page,
      text: whyreplace.toText(plan),
      alerts: whyreplace.toAlerts(plan),
      compared: whyreplace.comparePlans(plan, plan),
    }),
  ).toEqual([]);
  // The copies are redacted, not skipped.
  expect(all.flatMap(({ findings }) => findings).length).toBeGreaterThan(10);

  const file = join(folder, `${name.replace(" ", "-")}.json`);
  const rules = join(folder, "ruled.rules.json");
  writeFileSync(file, text);
  writeFileSync(rules, SECRET_BY_RULE);
  const outputs = [[], ["--json"], ["--markdown"]].map((flags) => {
    const { stdout, stderr } = runCliIn(folder, [file, "--rules", rules, ...flags]);
    expect(stdout).not.toBe("");
    return [`whyreplace ${flags.join(" ")}`, stdout + stderr];
  });
  expect(outputs.every(([, text = ""]) => text.length > 100)).toBe(true);
  expect(leaks(Object.fromEntries(outputs))).toEqual([]);
});

test("no output for two documents shows a secret", async () => {
  const { old, now, options } = pair();
  const compared = whyreplace.compare(old, now, options);
  const keys = KINDS.map((kind) => compared.keys(kind));
  const code = [whyreplace.toPython({}, compared), whyreplace.toTypeScript({}, compared)];
  const said = await told(compared, compared.findings, options);
  expect(leaks({ ...said, keys, code, changes: compared.changedProperties })).toEqual([]);
  expect(compared.findings.length).toBeGreaterThan(10);
});
