// Fills both editors from one paste. Besides the forms that the core splits, it reads the manual's examples:
//
//   // type topic
//   // state
//   { "replicas": "6" }
//   // new
//   { "replicas": 6 }
//   // rules
//   { "*": { "replicas": "immutable" } }

import type { BothSides } from "#package/generated/boundary.js";
import type { Inputs } from "../engine/inputs.js";
import { FIELD_LIMIT, type Source } from "../engine/source.js";
import { inputsOfBlocks, withoutIndentation } from "./code-block.js";
import { formatted, isJson } from "./paste.js";

const TYPE = /^\/\/ type (\S+) *\n/m;
const STATE = /^\/\/ state *$/m;
const RETURNED = /^\/\/ returned *$/m;

/** Undefined for any other text, including two documents with `#` labels alone, which the core reads. */
export function inputsOfExample(source: Source): Partial<Inputs> | undefined {
  if (typeof source !== "string" || source.length > FIELD_LIMIT) return undefined;

  const text = withoutFence(source.replaceAll("\r\n", "\n")).trim();
  const [block = "", returned] = text.replace(TYPE, "").replace(STATE, "// old").split(RETURNED);
  const { old, new: now, rules } = inputsOfBlocks([block]) ?? {};
  const isExample = rules !== undefined || text.startsWith("//");
  if (old === undefined || now === undefined || !isExample) return undefined;

  const type = TYPE.exec(text)?.[1];
  return {
    old: withoutIndentation(old),
    new: withoutIndentation(now),
    ...(rules && { rules: withoutIndentation(rules) }),
    ...(type && { type }),
    ...(STATE.test(text) && { oldIs: "state" }),
    ...(returned && { options: { updateOutputs: withoutIndentation(returned) } }),
  };
}

export const inputsOfSides = ({ old, new: now, type, hasOldInputs }: BothSides): Partial<Inputs> => ({
  old: editorText(old),
  new: editorText(now),
  ...(type && { type }),
  ...(hasOldInputs && { oldIs: "inputs" }),
});

/** Only JSON can be formatted. YAML keeps its whitespace, even at the end, where a block scalar may need it. */
function editorText(side: string): string {
  const text = withoutFence(side);
  return isJson(text) ? formatted(text) : text;
}

const withoutFence = (text: string): string => /^\s*```\w*\r?\n(.*\n)```\s*$/s.exec(text)?.[1] ?? text;
