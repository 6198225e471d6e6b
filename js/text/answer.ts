// What happens to a resource, why, and whether anything really changes: one sentence for each.

import type { Action, Because, Event, Happens } from "../generated/types.js";
import type { Resource } from "../report.js";
import { shortAddress } from "../tools/names.js";
import type { Notation } from "./differences.js";
import { capitalised, joined, unlessEmpty } from "./strings.js";

/** Causes that a sentence names; the rest is counted. */
const NAMED = 3;

/** What is told in lines of its own; the others are counted and named. */
const DETAILED = {
  update: "will be updated in place",
  replace: "will be destroyed and created again",
  delete: "will be destroyed",
} as const satisfies Partial<Record<Action, string>>;

/** What a plan does to a resource; where it does not say, what its values come to. */
export function happensTo({ happens, verdict }: Pick<Resource, "happens" | "verdict">): Happens {
  return happens ?? { action: verdict.action, certainty: verdict.certainty, order: null, reasons: [] };
}

/** The same of what has happened already: from two states nobody can see how. It is the same for one and for several. */
const PAST: Readonly<Record<string, string>> = {
  update: "changed in place",
  replace: "became another object",
  delete: "left the state",
};

/** Whether it is no plan that says what happens, but what became of one. */
export const isPast = (resource: Pick<Resource, "happens" | "verdict">): boolean =>
  happensTo(resource).certainty === "past";

export const isDetailed = (resource: Resource): boolean => happensTo(resource).action in DETAILED;

/** What happens to a resource that is told in lines of its own, as a predicate. */
export function verbOf(resource: Resource): string {
  const { action, certainty, order, reasons } = happensTo(resource);
  if (certainty === "past") return PAST[action] ?? "";
  if (reasons.includes("importing"))
    return `will be imported and ${action === "replace" ? "replaced" : "updated"}`;
  if (reasons.includes("forget"))
    return "will be created again, and the old one forgotten: it goes on to exist";
  if (action === "replace" && order === "create-first")
    return "will be created again, and then the old one destroyed";
  if (action === "update" && certainty === "possible") return "may be updated in place";
  const isOpen = action === "replace" && order === null;
  const verb = isOpen ? "will be replaced" : DETAILED[action as keyof typeof DETAILED];
  return certainty === "definite" ? verb : `${verb}, by what is known so far`;
}

/** Events as the second half of a sentence, with the property and the other resource that they are about. */
const EVENT = {
  // Of these the action says it all.
  new: () => "",
  gone: () => "",
  moved: () => "",
  removed: () => "nothing in the code has this address any more",
  repetition: () => "`count` or `for_each` came or went",
  deposed: () => "an earlier replacement did not finish",
  "count-index": () => "`count` is lower now",
  disabled: () => "`lifecycle.enabled` is false",
  "provider-value": (path) => `the provider supplies ${path}`,
  "no-input-change": () => "the provider reports a change",
  "each-key": () => "`for_each` no longer has its key",
  condition: () => "its condition changes",
  "type-change": () => "its type changes",
  destroy: () => "a destroy was asked for",
  taint: () => "a tainted object is always replaced",
  request: () => "its replacement was asked for",
  trigger: (_, of) =>
    of === "" ? "what triggers its replacement changes" : `${of} changes, which triggers its replacement`,
  sensitivity: () => "other values of it are marked as secret",
  provider: (_, of) => (of === "" ? "its provider changes" : `its provider ${of} changes`),
  dependency: (_, of) => (of === "" ? "another resource is replaced" : `${of} is replaced`),
  incomplete: () => "its last update did not end well",
  renamed: (_, of) => `it looks renamed to ${of}${undeclared(of)}`,
  rival: (path, of) => `${path} is also set by ${of}`,
  shifted: () => "the items of its list moved",
  "read-late": (path, of) => `${path} comes from ${of}, which is read only during the apply`,
  "each-run": (path) => `${path} is another value at each run`,
  "other-name": (path, of) => `the service has ${path} as ${of}`,
  "value-hidden": (path) => `${path} changes, but the text does not show how`,
  reformatted: (path) => `${path} is reported as a whitespace change`,
  unreturned: (path) => `its provider did not return ${path}`,
} satisfies Record<Event, (path: string, of: string) => string>;

