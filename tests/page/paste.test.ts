// Pastes: their destination, and the input that they replace.
/** @module-tag browser */

import { readdirSync, readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { inputsOfExample } from "../../www/src/input/pasted-sides.js";
import { Site, violations } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const texts = async () => [await shown.text("old"), await shown.text("new")];
const clear = () => shown.clear();

/** Puts the caret behind the first line of a field. */
async function clickInto(name: "old" | "new" | "rules") {
  await shown.field(name).focus();
  await shown.page.keyboard.press("ControlOrMeta+Home");
  await shown.page.keyboard.press("End");
}

describe("an event on the placeholder of an empty editor", () => {
  const placeholder = (side: "old" | "new") => shown.field(side).locator(".cm-placeholder");

  /** Returns whether the paste detached its target. Only some browsers choose this target for a real paste. */
  const pasteOnPlaceholder = (side: "old" | "new", text: string) =>
    placeholder(side).evaluate((target, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      const init = { clipboardData, bubbles: true, composed: true, cancelable: true };
      target.dispatchEvent(new ClipboardEvent("paste", init));
      return !target.isConnected;
    }, text);

  beforeEach(clear);

  test("a paste that detaches it fills only that editor", async () => {
    expect(await pasteOnPlaceholder("old", '{"a": 1}')).toBe(true);
    await shown.page.locator("h1").click();
    await shown.paste('{"a": 2}');
    await expect.poll(texts).toEqual(['{"a": 1}', '{"a": 2}']);
  });

  test("a key that detaches it is not a shortcut", async () => {
    const isLeftToEditor = await placeholder("old").evaluate((target) => {
      target.addEventListener("keydown", () => target.remove());
      const init = { key: "?", bubbles: true, composed: true, cancelable: true };
      return target.dispatchEvent(new KeyboardEvent("keydown", init));
    });
    expect(isLeftToEditor).toBe(true);
  });

  test("a dropped file goes to that editor", async () => {
    await placeholder("new").evaluate((target) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['{"a": 1}'], "x.json"));
      const init = { dataTransfer, bubbles: true, composed: true, cancelable: true };
      target.dispatchEvent(new DragEvent("drop", init));
    });
    await expect.poll(texts).toEqual(["", '{"a": 1}']);
  });
});

test("two YAML documents are compared, even if a line resembles a row of a plan", async () => {
  const alert = (repeat: string) => `repeat: ${repeat}\nmatchers:\n  - severity = critical`;
  await clear();
  await shown.paste(alert("4h"));
  await expect.poll(texts).toEqual([alert("4h"), ""]);

  await shown.field("new").focus();
  await shown.paste(alert("9h"));
  await expect.poll(() => shown.rows()).toEqual([expect.stringContaining("repeat")]);
});

describe("a paste into a field with the untouched example", () => {
  test("replaces all of it, and can be undone", async () => {
    const example = await texts();
    await clickInto("old");
    await shown.paste("a: 1");
    await expect.poll(texts).toEqual(["a: 1", ""]);
    expect(await shown.rules()).toBe("{}");
    await shown.page.keyboard.press("ControlOrMeta+z");
    await expect.poll(texts).toEqual(example);
  });

  test("is detected as a plan, and leaves no old input", async () => {
    await clickInto("new");
    await shown.paste(terraformPlan());
    await shown.page.locator(".resource").first().waitFor();
    await shown.page.getByRole("button", { name: "Old and new" }).click();
    expect(await texts()).toEqual(["", ""]);
  });
});

