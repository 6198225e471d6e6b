// `npm run check -- environments [NAME...]`: the packed package where its users have it: under other runtimes, compilers, bundlers and
// frameworks. Each row installs what it needs from the registry into a folder of its own, so this takes minutes and a network.

import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { chromium } from "playwright-core";
import { buildPackage, packPackage } from "../build/build.mjs";
import { npm, runAsScript } from "../process.mjs";
import { sample } from "../real-tools/pulumi/samples.mjs";
import { browserPath } from "../serve/browser.mjs";
import { serve } from "../serve/serve.mjs";
import { INSTALLATION_ROUTES } from "./installation.mjs";

/** Turns off the tools' telemetry and update checks. */
const ENV = {
  ...process.env,
  DENO_NO_UPDATE_CHECK: "1",
  DO_NOT_TRACK: "1",
  NEXT_TELEMETRY_DISABLED: "1",
  npm_config_update_notifier: "false",
  WRANGLER_HIDE_BANNER: "true",
  WRANGLER_SEND_ERROR_REPORTS: "false",
  WRANGLER_SEND_METRICS: "false",
};

const WORKER_DATE = "2025-01-01";
/** The start of a gzip stream in Base64. */
const EMBEDDED_MODULE = /H4sI[\w+/]{1000}/;

/** The program that every environment runs, on both modules. Its `answer` is "FINE" on success. */
const PROGRAM = `
  const rules = { "*": { a: ["integer", "immutable"] } };
  const { verdict, conclusion } = whyreplace.compare('{"a": "1"}', { a: 1 }, { rules, rulesApplied: false });
  const bad = whyreplace.compare("{", "{}").diagnostics.length;
  const plan = whyreplace.review(JSON.stringify([{ address: "a.b", type: "a", old: { x: 1 }, new: { x: 2 } }]));
  const bucket = whyreplace.compare({ bucket: "a" }, { bucket: "b" }, { type: "aws_s3_bucket", facts });
  const decided = small.diff({ a: "1", b: "2" }, { a: small.unknown(), b: 2 }, { rules, oldIs: "inputs" });
  const said = [
    verdict.action, conclusion.normalized.action, bad, plan.resources[0].verdict.action, bucket.verdict.action,
    decided.action, decided.atLeast, decided.typeMismatches[0].path,
  ].join(" ");
  const expected = "replace no-op 1 update replace replace update b";
  const answer = said === expected && whyreplace.toMarkdown(plan).includes("a.b") ? "FINE" : said;
`;
const IMPORTS = `import * as whyreplace from "whyreplace";
import * as small from "whyreplace/diff";
import { facts } from "whyreplace/provider-facts";
`;
const INIT = "Promise.all([whyreplace.init(), small.init()])";
const WITH_IMPORT = `${IMPORTS}await ${INIT};\n${PROGRAM}`;
const WITH_REQUIRE = `const whyreplace = require("whyreplace");
const small = require("whyreplace/diff");
const { facts } = require("whyreplace/provider-facts");
${PROGRAM}`;
const PRINTED = "console.log(answer);\n";
const SHOWN = "document.title = answer;\n";
const PAGE = (script) =>
  `<!doctype html><title>wait</title><script type="module" src="${script}"></script>\n`;

const TYPED = `import { compare, init, type Comparison, type RuleSet } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";
import { schemas } from "whyreplace/cloudformation-schemas";
import { diff, type Diff } from "whyreplace/diff";
import { facts } from "whyreplace/provider-facts";
export const table: string = schemas;
export const rules: RuleSet = { "*": { a: ["integer"] } };
export const answer: Comparison = compare('{"a": "1"}', null, { rules, facts });
export const started: Promise<void> = init();
export const words: number = CATALOGUE.length;
export const decided: Diff = diff({ a: "1" }, { a: 1 }, { rules, oldIs: "inputs" });
// @ts-expect-error
diff({}, {}, { rules: { "*": { a: "interger" } }, oldIs: "inputs" });
`;
const typed = (about, compiler, options, more = {}) => ({
  name: `TypeScript, ${about}`,
  install: [compiler],
  files: {
    "a.ts": TYPED,
    "tsconfig.json": JSON.stringify({
      compilerOptions: { strict: true, target: "es2022", noEmit: true, skipLibCheck: false, ...options },
      files: ["a.ts"],
    }),
    ...more,
  },
  run: (folder) => `${tool(folder, "tsc", "-p", ".")}FINE`,
});

