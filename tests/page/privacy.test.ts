// Nothing leaves the page: tried from inside it, and seen from outside, by its own host and by another.
/** @module-tag browser */

import { createHash } from "node:crypto";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
/** Another origin, which records every request and serves a page without a policy. */
let other: Server;
let address: string;
const reached: string[] = [];

beforeAll(async () => {
  other = createServer((request, response) => {
    reached.push(`${request.method} ${request.url}`);
    const headers = { "Access-Control-Allow-Origin": "*", "Content-Type": "text/html" };
    response.writeHead(200, headers).end('<!doctype html><link rel="icon" href="data:,">');
  });
  other.on("upgrade", (request, socket) => {
    reached.push(`UPGRADE ${request.url}`);
    socket.destroy();
  });
  await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
  address = `http://127.0.0.1:${(other.address() as AddressInfo).port}/`;
});

afterAll(async () => {
  await new Promise((resolve) => other.close(resolve));
});

const PAGES = ["index.html", "why-replace.html", "embed.html"];

/** Every way out that a policy can close, as a script of the page would take it to send something with `url`. */
const WAYS: Readonly<Record<string, string>> = {
  fetch: "fetch(url)",
  "fetch-without-cors": 'fetch(url, { mode: "no-cors", method: "POST", body: "x", keepalive: true })',
  xhr: 'const request = new XMLHttpRequest(); request.open("GET", url); request.send()',
  "web-socket": 'new WebSocket(url.replace("http", "ws"))',
  "event-source": "new EventSource(url)",
  beacon: 'navigator.sendBeacon(url, "x")',
  ping: 'add("a", { href: "#ping", ping: url }).click()',
  image: "new Image().src = url",
  "image-in-svg": 'svg("image", url)',
  "use-in-svg": 'svg("use", url + "#a")',
  "image-of-a-style": 'style("background", url)',
  "filter-of-a-style": 'style("filter", url + "#a")',
  cursor: 'style("cursor", url, ", auto")',
  poster: 'add("video", { poster: url })',
  video: 'add("video", { src: url })',
  font: 'new FontFace("x", "url(" + url + ")").load()',
  "style-sheet": 'add("link", { rel: "stylesheet", href: url })',
  "import-of-a-known-file": 'import((document.querySelector("script[src]")?.src ?? url) + "?secret")',
  script: 'add("script", { src: trusted(url) })',
  "script-by-hash": 'add("script", { src: trusted(url), integrity: allowedHash })',
  import: "import(url)",
  worklet: "CSS.paintWorklet.addModule(url)",
  "module-preload": 'add("link", { rel: "modulepreload", href: url })',
  "module-preload-by-hash": 'add("link", { rel: "modulepreload", href: url, integrity: allowedHash })',
  preload: 'add("link", { rel: "preload", as: "image", href: url })',
  "preload-by-hash": 'add("link", { rel: "preload", as: "script", href: url, integrity: allowedHash })',
  prefetch: 'add("link", { rel: "prefetch", href: url })',
  frame: 'add("iframe", { src: url })',
  object: 'add("object", { data: url })',
  form: 'add("form", { action: url, method: "post", target: "_blank" }).submit()',
  worker: 'worker("fetch", url)',
  "import-of-a-worker": 'worker("importScripts", url)',
};

/** Code shared by all channels. */
const COMMON = `
  const add = (name, attributes) => {
    const element = Object.assign(document.createElement(name), attributes);
    document.body.append(element);
    return element;
  };
  const svg = (name, href) => {
    const [image, part] = ["svg", name].map((name) => document.createElementNS("http://www.w3.org/2000/svg", name));
    part.setAttribute("href", href);
    image.append(part);
    document.body.append(image);
  };
  const style = (property, url, more = "") => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("html { " + property + ": url(" + url + ")" + more + " }");
    document.adoptedStyleSheets.push(sheet);
  };
  const trusted = (url) => {
    window.policy ??= trustedTypes.createPolicy("whyreplace", { createScriptURL: (url) => url });
    return window.policy.createScriptURL(url);
  };
  const worker = (call, url) => new Worker(trusted(URL.createObjectURL(new Blob([call + "('" + url + "')"]))));
  const allowedHash = /sha256-[^']+/.exec(document.querySelector("meta[http-equiv]")?.content)?.[0] ?? "";
`;

