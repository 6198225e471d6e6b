// Writes the HTML report of `--html` and `toHtml`: one file with the `<why-replace>` element and the redacted report.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { PlainReport } from "../model/report.js";
import { asJson } from "../render/json.js";
import { gateCaption, gateDetails } from "../view/captions.js";
import { code, rich } from "../view/rich-text.js";
import type { GateView, RichText } from "../view/types.js";

const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
body { margin: 0 auto; max-width: 1200px; padding: 0 clamp(12px, 2vw, 24px) 48px; }
header { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: 16px; }
header * { overflow-wrap: anywhere; }
.gate { flex-basis: 100%; padding: 8px 12px; border-inline-start: 4px solid var(--tone); border-radius: 4px; font-size: 0.9375rem; }
.gate { --tone: light-dark(#0b4f99, #9ccbff); background: color-mix(in srgb, var(--tone) 7%, Canvas); }
.gate.failed { --tone: light-dark(#ae2318, #ffa398); }
.gate.undecided { --tone: light-dark(#7a4d00, #f0cf7c); }
.gate p { margin: 0; color: var(--tone); }
.gate ul { margin: 4px 0 0; padding-inline-start: 20px; }
h1 { font-size: 1.0625rem; }
`;

/** The element leaves the URL to its page. An address that was typed may have a stray percent sign. */
const FRAGMENT_SCRIPT = `
const element = document.querySelector("why-replace");
function showLinkedResource() {
  let address = location.hash.slice(1);
  try { address = decodeURIComponent(address); } catch {}
  if (address) element.showResource(address);
}
element.linksByFragment = true;
addEventListener("hashchange", showLinkedResource);
showLinkedResource();
`;

interface PageOptions {
  title: string | undefined;
  /** Undefined without a gate. */
  gate: GateView | undefined;
}

export function* asHtml(report: PlainReport, { title, gate }: PageOptions): Generator<string> {
  const script = elementScript();
  const heading = escapeHtml(title || "whyreplace report");
  yield `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${hashSource(script)} ${hashSource(FRAGMENT_SCRIPT)}; style-src ${hashSource(STYLE)}; img-src data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${heading}</title>
<link rel="icon" href="data:,">
<style>${STYLE}</style>
</head>
<body>
<header><h1>${heading}</h1>${gate ? gateHtml(gate) : ""}</header>
<main>
<why-replace readonly>
<p>This report needs JavaScript. If your viewer blocks it, download the file and open it in a browser.</p>
<script type="application/json" slot="report">`;
  for (const part of asJson(report))
    yield escapeNonAscii(part.replace(/\n */g, "").replaceAll("<", "\\u003c"));
  yield `</script>
</why-replace>
</main>
<script type="module">${script}</script>
<script type="module">${FRAGMENT_SCRIPT}</script>
</body>
</html>
`;
}

function gateHtml(gate: GateView): string {
  const approvals = gate.approved.items.map(
    ({ name, reason, until }) => rich`Approved until ${until}: ${code(name)} (${reason})`,
  );
  const items = [...gateDetails(gate), ...approvals].map((line) => `<li>${richHtml(line)}</li>`);
  const caption = `<p><strong>${richHtml(gateCaption(gate))}</strong></p>`;
  const list = items.length === 0 ? "" : `<ul>${items.join("")}</ul>`;
  return `<div class="gate ${gate.result}">${caption}${list}</div>`;
}

const richHtml = (text: RichText): string =>
  text
    .map((part) => (typeof part === "string" ? escapeHtml(part) : `<code>${escapeHtml(part.code)}</code>`))
    .join("");

/** A script tag in one of the bundle's strings would move the end of the inline script. */
function elementScript(): string {
  return escapeNonAscii(readElement().replace(/<(?=\/?script)/gi, "\\x3c"));
}

/** A bundle does not contain the file, and a CommonJS bundle has no `import.meta.url` to resolve it from. */
function readElement(): string {
  try {
    const { createRequire } = process.getBuiltinModule("node:module");
    const manifest = createRequire(import.meta.url).resolve("whyreplace/package.json");
    return readFileSync(join(manifest, "..", "dist", "package", "element.js"), "utf8");
  } catch (cause) {
    throw new Error(
      'cannot load the HTML report\'s element.js from the whyreplace package. If you bundle your code, mark "whyreplace" as external and install it beside the bundle.',
      { cause },
    );
  }
}

/** For JSON and JavaScript. The page is ASCII, so that a shell that re-encodes it changes no value and breaks no hash. */
const escapeNonAscii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Loads node:crypto on demand, because no other output needs it. */
const hashSource = (text: string): string =>
  `'sha256-${process.getBuiltinModule("node:crypto").createHash("sha256").update(text).digest("base64")}'`;

/** Also escapes non-ASCII characters, and the brackets and control characters that could form a CI logging command. */
const escapeHtml = (text: string): string =>
  text.replace(/[&<>[\p{Cc}\P{ASCII}]/gu, (character) => `&#${character.codePointAt(0)};`);