const vite = (version) => ({
  name: `Vite ${version}, development server and build`,
  install: [`vite@${version}`],
  files: {
    "index.html": PAGE("/a.js"),
    "a.js": WITH_IMPORT + SHOWN,
    "vite.config.js": "export default { build: { target: 'es2022' } };\n",
  },
  run: async (folder) => {
    const port = 5170 + version;
    const server = spawn(process.execPath, [join(folder, "node_modules/vite/bin/vite.js"), "--port", port], {
      cwd: folder,
      stdio: "ignore",
    });
    try {
      const inDevelopment = await titleOf(`http://localhost:${port}/`);
      if (inDevelopment !== "FINE") return `in development: ${inDevelopment}`;
    } finally {
      server.kill();
    }
    tool(folder, "vite", "build");
    const unused = wasmFilesIn(join(folder, "dist"));
    if (unused.length > 0) return `unused files: ${unused.join(", ")}`;
    return titleIn(join(folder, "dist"));
  },
});

const bundled = (name, install, files, build) => ({
  name,
  install,
  files: { "index.html": PAGE("/out/a.js"), "a.js": WITH_IMPORT + SHOWN, ...files },
  run: (folder) => {
    build(folder);
    const unused = wasmFilesIn(join(folder, "out"));
    if (unused.length > 0) return `unused files: ${unused.join(", ")}`;
    return titleIn(folder);
  },
});

