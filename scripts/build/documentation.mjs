// The documentation as a site, which `buildPage` puts beside the page: docs/*.md as one page each, and in it every `jsonc` block with a new
// side, or a plan, as an example that a reader can change. A link that leads nowhere stops the build.

import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import MarkdownIt from "markdown-it";
import { root, runAsScript } from "../process.mjs";
import { elementFile, packageFolder, pageFolder } from "./built.mjs";
import { highlight } from "./highlight.mjs";
import { precomputedSlot } from "./precomputed.mjs";

/** The menu's groups, each with its pages: the file and its label. */
const MENU = {
  Start: {
    "index.md": "Quick start",
    "installation.md": "Installation",
  },
  "Compare two documents": {
    "old-and-new.md": "Old and new JSON",
  },
  "Review a plan": {
    "reports.md": "Reading a report",
    "pulumi.md": "Pulumi",
    "cloudformation.md": "CloudFormation and CDK",
    "replacements.md": "Replacements",
    "renames.md": "Renames",
    "spurious-changes.md": "Spurious changes",
    "data-loss.md": "Data loss",
  },
  CI: {
    "pipeline.md": "Setup recipes",
    "gates.md": "Gates and approvals",
  },
  "Build on it": {
    "javascript.md": "Using JavaScript",
    "providers.md": "Writing a Pulumi provider",
    "element.md": "Embedding",
  },
  Reference: {
    "command-line.md": "CLI",
    "input-formats.md": "Input formats",
    "report-reference.md": "Reports",
    "api.md": "API",
    "rules.md": "Rules",
    "differences.md": "Kinds of differences",
    "diagnostics.md": "Diagnostics",
    "benchmarks.md": "Accuracy and speed",
    "upgrading.md": "Upgrading",
  },
};

/** Former pages and sections, with their addresses now. A section that is not listed follows its page. */
const MOVED = {
  "causes.md": "differences.md",
  "report-rules.md": "report-reference.md",
  "plan-text.md": "input-formats.md#terraform-plan-text",
  "plan-text.md#gates": "gates.md#exit-codes",
  "plan-text.md#what-json-adds": "input-formats.md#what-json-adds",
  "provider-facts.md": "old-and-new.md#provider-facts",
  "provider-facts.md#types": "old-and-new.md#types",
  "provider-facts.md#limits": "old-and-new.md#limits",
  "command-line.md#gates": "gates.md",
  "command-line.md#allow-files": "gates.md#allow-files",
  "command-line.md#missing-plans": "gates.md#missing-plans",
  "command-line.md#exit-codes": "gates.md#exit-codes",
  "reports.md#two-documents": "old-and-new.md#on-the-page",
  "index.md#inspector": "index.md#compare-old-and-new-json",
  "index.md#plans": "index.md#review-a-terraform-plan",
  "index.md#package": "javascript.md",
  "index.md#playground": "element.md",
  "reports.md#comparing-two-documents": "old-and-new.md#verdicts",
  "cloudformation.md#javascript": "api.md#options",
  "cloudformation.md#diagnostics": "diagnostics.md",
  "report-reference.md#recommending-moves": "renames.md#when-a-move-is-recommended",
  "report-reference.md#json-fields": "command-line.md#json-output",
  "upgrading.md#upgrading-from-040": "upgrading.md#after-any-upgrade",
  "upgrading.md#early-builds-of-010": "upgrading.md#deprecated-names",
  "upgrading.md#versions-without-compareplans": "upgrading.md#deprecated-names",
};

export const PAGES = Object.fromEntries(Object.values(MENU).flatMap(Object.entries));

const documents = join(root, "docs");
const source = join(root, "www", "documentation");

