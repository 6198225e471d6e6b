// The RPC trace of a provider log.

import { expect, test } from "vitest";
import * as whyreplace from "whyreplace";
import { planView } from "#package/view/report.js";
import { plainText } from "#package/view/rich-text.js";
import { expectHarmless, HOSTILE } from "../../support/harmless.js";
import { CREATE, call, IMPORT, REFRESH, REPLACEMENT, SKIPPED } from "../../support/provider-log.js";

const traceOf = (log: string): string[] =>
  planView(whyreplace.review(log)).sections.flatMap(({ traces }) =>
    traces.items.flatMap(({ calls }) => calls.map(plainText)),
  );

test.each([
  ["a new resource", CREATE],
  ["a replacement", REPLACEMENT],
  ["a refresh", REFRESH],
  ["an import", IMPORT],
  ["a skipped update", SKIPPED],
  [
    "rejected inputs",
    call("Check", { news: { size: 0 } }, { failures: [{ property: "size", reason: "must be positive" }] }),
  ],
  [
    "an update that the engine finds",
    call(
      "Diff",
      { oldInputs: { size: 1 }, olds: { size: 1 }, news: { size: 2 } },
      { changes: "DIFF_UNKNOWN" },
    ),
  ],
])("%s", (_, log) => {
  expect(traceOf(log)).toMatchSnapshot();
});

test("provider responses are escaped", () => {
  const values = HOSTILE.map((text, index) => [`${text}${index}`, text] as const);
  const log = values.map(([key, text]) =>
    call("Check", { news: { a: text } }, { inputs: { a: `${text}!`, [key]: text } }),
  );
  expectHarmless(whyreplace.toMarkdown(whyreplace.review(log.join("\n"))));
});

test("other plans have none", () => {
  const [resource] = whyreplace.review({ steps: [{ op: "create", urn: "urn:a", newState: {} }] }).resources;
  expect(resource?.conversation).toEqual([]);
});

test("an Update that loses an output is reported", () => {
  const log = call("Update", { olds: { size: 1 }, news: { size: 2 } }, { properties: { id: "a" } });
  expect(traceOf(log)).toEqual([expect.stringContaining("Update did not return size")]);
});
