// Scalable inputs: ordinary large ones, and worst cases that could stall a pipeline.

import type { Options } from "whyreplace";
import { modulePlan, named, naming } from "./modules.js";
import { planOf } from "./plans.js";

export interface GrowingInput {
  old?: string;
  now?: string;
  /** Whether these are two exports of a stack. */
  areExports?: boolean;
  plan?: string;
  options?: Options;
}

type Growing = (count: number) => GrowingInput;

const json = JSON.stringify;
const many = <Item>(count: number, make: (index: number) => Item) =>
  Array.from({ length: count }, (_, index) => make(index));
const members = (count: number, make: (index: number) => [string, unknown]) =>
  Object.fromEntries(many(count, make));
/** The same order each time, and none that a sort would know. */
const mixed = <Item>(items: Item[]) =>
  items
    .map((item, index) => ({ item, place: (index * 7919) % 10007 }))
    .sort((one, other) => one.place - other.place)
    .map(({ item }) => item);

const pair = (old: unknown, now: unknown, rules?: object, options: Options = {}): GrowingInput => ({
  old: json(old),
  now: json(now),
  options: rules === undefined ? options : { ...options, rules: { "*": rules as Record<string, string[]> } },
});
const nested = (count: number, open: string, value: string, close: string) =>
  open.repeat(count) + value + close.repeat(count);
/** Every second list is a JSON string. */
const listsInTexts = (count: number, isText: boolean, value: string): unknown => {
  if (count === 0) return value;
  const list = [listsInTexts(count - 1, !isText, value)];
  return isText ? json(list) : list;
};
const keysThatChange = (count: number) =>
  [0, 1].map((more) => members(count, (index) => [`k${index}`, index + more])) as [object, object];
const namesOfKeys = (count: number) => many(count, (index) => `k${index}`);
const elements = (count: number, prefix: string, more = 0) =>
  many(count, (index) => ({ name: `${prefix}${index}`, value: index + more }));

const PAIRS: Record<string, [number, Growing]> = {
  "lists inside one another": [
    100,
    (n) => ({ old: nested(n, "[", "1", "]"), now: nested(n, "[", "2", "]") }),
  ],
  "sets in texts inside one another": [
    2,
    (n) =>
      pair(
        { a: listsInTexts(n, true, "x y") },
        { a: listsInTexts(n, false, "x z") },
        members(n, (index) => [`a${"[*]".repeat(index)}`, ["set"]]),
      ),
  ],
  "objects inside one another": [
    100,
    (n) => ({ old: nested(n, '{"a":', "1", "}"), now: nested(n, '{"a":', "2", "}") }),
  ],
  "keys that change": [100, (n) => pair(...keysThatChange(n))],
  "keys in another order": [
    300,
    (n) =>
      pair(
        members(n, (index) => [`k${index}`, index]),
        members(n, (index) => [`k${n - index - 1}`, n - index - 1]),
      ),
  ],
  "an element put in first": [
    100,
    (n) => pair({ a: elements(n, "x") }, { a: [{ name: "new" }, ...elements(n, "x")] }),
  ],
  "elements in another order": [50, (n) => pair({ a: elements(n, "x") }, { a: mixed(elements(n, "x")) })],
  "elements with keys, in another order": [
    100,
    (n) => pair({ a: elements(n, "x") }, { a: mixed(elements(n, "x", 1)) }, { a: ["keyed(name)"] }),
  ],
  "elements whose keys changed": [
    150,
    (n) => pair({ a: elements(n, "x") }, { a: elements(n, "y") }, { a: ["keyed(name)"] }),
  ],
  "elements with keys that are gone": [
    150,
    (n) => pair({ a: elements(n, "x") }, { a: [] }, { a: ["keyed(name)"] }),
  ],
  "a set of other elements": [
    100,
    (n) => pair({ a: elements(n, "x") }, { a: elements(n, "y") }, { a: ["set"] }),
  ],
  "lines of a text": [
    1200,
    (n) =>
      pair(
        { a: many(n, (index) => `line ${index}`).join("\n") },
        { a: mixed(many(n, (index) => `line ${index}`)).join("\n") },
      ),
  ],
  "digits of a number": [
    1000,
    (n) => ({
      old: `{"a":${"9".repeat(n)}}`,
      now: `{"a":"${"9".repeat(n)}.0"}`,
      options: { rules: { "*": { a: ["number", "float64"] } } },
    }),
  ],
  "a name pattern with many stars": [
    500,
    (n) => pair({ ["a".repeat(n)]: 1 }, { ["a".repeat(n)]: 2 }, { [`["${"a*".repeat(20)}b"]`]: ["ignore"] }),
  ],
  "rules for keys": [
    100,
    (n) =>
      pair(
        ...keysThatChange(n),
        members(n, (index) => [`k${index}`, ["integer"]]),
      ),
  ],
  "values that count as one": [
    200,
    (n) => pair({ a: "v1" }, { a: "v2" }, { a: [`alias(${many(n, (index) => `"v${index}"`).join(", ")})`] }),
  ],
  ignoreChanges: [100, (n) => pair(...keysThatChange(n), undefined, { ignoreChanges: namesOfKeys(n) })],
  replaceOnChanges: [100, (n) => pair(...keysThatChange(n), undefined, { replaceOnChanges: namesOfKeys(n) })],
  "values to reveal": [100, (n) => pair(...keysThatChange(n), undefined, { reveal: namesOfKeys(n) })],
  "overrides and an update mask": [
    100,
    (n) => {
      const [old, now] = keysThatChange(n);
      const overrides = namesOfKeys(n).map((path) => ({ path, action: "skip" as const, reason: "known" }));
      return pair(old, now, undefined, { remote: old, overrides, updateMask: namesOfKeys(n) });
    },
  ],
  "YAML in a text": [
    100,
    (n) =>
      pair(
        { a: many(n, (index) => `k${index}: ${index}\n`).join("") },
        { a: many(n, (index) => `k${index}: ${index + 1}\n`).join("") },
        { a: ["yaml"] },
      ),
  ],
  "XML in a text": [
    100,
    (n) => {
      const element = (more: number) => ({
        a: `<a ${many(n, (index) => `x${index}="${index + more}"`).join(" ")}/>`,
      });
      return pair(element(0), element(1), { a: ["xml"] });
    },
  ],
  "secrets in a text": [
    100,
    (n) => {
      const secret = (value: string) => ({
        "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
        value,
      });
      const secrets = many(n, (index) => secret(`https://${index}.example`));
      return pair({ secrets, a: "https://x ".repeat(n) }, { secrets, a: "https://y ".repeat(n) });
    },
  ],
};

