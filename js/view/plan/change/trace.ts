// Describes the provider calls for a resource, one line for each call that adds information.

import type { ProviderCall, ProviderMethod, ShownValue, ValueChange } from "../../../generated/types.js";
import type { Resource } from "../../../model/report.js";
import { addressParts } from "../../../text/names.js";
import { capitalize, pluralize, withPeriod } from "../../../text/strings.js";
import { code, enumerate, fromMarkup, joinRich, rich } from "../../rich-text.js";
import type { RichText } from "../../types.js";
import { spanText, valueView } from "../../values/display.js";
import { elide } from "../../values/text-diff.js";

export const TRACE_TITLE = "Provider RPC trace";

interface CallContext {
  /** The resource's name in the program. */
  name: string;
  /** The methods called so far. A `read` without prior values counts as `import`. */
  earlier: Set<ProviderMethod | "import">;
}

/** Whether the resource changes, or its provider's responses are inconsistent. */
export const hasNotableTrace = ({ happens, conversation }: Resource): boolean =>
  conversation.some(({ disagreements }) => happens?.action !== "no-op" || disagreements.length > 0);

export function traceLines({
  address,
  conversation,
}: Pick<Resource, "address" | "conversation">): RichText[] {
  const context: CallContext = { name: addressParts(address).name, earlier: new Set() };
  const lines = new Map<string, RichText>();
  for (const call of conversation) {
    const line = callText(call, context);
    if (line.length > 0) lines.set(JSON.stringify(line), line);
    context.earlier.add(call.method === "read" && !call.hasOld ? "import" : call.method);
  }

  const omitted = conversation.length - lines.size;
  return [
    ...lines.values(),
    ...(omitted === 0 ? [] : [rich`${pluralize(omitted, "call")} with no new information.`]),
  ];
}

function callText(call: ProviderCall, context: CallContext): RichText {
  const { method, disagreements, ignoreChanges } = call;
  const result = resultText(call, context);
  const text = joinRich([
    result.length === 0 ? [] : rich`${result}.`,
    ...disagreements.map((message) => fromMarkup(withPeriod(capitalize(message)))),
    method === "diff" && ignoreChanges.length > 0
      ? rich`Ignored paths: ${enumerate(ignoreChanges, code)}.`
      : [],
  ]);

  // Without a result, do not prefix the method's name, because each disagreement names its own.
  return result.length === 0 ? text : rich`${capitalize(method)}${qualifierOf(call, context)}: ${text}`;
}

function qualifierOf({ method, preview, hasOld }: ProviderCall, context: CallContext): string {
  if (preview) return " (preview)";

  const isRecheck = method === "check" && !hasOld && context.earlier.has("diff");
  return isRecheck ? " (for the replacement)" : "";
}

function resultText(call: ProviderCall, context: CallContext): RichText {
  if (call.end === "open") return ["no response in the log"];
  if (call.end === "answered") return RESULT_TEXT[call.method]?.(call, context) ?? ["answered"];
  if (call.end !== "failed") return [call.end];
  return call.refused.length > 0 ? rich`rejected ${enumerate(call.refused, code)}` : ["failed"];
}

const RESULT_TEXT = {
  check: (call, { name }) => changesText(call, defaultsText(call, name)),
  diff: diffText,
  create: (call) => changesText(call),
  update: (call) => changesText(call),
  read: (call) => {
    if (call.happens !== null) return [call.hasOld ? "the object no longer exists" : "no object has this ID"];
    if (!call.hasOld) return rich`found the object by ID, with ${pluralize(call.changes.length, "value")}`;
    return call.changes.length === 0 ? [] : rich`drift ${changesText(call)}`;
  },
  delete: (_, { earlier }) =>
    rich`destroyed the ${earlier.has("diff") || earlier.has("create") ? "old " : ""}object`,
} satisfies Record<ProviderMethod, (call: ProviderCall, context: CallContext) => RichText>;

const ofKind = ({ changes }: ProviderCall, wanted: ValueChange["kind"]) =>
  changes.filter(({ kind }) => kind === wanted);

const pathList = (changes: readonly ValueChange[]): RichText => enumerate(changes, ({ path }) => code(path));

const valueText = (value: ShownValue | null): RichText =>
  code(elide(spanText(valueView(value, {})?.spans ?? [])));

function changesText(call: ProviderCall, added = pathList(ofKind(call, "add"))): RichText {
  const changed = enumerate(ofKind(call, "update"), ({ path, old, new: now }) =>
    old?.text === null || now?.text === null
      ? code(path)
      : rich`${code(path)} from ${valueText(old)} to ${valueText(now)}`,
  );
  const clauses = Object.entries({ changed, added, removed: pathList(ofKind(call, "delete")) });
  return joinRich(
    clauses.map(([verb, list]) => (list.length === 0 ? [] : rich`${verb} ${list}`)),
    "; ",
  );
}

/** Auto-generated names are listed in preference to defaults, because they change with every replacement. */
function defaultsText(call: ProviderCall, name: string): RichText {
  const added = ofKind(call, "add");
  const names = added.filter((change) =>
    change.new?.text?.toLowerCase().startsWith(`"${name.toLowerCase()}`),
  );
  const shown = names.length > 0 ? names : added;
  const list = enumerate(shown, (change) => rich`${code(change.path)} = ${valueText(change.new)}`);
  return shown.length === added.length
    ? list
    : rich`${list} and ${pluralize(added.length - shown.length, "default")}`;
}

function diffText(
  { happens, changes, ignoreChanges, disagreements }: ProviderCall,
  { earlier }: CallContext,
): RichText {
  if (disagreements.length > 0) return [];
  if (happens === null) return ["undecided, so the engine compares the inputs"];
  const { action, order, reasons } = happens;
  if (action === "no-op") return ignoreChanges.length === 0 ? [] : ["no changes"];

  const paths = reasons.length > 0 ? enumerate(reasons, code) : pathList(changes);
  const detail = paths.length === 0 ? "" : rich` (${paths})`;
  if (earlier.has("import"))
    return rich`the import will fail because the program differs from the existing object${detail}`;
  if (action !== "replace") return rich`update in place${detail}`;
  return rich`replace${detail}${order === "delete-first" ? ", deleting the old object first" : ""}`;
}