const ROWS = [
  ...Object.entries(INSTALLATION_ROUTES).map(([route, source]) => ({
    name: `Installation from ${route}`,
    source,
    files: { "a.mjs": WITH_IMPORT + PRINTED, "a.cjs": WITH_REQUIRE + PRINTED },
    run: (folder) => {
      const plan = "node_modules/whyreplace/examples/plan.json";
      const { summary } = JSON.parse(tool(folder, "whyreplace", plan, "--json"));
      if (!(summary.happens.replace > 0)) return "the command line found no replacement";
      return (
        ["a.mjs", "a.cjs"].map((file) => node(folder, file).trim()).find((output) => output !== "FINE") ??
        "FINE"
      );
    },
  })),
  { name: "Node, import", files: { "a.mjs": WITH_IMPORT + PRINTED }, run: (folder) => node(folder, "a.mjs") },
  {
    name: "Node, require",
    files: { "a.cjs": WITH_REQUIRE + PRINTED },
    run: (folder) => node(folder, "a.cjs"),
  },
  {
    name: "Node, the element on a server",
    files: { "a.mjs": 'import "whyreplace/element";\nconsole.log("FINE");\n' },
    run: (folder) => node(folder, "a.mjs"),
  },
  {
    name: "Jest 30, require",
    install: ["jest@30"],
    files: { "a.test.js": `test("it", () => {\n${WITH_REQUIRE}\nexpect(answer).toBe("FINE");\n});\n` },
    run: (folder) => `${tool(folder, "jest")}FINE`,
  },
  {
    name: "Bun",
    install: ["bun"],
    files: { "a.mjs": WITH_IMPORT + PRINTED },
    run: (folder) => tool(folder, "bun", "a.mjs"),
  },
  {
    name: "Bun, one program",
    install: ["bun"],
    files: { "a.mjs": WITH_IMPORT + PRINTED },
    run: (folder) => {
      tool(folder, "bun", "build", "--compile", "a.mjs", "--outfile", "program");
      return command(tmpdir(), join(folder, "program"));
    },
  },
  {
    name: "Deno",
    install: ["deno"],
    files: { "a.mjs": WITH_IMPORT + PRINTED },
    run: (folder) => tool(folder, "deno", "run", "--allow-read", "a.mjs"),
  },
  {
    name: "workerd, bundled by Wrangler",
    install: ["wrangler@4"],
    files: {
      "wrangler.json": JSON.stringify({ name: "a", main: "a.js", compatibility_date: WORKER_DATE }),
      "a.js": `${IMPORTS}
import module from "whyreplace/whyreplace.wasm";
import smallModule from "whyreplace/diff.wasm";
export default { async test() {
for (const [entry, wasm] of [[whyreplace, module], [small, smallModule]]) {
  const refusal = await entry.init().catch((error) => error.message);
  if (!refusal.includes("init(wasm)")) throw new Error(refusal);
  await entry.init(wasm);
}\n${PROGRAM}${PRINTED}} };\n`,
    },
    run: (folder) => {
      tool(folder, "wrangler", "deploy", "--dry-run", "--outdir", "out");
      const out = join(folder, "out");
      if (EMBEDDED_MODULE.test(readFileSync(join(out, "a.js"), "utf8"))) return "the module is shipped twice";
      const wasm = wasmFilesIn(out).map((name) => `(name = "${name}", wasm = embed "${name}")`);
      const modules = `(name = "a.js", esModule = embed "a.js"), ${wasm.join(", ")}`;
      const config = `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (services = [(name = "a", worker = (compatibilityDate = "${WORKER_DATE}", modules = [${modules}]))]);\n`;
      writeFileSync(join(out, "config.capnp"), config);
      return tool(folder, "workerd", "test", join(out, "config.capnp"));
    },
  },
  typed("for bundlers", "typescript@latest", { module: "esnext", moduleResolution: "bundler" }),
  typed("as Node, without a browser's types", "typescript@latest", {
    module: "nodenext",
    lib: ["es2022"],
    types: [],
  }),
  typed("as CommonJS with node16 resolution", "typescript@5", { module: "node16", lib: ["es2022"] }),
  typed("as Pulumi's template has it", "typescript@5", {
    module: "commonjs",
    moduleResolution: "node",
    lib: ["es2022"],
  }),
  ...[5, 6, 7, 8].map(vite),
  bundled("esbuild", ["esbuild"], {}, (folder) =>
    tool(folder, "esbuild", "a.js", "--bundle", "--format=esm", "--outfile=out/a.js"),
  ),
  {
    name: "esbuild, a classic script",
    install: ["esbuild"],
    files: {
      "index.html": '<!doctype html><title>wait</title><script src="/out/a.js"></script>\n',
      "a.js": `${IMPORTS}${INIT}.then(() => {\n${PROGRAM}${SHOWN}});\n`,
    },
    run: (folder) => {
      tool(folder, "esbuild", "a.js", "--bundle", "--format=iife", "--outfile=out/a.js");
      return titleIn(folder);
    },
  },
  ...["esm", "cjs"].map((format) => ({
    name: `esbuild for Node, ${format}`,
    install: ["esbuild"],
    files: {
      "a.mjs": `${IMPORTS}${PROGRAM}${PRINTED}`,
    },
    run: (folder) => {
      const out = `out/a.${format === "esm" ? "mjs" : "cjs"}`;
      tool(
        folder,
        "esbuild",
        "a.mjs",
        "--bundle",
        "--platform=node",
        `--format=${format}`,
        `--outfile=${out}`,
      );
      return node(folder, out);
    },
  })),
  bundled(
    "Rollup",
    ["rollup", "@rollup/plugin-node-resolve"],
    {
      "rollup.config.mjs": `import resolve from "@rollup/plugin-node-resolve";
export default { input: "a.js", output: { dir: "out" }, plugins: [resolve({ browser: true })] };\n`,
    },
    (folder) => tool(folder, "rollup", "-c"),
  ),
  bundled(
    "webpack 5",
    ["webpack@5", "webpack-cli"],
    {
      "webpack.config.mjs": `import { resolve } from "node:path";
export default { mode: "production", entry: "./a.js", output: { path: resolve("out"), filename: "a.js", publicPath: "/out/" } };\n`,
    },
    (folder) => tool(folder, "webpack"),
  ),
  bundled(
    "webpack 5, a web worker",
    ["webpack@5", "webpack-cli"],
    {
      "a.js": `${WITH_IMPORT}postMessage(answer);\n`,
      "index.html": `<!doctype html><title>wait</title>
<script>new Worker("/out/a.js").onmessage = ({ data }) => { document.title = data; };</script>\n`,
    },
    (folder) =>
      tool(
        folder,
        "webpack",
        "./a.js",
        "--mode=production",
        "--target=webworker",
        "-o",
        "out",
        "--output-filename=a.js",
      ),
  ),
  {
    name: "Next, a server component and the element",
    install: ["next@latest", "react@latest", "react-dom@latest"],
    files: {
      "app/layout.jsx": "export default ({ children }) => <html><body>{children}</body></html>;\n",
      "app/page.jsx": `${IMPORTS}
import { Element } from "./element.jsx";
export default async function Page() {\nawait ${INIT};\n${PROGRAM}\nreturn <main><b>{answer}</b><Element /></main>;\n}\n`,
      "app/element.jsx": `"use client";
import "whyreplace/element";
export const Element = () => <why-replace old='{"a": "1"}' new='{"a": 1}' />;\n`,
    },
    run: (folder) => {
      tool(folder, "next", "build");
      return command(folder, "grep", "-rhoE", "<b>[A-Z]+</b>", ".next/server/app/index.html");
    },
  },
  {
    name: "VitePress, the element",
    install: ["vitepress@latest"],
    files: {
      "index.md": `<script setup>\nimport "whyreplace/element";\n</script>\n\n<why-replace old='{"a": "1"}' new='{"a": 1}'></why-replace>\n`,
      ".vitepress/config.mjs": sample("docs/element-reference.md", "isCustomElement"),
    },
    run: async (folder) => {
      tool(folder, "vitepress", "build");
      return verdictIn(join(folder, ".vitepress/dist"));
    },
  },
];

