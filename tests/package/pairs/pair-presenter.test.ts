// The verdict that the page shows for two documents, without a browser.

import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { plainText } from "#package/view/rich-text.js";
import { Presenter } from "../../../www/src/report/presenter.js";
import { NO_SELECTION } from "../../../www/src/report/types.js";

function verdictOf(old: string, now: string) {
  const { pair } = new Presenter(compare(old, now)).result(NO_SELECTION);
  const { headline, explanation, fix, note, outcomes } = pair ?? expect.fail("the page shows no verdict");
  const text = [
    headline,
    plainText(explanation),
    ...fix.flatMap(({ label, text, edits }) => [
      `${label}: ${plainText(text)}`,
      ...edits.items.map(plainText),
    ]),
    plainText(note),
    ...outcomes.map(({ name, text, detail }) => `${name} ${text} ${plainText(detail)}`.trim()),
  ];
  return { actions: outcomes.map(({ action }) => action), text: text.filter(Boolean) };
}

test.each<[old: string, now: string, action: string]>([
  ['{"n": 42}', '{"n": 42.0}', "no-op"],
  ['{"a": 1, "b": 2}', '{"b": 2,  "a": 1}', "no-op"],
  ['{"a": 1}', '{"a": 1}', "no-op"],
  ["null", '{"a": 1}', "create"],
  ['{"a": 1}', "null", "delete"],
  ['{"a": 1e1000000000}', '{"a": 1e1000000001}', "update"],
  ['{"a": "[secret]"}', '{"a": "[secret]"}', "update"],
])("%s against %s", (old, now, action) => {
  const verdict = verdictOf(old, now);
  expect(verdict.actions).toEqual([action]);
  expect(verdict.text).toMatchSnapshot();
});

test.each<[name: string, old: string, now: string, actions: string[]]>([
  [
    "type mismatches and letter case",
    '{"n": "6", "m": "7", "p": "delete"}',
    '{"n": 6, "m": 7, "p": "DELETE"}',
    ["update"],
  ],
  ["a type mismatch", '{"n": "6"}', '{"n": 6}', ["update", "no-op"]],
  ["a type mismatch and a change", '{"n": "6", "size": "small"}', '{"n": 6, "size": "large"}', ["update"]],
  ["a lossy type mismatch", '{"v": "15.10"}', '{"v": 15.1}', ["update"]],
  ["a change", '{"size": 1}', '{"size": 2}', ["update"]],
  ["an unknown value", '{"a": 1}', '{"a": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"}', ["update"]],
])("%s", (_, old, now, actions) => {
  const verdict = verdictOf(old, now);
  expect(verdict.actions).toEqual(actions);
  expect(verdict.text).toMatchSnapshot();
});
