// One resource of a plan: what happens and why, what differs, what can be done about it, and who else is hit.

import { html, nothing, type TemplateResult } from "lit";
import type { Fix, Snippet } from "whyreplace";
import { stakeWeight } from "#package/text/stakes.js";
import { capitalised } from "#package/text/strings.js";
import { ACTION } from "#package/text/verdict.js";
import { addressParts } from "#package/tools/names.js";
import { ACTION_GLYPH, counted, number, orderOf, UNLISTED } from "../messages.js";
import { breakable, marked, sentence } from "../ui/text.js";
import { type Decided, outcomeOf, TONE } from "../ui/tone.js";
import { BOX, type Graph, type GraphBox, graphOf } from "./graph.js";
import { conversation } from "./trace.js";

export interface Detail {
  answer: Decided;
  /** Those that change alike, and have no rows of their own in the list. */
  alike: readonly string[];
  /** The table of what differs. */
  differences: unknown;
  /** What else is known, below all. */
  below: unknown;
  go(address: string): void;
  copy(text: string): void;
}

export function planDetail(view: Detail): TemplateResult {
  const { answer, differences, below } = view;
  return html`<div class="detail">
    ${opening(view)} ${differences} ${steps(view)} ${hits(view)} ${conversation(answer.resource)} ${facts(answer)} ${below}
  </div>`;
}

/** Its address, and what happens to it. */
function opening({ answer, alike, go }: Detail): TemplateResult {
  const { resource, told } = answer;
  const { address, type, happens, plain, deposed } = resource;
  const { action } = happens ?? plain;
  const { module, name } = addressParts(address);
  const isNamed = address.includes(type);
  const stack = resource.qualifiedAddress ? resource.stack : "";
  const about = [stack, module, isNamed ? "" : type, deposed === null ? "" : `deposed ${deposed}`];
  const { change = "", stake = "", really = "" } = told ?? {};
  // What the headline says is not said again.
  const isSaid =
    answer.plan?.opening[0]?.includes(`\`${resource.qualifiedAddress ?? address}\` ${change}`) ?? false;
  return html`<section role="group" class="verdict ${TONE[action]}" data-region tabindex="-1" aria-label="Verdict">
    ${about.join("") === "" ? nothing : html`<p class="about" dir="auto">${marked(about.filter((part) => part !== "").join(" · "))}</p>`}
    <h2 class="address" title=${address}><span class="sign ${action}" aria-hidden="true">${ACTION_GLYPH[action]}</span> <code dir="auto">${breakable(name)}</code></h2>
    ${
      isSaid
        ? nothing
        : html`<p class="told"><b>${sentence(capitalised(change), "")}</b>
      <span class="stake">${sentence(stake, "")}</span>
      <span class="really">${sentence(really, "")}</span></p>`
    }
    ${alike.length === 0 ? nothing : html`<details><summary>${counted(alike.length, "other")} of its kind${action === "create" ? "" : ", for the same cause"}</summary>${addresses(alike, go)}</details>`}
  </section>`;
}

/** Addresses that are listed; the rest is counted. */
const LISTED = 100;

const addresses = (all: readonly string[], go: Detail["go"]) =>
  html`<ul class="addresses">
    ${all.slice(0, LISTED).map((address) => html`<li>${link(address, go)}</li>`)}
    ${all.length > LISTED ? html`<li>… and ${number(all.length - LISTED)} more</li>` : nothing}
  </ul>`;

const link = (address: string, go: Detail["go"]) =>
  html`<button class="link" @click=${() => go(address)}><code dir="auto">${marked(address)}</code></button>`;

/** What can be done: the first step is open, the others are one press away. */
function steps({ answer: { resource, section }, copy, go }: Detail) {
  // What was changed outside is done already.
  if (section === "drift") return nothing;
  const { address, atStake, happens } = resource;
  // To refuse every plan makes sense for what cannot be made again.
  const shown = resource.fixes.filter(({ kind }) => kind !== "protect" || stakeWeight(resource) > 0);
  const [first, ...others] = shown;
  const isReplaced = happens?.action === "replace";
  const safeOrder = isReplaced && atStake?.holdsData === "surely" ? atStake.safeOrder : [];
  if (shown.length + safeOrder.length === 0) return nothing;
  return html`<section role="group" class="panel steps" aria-label="What you can do">
    <h3>What you can do</h3>
    ${first === undefined || first.address === address ? nothing : html`<p>It follows ${link(first.address, go)}. There:</p>`}
    ${first === undefined ? nothing : step(first, copy)}
    ${safeOrder.length === 0 ? nothing : html`<details><summary>Or replace it without losing data</summary><ol>${safeOrder.map((line) => html`<li>${line}</li>`)}</ol></details>`}
    ${others.map((fix) => html`<details><summary>${sentence(fix.text, "")}</summary>${step(fix, copy, false)}</details>`)}
  </section>`;
}

