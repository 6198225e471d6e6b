// After any sequence of properties, attributes, slots, code blocks and edits, an element shows what a fresh one shows.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Hosts } from "../support/browser/host.js";
import { seeded } from "../support/seeded.js";

const hosts = await Hosts.open();
const { compare, review } = await hosts.load();

const STEPS = 30;

const list = (old: object, now: object) =>
  JSON.stringify([{ address: "orders", type: "Database", stateful: true, old, new: now }]);
const RULES = '{"*": {"size": "immutable"}}';
const SECRET = "made-up-value-7731";

const TEXTS = {
  old: ['{"zone": "a", "size": 1}', '{"zone": "b", "size": "2", "id": 7}', "{"],
  new: ['{"zone": "a", "size": 1}', '{"zone": "c", "size": 2}'],
  plan: [
    list({ size: 1, password: SECRET }, { size: 2, password: "another-value-7732" }),
    list({ size: 5, label: SECRET }, { size: 6, label: "b" }),
    "no plan",
  ],
  report: [
    JSON.stringify(compare({ a: 1 }, { a: 2 })),
    JSON.stringify(review(list({ a: 1 }, { a: 2 }))),
    "{}",
  ],
  rules: [RULES, '{"*": {"zone": "immutable", "size": "integer"}}', '{"*": {"size": "imutable"}}'],
};
const ATTRIBUTES = {
  ...TEXTS,
  type: ["topic"],
  "old-is": ["state", "input"],
  compact: [""],
  readonly: [""],
  "rules-applied": [""],
};
const PROPERTIES = { ...TEXTS, options: [{ ignoreChanges: ["size"] }], dialect: ["pulumi"] };
const BLOCKS = {
  block: [
    `// old\n{"size": 3}\n// new\n{"size": 4}\n// rules\n${RULES}`,
    '// old\n{"size": 3}\n// new\n{"size": 4}',
    `// plan\n${TEXTS.plan[0]}`,
    "// old",
  ],
};

type Channel = "property" | "attribute" | "slot" | "block" | "reader";
type Step = [channel: Channel, name: string, value: unknown];

const VALUES: Record<Channel, Record<string, unknown[]>> = {
  property: PROPERTIES,
  attribute: ATTRIBUTES,
  slot: TEXTS,
  block: BLOCKS,
  reader: { old: TEXTS.old.slice(0, 2), new: TEXTS.new, rules: TEXTS.rules.slice(0, 2) },
};

/** These hide the other inputs, so a walk soon takes them back. */
const MASKING: unknown[] = [...TEXTS.plan, ...TEXTS.report, "input", "{"];

/** Runs in the page. Returns what the walking element shows after a step, and what a fresh one shows in that state. */
async function takeStep([step, state, isRendered]: [Step, Step[], boolean]): Promise<string[]> {
  function apply(element: Element, [channel, name, value]: Step): void {
    if (channel === "reader") Reflect.get(element, "editInputs").call(element, { [name]: value });
    else if (channel === "property") Reflect.set(element, name, value);
    else if (channel !== "attribute")
      setChild(element, name, channel === "slot" ? { slot: name } : {}, value);
    else if (value === undefined) element.removeAttribute(name);
    else element.setAttribute(name, String(value));
  }

  function setChild(element: Element, title: string, properties: object, textContent: unknown): void {
    element.querySelector(`[title=${title}]`)?.remove();
    if (textContent === undefined) return;
    element.append(Object.assign(document.createElement("pre"), { title, textContent }, properties));
  }

  async function textOf(element: Element): Promise<string> {
    await Reflect.get(element, "updateComplete");
    await Reflect.get(element, "answer").call(element);
    await Reflect.get(element, "updateComplete");

    // An editor is read through its property, because it renders only the lines in the viewport.
    const shown = document.createElement("div");
    shown.append(...[...(element.shadowRoot?.children ?? [])].map((child) => child.cloneNode(true)));
    for (const part of shown.querySelectorAll("#status, .editor")) part.remove();
    // An error opens the options, and the reader's correction leaves them open.
    if (Reflect.get(element, "edits").size > 0) shown.querySelector(".options")?.remove();
    // A value that the host has read would not count as a new one later.
    const inputs = ["old", "new", "rules"].map((name) => Reflect.get(element, "internal")[name]);
    return `${shown.textContent} ${inputs.join(" ")}`.replace(/\s+/g, " ");
  }

  const walking = Reflect.get(window, "walking") as Element;
  apply(walking, step);
  if (!isRendered) return [];
  if (!walking.isConnected) document.body.append(walking);

  const fresh = document.createElement("why-replace");
  for (const each of state) apply(fresh, each);
  document.body.append(fresh);

  const texts = await Promise.all([walking, fresh].map(textOf));
  fresh.remove();
  return texts;
}

