// Shortens a change to its main values, for a list entry.

import { pluralize } from "../../text/strings.js";
import { code, joinRich, rich } from "../rich-text.js";
import type { AttributeView, ChangeView, DiffLine, RichText, ValueSpan } from "../types.js";
import { spanText } from "./display.js";
import { blockOf, elideAround, hasGrant } from "./grants.js";
import { abbreviateMembers, abbreviateText, isMember, rankOf } from "./members.js";
import { elide } from "./text-diff.js";

/** A value up to this length is shown whole. */
const MAX_WHOLE = 80;
/** The changed and unchanged parts of a longer one that are shown. */
const MAX_SPANS = 7;
/** The rows that weaken security, which are shown beyond the limit. */
const MAX_DECIDING = 12;
/** A rule that opens only these ports is usually intended. */
const WEB_PORT = /^"?(?:80|443)"?$/;
export const IDENTIFYING = /^(?:id|identifier|name|bucket)$/i;

/** For example "`port` `80` → `8080`". A replacement shows only what forces it or weakens security, and a destroy only its names. */
export function highlights(
  { action, attributes, hidden, members, variants, causeIsInDiff }: ChangeView,
  limit: number,
): RichText {
  const [unusual] = members.items;
  // A cause that is spelled out already names the source of an unknown value.
  const all = [...(unusual?.attributes ?? []), ...attributes].filter(
    (row) => causeIsInDiff || row.new?.type !== "unknown",
  );
  const main = all.filter(
    (row) => row.forcesReplacement || (action === "delete" && IDENTIFYING.test(row.path)),
  );
  const deciding = weakeningRows(all, main);

  const isMinor = (row: AttributeView) =>
    Number(row.new?.type === "unknown" || (action === "create" && row.path.includes("[")));
  const others = main.length > 0 ? main : all.filter((row) => !deciding.includes(row));
  others.sort(
    (a, b) => Number(a.security === undefined) - Number(b.security === undefined) || isMinor(a) - isMinor(b),
  );
  const lead = others.slice(0, main.length > 0 ? limit : 0);
  const rows = [...lead, ...deciding, ...others.slice(lead.length)];

  const count = Math.max(limit, lead.length + Math.min(deciding.length, MAX_DECIDING));
  const overflow = main.length > 0 ? 0 : (hidden.find(({ reason }) => reason === "overflow")?.count ?? 0);
  const more = rows.length > count ? rich`${rows.length - count + overflow} more` : [];

  const isValue = action === "create" || action === "delete";
  const text = joinRich([...rows.slice(0, count).map((row) => rowText(row, isValue)), more], ", ");
  return variants > 1 && rows.length > 0 ? rich`${text} (values differ between resources)` : text;
}

/** The rows outside `main` that may weaken security. Rules that open a port other than 80 or 443 come first. */
function weakeningRows(all: readonly AttributeView[], main: readonly AttributeView[]): AttributeView[] {
  const ports = openedPorts(all);
  const notWeb = ports.filter(({ new: now }) => !WEB_PORT.test(spanText(now?.spans ?? [])));
  const urgent = new Set(notWeb.map(({ path }) => blockOf(path)));
  const isUrgent = ({ path }: AttributeView) => Number(urgent.has(blockOf(path)));

  return all
    .filter((row) => !main.includes(row) && (row.security?.mayWeaken || ports.includes(row)))
    .sort((a, b) => isUrgent(b) - isUrgent(a));
}

/** The ports of the rules that other rows open. */
function openedPorts(rows: readonly AttributeView[]): AttributeView[] {
  const opened = new Set(
    rows.flatMap(({ path, security }) => (security?.grants.length ? blockOf(path) : [])),
  );
  return rows.filter(
    ({ path }) => /(?:^|\.)(?:(?:from|to|destination)_?)?port[^.]*$/i.test(path) && opened.has(blockOf(path)),
  );
}

