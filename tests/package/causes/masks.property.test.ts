// A law: no cause or move rests on a mask. In each plan, only the values relate the changes. If they are visible, the report finds
// the relation. If a placeholder stands for each, it finds none.

import { describe, expect, test } from "vitest";
import { type Plan, review } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { urn } from "../../support/pulumi-text.js";

const FORCES = " # forces replacement";
const UNKNOWN = "(known after apply)";
const [NORTH, SOUTH] = ["north-7f3a9c", "south-41be07"];

/** Prints a value, or its change from the first to the second. */
type Notation = (...values: string[]) => string;

const each =
  (print: (value: string) => string): Notation =>
  (...values) =>
    values.map((value) => (value === UNKNOWN ? value : print(value))).join(" -> ");

const VISIBLE = each((value) => `"${value}"`);
const MASKS: Record<string, Notation> = {
  "(sensitive value)": () => "(sensitive value)",
  "(sensitive)": () => "(sensitive)",
  ...Object.fromEntries(
    ["***", "********", "[MASKED]", "<redacted>", "REDACTED", "xxxxxxxx"].map((mask) => [
      mask,
      each(() => `"${mask}"`),
    ]),
  ),
};

/** Prints the lines of an attribute that holds a value. */
type Shape = (sign: string, value: string, comment: string) => string[];

const SHAPES: Record<string, Shape> = {
  "an attribute": (sign, value, comment) => [`${sign} seat = ${value}${comment}`],
  "a map": (sign, value, comment) => [`${sign} seats = {${comment}`, `    ${sign} "main" = ${value}`, "  }"],
  "a block": (sign, value, comment) => [`${sign} seat {`, `    ${sign} label = ${value}${comment}`, "  }"],
  jsonencode: (sign, value, comment) => [
    `${sign} seats = jsonencode(`,
    `    ${sign} {`,
    `        ${sign} main = ${value}`,
    `      }${comment}`,
    "  )",
  ],
};

function block(address: string, phrase: string, symbol: string, lines: string[]): string {
  const [type, name] = address.replace(/^module\.[^.]+\.|\[[^.]*$/g, "").split(".");
  const body = lines.map((line) => `      ${line}\n`).join("");
  return `  # ${address} ${phrase}\n${symbol} resource "${type}" "${name}" {\n${body}    }\n\n`;
}

const planOf = (...blocks: string[]): string =>
  `Terraform will perform the following actions:\n\n${blocks.join("")}`;

/** By the relation that visible values show. */
function plans(print: Notation, shape: Shape): Record<string, string> {
  const replaced = (address: string, ...values: string[]) =>
    block(address, "must be replaced", "-/+", shape("~", print(...values), FORCES));
  const created = (address: string, value: string) =>
    block(address, "will be created", "  +", shape("+", print(value), ""));
  const destroyed = (address: string, value: string) =>
    block(address, "will be destroyed", "  -", shape("-", print(value), " -> null"));

  const identified = [`~ id = ${print(NORTH, UNKNOWN)}`, `~ size = 1 -> 2${FORCES}`];
  return {
    "a reorder": planOf(
      replaced("acme_desk.main[0]", NORTH, SOUTH),
      replaced("acme_desk.main[1]", SOUTH, NORTH),
    ),
    "a reorder of modules": planOf(
      replaced("module.room[0].acme_desk.main", NORTH, SOUTH),
      replaced("module.room[1].acme_desk.main", SOUTH, NORTH),
    ),
    "an insertion": planOf(replaced("acme_desk.main[0]", NORTH, SOUTH), created("acme_desk.main[1]", NORTH)),
    "a removal": planOf(replaced("acme_desk.main[0]", NORTH, SOUTH), destroyed("acme_desk.main[1]", SOUTH)),
    "a rename": planOf(destroyed("acme_desk.sales", NORTH), created("acme_desk.legal", NORTH)),
    "a move to a module": planOf(
      destroyed("acme_desk.sales", NORTH),
      created("module.room.acme_desk.legal", NORTH),
    ),
    "a dependency": planOf(
      block("acme_room.main", "must be replaced", "-/+", identified),
      block("acme_desk.main", "must be replaced", "-/+", [`~ room = ${print(NORTH, UNKNOWN)}${FORCES}`]),
    ),
  };
}

/** Everything in a report that relates one change to another. */
function relationsIn({ causes, resources }: Plan): string[] {
  const shared = causes
    .filter(({ kind, affects }) => kind !== "resource" || affects.length > 0)
    .map(({ kind }) => kind);
  const ofResources = resources.flatMap(({ counterpart, because }) => [
    ...(counterpart ? ["counterpart"] : []),
    ...because.flatMap(({ of }) => of ?? []),
  ]);
  return [...shared, ...ofResources];
}

describe.each(Object.entries(SHAPES))("in %s", (_, shape) => {
  describe.each(Object.entries(plans(VISIBLE, shape)))("%s", (relation, visible) => {
    test("is found by visible values", () => {
      expect(relationsIn(review(visible))).not.toEqual([]);
    });

    test.each(Object.entries(MASKS))("is not found by %s", (_, mask) => {
      const plan = review(plans(mask, shape)[relation] as string);
      expect(plan.resources).toHaveLength(review(visible).resources.length);
      expect(relationsIn(plan)).toEqual([]);
    });
  });
});

test.each([
  ["a mask", "[secret]", []],
  [
    "a wrapped mask",
    { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", ciphertext: "[secret]" },
    [],
  ],
  ["a visible value", NORTH, ["rename"]],
])("in a Pulumi preview, two resources share only %s", (_, seat, relations) => {
  const type = "acme:index:Desk";
  const state = (name: string) => ({ urn: urn(type, name), type, custom: true, inputs: { seat } });
  const steps = [
    { op: "create", urn: urn(type, "legal"), newState: state("legal") },
    { op: "delete", urn: urn(type, "sales"), oldState: state("sales") },
  ];
  expect(relationsIn(review(JSON.stringify({ steps }))).slice(0, 1)).toEqual(relations);
});

test("a masked forcing value gets its next step beside the undo of a visible one", () => {
  const lines = [`~ size = 1 -> 2${FORCES}`, `~ token = (sensitive value)${FORCES}`];
  const [resource] = review(planText("replace", lines)).resources;
  expect(resource?.fixes.filter(({ primary }) => primary).map(({ kind }) => kind)).toEqual([
    "keep",
    "inspect",
  ]);
});
