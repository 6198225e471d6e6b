// The code that takes a resource out of its wrapper, as `unwrappedInputs` does.
//
//   data.attributes   ({ data: { attributes: resource, ...rest1 }, ...rest }) => ({ ...rest, ...rest1, ...resource })

import { typescriptKey } from "../../text/literals.js";
import { isKey, type PatternStep } from "../pattern.js";

/** The keys and indexes that lead to the resource. */
type Wrapper = readonly PatternStep[];

/** The key that holds a copy of everything beside the resource, if merging could lose some of that. */
export const BESIDE = "_beside";

/** Whether merging can lose an input: another element, or a key that the resource has too. */
export function mayLoseInputs(inputs: object, [step, ...inner]: Wrapper): boolean {
  if (step === undefined) return false;
  if (!isKey(step) || inner.length > 0) return true;

  const { [step.slice(1)]: resource = {}, ...rest } = inputs as Record<string, object>;
  return Object.keys(rest).some((key) => Object.hasOwn(resource, key));
}

export function wrapped(resource: object, [step, ...inner]: Wrapper): object {
  if (step === undefined) return resource;

  const member = wrapped(resource, inner);
  return isKey(step)
    ? { [step.slice(1)]: member }
    : [...Array(Number(step)).fill(wrapped({}, inner)), member];
}

/** Declares the type of a wrapped document, and the function that unwraps it. */
export function unwrapCode(name: string, type: string, wrapper: Wrapper, keepsCopy = false): string {
  const restAt = (depth: number) => `...rest${depth || ""}`;
  const copy = `${BESIDE}: [${wrapper.map((_, depth) => restAt(depth).slice("...".length)).join(", ")}]`;
  const spreads = wrapper.flatMap((step, depth) => (isKey(step) ? restAt(depth) : []));

  let [shape, pattern] = ["object", "resource"];
  for (const [depth, step] of [...wrapper.entries()].reverse()) {
    if (isKey(step)) {
      const key = typescriptKey(step.slice(1));
      [shape, pattern] = [`{ ${key}: ${shape} }`, `{ ${key}: ${pattern}, ${restAt(depth)} }`];
    } else {
      const members = keepsCopy ? `${pattern}, ${restAt(depth)}` : pattern;
      [shape, pattern] = [`${shape}[]`, step === 0 ? `[${members}]` : `{ ${step}: ${members} }`];
    }
  }

  const body = `({ ${[...spreads, "...resource", ...(keepsCopy ? [copy] : [])].join(", ")} })`;
  return `type ${type} = ${shape};\nconst ${name} = (${pattern}: ${type}) => ${body};`;
}
