// A link to a resource ends with it in view, although a long plan lays out its rows only near the viewport.
/** @module-tag browser */

import { expect, test } from "vitest";
import { PHONE, sharedInspector } from "../support/browser/inspector.js";
import { VIEWPORT } from "../support/browser/page.js";
import { planOf, updated } from "../support/plans.js";

const { page, inspector } = await sharedInspector();

/** Each ten resources have the same tall change, and so share a row. */
const PLAN = planOf(
  Array.from({ length: 400 }, (_, at) => {
    const group = Math.floor(at / 10);
    const side = (value: number) =>
      JSON.stringify(Object.fromEntries([..."abcdef"].map((key) => [key + group, value])));
    return updated(`store_item${group}.n${at}`, side(1), side(2));
  }),
);

test.each([VIEWPORT, PHONE])("at $width px, each link shows its member of a folded row", async (size) => {
  await page.setViewportSize(size);
  await inspector.show(PLAN);

  for (const at of [395, 12, 207, 388, 191, 104]) {
    const address = `store_item${Math.floor(at / 10)}.n${at}`;
    await page
      .locator("why-replace")
      .evaluate((element, address) => Reflect.get(element, "showResource").call(element, address), address);
    await expect.poll(inspector.focusedAddresses).toEqual([address]);
    expect(await inspector.isInView(address), address).toBe(true);
  }
});
