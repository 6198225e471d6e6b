// Every sentence and word of the page, in one place.

import type { Action, Dialect, FieldAction, ReplaceOrder, UnlistedKind } from "whyreplace";
import { ORDER } from "#package/text/verdict.js";
import type { Column, Side } from "./report/types.js";

const whole = new Intl.NumberFormat("en");

export const number = (count: number) => whole.format(count);

/** A count with its noun. */
export const counted = (count: number, one: string, many = `${one}s`) =>
  `${number(count)} ${count === 1 ? one : many}`;

export const size = (bytes: number) => {
  if (bytes < 1000) return `${bytes} B`;
  const [unit, name] = bytes < 1e6 ? [1e3, "KB"] : [1e6, "MB"];
  return `${number(Math.round((10 * bytes) / unit) / 10)} ${name}`;
};

export const SIDE = { old: "Old", new: "New" } satisfies Record<Side, string>;

/** Whose values there are of a plan. */
export const PLANNED = { old: "Now", new: "Planned", remote: "At the service" } satisfies Record<
  Column,
  string
>;

/** Whose values there are of what was changed outside. */
export const FOUND = { ...PLANNED, old: "Recorded", new: "Found" };

/** What a difference of three sides asks for. */
export const FIELD_ACTION = {
  skip: "nothing",
  resize: "a resize",
  update: "an update in place",
  "update-id": "an update in place, with another id",
  recreate: "a replace",
} satisfies Record<FieldAction, string>;

export const SIDE_HINT = {
  old: "what is there",
  new: "what the program asks for now",
} satisfies Record<Side, string>;

export const DIALECT = {
  json: { name: "JSON", means: "null and a missing key are different." },
  pulumi: {
    name: "Pulumi",
    means: "null and a missing key are the same inside objects, as in Pulumi's engine.",
  },
} satisfies Record<Dialect, { name: string; means: string }>;

/** Terraform's signs. */
export const ACTION_GLYPH = {
  "no-op": "=",
  read: "↓",
  forget: "⊘",
  import: "→",
  create: "+",
  update: "~",
  replace: "-/+",
  delete: "-",
} satisfies Record<Action, string>;

/** What can be listed of a plan, by the words of the bar and of the list's headings. */
export const FILTER = {
  changes: "all changes",
  delete: "deleted",
  replace: "replaced",
  update: "updated",
  create: "created",
  import: "imported",
  forget: "forgotten",
  read: "read",
  "no-op": "unchanged",
  drift: "changed outside",
  outputs: "outputs",
};
/** What can be listed of a plan. */
export type Filter = keyof typeof FILTER;

/** Keys that have no row of their own. */
export const UNLISTED = {
  unchanged: "unchanged",
  ignored: "ignored by a rule",
  unmanaged: "not managed by the program",
} satisfies Record<UnlistedKind, string>;

/** The order of a replacement, in brackets; of another action nothing. */
export const orderOf = (action: Action, order: ReplaceOrder | null) =>
  action === "replace" && order !== null ? ` (${ORDER[order]})` : "";

/** Why the element cannot work in a page of others, and what its author can do about it. */
export const REFUSED = {
  wasm: "This page forbids WebAssembly: 'wasm-unsafe-eval' in the script-src of its Content-Security-Policy allows it.",
  worker:
    "This page forbids workers made from a blob: worker-src blob: in its Content-Security-Policy allows them, and where it requires Trusted Types the policy whyreplace.",
  file: "The file module-text.js could not be loaded: it belongs beside the element's script, and script-src must allow it.",
};

const IN_TERMINAL = "The command line does the same: npx whyreplace PLAN, or OLD NEW.";

export const TEXT = {
  nothingLeaves: "Nothing you paste leaves this tab, and a reload forgets it.",
  pasteHere: "Paste JSON or a whole plan, or drop a file",
  waiting: (side: Side) => `Waiting for ${SIDE[side]}.`,
  forPrevious: "For the previous input",
  forPreviousRules: "For the rules before: they have an error now",
  fixDocument: (side: Side) => `${SIDE[side]} is not valid JSON yet.`,
  withoutRules: "Shown without your rules: they have an error",
  busy: (bytes: number) => `Comparing ${size(bytes)}…`,
  notSet: "not set",
  otherRule: "from another rule",
  exactly: "exactly",
  look: "what was compared at",
  missing: "missing",
  none: "none",
  unknown: "(known after apply)",
  unreadable: "A file was changed or moved since it was chosen. Choose it again.",
  tooBig: (bytes: number) => `This tab could not hold ${size(bytes)}. ${IN_TERMINAL}`,
  tryAgain: "The comparison failed and was started anew. Try again.",
  moreCharacters: (count: number) => `… ${counted(count, "more character")}`,
  moreRows: (left: number, step: number) =>
    `Show ${number(Math.min(left, step))} more (${number(left)} left)`,
  sameAnyway: "Hides nothing real.",
  left: (count: number) => `${counted(count, "difference")} ${count === 1 ? "is" : "are"} left.`,
  spellingRow: "Only the notation differs: this row has no details and needs no rule.",
  noRow: "No row has the focus: j goes to the first.",
  nothingToSwitch: "There is no rule at this row, and none is suggested.",
  noChoice: "Rules cannot be changed here.",
  notRecorded: "Of a recorded result there is no more than it shows.",
  filesNotRead: "The rule files were not read. Choose them again.",
  cancelled: "Cancelled. Ctrl+Enter starts it again.",
  undone: "Rules: one step back",
  redone: "Rules: one step forward",
  pasted: (side: Side) => `Pasted into ${SIDE[side]}`,
  listed: (some: number, all: number) => `${number(some)} of ${number(all)} listed`,
  notListed: (count: number, query: string) =>
    query === ""
      ? `${number(count)} more under the other filters`
      : `${number(count)} more do not match “${query}” or the filter`,
  opened: (path: string) => `Open: what was compared at ${path}`,
  keysListed: (count: number) => `${counted(count, "key")} listed`,
  example: (name: string) => `${name}. Paste your own anywhere on this page.`,
  rulesChanged: (before: string, after: string) =>
    before === after ? `Rules changed: still ${after}` : `Rules changed: ${before} → ${after}`,
  markedSame: (action: Action) => `Marked as the same value. The plan still ${action}s it.`,
  sameForPlan: "Rules changed. The plan does what it did before.",
  page: (from: number, to: number, all: number) => `${number(from)} to ${number(to)} of ${number(all)}`,
  holdsFor: (type: string) => `Holds for every ${type} of the plan.`,
  noneChosen: "Choose a resource.",
  noneListed: (query: string) =>
    query === "" ? "No resource is in this list." : `No address or type has “${query}”.`,
  dropHere: "Drop a plan, or one or two JSON documents",
};
