// Templates for actions that no attribute explains, such as a removal or a taint, and for intended replacements.

import { namesIn, sentences } from "../text/phrases.js";
import { pinSnippets } from "../tools/cloudformation/fixes.js";
import { type AdviceContext, known, type Templates, type Wording } from "./template.js";

const KEEP_OBJECT = "To stop managing the object without destroying it, remove it from the state instead.";

export const ACTIONS = {
  NewLogicalIds: ({ moves, overrides, isGenerated }, { when }) => ({
    text: `If this is a rename, keep the deployed logical ${moves.length === 1 ? "ID" : "IDs"}.`,
    more: isGenerated && when !== "recommended" && "Call `overrideLogicalId` on the L1 resource.",
    cost: sentences(
      moves.length > 1 &&
        "Keep all IDs of a construct: a partial fix can still replace a database or empty a bucket.",
      isGenerated &&
        overrides.length === 0 &&
        "Or run `cdk refactor --unstable=refactor`, which rejects any other change.",
    ),
    snippets: pinSnippets(moves, overrides, isGenerated),
    mayReplace: true,
  }),

  Removed: ({ stateAddress, mayBeRenamed }, context) => {
    const { tool, target } = context;
    const snippets = tool.forget?.(target, stateAddress, false) ?? [];
    const prose = tool.retainOption
      ? {
          text: "Restore the resource or its condition.",
          more: `To remove it from the stack but keep it, first deploy ${tool.retainOption}.`,
        }
      : {
          text: tool.restoreAdvice ?? "Restore the resource in the configuration.",
          more: snippets.length > 0 && KEEP_OBJECT,
        };
    return removal({ ...prose, snippets }, mayBeRenamed, context);
  },
  InstanceRemoved: ({ stateAddress, mayBeRenamed }, context) => {
    const text = "Undo the change to `count` or `for_each`, or to the values that it uses.";
    const snippets = context.tool.forget?.(context.target, stateAddress, true);
    return removal({ text, more: KEEP_OBJECT, snippets }, mayBeRenamed, context);
  },
  NewVersion: () => ({
    reading: "A new version takes its place, because the logical ID has a hash of the function or API.",
    text: "Undo the change to that function or API.",
    more: "If you changed nothing, look for a library upgrade or a bundle that differs in every build.",
  }),
  Disabled: () => ({ text: "Make `lifecycle.enabled` true again." }),
  Deposed: () => ({
    reading: "This deletes an object left over from an earlier replacement.",
    text: "Check that the new object works before you apply.",
  }),
  Requested: (_, { tool, target }) => ({
    text: `Plan again without ${(target.action === "delete" ? tool.destroyOptions : tool.replaceOptions) ?? "the option that requested this action"}.`,
    snippets: tool.planAgain?.(target),
    mayReplace: true,
  }),
  Tainted: ({ stateAddress }, { tool, target }) => ({
    text: "Untaint the resource if the object is healthy.",
    snippets: tool.untaint?.(target, stateAddress),
    mayReplace: true,
  }),
  Triggered: (_, { tool, target }) => ({
    text: tool.triggerAdvice ?? "Restore the previous value of the replacement trigger.",
    more: !target.isExternal && tool.triggerAlternative,
    mayReplace: true,
  }),

  UnmarkedCause: (_, { tool, target }) => ({
    reading: "The input does not show which attribute forces the replacement.",
    ...(tool.causeAdvice?.(target) ?? { text: "Look for it in the full plan." }),
  }),
  NoLongerForced: ({ properties, version }) => ({
    reading: `Since version ${version}, the Terraform provider updates ${namesIn(properties)} in place.`,
    text: "Upgrade the provider and plan again.",
  }),
  UpdatableOutside: ({ reason, steps }, context) => ({
    reading: reason,
    text: "Make the change outside the tool first.",
    more: known(steps, context) ?? "",
  }),
  HoldsData: ({ steps, isEncryption }, { tool }) => ({
    reading: isEncryption && "Encryption cannot be changed in place.",
    text: "Migrate the data first.",
    steps: tool.migrationSteps ?? steps,
  }),
  Unprotected: (_, { tool, target }) => ({
    text: tool.retainOption
      ? "Keep the old resource after a replacement."
      : "Protect the resource from destruction.",
    cost: tool.retainOption
      ? "Deploy the policy on its own first."
      : "This does not remove the change: any plan that would destroy the resource fails.",
    snippets: tool.protect?.(target),
  }),
} satisfies Partial<Templates>;

/** A fragment may omit the creation that would show a removal to be a rename. */
const removal = (
  { text, more, snippets }: Wording,
  mayBeRenamed: boolean,
  { tool }: AdviceContext,
): Wording => ({
  text,
  more: sentences(
    more,
    mayBeRenamed &&
      tool.renameOption &&
      `If it has a new address, as after a module upgrade, declare that with ${tool.renameOption} instead.`,
  ),
  cost: snippets?.[0]?.language === "shell" ? "The command changes the state immediately." : "",
  snippets,
});
