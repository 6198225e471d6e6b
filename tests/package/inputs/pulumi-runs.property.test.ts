// People paste a whole `pulumi up`: the preview, the prompt, and whatever followed.

import { describe, expect, test } from "vitest";
import { type GateCondition, gate, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { CONDITIONS } from "#package/gate/conditions.js";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

const OPERATIONS = {
  create: { symbol: "+ ", done: "created", failed: "creating failed" },
  update: { symbol: "~ ", done: "updated", failed: "updating failed" },
  delete: { symbol: "- ", done: "deleted", failed: "deleting failed" },
  replace: { symbol: "+-", done: "replaced", failed: "replacing failed" },
};

type Operation = keyof typeof OPERATIONS;

const NAMES = Object.keys(OPERATIONS) as Operation[];
const TYPES = ["aws:sqs/queue:Queue", "aws:rds/instance:Instance", "aws:lambda/function:Function"];
const PROMPT = "Do you want to perform this update?";

interface Step {
  op: Operation;
  type: string;
  name: string;
}

function randomSteps(seed: number): Step[] {
  const draw = seeded(seed);
  return ["jobs", "orders", "mailer", "carts", "audit"]
    .slice(0, 2 + draw(4))
    .map((name) => ({ op: NAMES[draw(4)] ?? "update", type: TYPES[draw(3)] ?? "", name }));
}

const countOf = (steps: Step[], op: Operation) => steps.filter((step) => step.op === op).length;
const hasDiff = ({ op }: Step) => op === "update" || op === "replace";

function table(steps: Step[], column: string, statusOf: (step: Step) => string): string {
  const line = (sign: string, type: string, name: string, status: string, info: string) =>
    ` ${sign}  ${type.padEnd(26)}${name.padEnd(11)}${status.padEnd(24)}${info}`.trimEnd();
  const rows = steps.map((step, index) => {
    const type = `${index === steps.length - 1 ? "└─" : "├─"} ${step.type.replace(/\/\w+/, "")}`;
    return line(
      OPERATIONS[step.op].symbol,
      type,
      step.name,
      statusOf(step),
      hasDiff(step) ? "[diff: ~name]" : "",
    );
  });
  const head = [
    line("  ", "Type", "Name", column, "Info"),
    line("  ", "pulumi:pulumi:Stack", "shop-prod", "", ""),
  ];
  return `${[...head, ...rows].join("\n")}\n\n`;
}

function totals(steps: Step[], wordOf: (op: Operation) => string): string {
  const present = NAMES.filter((op) => countOf(steps, op) > 0);
  const lines = present.map((op) => `    ${OPERATIONS[op].symbol}${countOf(steps, op)} ${wordOf(op)}\n`);
  const sum = present.length > 1 ? `${steps.length} changes. ` : "";
  return `Resources:\n${lines.join("")}    ${sum}3 unchanged\n\n`;
}

function details(steps: Step[]): string {
  const blocks = steps.flatMap((step) => [
    `    ${OPERATIONS[step.op].symbol}${step.type}: (${step.op})`,
    `        [urn=urn:pulumi:prod::shop::${step.type}::${step.name}]`,
    hasDiff(step) ? '      ~ name: "one" => "two"' : '        name: "one"',
  ]);
  const stack = [
    "  pulumi:pulumi:Stack: (same)",
    "    [urn=urn:pulumi:prod::shop::pulumi:pulumi:Stack::shop-prod]",
  ];
  return `${PROMPT} details\n${[...stack, ...blocks].join("\n")}\n\n`;
}

const preview = (steps: Step[]) =>
  `Previewing update (prod):\n${table(steps, "Plan", ({ op }) => op)}${totals(steps, (op) => `to ${op}`)}`;

/** An update that shows `steps`, of which `failed` does not finish. */
function update(steps: Step[], failed?: Step): string {
  const statusOf = (step: Step) =>
    step === failed ? `**${OPERATIONS[step.op].failed}**` : `${OPERATIONS[step.op].done} (2s)`;
  const errors = failed
    ? "Diagnostics:\n  pulumi:pulumi:Stack (shop-prod):\n    error: update failed\n\n"
    : "";
  const done = totals(
    steps.filter((step) => step !== failed),
    (op) => OPERATIONS[op].done,
  );
  return `${PROMPT} yes\nUpdating (prod):\n${table(steps, "Status", statusOf)}${errors}${done}Duration: 9s\n`;
}

/** Skips the first step that is no deletion. */
function withoutOne(steps: Step[]): Step[] {
  const skipped = steps.find(({ op }) => op !== "delete");
  return steps.filter((step) => step !== skipped);
}

const ENDINGS: Record<string, (steps: Step[]) => string> = {
  declined: () => `${PROMPT} no\nconfirmation declined, not proceeding with the update\n`,
  "details and an open menu": (steps) =>
    `${details(steps)}${PROMPT}  [Use arrows to move, type to filter]\n  yes\n> no\n  details\n`,
  "a successful update": (steps) => update(steps),
  "details and an update": (steps) => details(steps) + update(steps),
  "a failed update": (steps) => update(steps.slice(0, 2), steps[1]),
  "a skipped step": (steps) => update(withoutOne(steps)),
};

const RUNS = Array.from({ length: scaled(40) }, (_, seed) => randomSteps(seed + 1));

describe.each(Object.entries(ENDINGS))("a preview followed by %s", (_, ending) => {
  test("counts each resource once", () => {
    for (const steps of RUNS) {
      const text = preview(steps) + ending(steps);
      const changed = review(text, { facts }).resources.filter(({ happens }) => happens?.action !== "no-op");
      const actions = changed.map(
        ({ address, happens }) => `${address.split("::").at(-1)} ${happens?.action}`,
      );
      expect(actions.sort(), text).toEqual(steps.map(({ name, op }) => `${name} ${op}`).sort());
    }
  });

  test("passes no gate that the preview stops", () => {
    for (const steps of RUNS) {
      const text = preview(steps) + ending(steps);
      const [alone, whole] = [review(preview(steps), { facts }), review(text, { facts })];

      for (const condition of Object.keys(CONDITIONS) as GateCondition[]) {
        const options = { failOn: [condition] };
        if (gate(alone, options).result === "passed") continue;
        expect(gate(whole, options).result, `${condition}\n${text}`).not.toBe("passed");
      }
    }
  });
});

test.each([
  ["pulumi up", "succeeds", 0, "passed"],
  ["pulumi up", "fails", 1, "undecided"],
  ["pulumi up --target orders", "succeeds", 1, "failed"],
])("after `%s` %s, %d previewed deletions that it did not perform stay", (command, ending, kept, result) => {
  const type = "aws:sqs/queue:Queue";
  const deletion: Step = { op: "delete", type, name: "jobs" };
  const creation: Step = { op: "create", type, name: "orders" };
  const performed = update([creation], ending === "fails" ? creation : undefined);
  const report = review(`$ ${command}\n${preview([deletion, creation])}${performed}`, { facts });

  expect(report.summary.happens.delete).toBe(kept);
  expect(gate(report, { failOn: ["delete"] }).result).toBe(result);
});

test("an update that turns into a replacement counts once, and stops the gates on both", () => {
  const step = { type: "aws:sqs/queue:Queue", name: "jobs" };
  const report = review(preview([{ ...step, op: "update" }]) + update([{ ...step, op: "replace" }]), {
    facts,
  });

  const actions = report.resources.map(({ happens }) => happens?.action);
  expect(actions.filter((action) => action !== "no-op")).toEqual(["replace"]);
  expect(gate(report, { failOn: ["update"] }).result).toBe("failed");
  expect(gate(report, { failOn: ["replace"] }).result).toBe("failed");
});

test("a failure after a whole preview is that of the apply", () => {
  const steps = randomSteps(1);
  const report = review(preview(steps) + update(steps, steps[1]), { facts });

  const errors = report.diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.map(({ code }) => code)).toEqual(["apply-failed"]);
  expect(gate(report, { failOn: ["delete"] }).result).toBe("undecided");
});

test("a failed update keeps the replacement that reached its own step, and doubts the one that did not", () => {
  const step = (symbol: string, op: string, name: string) =>
    `${symbol}acme:index:Disk: (${op})\n    [urn=urn:pulumi:prod::shop::acme:index:Disk::${name}]\n  ~ zone: "a" => "b"\n`;
  const steps = [
    step("++", "create-replacement", "a"),
    step("+-", "replace", "a"),
    step("++", "create-replacement", "b"),
  ];

  const { resources } = review(
    `${steps.join("")}Resources:\n    +-1 replaced\n    1 errored\n\nDuration: 1s\n`,
  );
  expect(resources.map(({ happens }) => happens?.certainty)).toEqual(["past", "possible"]);
});
