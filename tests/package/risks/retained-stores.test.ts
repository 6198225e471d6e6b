// A retained object keeps its data, but whatever takes its place starts without it.

import { describe, expect, test } from "vitest";
import { gate, type Plan, review, reviewTemplates, unknown } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const stakeOf = (plan: Plan, address: string) =>
  plan.resources.find((each) => each.address === address)?.atStake;

describe("a retained object of an unknown type", () => {
  const results = (plan: Plan) =>
    (["data-loss", "stateful"] as const).map((condition) => gate(plan, { failOn: [condition] }).result);
  const entry = { address: "orders", type: "Database", retain: true, old: { zone: "a" } };

  test("fails only `stateful` if it is replaced", () => {
    const plan = review([{ ...entry, action: "replace", new: { zone: "b" } }]);
    expect(stakeOf(plan, "orders")).toMatchObject({ ending: "kept", caveat: "assumed" });
    expect(results(plan)).toEqual(["passed", "failed"]);
  });

  test("passes both data gates if it only leaves the state", () => {
    expect(results(review([{ ...entry, action: "delete" }]))).toEqual(["passed", "passed"]);
  });
});

describe("a retained store", () => {
  const database = (values: object) => ({ type: "aws_db_instance", ...values });
  const old = database({
    address: "orders",
    action: "delete",
    retain: true,
    old: { identifier: "orders", engine: "mysql", address: "orders.rds.example.com" },
  });

  function caveatWith(url: unknown, created: object = {}) {
    const successor = database({
      address: "sales",
      action: "create",
      new: { db_name: "sales", engine: "postgres", ...created },
    });
    const user = {
      address: "api",
      type: "aws_lambda_function",
      action: "update",
      dependsOn: ["sales"],
      old: { environment: { URL: "mysql://orders.rds.example.com:3306/shop", MODE: "a" } },
      new: { environment: { URL: url, MODE: "b" } },
    };
    return stakeOf(review([old, successor, user]), "orders")?.caveat;
  }

  test("is superseded if a reference to it now comes from a created store", () => {
    expect(caveatWith(unknown())).toBe("superseded");
  });

  test("is not superseded if the reference stays, or moves to an existing store", () => {
    expect(caveatWith("mysql://orders.rds.example.com:3306/shop")).toBeUndefined();
    expect(caveatWith("mysql://archive.rds.example.com:3306/shop")).toBeUndefined();
  });

  test("is not superseded by a store that is restored, but a final snapshot restores nothing", () => {
    expect(caveatWith(unknown(), { snapshot_identifier: "orders-copy" })).toBeUndefined();
    expect(caveatWith(unknown(), { final_snapshot_identifier: "sales-end" })).toBe("superseded");
  });

  test("is superseded through an attribute in a template's string", () => {
    const template = (id: string, key: string) => ({
      Resources: {
        [id]: {
          Type: "AWS::DynamoDB::Table",
          DeletionPolicy: "Retain",
          Properties: { KeySchema: [{ AttributeName: key, KeyType: "HASH" }] },
        },
        Pointer: { Type: "AWS::SSM::Parameter", Properties: { Value: { "Fn::Sub": `\${${id}.Arn}/index` } } },
      },
    });
    const plan = reviewTemplates(template("Orders", "id"), template("Sales", "pk"), { schemas });
    expect(stakeOf(plan, "Orders")?.caveat).toBe("superseded");
  });
});
