// After any sequence of properties, attributes, slots and code blocks, an element shows what a fresh one shows.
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

type Channel = "property" | "attribute" | "slot" | "block";
type Step = [channel: Channel, name: string, value: unknown];

const VALUES: Record<Channel, Record<string, unknown[]>> = {
  property: PROPERTIES,
  attribute: ATTRIBUTES,
  slot: TEXTS,
  block: BLOCKS,
};

/** These hide the other inputs, so a walk soon takes them back. */
const MASKING: unknown[] = [...TEXTS.plan, ...TEXTS.report, "input", "{"];

/** Runs in the page. Returns what the walking element shows after a step, and what a fresh one shows in that state. */
async function takeStep([step, state]: [Step, Step[]]): Promise<string[]> {
  function apply(element: Element, [channel, name, value]: Step): void {
    if (channel === "property") Reflect.set(element, name, value);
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
    const inputs = ["old", "new", "rules"].map((name) => Reflect.get(element, name));
    return `${shown.textContent} ${inputs.join(" ")}`.replace(/\s+/g, " ");
  }

  const walking = document.querySelector("why-replace") as Element;
  apply(walking, step);

  const fresh = document.createElement("why-replace");
  for (const each of state) apply(fresh, each);
  document.body.append(fresh);

  const texts = await Promise.all([walking, fresh].map(textOf));
  fresh.remove();
  return texts;
}

// Between a property and markup, the later one wins, so their order is part of the state. No walk mixes them.
test.each<[seed: number, channels: Channel[]]>([
  [1, ["property"]],
  [2, ["slot", "attribute"]],
  [3, ["block", "block", "slot", "attribute"]],
])("walk %i, over %j", async (seed, channels) => {
  const draw = seeded(seed);
  const pick = <Item>(items: readonly Item[]) => items[draw(items.length)] as Item;
  const { page } = await hosts.show({ body: "<why-replace></why-replace>" });
  await page.waitForFunction(() => customElements.get("why-replace"));

  function nextStep(state: readonly Step[]): Step {
    const masking = state.filter(([, , value]) => MASKING.includes(value));
    const removable = masking.length > 0 && draw(2) === 0 ? masking : state;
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
    state = [...state.filter(([channel, name]) => channel !== step[0] || name !== step[1]), step];
    state = state.filter(([, , value]) => value !== undefined);

    const [walked, fresh] = await page.evaluate(takeStep, [step, state] as [Step, Step[]]);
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
