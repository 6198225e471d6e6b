// Share links through the packed package. The page uses the same code.

import { deflateRawSync, inflateRawSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { Shared } from "whyreplace";
import * as whyreplace from "whyreplace";
import { packed } from "../../support/packed.js";

const fragmentOf = (content: string | Uint8Array) => `#v1.${deflateRawSync(content).toString("base64url")}`;

const PAIR: Shared = { old: '{"a": "é😀\ud800"}', new: '\ufeff{"a": 1}' };
const RULED: Shared = { ...PAIR, rules: '{"*": {}}', type: "topic", oldIs: "state", dialect: "pulumi" };

describe("round-trips", () => {
  test.each<[name: string, shared: Shared]>([
    ["a pair", PAIR],
    ["a pair with all that it is compared with", RULED],
    ["a plan, and where it is opened", { plan: "{}", view: { resource: "a.b", filter: "replace" } }],
    ["random bytes, which do not get smaller", { plan: String.fromCharCode(...random(60_000)) }],
  ])("%s", async (_, shared) => {
    const fragment = await whyreplace.toFragment(shared);
    expect(fragment).toMatch(/^#v1\.[\w-]+$/);
    expect(await whyreplace.fromFragment(fragment)).toEqual(shared);
    expect(await whyreplace.fromFragment(fragment.slice(1))).toEqual(shared);
  });

  test("a report keeps its redactions", async () => {
    const report = whyreplace.compare('{"password": "correct horse"}', '{"password": "battery staple"}');
    const fragment = await whyreplace.toFragment({ report: report.toJSON() });
    const text = inflateRawSync(Buffer.from(fragment.slice(4), "base64url")).toString();
    expect(text).not.toMatch(/horse|staple/);
    expect(await whyreplace.fromFragment(fragment)).toEqual({ report: JSON.parse(JSON.stringify(report)) });
  });

  test("works before the module is initialized", async () => {
    const { fromFragment, toFragment } = await packed().load();
    expect(await fromFragment(await toFragment(PAIR))).toEqual(PAIR);
  });
});

/** Numbers below 256 that look random, and are the same each time. */
function random(count: number): number[] {
  let state = 1;
  return Array.from({ length: count }, () => {
    state = (state * 48_271) % 2_147_483_647;
    return state % 256;
  });
}

const DAMAGED = "This link is damaged. It may have been truncated or modified.";
const NONE = "This link contains no whyreplace data.";
const LARGE = "This link's content exceeds the 8 MiB limit.";
const OTHER = (version: string) =>
  `This link uses format version ${version}, but only version 1 is supported.`;

describe("an invalid link gives a clear error", () => {
  const whole = fragmentOf(JSON.stringify(RULED));
  test.each<[name: string, fragment: string, message: string]>([
    ["nothing", "", NONE],
    ["a name", "#usage", NONE],
    ["no version", "#v.abc", NONE],
    ["no data", "#v1.", DAMAGED],
    ["a newer version", whole.replace("v1", "v2"), OTHER("2")],
    ["another version", whole.replace("v1", "v01234"), OTHER("01234")],
    ["a cut end", whole.slice(0, -3), DAMAGED],
    ["only the start", whole.slice(0, 8), DAMAGED],
    ["characters that are no base64", `${whole}%20`, DAMAGED],
    ["other base64", whole.replace(".", ".+/"), DAMAGED],
    ["a length that no base64 has", "#v1.AAAAA", DAMAGED],
    ["what is not deflated", "#v1.e30", DAMAGED],
    ["no UTF-8", fragmentOf(Uint8Array.of(0x22, 0xff, 0x22)), DAMAGED],
    ["half a character", fragmentOf(Uint8Array.of(0x22, 0x22, 0xf0, 0x9f)), DAMAGED],
    ["no JSON", fragmentOf("{"), DAMAGED],
    ["very deep JSON", fragmentOf("[".repeat(1_000_000)), DAMAGED],
    ["null", fragmentOf("null"), NONE],
    ["a list", fragmentOf("[]"), NONE],
    ["one side", fragmentOf('{"old": "{}"}'), NONE],
    ["documents that are no text", fragmentOf('{"old": {}, "new": {}}'), NONE],
    ["two things at once", fragmentOf('{"old": "", "new": "", "plan": ""}'), NONE],
    ["a report that is a list", fragmentOf('{"report": []}'), NONE],
    ["rules that are no text", fragmentOf('{"plan": "", "rules": {}}'), NONE],
    ["a setting that there is not", fragmentOf('{"old": "", "new": "", "oldIs": "constructor"}'), NONE],
    ["a view that is no object", fragmentOf('{"plan": "", "view": "x"}'), NONE],
    ["a key that is no own one", fragmentOf('{"__proto__": {"plan": ""}}'), NONE],
    ["a byte too much", fragmentOf(JSON.stringify({ plan: "x".repeat(2 ** 23 - 10) })), LARGE],
    ["a bomb", fragmentOf(Buffer.alloc(200_000_000, "x")), LARGE],
  ])("%s", async (_, fragment, message) => {
    const refusal = await whyreplace.fromFragment(fragment).catch((error: unknown) => error);
    expect(refusal).toBeInstanceOf(RangeError);
    expect((refusal as Error).message).toBe(message);
  });

  test("a link at the size limit is read", async () => {
    const plan = "x".repeat(2 ** 23 - 11);
    expect(await whyreplace.fromFragment(await whyreplace.toFragment({ plan }))).toEqual({ plan });
  });
});

describe("content that a link cannot carry is rejected at creation", () => {
  test.each<[name: string, shared: unknown, error: new () => Error]>([
    ["nothing", {}, TypeError],
    ["null", null, TypeError],
    ["an object for a document", { old: {}, new: {} }, TypeError],
    ["two things at once", { plan: "", report: {} }, TypeError],
    ["too much", { plan: "x".repeat(2 ** 23) }, RangeError],
  ])("%s", async (_, shared, error) => {
    await expect(whyreplace.toFragment(shared as Shared)).rejects.toBeInstanceOf(error);
  });
});