describe("a paste into a field with the user's text", () => {
  const OWN = '{\n  "a": 1\n}';

  beforeEach(async () => {
    await clear();
    await shown.fill("old", OWN);
    await shown.fill("new", OWN);
  });

  test("replaces it if the paste is a whole document", async () => {
    await clickInto("new");
    await shown.paste('{"a": 2}');
    await expect.poll(texts).toEqual([OWN, '{"a": 2}']);
    await shown.page.getByRole("button", { name: "Undo the paste" }).click();
    await expect.poll(texts).toEqual([OWN, OWN]);
    expect(await shown.page.locator(".lost-text").count()).toBe(0);
  });

  test.each(["a: 1", '{"a": 2}'])("replaces %s if a YAML marker would not start a line", async (own) => {
    await shown.fill("new", own);
    await shown.paste("---\nb: 2\n");
    await expect.poll(texts).toEqual([OWN, "---\nb: 2\n"]);
  });

  test.each([
    ["a further YAML document", "a: 1\n", "", "---\nb: 2\n"],
    ["a YAML document between two", "---\na: 1\n", "---\nc: 3", "---\nb: 2\n"],
    ["an element that still lacks its comma", '{"l": [{"x": 1},', ' {"x": 3}]}', '{"x": 2}'],
    ["an element after the last", '{"l": [{"x": 1}', "]}", '{"x": 2}'],
    ["part of an unfinished document", '{"l": [{"x": 1},', "", '{"x": 2}'],
    ["a value in JSON with comments", '{ // note\n"l": [1,', "]}", "[2]"],
    ["no complete document", '{"a": 1', "}", '{"b": {"c": 1}'],
  ])("is inserted if it is %s", async (_, before, after, text) => {
    await shown.fill("new", before + after);
    for (const _ of after) await shown.page.keyboard.press("ArrowLeft");
    await shown.paste(text);

    await expect.poll(texts).toEqual([OWN, before + text + after]);
    expect(await shown.page.locator(".lost-text").count()).toBe(0);
  });

  test("is inserted if it fits there", async () => {
    await clickInto("new");
    await shown.paste('\n  "b": 2,');
    await expect.poll(texts).toEqual([OWN, '{\n  "b": 2,\n  "a": 1\n}']);
    await shown.page.keyboard.press("ArrowLeft");
    await shown.page.keyboard.press("Shift+ArrowLeft");
    await shown.paste('{"c": 3}');
    await expect.poll(texts).toEqual([OWN, '{\n  "b": {"c": 3},\n  "a": 1\n}']);
  });

  test("leaves the text unchanged if the paste is a plan, in any format", async () => {
    await clickInto("new");
    await shown.paste(
      "Terraform will perform the following actions:\n  # store_topic.orders must be replaced",
    );
    await shown.page.locator(".source").waitFor();
    await shown.page.getByRole("button", { name: "Old and new" }).click();
    expect(await texts()).toEqual([OWN, OWN]);
  });

  test("replaces the rules too", async () => {
    await shown.openOptions();
    await clickInto("rules");
    await shown.paste('{"*": {"a": "immutable"}}');
    await expect.poll(() => shown.rules()).toBe('{"*": {"a": "immutable"}}');
  });
});

test("a second paste keeps an invalid first one, and a third replaces it", async () => {
  await clear();
  await shown.fill("old", "<html>");
  await shown.page.locator("#old-problem .problem").waitFor();
  await shown.page.locator("h1").click();
  await shown.paste('{"a": 1}');
  await expect.poll(texts).toEqual(["<html>", '{"a": 1}']);
  await shown.paste('{"a": 2}');
  await expect.poll(texts).toEqual(['{"a": 2}', '{"a": 1}']);
});

test("a second paste into the same editor keeps an invalid first one", async () => {
  await clear();
  await shown.paste('{"a": 1');
  await shown.page.locator("#old-problem .problem").waitFor();
  await shown.paste('{"a": 2}');
  await expect.poll(texts).toEqual(['{"a": 1', '{"a": 2}']);
});

test("a document that is pasted into the type field goes to an editor", async () => {
  await shown.page.locator("#type").focus();
  await shown.paste('{"a": 1}');
  await expect.poll(texts).toEqual(['{"a": 1}', ""]);
});

test("a file goes to the side that its name indicates, and keeps the other side", async () => {
  await clear();
  await shown.fill("old", '{"a": 1}');
  await shown.after(() => shown.fill("new", '{"a": 2}'));
  await shown.page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['{"a": 3}'], "after.json"));
    const how = { dataTransfer, bubbles: true, composed: true, cancelable: true };
    document.body.dispatchEvent(new DragEvent("drop", how));
  });
  await expect.poll(texts).toEqual(['{"a": 1}', '{"a": 3}']);
});

test("choosing a file for a side clears the example, with its rules and type", async () => {
  const file = (text: string) => ({ name: "x.json", mimeType: "", buffer: Buffer.from(text) });
  await shown.page.locator("#old-file").setInputFiles(file('{"name": "a", "x": 1, "removed": true}'));
  await expect.poll(texts).toEqual(['{"name": "a", "x": 1, "removed": true}', ""]);
  const told = await shown.after(() =>
    shown.page.locator("#new-file").setInputFiles(file('{"name": "b", "x": 1}')),
  );
  expect(told.verdict.action).toBe("update");
  expect(told.counts.real).toBe(2);
  expect(await shown.rules()).toBe("{}");
});

test.each([
  ["how to check", () => shown.page.locator("#how").click()],
  ["the keys", () => shown.page.getByRole("button", { name: "Shortcuts", exact: true }).click()],
])("pastes are ignored behind the open %s dialog", async (_, open) => {
  const before = await texts();
  await open();
  await shown.page.getByRole("dialog").first().waitFor();
  await shown.paste('{"other": 1}');
  await shown.page.keyboard.press("Escape");
  expect(await texts()).toEqual(before);
});

