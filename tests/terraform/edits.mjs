// @ts-check
// Edits whose advice promises a result, and near misses on which that advice would not work. They need no provider.

import { SHARED_MODULES } from "./shared-modules.mjs";

/**
 * Expressions by their place: `var.name`, `local.name`, or a block and an argument such as `module.app name`. `null` removes one.
 * A place in a module starts with its folder, as in `web/var.port`.
 * @typedef {Record<string, string | null>} Places
 */

/**
 * @typedef {object} Scenario
 * @property {string} name
 * @property {Places} before
 * @property {Places} edit
 * @property {string[][]} [meanwhile] Commands to run before each plan.
 * @property {boolean} [isText] Whether the report gets the plan's text instead of its JSON.
 * @property {RegExp} [advice] What the report must advise.
 * @property {RegExp} [never] What it must not advise.
 * @property {Places} [futile] The result of following `never`, after which Terraform must still destroy something.
 */

const STATE = {
  version: 4,
  terraform_version: "1.5.0",
  serial: 1,
  lineage: "other",
  resources: [],
  outputs: {
    zone: { value: "zone-one", type: "string" },
    other: { value: "zone-two", type: "string" },
    two: { value: ["north", "south"], type: ["list", "string"] },
    three: { value: ["north", "east", "south"], type: ["list", "string"] },
  },
};

/** @param {object} outputs */
const stateWith = (outputs) => JSON.stringify({ ...STATE, outputs: { ...STATE.outputs, ...outputs } });

/** The files beside the root module. */
export const FILES = {
  "one.tfstate": stateWith({}),
  "two.tfstate": stateWith({ zone: STATE.outputs.other, two: STATE.outputs.three }),
  "app/main.tf": `variable "name" {}
resource "terraform_data" "queue" {
  triggers_replace = var.name
}
resource "terraform_data" "logs" {
  triggers_replace = "\${var.name}-logs"
}
`,
  "reader/main.tf": `variable "after" {
  default = ""
}
data "terraform_remote_state" "net" {
  backend = "local"
  config  = { path = "one.tfstate" }
}
resource "terraform_data" "route" {
  triggers_replace = data.terraform_remote_state.net.outputs.zone
}
`,
};

const [A, B] = ["terraform_data.a triggers_replace", "terraform_data.b triggers_replace"];
const [VPC, IDLE] = ["terraform_data.vpc input", "terraform_data.idle input"];
const NET = "data.terraform_remote_state.net";
const APP = { "module.app source": '"./app"' };
const REMOVE = /Remove `depends_on`/;

/** @type {(value: string, suffix: string) => string} */
const suffixed = (value, suffix) => `"\${${value}}-${suffix}"`;
/** @param {string} value */
const users = (value) => ({ [A]: suffixed(value, "jobs"), [B]: suffixed(value, "logs") });
/** @param {string} key */
const machines = (key) => {
  const machine = `{ small = "t3.micro", big = "m6i.xlarge" }[${key}]`;
  return { [A]: machine, [B]: machine };
};

/**
 * Each object also has its index, so that no move can keep it.
 * @param {string} list
 */
const numbered = (list) => ({
  "terraform_data.a count": `length(${list})`,
  [A]: `{ zone = ${list}[count.index], range = "range-\${count.index}" }`,
});

const LOOKUP = { [`${NET} backend`]: '"local"', [`${NET} config`]: '{ path = "one.tfstate" }' };
const READER = { ...LOOKUP, [VPC]: '"one"', [IDLE]: '"idle"', [A]: `${NET}.outputs.zone` };
const CALL = { [VPC]: '"one"', [IDLE]: '"idle"', "module.reader source": '"./reader"' };
const REFERENCE = { [`${NET} defaults`]: "{ vpc = terraform_data.vpc.id }" };
const MOVED = { "moved from": "terraform_data.a", "moved to": "terraform_data.b" };

