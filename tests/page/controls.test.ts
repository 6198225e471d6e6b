// The laws of the controls: each works when it is used first, gives the result of a fresh element, and can be
// undone. Trying a remedy changes no generated code.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Site } from "../support/browser/page.js";
import { seeded } from "../support/seeded.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;

const click = (name: string | RegExp) => page.getByRole("button", { name }).click();

const CONTROLS: Record<string, () => Promise<unknown>> = {
  "I removed them": () => click("I removed them"),
  "The service sets them": () => click("The service sets them"),
  Normalize: () => click(/^Normalize.*mode/),
  "a key's menu": () => shown.classify("lanes", "immutable"),
  "a named element's menu": () => shown.classify("env[0].value", "immutable"),
  "a menu inside a string": () => shown.classify("retry.limit", "immutable"),
  "the menu of a key that only Old has": async () => {
    await shown.openKey("uid");
    await shown.mutability("uid").selectOption("immutable");
  },
  "the remedy": () => click(/^Try /),
};

function documents(seed: number): object[] {
  const draw = seeded(seed);
  const [lanes, port, limit] = [draw(9), draw(9000), draw(9)];
  const side = (typed: (value: number) => unknown, edit: number) => ({
    lanes: typed(lanes),
    env: [
      { name: "PORT", value: typed(port) },
      { name: "LEVEL", value: "low" },
    ],
    retry: JSON.stringify({ limit: limit + edit }),
  });
  const [before, after] = draw(2) === 0 ? [String, Number] : [Number, String];
  return [
    { ...side(before, 0), mode: "tidal", uid: "u-1", note: "dredge" },
    { ...side(after, 1), mode: "TIDAL" },
  ];
}

async function pasteIntoFreshPage([old, now]: object[]) {
  await site.page();
  await shown.clear();
  await shown.field("old").focus();
  await shown.paste(JSON.stringify(old));
  await shown.field("new").focus();
  await shown.after(() => shown.paste(JSON.stringify(now)));
}

const inputs = () =>
  page
    .locator("why-replace")
    .evaluate((element) =>
      Object.fromEntries(
        ["old", "new", "rules", "type", "oldIs"].map((name) => [name, Reflect.get(element, name)]),
      ),
    );

/** An answer keeps the order of the rows, whereas a fresh element sorts them. */
const result = async () => ({
  verdict: await page.locator(".verdict :is(h2, .explanation)").allInnerTexts(),
  rows: (await shown.rows()).sort(),
});

test.each(Object.entries(CONTROLS).map(([name, use], seed) => ({ name, use, seed })))(
  "$name",
  async ({ use, seed }) => {
    await pasteIntoFreshPage(documents(seed));
    const before = { inputs: await inputs(), result: await result() };

    await shown.after(use);
    const after = { inputs: await inputs(), result: await result() };
    expect(after.result).not.toEqual(before.result);

    await shown.after(() => page.keyboard.press("ControlOrMeta+z"));
    expect({ inputs: await inputs(), result: await result() }).toEqual(before);

    await site.page();
    await shown.after(() => shown.set(after.inputs));
    expect(await result()).toEqual(after.result);
  },
);

/** The code, its forecast and the rule file. */
async function generated(): Promise<string[]> {
  const texts = [];
  for (const kind of ["package", "typescript", "python", "rules"]) {
    await shown.openExport(kind);
    texts.push(await shown.exportedText(), ...(await page.locator("#export .result").allInnerTexts()));
    await page.keyboard.press("Escape");
  }
  return texts;
}

test.each([0, 1])("trying a remedy changes no generated code, with seed %i", async (seed) => {
  const answer = () => shown.after(() => shown.mutability("lanes").selectOption("immutable"));
  const tryRemedy = () => shown.after(() => click(/^Try /));

  await pasteIntoFreshPage(documents(seed));
  const unanswered = await generated();
  await answer();
  const answered = await generated();
  await tryRemedy();
  expect(await generated()).toEqual(answered);

  await pasteIntoFreshPage(documents(seed));
  await tryRemedy();
  expect(await generated()).toEqual(unanswered);
  await shown.showOtherKeys();
  await answer();
  expect(await generated()).toEqual(answered);
});

test("an edit after a remedy does change the generated code", async () => {
  await site.page();
  await shown.compare('{"lanes": "3", "depth": 1}', '{"lanes": 3, "depth": 1}');
  await shown.after(() => click(/^Try /));
  await shown.after(() => shown.fill("new", '{"lanes": "3", "depth": "1"}'));

  await shown.openExport("rules");
  expect(Object.keys(JSON.parse(await shown.exportedText())["*"])).toEqual(["depth"]);
  await page.keyboard.press("Escape");
});

test("a menu parses the string that its path is in", async () => {
  await site.page();
  await shown.compare('{"retry": "{\\"limit\\": 1}"}', '{"retry": "{\\"limit\\": 2}"}');
  const { verdict } = await shown.after(() => shown.classify("retry.limit", "immutable"));
  expect(verdict.action).toBe("replace");
});

test("the example's rules do not decide typed documents", async () => {
  await site.page();
  await shown.after(() => shown.example("spurious"));
  await shown.fill("old", '{"name": "mill", "size": 1}');
  await shown.fill("new", '{"name": "kiln", "size": 1}');

  await expect.poll(() => shown.title()).toBe("1 changed value");
  expect(JSON.parse(await shown.rules())).toEqual({});
});

test("an answer does not scroll a page that only embeds the element", async () => {
  await site.page();
  await page.setViewportSize({ width: 390, height: 400 });
  await shown.set({ ownsPage: false });
  await shown.compare('{"lanes": "3"}', '{"lanes": 3}');
  await shown.mutability("lanes").focus();

  // The browser itself scrolls to keep an anchor, or if the page gets shorter.
  await page.evaluate(
    () => void Object.assign(document.body.style, { overflowAnchor: "none", minHeight: "3000px" }),
  );
  const position = await page.evaluate(() => scrollY);
  await shown.after(() => page.keyboard.press("I"));
  expect(await page.evaluate(() => scrollY)).toBe(position);
  await site.tab();
});

test("a menu matches a list by the name in its path", async () => {
  const side = (value: string) =>
    JSON.stringify({
      env: [
        { name: "PORT", value },
        { name: "LEVEL", value: "low" },
      ],
    });
  await site.page();
  await shown.compare(side("80"), side("81"));
  await shown.after(() => shown.classify("env[0].value", "immutable"));

  expect(JSON.parse(await shown.rules())).toEqual({
    "*": { env: "keyed(name)", 'env[name="PORT"].value': "immutable" },
  });
});

test("only Pulumi's own key has no menu", async () => {
  await site.page();
  await shown.compare(
    '{"__provider": "a", "dns__provider": "a"}',
    '{"__provider": "b", "dns__provider": "b"}',
  );

  expect(await shown.mutability("dns__provider").count()).toBe(1);
  expect(await shown.mutability("__provider").count()).toBe(0);
});