describe("the resource type", () => {
  const TYPE = "aws_lb_target_group";
  const type = () => shown.page.locator("#type").inputValue();
  const notice = shown.page.locator(".cleared-type");
  const button = (name: string) => shown.page.getByRole("button", { name, exact: true });
  const port = (value: number) => `{"port": ${value}}`;
  const PAIR = [port(1), port(2)];

  async function pasteOver(side: "old" | "new", text: string) {
    await shown.field(side).focus();
    await shown.page.keyboard.press("ControlOrMeta+a");
    await shown.paste(text);
  }

  async function pasteOnPage(text: string) {
    await shown.page.locator("h1").click();
    await shown.paste(text);
  }

  const dropPair = () =>
    shown.page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      for (const port of [3, 4]) dataTransfer.items.add(new File([`{"lane": ${port}}`], `${port}.json`));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });

  beforeEach(async () => {
    await clear();
    await shown.page.locator("#type").fill(TYPE);
    await pasteOver("old", port(1));
    await shown.after(() => pasteOver("new", port(2)));
  });

  test("applies to the first documents, and stays through edits and revisions of one side", async () => {
    expect(await shown.replaces()).toEqual(["port"]);
    await shown.after(() => pasteOver("new", port(3)));
    await shown.after(() => pasteOver("new", port(4)));
    await shown.field("old").press("ControlOrMeta+End");
    await shown.page.keyboard.press("ArrowLeft");
    await shown.after(() => shown.paste(', "name": "a"'));
    expect(await texts()).toEqual(['{"port": 1, "name": "a"}', port(4)]);
    expect([await type(), await notice.count()]).toEqual([TYPE, 0]);
  });

  test.each([
    ["old", "new"],
    ["new", "old"],
  ] as const)("is cleared by other keys in %s and %s, and can be restored", async (first, second) => {
    await shown.after(() => pasteOver(first, "protocol: TCP"));
    expect(await type()).toBe(TYPE);
    const { verdict } = await shown.after(() => pasteOver(second, "protocol: UDP"));
    expect([await type(), verdict.action]).toEqual(["", "update"]);
    await shown.after(() => button("Restore them").click());
    expect([await type(), await notice.count(), await shown.replaces()]).toEqual([TYPE, 0, ["protocol"]]);
  });

  test.each([
    ["two files", dropPair],
    ["Clear", clear],
  ])("is cleared by %s, and Undo restores it with its documents", async (name, startPair) => {
    await startPair();
    await expect.poll(type).toBe("");
    expect(await notice.count()).toBe(name === "Clear" ? 0 : 1);
    await button("Undo").click();
    await expect.poll(texts).toEqual(PAIR);
    expect([await type(), await notice.count()]).toEqual([TYPE, 0]);
  });

  test("stays while a plan is shown, and for the same resource after it", async () => {
    await shown.after(() => pasteOnPage(terraformPlan()));
    await shown.after(() => button("Old and new").click());
    expect([await type(), await texts()]).toEqual([TYPE, PAIR]);
    await shown.after(() => button("Plan").click());
    await pasteOnPage(port(3));
    await expect.poll(texts).toEqual([port(3), ""]);
    expect([await type(), await notice.count()]).toEqual([TYPE, 0]);
  });

  test("stays if it is chosen between the two pastes of a new pair", async () => {
    await shown.after(() => pasteOver("old", "engine: a"));
    await shown.after(() => shown.page.locator("#type").fill("aws_db_instance"));
    await shown.after(() => pasteOver("new", "engine: b"));
    expect(await type()).toBe("aws_db_instance");
  });

  test("with a typo gets a suggestion, in the list and after it closes", async () => {
    await shown.page.locator("#type").fill("aws_db_instnace");
    const options = shown.page.getByRole("listbox", { name: "Did you mean" }).getByRole("option");
    expect(await options.first().innerText()).toBe("aws_db_instance");
    await shown.page.keyboard.press("Escape");
    await shown.page.locator(".unknown-type button").click();
    await shown.page.locator(".basis", { hasText: /\d/ }).waitFor();
    expect([await type(), await shown.page.locator(".unknown-type").count()]).toEqual(["aws_db_instance", 0]);
  });

  test("has an accessible notice that fits a phone", async () => {
    await shown.page.setViewportSize({ width: 390, height: 664 });
    await shown.after(dropPair);
    await notice.waitFor();
    expect(await shown.page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await violations(shown)).toEqual([]);
  });
});

describe("the focus moves to the result", () => {
  const focused = () =>
    shown.page.evaluate(
      () => document.querySelector("why-replace")?.shadowRoot?.activeElement?.className ?? "",
    );

  test("of a plan pasted into a field", async () => {
    await clickInto("new");
    await shown.paste(terraformPlan());
    await expect.poll(focused).toContain("plan-summary");
  });

  test("of an example chosen on an empty page", async () => {
    await clear();
    await shown.page.locator(".empty .card").first().press("Enter");
    await expect.poll(focused).toMatch(/plan-summary|verdict/);
  });
});

