// The page's and the terminal's reports on two documents without rules or a type.

import { expect, test } from "vitest";
import { compare, toText } from "whyreplace";
import { plainText } from "#package/view/rich-text.js";
import { Presenter } from "../../../www/src/report/presenter.js";
import { NO_SELECTION } from "../../../www/src/report/types.js";

const pairOnPage = (old: object, now: object) =>
  new Presenter(compare(old, now)).result(NO_SELECTION).pair ?? expect.fail("the page shows no pair");

test.each<[name: string, old: object, now: object, verdict: string]>([
  ["only a key of Old remains", { id: "q-1", size: "3" }, { size: 3 }, "no-change"],
  [
    "the values are only likely equivalent",
    { id: 1, body: '{"a":1}' },
    { body: '{ "a": 1 }' },
    "likely-no-change",
  ],
  ["an edit remains", { id: 1, size: "3", days: 1 }, { size: 3, days: 2 }, "update-or-replace"],
])("the verdict after normalizing, if %s", (_, old, now, verdict) => {
  const stage = pairOnPage(old, now).stages.at(-1);
  expect(stage?.verdict).toBe(verdict);
  expect(`${stage?.name}: ${stage?.text}`).toMatchSnapshot();
});

test.each<[name: string, now: object, isSaid: boolean]>([
  ["a mismatch", { size: 3, days: 2 }, true],
  ["only edits", { size: "4", days: 2 }, false],
  ["an edited mismatch", { size: 4, days: 2 }, false],
])("beside an edit, the reason says whether a type can replace: %s", (_, now, isSaid) => {
  const old = { size: "3", days: 1 };
  const texts = [plainText(pairOnPage(old, now).reason), toText(compare(old, now), { columns: 1000 })];
  expect(texts.map((text) => text.includes("even if only its type differs"))).toEqual([isSaid, isSaid]);
});
