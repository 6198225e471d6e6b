// Prints the comparison of two documents.

import { unlistedCaption } from "../view/captions.js";
import { code, rich } from "../view/rich-text.js";
import type { ComparisonView, OutcomeView, PairAttribute, RichText } from "../view/types.js";
import { spanText } from "../view/values.js";
import { attributeLines } from "./attributes.js";
import { ACTION_STYLE } from "./change.js";
import { indent, type Line, paragraphs, richLine, styled, wrap } from "./lines.js";

export function comparisonLines(view: ComparisonView, columns: number): Line[] {
  const { headline, explanation, attributes, outcomes, fix } = view;
  const unlisted = unlistedCaption(view);
  return paragraphs([
    [
      [styled("bold", headline)],
      ...(explanation.length === 0 ? [] : wrap(richLine(explanation), columns, "")),
    ],
    indent(
      [
        ...attributeLines(attributes.items, columns - 2, notesOf),
        ...(unlisted === "" ? [] : [[styled("dim", unlisted)]]),
      ],
      2,
    ),
    [
      [styled("bold", "Verdict:")],
      ...indent(
        outcomes.flatMap((outcome) => wrap(outcomeLine(outcome), columns - 2)),
        2,
      ),
      ...(fix.length === 0 ? [] : wrap([styled("bold", "Fix:"), " ", ...richLine(fix), "."], columns)),
    ],
  ]);
}

function notesOf({ threeWay, note, suggestion }: PairAttribute): RichText[] {
  if (threeWay === null) return [note, suggestion];
  const { remote, action } = threeWay;
  return [
    rich`Remote: ${remote === null ? "not set" : code(spanText(remote.spans))}`,
    rich`Action: ${action}`,
    note,
    suggestion,
  ];
}

const outcomeLine = ({ name, action, text, detail }: OutcomeView): Line => [
  `${name}: `,
  styled(ACTION_STYLE[action], text),
  ...(detail.length === 0 ? [] : richLine(rich` (${detail})`)),
];