function rowText(row: AttributeView, isValue: boolean): RichText {
  const { path, symbol, old, new: now, label, summary } = row;
  const name = code(path || "(root)");
  if (old === null && now === null) return rich`${name}: ${summary ?? label.toLowerCase()}`;

  // Changed lines say more than the start of two long documents.
  const { sides, omitted } = row.lines
    ? changedLines(
        row,
        row.lines.flatMap((line) => line.hidden ?? line),
      )
    : { sides: [old, now].map((side) => side && excerpt(side.spans, row.security?.grants)), omitted: 0 };
  const [before, after] = sides.map((text) => (text === null ? null : code(text)));
  const rest = omitted === 0 ? "" : ` (and ${pluralize(omitted, "more changed line")})`;

  if (isValue) return rich`${name} = ${before ?? after ?? []}`;
  if (row.lines && symbol === "~" && !(before && after))
    return rich`${name} ${after ? "adds" : "removes"} ${after ?? before ?? []}${rest}`;
  return rich`${name} ${before ?? "not set"} → ${after ?? "not set"}${rest}`;
}

/** The old and new form of the most significant line, or else the members of one side. The other changed lines are counted. */
function changedLines(
  { symbol, old, new: now, security }: AttributeView,
  lines: readonly DiffLine[],
): { sides: (string | null)[]; omitted: number } {
  const membersWith = (op: DiffLine["op"]) =>
    lines.flatMap((line) => (line.op === op && isMember(spanText(line.spans)) ? [line.spans] : []));
  const deleted = membersWith("delete");
  const inserted = membersWith("insert");

  const grants = security?.grants ?? [];
  const isCollection = /^"?[[{]/.test(spanText((symbol === "-" ? old : now)?.spans ?? []));
  const abbreviate = (op: "insert" | "delete") =>
    isCollection ? abbreviateMembers(lines, op, grants) : abbreviateText(lines, op, grants);
  if (symbol === "-" || inserted.length === 0) return { sides: [abbreviate("delete"), null], omitted: 0 };
  if (symbol === "+") return { sides: [null, abbreviate("insert")], omitted: 0 };

  const rank = (spans: ValueSpan[]) => rankOf(spanText(spans).trim(), grants);
  const [edited = []] = [...inserted].sort((a, b) => rank(a) - rank(b));
  const counterpart = counterpartOf(edited, deleted, inserted);
  if (!counterpart) return { sides: [null, abbreviate("insert")], omitted: deleted.length };

  return {
    sides: [excerpt(counterpart), excerpt(edited, grants)],
    omitted: Math.max(deleted.length, inserted.length) - 1,
  };
}

/** Finds the deleted line that an inserted line replaces: by its key, or else by its position. */
function counterpartOf(
  edited: ValueSpan[],
  deleted: readonly ValueSpan[][],
  inserted: readonly ValueSpan[][],
): ValueSpan[] | undefined {
  const keyOf = (spans: ValueSpan[]) => spanText(spans).split(" = ", 1)[0];
  const hasSameKey = (spans: ValueSpan[]) => keyOf(spans) === keyOf(edited);
  const before = deleted.filter(hasSameKey);
  const after = inserted.filter(hasSameKey);

  // With more lines of a key on one side, it is unknown which ones correspond.
  if (before.length === after.length) return before[after.indexOf(edited)];
  return deleted.length === inserted.length ? deleted[inserted.indexOf(edited)] : undefined;
}

/** Shortens the unchanged parts of a long value before the changed ones. */
function excerpt(spans: readonly ValueSpan[], grants: readonly string[] = []): string {
  const whole = spanText(spans).trim();
  if (whole.length <= MAX_WHOLE) return whole;
  if (hasGrant(whole, grants)) return elideAround(whole, MAX_WHOLE / 2, grants);
  const isDiff = spans.some(({ changed }) => changed);
  const parts = spans
    .slice(0, MAX_SPANS)
    .map(({ text, changed }, index) =>
      elide(index === 0 ? text.trimStart() : text, changed || !isDiff ? 40 : 16),
    );
  return parts.join("") + (spans.length > MAX_SPANS ? "…" : "");
}
