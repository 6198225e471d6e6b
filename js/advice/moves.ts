// Templates for objects that only change their address.

import type { MoveDoubt, MoveOutcome } from "../generated/types.js";
import { shortAddress } from "../text/names.js";
import { code, codeList, sentences } from "../text/phrases.js";
import { pluralize } from "../text/strings.js";
import type { Templates, Wording } from "./template.js";

const DOUBTS: Record<MoveDoubt, string> = {
  ambiguous: "The plan does not show which object belongs at which address: check each pair.",
  "siblings-differ": "Other resources of the two modules differ, so these may be different objects.",
  "similar-name": "Only their names are alike, so they may be different objects.",
  "values-differ": "Some values differ, so they may be different objects.",
  generated: "Only their settings are equal, so the new resource may be meant to get a new value.",
  rotation: "If this is a rotation, do not move it: the old value would stay in use.",
  "may-replace": "",
  "parent-in-doubt": "This helps only if the resource that it depends on is moved too.",
  "destroys-other": "",
  "unlisted-members":
    "The input omits unchanged resources, which move too: check that none depends on the index.",
  "masked-values": "Some values are masked, so they may differ.",
  "already-moved": "A `moved` block already applies to this object: correct that block instead.",
  "target-exists": "The new address is still in the state: remove it from there first.",
  "source-declared": "",
};

/** The caveat of a move whose provider has several configurations. */
export const OTHER_PROVIDER =
  "Skip this if the new resource is in another account, region, cluster or server: the old object would be left behind.";

const UNRELATED =
  "Skip this if they are unrelated: the new resource would take over the old object and its data.";

/** Such as `subnet_id` or `target_group_arns[0]`. An ID that the user chooses is still a good key. */
const ID_ATTRIBUTE = /_(id|arn)(s\[\d+\])?$/;

const UNKNOWN_KEYS =
  "Keys must be known before apply, so if Terraform creates these IDs, key by a name instead.";

const sourceDeclaredText = (cli: string): string =>
  `Use ${code(`${cli} state mv`)}: a \`moved\` block is rejected while the old resource is declared.`;

export const MOVES = {
  Renamed: (situation, { tool, target, grade }) => {
    const { moves, own, component, hasOtherComponents, mayCrossProviders, outcome } = situation;
    const warnsOfRotation = situation.mayCancelRotation && outcome.doubt === null;
    const [move] = own;
    const objects = moves.length === 1 && outcome.avoids <= 1 ? "object" : "objects";
    const isStated = grade === "certain" || outcome.doubt !== null || move === undefined;
    const conditions = [
      ...(isStated ? [] : [`${code(move.from)} was renamed to ${code(move.to)}`]),
      ...(tool.move === undefined ? ["your tool can rename a resource"] : []),
    ];
    const condition = conditions.length === 0 ? "Declare" : `If ${conditions.join(" and ")}, declare`;
    const effect = component
      ? `on the component ${code(shortAddress(component.to))}, whose children inherit the alias`
      : `to keep the existing ${objects}`;
    const declare = outcome.isSourceDeclared ? tool.moveInState : tool.move;
    return withOutcome(outcome, {
      text: sentences(
        `${condition} the rename ${effect}.`,
        hasOtherComponents && "The other renamed components need their own aliases.",
      ),
      more: outcome.isSourceDeclared && sourceDeclaredText(target.cli),
      cost: sentences(
        grade !== "certain" && UNRELATED,
        warnsOfRotation && DOUBTS.rotation,
        mayCrossProviders && OTHER_PROVIDER,
      ),
      snippets: declare?.(target, component ? [component] : moves),
    });
  },
  Refactored: ({ to }) => ({
    text: `Before you deploy, run \`cdk refactor --unstable=refactor\` to move it to ${code(to)}.`,
    cost: "That command rejects any other change, so deploy those separately.",
  }),
  Retyped: ({ to, id, outcome }, { tool, target }) =>
    withOutcome(outcome, {
      text: "The resource type changed. Remove the object from the state and import it under the new type.",
      snippets: tool.adopt?.(target, to, id),
    }),
  ShiftedWithKeys: ({ attribute, moves, outcome }, { tool, target }) =>
    withOutcome(outcome, {
      text: `Replace \`count\` with \`for_each\`, keyed by the value of ${code(attribute)}, and add \`moved\` blocks to keep the existing objects.`,
      cost: sentences(ID_ATTRIBUTE.test(attribute) && UNKNOWN_KEYS, "Update references that use an index."),
      snippets: tool.moveInState && tool.move?.(target, moves),
    }),
  Shifted: ({ moves, destroyed, isInsertion, outcome }, { tool, target }) =>
    withOutcome(outcome, {
      text: sentences(
        `${isInsertion ? "Add new elements at the end of the list, or move" : "Move"} each object to its new index in the state.`,
        destroyed.length > 0 && `The former ${codeList(destroyed)} will then be destroyed.`,
      ),
      cost: sentences(
        "The commands change the state immediately.",
        (moves.at(-1)?.to ?? target.address).endsWith('"]')
          ? "Keys without an index prevent such shifts."
          : "Using `for_each` instead of `count` prevents such shifts.",
      ),
      snippets: tool.moveInState?.(target, moves),
    }),
} satisfies Partial<Templates>;

/** Adds the prediction for recommended moves, or the reason why they are only candidates. */
function withOutcome({ doubt, avoids, isJoint }: MoveOutcome, wording: Wording): Wording {
  if (doubt !== null)
    return { ...wording, more: sentences(wording.more, DOUBTS[doubt]), mayReplace: doubt === "may-replace" };
  const subject = isJoint ? "With the other moves, this" : "This";
  return { ...wording, more: `${subject} avoids ${pluralize(avoids, "destructive change")}.`, avoids };
}
