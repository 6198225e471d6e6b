// The types of a step, which the files of all tools share.

import type { FixFields, FixKind, FixWhen, Grade } from "../generated/types.js";

/** A step that a reader can take about a change. */
export interface Fix {
  kind: FixKind;
  /** The situation in which the fix applies. */
  when: FixWhen;
  /** Whether there is evidence that the change returns in every plan, so that even an update deserves advice. */
  recurring: boolean;
  /** The resource whose code or state it changes: of a cascade, the root. */
  address: string;
  /** What to do, and what that brings. */
  text: string;
  /** What it costs; empty where it costs nothing. */
  cost: string;
  /** "certain", or how likely it is that the step fits: then its text is a question. */
  grade: Grade;
  /** What to copy: the same step in each language that the tool has. Empty where the text says all. */
  snippets: Snippet[];
}

/** Something to copy. */
export interface Snippet {
  language: "hcl" | "shell" | "typescript" | "python" | "yaml" | "json";
  code: string;
}

/** What a tool has to copy for each kind of step; for those that are missing, the text says all. */
export type SnippetTable = Partial<Record<FixKind, (fix: FixFields) => Snippet[]>> & {
  /** The options that force a replacement, as Markdown. */
  replaceOptions?: string;
  /** How to stop a trigger from replacing the resource. */
  triggerAdvice?: string;
};
