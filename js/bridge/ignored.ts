// Determines which properties of an input object the rules ignore.

import { isPlain, type Step } from "./encode.js";

/** Asks a module whether the only difference between two JSON texts has this classification. */
export type SampleTest = (old: string, now: string, expected: "ignored" | "spurious") => boolean;

/** Whether the rules ignore a path. Runs the core on a document that contains only that path. */
export function isIgnored(steps: readonly Step[], isClassified: SampleTest): boolean {
  const keys = steps.filter((step) => typeof step !== "object");
  const around = (inner: unknown, key: string | number) =>
    typeof key === "number" ? [inner] : { [key]: inner };
  const side = (value: unknown) => JSON.stringify(keys.reduceRight<unknown>(around, value));

  const last = steps.at(-1);
  if (typeof last !== "object") return isClassified(side(1), side(2), "ignored");

  // To ask whether an object is a reference, compare an ID with an object that holds it: only the `ref` rule
  // makes those equal.
  const reference = Object.fromEntries(last.candidates.map((key) => [key, "a"]));
  return isClassified(side("a"), side(reference), "spurious");
}

export type PathTest = (steps: readonly Step[]) => boolean;

/**
 * Tests whether a path of a response ends in a key that the inputs lack. Elements may move, so it must be absent
 * from all, and one answer serves every index.
 */
export function missingKeyTest(inputs: unknown): PathTest {
  const answers = new Map<string, boolean>();
  return (steps) => {
    const keys = JSON.stringify(steps.map((step) => (typeof step === "string" ? step : 0)));
    const answer = answers.get(keys) ?? lacksKey(inputs, steps);
    answers.set(keys, answer);
    return answer;
  };
}

function lacksKey(inputs: unknown, steps: readonly Step[]): boolean {
  if (typeof steps.at(-1) !== "string") return false;

  let values = [inputs];
  for (const step of steps) {
    values = values.flatMap((value) => {
      if (typeof step !== "string") return value;
      // A secret, or an object that a replacer converts, may have any key.
      if (typeof value === "object" && value !== null && !isPlain(value)) return [value];
      return Object.hasOwn(Object(value), step) ? [Object(value)[step]] : [];
    });
  }
  return values.length === 0;
}
