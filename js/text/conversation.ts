// What the engine and a resource's provider said to each other: a sentence for each call, as somebody says it who read the log.

import type { ProviderCall, ProviderMethod, ShownValue, ValueChange } from "../generated/types.js";
import type { Resource } from "../report.js";
import type { Notation } from "./differences.js";
import { capitalised, firstOf, joined, startOf, unlessEmpty } from "./strings.js";

/** What stands above the sentences. */
export const CONVERSATION = "What the engine and the provider said";

/** Values that a sentence names; the rest is counted. */
const NAMED = 3;
/** Characters of a value that a sentence shows. */
const SHOWN = 60;

type Conversing = Pick<Resource, "address" | "conversation">;

/** A call with what its sentence depends on. */
interface ToldCall {
  call: ProviderCall;
  before: readonly ProviderCall[];
  /** What the program calls the resource. */
  name: string;
  notation: Notation;
}

/** Resources whose conversation is worth reading: all but those of which the provider rightly says that nothing changes. */
export function conversing(resources: readonly Resource[]): Resource[] {
  const isOdd = ({ disagreements }: ProviderCall) => disagreements.length > 0;
  return resources.filter(
    ({ happens, conversation }) =>
      conversation.length > 0 && (happens?.action !== "no-op" || conversation.some(isOdd)),
  );
}

/** A sentence for each call, in their order; those that say nothing new are counted. */
export function conversationLines({ address, conversation }: Conversing, notation: Notation): string[] {
  const name = address.slice(address.lastIndexOf("::") + 2);
  const told = new Set(
    conversation.flatMap((call, index) =>
      unlessEmpty(callText({ call, before: conversation.slice(0, index), name, notation })),
    ),
  );
  const rest = conversation.length - told.size;
  const more = told.size === 0 ? "" : " more";
  return [
    ...told,
    ...(rest === 0 ? [] : [`${rest}${more} ${rest === 1 ? "call" : "calls"} said nothing new.`]),
  ];
}

function callText(told: ToldCall): string {
  const { method, end, preview, refused } = told.call;
  if (end === "open") return `The log has no answer to ${CALL[method]}.`;
  if (end === "failed") {
    const names = listText(refused.map(told.notation.code)) || "the inputs";
    return method === "check" ? `Check refused ${names}.` : `${CALL[method]} failed.`;
  }
  const text = ANSWER[method](told);
  return preview && text !== "" ? `In the preview, ${text}` : text;
}

/** What the calls are called. */
export const CALL = {
  check: "Check",
  diff: "Diff",
  create: "Create",
  update: "Update",
  read: "Read",
  delete: "Delete",
} satisfies Record<ProviderMethod, string>;

/** What an answer says; nothing where it gives back what it got. */
const ANSWER = {
  check: (told) => {
    const isAgain = !told.call.hasOld && told.before.some(({ method }) => method === "diff");
    const who = isAgain ? "For the new one Check was asked again, without the old inputs, and" : "Check";
    return changesText(who, told, defaultsText(told));
  },
  diff: diffText,
  create: (told) => changesText("Create", told),
  update: (told) => [changesText("Update", told), disagreementsText(told)].flatMap(unlessEmpty).join(" "),
  read: (told) => {
    const { happens, hasOld, changes } = told.call;
    if (happens !== null)
      return `Read found nothing: ${hasOld ? "somebody deleted it" : "nothing has this id"}.`;
    if (!hasOld) return `Read found it by its id, with ${counted(changes.length, "value")}.`;
    return changesText("Read found that somebody", told);
  },
  delete: ({ before }) =>
    before.some(({ method }) => method === "diff" || method === "create")
      ? "Delete destroyed the old one."
      : "Delete destroyed it.",
} satisfies Record<ProviderMethod, (told: ToldCall) => string>;

