// The module's allocator reuses freed memory, and grows the memory in proportion to its size.
/** @module-tag smoke */

import { expect, test } from "vitest";
import { packed } from "../../support/packed.js";

/** A fresh copy of the package, and the size of its memory in bytes. */
async function freshModule() {
  const instances: WebAssembly.Instance[] = [];
  const { Instance } = WebAssembly;
  class RecordedInstance extends Instance {
    constructor(module: WebAssembly.Module, imports?: WebAssembly.Imports) {
      super(module, imports);
      instances.push(this);
    }
  }

  const api = await packed().load();
  Object.assign(WebAssembly, { Instance: RecordedInstance });
  await api.init().finally(() => Object.assign(WebAssembly, { Instance }));

  const { memory } = instances[0]?.exports ?? {};
  return { api, size: () => (memory as WebAssembly.Memory).buffer.byteLength };
}

test("disposed reports leave no memory behind", async () => {
  const { api, size } = await freshModule();
  const sizeAfterReports = () => {
    for (let index = 0; index < 300; index++) {
      const report = api.compare(
        { note: "x".repeat(2_000), size: index },
        { note: "y".repeat(2_000), size: index + 1 },
      );
      api.toText(report);
      report.dispose();
    }
    return size();
  };

  const warmSize = sizeAfterReports();
  expect(sizeAfterReports()).toBe(warmSize);
});

test("many small allocations grow the memory by at least an eighth each time", async () => {
  const { api, size } = await freshModule();
  const entries = Array.from({ length: 20 }, (_, index) => ({
    address: `r${index}`,
    old: { note: "x".repeat(2_000) },
    new: { index },
  }));

  const sizes = new Set<number>();
  const plans = Array.from({ length: 200 }, () => {
    const plan = api.review(JSON.stringify(entries));
    sizes.add(size());
    return plan;
  });
  for (const plan of plans) plan.dispose();

  const pages = [...sizes].map((bytes) => bytes / 65_536);
  const smallSteps = pages.filter((before, index) => {
    const after = pages[index + 1];
    return after !== undefined && after - before < Math.floor(before / 8);
  });
  expect(pages.length).toBeGreaterThan(3);
  expect(smallSteps).toEqual([]);
});
