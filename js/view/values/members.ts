// Abbreviates the changed lines of a value by whole members, keeping those that decide a review.

import { groupBy } from "../../text/collections.js";
import { pluralize } from "../../text/strings.js";
import type { DiffLine } from "../types.js";
import { spanText } from "./display.js";
import { elideAround, hasGrant } from "./grants.js";

/** The characters of the members that are shown. */
const MAX_LENGTH = 120;

const BRACKET = /^(?:(.*) = )?[[{]$|^[\]}]$/s;
const EMPTY = /(?:^| = )(?:""|\[\]|\{\}|null|\(known after apply\))$/;

/** Members that say what a rule or statement does, and those that only describe it. */
const DECIDING =
  /^[^=]*(?:effect|action|principal|access|protocol|condition|(?<!source_?|sup|im|ex|re)port)[^=]* = /i;
const MINOR = /^(?:sid|description|name) = | = (?:false|\[.*, …\])$/is;
/** The usual wildcards of an inbound rule, which must not displace its port. */
const USUAL = /^(?:source_?port|destination_?address)\w* = "\*"$/i;
const KEYED = /^(?:[\w.-]|"(?:[^"\\]|\\.)*")+ = /;

/** Lower ranks are shown first. */
export function rankOf(member: string, grants: readonly string[]): number {
  if (USUAL.test(member)) return 4;
  if (hasGrant(member, grants) || /^effect = /i.test(member)) return 0;
  if (MINOR.test(member)) return 4;
  if (DECIDING.test(member)) return 1;
  return member.endsWith('"*"') ? 2 : 3;
}

interface Member {
  text: string;
  /** Identifies the list element that has it. */
  element: number;
  /** The key of the list that has it as an item. */
  list?: string;
}

/**
 * Formats the inserted or deleted lines of a collection, as in `{port = 22, protocol = "tcp", …3 more}`. Of several objects it shows
 * one, so that the members of two policy statements never read as one statement.
 */
export function abbreviateMembers(
  lines: readonly DiffLine[],
  op: "insert" | "delete",
  grants: readonly string[],
): string {
  const members = membersOf(lines, op);
  const kept = fittingMembers(mainElement(members, grants), grants);

  const byList = groupBy(
    members.filter((member) => kept.has(member)),
    (member) => member.list ?? member,
  );
  const texts = [...byList.values()].map((all) => {
    const items = all.map(({ text }) => elideAround(text, MAX_LENGTH / 2, grants));
    return items.join().replaceAll(`…],${all[0].list} = [`, "");
  });
  if (members.length === 1) return texts.join();

  const more = members.length - kept.size;
  const list = [...texts, ...(more > 0 ? [`…${more} more`] : [])].join(", ");
  return texts.some((text) => KEYED.test(text)) ? `{${list}}` : `[${list}]`;
}

/** The members of the largest list element, preferring one with a grant, and then one with a wildcard. */
function mainElement(members: readonly Member[], grants: readonly string[]): Member[] {
  const elements = [...groupBy(members, ({ element }) => element).values()];
  elements.sort((a, b) => b.length - a.length);

  const having = (wanted: readonly string[]) =>
    elements.find((all) => all.some(({ text }) => hasGrant(text, wanted)));
  return having(grants) ?? having(["*"]) ?? elements[0] ?? [];
}

/** The most significant members that fit in `MAX_LENGTH`. The first is kept whatever its length. */
function fittingMembers(members: Member[], grants: readonly string[]): Set<Member> {
  const granting = new Set(members.flatMap(({ text, list }) => (list && hasGrant(text, grants) ? list : [])));
  // Beside a broad grant, the other items of its list add nothing.
  const informative = members.filter(
    ({ text, list = "" }) => !EMPTY.test(text) && (!granting.has(list) || hasGrant(text, grants)),
  );
  const candidates = informative.length > 0 ? informative : members;
  candidates.sort((a, b) => rankOf(a.text, grants) - rankOf(b.text, grants));

  const kept = new Set<Member>();
  let room = MAX_LENGTH;
  for (const member of candidates) {
    if (kept.size > 0 && member.text.length > room) continue;
    kept.add(member);
    room -= member.text.length;
  }
  return kept;
}

/** Shows the changed line of a text that has a grant, or else the first, and counts the others. */
export function abbreviateText(
  lines: readonly DiffLine[],
  op: "insert" | "delete",
  grants: readonly string[],
): string {
  const texts = lines.flatMap((line) => (line.op === op ? spanText(line.spans).trim() : []));
  const shown = texts.find((text) => hasGrant(text, grants)) ?? texts[0] ?? "";
  const more = texts.length - 1;
  return elideAround(shown, MAX_LENGTH / 2, grants) + (more > 0 ? ` …${pluralize(more, "more line")}` : "");
}

/** The scalars and short lists on the lines, with the keys around them in their list element: `NotPrincipal.AWS = "*"`. */
function membersOf(lines: readonly DiffLine[], op: DiffLine["op"]): Member[] {
  // For each open bracket, the keys that lead to it and the line that starts its list element.
  const open: { keys: string[]; element: number; isList: boolean }[] = [];
  return lines.flatMap((line, index) => {
    const text = spanText(line.spans).trim();
    const { keys, element, isList } = open.at(-1) ?? { keys: [], element: -1, isList: false };
    const [bracket, key] = BRACKET.exec(text) ?? [];
    if (line.op === "skip") open.splice(0, open.length, { keys: [], element: index, isList: false });
    else if (line.op !== op && line.op !== "same") return [];
    else if (text === "}" || text === "]") open.pop();
    else if (text === "{") open.push({ keys: [], element: index, isList: false });
    else if (bracket) open.push({ keys: key ? [...keys, key] : keys, element, isList: text.endsWith("[") });
    else if (line.op === op) {
      if (!isList || keys.length === 0) return { text: [...keys, text].join("."), element };
      const list = keys.join(".");
      return { text: `${list} = [${text}, …]`, element, list };
    }
    return [];
  });
}

export const isMember = (line: string): boolean => !BRACKET.test(line.trim());
