import { expect } from "vitest";
import { expectHarmless } from "./harmless.js";

const LIMITS = [0, 1, 20, 80, 200, 500, 1000, 3000, 20_000, 60_000];

const countOf = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

const tableRows = (text: string): number => countOf(text, /^\| /gm) - 2 * countOf(text, /^\| ---/gm);

/** Checks that Markdown never exceeds its limit, is cut only at whole rows, and counts the rows that it omits. */
export function expectFitsLimits(render: (limit: number) => string) {
  const whole = render(1e9);
  const lines = new Set(whole.split("\n"));
  expect(render(whole.length)).toBe(whole);
  for (const limit of [...LIMITS, whole.length - 1].filter((limit) => limit < whole.length)) {
    const text = render(limit);
    expect(text.length).toBeLessThanOrEqual(limit);
    expectHarmless(text);
    expect(countOf(text, /^<details/gm)).toBe(countOf(text, /^<\/details/gm));
    const added = text.split("\n").filter((line) => !lines.has(line) && line !== "# (values omitted)");
    expect(added).toEqual(limit < 20 ? [] : [expect.stringMatching(/^_(?:Omitted|Truncated)/)]);
    if (limit < 500) continue;
    expect(text.split("\n", 2)).toEqual(whole.split("\n", 2));
    expect(tableRows(text) + Number(/(\d+) table row/.exec(added.join())?.[1] ?? 0)).toBe(tableRows(whole));
  }
}
