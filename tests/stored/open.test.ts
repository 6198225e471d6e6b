// Every stored report, link, rule file, allow file, keyword list and comment marker opens whole.
/** @module-tag smoke */

import { inflateRawSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { PlainReport, Resource } from "whyreplace";
import { readReport } from "#package/saved/index.js";
import { api, cli, fixture, fixturesNamed, LINKS, missingNames, parsed, REPORTS } from "./support.js";

/** The first 0.1.0 stored two documents as a plan with one resource. */
const resourcesOf = (report: PlainReport) =>
  ("resources" in report ? report.resources : [report]) as Resource[];

/** What the user saw: each resource's action, and its differences with their values. */
function contentOf(report: PlainReport) {
  const objects = "objects" in report ? (report.objects ?? []) : [];
  const compared = objects.length > 0 ? objects.map((object) => object.report as PlainReport) : [report];
  return compared.flatMap(resourcesOf).map(({ verdict, findings }) => ({
    // Two documents open with the verdict that they printed, which pair-text.test.ts checks.
    action: report.format === "pair" ? undefined : verdict.action,
    findings: findings.map(({ path, old, new: now }) => [path, old?.text, now?.text]),
  }));
}

function expectWhole(stored: PlainReport, opened: unknown) {
  expect(contentOf(readReport(opened))).toEqual(contentOf(stored));

  const text = api.toText(opened as PlainReport, { verbose: true, columns: 1000 });
  const destroyed = resourcesOf(stored).filter(({ impact }) => impact?.destruction === "now");
  const names = destroyed.map(({ address }) => address.split(/::|\./).at(-1) ?? "");
  expect(names.filter((name) => !text.includes(name))).toEqual([]);
  expect(api.toMarkdown(opened as PlainReport)).not.toMatch(/undefined|\[object/);
}

test.each(REPORTS)("the report %s", (file) => {
  expectWhole(parsed(file), parsed(file));
  expect(cli(`../${file}`).stdout).not.toBe("");
});

test.each(LINKS)("the link %s", async (_, fragment) => {
  const bytes = inflateRawSync(Buffer.from(fragment.slice("#v1.".length), "base64url"));
  const { report, olds, ...inputs } = JSON.parse(bytes.toString());
  const opened = await api.fromFragment(fragment);

  expect(opened).toMatchObject({ ...inputs, ...(olds && { oldIs: olds }) });
  if (report) expectWhole(report, opened.report);
});

test.each(fixturesNamed(/rules\.(?:json|yaml)$/))("the rule file %s", (file) => {
  expect(api.rulesIn(fixture(file))).toMatchSnapshot();
});

describe.each(fixturesNamed(/\/surface\.json$/))("%s", (file) => {
  const { words, markers } = parsed(file);

  test("its keywords are known", () => {
    const known = api.catalogue().map(({ name }) => name);
    expect(missingNames(words, known)).toEqual([]);
  });

  test.runIf(markers)("its comments are found", () => {
    expect({ untitled: api.commentMarker(), titled: api.commentMarker("Production / eu") }).toEqual(markers);
  });
});

// `@` is the input folder of 0.2.0.
test.each([
  ["plan.json --fail-on data-loss", "allow.json", 0],
  ["plan.json --fail-on data-loss", "../0.24.0/allow-fingerprint.json", 0],
  ["@stacks --fail-on data-loss", "@allow-prod.yaml", 1],
  ["@stacks --fail-on data-loss", "@allow-prod.yaml --allow @allow-staging.json", 0],
  ["@plan.txt --fail-on data-loss", "@allow-no-stack.yaml", 0],
  ["@stacks --fail-on data-loss", "@allow-no-stack.yaml", 1],
  ["@stacks/queue.json --fail-on data-loss", "@allow-empty.json", 0],
  ["../0.4.0/deposed-plan.json --fail-on destroy", "../0.4.0/allow-0a1b2c3d.json", 0],
  ["../0.4.0/deposed-plan.json --fail-on destroy", "../0.4.0/allow-ffffffff.json", 1],
  ["../0.14.0/lone-old.yaml ../0.14.0/lone-new.yaml --fail-on replace", "../0.14.0/lone-allow.json", 0],
  ["../0.17.0/trigger-plan.json --fail-on replace", "../0.17.0/merged-allow.yaml", 0],
  ["../0.21.0/deposed-plan.json --fail-on destroy", "../0.21.0/allow-current.json", 1],
  [
    "../0.21.0/deposed-plan.json --fail-on destroy",
    "../0.21.0/allow-deposed.yaml --allow ../0.21.0/allow-current.json",
    0,
  ],
])("%s with the allow file %s exits with code %i", (args, allowed, status) => {
  expect(cli(`${args} --allow ${allowed}`.replaceAll("@", "../0.2.0/input/")).status).toBe(status);
});
