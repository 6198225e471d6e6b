// Parses the printed paths of stored findings. The core's parser is unavailable here: stored reports open without WebAssembly.

import type { PathStep } from "../generated/types.js";
import { QUOTED_KEY, SEGMENT, SELECTOR_MEMBER } from "../text/path-syntax.js";

/** `env[name="PORT"].values[0]` becomes `["env", { name: "PORT" }, "values", 0]`. */
export function pathSteps(path: string): PathStep[] {
  return Array.from(path.matchAll(SEGMENT), ([, name, bracket = ""]) => name ?? bracketStep(bracket));
}

function bracketStep(text: string): PathStep {
  if (/^\d+$/.test(text)) return Number(text);
  if (QUOTED_KEY.test(text)) return unquote(text);
  const members = Array.from(
    text.matchAll(SELECTOR_MEMBER),
    ([, key = "", value = ""]) => [unquote(key), scalar(value)] as const,
  );
  return members.length === 0 ? text : Object.fromEntries(members);
}

function unquote(text: string): string {
  return QUOTED_KEY.test(text) ? text.slice(1, -1).replace(/\\(["\\*])/g, "$1") : text;
}

/** Placeholders in types-only reports, and integers that JavaScript would round, stay strings. */
function scalar(text: string): string | number | boolean | null {
  try {
    const value = JSON.parse(text) as string | number | boolean | null;
    return typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER ? text : value;
  } catch {
    return unquote(text);
  }
}
