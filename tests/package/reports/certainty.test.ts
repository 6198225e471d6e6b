// Possible actions in headlines, and advice that a release does not know.

import { expect, test } from "vitest";
import type { PlainPlan } from "whyreplace";
import { reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";
import { planView } from "#package/view/report.js";

const template = (name: string) => ({
  Resources: {
    Jobs: { Type: "AWS::SQS::Queue", Properties: { QueueName: name } },
    Step: { Type: "Custom::Step", Properties: { Name: name } },
  },
});

test("possible actions have their own totals", () => {
  expect(planView(reviewTemplates(template("a"), template("b"), { schemas }), {}).summary.totals).toEqual([
    { kind: "replace", count: 1, text: "1 to replace" },
    { kind: "replace", count: 1, text: "1 possible replacement" },
  ]);
});

test("a fix from a newer release is labeled by its name", () => {
  const plan: PlainPlan = JSON.parse(
    JSON.stringify(reviewTemplates(template("a"), template("b"), { schemas })),
  );
  for (const { fixes } of [...plan.resources, ...plan.causes])
    Object.assign(fixes[0] ?? {}, { kind: "constructor", when: "if-<b>urgent" });
  const [advice] = planView(plan, {}).sections[0]?.destructive.items[0]?.advice ?? [];
  expect(advice).toMatchObject({ label: "If- b urgent", kind: "constructor" });
  for (const output of [toText(plan), toMarkdown(plan)]) expect(output).toMatch(/If-`? b urgent/);
});

test("a large rename prints its fix once, in full", () => {
  const stack = (scope: string) => ({
    Resources: Object.fromEntries(
      Array.from({ length: 80 }, (_, index) => [
        `${scope}Queue${index}1A2B3C4D`,
        { Type: "AWS::SQS::Queue", Properties: { DelaySeconds: index } },
      ]),
    ),
  });
  const plan = reviewTemplates(stack("Workers"), stack("Consumers"), { schemas });
  for (const output of [toText(plan), toMarkdown(plan)]) {
    expect(output.match(/renameLogicalId/g)).toHaveLength(80);
    expect(output).not.toContain("verbose");
  }
});
