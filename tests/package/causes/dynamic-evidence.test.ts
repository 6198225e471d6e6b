// Drift and security alerts for a dynamic resource whose state lacks list elements or masks a value.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { type DynamicStep, dynamicPreview } from "../../support/dynamic-previews.js";

const resourceOf = (step: DynamicStep) => review(dynamicPreview(step)).resources[0];

describe("an unchanged list", () => {
  const inputs = { members: ["ada", "bob", "cyd"] };

  test.each([
    ["first element", ["bob", "cyd"]],
    ["last element", ["ada", "bob"]],
    ["elements", []],
  ])("that lost its %s has drifted", (_, members) => {
    const resource = resourceOf({ inputs, state: { members } });

    expect(resource?.reallyChanges).toBe("yes");
    expect(new Set(resource?.because.map(({ by }) => by))).toEqual(new Set(["remote"]));
  });

  test("that the state lacks was not returned", () => {
    expect(resourceOf({ inputs, state: {} })).toMatchObject({
      reallyChanges: "no",
      because: [{ path: "members", event: "unreturned" }],
    });
  });
});

describe("two masks inside an object", () => {
  const old = { size: 1, connection: { host: "a", password: "[secret]", adminPassword: "first" } };
  const editing = (edit: object) => resourceOf({ state: old, oldInputs: old, inputs: { ...old, ...edit } });

  test.each([
    ["another input", { size: 2 }, []],
    ["a plain member", { connection: { ...old.connection, host: "b" } }, []],
    [
      "a visible security setting",
      { connection: { ...old.connection, adminPassword: "second" } },
      ["connection"],
    ],
    ["nothing", {}, ["connection"]],
  ])("beside an edit of %s", (_, edit, alerts) => {
    const resource = editing(edit);

    expect(resource?.securityChanges.map(({ path }) => path)).toEqual(alerts);
    expect(resource?.rows?.map(({ path }) => path)).toContain("connection.password");
  });
});
