// The content of a shared link.

import type { Shared } from "whyreplace";
import { type Inputs, inputSize, NO_RULES, settingsOf } from "../engine/inputs.js";
import { isEmpty, readText, type Source } from "../engine/source.js";

/** Larger content cannot fit in a link, so it is not even compressed. */
export const MAX_SHARED_BYTES = 16e6;

/** The documents and any settings that differ from the defaults. Undefined if they are too large or unreadable. */
export async function sharedInputs(inputs: Inputs): Promise<Shared | undefined> {
  if (inputSize(inputs) > MAX_SHARED_BYTES) return undefined;
  const read = (source: Source) => readText(source, MAX_SHARED_BYTES);
  const { type, rules, oldIs, rulesApplied, dialect, ...options } = settingsOf(inputs);
  try {
    if (!isEmpty(inputs.plan)) return { plan: await read(inputs.plan), ...(rules !== NO_RULES && { rules }) };
    return {
      old: await read(inputs.old),
      new: await read(inputs.new),
      ...(rules !== NO_RULES && { rules }),
      ...(type !== undefined && { type }),
      ...(oldIs !== undefined && { oldIs }),
      ...(rulesApplied && { rulesApplied }),
      ...(dialect !== "json" && { dialect }),
      ...(Object.keys(options).length > 0 && { options }),
    };
  } catch {
    return undefined;
  }
}
