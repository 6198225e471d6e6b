// The risks of the plan inspector: the list below its title, and the label in each row.

import { expect, test } from "vitest";
import { type Plan, review, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { plainText } from "#package/view/rich-text.js";
import { PlanDocument } from "../../../www/src/report/document.js";
import { entriesOf } from "../../support/plan-document.js";
import { planOf, replaced, updated } from "../../support/plans.js";
import { grantingTemplate, RISKY_CHANGES } from "../../support/risky-plans.js";

function risksIn(plan: Plan) {
  const document = new PlanDocument(plan);
  const { atRisk, lines, assurance } = document.overview().riskList;
  const addressOf = (id: number) => plan.resources.find((each) => each.id === id)?.address;
  const rows = document.rows(entriesOf(document).map(({ id }) => id));

  return {
    atRisk: atRisk.items.map(({ id }) => addressOf(id)),
    isAssured: assurance.length > 0,
    linked: lines.map(({ kind, text }) => {
      const ids = text.flatMap((part) => (typeof part === "string" ? [] : (part.resource ?? [])));
      return [kind, ...ids.map(addressOf)];
    }),
    labeled: rows.flatMap(({ id, risks }) => risks.map(({ kind }) => [kind, addressOf(id)])),
    prose: [...lines, ...rows.flatMap(({ risks }) => risks)].map(({ text }) => plainText(text)),
    rows,
  };
}

test("each other risk has a line with links, worst first, and its rows repeat it", () => {
  const { atRisk, linked, labeled, prose, isAssured } = risksIn(review(planOf(RISKY_CHANGES)));

  expect(atRisk, "the title names the only resource at risk").toEqual([]);
  expect(isAssured).toBe(false);
  expect(linked).toEqual([
    ["unknown", "store_topic.events"],
    ["security", "aws_db_instance.main"],
    ["exposure", "aws_security_group.ssh"],
    ["unjudged", "aws_iam_role.deploy"],
  ]);
  expect(labeled).toHaveLength(linked.length);
  expect(labeled).toEqual(expect.arrayContaining(linked));
  expect(prose).toMatchSnapshot();
});

test("a plan without other risks has no list", () => {
  const { linked, labeled, isAssured } = risksIn(review(planOf([replaced("aws_route.a", "port", "1", "2")])));
  expect([linked, labeled, isAssured]).toEqual([[], [], true]);
});

test("rows with equal changes share a row only if they have the same risks", () => {
  const change = (address: string) => updated(address, '{"policy": "a"}', '{"policy": "b"}');
  const { rows } = risksIn(review(planOf([change("aws_iam_policy.a"), change("store_topic.b")])));

  expect(rows.map(({ risks }) => risks.length)).toEqual([1, 0]);
  expect(rows[0]?.foldKey).not.toBe(rows[1]?.foldKey);
});

test("the holder of a changed grant links to the policy that changes", () => {
  const plan = reviewTemplates(grantingTemplate("s3:GetObject"), grantingTemplate("s3:PutObject"), {
    schemas,
  });
  const { linked, labeled } = risksIn(plan);
  expect([linked, labeled]).toEqual([[["access", "Policy"]], [["access", "Policy"]]]);
});

test("an unchanged resource that loses its protection is linked and labeled", () => {
  const urn = "urn:pulumi:prod::shop::aws:sqs/queue:Queue::orders";
  const state = (protect: boolean) => ({ urn, type: "aws:sqs/queue:Queue", custom: true, protect });
  const steps = [{ op: "same", urn, oldState: state(true), newState: state(false) }];

  const { linked, labeled } = risksIn(review(JSON.stringify({ steps, changeSummary: { same: 1 } })));
  expect([linked, labeled]).toEqual([[["protection", urn]], [["protection", urn]]]);
});
