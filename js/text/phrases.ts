// Building blocks for the text of fixes.

import type { FixedProperty } from "../generated/types.js";
import { typescriptText } from "./literals.js";
import { joined } from "./strings.js";

const MAX_NAMES = 6;

/** A backtick in the input would end the code span. */
export const code = (text: string | null): string => `\`${(text ?? "").replaceAll("`", "\\u0060")}\``;

export function codeList(names: readonly string[]): string {
  const omitted = names.length - MAX_NAMES;
  return joined([...names.slice(0, MAX_NAMES).map(code), ...(omitted > 0 ? [`${omitted} more`] : [])]);
}

export const sentences = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(" ");

/** Formats a path such as `metadata[0].labels["app.kubernetes.io/name"]`. */
export function pathOf(
  { steps, form }: FixedProperty,
  quote: (key: string) => string = typescriptText,
): string {
  const segments = steps.map((step, index) => {
    if (typeof step !== "string") return `[${JSON.stringify(step)}]`;
    const isMapKey = form === "member" && index === steps.length - 1 && typeof steps[index - 1] === "string";
    if (isMapKey || !/^[A-Za-z_]\w*$/.test(step)) return `[${quote(step)}]`;
    return index === 0 ? step : `.${step}`;
  });
  return segments.join("");
}

export const namesIn = (properties: readonly FixedProperty[]): string =>
  properties.length === 0
    ? "the changed attributes"
    : codeList(properties.map((property) => property.label ?? pathOf(property)));
