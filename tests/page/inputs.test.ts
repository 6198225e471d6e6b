// The formats, encodings and file combinations that the page accepts.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { beforeEach, describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { readSource } from "../../www/src/engine/source.js";
import { EXAMPLES } from "../../www/src/examples/examples.js";
import { Inspector } from "../support/browser/inspector.js";
import { recordToasts, Site, violations } from "../support/browser/page.js";
import { alikePlan, terraformPlan } from "../support/browser/plan.js";
import { planOf, replaced } from "../support/plans.js";

const site = await Site.open();
const shown = await site.page();
const { page } = shown;
const button = (name: string) => page.getByRole("button", { name, exact: true });
beforeEach(() => shown.clear());

const example = (name: string) => readFileSync(`www/src/examples/inputs/${name}`, "utf8");
const PLAN_TEXT = example("terraform-plan.txt");

const format = () => page.locator(".format").getAttribute("data-format");
const inspector = new Inspector(page);
/** The actions of the resources that depend on no other. */
const actions = () => shown.attributes(".resource:not(:has([data-dependent]))", "data-action");
const alerts = () => shown.attributes(".alert", "data-kind");
const notes = () => shown.attributes(".notes li", "data-code");
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");

async function openFiles(files: Record<string, string | Buffer>, picker = "#open-files") {
  const payloads = Object.entries(files).map(([name, content]) => ({
    name,
    mimeType: "",
    buffer: Buffer.from(content),
  }));
  if (picker === "#rule-files") await shown.openOptions();
  else if ((await page.locator(picker).count()) === 0) await button("Plan").click();
  return page.locator(picker).setInputFiles(payloads);
}

async function pasteBoth(old: string, now: string) {
  await shown.paste(old);
  await page.getByText("Waiting for New.").waitFor();
  return shown.after(() => shown.paste(now));
}

describe("pasted text", () => {
  test("Terraform plan output gives a plan report", async () => {
    await shown.paste(PLAN_TEXT);
    await expect.poll(actions).toEqual(["replace", "update"]);
    expect([await format(), await notes()]).toEqual(["terraform-text", []]);
    await inspector.open();
    await shown.row("storage_encrypted").locator(".flag").waitFor();
  });

  test("a fragment is explained and marked as incomplete", async () => {
    await shown.paste('~ port = "5432" -> 5432 # forces replacement');
    await inspector.open();
    await shown.row("port").waitFor();
    expect(await alerts()).not.toContain("incomplete");
    expect(await shown.page.locator('[data-code="plan-fragment"]').getAttribute("data-severity")).toBe(
      "note",
    );
    expect(await violations(shown)).toEqual([]);
  });

  test.each([
    ["console.log output", "{ port: '5432' }", "{ port: 5432 }"],
    ["JSON with comments", '// old\n{"port": "5432",}', '// new\n{"port": 5432,}'],
    ["fenced code", '```yaml\nport: "5432"\n```', "```yaml\nport: 5432\n```"],
  ])("%s is compared, with a note on the syntax", async (_name, old, now) => {
    await pasteBoth(old, now);
    expect(await shown.rows()).toEqual(['port | "5432" string | 5432 number | Type mismatch']);
    expect(await notes()).toContain("input-syntax");
  });

  test("the server-set fields of a Kubernetes manifest are collapsed", async () => {
    const header = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: api\n";
    await pasteBoth(`${header}  uid: abc\nspec:\n  replicas: 1\n`, `${header}spec:\n  replicas: 2\n`);
    expect(await shown.attributes(".row:visible", "data-path")).toEqual(["spec.replicas"]);
    await page.locator(".differences summary").click();
    await shown.row("metadata.uid").waitFor();
  });

  test("a value pasted into YAML does not replace the document", async () => {
    await shown.fill("old", "ports: ");
    await shown.paste("[80]");
    expect(await shown.text("old")).toBe("ports: [80]");
  });

  test("two CloudFormation templates give a plan report without a request", async () => {
    site.requests.length = 0;
    await pasteBoth(example("template-old.yaml"), example("template-new.yaml"));
    await expect.poll(actions).toEqual(["replace"]);
    expect([await format(), await alerts()]).toEqual(["cloudformation-templates", ["prediction"]]);
    expect(await shown.attributes(".plan-summary h2", "data-risk")).toEqual(["data-loss"]);
    expect(await shown.attributes(".filter", "data-filter")).toContain("data-loss");
    expect(site.requests).toEqual([]);
  });
});

