// A supplied parameter is assumed to be deployed already, unless it selects a mapping entry that is new.

import { describe, expect, test } from "vitest";
import { gate, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const json = JSON.stringify;
const [REGION, SIZE] = [{ Ref: "AWS::Region" }, { Ref: "Size" }];
const lookup = (...keys: unknown[]) => ({ "Fn::FindInMap": keys });
const [SMALL, BOTH] = [{ small: "ami-1" }, { small: "ami-1", large: "ami-2" }];

const template = (Mappings: object, ImageId: object = lookup("Images", REGION, SIZE), NoEcho = false) =>
  json({
    Parameters: { Size: { Type: "String", NoEcho } },
    Mappings,
    Resources: { Host: { Type: "AWS::EC2::Instance", Properties: { ImageId } } },
  });
const images = (Images: object, ImageId?: object, NoEcho?: boolean) => template({ Images }, ImageId, NoEcho);

function outcome(old: string, now: string, options: object = {}) {
  const plan = reviewTemplates(old, now, { schemas, parameters: { Size: "large" }, ...options });
  const host = plan.resources.find(({ address }) => address === "Host");
  return { gate: gate(plan, { failOn: ["replace"] }).result, certainty: host?.happens?.certainty };
}

const POSSIBLE = { gate: "failed", certainty: "possible" };

describe("a new entry is a possible change", () => {
  const bySize = lookup("Images", SIZE, REGION);
  const joined = lookup("Images", { "Fn::Join": ["-", [SIZE, REGION]] }, "Id");

  test.each([
    ["in every region", images({ eu: SMALL }), images({ eu: BOTH })],
    ["in one region", images({ eu: SMALL, us: BOTH }), images({ eu: BOTH, us: BOTH })],
    [
      "as the first key",
      images({ small: { eu: "ami-1" } }, bySize),
      images({ small: { eu: "ami-1" }, large: { eu: "ami-2" } }, bySize),
    ],
    [
      "as a part of a key",
      images({ "small-eu": { Id: "ami-1" } }, joined),
      images({ "small-eu": { Id: "ami-1" }, "large-eu": { Id: "ami-2" } }, joined),
    ],
    [
      "in another mapping",
      images({ eu: SMALL }),
      template({ Amis: { eu: BOTH } }, lookup("Amis", REGION, SIZE)),
    ],
    ["for a NoEcho parameter", images({ eu: SMALL }, undefined, true), images({ eu: BOTH }, undefined, true)],
  ])("%s", (_, old, now) => {
    expect(outcome(old, now)).toEqual(POSSIBLE);
  });

  test("in a nested stack", () => {
    const root = (TemplateURL: string) =>
      json({
        Parameters: { Size: { Type: "String" } },
        Resources: {
          Data: {
            Type: "AWS::CloudFormation::Stack",
            Properties: { TemplateURL, Parameters: { Size: SIZE } },
          },
        },
      });
    const options = {
      oldNestedTemplates: { "a.json": images({ eu: SMALL }) },
      nestedTemplates: { "b.json": images({ eu: BOTH }) },
    };
    expect(outcome(root("a.json"), root("b.json"), options)).toEqual(POSSIBLE);
  });
});

test.each([
  ["a new region", images({ eu: BOTH }), images({ eu: BOTH, us: BOTH }), {}],
  ["another new entry", images({ eu: SMALL }), images({ eu: BOTH }), { parameters: { Size: "small" } }],
  ["an entry that both lack", images({ eu: SMALL }), images({ eu: SMALL, us: SMALL }), {}],
  [
    "a stated old value",
    images({ eu: SMALL, us: BOTH }),
    images({ eu: BOTH, us: BOTH }),
    { oldParameters: { Size: "large" } },
  ],
])("%s is no change", (_, old, now, options) => {
  expect(outcome(old, now, options).gate).toBe("passed");
});

test.each([
  ["a doubt, with its reason", {}],
  ["a fact, if the old value is given", { Size: "small" }],
])("another value is worded as %s", (_, oldParameters) => {
  const options = { schemas, parameters: { Size: "large" }, oldParameters };
  const { diagnostics } = reviewTemplates(images({ eu: SMALL }), images({ eu: BOTH }), options);
  expect(
    diagnostics.filter(({ code }) => code === "prediction-cause").map(({ message }) => message),
  ).toMatchSnapshot();
});