function step({ text, cost, snippets }: Fix, copy: Detail["copy"], isFirst = true): TemplateResult {
  return html`<div class="step">
    ${isFirst ? html`<p><b>${sentence(text, "")}</b></p>` : nothing}
    ${cost === "" ? nothing : html`<p class="note">${sentence(cost, "")}</p>`}
    ${snippets.map((snippet) => code(snippet, copy, snippets.length > 1))}
  </div>`;
}

const LANGUAGE = {
  hcl: "Terraform",
  shell: "shell",
  typescript: "TypeScript",
  python: "Python",
  yaml: "YAML",
  json: "JSON",
} satisfies Record<Snippet["language"], string>;

function code({ language, code }: Snippet, copy: Detail["copy"], isOneOfSeveral: boolean): TemplateResult {
  const name = LANGUAGE[language];
  return html`<div class="snippet">
    ${isOneOfSeveral ? html`<small>${name}</small>` : nothing}
    <pre tabindex="0" aria-label="${name}"><code>${marked(code)}</code></pre>
    <button class="small" @click=${() => copy(code)}>Copy<span class="for-readers"> the ${name} code</span></button>
  </div>`;
}

/** Who changes because of it, as a picture whose boxes are a list. */
function hits({ answer: { resource }, go }: Detail) {
  const { address, affects, happens, plain } = resource;
  const { action } = happens ?? plain;
  if (affects.total === 0 || action === "no-op") return nothing;
  const graph = graphOf(address, action, affects.listed);
  const more = affects.total - affects.listed.length;
  const atLeast = affects.hasMore ? "at least " : "";
  return html`<section role="group" class="panel" aria-label="Who else is hit">
    <h3>Who else is hit <small>${atLeast}${number(affects.total)}</small></h3>
    <div class="graph-frame" tabindex="0" role="group" aria-label="Who else is hit">${picture(graph, go)}</div>
    ${more > 0 ? html`<p class="note">and ${atLeast}${number(more)} more</p>` : nothing}
  </section>`;
}

function picture({ boxes, width, height }: Graph, go: Detail["go"]): TemplateResult {
  return html`<div class="graph" .style=${`width: ${width}px; height: ${height}px`}>
    <svg width=${width} height=${height} aria-hidden="true"><path d=${boxes.map(line).join("")} /></svg>
    <ul>${boxes.map((box) => html`<li .style=${`left: ${box.x}px; top: ${box.y}px; width: ${BOX.width}px; height: ${BOX.height}px`}>${node(box, go)}</li>`)}</ul>
  </div>`;
}

/** From the box that one hangs on. */
function line({ from, x, y }: GraphBox): string {
  if (from === null) return "";
  const [startX, startY, endY] = [from.x + BOX.width, from.y + BOX.height / 2, y + BOX.height / 2];
  const middle = (startX + x) / 2;
  return `M${startX} ${startY}C${middle} ${startY} ${middle} ${endY} ${x} ${endY}`;
}

function node({ addresses: [first = "", ...others], action, property, from }: GraphBox, go: Detail["go"]) {
  const { name } = addressParts(first);
  const why = from === null ? "" : ` through ${property ?? "a dependency"}`;
  return html`<button class="node ${TONE[action]}" title="${first}${why}" @click=${() => go(first)}>
    <span class="sign ${action}" aria-hidden="true">${ACTION_GLYPH[action]}</span>
    <span class="for-readers">${ACTION[action].toLowerCase()}${why}: </span><code dir="auto">${marked(name)}</code>
    ${others.length === 0 ? nothing : html`<b>×${number(others.length + 1)}</b>`}
  </button>`;
}

/** What the plan says beside its values, and what is not listed: for those who want to know. */
function facts({ resource, section, unlisted }: Decided): TemplateResult {
  const { happens, previousAddress, deferred, address, type } = resource;
  // The plan reports what was changed outside, and does nothing about it there.
  const planned = section === "drift" ? null : happens;
  const left = Object.entries(unlisted).filter(([, count]) => count > 0);
  const all: [what: string, content: string | null][] = [
    ["Address", address],
    ["Type", type],
    ["Plan", planned && `${ACTION[planned.action]}${orderOf(planned.action, planned.order)}`],
    ["Reason in the plan", happens?.reasons.join(", ").replaceAll("_", " ") || null],
    ["By the rules here", planned && outcomeOf(resource)],
    ["Was", previousAddress],
    ["Put off", deferred],
    [
      "Properties not listed",
      left.map(([name, count]) => `${number(count)} ${UNLISTED[name as keyof typeof UNLISTED]}`).join(", ") ||
        null,
    ],
  ];
  return html`<details class="facts"><summary>As the plan has it</summary>
    <dl>${all.map(([what, content]) => (content === null ? nothing : html`<div><dt>${what}</dt><dd dir="auto">${marked(content)}</dd></div>`))}</dl>
  </details>`;
}
