// A keyword for a document format only decides equality, so the rows of its list pair as without a rule.

import { describe, expect, test } from "vitest";
import { compare, type Options, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const rowsOf = (old: object, now: object, options: Options = {}) =>
  compare(old, now, options).rows?.map(({ kind, path }) => `${kind} ${path}`);

const container = (name: string, members: object = {}) => ({ name, image: `shop/${name}:1`, ...members });
const [web, logs, migrate] = [container("web"), container("logs"), container("migrate")];

describe.each<[string, (name: string) => object]>([
  ["ecs-containers", container],
  ["bigquery-schema", (name) => ({ name, type: "STRING", description: `The ${name}` })],
  ["iam-policy", (Sid) => ({ Sid, Effect: "Allow", Action: `${Sid}:Get`, Resource: `arn:${Sid}` })],
  ["gcp-iam", (name) => ({ role: `roles/${name}`, members: [`group:${name}@example.com`] })],
])("%s", (keyword, element) => {
  const rules = { "*": { list: ["immutable", keyword] } };

  describe.each<[string, (list: object[]) => unknown]>([
    ["a list", (list) => list],
    ["a JSON string", (list) => JSON.stringify(list)],
  ])("in %s", (_, written) => {
    const side = (...names: string[]) => ({ list: written(names.map((name) => element(name))) });

    test.each([
      ["an insertion", side("a", "b"), side("c", "a", "b"), "add list[0]"],
      ["a removal", side("c", "a", "b"), side("a", "b"), "delete list[0]"],
    ])("%s is one row", (_, old, now, row) => {
      expect(rowsOf(old, now, { rules })).toEqual([row]);
      expect(compare(old, now, { rules }).verdict.action).toBe("replace");
    });
  });
});

describe("the containers of an ECS type", () => {
  const options = { facts, type: "aws:ecs:TaskDefinition" };
  const task = (...containerDefinitions: object[]) => ({ family: "shop", containerDefinitions });

  test("pair by name", () => {
    const now = task(migrate, web, container("logs", { image: "shop/logs:2" }));
    expect(rowsOf(task(web, logs), now, options)).toEqual([
      "add containerDefinitions[0]",
      "update containerDefinitions[2].image",
    ]);
  });

  test("show a rename", () => {
    const now = task({ ...web, name: "site" }, logs);
    expect(rowsOf(task(web, logs), now, options)).toEqual(["update containerDefinitions[0].name"]);
  });

  test("count a type mismatch beside a move once, not by position", () => {
    const old = task(container("web", { memory: 512 }), logs);
    const report = compare(old, task(logs, container("web", { memory: "512" })), options);

    expect(report.rows).toHaveLength(2);
    expect(toText(report).split("\n")[0]).toMatchInlineSnapshot(`"New revision: 1 key may change"`);
  });

  test("are equal in another order", () => {
    expect(compare(task(web, logs), task(logs, web), options).verdict.action).toBe("no-op");
  });
});

describe.each<[string, (list: object[]) => unknown]>([
  ["a list", (list) => list],
  ["a JSON string", (list) => JSON.stringify(list)],
])("a secret in %s of containers that shift", (_, written) => {
  const withVariable = (name: string, variable: string, value: string) =>
    container(name, { environment: [{ name: variable, value }] });

  test.each([
    ["is found by its name", "DB_PASSWORD", {}],
    ["has a rule for every container", "FRUIT", { "tasks[*].environment[*].value": "secret" }],
    ["has a rule for the list", "FRUIT", { tasks: ["ecs-containers", "secret"] }],
  ])("stays hidden if it %s", (_, variable, secrets) => {
    const old = [withVariable("web", variable, "Plum-7431"), withVariable("logs", variable, "Lime-2208")];
    const now = [withVariable("migrate", variable, "Kiwi-5064"), withVariable("web", variable, "Pear-9952")];
    const rules = { "*": { tasks: "ecs-containers", ...secrets } };
    const report = compare({ tasks: written(old) }, { tasks: written(now) }, { rules });

    expect(report.verdict.action).toBe("update");
    for (const output of [toText(report, { verbose: true }), toMarkdown(report), JSON.stringify(report)])
      expect(output).not.toMatch(/Plum|Lime|Kiwi|Pear/);
  });
});