/** Builds dist/www/docs from docs/. */
function buildDocumentation() {
  const folder = join(pageFolder, "docs");
  const template = readFileSync(join(source, "page.html"), "utf8");
  const pages = Object.keys(PAGES).map((file) => pageOf(file));
  checkLinks([...pages, ...Object.entries(MOVED).map(redirectAsPage)]);
  mkdirSync(folder, { recursive: true });
  for (const page of pages) writeFileSync(join(folder, page.file), filled(template, page));
  writeRedirects(folder);
  const sections = pages.flatMap(({ file, headings }) =>
    headings.map(({ id, title, text }) => ({
      href: `${file}#${id}`,
      page: headings[0].title,
      heading: title,
      text,
    })),
  );
  writeFileSync(join(folder, "sections.js"), `export const sections = ${JSON.stringify(sections)};\n`);
  const own = ["documentation.css", "examples.js", "redirect.js"].map((name) => join(source, name));
  const onDemand = ["module-text.js", "provider-facts.js", "cloudformation-schemas.js"];
  const shared = [
    elementFile,
    ...onDemand.map((name) => join(packageFolder, name)),
    join(root, "www", "src", "page.css"),
  ];
  const pictures = readdirSync(documents).filter((name) => /\.(png|svg)$/.test(name));
  for (const file of [...own, ...shared, ...pictures.map((name) => join(documents, name))])
    copyFileSync(file, join(folder, basename(file)));
}

/** Lets `checkLinks` check a redirect's target, without making its old address a valid link. */
function redirectAsPage([from, to]) {
  const [path, anchor] = to.split("#");
  return { source: `${from} (moved)`, headings: [], links: [{ path, anchor }] };
}

/** Writes the table that redirect.js reads, and a stub for each former page. */
function writeRedirects(folder) {
  const moved = Object.entries(MOVED).map((pair) => pair.map((address) => address.replace(".md", ".html")));
  writeFileSync(join(folder, "moved.js"), `export const moved = new Map(${JSON.stringify(moved)});\n`);
  const stub = readFileSync(join(source, "moved.html"), "utf8");
  for (const [from, to] of moved) {
    if (!from.includes("#")) writeFileSync(join(folder, from), stub.replaceAll("TARGET", to));
  }
}

