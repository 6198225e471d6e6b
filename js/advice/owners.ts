// Templates for values that the configuration does not control: another owner, the service or the provider sets them.

import type { FixedProperty } from "../generated/types.js";
import type { Prose } from "../model/fix.js";
import { code, namesIn, sentences } from "../text/phrases.js";
import {
  type AdviceContext,
  hasAssumedIndex,
  ignoreOptionText,
  known,
  type Templates,
  type Wording,
} from "./template.js";

const UPGRADE = "upgrade the provider or pin the previous version";

const it = ({ properties }: { properties: FixedProperty[] }): string =>
  properties.length > 1 ? "them" : "it";

export const readsEmpty = (properties: readonly FixedProperty[], stopgap: string): Prose => ({
  reading: `The provider now reads ${namesIn(properties)} as empty.`,
  text: "If the object still has the value, check the read permissions and upgrade or pin the provider version.",
  more: sentences(stopgap, "Otherwise, applying reverts this drift."),
});

export const OWNERS = {
  OtherOwner: ({ owner, properties, remedy, canIgnore }, context) => {
    const prose = {
      reading: `${code(owner)} also manages ${namesIn(properties)}, so the two overwrite each other.`,
      text: known(remedy, context) ?? "Manage the setting in only one of the two resources.",
    };
    if (!canIgnore) return prose;
    return ignoring(properties, context, (_, hasCode) => ({
      ...prose,
      more: hasCode && "Ignoring it here keeps both resources.",
    }));
  },
  OtherName: ({ properties, attribute }) => ({
    reading: `The state has this value in ${code(attribute)}.`,
    text: `Use ${code(attribute)} instead of ${namesIn(properties)}.`,
  }),
  Unreturned: ({ properties }) => ({
    text: `Return ${namesIn(properties)} from the provider's \`create\` and \`update\` methods.`,
  }),
  LostReference: ({ properties, isStillReferenced }, { remaining }) => ({
    reading: `The object whose ID is in ${namesIn(properties)} is deleted or replaced.`,
    text: isStillReferenced
      ? `Keep or restore the referenced object${remaining.length === 0 ? " to avoid this change" : ""}.`
      : "Restore both that object and the reference to it.",
  }),
  KnownIssue: ({ reason, remedy }, context) => ({
    reading: known(reason, context),
    text: known(remedy, context) ?? "",
  }),
  KnownNoise: ({ properties, reason, remedy }, context) =>
    ignoring(properties, context, (changes, hasCode) => ({
      reading: known(reason, context),
      text: known(remedy, context) ?? "",
      more: !hasCode && `Ignore ${changes}.`,
    })),
  NotReadBack: ({ properties, reason }, context) =>
    ignoring(properties, context, (changes) => ({
      reading: known(reason, context) ?? `The provider does not read ${namesIn(properties)} back.`,
      text:
        context.when === "recommended"
          ? `Ignore ${changes}, or upgrade the provider.`
          : `If the object already has the configured value, for example after an import, ignore ${changes}.`,
    })),
  Imported: ({ properties, isStated, mayBeDefault }, context) =>
    ignoring(properties, context, (changes) => ({
      reading: `The state has no ${namesIn(properties)}, which ${isStated ? "the import" : "the provider or an import"} may not have read.`,
      text: `If the object already has the planned ${properties.length > 1 ? "values" : "value"}, ${isStated ? "" : "upgrade or pin the provider, or "}ignore ${changes}.`,
      more: mayBeDefault && stateEditText(properties, context),
    })),
  MaybeManaged: ({ properties, manager }, context) =>
    ignoring(properties, context, (changes) => ({
      reading: `This value is often changed by ${manager}.`,
      text: `To keep the live value, ignore ${changes}.`,
    })),
  Ignorable: ({ properties, reason }, context) =>
    ignoring(properties, context, (changes) => ({
      reading: known(reason, context),
      text: `Ignore ${changes}.`,
    })),

  MovedValue: (situation, context) => ({
    reading: `One value moves between ${namesIn(situation.properties)}.`,
    text: `If you did not move it, the provider may read it back under the wrong name: ${UPGRADE}.`,
    more: stopgap("Until then", situation, context),
  }),
  BecomesUnknown: (situation, context) => ({
    reading: `The state has no ${namesIn(situation.properties)}, and the plan makes ${it(situation)} unknown.`,
    text: `If you did not set ${it(situation)} and nothing else changes, this suggests a provider bug or upgrade: ${UPGRADE}.`,
    more: stopgap("Until then", situation, context),
  }),
  ProviderSetting: ({ properties }) => ({
    text: `Undo the change to ${namesIn(properties)} in the provider's default tags or labels.`,
  }),
  NewDefault: (situation, context) => {
    const reading = `The configuration does not set ${namesIn(situation.properties)}, so the value is a provider default that the state lacks.`;
    if (context.target.action !== "replace") return { reading, text: "One apply records it." };
    const text = "If you changed the provider's version, pin the previous one.";
    if (!situation.isImported)
      return { reading, text, more: defaultStopgap("Otherwise, or until then", situation, context) };
    const ignore = stopgap("If the object already has this value", situation, context);
    if (!ignore) return { reading, text: "Check whether the object already has this value." };
    return { reading, text: ignore, more: stateEditText(situation.properties, context) };
  },
  ProbableDefault: (situation, context) => ({
    reading: `The plan adds ${namesIn(situation.properties)}.`,
    text: `If you did not just add ${it(situation)}, the provider may have a new default or not read ${it(situation)} back: ${UPGRADE}.`,
    more: defaultStopgap("Until then, or after an import", situation, context),
  }),
  ReadsEmpty: (situation, context) =>
    readsEmpty(situation.properties, stopgap("Until then", situation, context)),
  ZeroBlock: ({ block }) => ({
    reading: `${code(block)} has only zero values.`,
    text: "If this diff returns after an apply, the block is not read back as configured.",
  }),
  EqualValues: () => ({
    reading: "The provider reports a change, but no visible input differs.",
    text: `If the diff returns after an apply, ${UPGRADE}.`,
  }),
} satisfies Partial<Templates>;

