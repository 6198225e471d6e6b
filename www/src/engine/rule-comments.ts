// Keeps the comments of a rule set through an edit. Runs in a worker.

import { buffer, call } from "#package/bridge/module.js";

/** A string, which may contain a comment sign, or else a comment of YAML or JSON. */
const TOKEN = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|((?<!\S)#.*|\/\/.*|\/\*[\s\S]*?\*\/)/g;

const commentsIn = (text: string): string[] =>
  [...text.matchAll(TOKEN)].flatMap(([, comment]) => comment?.trim() ?? []);

/** `edit` returns JSON. Its changes are then made in the original text, if its syntax allows. */
export function editInPlace(
  original: string,
  edit: (text: string) => string,
): { text: string; losesComments: boolean } {
  const json = edit(original);
  if (json === original) return { text: original, losesComments: false };

  const text = call((module) => module.withLayout(buffer(json), buffer(original))) ?? json;
  return { text, losesComments: commentsIn(text).length < commentsIn(original).length };
}
