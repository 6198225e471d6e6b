import { buffer, call } from "./module.js";

export interface BothSides {
  old: string;
  new: string;
  type: string | null;
  /** Whether the old side is known to hold inputs, as in a custom resource event. */
  hasOldInputs: boolean;
  /** Whether the input has other text, which may hold a further change or an error. */
  isExcerpt: boolean;
}

/** Returns the two documents in a custom resource event, or under `before` and `after`, `olds` and `news`, or `old` and `new`. */
export const splitSides = (input: string | Uint8Array): BothSides | null =>
  call((module) => module.splitSides(buffer(input)) as BothSides | null);
