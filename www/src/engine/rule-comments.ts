// Keeps the comments of a rule set through an edit. Runs in a worker.

import { buffer, call } from "#package/bridge/module.js";
import { parseJson } from "#package/view/values/json-format.js";

/** A string, which may contain a comment sign, or else a comment of YAML or JSON. */
const TOKEN = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|((?<!\S)#.*|\/\/.*|\/\*[\s\S]*?\*\/)/g;

const commentsIn = (text: string): string[] =>
  [...text.matchAll(TOKEN)].flatMap(([, comment]) => comment?.trim() ?? []);

/** The file extension for the syntax of a rule set. */
export function extensionOf(text: string): string {
  if (parseJson(text) !== undefined) return "json";
  return /^\s*[{/]/.test(text) && commentsIn(text).some((comment) => comment.startsWith("/"))
    ? "jsonc"
    : "yaml";
}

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
