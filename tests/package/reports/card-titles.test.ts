// The titles of a plan and of its cards.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { plainText } from "#package/view/rich-text.js";
import { PlanDocument } from "../../../www/src/report/document.js";
import { planOf, REPLACE } from "../../support/plans.js";

function replacing(address: string, before: object, after: object) {
  const change = { replace_paths: JSON.stringify(Object.keys(before).map((key) => [key])) };
  return { address, actions: REPLACE, before: JSON.stringify(before), after: JSON.stringify(after), change };
}

const documentOf = (...changes: ReturnType<typeof replacing>[]) => new PlanDocument(review(planOf(changes)));

function cardOf(before: object, after: object) {
  const [card] = documentOf(replacing("store_topic.orders", before, after)).batch(0).cards;
  return { title: plainText(card?.title ?? []), notes: card?.notes.map(plainText) };
}

test.each([
  ["Spurious replacement: a type mismatch in size", { size: "6" }, { size: 6 }],
  ["Spurious replacement: a type mismatch in port and size", { port: 1, size: "6" }, { port: "1", size: 6 }],
  [
    "Likely spurious replacement: equivalent values in config",
    { config: '{"a":1,"b":2}' },
    { config: '{"b": 2, "a": 1}' },
  ],
  ["size changed", { size: "12" }, { size: 3 }],
  ["port and size changed", { port: 1, size: "6" }, { port: 2, size: 6 }],
])("a card is titled %s, and no note repeats that", (title, before, after) => {
  expect(cardOf(before, after)).toEqual({ title, notes: [] });
});

test.each([
  ["store_topic.a will be replaced; it looks avoidable", 6, 6],
  ["store_topic.a will be replaced", 6, 7],
  ["store_topic.a will be replaced", 7, 6],
])("a title that names a resource calls it avoidable only if all are: %s", (title, first, second) => {
  const { risk } = documentOf(
    replacing("store_topic.a", { size: "6" }, { size: first }),
    replacing("store_topic.b", { size: "6" }, { size: second }),
  ).overview();

  expect(plainText(risk.headline)).toBe(title);
});