const isMarkup = ([channel]: Step) => channel === "slot" || channel === "attribute";

/** The state after a step, in an order in which a fresh element can take it: the markup, the properties, the edits. */
function stateAfter(state: readonly Step[], step: Step): Step[] {
  const [channel, name, value] = step;
  const others = state.filter((each) => each[0] !== channel || each[1] !== name);
  const isUnset = channel === "property" && value === undefined;
  const kept = others.filter((each) => !(isUnset && each[0] === "attribute" && each[1] === name));
  const next = value === undefined ? kept : [...kept, step];

  const stated = (steps: readonly Step[]) => {
    const own = steps.filter((each) => isMarkup(each) && each[1] === name);
    return (own.find(([each]) => each === "slot") ?? own[0])?.[2];
  };
  const endsProperty = stated(next) !== undefined && stated(next) !== stated(state);

  const given = (steps: readonly Step[]) =>
    steps.find((each) => each[0] === "property" && each[1] === name)?.[2];
  const isNew = given(next) !== given(state);
  const isReadBack = state.some((each) => each[0] === "reader" && each[1] === name && each[2] === value);
  const endsAllEdits = ["old", "new", "plan", "report"].includes(name) && !isReadBack;
  const endsEdit = (edited: string) => isNew && (edited === name || endsAllEdits);

  const properties = next.filter((each) => each[0] === "property" && !(endsProperty && each[1] === name));
  const edits = next.filter((each) => each[0] === "reader" && !endsEdit(each[1]));
  return [...next.filter((each) => isMarkup(each) || each[0] === "block"), ...properties, ...edits];
}

test.each<[seed: number, channels: Channel[], stepsBeforeRender: number]>([
  [1, ["property"], 0],
  [2, ["slot", "attribute"], 0],
  [3, ["block", "block", "slot", "attribute"], 0],
  [4, ["property", "slot", "attribute", "block"], 8],
  [5, ["property", "property", "slot", "block"], 15],
  [6, ["property", "reader"], 4],
])("walk %i, over %j", async (seed, channels, stepsBeforeRender) => {
  const draw = seeded(seed);
  const pick = <Item>(items: readonly Item[]) => items[draw(items.length)] as Item;
  const { page } = await hosts.show({ body: "" });
  await page.waitForFunction(() => customElements.get("why-replace"));
  await page.evaluate(() => void Reflect.set(window, "walking", document.createElement("why-replace")));

  function nextStep(state: readonly Step[]): Step {
    const masking = state.filter(([, , value]) => MASKING.includes(value));
    const ofHost = state.filter(([channel, , value]) => channel !== "reader" && value !== undefined);
    const removable = masking.length > 0 && draw(2) === 0 ? masking : ofHost;
    if (removable.length > 0 && (removable === masking || draw(5) === 0)) {
      const [channel, name] = pick(removable);
      return [channel, name, undefined];
    }

    const channel = pick(channels);
    const [name, values] = pick(Object.entries(VALUES[channel]));
    return [channel, name, pick(values)];
  }

  let state: Step[] = [];
  const trail: Step[] = [];
  while (trail.length < STEPS) {
    const step = nextStep(state);
    trail.push(step);
    state = stateAfter(state, step);

    const isRendered = trail.length > stepsBeforeRender;
    const [walked, fresh] = await page.evaluate(takeStep, [step, state, isRendered] as [
      Step,
      Step[],
      boolean,
    ]);
    expect(walked, JSON.stringify(trail.slice(-4))).toBe(fresh);
  }
});

test("a script's next plan is no revision of the last, and inherits none of its secrets", async () => {
  const host = await hosts.show({ body: "<why-replace></why-replace>" });
  await host.page.locator(".empty").waitFor();
  for (const [index, plan] of TEXTS.plan.slice(0, 2).entries()) {
    await host.set({ plan, rules: RULES });
    await expect.poll(async () => (await host.told()).length).toBe(index + 1);
  }

  expect(await host.element().locator(".previous-plan").count()).toBe(0);
  expect(await host.element().locator("#list").innerText()).toContain(SECRET);
});
