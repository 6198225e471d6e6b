// Describes and ranks the effect of a change on data.

import type { Ending, Stake } from "../../../generated/types.js";
import { hasEvent } from "../../../model/actions.js";
import { dependsOnHiddenHandler } from "../../../model/buckets.js";
import { keepsData } from "../../../model/impact.js";
import type { Resource } from "../../../model/report.js";
import { capitalize, pluralize, withPeriod } from "../../../text/strings.js";
import { code, fromMarkup, joinRich, rich } from "../../rich-text.js";
import type { RichText } from "../../types.js";

const ENDING_RANK = {
  kept: 0,
  copy: 1,
  refused: 2,
  "refused-not-empty": 3,
  recoverable: 4,
  deleted: 5,
} satisfies Record<Ending, number>;

/** Ranks the risk to data. It is 0 unless the resource is known to be stateful. */
export function dataRisk({ impact, atStake }: Pick<Resource, "impact" | "atStake">): number {
  if (keepsData(atStake) || atStake?.caveat === "uploaded") return 0;
  if (atStake?.caveat === "prevented") return ENDING_RANK.refused;
  if (impact.dataLoss === "yes") return ENDING_RANK.deleted + 1;
  return atStake?.holdsData === "surely" ? (ENDING_RANK[atStake.ending] ?? ENDING_RANK.deleted) : 0;
}

/** A key that is equal for resources with the same impact. */
export function impactKey(resource: Resource): string {
  const { impact, atStake } = resource;
  return [
    impact.destruction,
    impact.dataLoss,
    atStake?.lost,
    atStake?.ending,
    atStake?.days,
    atStake?.note,
    atStake?.snapshot,
    atStake?.caveat,
    dependsOnHiddenHandler(resource),
    isAlreadyLost(resource),
  ].join("\n");
}

/** A fast test that implies equal impact keys. Adjacent resources of a report with a handle usually share an equal assessment. */
export const sharesImpact = (a: Resource, b: Resource): boolean =>
  a.impact === b.impact &&
  a.atStake === b.atStake &&
  a.type === b.type &&
  isAlreadyLost(a) === isAlreadyLost(b);

/** Whether the data that a replacement would delete went with an earlier update. */
function isAlreadyLost(resource: Resource): boolean {
  const { atStake } = resource;
  const deletesData = atStake?.ending === "deleted" && atStake.holdsData === "surely";
  return deletesData && hasEvent(resource, "already-deleted");
}

export function impactText(resource: Resource): RichText {
  const { atStake, happens } = resource;
  if (atStake === null) return [];
  if (isAlreadyLost(resource)) return sentences(`An earlier update already deleted ${atStake.lost}`);
  if (!dependsOnHiddenHandler(resource)) return stakeText(atStake, happens);

  return sentences(
    `A handler such as \`autoDeleteObjects\`, which the input may omit, would delete ${atStake.lost}`,
    "Without one, only an empty bucket is deleted",
  );
}

function stakeText(atStake: Stake, happens: Resource["happens"]): RichText {
  if (atStake.caveat === "with-parent") return [];
  if (atStake.caveat === "only-if-empty")
    return sentences("It is deleted only if it is empty", `Emptying it deletes ${atStake.lost}`);
  if (atStake.caveat === "edited") return sentences("It is deleted, and created again with the new data");
  if (atStake.caveat === "reattached")
    return sentences("Its persistent volume claims are retained, and the replacement mounts them again");
  if (atStake.caveat === "in-place")
    return sentences("A change to global indexes does not replace the table");
  if (atStake.caveat === "uploaded")
    return sentences(`Deletes ${atStake.lost}`, "It was uploaded from the configuration");
  if (atStake.caveat === "conditional")
    return sentences(atStake.note, `A replacement deletes ${atStake.lost}`);
  if (atStake.caveat === "prevented") return preventedText(atStake, happens);

  const text = ENDING_TEXT[atStake.ending]?.(atStake) ?? sentences(atStake.ending);
  if (atStake.caveat === "rewritten") return rich`${text} The plan writes its current value again.`;
  if (atStake.caveat === "superseded")
    return rich`${text} References to it switch to a new resource, which starts without its data.`;

  // If a resource with a safeguard is replaced, add that its data is not carried over. The safeguard protects
  // only the old object, but is easily taken to mean that nothing is lost.
  const hasSafeguard = atStake.ending !== "deleted" && atStake.holdsData === "surely";
  if (!hasSafeguard || happens?.action !== "replace") return text;
  if (atStake.ending.startsWith("refused"))
    return rich`${text} If it is replaced later, its data is not carried over.`;

  const data = atStake.caveat === "assumed" ? "Its data, if any," : "Its data";
  return rich`${text} ${data} is not carried over to the replacement.`;
}

function preventedText({ caveat: _, ...atStake }: Stake, happens: Resource["happens"]): RichText {
  const stop = sentences("`prevent_destroy` stops this plan");
  if (atStake.ending === "deleted")
    return rich`${stop} ${sentences(`Without it, the apply can delete ${atStake.lost}`)}`;
  return rich`${stop} Without it: ${stakeText(atStake, happens)}`;
}

const sentences = (...texts: (string | null)[]): RichText =>
  joinRich(texts.map((text) => (text === null ? [] : fromMarkup(withPeriod(capitalize(text))))));

const ENDING_TEXT = {
  deleted: ({ lost, holdsData, note, caveat }) => {
    if (holdsData === "no") return sentences(`Changes ${lost}`);
    if (caveat === "assumed") return sentences(`Deletes ${lost}, if any`, note);
    return sentences(`Deletes ${lost}`, note ?? (holdsData === "surely" ? "No backup is taken" : null));
  },
  recoverable: ({ days, note }) =>
    sentences(`Recoverable for ${days === null ? "a limited time" : pluralize(days, "day")}`, note),
  copy: ({ note, snapshot }) =>
    rich`${fromMarkup(note ?? "A backup is kept")}${snapshot === null ? "" : rich`: ${code(snapshot)}`}.`,
  "refused-not-empty": ({ lost, note }) =>
    sentences("The apply fails unless the resource is empty", note ?? `Emptying it deletes ${lost}`),
  refused: ({ note }) =>
    sentences(`The apply will fail: ${note ?? "the resource is protected from deletion"}`),
  kept: () => sentences("The existing object is retained and only removed from state"),
} satisfies Record<Ending, (stake: Stake) => RichText>;
