// The result for two documents: the verdict, the controls in each row, and the fix.

import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { Site, violations } from "../browser/page.js";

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

const treatAsEqual = (path: string) => shown.row(path).getByRole("button", { name: "Treat as equal" });
const texts = (selector: string) => shown.page.locator(selector).allInnerTexts();
const rules = async (): Promise<unknown> => JSON.parse(await shown.rules());

/** The label of each row, by key. */
async function diagnoses(): Promise<Record<string, string | undefined>> {
  const labels = (await texts(".row .class")).map((label) => label.replace(/^\W+/, ""));
  return Object.fromEntries((await texts(".path")).map((path, at) => [path, labels[at]]));
}

async function pastePair(old: string, now: string) {
  await paste(old);
  await shown.page.getByText("Waiting for New.").waitFor();
  return shown.after(() => paste(now));
}

describe("the core job: two texts in, a normaliser out", () => {
  /** Each thing that a person does, in order. */
  const ACTIONS: readonly (readonly [says: string, act: () => Promise<unknown>])[] = [
    ["paste Old", () => paste(OLD)],
    ["paste New", () => shown.after(() => paste(NEW))],
    ["treat as equal", () => shown.after(() => treatAsEqual("cleanup_policy").click())],
    ["copy", () => button("Copy Python").click()],
  ];

  test("takes four actions, from the page as it opens", async () => {
    expect(ACTIONS.length).toBeLessThanOrEqual(4);
    for (const [says, act] of ACTIONS) {
      await act();
      if (says === "paste Old") await shown.page.getByText("Waiting for New.").waitFor();
    }
    await expect.poll(() => shown.page.locator(".toast").innerText()).toMatch(/^Copied: Python/);
    const code = await clipboard();
    expect(code).toContain("def changed(");
    for (const key of ["partitions", "retention_ms", "cleanup_policy"]) expect(code).toContain(`"${key}": `);
  });

  test.each([
    ["JSON", OLD, NEW],
    ["what Python prints", OLD.replaceAll('"', "'"), NEW.replaceAll('"', "'")],
  ])("after Clear, too, the second document goes to the field that is free: %s", async (_, old, now) => {
    await button("Clear").click();
    await paste(old);
    await shown.page.getByText("Waiting for New.").waitFor();
    await paste(now);
    await button("Add 2 rules").waitFor();
    const fields = [shown.field("old"), shown.field("new")];
    expect(await Promise.all(fields.map((field) => field.inputValue()))).toEqual([old, now]);
  });

  test("includes suggestions that have evidence, unless they are turned off", async () => {
    await shown.compare(OLD, NEW);
    const code = () => shown.page.locator("pre.preview").innerText();
    await expect.poll(code).toMatch(/partitions: asInteger/);
    await shown.page.getByRole("checkbox", { name: /suggestions/ }).uncheck();
    await expect.poll(code).not.toMatch(/asInteger/);
  });
});

test("both input boxes are within the first screen of a phone", async () => {
  const viewport = { width: 390, height: 664 };
  const context = await site.context({ viewport });
  const phone = await site.page(context);
  await phone.page.locator("pre.preview").waitFor();
  expect(await phone.page.evaluate(() => scrollY)).toBe(0);
  for (const side of ["old", "new"] as const) {
    expect(await phone.field(side).isVisible(), side).toBe(true);
    const box = await phone.field(side).evaluate((field) => field.getBoundingClientRect().toJSON());
    expect(box.bottom, side).toBeLessThanOrEqual(viewport.height);
    expect(box.right, side).toBeLessThanOrEqual(viewport.width);
  }
  expect(phone.faults).toEqual([]);
  await context.close();
});