const change = (address: string, before: unknown, after: unknown, more = {}, actions = ["update"]) => ({
  address,
  type: "t",
  change: { actions, before, after, after_unknown: {}, ...more },
});
const REPLACE = ["delete", "create"];
/** A replaced resource whose ID is known after apply. */
const replaced = (address: string, index = 0) =>
  change(
    address,
    { x: index, id: `id-of-${index}`, uses: `id-of-${index - 1}` },
    { x: index + 1 },
    { after_unknown: { id: true, uses: true }, replace_paths: [["x"]] },
    REPLACE,
  );
const plan = (changes: object[], more = {}): GrowingInput => ({
  plan: json({ format_version: "1.2", resource_changes: changes, ...more }),
});
const uses = (resources: [string, string[]][], more = {}) => ({
  configuration: {
    root_module: {
      resources: resources.map(([address, references]) => ({
        address,
        expressions: { uses: { references } },
      })),
      ...more,
    },
  },
});
/** A module whose variables feed its output, which in turn feeds all of them. */
const circle = (count: number) => ({
  module_calls: {
    m: {
      expressions: members(count, (index) => [`v${index}`, { references: ["module.m.out"] }]),
      module: { outputs: { out: { expression: { references: many(count, (index) => `var.v${index}`) } } } },
    },
  },
});
const urn = (index: number) => `urn:pulumi:dev::p::t:m:T::r${index}`;
const wide = (count: number, prefix: string) =>
  members(count, (index) => [`k${index}`, `${prefix}-${index}`]);
const flags = (count: number) => members(count, (index) => [`k${index}`, true]);

