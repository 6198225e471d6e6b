import { buffer, call } from "./module.js";

export interface BothSides {
  old: string;
  new: string;
  type: string | null;
  /** Whether the old side is known to hold inputs, as in a custom resource event. */
  hasOldInputs: boolean;
}

/** Returns the two documents in a custom resource event, or under `before` and `after`, `olds` and `news`, or `old` and `new`. */
export const splitSides = (input: string | Uint8Array): BothSides | null =>
  call((module) => module.splitSides(buffer(input)) as BothSides | null);
