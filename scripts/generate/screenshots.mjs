// Captures the built page in dist/screenshots: `npm run screenshots [PATTERN]`. The pattern selects screenshots by name.
// Those named `screenshot-*` belong in docs/; review them, then copy them there. The others show each state in each viewport.

import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { pageFolder } from "../build/built.mjs";
import { root, runAsScript } from "../process.mjs";
import { browserPath } from "../serve/browser.mjs";
import { serve } from "../serve/serve.mjs";
import { loadExample } from "./example-fixtures.mjs";

const folder = join(root, "dist", "screenshots");

/** The steps before each screenshot, starting from the page's first example. */
const STATES = {
  first: () => undefined,
  fixed: (page) => untilVerdict(page, () => click(page, "Try the edits", ".verdict")),
  inferred: (page) =>
    untilVerdict(page, () =>
      set(page, { type: "", rules: "{}", old: lambda("python3.12", 512), new: lambda("python3.13", "512") }),
    ),
  unanswered: (page) => example(page, "unanswered"),
  modules: (page) => example(page, "modules"),
  real: (page) => example(page, "name"),
  update: (page) => example(page, "retention"),
  undecided: (page) => example(page, "unknown"),
  secrets: (page) => example(page, "masked"),
  details: async (page) => {
    await example(page, "real-in-noise");
    await page.locator("tbody.row button.class").first().click();
    await page.locator(".choices").waitFor();
  },
  plan: (page) => example(page, "terraform"),
  "open-row": (page) => openFirstRow(page, "terraform"),
  "three-sides": (page) => openFirstRow(page, "databricks"),
  invalid: async (page) => {
    await loadExample(page, "invalid");
    await page.locator(".problem").waitFor();
  },
  refused: (page) => untilError(page, { plan: "not a plan" }),
  cascade: (page) => openPlan(page, "cascade.json"),
  "tool-plan": (page) => openPlan(page, "tool-plan.json"),
  empty: (page) => click(page, "Clear", ".empty"),
  type: async (page) => {
    await page.locator("#type").fill("rds");
    await page.locator("#types").waitFor();
  },
  facts: (page) => example(page, "database"),
  options: (page) => click(page, /^Rules and options/, "#rules-field"),
  export: (page) => click(page, "Generate diff()", "pre.preview"),
  "plan-tab": (page) => click(page, "Plan", "#plan-field"),
  docs: async (page) => {
    await page.goto(`${page.url()}docs/differences.html`);
    await page.locator(".example").first().scrollIntoViewIfNeeded();
    await page.locator(".pair .verdict").first().waitFor();
  },
};

const VIEWPORTS = {
  light: { width: 1440, height: 800 },
  dark: { width: 1440, height: 800, colorScheme: "dark" },
  wide: { width: 1920, height: 1080 },
  narrow: { width: 390, height: 844 },
  "narrow-dark": { width: 390, height: 844, colorScheme: "dark" },
  "color-blind": { width: 1280, height: 800, vision: "deuteranopia" },
};

/** Narrower than a desktop, because a README scales its images down. They end where the content does. */
const FOR_DOCS = { width: 1280, height: 1400, fitsContent: true };

const SCREENSHOTS = [
  ["screenshot-pair", STATES.first, FOR_DOCS],
  ["screenshot-replaces", STATES.cascade, FOR_DOCS],
  ["screenshot-tool-plan", STATES["tool-plan"], FOR_DOCS],
  ...Object.entries(VIEWPORTS).flatMap(([suffix, viewport]) =>
    Object.entries(STATES).map(([name, prepare]) => [`${name}-${suffix}`, prepare, viewport]),
  ),
];

await runAsScript(import.meta.url, async ([pattern = ""]) => {
  const selected = SCREENSHOTS.filter(([name]) => new RegExp(pattern).test(name));
  mkdirSync(folder, { recursive: true });
  const { url, close } = await serve(pageFolder, 0);
  const browser = await chromium.launch({
    executablePath: browserPath(),
    args: ["--no-sandbox", "--disable-gpu"],
  });
  try {
    for (const screenshot of selected) await capture(browser, url, screenshot);
  } finally {
    await browser.close();
    await close();
  }
  console.log(`${selected.length} screenshots in dist/screenshots`);
});

async function capture(browser, url, [name, prepare, viewport]) {
  const { width, height, colorScheme = "light", vision = "none", fitsContent = false } = viewport;
  const page = await browser.newPage({ viewport: { width, height }, colorScheme });
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setEmulatedVisionDeficiency", { type: vision });
  await page.goto(url);
  await page.locator(".marked").first().waitFor();
  await prepare(page);
  await page.locator(".toast").waitFor({ state: "detached" });
  if (fitsContent) await fitContent(page, width);
  await page.screenshot({ path: join(folder, `${name}.png`) });
  await page.close();
}

/** Ends the viewport below the element, and removes the traces of the pointer and the focus. */
async function fitContent(page, width) {
  await page.mouse.move(0, 0);
  const bottom = await page.locator("why-replace").evaluate(async (element) => {
    element.shadowRoot.activeElement?.blur();
    await element.updateComplete;
    scrollTo(0, 0);
    return element.getBoundingClientRect().bottom;
  });
  await page.setViewportSize({ width, height: Math.ceil(bottom) + 16 });
}

/** Runs an action, and waits until its verdict is rendered. */
async function untilVerdict(page, action) {
  const next = await page.evaluateHandle(() => ({
    verdict: new Promise((resolve) =>
      addEventListener("why-replace-verdict", ({ detail }) => resolve(detail)),
    ),
  }));
  await action();
  const { format } = await next.evaluate(({ verdict }) => verdict);
  await page.locator(format === "pair" ? ".pair .verdict" : "#list[aria-busy=false]").waitFor();
}

function set(page, properties) {
  return page.locator("why-replace").evaluate((element, all) => void Object.assign(element, all), properties);
}

async function openFirstRow(page, id) {
  await example(page, id);
  await page.locator(".resource > summary").first().click();
  await page.locator(".resource .detail").waitFor();
}

function example(page, id) {
  return untilVerdict(page, () => loadExample(page, id));
}

function openPlan(page, name) {
  const file = { name: "plan.json", mimeType: "", buffer: readFileSync(join(root, "examples", name)) };
  return untilVerdict(page, () => page.locator("#new-file").setInputFiles(file));
}

async function untilError(page, properties) {
  await set(page, properties);
  await page.locator(".problem").waitFor();
}

async function click(page, name, result) {
  const button = page.getByRole("button", { name, exact: true });
  if (!(await button.isVisible())) await page.locator("#menu").click();
  await button.click();
  await page.locator(result).waitFor();
}

function lambda(runtime, memory_size) {
  const role = "arn:aws:iam::123456789012:role/resize";
  return JSON.stringify(
    { function_name: "resize", role, handler: "app.handler", runtime, memory_size },
    null,
    2,
  );
}
