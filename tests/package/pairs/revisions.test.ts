// An edited ECS task definition is a new revision. tests/cli/cases/pairs/rows has the wording.

import { expect, test } from "vitest";
import { type Comparison, compare, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const containers = (image: string) => JSON.stringify([{ name: "web", image }]);

const TASKS = {
  aws_ecs_task_definition: (family: string, image: string) => ({
    family,
    container_definitions: containers(image),
  }),
  "aws:ecs/taskDefinition:TaskDefinition": (family: string, image: string) => ({
    family,
    containerDefinitions: containers(image),
  }),
  "AWS::ECS::TaskDefinition": (Family: string, Image: string) => ({
    Family,
    ContainerDefinitions: [{ Name: "web", Image }],
  }),
};

const isRevision = ({ conclusion }: Comparison) =>
  conclusion?.reasons.some(({ kind }) => kind === "revision");

test.each(Object.entries(TASKS))("%s: a new image is a replacement without an undo", (type, task) => {
  const report = compare(task("ferry", "ferry:1"), task("ferry", "ferry:2"), { type, facts });

  expect(isRevision(report)).toBe(true);
  expect(report.verdict.action).toBe("replace");
  expect(report.conclusion?.fix?.edits).toEqual([]);
  expect(toText(report)).toMatchSnapshot();
});

test.each(Object.entries(TASKS))("%s: another family is no revision", (type, task) => {
  expect(isRevision(compare(task("ferry", "ferry:1"), task("barge", "ferry:2"), { type, facts }))).toBe(
    false,
  );
});

test.each([
  ["alone", "ferry:1", false],
  ["beside an edit", "ferry:2", true],
])("a spurious difference keeps its fix %s", (_, image, expected) => {
  const task = TASKS.aws_ecs_task_definition;
  const report = compare(
    { ...task("ferry", "ferry:1"), network_mode: "awsvpc" },
    { ...task("ferry", image), network_mode: "AWSVPC" },
    { type: "aws_ecs_task_definition", facts, rules: { "*": { network_mode: "case-insensitive" } } },
  );

  expect(isRevision(report)).toBe(expected);
  expect(report.conclusion?.fix?.edits).toMatchObject([{ path: "network_mode", when: "recommended" }]);
});

test("a layer version is no revision, because another stack may use the old one", () => {
  const layer = (s3_key: string) => ({ layer_name: "tools", s3_bucket: "code", s3_key });
  const report = compare(layer("a.zip"), layer("b.zip"), { type: "aws_lambda_layer_version", facts });

  expect([report.verdict.action, isRevision(report)]).toEqual(["replace", false]);
});