describe("files", () => {
  const state = (size: number, note: string) => {
    const instances = [
      { attributes: { id: "d", size, note }, sensitive_attributes: [[{ type: "get_attr", value: "note" }]] },
    ];
    const resources = [{ mode: "managed", type: "store_disk", name: "main", instances }];
    return JSON.stringify({ version: 4, terraform_version: "1.11.4", serial: size, lineage: "x", resources });
  };

  test("two state files are compared by address, with sensitive values redacted", async () => {
    await openFiles({ "terraform.tfstate.backup": state(1, "correct horse") });
    await page.getByText("Waiting for New.").waitFor();
    await openFiles({ "terraform.tfstate": state(2, "battery staple") });
    expect(await format()).toBe("terraform-state");
    await inspector.open();
    expect(await shown.rows()).toContain("size | 1 | 2 | Details");
    expect(await page.locator(".plan").innerHTML()).not.toMatch(/horse|staple/);
  });

  test("three plans are one report, which can be shared in redacted form", async () => {
    await openFiles({
      "dev.json": alikePlan(0),
      "prod.txt": PLAN_TEXT,
      "test.json.gz": gzipSync(alikePlan(0)),
    });
    await expect.poll(actions).toHaveLength(4);
    expect(await inspector.texts(".stack-heading code")).toEqual(["prod", "dev", "test"]);
    await button("Share").click();
    await page.locator("#share input[readonly]").waitFor();
    expect(await shown.attributes("#share [type=radio]", "aria-describedby")).toEqual([
      "mode-masked",
      "mode-types",
    ]);
    await page.keyboard.press("Escape");
  });

  test("an unreadable file among several is named", async () => {
    await openFiles({ "dev.json": alikePlan(0), "broken.json": "{", "test.json": alikePlan(0) });
    expect(await page.locator("[data-severity=error], .problem").first().innerText()).toContain("broken");
    expect(await page.locator(".plan-summary").innerText()).not.toContain("No known");
  });

  test("two plans of one stack are before and after, unless the user chooses stacks", async () => {
    await openFiles({ "dev.json": alikePlan(0), "test.json": alikePlan(0) });
    await expect.poll(actions).toHaveLength(1);
    await button("Review as separate stacks").click();
    await expect.poll(actions).toHaveLength(2);
  });

  test("a saved report beside a plan gets a message", async () => {
    const toasts = await recordToasts(page);
    await openFiles({ "report.json": JSON.stringify(review(alikePlan(0))), "plan.json": alikePlan(0) });

    await expect.poll(toasts).toEqual([expect.stringMatching(/^report\.json is a saved report/)]);
    expect(await page.locator(".empty").count()).toBe(1);
  });

  test("a saved report among several plans gets a message, and the plans open", async () => {
    const toasts = await recordToasts(page);
    const report = JSON.stringify(review(alikePlan(0)));
    await openFiles({ "dev.json": alikePlan(0), "report.json": report, "test.json": alikePlan(0) });

    await expect.poll(toasts).toEqual([expect.stringMatching(/^report\.json is a saved report/)]);
    await expect.poll(actions).toHaveLength(2);
  });

  test("two plans are named, with the replacement that became a deletion", async () => {
    const change = replaced("store_db.main", "zone", '"a"', '"b"');
    const deletion = { ...change, actions: ["delete"], after: "null", change: {} };
    await shown.after(() => openFiles({ "new.json": planOf([deletion]), "plan.json": planOf([change]) }));

    expect(await inspector.texts(".previous-plan p")).toEqual([
      "Previous plan: plan.json. New plan: new.json.",
      "Now destroyed instead of replaced: store_db.main",
      "An export, or a link to the report, has only the new plan.",
    ]);

    const names = () => page.locator(".previous-plan p").first().innerText();
    await shown.after(() => button("Swap").click());
    expect(await names()).toBe("Previous plan: new.json. New plan: plan.json.");
    await shown.after(() => button("Undo").click());
    expect(await names()).toBe("Previous plan: plan.json. New plan: new.json.");
  });

  test("two unrelated plans are separate stacks, so that the first one's data loss is shown", async () => {
    await shown.after(() => openFiles({ "prod.txt": PLAN_TEXT, "network.json": alikePlan(0) }));
    expect(await page.locator("h2[data-risk=data-loss]").innerText()).toMatch(
      /prod.*aws_db_instance\.orders/,
    );
    expect(await alerts()).not.toContain("obstacle");
    await expect.poll(actions).toHaveLength(3);
  });

  test.each<[name: string, encode: (text: string) => Buffer]>([
    ["gzip", (text) => gzipSync(text)],
    ["UTF-8 with a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
    ["UTF-16BE", (text) => utf16(text).swap16()],
    ["gzipped UTF-16LE", (text) => gzipSync(utf16(text))],
  ])("documents, rules and plans can be %s", async (_name, encode) => {
    await shown.after(() => openFiles({ old: encode('{"a": "1"}'), new: encode('{"a": 1}') }));
    const { counts } = await shown.after(() =>
      openFiles({ rules: encode('"*":\n  a: integer\n') }, "#rule-files"),
    );
    expect(counts).toMatchObject({ real: 0, spurious: 1 });
    await openFiles({ plan: encode(PLAN_TEXT) });
    expect(await format()).toBe("terraform-text");
  });

  test("the size limit applies after decompression", async () => {
    const file = new File([gzipSync(" ".repeat(2 ** 20 + 1))], "big.gz");
    await expect(readSource(file, 2 ** 20)).rejects.toThrow(/big\.gz.*1 MiB/);
  });

  test("corrupt gzip is an error that names the file", async () => {
    await openFiles({ "plan.json.gz": gzipSync(terraformPlan()).subarray(0, 200) });
    expect(await page.locator(".failure").innerText()).toMatch(/plan\.json\.gz.*gzip/);
  });

  test("a binary plan shows the command that converts it", async () => {
    await openFiles({
      tfplan: Buffer.from(`PK\x03\x04${"\0".repeat(22)}\x06\0\0\0tfplan\xff\x9c`, "latin1"),
    });
    await page.getByRole("button", { name: "Copy terraform show -json" }).click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/^terraform show -json /);
    expect(await page.locator("#list, .verdict").count()).toBe(0);
  });
});

