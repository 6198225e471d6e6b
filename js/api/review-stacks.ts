import { encoded } from "../bridge/documents.js";
import { encoderState } from "../bridge/encoder-state.js";
import { buffer } from "../bridge/module.js";
import type { JsonInput, PlanOptions } from "../model/options.js";
import type { Plan } from "../model/report.js";
import { type PlanSource, planFrom } from "./review.js";

/** One plan for {@link reviewStacks}. */
export interface StackInput {
  /** A unique stack name. If the input has several stacks, they are named `name/stack`. */
  readonly name: string;
  readonly input: JsonInput;
}

/**
 * Reads the plans of several stacks as one report. They may come from different tools. A value that is sensitive in one is redacted in all.
 * An unreadable input becomes an incomplete stack, with an error diagnostic whose `source` is its name.
 *
 * @throws TypeError if the list is empty, or a name is missing or repeated.
 */
export function reviewStacks(inputs: readonly StackInput[], options?: PlanOptions): Plan {
  if (!Array.isArray(inputs) || inputs.length === 0)
    throw new TypeError("inputs must be a non-empty array of { name, input }");
  const names = new Set<string>();
  const encoder = encoderState(options);
  const texts = Array.from(inputs, ({ name, input }: StackInput, index) => {
    if (typeof name !== "string" || name === "" || names.has(name))
      throw new TypeError(`inputs[${index}].name must be a unique, non-empty string`);
    names.add(name);
    return encoded(input, `inputs[${index}].input`, encoder);
  });
  const read: PlanSource = ({ ComparisonHandle }, ...rest) =>
    ComparisonHandle.reviewStacks([...names], Uint32Array.from(texts, buffer), ...rest);
  return planFrom(texts, read, options, encoder);
}
