// What a link carries, in the part of an address that browsers send to nobody: `#v1.`, then JSON, deflated, as base64url.

import { compactLink, migrateLink } from "./compat/links.js";
import type { Dialect, OldIs } from "./generated/types.js";
import type { PlainReport } from "./report.js";

/** What is shown where a link is opened: a `report`, a `plan`, or, where it has neither, two documents, which are compared again there. */
export type Shared = (SharedPair | SharedPlan | SharedReport) & {
  /** What of a plan is shown first. */
  view?: SharedView;
};

/** Two documents, and what they are compared with. Rules are the text of a rule set. */
export interface SharedPair {
  old: string;
  new: string;
  rules?: string;
  type?: string;
  oldIs?: OldIs;
  /** @deprecated Use `oldIs`. */
  olds?: OldIs;
  dialect?: Dialect;
  options?: SharedOptions;
  plan?: never;
  report?: never;
}

/** Options of a comparison that few need, documents among them as text. */
export interface SharedOptions {
  /** What the service reports now. */
  remote?: string;
  /** What the provider answered to `Diff`. */
  providerDiff?: string;
  /** What update returned. */
  updateOutputs?: string;
  /** Property paths whose changes the program ignores. */
  ignoreChanges?: readonly string[];
}

/** A whole plan, and the rules for it. */
export interface SharedPlan {
  plan: string;
  rules?: string;
  report?: never;
}

/** A report, as it is: what is masked in it stays masked, what is not can be read by whoever has the link. */
export interface SharedReport {
  report: PlainReport;
  plan?: never;
}

/** The address of a resource, and the name of a list of the page. */
export interface SharedView {
  resource?: string;
  filter?: string;
}

const VERSION = 1;
/** How much a link may unpack to: a few kilobytes can hold gigabytes. */
const MOST_BYTES = 8 * 1024 * 1024;
/** Chromium's URL limit of 2 MiB, minus room for the URL of the page. */
const MAX_FRAGMENT_LENGTH = 2 * 1024 * 1024 - 2048;

/**
 * The fragment of a link to the page, `#v1.…`, to be put behind its address.
 *
 * ```js
 * const link = pageAddress + (await toFragment({ old, new: now, rules: JSON.stringify(rules) }));
 * const masked = pageAddress + (await toFragment({ report: compare(old, now).toJSON() }));
 * ```
 *
 * @throws TypeError for invalid content; RangeError if it exceeds 8 MiB, or if the link would be too long for a browser.
 */
export async function toFragment(shared: Shared): Promise<string> {
  if (!isShared(shared)) throw new TypeError("link content must be { old, new }, { plan } or { report }");
  const bytes = new TextEncoder().encode(JSON.stringify(compactLink(shared)));
  if (bytes.length > MOST_BYTES) throw new RangeError("the content exceeds the 8 MiB limit for links");
  const packed = new Blob([bytes]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const fragment = `#v${VERSION}.${base64url(new Uint8Array(await new Response(packed).arrayBuffer()))}`;
  if (fragment.length <= MAX_FRAGMENT_LENGTH) return fragment;
  throw new RangeError(
    `the link would have ${fragment.length} characters; the limit is ${MAX_FRAGMENT_LENGTH}. Share a file instead.`,
  );
}

/**
 * What a fragment carries. It comes from whoever made the link: that it has these fields is checked here, what stands in them
 * is not; a report in it may be any object.
 *
 * @throws RangeError with a sentence for people, if it is damaged, of another version, or unpacks to more than 8 MiB.
 */
export async function fromFragment(fragment: string): Promise<Shared> {
  const [, version, data] = /^#?v(\d{1,9})\.(.*)$/s.exec(fragment) ?? [];
  if (version === undefined || data === undefined) throw new RangeError(PROBLEM.none);
  if (Number(version) !== VERSION) throw new RangeError(PROBLEM.version(version));
  const shared = parsed(await unpacked(bytesOf(data)));
  if (!isShared(shared)) throw new RangeError(PROBLEM.none);
  return migrateLink(shared);
}

const PROBLEM = {
  none: "This link contains no whyreplace data.",
  version: (version: string) =>
    `This link uses format version ${version}, but only version ${VERSION} is supported.`,
  damaged: "This link is damaged. It may have been truncated or modified.",
  large: "This link's content exceeds the 8 MiB limit.",
};

/** The text of deflated bytes, read only as far as it may go. */
async function unpacked(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
  let [text, size] = ["", 0];
  for (;;) {
    const { done, value } = await reader.read().catch(() => damaged());
    if (done) return text + decodedBy(decoder);
    size += value.length;
    if (size > MOST_BYTES) {
      await reader.cancel();
      throw new RangeError(PROBLEM.large);
    }
    text += decodedBy(decoder, value);
  }
}

/** A stretch of the text, or what is left of it at the end. */
function decodedBy(decoder: TextDecoder, bytes?: Uint8Array): string {
  try {
    return decoder.decode(bytes, { stream: bytes !== undefined });
  } catch {
    return damaged();
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return damaged();
  }
}

function damaged(): never {
  throw new RangeError(PROBLEM.damaged);
}

/** How many bytes become characters at a time: arguments of a call have a limit. */
const STEP = 8192;

function base64url(bytes: Uint8Array): string {
  let text = "";
  for (let index = 0; index < bytes.length; index += STEP) {
    text += String.fromCharCode(...bytes.subarray(index, index + STEP));
  }
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

function bytesOf(text: string): Uint8Array<ArrayBuffer> {
  try {
    if (/[^\w-]/.test(text)) return damaged();
    const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(binary, (character) => character.charCodeAt(0));
  } catch {
    return damaged();
  }
}

type Fields = Readonly<Record<string, (value: unknown) => boolean>>;

const isText = (value: unknown) => typeof value === "string";
const isObject = (value: unknown) => typeof value === "object" && value !== null && !Array.isArray(value);
const isMissingOr = (is: (value: unknown) => boolean) => (value: unknown) => value === undefined || is(value);
const isOneOf = <Word extends string>(...words: Word[]) =>
  isMissingOr((value) => words.some((word) => word === value));
const has = (fields: Fields) => (value: unknown) =>
  isObject(value) && Object.entries(fields).every(([name, is]) => is(Reflect.get(value as object, name)));

const KINDS = [
  has({
    old: isText,
    new: isText,
    rules: isMissingOr(isText),
    type: isMissingOr(isText),
    oldIs: isOneOf<OldIs>("inputs", "state"),
    olds: isOneOf<OldIs>("inputs", "state"),
    dialect: isOneOf<Dialect>("json", "pulumi"),
    options: isMissingOr(
      has({
        remote: isMissingOr(isText),
        providerDiff: isMissingOr(isText),
        updateOutputs: isMissingOr(isText),
        ignoreChanges: isMissingOr((value) => Array.isArray(value) && value.every(isText)),
      }),
    ),
  }),
  has({ plan: isText, rules: isMissingOr(isText) }),
  has({ report: isObject }),
];
const isViewed = has({
  view: isMissingOr(has({ resource: isMissingOr(isText), filter: isMissingOr(isText) })),
});

/** Exactly one of the kinds: a link must not say one thing and hold another. */
const isShared = (value: unknown): value is Shared =>
  isViewed(value) && KINDS.filter((is) => is(value)).length === 1;
