// In examples.json, an input is literal text, a JSON value, or the path of a file.
/// <reference types="vite/client" />

import type { Inputs } from "../engine/inputs.js";
import GROUPS from "./examples.json" with { type: "json" };

export interface Example {
  id: string;
  group: string;
  name: string;
  description: string;
  inputs: Partial<Inputs>;
}

const FILES = import.meta.glob<string>(["./inputs/*", "../../../examples/modules/plan.json"], {
  query: "?raw",
  import: "default",
  eager: true,
});

const toText = (input: unknown): string =>
  typeof input === "string" ? (FILES[input]?.trimEnd() ?? input) : JSON.stringify(input, null, 2);

export const EXAMPLES: readonly Example[] = Object.entries(GROUPS).flatMap(([group, examples]) =>
  examples.map(({ id, name, description, ...inputs }) => {
    const texts = Object.entries(inputs).map(([key, input]) => [key, toText(input)]);
    return { id, group, name, description, inputs: Object.fromEntries(texts) };
  }),
);