describe("pasting a pair shows every differing key without a click", () => {
  const fixture = (name: string) =>
    readFileSync(new URL(`../browser/pairs/${name}`, import.meta.url), "utf8");
  const LOSSLESS = "Type mismatch";
  const LOSSY = "Type mismatch, may change the value";
  const CHANGED = "Type mismatch, value changed";
  const NOTATION = "Same value, different notation";

  test.each<[name: string, action: string, labels: Record<string, string>]>([
    [
      "1rds",
      "update",
      { port: LOSSLESS, multi_az: LOSSLESS, allocated_storage: LOSSLESS, engine_version: LOSSY },
    ],
    [
      "2azure",
      "update",
      {
        id: "Removed",
        location: "Possibly another name",
        zones: "Type mismatch, order differs",
        https_only: "Likely type mismatch",
        tags: "Empty values differ",
        subnet_id: "Likely equivalent",
      },
    ],
    ["3float", "no-op", { num_workers: NOTATION, "autoscale.min": NOTATION }],
    [
      "4removed",
      "update",
      {
        id: "Removed",
        arn: "Removed",
        port: LOSSLESS,
        deletion_protection: "Removed",
        kms_key_id: "Removed",
      },
    ],
    [
      "5mix",
      "update",
      {
        account: CHANGED,
        enabled: LOSSY,
        ports: CHANGED,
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
  test.each<[name: string, old: string, now: string, actions: string[], offers: string[]]>([
    [
      "type mismatches and letter case",
      '{"n": "6", "m": "7", "p": "delete"}',
      '{"n": 6, "m": 7, "p": "DELETE"}',
      ["update", "update"],
      ["Add 2 rules"],
    ],
    ["a type mismatch", '{"n": "6"}', '{"n": 6}', ["update", "no-op"], ["Add 1 rule"]],
    [
      "a type mismatch and a change",
      '{"n": "6", "size": "small"}',
      '{"n": 6, "size": "large"}',
      ["update", "update"],
      ["Add 1 rule"],
    ],
    ["a lossy type mismatch", '{"v": "15.10"}', '{"v": 15.1}', ["update"], []],
    ["a change", '{"size": 1}', '{"size": 2}', ["update"], []],
    ["an unknown value", '{"a": 1}', '{"a": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"}', ["update"], []],
  ])("for %s", async (_, old, now, actions, offers) => {
    await shown.compare(old, now);
    expect(await shown.actions()).toEqual(actions);
    expect(await texts(".remedy .accept")).toEqual(offers);
    expect(await shown.verdictText()).toMatchSnapshot();
  });

  test("links a key that forces a replacement to its row", async () => {
    await shown.after(() => shown.example("type-mismatch"));
    await button("partitions").click();
    await expect.poll(() => texts("tr:focus .path")).toEqual(["partitions"]);
  });
});

describe("a list row", () => {
  test("shows both values of a short list and opens its positions", async () => {
    await shown.compare('{"a": [1, 2]}', '{"a": [2, 1]}');
    expect(await texts(".value")).toEqual(["[1, 2]", "[2, 1]"]);
    await button("Show 2 positions in a").click();
    await expect.poll(() => texts(".path")).toEqual(["a", "a[0]", "a[1]"]);
  });

  test("is summarized if only the new list is long", async () => {
    await shown.compare('{"a": ["x", "y", "z"]}', JSON.stringify({ a: ["w".repeat(100), "z", "x", "y"] }));
    expect(await shown.row("a").locator("td[data-label=Differences]").count()).toBe(1);
  });
});

describe("the Immutable? checkbox", () => {
  test("switches between update and replace from the keyboard, and can be undone", async () => {
    await shown.compare('{"n": "6"}', '{"n": 6}');
    const state = async () => [await shown.immutable("n").isChecked(), await shown.actions()];
    expect(await state()).toEqual([false, ["update", "no-op"]]);
    await shown.after(() => shown.immutable("n").press("Space"));
    expect(await state()).toEqual([true, ["replace", "no-op"]]);
    expect(await rules()).toEqual({ "*": { n: "immutable" } });
    await shown.after(() => shown.page.keyboard.press("Space"));
    expect(await state()).toEqual([false, ["update", "no-op"]]);
    await shown.after(() => shown.page.keyboard.press("Control+z"));
    expect(await state()).toEqual([true, ["replace", "no-op"]]);
  });

  test.each(["a", "a.*"])("overrides a rule inherited from %s", async (path) => {
    await shown.compare(
      '{"a": {"b": 1}}',
      '{"a": {"b": 2}}',
      JSON.stringify({ "*": { [path]: "immutable" } }),
    );
    expect(await shown.immutable("a.b").isChecked()).toBe(true);
    const { verdict } = await shown.after(() => shown.immutable("a.b").click());
    expect([verdict.action, await shown.immutable("a.b").isChecked()]).toEqual(["update", false]);
  });

  test("names another cost rule, and the row is flagged if that rule forces a replacement", async () => {
    await shown.compare('{"n": 6}', '{"n": 3}', '{"*": {"n": "increase-only"}}');
    expect(await shown.immutable("n").isChecked()).toBe(false);
    expect(await texts(".immutable")).toEqual(["increase-only"]);
    expect(await shown.row("n").locator(".flag").count()).toBe(1);
  });
});

describe("Treat as equal", () => {
  test("adds the rule for one key, keeps the focus in its row, and can be undone", async () => {
    await shown.compare('{"p": "delete", "q": "on"}', '{"p": "DELETE", "q": "ON"}');
    await shown.after(() => treatAsEqual("p").press("Enter"));
    expect(await rules()).toEqual({ "*": { p: "case-insensitive" } });
    expect(await diagnoses()).toEqual({ p: "Equivalent", q: "Letter case differs" });
    await expect.poll(() => texts("tr:focus .path")).toEqual(["p"]);
    await shown.after(() => shown.page.keyboard.press("Control+z"));
    expect([await rules(), await treatAsEqual("p").count()]).toEqual([{}, 1]);
  });

  test("is not offered for a real change or a lossless type mismatch", async () => {
    await shown.compare('{"a": 1, "n": "6"}', '{"a": 2, "n": 6}');
    expect([await treatAsEqual("a").count(), await treatAsEqual("n").count()]).toEqual([0, 0]);
  });
});

describe("the Fix buttons", () => {
  test.each([
    ["TypeScript", "partitions: asInteger"],
    ["Python", '"partitions": integer'],
    ["Rules", '"partitions": "integer"'],
  ])("Copy %s includes only suggestions that have evidence", async (name, expected) => {
    await shown.compare(OLD, NEW);
    // The checkbox applies only to the export panel.
    await shown.page.getByRole("checkbox", { name: /suggestions/ }).uncheck();
    await button(`Copy ${name}`).click();
    await expect.poll(clipboard).toContain(expected);
    expect(await clipboard()).not.toMatch(/case.?insensitive/i);
    expect(await rules()).toEqual({});
  });

  test("Add rules accepts only those with evidence, moves no row, and is one undo step", async () => {
    const before = '{"*": {"p": "immutable", "n": "immutable"}}';
    await shown.compare('{"n": "6", "m": "7", "p": "delete"}', '{"n": 6, "m": 7, "p": "DELETE"}', before);
    const paths = await texts(".path");
    const { verdict } = await shown.after(() => button("Add 2 rules").click());
    expect(verdict.replaces).toEqual(["p"]);
    expect(await rules()).toEqual({ "*": { p: "immutable", n: ["immutable", "integer"], m: "integer" } });
    expect(await texts(".path")).toEqual(paths);
    expect(await shown.page.locator(".verdict:focus").count()).toBe(1);
    await shown.after(() => button("Undo rule change").click());
    expect(await shown.rules()).toBe(before);
  });

  test("Add rules includes rows beyond the first page", async () => {
    const side = (value: (at: number) => unknown) =>
      JSON.stringify(Object.fromEntries(Array.from({ length: 700 }, (_, at) => [`k${at}`, value(at)])));
    await shown.compare(side(String), side(Number));
    const { verdict, counts } = await shown.after(() => button("Add 700 rules").click());
    expect([verdict.action, counts.spurious]).toEqual(["no-op", 700]);
  });
});

test("keys only in Old count as removed, and stay listed in state mode", async () => {
  const mode = shown.page.locator("#oldIs");
  const computed = () => texts(".unlisted li code:visible");
  const asInputs = await pastePair(OLD, NEW);
  expect(await mode.inputValue()).toBe("inputs");
  expect(asInputs.counts).toMatchObject({ unmanaged: 0, real: 4 });
  expect(await diagnoses()).toMatchObject({ bootstrap_url: "Removed" });
  const asState = await shown.after(() => mode.selectOption("state"));
  expect(asState.counts).toMatchObject({ unmanaged: 1, real: 3 });
  await expect.poll(computed).toEqual(["bootstrap_url"]);
  await shown.after(() => shown.field("new").fill(NEW.replace('"name": "orders",', "")));
  await expect.poll(computed).toEqual(["name", "bootstrap_url"]);
});

describe("what else somebody knows", () => {
  const field = (name: string) => shown.page.getByRole("textbox", { name });

  test("is folded, decides with the documents, and goes with a link", async () => {
    await shown.compare('{"a": 1, "b": 1}', '{"a": 2, "b": 2}');
    expect(await field("Live state").isVisible()).toBe(false);
    await shown.page.locator(".options > summary").click();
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
    await button("Share…").click();
    await shown.page.getByRole("radio", { name: "Full input" }).check();
    const link = await shown.page.locator("#share .link-line input").inputValue();
    await shown.page.keyboard.press("Escape");
    await button("Clear").click();
    await shown.after(() => shown.page.evaluate((hash) => location.assign(hash), new URL(link).hash));
    expect((await shown.actions()).at(-1)).toBe("no-op");
  });

  test("says what is wrong where it was written", async () => {
    await shown.compare('{"a": 1}', '{"a": 2}');
    await shown.page.locator(".options > summary").click();
    await field("Live state").fill("{oops");
    const problem = shown.page.locator(".options .problem");
    await problem.waitFor();
    expect(await problem.innerText()).toMatch(/^Line 1, column 2: /);
    expect(await shown.page.locator(".notes").count()).toBe(0);
    await shown.after(() => field("Live state").fill(""));
    expect(await problem.count()).toBe(0);
  });
});
