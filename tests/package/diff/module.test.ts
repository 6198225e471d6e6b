// The rules that `diff` keeps in each module.

import { describe, expect, test, vi } from "vitest";
import * as large from "whyreplace";
import * as small from "whyreplace/diff";
import * as largeModule from "#package/bridge/module.js";
import * as smallModule from "#package/diff/module.js";

describe.each([
  ["whyreplace/diff", small.diff, smallModule.runtime],
  ["whyreplace", large.diff, largeModule.runtime as unknown as typeof smallModule.runtime],
])("%s", (_, diff, runtime) => {
  const actionFor = (key: string) =>
    diff({ [key]: 1 }, { [key]: 2 }, { rules: { "*": { [key]: "immutable" } }, oldIs: "inputs" }).action;

  test("a repeated call reads only the entries for its type", () => {
    const read = new Set<string | symbol>();
    const rules = new Proxy(
      { "*": {}, topic: {}, queue: {} },
      {
        get(target, name) {
          read.add(name);
          return Reflect.get(target, name);
        },
      },
    );
    diff({}, {}, { rules, type: "topic", oldIs: "inputs" });
    expect(read).toContain("queue");

    read.clear();
    diff({}, {}, { rules, type: "topic", oldIs: "inputs" });
    expect(read).toEqual(new Set(["*", "topic"]));
  });

  test("memory stops growing if every call has new rules", () => {
    const memoryAfter = (prefix: string) => {
      for (let index = 0; index < 10_000; index++) actionFor(`${prefix}${index}`);
      return runtime.call((module) => module.linearMemory().buffer.byteLength);
    };
    const warm = memoryAfter("a");
    expect(memoryAfter("b")).toBeLessThan(1.1 * warm);
  });

  test("an unchanged resource reaches the module once, until the cache is full", () => {
    const rules = { "*": { unchanged: ["computed", "stable"] } };
    const callsFor = (document: object) => {
      const call = vi.spyOn(runtime, "call");
      diff(document, { ...document }, { rules, oldIs: "inputs" });
      const count = call.mock.calls.length;
      call.mockRestore();
      return count;
    };
    expect(callsFor({ size: 1 })).toBeGreaterThan(0);
    expect(callsFor({ size: 2 })).toBe(0);

    for (let index = 0; index < 4096; index++)
      diff({ [index]: 1 }, { [index]: 1 }, { rules, oldIs: "inputs" });
    expect(callsFor({ size: 3 })).toBe(1);
  });

  test("the same rules work after a trap", () => {
    expect(actionFor("name")).toBe("replace");
    const trap = () => {
      throw new WebAssembly.RuntimeError("memory access out of bounds");
    };
    expect(() => runtime.call(trap)).toThrow(WebAssembly.RuntimeError);
    expect(actionFor("name")).toBe("replace");
  });
});

test("each module keeps its rules while the other one is used", () => {
  const decideInBoth = () => {
    for (const { diff } of [small, large]) diff({ a: 1 }, { a: 2 }, { rules: {}, oldIs: "inputs" });
  };
  decideInBoth();

  const call = vi.spyOn(smallModule.runtime, "call");
  decideInBoth();
  const count = call.mock.calls.length;
  call.mockRestore();
  expect(count).toBe(1);
});
