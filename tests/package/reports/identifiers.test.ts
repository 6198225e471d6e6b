// The highlighting of IDs and hashes.

import { expect, test } from "vitest";
import { spanText } from "#package/view/values/display.js";
import { diffSpans } from "#package/view/values/text-diff.js";

const UUIDS = ["0b1f6471-1bf0-4dda-aec3-111122223333", "0b1f6471-77aa-4dda-9c01-111122223333"];
const HASHES = [`${"a1".repeat(20)}ff${"0c".repeat(11)}`, `${"a1".repeat(20)}ee${"0c".repeat(11)}`];
const BASE64 = [
  "q1Zx+Lm0/9aB7cDeFgHiJkLm+nOpQrStU/vWxYz0123=",
  "r2Yw+Km0/8aB7cDeFgHiJkLm+nOpQrStU/wWxYz0123=",
];

test.each([
  ["a UUID", "/subscriptions/", UUIDS, "/groups/web"],
  ["a digest", "shop@sha256:", HASHES, ""],
  ["a Base64 hash", "", BASE64, ""],
  ["a word beside an unchanged UUID", `${UUIDS[0]}/`, ["web", "api"], ""],
  ["one segment of a long path", "projects/shop/locations/europe/", ["keys", "rings"], "/name=main"],
])("%s is highlighted whole, and nothing else", (_name, prefix, parts, suffix) => {
  const [old = "", now = ""] = parts.map((part) => `"${prefix}${part}${suffix}"`);
  const sides = diffSpans(old, now, {});

  expect(sides.map(spanText)).toEqual([old, now]);
  expect(sides.flat().flatMap(({ text, changed }) => (changed ? text : []))).toEqual(parts);
});
