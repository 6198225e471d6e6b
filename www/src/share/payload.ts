// The content of a shared link.

import type { PlainReport, Shared } from "whyreplace";
import { withOthers } from "#package/resources.js";
import { type Inputs, inputSize, NO_RULES, settingsOf } from "../engine/inputs.js";
import { isEmpty, readSource, type Source, textOf } from "../engine/source.js";
import { count } from "../ui/text.js";

/** Larger content cannot fit in a link, so it is not even compressed. */
export const MAX_SHARED_BYTES = 16e6;

/** Names that the core redacts, and the markers of sensitive values. A false alarm is better than a miss. */
const SECRET =
  /pass(?:word|wd|phrase)|\bpwd\b|\bsas\b|secret|token|(?:api|access|private)[-_ ]?key|credential|connection[-_ ]?string|4dabf18193072939|NoEcho|sensitive(?:_values)?"\s*:\s*(?:true|[[{][^}\]]*true)|sensitive_attributes"\s*:\s*\[\s*[[{]/i;

/** The documents and any settings that differ from the defaults. Undefined if they are too large or unreadable. */
export async function sharedInputs(inputs: Inputs): Promise<Shared | undefined> {
  if (inputSize(inputs) > MAX_SHARED_BYTES) return undefined;
  const read = async (source: Source) => textOf(await readSource(source, MAX_SHARED_BYTES));
  const { type, rules, oldIs, dialect, ...options } = settingsOf(inputs);
  try {
    if (!isEmpty(inputs.plan)) return { plan: await read(inputs.plan), ...(rules !== NO_RULES && { rules }) };
    return {
      old: await read(inputs.old),
      new: await read(inputs.new),
      ...(rules !== NO_RULES && { rules }),
      ...(type !== undefined && { type }),
      ...(oldIs !== "inputs" && { oldIs }),
      ...(dialect !== "json" && { dialect }),
      ...(Object.keys(options).length > 0 && { options }),
    };
  } catch {
    return undefined;
  }
}

/** Why sharing the documents could expose a secret, if it could. */
export function secretWarning(
  inputs: Shared | undefined,
  report: PlainReport | undefined,
): string | undefined {
  const findings = report === undefined ? [] : withOthers(report).flatMap(({ findings }) => findings);
  const sensitive = findings
    .flatMap((row) => [row.old, row.new, row.remote])
    .filter((value) => value?.masked);
  if (sensitive.length > 0)
    return `Anyone with this link can read ${count(sensitive.length, "sensitive value")}.`;
  if (inputs !== undefined && report !== undefined && !mentionsSecret(inputs)) return undefined;
  return "The input may contain a password, token or key. Anyone with this link can read it.";
}

const mentionsSecret = (value: unknown): boolean =>
  typeof value === "string" ? SECRET.test(value) : Object.values(value ?? {}).some(mentionsSecret);