describe("slow work", () => {
  test.each(["classify", "read", "analyze", "batch", "select"])(
    "in %s shows progress, and can be canceled and retried",
    async (method) => {
      await shown.compare("1", "2");
      await shown.stall(method, async () => {
        await openFiles({ "plan.json": terraformPlan(30) }, "#old-file");
        if (method === "select") await page.locator(".resource > summary").first().click();
      });
      await page.getByRole("progressbar").waitFor();
      await button("Cancel").click();
      await page.getByRole("progressbar").waitFor({ state: "detached" });
      await shown.after(() => page.keyboard.press("Enter"));
      await page
        .locator(method === "select" ? ".resource .detail" : ".verdict, #list[aria-busy=false]")
        .waitFor();
      expect(await page.locator(".failure, .staleness").count()).toBe(0);
    },
  );
});

test("at 390 px, the toolbar takes one line and no plan example overflows", async () => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const { id } of EXAMPLES.filter(({ group }) => group === "Plans")) {
    await shown.after(() => shown.example(id));
    await inspector.openAll();
    await page.locator("details").evaluateAll((all: HTMLDetailsElement[]) => {
      for (const details of all) details.open = true;
    });
    expect(await page.evaluate(() => document.documentElement.scrollWidth), id).toBe(390);
    expect((await page.locator(".toolbar").boundingBox())?.height, id).toBeLessThan(60);
  }
});
