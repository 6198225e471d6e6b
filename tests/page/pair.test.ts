// The result for two documents: the verdict, the controls in each row, and the fix.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const OLD = `{
  "name": "orders", "partitions": "6", "retention_ms": "604800000",
  "cleanup_policy": "delete", "bootstrap_url": "b1.example.com"
}`;
const NEW = `{ "name": "orders", "partitions": 6, "retention_ms": 604800000, "cleanup_policy": "DELETE" }`;

const clipboard = () => shown.page.evaluate(() => navigator.clipboard.readText());

const paste = (text: string) => shown.paste(text);

const button = (name: string) => shown.page.getByRole("button", { name, exact: true });

const normalize = (path: string) => shown.row(path).getByRole("button", { name: "Normalize" });
const texts = (selector: string) => shown.page.locator(selector).allInnerTexts();
const rules = async (): Promise<unknown> => JSON.parse(await shown.rules());

/** The label of each row, by key. */
async function diagnoses(): Promise<Record<string, string | undefined>> {
  const labels = await texts(".row .class");
  return Object.fromEntries((await texts(".path")).map((path, at) => [path, labels[at]]));
}

async function pastePair(old: string, now: string) {
  await paste(old);
  await shown.page.getByText("Waiting for New.").waitFor();
  return shown.after(() => paste(now));
}

describe("the core job", () => {
  test("the topic example reaches a spurious replacement with three answers", async () => {
    const context = await site.context();
    const first = await site.page(context);
    const { page } = first;
    await first.after(() => first.example("unanswered"));
    expect(await first.actions()).toEqual(["update"]);
    await first.after(() => first.classify("cleanup_policy", "immutable"));
    await first.after(() => page.getByRole("button", { name: "Normalize" }).click());
    await first.after(() => page.getByRole("button", { name: "The service sets them" }).click());
    expect(await first.title()).toBe("Spurious replacement");
    expect(await first.actions()).toEqual(["replace", "no-op"]);
    expect(JSON.parse(await first.rules())).toEqual({
      "*": {
        cleanup_policy: ["immutable", "case-insensitive"],
        bootstrap_url: "computed",
        created_at: "computed",
      },
    });
    expect(first.faults).toEqual([]);
    await context.close();
  });

  test("two pastes and an answer lead to a diff() in Python", async () => {
    await pastePair(OLD, NEW);
    await shown.after(() => normalize("cleanup_policy").click());
    await button("Generate diff()").click();
    await shown.page.getByRole("tab", { name: "Python" }).click();
    await button("Copy").click();
    await expect.poll(clipboard).toMatch(/^#.*def /s);
    for (const key of ["partitions", "retention_ms", "cleanup_policy"])
      expect(await clipboard()).toContain(`"${key}": `);
  });

  test.each([
    ["JSON", OLD, NEW],
    ["what Python prints", OLD.replaceAll('"', "'"), NEW.replaceAll('"', "'")],
  ])("after Clear, the second document goes to the free editor: %s", async (_, old, now) => {
    await button("Clear").click();
    await pastePair(old, now);
    expect([await shown.text("old"), await shown.text("new")]).toEqual([old, now]);
  });
});

describe("the resource type", () => {
  const DATABASE = [
    '{"storage_encrypted": false, "port": 1}',
    '{"storage_encrypted": true, "port": 1}',
  ] as const;
  const field = () => shown.page.getByRole("combobox", { name: "Resource type" });
  const outcomes = () => texts(".verdict h2");

  test("an aws_db_instance pair reaches REPLACE by choosing its type", async () => {
    await shown.compare(...DATABASE);
    expect(await outcomes()).toEqual(["1 changed value"]);
    await shown.after(() => field().fill("aws db_inst"));
    const option = shown.page.getByRole("option", { name: "aws_db_instance", exact: true });
    await option.waitFor();
    expect(await violations(shown)).toEqual([]);
    const { verdict } = await shown.after(() => option.click());
    expect([verdict.replaces, await outcomes()]).toEqual([["storage_encrypted"], ["Replacement"]]);
    expect(await texts(".mutability")).toEqual([]);
    await shown.open("storage_encrypted");
    const overruled = await shown.after(() => shown.classify("storage_encrypted", "mutable"));
    expect([overruled.verdict.action, await rules()]).toEqual([
      "update",
      { aws_db_instance: { storage_encrypted: "mutable" } },
    ]);
  });

  test("still replaces a set that only the user's rule makes equal, and the row undoes that rule", async () => {
    const rule = '{"aws_instance": {"security_groups[*]": "case-insensitive"}}';
    await shown.compare('{"security_groups": ["Web", "db"]}', '{"security_groups": ["web", "db"]}', rule);
    await shown.after(() => field().fill("aws_instanc"));
    await shown.after(() => shown.page.getByRole("option", { name: "aws_instance", exact: true }).click());
    expect(await shown.title()).toMatch(/replacement/i);

    await shown.after(() => button("Undo the rule for security_groups[*]").click());
    expect(await shown.rules()).not.toContain("case-insensitive");
  });

  test("is chosen with the keyboard, and Escape closes the list", async () => {
    await shown.compare(...DATABASE);
    await field().fill("aws_db_inst");
    await shown.page.getByRole("option").first().waitFor();
    await field().press("Escape");
    await expect.poll(() => field().getAttribute("aria-expanded")).toBe("false");
    await field().press("ArrowDown");
    await field().press("Enter");
    await expect.poll(outcomes).toEqual(["Replacement"]);
    expect(await field().inputValue()).toBe("aws_db_instance");
  });

  test("that was chosen first stays when the example is pasted over", async () => {
    await shown.after(() => field().fill("aws_db_instance"));
    await shown.page.locator("h1").click();
    expect((await pastePair(...DATABASE)).verdict.action).toBe("replace");
  });

  test("that the documents state gets its facts before the first verdict, unless they are off", async () => {
    const context = await site.context();
    const fresh = await site.page(context);
    const manifest = (app: string) =>
      JSON.stringify({
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "a" },
        spec: { selector: { matchLabels: { app } } },
      });
    expect((await fresh.compare(manifest("a"), manifest("b"))).verdict.action).toBe("replace");
    await fresh.openOptions();
    expect((await fresh.after(() => fresh.page.locator("#facts").uncheck())).verdict.action).toBe("update");
    await context.close();
  });
});

describe("the editors", () => {
  const lines = (...members: string[]) => `{\r\n${members.join(",\r\n")}\r\n}`;
  const PAIR = [
    lines('"n": "6"', '"same": 1', '"size": 1', '"gone": [\r\n1\r\n]'),
    lines('"size": 2', '"same": 1', '"n": 6'),
  ] as const;
  const focusedRow = () => texts("tr:focus .path");

  test("mark the lines of each difference in the color of its effect, despite CRLF", async () => {
    await shown.compare(...PAIR);
    await expect
      .poll(() => shown.marks("old"))
      .toEqual(['calm: "n": "6",', 'change: "size": 1,', 'change: "gone": [', "change: 1", "change: ]"]);
    expect(await shown.marks("new")).toEqual(['change: "size": 2,', 'calm: "n": 6']);
    await shown.after(() => button("The service sets it").click());
    expect(await shown.marks("old", ".ignored")).toHaveLength(3);
  });

  test("mark each kind of difference with its own symbol, and a forcing row says so", async () => {
    const old = lines('"same": 1', '"type": "1"', '"value": 1', '"case": "a"', '"ignored": 1');
    const now = lines('"same": 1', '"type": 1', '"value": 2', '"case": "A"', '"ignored": 2');
    await shown.compare(old, now, '{"*": {"value": "immutable", "ignored": "ignore"}}');
    const symbols = () =>
      shown.page
        .locator("[data-side=new] .cm-lineNumbers .cm-gutterElement:visible")
        .evaluateAll((all) => all.map((each) => JSON.parse(getComputedStyle(each, "::after").content)));
    await expect.poll(symbols).toEqual(["", "", "≈", "≠", "?", "○", ""]);
    expect(await shown.page.locator("tbody.row.destroy .path").allInnerTexts()).toEqual(["value"]);
    await shown.fill("new", "{");
    await expect.poll(symbols).toEqual(["!"]);
  });

  test("mark YAML", async () => {
    await shown.compare('a: 1\nport: "80" # web\n', "a: 1\nport: 80\n");
    await expect.poll(() => shown.marks("old")).toEqual(['calm: port: "80" # web']);
  });

  test("link a row to its lines, and a line to its row", async () => {
    await shown.compare(...PAIR);
    await shown.row("size").locator("tr").first().focus();
    await expect.poll(() => shown.marks("old", ".linked")).toEqual(['change: "size": 1,']);
    await shown.row("n").locator(".key").click();
    await expect.poll(() => shown.marks("new", ".linked")).toEqual(['calm: "n": 6']);
    expect(await shown.attributes("tbody.linked", "data-path")).toEqual(["n"]);
    await shown.page.keyboard.press("Alt+Enter");
    await expect.poll(focusedRow).toEqual(["n"]);
    await shown.page.locator("[data-side=old] .cm-gutterElement", { hasText: /^6$/ }).click();
    await expect.poll(focusedRow).toEqual(["gone"]);
  });

  test("mark the values in minified JSON, and format it without changing a number", async () => {
    const side = (n: string) =>
      `{"id":9007199254740993,"f":1.50,"s":"a, {b}: \\"c\\"","e":{},"pad":"${"x".repeat(40)}","n":${n}}`;
    await shown.compare(side('"6"'), side("6"));
    await expect.poll(() => shown.marks("old")).toEqual(['calm: "n":"6"']);
    await shown.after(() => button("Format").first().click());
    expect((await shown.text("old")).split("\n").slice(0, 5)).toEqual([
      "{",
      '  "id": 9007199254740993,',
      '  "f": 1.50,',
      '  "s": "a, {b}: \\"c\\"",',
      '  "e": {},',
    ]);
    expect(await shown.marks("old")).toEqual(['calm: "n": "6"']);
  });
});

describe("the layout", () => {
  test("on a phone, the editors and the verdict start on the first screen, and the table follows", async () => {
    const context = await site.context({ viewport: { width: 390, height: 664 } });
    const phone = await site.page(context);
    await phone.field("new").waitFor();
    const top = async (selector: string) => (await phone.page.locator(selector).first().boundingBox())?.y;
    expect(await top(".verdict h2")).toBeLessThan(600);
    expect(await top("tbody.row")).toBeLessThan(850);
    expect(phone.faults).toEqual([]);
    await context.close();
  });

  test("the first Tab stop goes to the verdict", async () => {
    const context = await site.context();
    const { page } = await site.page(context);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expect.poll(() => page.locator(".verdict:focus").isVisible()).toBe(true);
    await context.close();
  });

  test("the Plan tab's field has a row for each line of its placeholder", async () => {
    await button("Plan").click();
    const field = shown.page.locator("#plan-field");
    const lines = (await field.getAttribute("placeholder"))?.split("\n");
    expect(Number(await field.getAttribute("rows"))).toBe(lines?.length);
  });

  test("the Plan tab offers plan examples, and each tab keeps its input", async () => {
    await shown.compare(OLD, NEW);
    await button("Plan").click();
    await shown.page.locator(".empty [data-example=terraform-text]").waitFor();
    await shown.page.locator("#plan-field").focus();
    await paste(terraformPlan());
    await shown.page.locator("#list").waitFor();
    await shown.after(() => button("Old and new").click());
    expect(await shown.text("new")).toBe(NEW);
    await button("Plan").click();
    await shown.page.locator("#list").waitFor();
  });

  test.each([
    ["Undo", () => button("Undo").click()],
    ["Ctrl+Z", () => shown.page.keyboard.press("ControlOrMeta+z")],
  ])("%s restores the input after Clear", async (_, undo) => {
    await shown.compare(OLD, NEW, '{"*": {"name": "immutable"}}');
    await button("Clear").click();
    await shown.page.locator("#old-field:focus .cm-placeholder").waitFor();
    await shown.after(undo);
    expect([await shown.text("old"), await shown.text("new"), await rules()]).toEqual([
      OLD,
      NEW,
      { "*": { name: "immutable" } },
    ]);
  });
});

describe("pasting a pair shows every differing key without a click", () => {
  const fixture = (name: string) =>
    readFileSync(new URL(`../support/browser/pairs/${name}`, import.meta.url), "utf8");
  const LOSSLESS = "Type mismatch";
  const LOSSY = "Type mismatch, may change the value";
  const CHANGED = "Type mismatch, value changed";
  const NOTATION = "Same value, different notation";

  test.each<[name: string, action: string, labels: Record<string, string>]>([
    [
      "rds-type-mismatches",
      "update",
      { port: LOSSLESS, multi_az: LOSSLESS, allocated_storage: LOSSLESS, engine_version: LOSSY },
    ],
    [
      "azure-equivalent-values",
      "update",
      {
        location: "Possibly another name",
        zones: "Order differs",
        "zones[0]": "Type mismatch",
        "zones[1]": "Type mismatch",
        "zones[2]": "Type mismatch",
        https_only: "Likely type mismatch",
        tags: "Empty values differ",
        subnet_id: "Likely equivalent",
      },
    ],
    ["float-notation", "no-op", { num_workers: NOTATION, "autoscale.min": NOTATION }],
    ["removed-keys", "update", { port: LOSSLESS }],
    [
      "lossy-and-lossless-types",
      "update",
      {
        account: CHANGED,
        enabled: LOSSY,
        ports: LOSSY,
        mode: CHANGED,
        max_tokens: LOSSLESS,
        partition_key: LOSSLESS,
        token_ttl: LOSSLESS,
        password_length: LOSSLESS,
      },
    ],
  ])("%s", async (name, action, labels) => {
    await pastePair(fixture(`${name}.old`), fixture(`${name}.new`));
    expect(await diagnoses()).toEqual(labels);
    expect(await shown.page.locator(".row:visible").count()).toBe(Object.keys(labels).length);
    expect(await texts(".value")).not.toContain("••••");
    expect(await shown.page.locator(".verdict").count()).toBe(1);
    // Normalizing must not turn any of these updates into a no-op.
    expect(new Set(await shown.actions())).toEqual(new Set([action]));
    expect([...(await shown.verdictText()), ...(await shown.rows())]).toMatchSnapshot();
  });
});

describe("the verdict", () => {
  test("links a key that forces a replacement to its row", async () => {
    await shown.compare('{"partitions": 1}', '{"partitions": 2}', '{"*": {"partitions": "immutable"}}');
    await shown.page.locator(".replaces").click();
    await expect.poll(() => texts("tr:focus .path")).toEqual(["partitions"]);
  });
});

describe("a list row", () => {
  test("shows both values of a short list", async () => {
    await shown.compare('{"a": [1, 2]}', '{"a": [2, 1]}');
    expect(await shown.rows()).toEqual(["a | [1, 2] | [2, 1] | Order differs"]);
  });

  test("is summarized if only the new list is long", async () => {
    await shown.compare('{"a": ["x", "y", "z"]}', JSON.stringify({ a: ["w".repeat(100), "z", "x", "y"] }));
    expect(await shown.row("a").locator("td[data-label=Differences]").count()).toBe(1);
  });
});

describe("the Mutability select", () => {
  test("switches between update and replace from the keyboard, and can be undone", async () => {
    await shown.compare('{"n": "6"}', '{"n": 6}');
    await shown.showOtherKeys();
    const state = async () => [
      (await shown.mutability("n").inputValue()) === "immutable",
      await shown.actions(),
    ];
    expect(await state()).toEqual([false, ["update", "no-op"]]);
    await shown.after(() => shown.mutability("n").press("ArrowDown"));
    expect(await state()).toEqual([true, ["replace", "no-op"]]);
    expect(await rules()).toEqual({ "*": { n: "immutable" } });
    await shown.after(() => shown.page.keyboard.press("ArrowUp"));
    expect(await state()).toEqual([false, ["update", "no-op"]]);
    await shown.after(() => shown.page.keyboard.press("ControlOrMeta+z"));
    expect(await state()).toEqual([true, ["replace", "no-op"]]);
  });

  test.each(["a", "a.*"])("overrides a rule inherited from %s", async (path) => {
    await shown.compare(
      '{"a": {"b": 1}, "n": 1}',
      '{"a": {"b": 2}, "n": 1}',
      JSON.stringify({ "*": { [path]: "immutable" } }),
    );
    expect(await texts(".row .mutability option:checked")).toEqual([
      path === "a" ? "Immutable (inherited)" : "Replaces (inherited)",
    ]);
    const { verdict } = await shown.after(() => shown.classify("a.b", "mutable"));
    expect(verdict.action).toBe("update");
  });

  test("names another cost rule, and the row is flagged if that rule forces a replacement", async () => {
    await shown.compare('{"n": 6}', '{"n": 3}', '{"*": {"n": "increase-only"}}');
    expect(await shown.mutability("n").inputValue()).toBe("increase-only");
    expect(await shown.row("n").locator(".effect").innerText()).toBe("Forces replacement");
  });
});

describe("Normalize", () => {
  test("adds the rule for one key, keeps the focus in its row, and can be undone", async () => {
    await shown.compare('{"p": "delete", "q": "on"}', '{"p": "DELETE", "q": "ON"}');
    await shown.after(() => normalize("p").press("Enter"));
    expect(await rules()).toEqual({ "*": { p: "case-insensitive" } });
    expect(await diagnoses()).toEqual({ p: "Equivalent", q: "Letter case differs" });
    await expect.poll(() => texts("tr:focus .path")).toEqual(["p"]);
    await shown.after(() => shown.page.keyboard.press("ControlOrMeta+z"));
    expect([await rules(), await normalize("p").count()]).toEqual([{}, 1]);
    await shown.after(() => normalize("p").click());
    await shown.after(() => button("Undo the rule for p").click());
    expect(await diagnoses()).toMatchObject({ p: "Letter case differs" });
  });

  test("is not offered for a real change or a lossless type mismatch", async () => {
    await shown.compare('{"a": 1, "n": "6"}', '{"a": 2, "n": 6}');
    expect([await normalize("a").count(), await normalize("n").count()]).toEqual([0, 0]);
  });
});

test.each([
  ["typescript", "partitions: { form: asInteger }"],
  ["python", '"partitions": {"form": as_integer}'],
  ["package", 'partitions: "integer"'],
  ["rules", '"partitions": "integer"'],
])("the %s export includes only suggestions that have evidence", async (kind, expected) => {
  await shown.compare(OLD, NEW);
  await shown.openExport(kind);
  await button("Copy").click();
  await expect.poll(clipboard).toContain(expected);
  expect(await clipboard()).not.toMatch(/case.?insensitive/i);
  expect(await rules()).toEqual({});
});

describe("keys that only Old has", () => {
  const compare = (old: string, now: string, rules = "{}") => shown.compare(old, now, rules, null);
  const pressed = () => texts(".question [aria-pressed=true]");

  const listed = () => shown.attributes("[data-open-key]", "data-open-key");

  test("get one question, whose answer also covers nested keys", async () => {
    await compare('{"id": "x", "a": [{"b": 1, "c": {}}], "n": 1}', '{"a": [{"b": 1}], "n": 2}');
    expect([await texts(".path"), await listed(), await pressed()]).toEqual([["n"], ["id", "a[*].c"], []]);
    expect(await violations(shown)).toEqual([]);

    const { counts } = await shown.after(() => button("The service sets them").press("Enter"));
    expect(counts.real).toBe(1);
    expect(await rules()).toEqual({ "*": { id: "computed", "a[*].c": ["optional", "computed"] } });
    await expect.poll(() => texts(".question :focus")).toEqual(["The service sets them"]);

    expect((await shown.after(() => button("I removed them").click())).counts.real).toBe(3);
    await expect.poll(() => shown.attributes("tbody.row", "data-path")).toContain("a[0].c");
  });

  test("can be answered one by one, with the rest removed", async () => {
    await compare('{"id": "x", "note": "y", "n": 1}', '{"n": 1}');
    const ifOmitted = await shown.openKey("id");
    await shown.after(() => ifOmitted.selectOption("computed"));
    await shown.after(() => button("I removed the rest").click());

    await expect.poll(() => shown.rows()).toEqual(['note | "y" | not set | Removed']);
    expect(await rules()).toEqual({ "*": { id: "computed" } });
  });

  test("are set by the service if Old is state, and get rules once one is not", async () => {
    await compare('{"id": "x", "note": "y", "n": 1}', '{"n": 1}');
    await shown.after(() => shown.set({ oldIs: "state" }));
    expect(await pressed()).toEqual(["The service sets them"]);

    const ifOmitted = await shown.openKey("note");
    await ifOmitted.selectOption("");
    await expect.poll(rules).toEqual({ "*": { id: "computed" } });
    await expect.poll(() => ifOmitted.inputValue()).toBe("");
  });

  test("stay redacted when they are computed", async () => {
    await compare(
      '{"pin": "correct horse", "password": "battery staple"}',
      "{}",
      '{"*": {"pin": ["secret", "computed"]}}',
    );
    await shown.after(() => button("The service sets it").click());
    expect(await shown.page.locator(".pair").innerHTML()).not.toMatch(/horse|staple/);
  });

  test("leave their object a row, whose unchanged members can be classified", async () => {
    await compare(
      '{"n": 1, "plan": {"interval": "month", "meter": "none"}}',
      '{"n": 1, "plan": {"interval": "month"}}',
    );
    await shown.showOtherKeys();
    await shown.page.getByRole("button", { name: "1 key unchanged in plan" }).click();
    await shown.after(() => shown.mutability("plan.interval").selectOption("immutable"));

    expect(await rules()).toEqual({ "*": { "plan.interval": "immutable" } });
    expect(await listed()).toEqual(["plan.meter"]);
  });

  test("have a counterpart in New, which can be marked as never returned", async () => {
    await compare('{"n": 1}', '{"n": 1, "team": 7}');
    await shown.open("team");
    const marked = await shown.after(() => button("Never returned? team").click());
    const undone = await shown.after(() => button("Undo the rule for team").click());
    expect([marked.verdict.action, undone.verdict.action]).toEqual(["no-op", "update"]);
  });

  test("have a counterpart in New, whose closed row has that offer if it forces replacement", async () => {
    await compare('{"n": 1}', '{"n": 1, "team": 7}');
    await shown.after(() => shown.mutability("team").selectOption("immutable"));
    const marked = await shown.after(() => button("Never returned? team").click());
    expect(marked.verdict.action).toBe("no-op");
  });

  test("are all answered, even beyond the first page", async () => {
    await compare(
      JSON.stringify(Object.fromEntries(Array.from({ length: 700 }, (_, at) => [`k${at}`, at]))),
      "{}",
    );
    expect((await shown.after(() => button("The service sets them").click())).verdict.action).toBe("no-op");
    expect((await shown.after(() => button("I removed them").click())).counts.real).toBe(700);
  });
});

describe("advanced options", () => {
  const field = (name: string) => shown.page.getByRole("textbox", { name });

  test("are collapsed, affect the verdict, and are included in links", async () => {
    await shown.compare('{"a": 1, "b": 1}', '{"a": 2, "b": 2}');
    expect(await field("Live state").isVisible()).toBe(false);
    await shown.openOptions();
    const remote = await shown.after(() => field("Live state").fill('{"a": 2, "b": 1}'));
    expect(remote.counts).toMatchObject({ spurious: 1, real: 1 });
    expect(await shown.page.locator("thead").innerText()).toMatch(/Live/);
    await field("Ignored changes").fill("b");
    await shown.after(() => field("Ignored changes").press("Tab"));
    expect((await shown.actions()).at(-1)).toBe("no-op");
    await field("Provider Diff response").fill('{"changes": true, "replaces": ["a"]}');
    await shown.page.locator(".notes li").first().waitFor();
    expect(await violations(shown)).toEqual([]);
    await shown.page.keyboard.press("Escape");
    await button("Share").click();
    await shown.page.getByRole("radio", { name: "Full input" }).check();
    const link = await shown.page.locator("#share .link-line input").inputValue();
    await shown.page.keyboard.press("Escape");
    await button("Clear").click();
    await shown.after(() => shown.page.evaluate((hash) => location.assign(hash), new URL(link).hash));
    expect((await shown.actions()).at(-1)).toBe("no-op");
  });

  test("show errors beside their field", async () => {
    await shown.compare('{"a": 1}', '{"a": 2}');
    await shown.openOptions();
    await field("Live state").fill("{oops");
    const problem = shown.page.locator(".options .problem");
    await problem.waitFor();
    expect(await problem.innerText()).toMatch(/^Line 1, column 2: /);
    expect(await shown.page.locator(".notes").count()).toBe(0);
    await shown.after(() => field("Live state").fill(""));
    expect(await problem.count()).toBe(0);
  });
});