function stopgap(
  time: string,
  { properties, canIgnore }: { properties: FixedProperty[]; canIgnore: boolean },
  { tool }: AdviceContext,
): string {
  const option = canIgnore ? ignoreOptionText(properties, tool) : "";
  return option && `${time}, add ${option}.`;
}

const defaultStopgap: typeof stopgap = (time, situation, context) => {
  const ignore = stopgap(time, situation, context);
  return ignore && sentences(ignore, stateEditText(situation.properties, context));
};

/** Empty if another attribute keeps the replacement anyway. That may be a security setting, which must not be written there. */
function stateEditText(properties: readonly FixedProperty[], { tool, remaining }: AdviceContext): string {
  if (!tool.mayReapplyDefaults || remaining.length > 0) return "";

  const [those, values] = properties.length > 1 ? ["these", "values"] : ["this", "value"];
  return `If the replacement remains and the object already has ${those} ${values}, back up the state and write the ${values} into it.`;
}

/** Without a snippet, the text names the option. */
function ignoring(
  properties: readonly FixedProperty[],
  { tool, target, externalModule }: AdviceContext,
  prose: (changes: string, hasCode: boolean) => Prose,
): Wording {
  const snippets = (externalModule === null && tool.ignore?.(target, properties)) || [];
  const hasCode = snippets.length > 0;
  const option = !hasCode && tool.ignoreOption ? ` with ${ignoreOptionText(properties, tool)}` : "";
  return {
    ...prose(`changes to ${namesIn(properties)}${option}`, hasCode),
    cost: sentences(
      hasCode &&
        `Your own later edits are ignored too${target.address.endsWith("]") ? ", in every instance" : ""}.`,
      hasCode && hasAssumedIndex(properties) && "`[0]` is right only if it is the first such block.",
      tool.ignoreCaveat?.(target, properties),
    ),
    snippets,
  };
}