const searchText = (markdown) => markdown.replace(/\]\([^)]*\)|<br>|[`[]/g, "");

/** In the repository, this link explains how to open the inspector. On the site, it opens the inspector. */
const HOME = "installation.md#opening-the-page";

const htmlOf = (file) => file.replace(/\.md$/, ".html");

/** A page, with its headings and what it links. */
function pageOf(file) {
  const headings = [];
  const links = [];
  const markdown = new MarkdownIt({ html: true, highlight });
  const { rules } = markdown.renderer;
  markdown.core.ruler.push("headings and links", ({ tokens, inlineMode }) => {
    // `renderInline` below runs this rule too, and would index a heading under the previous section.
    if (inlineMode) return;
    for (const [at, token] of tokens.entries()) {
      // A table row that starts with an anchor is a link target and a search result, but is not in the contents.
      const row = /^<a id="(.+?)"><\/a>(.+)/.exec(token.content);
      if (row) {
        headings.push({ id: row[1], title: searchText(row[2]), text: "" });
      } else if (token.type === "heading_open") {
        const { content } = tokens[at + 1];
        const id = anchorOf(content);
        token.attrSet("id", id);
        headings.push({
          id,
          level: token.tag,
          html: markdown.renderInline(content),
          title: searchText(content),
          text: "",
        });
      } else if (token.content && headings.length > 0) {
        headings.at(-1).text += ` ${searchText(token.content)}`;
      }
      for (const child of token.children ?? []) {
        if (child.type !== "link_open") continue;
        const [path, anchor] = child.attrGet("href").split("#");
        links.push({ path, anchor });
        const target = [htmlOf(path), ...(anchor === undefined ? [] : [anchor])].join("#");
        child.attrSet("href", child.attrGet("href") === HOME ? "../index.html" : target);
      }
    }
  });
  // A wide table scrolls, so the keyboard must be able to reach it.
  rules.table_open = () => '<table tabindex="0">\n';
  const fence = rules.fence;
  // What is wider than the page is scrolled, with keys too.
  const code = (...all) => `<div class="code">${fence(...all).replace("<pre", '<pre tabindex="0"')}</div>`;
  rules.fence = (tokens, at, ...rest) => exampleOf(tokens[at], markdown) ?? code(tokens, at, ...rest);
  const body = markdown.render(readFileSync(join(documents, file), "utf8"));
  return { source: file, file: htmlOf(file), body, headings, links };
}

/** The anchor of a heading, as GitHub makes it. */
const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replace(/\s/g, "-");

/** The parts of an example by what the comment line above each says; none where nothing is compared. */
function partsOf({ info, content }) {
  if (info !== "jsonc") return undefined;
  const parts = Object.fromEntries(
    [...content.matchAll(/^\/\/ (\w+) ?(.*)\n((?:(?!\/\/ ).*\n)*)/gm)].map(([, name, said, text]) => [
      name,
      said || text.trimEnd(),
    ]),
  );
  return "new" in parts || "plan" in parts ? parts : undefined;
}

function exampleOf(token, markdown) {
  const parts = partsOf(token);
  if (parts === undefined) return undefined;
  const escaped = markdown.utils.escapeHtml;
  const { type, plan, ...texts } = parts;
  const slots = Object.entries(texts).map(
    ([name, text]) => `<pre slot="${name === "state" ? "old" : name}">${escaped(text)}</pre>`,
  );
  const attributes = [
    type !== undefined && `type="${escaped(type)}"`,
    "state" in texts && 'old-is="state"',
    plan !== undefined && "readonly",
  ];
  const field =
    plan && `<label>Plan <textarea rows="14" spellcheck="false">${escaped(plan)}</textarea></label>`;
  const element = `<why-replace compact loading="lazy" ${attributes.filter(Boolean).join(" ")}>${slots.join("")}${reportOf(parts)}</why-replace>`;
  return `<div class="example">${field ?? ""}${element}</div>\n`;
}

/**
 * @param {Record<string, string>} parts
 * @returns {string}
 */
function reportOf({ state, returned, ...inputs }) {
  return precomputedSlot({
    ...inputs,
    ...(state && { old: state, oldIs: "state" }),
    ...(returned && { updateOutputs: returned }),
  });
}

function menuOf(current) {
  const item = ([file, name]) =>
    `<li><a href="${htmlOf(file)}"${file === current ? ' aria-current="page"' : ""}>${name}</a></li>`;
  return Object.entries(MENU).map(
    ([group, pages], at) =>
      `<p id="menu-${at}">${group}</p><ul aria-labelledby="menu-${at}">${Object.entries(pages).map(item).join("")}</ul>`,
  );
}

function filled(template, { source: current, body, headings }) {
  const [{ html: title }, ...below] = headings.filter(({ level }) => level);
  const contents = below.map(
    ({ id, level, html }) => `<li class="${level}"><a href="#${id}">${html}</a></li>`,
  );
  const parts = {
    title: title.replace(/<[^>]+>/g, ""),
    preload: body.includes("<why-replace") ? '<link rel="modulepreload" href="element.js">' : "",
    menu: menuOf(current).join("\n"),
    contents: contents.join("\n"),
    body,
  };
  return template.replace(/<!-- (\w+) -->/g, (_, name) => parts[name]);
}

/** @throws Error that names each link to a page or heading that is not there. */
function checkLinks(pages) {
  const anchors = new Map(pages.map(({ source, headings }) => [source, headings.map(({ id }) => id)]));
  const broken = pages.flatMap(({ source, links }) =>
    links
      .filter(({ path }) => !/^https?:/.test(path))
      .filter(({ path, anchor }) => {
        const found = anchors.get(path || source);
        return found === undefined || (anchor !== undefined && !found.includes(anchor));
      })
      .map(({ path, anchor }) => `docs/${source} links ${[path, anchor].join("#")}`),
  );
  if (broken.length > 0) throw new Error(`No such page or heading:\n${broken.join("\n")}`);
}

await runAsScript(import.meta.url, buildDocumentation);