describe("one paste with both documents fills both editors", () => {
  const [OLD, NEW] = ['{"size": "6", "zone": "a"}', '{"size": 6, "zone": "a"}'];
  const fenced = (text: string) => `\`\`\`json\n${text}\n\`\`\``;

  test.each([
    ["two objects", `${OLD}\n${NEW}`],
    ["labels", `old:\n${OLD}\nnew:\n${NEW}`],
    ["labels on the same lines", `olds=${OLD}\nnews=${NEW}`],
    ["code blocks", `Old:\n${fenced(OLD)}\nNew:\n${fenced(NEW)}`],
    ["an entry of a list", `{"old": ${OLD}, "new": ${NEW}}`],
    ["comments", fenced(`// old\n${OLD}\n// new\n${NEW}`)],
    ["Python dictionaries", `old ${OLD}\nnew ${NEW}`.replaceAll('"', "'")],
    ["YAML under headings", '# Old\nsize: "6"\nzone: a\n# New\nsize: 6\nzone: a'],
  ])("%s", async (_, text) => {
    await shown.after(() => shown.paste(text));
    expect(await shown.rows()).toEqual([expect.stringContaining('size | "6" string | 6 number')]);
    expect(await texts()).toEqual([expect.stringContaining("zone"), expect.stringContaining("zone")]);
  });

  test("an entry with a name and a type stays a plan, and warns of data loss", async () => {
    const entry = { address: "orders", type: "aws_db_instance", old: { engine: "mysql" }, new: null };
    const verdict = await shown.after(() => shown.paste(JSON.stringify(entry)));

    expect(verdict).toMatchObject({ format: "pairs", summary: { happens: { delete: 1 } } });
    expect(await shown.page.locator(".plan-summary h2").innerText()).toContain("Data loss: orders");
  });

  test("each example of the manual", async () => {
    const manual = readdirSync("docs").filter((name) => name.endsWith(".md"));
    const blocks = manual.flatMap((name) =>
      readFileSync(`docs/${name}`, "utf8")
        .split(/^```jsonc$/m)
        .slice(1),
    );
    const examples = blocks
      .map((block) => block.split("```")[0] ?? "")
      .filter((block) => block.includes("// new"));

    expect(examples.length).toBeGreaterThan(0);
    expect(examples.filter((example) => inputsOfExample(example) === undefined)).toEqual([]);
  });

  test("an example brings its type, rules and kind of Old", async () => {
    const rules = '{"topic": {"size": "immutable"}}';
    const example = `// type topic\n// state\n{"size": "6", "id": 1}\n// new\n{"size": 6}\n// rules\n${rules}`;
    const { verdict, counts } = await shown.after(() => shown.paste(example));

    expect([verdict.replaces, counts.real, await shown.rules()]).toEqual([["size"], 1, rules]);
    expect(await shown.page.locator("#type").inputValue()).toBe("topic");
  });
});

test("one document fills both sides, whose inferred type can be dismissed", async () => {
  const before = { function_name: "a", role: "r", timeout: 5 };
  const verdict = () => shown.title();
  await shown.set({ infersType: true });
  await shown.paste(JSON.stringify({ before, after: { ...before, function_name: "b" } }));
  await expect.poll(verdict).toBe("Likely replacement");
  expect(await shown.page.locator(".inferred code").textContent()).toBe("aws_lambda_function");
  expect(await violations(shown)).toEqual([]);
  await shown.page.getByRole("button", { name: "Change", exact: true }).click();
  expect(await shown.page.locator("#types li").allTextContents()).toEqual(["aws_lambda_function"]);
  await shown.page.locator("h1").click();
  await shown.page.getByRole("button", { name: "Dismiss" }).click();
  await expect.poll(verdict).toBe("1 changed value");
  await shown.page.keyboard.press("ControlOrMeta+z");
  await expect.poll(verdict).toBe("Likely replacement");
});

test("a dismissed type is listed among the options only while it would be inferred", async () => {
  const before = { function_name: "a", role: "r", timeout: 5 };
  const old = JSON.stringify(before);
  const inputs = {
    old,
    new: JSON.stringify({ ...before, function_name: "b" }),
    options: { typeInference: false },
  };
  const basis = () => shown.page.locator(".basis").innerText();

  await shown.after(() =>
    shown.set({ ...inputs, type: "", rules: "{}", oldIs: undefined, infersType: true }),
  );
  expect(await basis()).toContain("Options: no inferred type.");

  await shown.after(() => shown.set({ ...inputs, type: "aws_lambda_function" }));
  expect(await basis()).not.toContain("Options:");

  await shown.after(() => shown.set({ ...inputs, type: "", old: '{"size": 1}', new: '{"size": 2}' }));
  expect(await basis()).not.toContain("Options:");
  expect(await shown.page.locator("#options").innerText()).toBe("Rules and options");
});
