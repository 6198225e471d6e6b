// Templates for the situations that only Pulumi has: providers as resources, unknown outputs, and previews without values.

import type { AddressMove } from "../generated/types.js";
import { shortAddress } from "../text/names.js";
import { code, namesIn, sentences } from "../text/phrases.js";
import { joined } from "../text/strings.js";
import { deleteFirst, providerRemedy, updateOnly } from "../tools/pulumi.js";
import type { Templates } from "./template.js";

const DETAILS = "`pulumi preview --diff`";
const REASONS = "`replaceReasons` in `pulumi preview --json`";
const MAY_BE_UNKNOWN = "If the new value is only unknown, `pulumi up` may keep the resource.";
const MAX_SPELLINGS = 4;
/** The report has already listed the properties, so a longer list is not repeated. */
const MAX_REPEATED = 3;

const fromTo = (providers: AddressMove | null): string =>
  providers === null ? "" : ` from ${code(providers.from)} to ${code(providers.to)}`;

export const PREVIEWS = {
  EqualInputs: ({ properties, isProvider }, { target }) => ({
    reading: sentences(
      properties.length > 0 && `Both values of ${namesIn(properties)} look the same.`,
      target.action === "replace" ? "Unless you passed `--replace`, such" : "Such",
      "a diff suggests a provider bug or upgrade.",
    ),
    text: isProvider ? "Upgrade the provider package or pin its previous version." : "Run `pulumi refresh`.",
    more: isProvider
      ? "Do not apply yet: replacing a provider can replace every resource that uses it."
      : sentences(
          "If the diff persists, upgrade the provider or pin its previous version.",
          properties.length > 0 && "Until then, try `ignoreChanges`.",
        ),
  }),
  AwaitsUpdate: ({ source }) => ({
    text: `Update ${code(shortAddress(source))} first, then preview again.`,
    more: "Its outputs are unknown until then, so the preview assumes that they change. If they do not, `pulumi up` keeps this resource.",
    snippets: updateOnly(source),
  }),
  DeletedWithSource: () => ({
    reading: "It depends on a resource whose replacement deletes first, so Pulumi deletes both.",
    text: "Avoid that replacement.",
  }),
  NamedConfiguration: ({ kind }) => ({
    reading: "Its name is fixed, so Pulumi deletes its dependents first.",
    text: "If nothing else uses that name, remove `metadata.name`, so that later edits roll the pods.",
    more: `Or set \`enable${kind}Mutable\` on the provider. Then no edit of a ${kind} under that provider restarts pods.`,
  }),
  SameName: () => ({
    text: "Delete the old object first.",
    more: "Both have the same name, so otherwise the creation can fail, or the deletion can remove the new object.",
    cost: "The object is unavailable until it is recreated.",
    snippets: deleteFirst(),
  }),

  ProviderUpgraded: ({ hasOtherChanges }) => ({
    text: "Apply it.",
    more: sentences(
      "Recording another `version` of the provider changes only the state.",
      hasOtherChanges && "Unless you edited them, the other settings may be its defaults.",
    ),
  }),
  ProviderReconfigured: () => ({
    text: "Apply it.",
    more: "A provider update changes only the state. Check that the new settings select the same account, region or cluster, because its resources are not moved.",
  }),
  ProviderSwapped: ({ providers }) => ({
    text: "Apply it.",
    more: `The provider changes${fromTo(providers)}, which by itself changes only the state. If the update returns, upgrade the provider or pin its previous version.`,
  }),
  ProviderReplaced: ({ properties, hasValues }, { grade, target }) => ({
    reading: `The change to ${namesIn(properties)}${grade === "certain" ? "" : " probably"} replaces the provider, and with it the resources that use it.`,
    text: "Undo the change to the provider.",
    more: sentences(
      !hasValues && `If ${DETAILS} shows the value as unknown, \`pulumi up\` may keep them.`,
      providerRemedy(target.type),
    ),
  }),
  DefaultProviderUpgrade: ({ providers, properties, isMoved }) => {
    const change = `The default provider changes${fromTo(providers)}`;
    const names = namesIn(properties);
    if (properties.length === 0)
      return {
        reading: `${change}, which alone should not replace this resource.`,
        text: "Check whether the stack's provider configuration, such as the region, changed too.",
        more: "If not, pin the previous version.",
      };
    return {
      reading: isMoved
        ? `${change}. One value moves between ${names}, so that version may have renamed the property.`
        : `${change}, which may have changed the default or format of ${names}.`,
      text: "Check the provider's release notes, or pin the previous version.",
    };
  },
  OtherProvider: ({ providers }) =>
    providers === null
      ? {
          reading: "The provider is replaced or switched, and its resources follow.",
          text: "Undo the change to its settings, such as the region.",
          more: sentences("A default provider takes them from the stack's configuration.", MAY_BE_UNKNOWN),
        }
      : {
          reading: `The provider changes${fromTo(providers)}, which can force replacement if their settings, such as the region or cluster, differ.`,
          text: "Give both providers the same settings, or undo the change to the `provider` option.",
          more: "If you renamed the provider, add an alias to it.",
        },

  Respelled: ({ keys }) => {
    const edits = keys.slice(0, MAX_SPELLINGS).map(({ from, to }) => `${code(to)} instead of ${code(from)}`);
    return {
      text: `Use the spelling in the state: ${joined(edits)}${keys.length > edits.length ? ", and so on" : ""}.`,
      more: "Pulumi does not convert the keys of a map.",
    };
  },
  ProviderCode: () => ({
    reading:
      "The serialized code of the dynamic provider changed, as it does after an edit or an SDK upgrade.",
    text: "If the update returns after `pulumi up`, look for a captured value or path that differs between runs.",
  }),
  ValuelessUpdate: ({ properties }) => {
    const isNamed = properties.length > 0 && properties.length <= MAX_REPEATED;
    return {
      text: `Run ${DETAILS} to see the values${isNamed ? ` of ${namesIn(properties)}` : ""}.`,
      more: "If the update returns after `pulumi up`, set the values that the state has, or upgrade the provider.",
    };
  },
  ValuelessCause: () => ({
    reading: "The input does not show what forces the replacement.",
    text: `Look for ${REASONS}.`,
    more: "If the name gets a new random suffix, that is usually only a result.",
  }),
  ValuelessChanges: ({ properties }, { grade }) => {
    const names = namesIn(properties);
    const seeValues = { text: `Run ${DETAILS} to see the values.`, more: MAY_BE_UNKNOWN };
    if (grade === "certain")
      return { reading: `The change to ${names} forces the replacement.`, ...seeValues };
    if (grade === "likely" && properties.length > 0)
      return { reading: `A change to ${names} can force replacement.`, ...seeValues };
    return {
      reading: "The input does not show what forces the replacement.",
      text: `Look for ${REASONS}, and for the values in ${DETAILS}.`,
    };
  },
} satisfies Partial<Templates>;