await runAsScript(import.meta.url, async (parts) => {
  const isWanted = ({ name }) => parts.some((part) => name.toLowerCase().includes(part.toLowerCase()));
  const rows = parts.length === 0 ? ROWS : ROWS.filter(isWanted);
  if (rows.length === 0) throw new Error(`no row matches: ${parts.join(", ")}`);
  buildPackage();
  const folder = mkdtempSync(join(tmpdir(), "whyreplace-environments-"));
  const archive = packPackage(folder);
  const failed = [];
  for (const row of rows) {
    const { said, isFine } = await answerOf(row, archive, mkdtempSync(join(folder, "row-")));
    console.log(`${isFine ? "pass" : "FAIL"}  ${row.name}${isFine ? "" : `\n${said.trim().slice(-600)}`}`);
    if (!isFine) failed.push(row.name);
  }
  rmSync(folder, { recursive: true, force: true });
  if (failed.length > 0) throw new Error(`${failed.length} failed`);
});

/** What a row's program says, or why it says nothing. */
async function answerOf({ install = [], files, run, source }, archive, folder) {
  const all = { "package.json": '{ "private": true }\n', ...files };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  try {
    command(
      folder,
      ...npm(),
      "install",
      "--no-audit",
      "--no-fund",
      "--allow-git=root",
      source?.(folder) ?? archive,
      ...install,
    );
    const said = await run(folder);
    return { said, isFine: said.includes("FINE") };
  } catch (error) {
    // An error fails the row even if it quotes the program's "FINE", as Jest's does.
    return { said: error.message, isFine: false };
  } finally {
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true, force: true });
  }
}

function command(folder, program, ...args) {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    cwd: folder,
    env: ENV,
    encoding: "utf8",
    timeout: 1_200_000,
  });
  if (status !== 0)
    throw new Error(`${program} ${args.join(" ")}\n${error?.message ?? ""}${stdout}${stderr}`);
  return stdout;
}

function node(folder, ...args) {
  return command(folder, process.execPath, ...args);
}
function tool(folder, name, ...args) {
  return command(folder, join(folder, "node_modules", ".bin", name), ...args);
}

function wasmFilesIn(folder) {
  return readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".wasm"));
}

async function titleIn(folder) {
  const { url, server } = await serve(folder, 0);
  try {
    return await titleOf(url);
  } finally {
    server.close();
  }
}

/** The title of a page once its program has run. */
function titleOf(url) {
  return inBrowser(url, async (page) => {
    await page.waitForFunction(() => !["", "wait"].includes(document.title));
    return page.title();
  });
}

/** Whether the element of a page says what it should. */
async function verdictIn(folder) {
  const { url, server } = await serve(folder, 0);
  try {
    return await inBrowser(url, async (page) => {
      await page.locator("why-replace .verdict").first().waitFor();
      return "FINE";
    });
  } finally {
    server.close();
  }
}

async function inBrowser(url, read) {
  const browser = await chromium.launch({ executablePath: browserPath(), args: ["--no-sandbox"] });
  const errors = [];
  try {
    const page = await browser.newPage();
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    for (let tries = 0; ; tries++) {
      const isThere = await page.goto(url).then(
        () => true,
        () => false,
      );
      if (isThere || tries === 50) break;
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    page.setDefaultTimeout(15_000);
    return await read(page);
  } catch (error) {
    return [error.message, ...errors].join("\n");
  } finally {
    await browser.close();
  }
}