/** What is another value behind the call; what is added may be told otherwise. */
function changesText(who: string, told: ToldCall, added = namesText(ofKind(told, "add"), told.notation)) {
  const { code } = told.notation;
  const changed = ofKind(told, "update").map(({ path, old, new: now }) => {
    const isSecret = old?.text === null || now?.text === null;
    const values = isSecret
      ? ""
      : ` from ${valueText(old, told.notation)} to ${valueText(now, told.notation)}`;
    return code(path) + values;
  });
  const clauses = [
    ["changed", listText(changed)],
    ["added", added],
    ["dropped", namesText(ofKind(told, "delete"), told.notation)],
  ].flatMap(([verb, what]) => (what === "" ? [] : [`${verb} ${what}`]));
  return clauses.length === 0 ? "" : `${who} ${clauses.join(", and ")}.`;
}

const ofKind = ({ call }: ToldCall, kind: ValueChange["kind"]) =>
  call.changes.filter((change) => change.kind === kind);

/** Automatic names with their values, for they are new at each replacement; what else a provider fills in is counted. */
function defaultsText(told: ToldCall): string {
  const { name, notation } = told;
  const added = ofKind(told, "add");
  const isNamed = ({ new: value }: ValueChange) =>
    value?.text?.toLowerCase().startsWith(`"${name.toLowerCase()}`) === true;
  const named = added.filter(isNamed);
  const shown = (named.length > 0 ? named : added).slice(0, NAMED);
  const rest = added.length - shown.length;
  return joined([
    ...shown.map(({ path, new: value }) => `${notation.code(path)} = ${valueText(value, notation)}`),
    ...(rest > 0 ? [counted(rest, named.length > 0 ? "default" : "more default")] : []),
  ]);
}

const disagreementsText = ({ call, notation }: Pick<ToldCall, "call" | "notation">): string =>
  notation.prose(call.disagreements.map((text) => `${capitalised(text)}.`).join(" "));

function diffText({ call, before, notation }: ToldCall): string {
  const { happens, disagreements, changes, ignoreChanges } = call;
  const ignored = listText(ignoreChanges.map(notation.code));
  const told = ignored === "" ? "" : ` It was told to ignore ${ignored}.`;
  if (disagreements.length > 0) return disagreementsText({ call, notation }) + told;
  if (happens === null) return `Diff left it to the engine to compare the inputs.${told}`;
  const { action, order, reasons } = happens;
  if (action === "no-op") return told === "" ? "" : `Diff answered that nothing changes.${told}`;
  const differing = listText(changes.map(({ path }) => notation.code(path)));
  const names = reasons.length > 0 ? listText(reasons.map(notation.code)) : differing;
  const isImport = before.some(({ method, hasOld }) => method === "read" && !hasOld);
  if (isImport) {
    return `Diff answered that the program differs${names && ` in ${names}`}: Pulumi refuses the import until it says what there is.${told}`;
  }
  if (action !== "replace") {
    // An update need not name what it is for, and may leave that to the engine.
    const verb = changes.length === 1 ? "differs" : "differ";
    return `By the answer to Diff it is updated in place${differing && `: ${differing} ${verb}`}.${told}`;
  }
  const first = order === "delete-first" ? ", the old one destroyed first" : "";
  return `Diff answered that it is replaced${names && `, for ${names}`}${first}.${told}`;
}

const namesText = (changes: readonly ValueChange[], { code }: Notation) =>
  listText(changes.map(({ path }) => code(path)));

/** The first of several, and how many more there are. */
const listText = (all: readonly string[]): string => joined(firstOf(all, NAMED));

function valueText(value: ShownValue | null, { prose }: Notation): string {
  if (value === null) return "nothing";
  if (value.type === "unknown") return "what is known only after the apply";
  if (value.text === null) return "a secret";
  const { text, more } = startOf(value.text, SHOWN);
  return `${prose(text)}${more === 0 ? "" : "…"}`;
}

const counted = (count: number, what: string) => `${count} ${what}${count === 1 ? "" : "s"}`;
