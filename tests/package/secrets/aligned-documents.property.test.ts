// Alignment removes the wrappers of a document. Their names may be all that marks a value as a secret.

import { expect, test } from "vitest";
import { type Comparison, compare, toMarkdown, toPython, toText, toTypeScript } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { seeded } from "../../support/seeded.js";

const WRAPPERS = [
  "properties",
  "result",
  "Item",
  "spec",
  "credentials",
  "Secret",
  "secrets",
  "password",
  "auth",
];
const KEYS = ["value", "data", "text", "current", "main", "token"];

const printed = (report: Comparison) =>
  [
    toText(report),
    toMarkdown(report),
    JSON.stringify(report),
    toTypeScript({}, report),
    toPython({}, report),
  ].join();

test("what is redacted in whole documents is also redacted in aligned ones", () => {
  let hiddenAndAligned = 0;

  for (let seed = 1; seed <= 300; seed++) {
    const draw = seeded(seed);
    const pick = (names: string[]) => names[draw(names.length)] ?? "";
    const wrappers = Array.from({ length: 1 + draw(2) }, () => pick(WRAPPERS));
    const wrapped = (inner: object) => wrappers.reduce((value, name) => ({ [name]: value }), inner);

    const key = pick(KEYS);
    const [old, now] = ["kettle marrow", "saddle walnut"].map((secret) => ({
      name: "orders",
      size: 2,
      zone: "a",
      [key]: secret,
    })) as [object, object];
    const isOldWrapped = draw(2) === 0;
    const pair = isOldWrapped ? ([wrapped(old), now] as const) : ([old, wrapped(now)] as const);
    const secret = isOldWrapped ? "kettle marrow" : "saddle walnut";

    const [whole, aligned] = [compare(...pair), compare(...pair, { facts })];
    if (printed(whole).includes(secret)) continue;

    expect(printed(aligned), JSON.stringify(pair)).not.toContain(secret);
    if (aligned.findings.length === 1) hiddenAndAligned++;
  }

  expect(hiddenAndAligned).toBeGreaterThan(30);
});
