// Templates for changes to credentials and security settings. They have no snippets.

import { code, namesIn } from "../text/phrases.js";
import { conflictText, ignoreOptionText, type Templates, unknownWording, unsetReading } from "./template.js";

export const REVIEWS = {
  KeyAlias: ({ properties }) => ({
    reading: `A key ARN becomes an alias in ${namesIn(properties)}. If you did not edit it, AWS resolved the alias, so it differs in every plan.`,
    text: "If the alias points to this key, pass the key ARN instead.",
  }),
  MaskedByService: ({ properties }) => ({
    reading: `The old value of ${namesIn(properties)} contains a mask of asterisks. If the service does not return the real value, it differs in every plan.`,
    text: "Keep the real value in the configuration, and do not ignore it: a later update could then write the asterisks.",
  }),
  SecretChanged: ({ properties, source }) =>
    source?.isDataSource
      ? {
          reading: `The value of ${namesIn(properties)} comes from ${code(source.address)}.`,
          text: "If you edited neither, check whether the data source now returns another value.",
        }
      : {
          text: `Restore the previous value of ${namesIn(properties)}${source === null ? "" : ` (it comes from ${code(source.address)})`}, unless it was rotated.`,
        },
  SecretHidden: ({ properties }, { target }) => ({
    reading: `Plan text hides the old and new value of ${namesIn(properties)}.`,
    text: `To see where the value comes from, pass the saved plan: the output of ${code(`${target.cli} show -json PLANFILE`)}.`,
  }),
  SecurityDrift: ({ properties, conflict, forcesReplace }, context) => ({
    reading: forcesReplace
      ? "Applying reverts this drift by replacing the resource; if the service allows it, revert it by hand instead."
      : "Applying reverts this drift.",
    text: `Check the audit log for what changed ${namesIn(properties)}, because it may affect security.`,
    more: conflictText(conflict, context),
  }),
  SecondOwner: ({ properties, conflict }, context) => ({
    reading: `The plan removes a value from ${namesIn(properties)}.`,
    text: conflictText(conflict, context),
  }),
  SecurityDefault: ({ properties }) => ({
    reading: `The configuration does not set ${namesIn(properties)}, so the provider supplies a value that may affect security.`,
    text: "Set the value that you want explicitly.",
  }),
  SecurityUnknown: (situation, context) =>
    unknownWording({ properties: situation.properties, ignorable: [] }, situation, context),
  SecurityUnset: ({ properties }) => ({
    reading: unsetReading(namesIn(properties)),
    text: "Check the audit log for what set it, because it may affect security.",
  }),
  SecurityAdded: ({ properties, canIgnore }, { tool }) => {
    const ignore = canIgnore && ignoreOptionText(properties, tool);
    return {
      reading: `The state has no ${namesIn(properties)}, which may affect security.`,
      text: "If you did not add it, check whether the object already has this setting.",
      more: `Only if it does, the provider failed to read it back: upgrade the provider${ignore ? ` or add ${ignore}` : ""}.`,
    };
  },
} satisfies Partial<Templates>;