/** What would have said that an object has another address, in the words of its tool. */
function undeclared(address: string): string {
  if (address.includes("::")) return ", without an alias";
  return address.startsWith("`resources.") ? "" : ", without a `moved` block";
}

/** All there are. */
export const EVENTS = Object.keys(EVENT) as Event[];

/** Why something happens, as the second half of a sentence; nothing where there is nothing to say. */
export function becauseOf(all: readonly Because[], { code }: Notation): string {
  const name = (text: string | null) => (text === null || text === "" ? "" : code(shortAddress(text)));
  const events = all.flatMap(({ event, path, of }) =>
    event === null ? [] : [EVENT[event](name(path), name(of))],
  );
  // An event says it all: what differs besides is shown below.
  if (events.length > 0) return joined([...new Set(events)].flatMap(unlessEmpty));
  const own = all.filter(({ of, by }) => of === null && by === "local");
  const ofOthers = all.filter(({ of, by }) => of === null && by !== "local");
  const sources = [...new Set(all.flatMap(({ of }) => (of === null ? [] : [of])))];
  const paths = (causes: readonly Because[]) => {
    const more = causes.length - NAMED;
    const names = causes.slice(0, NAMED).map(({ path }) => name(path) || "it");
    return joined([
      ...names,
      ...(more > 0 ? [`${more} other ${more === 1 ? "property" : "properties"}`] : []),
    ]);
  };
  return joined([
    ...(own.length > 0 ? [`${paths(own)} ${own.length === 1 ? "changes" : "change"}`] : []),
    ...(ofOthers.length > 0
      ? [`${paths(ofOthers)} ${ofOthers.length === 1 ? "was" : "were"} changed elsewhere`]
      : []),
    ...sources.map((source) => {
      const taken = all.filter(({ of }) => of === source);
      return `${paths(taken)} ${taken.length === 1 ? "comes" : "come"} from ${name(source)}`;
    }),
  ]);
}

/** Whether something could be left out, as nothing that anybody cares about changes. */
export const isAvoidable = ({ reallyChanges }: Pick<Resource, "reallyChanges">): boolean =>
  reallyChanges === "no" || reallyChanges === "probably-not";

/** What makes several changes avoidable, where it is the same for all: only how values are written. */
function spellingText(resources: readonly Resource[]): string {
  // What comes from another resource is as real as that, and has a value of its own.
  if (resources.some(({ because }) => because.some(({ event, of }) => event !== null || of !== null)))
    return "";
  const isCertain = resources.every(({ reallyChanges }) => reallyChanges === "no");
  return `the values are ${isCertain ? "" : "likely "}equivalent`;
}

/** What follows "avoidable": the reason, or what must be true for it. Values cannot tell a rename from a new object with the same settings. */
export function avoidableIf(resources: readonly Resource[]): string {
  const isQuestion = ({ because, reallyChanges }: Resource) =>
    reallyChanges === "probably-not" && because.some(({ event }) => event === "renamed");
  if (resources.some(isQuestion))
    return ` if ${resources.length === 1 ? "it" : "what looks renamed"} was renamed`;
  const spelling = resources.length === 0 ? "" : spellingText(resources);
  return spelling === "" ? "" : `: ${spelling}`;
}

/** Whether anything of a resource really changes, where that is worth a sentence. */
export function reallyText(resource: Resource): string {
  if (resource.reallyChanges === "unknown") {
    const isVisible = resource.findings.some(
      (finding) =>
        finding.class === "real" &&
        resource.because.some(({ path }) => path !== null && finding.path.startsWith(path)),
    );
    return isVisible
      ? "This may be a real change."
      : "Whether it really changes is known only after the apply.";
  }
  if (!isAvoidable(resource)) return "";
  const { action } = happensTo(resource);
  if (action === "replace" || action === "delete") return `This is avoidable${avoidableIf([resource])}.`;
  const spelling = spellingText([resource]);
  return spelling === "" ? "" : `${capitalised(spelling)}.`;
}
