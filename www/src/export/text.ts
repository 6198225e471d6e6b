import { startOf } from "#package/text/strings.js";
import type { TakeawayText } from "../report/types.js";

/** What is shown of a text that can be taken along. */
const PREVIEW_CHARACTERS = 20_000;

/** A text to take along. The whole of it crosses as a blob, which is not copied. */
export function takeawayText(text: string): TakeawayText {
  return { ...startOf(text, PREVIEW_CHARACTERS), whole: new Blob([text], { type: "text/plain" }) };
}
