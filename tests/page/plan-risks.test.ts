// What a reviewer sees of a plan at a glance: its risks, what it removes and adds, and its long values.
/** @module-tag browser */

import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { violations } from "../support/browser/page.js";
import { planOf, REPLACE, updated } from "../support/plans.js";
import { deferredPolicies, grantingTemplate, RISKY_CHANGES } from "../support/risky-plans.js";

const { shown, page, inspector } = await sharedInspector();

/** Whether the background is grey or amber. */
async function shadeOf(element: Locator): Promise<string> {
  const color = await element.first().evaluate((each) => getComputedStyle(each).backgroundColor);
  const [red = 0, , blue = 0, alpha = 1] = color.match(/[\d.]+/g)?.map(Number) ?? [];
  if (alpha === 0) return "none";
  return red - blue > 20 ? "amber" : "grey";
}

test("the risks follow the totals, and each links to a row that repeats it", async () => {
  await inspector.show(planOf(RISKY_CHANGES));
  expect(await shown.attributes(".plan-summary > :not(h2)", "class")).toEqual(["overview", "risks"]);
  expect(await violations(shown)).toEqual([]);

  await page.locator(".risks [data-kind=exposure]").getByRole("link").press("Enter");
  await expect.poll(inspector.focusedAddresses).toEqual(["aws_security_group.ssh"]);
  expect(await shown.attributes(".resource[open] .risk", "data-kind")).toEqual(["exposure"]);
});

test("a revoked grant is grey and says so, and a new one is amber", async () => {
  await shown.compare(grantingTemplate("s3:GetObject"), grantingTemplate("s3:PutObject"));
  const statement = (action: string) => page.locator(".sentence", { hasText: action });

  for (const [action, word, shade] of [
    ["s3:GetObject", "removed", "grey"],
    ["s3:PutObject", "added", "amber"],
  ] as const) {
    expect(await statement(action).locator(".change-word").innerText()).toBe(word);
    expect(await shadeOf(statement(action))).toBe(shade);
  }
  expect(await violations(shown)).toEqual([]);
});

test("old text is grey and new text is amber, in a closed and an open row", async () => {
  const [old, now] = [
    { host: "db.example.com", gone: 1, script: "a\nb\nc" },
    { host: "db.example.org", fresh: 1, script: "a\nx\nc" },
  ];
  const created = { address: "store_key.fresh", actions: ["create"], after: '{"size": 1}' };
  await inspector.show(
    planOf([updated("store_app.main", JSON.stringify(old), JSON.stringify(now)), created]),
  );
  const shades = (...selectors: string[]) =>
    Promise.all(selectors.map((each) => shadeOf(page.locator(each))));

  const removed = ['mark:text-is("com")', '.line:has-text("gone")', ".diff-line.delete"];
  const added = ['mark:text-is("org")', '.line:has-text("fresh")', ".diff-line.insert"];
  expect(await shades(...removed)).toEqual(["grey", "grey", "grey"]);
  expect(await shades(...added)).toEqual(["amber", "amber", "amber"]);
  expect(await shades("[data-action=create] .line")).toEqual(["none"]);

  await inspector.open("store_app.main");
  expect(await shades('td mark:text-is("com")', 'td mark:text-is("org")')).toEqual(["grey", "amber"]);
});

test("a long value spans its row", async () => {
  const role = (name: string) => JSON.stringify({ role: `arn:aws:iam::123456789012:role/${name.repeat(8)}` });
  await inspector.show(
    planOf([updated("app.long", role("web-"), role("api-")), updated("app.short", '{"n": 1}', '{"n": 2}')]),
  );

  const isBelowAddress = async (address: string) => {
    const row = inspector.resource(address);
    const [subject, changes] = [
      await row.locator(".subject").boundingBox(),
      await row.locator(".changes").boundingBox(),
    ];
    return subject?.x === changes?.x;
  };
  expect([await isBelowAddress("app.long"), await isBelowAddress("app.short")]).toEqual([true, false]);
});

test("data sources that a comment omits are one line that opens", async () => {
  await inspector.show(planOf(deferredPolicies()));
  expect(await inspector.addresses()).toEqual(["aws_iam_policy.main", "aws_iam_policy_document.edited"]);

  await page.getByRole("button", { name: "Show 1 more data source" }).click();
  await expect.poll(inspector.focusedAddresses).toEqual(["aws_iam_policy_document.same"]);
});

test("a line that forces replacement has a bar and the band, and only security lines keep theirs", async () => {
  const database = {
    address: "aws_db_instance.main",
    actions: REPLACE,
    before: JSON.stringify({ engine: "mysql", script: "a\nb\nc", tags: {}, notes: "d\ne\nf" }),
    after: JSON.stringify({
      engine: "postgres",
      script: "a\nx\nc",
      tags: { team: "core" },
      notes: "d\ny\nf",
      publicly_accessible: true,
    }),
    change: { replace_paths: '[["engine"], ["script"]]' },
  };
  await inspector.show(planOf([database]));

  const line = (path: string) => page.locator(".changes .line", { hasText: path });
  const barOf = (path: string) => line(path).evaluate((each) => getComputedStyle(each).borderLeftWidth);
  const added = (path: string) => line(path).locator(".diff-line.insert");

  expect(await Promise.all(["engine", "script", "team"].map(barOf))).toEqual(["3px", "3px", "0px"]);
  expect(await shadeOf(line("engine"))).not.toBe("none");
  expect(await Promise.all([line("team"), added("notes")].map(shadeOf))).toEqual(["none", "none"]);
  expect(await Promise.all([line("publicly"), added("script")].map(shadeOf))).toEqual(["amber", "amber"]);
  expect(await violations(shown)).toEqual([]);
});
