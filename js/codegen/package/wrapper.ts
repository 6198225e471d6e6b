// The code that takes a resource out of its wrapper, as `unwrappedInputs` does.
//
//   data.attributes   ({ data: { attributes: resource, ...rest1 }, ...rest }) => ({ ...rest, ...rest1, ...resource })

import { typescriptKey } from "../../text/literals.js";
import { isKey, type PatternStep } from "../pattern.js";

/** The keys and indexes that lead to the resource. */
type Wrapper = readonly PatternStep[];

/** The key that holds the inputs which merging could lose: other elements, and keys that the resource has too. */
export const BESIDE = "_beside";

export function wrapped(resource: object, [step, ...inner]: Wrapper): object {
  if (step === undefined) return resource;

  const member = wrapped(resource, inner);
  return isKey(step)
    ? { [step.slice(1)]: member }
    : [...Array(Number(step)).fill(wrapped({}, inner)), member];
}

/** Declares the type of a wrapped document, and exports the function that unwraps it, which `review` needs too. */
export function unwrapCode(name: string, type: string, wrapper: Wrapper, keepsCopy = false): string {
  const restAt = (depth: number) => `...rest${depth || ""}`;
  const spreads = wrapper.flatMap((step, depth) => (isKey(step) ? restAt(depth) : []));

  const lostAt = (step: PatternStep, depth: number) => {
    const level = restAt(depth).slice("...".length);
    const inner = [...spreads.slice(spreads.indexOf(restAt(depth)) + 1), "...resource"].join(", ");
    return isKey(step)
      ? `Object.entries(${level}).filter(([key]) => Object.keys({ ${inner} }).includes(key))`
      : level;
  };
  const lost = wrapper.map(lostAt).join(", ");
  const copy = wrapper.length === 1 ? lost : `[${lost}]`;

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

  const merged = [...spreads, "...resource"].join(", ");
  const note = "// Merging must not hide an edit beside the resource.";
  const body = keepsCopy ? `({\n  ${merged},\n  ${note}\n  ${BESIDE}: ${copy},\n})` : `({ ${merged} })`;
  return `type ${type} = ${shape};\nexport const ${name} = (${pattern}: ${type}) => ${body};`;
}