/** @type {Scenario[]} */
const VALUES = [
  { name: "a literal", before: { [A]: '"v1"' }, edit: { [A]: '"v2"' }, advice: /`triggers_replace = "v1"`/ },
  {
    name: "a literal in a map",
    before: { [A]: '{ port = 80, name = "web" }' },
    edit: { [A]: '{ port = 443, name = "web" }' },
    advice: /`triggers_replace\["port"\] = 80`/,
  },
  {
    name: "a forcing edit beside another",
    before: { [A]: '"v1"', "terraform_data.a input": '"small"' },
    edit: { [A]: '"v2"', "terraform_data.a input": '"large"' },
    advice: /`triggers_replace = "v1"`/,
  },
  {
    name: "two edited entries",
    before: { [A]: '{ port = 80, name = "web", zone = "a" }' },
    edit: { [A]: '{ port = 443, name = "www", zone = "a" }' },
    advice: /\["name"\] = "web"` and .*\["port"\] = 80/,
  },
  {
    name: "two values in a JSON document",
    before: { [A]: 'jsonencode({ days = 90, tag = "web", zone = "a" })' },
    edit: { [A]: 'jsonencode({ days = 9, tag = "www", zone = "a" })' },
    advice: /`triggers_replace.days = 90` and `triggers_replace.tag = "web"`/,
  },
  {
    name: "an argument that was unset",
    before: { "terraform_data.a input": '"small"' },
    edit: { [A]: '"v1"', "terraform_data.a input": '"large"' },
    advice: /Remove `triggers_replace`/,
  },
  {
    name: "an argument that is removed",
    before: { [A]: '"v1"', "terraform_data.a input": '"small"' },
    edit: { [A]: null },
    advice: /`triggers_replace = "v1"`/,
  },
  {
    name: "an empty trigger, which is not an unset one",
    before: { [A]: '""' },
    edit: { [A]: '"v1"' },
    advice: /`triggers_replace = ""`/,
  },
  {
    name: "a reference that becomes another",
    before: { "local.near": '"north"', "local.far": '"south"', [A]: "local.near" },
    edit: { [A]: "local.far" },
    advice: /Restore `triggers_replace` to `"north"` \(it comes from `local.far`\)\. If an edit changed it/,
    never: /`triggers_replace = /,
  },
  {
    name: "a variable that is passed through",
    before: { "var.name": '"shop"', [A]: "var.name", [B]: suffixed("var.name", "logs") },
    edit: { "var.name": '"store"' },
    advice: /Set `var.name` back to `"shop"`/,
  },
  {
    name: "a number that is passed through",
    before: { "var.port": "80", [A]: "var.port", [B]: "var.port" },
    edit: { "var.port": "443" },
    advice: /Set `var.port` back to `80`/,
  },
  {
    name: "a variable in templates",
    before: { "var.name": '"shop-prod"', ...users("var.name") },
    edit: { "var.name": '"store-prod"' },
    advice: /Change `"store"` back to `"shop"` in `var.name`/,
  },
  {
    name: "one of two variables",
    before: {
      "var.name": '"shop"',
      "var.stage": '"prod"',
      [A]: suffixed("var.name", `\${var.stage}`),
      [B]: suffixed("var.stage", `\${var.name}`),
    },
    edit: { "var.stage": '"live"' },
    advice: /back to `"prod"` in `var.stage`/,
  },
  {
    name: "a variable behind a local value",
    before: { "var.name": '"shop"', "local.stem": suffixed("var.name", "prod"), ...users("local.stem") },
    edit: { "var.name": '"store"' },
    advice: /back to `"shop"` in `var.name`/,
  },
  {
    name: "a local value",
    before: { "local.stem": '"shop"', ...users("local.stem") },
    edit: { "local.stem": '"store"' },
    advice: /Undo the change to `local.stem`/,
  },
  {
    name: "a module input",
    before: { ...APP, "module.app name": '"shop"' },
    edit: { "module.app name": '"store"' },
    advice: /If you changed the `name` input of `module.app`, set it back to `"shop"`/,
  },
  {
    name: "a variable in a module input",
    before: { ...APP, "var.stage": '"test"', "module.app name": suffixed("var.stage", "shop") },
    edit: { "var.stage": '"sandbox"' },
    advice: /back to `"test"` in `var.stage`/,
  },
  ...Object.entries({
    // The variable has a known value, so its trail ends and the resources get their own advice.
    "var.stage": undefined,
    "local.stage": /the `name` input of `module.app`/,
  }).map(([place, advice]) => ({
    name: `the text around ${place}`,
    before: { ...APP, [place]: '"test"', "module.app name": suffixed(place, "shop"), [A]: place },
    edit: { "module.app name": suffixed(place, "store") },
    ...(advice && { advice }),
    never: /\.stage`/,
  })),
  ...["var.size", "local.size"].map((place) => ({
    name: `a key in ${place}`,
    before: { [place]: '"small"', ...machines(place) },
    edit: { [place]: '"big"' },
    advice: /Undo the change/,
    never: /back to/,
  })),
  {
    name: "a variable in upper case",
    before: { "var.name": '"shop"', ...users("upper(var.name)") },
    edit: { "var.name": '"store"' },
    advice: /Undo the change to `var.name`/,
    never: /back to/,
  },
  {
    name: "two entries of a map",
    before: {
      "var.teams": '{ web = "growth", db = "storage" }',
      ...APP,
      "module.app for_each": "var.teams",
      "module.app name": suffixed("each.value", "team"),
    },
    edit: { "var.teams": '{ web = "sales", db = "platform" }' },
    advice: /back to `"growth"` in `var.teams`/,
  },
  {
    name: "a result of a data source",
    before: { ...LOOKUP, ...users(`${NET}.outputs.zone`) },
    edit: { [`${NET} config`]: '{ path = "two.tfstate" }' },
    never: /(in|to|Set) `data\./,
  },
];

/** @type {Scenario[]} */
const LISTS = [
  {
    name: "an inserted element",
    before: { "var.zones": '["north", "south"]', ...numbered("var.zones") },
    edit: { "var.zones": '["north", "east", "south"]' },
    advice: /Keep the previous order of `var.zones`, and add new elements at the end/,
  },
  {
    name: "an element that is inserted while the list is sorted",
    before: { "var.zones": '["south", "east"]', ...numbered("var.zones") },
    edit: { "var.zones": '["east", "north", "south"]' },
    advice: /previous order of `var.zones`/,
  },
  {
    name: "two removed elements",
    before: { "var.zones": '["north", "east", "south", "west"]', ...numbered("var.zones") },
    edit: { "var.zones": '["south", "west"]' },
    advice: /Restore what was removed from `var.zones`/,
  },
  {
    name: "a reordered list",
    before: { "local.zones": '["north", "south"]', ...numbered("local.zones") },
    edit: { "local.zones": '["south", "north"]' },
    advice: /Restore the previous order of `local.zones`/,
  },
  {
    name: "a list from a data source",
    before: { ...LOOKUP, ...numbered(`${NET}.outputs.two`) },
    edit: { [`${NET} config`]: '{ path = "two.tfstate" }' },
    never: /at the end/,
  },
];

/** @type {Omit<Scenario, "edit">[]} */
const DEFERRALS = [
  {
    name: "depends_on in a data source",
    before: { ...READER, [`${NET} depends_on`]: "[terraform_data.vpc]" },
    advice: REMOVE,
  },
  {
    name: "depends_on in a module call",
    before: { ...CALL, "module.reader depends_on": "[terraform_data.idle, terraform_data.vpc]" },
    advice: REMOVE,
  },
  {
    name: "depends_on beside an input that refers to its target",
    before: {
      ...CALL,
      "module.reader depends_on": "[terraform_data.vpc]",
      "module.reader after": "terraform_data.vpc.id",
    },
    advice: REMOVE,
  },
  {
    name: "depends_on beside a reference through a local value",
    before: {
      ...READER,
      "local.vpc": "terraform_data.vpc.id",
      [`${NET} defaults`]: "{ vpc = local.vpc }",
      [`${NET} depends_on`]: "[terraform_data.vpc]",
    },
    advice: REMOVE,
  },
  {
    name: "a reference without depends_on",
    before: { ...READER, ...REFERENCE },
    advice: /-target/,
    never: /depends_on/,
  },
  ...Object.entries({
    "depends_on whose target does not change": {
      ...REFERENCE,
      [`${NET} depends_on`]: "[terraform_data.idle]",
    },
    "depends_on beside a reference": { ...REFERENCE, [`${NET} depends_on`]: "[terraform_data.vpc]" },
    "depends_on beside a reference in count": {
      [`${NET} count`]: 'terraform_data.vpc.input == "" ? 0 : 1',
      [`${NET} depends_on`]: "[terraform_data.vpc]",
      [A]: `${NET}[0].outputs.zone`,
    },
    "depends_on beside an unknown argument": {
      "local.vpc": "terraform_data.vpc.output",
      [`${NET} defaults`]: "{ vpc = local.vpc }",
      [`${NET} depends_on`]: "[terraform_data.vpc]",
    },
  }).map(([name, places]) => ({
    name,
    before: { ...READER, ...places },
    never: /depends_on/,
    futile: { [`${NET} depends_on`]: null },
  })),
];

/** @type {Scenario[]} */
const MOVES = [
  {
    name: "an insertion among keys that contain an index",
    before: {
      "local.grants": '[["ann", "read"], ["bob", "admin"], ["bob", "audit"]]',
      "terraform_data.a for_each": '{ for i, grant in local.grants : format("%s-%d", grant[0], i) => grant }',
      "terraform_data.a input": 'format("role-%s", each.value[1])',
      [A]: 'format("user-%s", each.value[0])',
    },
    edit: { "local.grants": '[["ann", "list"], ["ann", "read"], ["bob", "admin"], ["bob", "audit"]]' },
    advice: /avoids 1/,
  },
  {
    name: "a renamed block",
    before: { [A]: '{ name = "orders", port = 5432 }' },
    edit: { [A]: null, [B]: '{ name = "orders", port = 5432 }' },
    advice: /avoids 1/,
  },
  {
    name: "a renamed block that is tainted",
    before: { [A]: '{ name = "orders" }' },
    edit: { [A]: null, [B]: '{ name = "orders" }' },
    meanwhile: [["taint", "terraform_data.a"]],
    never: /avoids/,
    futile: MOVED,
  },
  ...Object.entries({ "another type": 'port = "5432"', "a new empty entry": 'port = 5432, note = ""' }).map(
    ([name, entries]) => ({
      name: `a renamed block whose trigger has ${name}`,
      before: { [A]: '{ name = "orders", port = 5432 }' },
      edit: { [A]: null, [B]: `{ name = "orders", ${entries} }` },
      never: /avoids/,
      futile: MOVED,
    }),
  ),
];

const TRIGGER = "terraform_data.b replace_triggered_by";
const TRIGGERED = { "var.round": "3", [A]: "var.round", [TRIGGER]: "[terraform_data.a]" };
const RETYPED = { "var.round": '"3"' };
const CONVERTED = { [A]: "tonumber(var.round)" };
const A_INPUT = "terraform_data.a input";

/** @type {Scenario[]} */
const TRIGGERS = [
  ...Object.entries({
    "a spurious trigger": {},
    "a spurious trigger with a further dependent": {
      "terraform_data.c triggers_replace": "terraform_data.b.id",
    },
    "a spurious update as a trigger": { [A]: null, [A_INPUT]: "var.round" },
  }).map(([name, places]) => ({
    name,
    before: { ...TRIGGERED, ...places },
    edit: RETYPED,
    advice: /the type of `var\.round` has changed, restore it/,
    never: /replace_triggered_by/,
  })),
  ...Object.entries({
    "a trigger that also has an edit": [{ [A_INPUT]: '"one"' }, { [A_INPUT]: '"two"' }],
    "a trigger with a copy of its mismatch": [{ [A_INPUT]: "var.round" }, {}],
    "a trigger beside a forcing edit": [{ [B]: '"one"' }, { [B]: '"two"' }],
    "a trigger that depends on a second one": [
      {
        [VPC]: '"one"',
        "terraform_data.a depends_on": "[terraform_data.vpc]",
        [TRIGGER]: "[terraform_data.a, terraform_data.vpc]",
      },
      { [VPC]: '"two"' },
    ],
  }).map(([name, [places, edit]]) => ({
    name,
    before: { ...TRIGGERED, ...places },
    edit: { ...RETYPED, ...edit },
    futile: CONVERTED,
  })),
  {
    name: "a trigger of a tainted resource",
    before: TRIGGERED,
    edit: RETYPED,
    meanwhile: [["taint", "terraform_data.b"]],
    futile: CONVERTED,
  },
];

/** @type {Scenario[]} */
export const SCENARIOS = [
  ...VALUES,
  ...LISTS,
  ...DEFERRALS.map((each) => ({ ...each, edit: { [VPC]: '"two"' } })),
  ...MOVES,
  ...TRIGGERS,
  ...SHARED_MODULES,
];