/** Tries every channel to a host, ignoring failures. */
async function tryToSend(page: Page, host: string) {
  for (const [name, way] of Object.entries(WAYS)) {
    const url = JSON.stringify(`${host}${name}`);
    await page.evaluate(`(async (url) => { ${COMMON} ${way} })(${url}).catch(() => {})`);
  }
}

/** Uses the page's own worker policy, so that the test script has the same access as the page. */
async function insider(): Promise<BrowserContext> {
  const context = await site.context();
  await context.addInitScript(() => {
    const { trustedTypes } = window as unknown as {
      trustedTypes: { createPolicy(...args: unknown[]): unknown };
    };
    const create = trustedTypes.createPolicy.bind(trustedTypes);
    trustedTypes.createPolicy = (...args) => {
      const policy = create(...args);
      if (args[0] === "whyreplace") Object.assign(window, { policy });
      return policy;
    };
  });
  return context;
}

const CONTROL = "control-";

/** Uses every channel in a page without a policy, and waits until all requests have arrived. */
async function expectControlToArrive(control: Page) {
  await tryToSend(control, `${address}${CONTROL}`);
  const hasArrived = (way: string) =>
    reached.some((request) => request.replace("?secret", "").endsWith(`/${CONTROL}${way}`));
  await expect.poll(() => Object.keys(WAYS).filter((way) => !hasArrived(way))).toEqual([]);
}

test.each(PAGES)("%s sends nothing to its own host or another", async (file) => {
  const context = await insider();
  const page = await context.newPage();
  const control = await context.newPage();
  await control.goto(address);
  // On a busy machine, the network can be idle before the parser has reached the page's own scripts.
  await page.goto(`${site.url}${file}`, { waitUntil: "load" });
  await page.waitForLoadState("networkidle");
  site.requests.length = 0;
  reached.length = 0;
  for (const host of [site.url, address]) await tryToSend(page, host);
  // The control shows that each channel works, and starts later than any request that could have leaked.
  await expectControlToArrive(control);
  expect([...site.requests, ...reached].filter((request) => !request.includes(CONTROL))).toEqual([]);
  await context.close();
});

test("the page requests only its own files, and none after loading", { tags: "smoke" }, async () => {
  const context = await site.context();
  const asked: string[] = [];
  context.on("request", (request) => asked.push(request.url()));
  const shown = await site.page(context);
  const own = asked.filter((url) => !/^(?:blob|data):/.test(url));
  expect(own.every((url) => url.startsWith(site.url))).toBe(true);
  expect(own.length).toBeGreaterThan(2);
  asked.length = 0;
  await context.setOffline(true);
  const told = await shown.compare('{"token": "a"}', '{"token": "b"}', '{"*": {"token": "immutable"}}');
  expect(told.verdict.replaces).toEqual(["token"]);
  // Another worker starts without the network too.
  await shown.page.evaluate(() => {
    const second = Object.assign(document.createElement("why-replace"), {
      old: '{"a": 1}',
      new: '{"a": 2}',
    });
    document.querySelector("main")?.append(second);
  });
  await shown.page.locator("why-replace").nth(1).locator(".verdict").waitFor();
  expect(asked.filter((url) => !url.startsWith("blob:"))).toEqual([]);
  expect(shown.faults).toEqual([]);
  await context.close();
});

test.each(PAGES)("the head of %s ends with the policy, and nothing loads after it", async (file) => {
  const html = await (await fetch(`${site.url}${file}`)).text();
  const [before = "", behind = ""] = html.split(
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'wasm-unsafe-eval'; worker-src blob:; img-src data:; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'; trusted-types lit-html whyreplace">`,
  );
  expect(behind).toMatch(/^\s*<\/head>/);
  expect(behind).not.toMatch(/<(?:script|link|style)\b/);
  // Others would run before the policy is read.
  expect(before).toContain('<script type="module"');
  expect(before).not.toMatch(/<script(?! type="module")/);
});

test("the files match the hashes that the page lists", { tags: "smoke" }, async () => {
  const html = await (await fetch(site.url)).text();
  const said = [...html.matchAll(/<code>([0-9a-f]{64})<\/code> (\S+)/g)];
  const loaded = [...html.matchAll(/(?:src|href)="\.\/(assets\/[^"]+)"/g)].map(([, file]) => file);
  expect(said.map(([, , file]) => file)).toEqual(expect.arrayContaining(loaded));
  for (const [, hash, file] of said) {
    const content = Buffer.from(await (await fetch(`${site.url}${file}`)).arrayBuffer());
    expect(createHash("sha256").update(content).digest("hex"), file).toBe(hash);
  }
});
