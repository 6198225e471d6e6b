// A page object for a plan's document.

import type { Locator, Page } from "playwright-core";
import { beforeEach } from "vitest";
import { exactly, type Shown, Site, VIEWPORT } from "./page.js";
import { terraformPlan } from "./plan.js";

export const PHONE = { width: 390, height: 844 };

export const oneLine = (text: string): string => text.replace(/\s+/g, " ").trim();

export class Inspector {
  constructor(readonly page: Page) {}

  /** Waits until all batches have arrived. */
  async loaded(): Promise<void> {
    await this.page.locator("#list[aria-busy=false]").waitFor({ state: "attached" });
  }

  /** The row at an address. A planned change precedes the drift of its resource. */
  resource(address: string | RegExp): Locator {
    const hasText = typeof address === "string" ? exactly(address) : address;
    return this.page
      .locator(".resource:not([hidden])", { has: this.page.locator(".address", { hasText }) })
      .first();
  }

  /** Opens a row, by default the first. */
  async open(address: string | RegExp = /(?:)/): Promise<Locator> {
    const row = this.resource(address);
    await row.locator("> summary .action").click();
    await row.locator(".detail").waitFor();
    return row;
  }

  async close(address: string): Promise<void> {
    const row = this.resource(address);
    await row.locator("> summary .action").click();
    await row.locator(".detail").waitFor({ state: "detached" });
  }

  /** Opens every row, including the members of folds and the rows that load on request. */
  async openAll(): Promise<void> {
    await this.loaded();
    await this.page.locator("#list").evaluate(async (list) => {
      const clickAll = (selector: string) => {
        for (const element of list.querySelectorAll<HTMLElement>(selector)) element.click();
      };
      const untilGone = async (selector: string) => {
        do await new Promise((resolve) => setTimeout(resolve, 20));
        while (list.querySelector(selector));
      };

      clickAll(".unloaded button");
      await untilGone(".unloaded");

      clickAll(".resource:not([open]) > summary, [data-member]");
      await untilGone(".resource:not(:has(> .detail))");
    });
  }

  /** Includes text that the browser has not laid out yet. */
  async texts(selector: string): Promise<string[]> {
    return (await this.page.locator(selector).allTextContents()).map(oneLine);
  }

  filter(name: string): Locator {
    return this.page.getByRole("radio", { name });
  }

  search(query: string): Promise<void> {
    return this.page.getByRole("searchbox").fill(query);
  }

  // The readers below are bound, so that `expect.poll` can take them.

  /** The addresses that no filter hides. */
  readonly addresses = () => this.texts(".resource:not([hidden]) .address, [data-member]:not([hidden] *)");
  readonly openAddresses = () => this.texts(".resource[open]:has(> .detail) .address");
  readonly focusedAddresses = () => this.texts("summary:focus .address, [data-member]:focus");
  readonly equivalentAddresses = () => this.texts('.subject:has-text("equivalent by your rules") .address');
  readonly filters = () => this.texts(".filter");
  readonly status = () => this.page.locator("#status").innerText();
  readonly totals = () => this.page.locator(".plan-summary :is(h2, .totals)").last().innerText();

  /** Whether the start of a row is in the viewport once the layout has settled. */
  isInView(address: string): Promise<boolean> {
    return this.resource(address).evaluate(async (row) => {
      for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);

      const { top } = row.getBoundingClientRect();
      return top >= 0 && top < innerHeight - 40;
    });
  }
}

/** The inspector of the standalone page. */
export class PageInspector extends Inspector {
  constructor(private readonly shown: Shown) {
    super(shown.page);
  }

  /** Pastes text into the page, outside any field unless one is named. */
  async paste(text: string, field = ""): Promise<void> {
    await this.page.locator(field || "body").evaluate((target, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text", text);

      const options = { clipboardData, bubbles: true, composed: true, cancelable: true };
      target.dispatchEvent(new ClipboardEvent("paste", options));
    }, text);
  }

  /** Pastes a plan, and waits for its whole document. */
  async show(plan = terraformPlan()): Promise<void> {
    await this.shown.after(() => this.paste(plan));
    await this.loaded();
  }

  /** Pastes a plan, and opens one of its rows. */
  async showRow(plan = terraformPlan(), address = "store_topic.orders"): Promise<Locator> {
    await this.show(plan);
    return this.open(address);
  }

  /** Expands a difference, which shows its rule controls. */
  async expand(path: string, scope = this.page.locator("#list")): Promise<Locator> {
    const difference = scope.locator(this.shown.row(path));
    await difference.locator("button.disclosure").click();
    await difference.locator(".choices").waitFor();
    return difference;
  }

  async normalize(path: string, scope?: Locator): Promise<void> {
    const difference = await this.expand(path, scope);
    await difference.getByRole("button", { name: /^Normalize/ }).click();
  }
}

/** One page for the tests of a file, so that leftover state from one plan would break the next. */
export async function sharedInspector() {
  const site = await Site.open();
  const shown = await site.page();
  const { page } = shown;

  beforeEach(async () => {
    await page.setViewportSize(VIEWPORT);
    await shown.clear();
    await page.locator(".empty").waitFor();
  });
  return { site, shown, page, inspector: new PageInspector(shown) };
}