const PLANS: Record<string, [number, Growing]> = {
  "resources of a plan": [
    40,
    (n) => plan(many(n, (index) => change(`t.a${index}`, { x: index }, { x: `${index}` }))),
  ],
  "resources that one substitution renames": [
    40,
    (n) => ({ plan: planOf(many(n, (index) => named(`t.a${index}`, `north-${index}`, `south-${index}`))) }),
  ],
  "modules that share a changed local value": [
    40,
    (n) => ({
      plan: modulePlan(
        many(n, (index) => named(`module.m${index}.t.r`, `north-${index}`, `south-${index}`)),
        { calls: Object.fromEntries(many(n, (index) => [`m${index}`, naming("local.stem")])) },
      ),
    }),
  ],
  "calls of one module that all have a type mismatch": [
    150,
    (n) => ({
      plan: modulePlan(
        many(n, (index) => named(`module.m${index}.t.r`, String(index), index)),
        { calls: Object.fromEntries(many(n, (index) => [`m${index}`, naming(`var.title${index}`)])) },
      ),
    }),
  ],
  "instances that an inserted element shifts, with dependents that hold their IDs": [
    40,
    (n) => ({
      plan: planOf([
        ...many(n + 1, (index) =>
          named(`t.a[${index}]`, index < n ? `zone-${index + 1}` : undefined, `zone-${index}`),
        ),
        ...many(n, (index) => named(`t.b${index}`, `id of t.a[${index}]`, null)),
      ]),
    }),
  ],
  "a chain of resources": [
    60,
    (n) =>
      plan(
        many(n, (index) => replaced(`t.a${index}`, index)),
        uses(many(n, (index) => [`t.a${index}`, [`t.a${index - 1}.id`]])),
      ),
  ],
  "users of one resource": [
    40,
    (n) =>
      plan(
        many(n, (index) => replaced(`t.a${index}`, index)),
        uses(many(n, (index) => [`t.a${index}`, ["t.a0.id"]])),
      ),
  ],
  "instances that use all instances of another": [
    50,
    (n) =>
      plan(
        [
          ...many(n, (index) => change(`t.a[${index}]`, { x: index }, { x: index }, {}, ["no-op"])),
          ...many(n, (index) => change(`t.b[${index}]`, { x: index }, { x: index + 1 })),
        ],
        uses([
          ["t.a", []],
          ["t.b", ["t.a"]],
        ]),
      ),
  ],
  "users of one large resource": [
    20,
    (n) =>
      plan(
        [
          change("t.hub", wide(n * 10, "old"), wide(n * 10, "new")),
          ...many(n, (index) => replaced(`t.a${index}`, index)),
        ],
        uses(many(n, (index) => [`t.a${index}`, ["t.hub.k1"]])),
      ),
  ],
  "variables of a module in a circle": [
    8,
    (n) => plan([replaced("t.a")], uses([["t.a", ["module.m.out"]]], circle(n))),
  ],
  "blocks inside one another": [
    100,
    (n) => {
      const block = many(n, () => null).reduce<object>((inner) => ({ block: [inner] }), {
        references: ["t.b"],
      });
      return plan([replaced("t.a")], {
        configuration: { root_module: { resources: [{ address: "t.a", expressions: block }] } },
      });
    },
  ],
  "properties that force a replacement": [
    100,
    (n) =>
      plan([
        change(
          "t.a",
          wide(n, "old"),
          wide(n, "new"),
          { replace_paths: namesOfKeys(n).map((name) => [name]) },
          REPLACE,
        ),
      ]),
  ],
  "properties that are secret": [
    100,
    (n) =>
      plan([
        change("t.a", wide(n, "old-value"), wide(n, "new-value"), {
          before_sensitive: flags(n),
          after_sensitive: flags(n),
        }),
      ]),
  ],
  "a secret far inside": [
    200,
    (n) => {
      const inside = (value: unknown) => JSON.parse(nested(n, '{"a":', json(value), "}"));
      return plan([change("t.a", inside(1), inside(2), { before_sensitive: inside(true) })]);
    },
  ],
  "properties that are known after apply": [
    100,
    (n) => plan([change("t.a", wide(n, "old"), {}, { after_unknown: flags(n) })]),
  ],
  "secrets that begin alike": [
    100,
    (n) =>
      plan([
        change(
          "t.a",
          { x: many(n, (index) => `https://${index}`) },
          { x: [] },
          { before_sensitive: { x: true } },
        ),
        change("t.b", { y: "https://x ".repeat(n) }, { y: "https://y ".repeat(n) }),
      ]),
  ],
  "resources with other names": [
    100,
    (n) =>
      plan([
        ...many(n, (index) =>
          change(`t.a${index}`, { x: `value-of-${index}`, y: index }, null, {}, ["delete"]),
        ),
        ...many(n, (index) =>
          change(`t.b${index}`, null, { x: `value-of-${index}`, y: index }, {}, ["create"]),
        ),
      ]),
  ],
  "a module with another name": [
    50,
    (n) =>
      plan([
        ...many(n, (index) =>
          change(`module.a.t.a${index}`, { x: `value-of-${index}` }, null, {}, ["delete"]),
        ),
        ...many(n, (index) =>
          change(`module.b.t.a${index}`, null, { x: `value-of-${index}` }, {}, ["create"]),
        ),
      ]),
  ],
  "a list whose elements moved up": [
    60,
    (n) =>
      plan(
        many(n, (index) => {
          const value = (at: number) => ({ name: `value-of-${at}`, size: at });
          const paths = { replace_paths: [["name"]] };
          return change(`t.a[${index}]`, value(index), value(index + 1), paths, REPLACE);
        }),
      ),
  ],
  "steps of a Pulumi preview": [
    60,
    (n) => ({
      plan: json({
        steps: many(n, (index) => {
          const state = (x: number) => ({ urn: urn(index), type: "t:m:T", inputs: { x }, outputs: { x } });
          const newState = { ...state(index + 1), dependencies: index === 0 ? [] : [urn(index - 1)] };
          return { op: "replace", urn: urn(index), oldState: state(index), newState, replaceReasons: ["x"] };
        }),
      }),
    }),
  ],
  "steps of a Pulumi preview that do nothing": [
    100,
    (n) => ({
      plan: json({
        steps: many(n, (index) => {
          const state = { urn: urn(index), type: "t:m:T", inputs: { x: index }, outputs: { x: index } };
          return { op: "same", urn: urn(index), oldState: state, newState: state };
        }),
      }),
    }),
  ],
  "resources of two exports": [
    50,
    (n) => {
      const state = (more: number) =>
        json({
          version: 3,
          deployment: {
            resources: many(n, (index) => {
              const inputs = { x: index % 10 === 0 ? index + more : index };
              return { urn: urn(index), type: "t:m:T", inputs, outputs: inputs };
            }),
          },
        });
      return { old: state(0), now: state(1), areExports: true };
    },
  ],
  "resources of a Databricks bundle": [
    40,
    (n) => ({
      plan: json({
        plan: members(n, (index) => [
          `resources.jobs.j${index}`,
          {
            action: "update",
            new_state: { value: { name: `b${index}` } },
            remote_state: { name: `a${index}` },
            changes: { name: { action: "update", old: `a${index}`, new: `b${index}`, remote: `a${index}` } },
          },
        ]),
      }),
    }),
  ],
  "differences that a program printed": [
    100,
    (n) => ({
      plan: many(n, (index) => `DIFF k${index}: old='${index}' (str) new=${index} (int)`).join("\n"),
    }),
  ],
  "resources in plan text": [
    25,
    (n) => ({
      plan: many(
        n,
        (index) => `# a_b.c${index} must be replaced\n-/+ resource "a_b" "c" {\n~ a = ${index} -> 0.5\n}\n`,
      ).join(""),
    }),
  ],
  "redacted attributes in plan text": [
    50,
    (n) => ({ plan: many(n, (index) => `~ a${index} = "xxx" -> "xxx" # forces replacement\n`).join("") }),
  ],
  "unclosed values in plan text": [
    200,
    (n) => ({ plan: "~ a = {\n".repeat(n) + "~ b = <<-EOT\n".repeat(n) }),
  ],
  "a configuration diff before plan text": [
    200,
    (n) => ({ plan: `${"+ a = 1\n".repeat(n)}Plan: 0 to add, 0 to change, 0 to destroy.` }),
  ],
  "Terragrunt units": [
    50,
    (n) => ({
      plan: many(n, (index) => `12:00:00.000 STDOUT [u${index}] tofu: # a_b.c will be created\n`).join(""),
    }),
  ],
  "a text of brackets": [2000, (n) => ({ plan: "{".repeat(n) })],
  "lines that begin as JSON": [500, (n) => ({ plan: '2026-01-31T12:00:00Z [a {"b"\n'.repeat(n) })],
};

export const GROWING: [string, number, Growing][] = Object.entries({ ...PAIRS, ...PLANS }).map(
  ([name, [count, make]]) => [name, count, make],
);
