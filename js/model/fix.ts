// The public shape of a fix.

import type { FixKind, FixWhen, Grade } from "../generated/types.js";

/** Advice about a planned change. */
export interface Fix {
  kind: FixKind;
  /** The situation in which the fix applies. */
  when: FixWhen;
  /** Whether the change is drift or is likely to return after an apply, so that even an update deserves advice. */
  recurring: boolean;
  /** Whether it is part of the answer, rather than a further option. It is false if the advice for the resource's cause supersedes it. */
  primary: boolean;
  /** Set if it is worth printing, with its code, even for an ordinary change in a large plan. */
  notable?: true;
  /** The resource to fix. For a cascade, this is the root. */
  address: string;
  /** The advice, with code in backticks. */
  text: string;
  /** The text for a review, if `text` guesses at a cause or undoes only part of the change. Empty if a review omits the fix. */
  reviewText?: string;
  /** With `steps`, the part of `text` before them. */
  introduction?: string;
  /** The first step of the advice, which `text` contains. */
  summary: string;
  /** The steps of a procedure, in order. If present, `text` ends with them, separated by spaces. */
  steps?: string[];
  /** A caveat or side effect; empty if there is none. */
  cost: string;
  /** Confidence that the fix applies. */
  grade: Grade;
  /** For recommended moves, the number of destructive changes that they are predicted to avoid. */
  avoids?: number;
  /** Alternative ways to apply the fix, preferred first. Empty if no code is safe to copy. */
  snippets: Snippet[];
}

/** Code or commands to copy. */
export interface Snippet {
  language: "hcl" | "shell" | "typescript" | "python" | "yaml" | "json";
  code: string;
}

/** The sentences of a fix, in order. A short output prints only `text`. */
export interface Prose {
  /** The likeliest reading of the change. */
  reading?: string | false | null | undefined;
  /** The first step. */
  text: string;
  more?: string | false | undefined;
}
