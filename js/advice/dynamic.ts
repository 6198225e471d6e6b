// Templates for Pulumi's dynamic providers. Such a provider has no version of its own, and its `diff`
// compares the new inputs with the state. It may come from a library, so an edit of the input is offered
// where one works.

import type { FixedProperty, Situation } from "../generated/types.js";
import type { Prose } from "../model/fix.js";
import { namesIn, sentences } from "../text/phrases.js";
import { ACTIONS } from "./actions.js";
import { writeText } from "./conversion.js";
import { editing } from "./edit.js";
import { PREVIEWS } from "./previews.js";
import { REVIEWS } from "./reviews.js";
import { type AdviceContext, ignoreOptionText, type Templates } from "./template.js";
import { clause, VALUES } from "./values.js";

type OwnDiff = Extract<Situation, { name: "OwnDiff" }>;

const DIFF = "the provider's `diff`";
const UPDATE_ONCE = "have `diff` ask for an update instead of a replacement";
const REVERTS_DRIFT = "Otherwise, applying reverts this drift.";
const HIDES_ROTATION = "Skipping a secret in `diff` would hide its rotation.";

const it = (properties: readonly FixedProperty[]): string => (properties.length > 1 ? "them" : "it");

export const DYNAMIC = {
  RequestedOrOutput: (_, context) => ({
    ...ACTIONS.Requested({ name: "Requested" }, context),
    more: `If you did not request it, skip the output \`id\` in ${DIFF} while the inputs lack it.`,
  }),
  OwnDiff: (situation, context) => {
    const { rewritten, unreturned, outputs, securityOutputs, equal, rivals, hasCode, hasSecret } = situation;
    const [first, ...others] = [
      rewritten.length > 0 && normalizing(situation, context),
      situation.otherValues.length > 0 && equating(situation),
      unreturned.length > 0 && returning(unreturned, hasSecret, context),
      outputs.length > 0 && skipping(outputs),
      equal.length > 0 && comparing(equal),
      hasCode && CODE,
      securityOutputs.length > 0 && reviewing(securityOutputs),
    ].filter((prose) => prose !== false);

    const rest = others.flatMap(({ reading, text, more }) => [reading, text, more]);
    const doubt = rivals.length > 0 && `This update may also come from ${namesIn(rivals)}.`;
    return {
      reading: first?.reading,
      text: first?.text ?? "",
      more: sentences(first?.more, ...rest, doubt),
    };
  },
} satisfies Partial<Templates>;

/** These take the place of the templates that would upgrade the provider, or ignore an unchanged input. */
export const DYNAMIC_VARIANTS: Partial<Templates> = {
  Unreturned: ({ properties, hasSecret }, context) => returning(properties, hasSecret, context),
  EqualInputs: ({ stateKeys }) => ({
    reading: stateKeys.length > 0 && candidatesText(stateKeys),
    text: `Unless a secret or the provider's code changed, print both sides in ${DIFF} to find the key that differs.`,
    more: "The old side is the state, with the outputs.",
  }),
  ProbableDefault: ({ properties, canIgnore }, { tool }) => ({
    reading: `The state has no ${namesIn(properties)}.`,
    text: `If the object already has the new value, have ${DIFF} assume that value for a missing key.`,
    more: canIgnore && `If you cannot edit the provider, add ${ignoreOptionText(properties, tool)}.`,
  }),
  Drift: (situation, context) => ({
    ...VALUES.Drift(situation, context),
    more: `If the service sets the value, allow for that in ${DIFF}: ignoring changes only restores the old input.`,
  }),
  ReadsEmpty: ({ properties }, { target }) => ({
    reading: `The state holds ${namesIn(properties)} as empty: that is drift, unless the provider does not return ${it(properties)}.`,
    text: "If the object has the value, return it from the provider's `create`, `update` and `read` methods.",
    more: sentences(
      REVERTS_DRIFT,
      target.action === "replace" && `To keep the resource while the state lacks the value, ${UPDATE_ONCE}.`,
    ),
  }),
  SecurityAdded: (situation, context) => ({ ...REVIEWS.SecurityAdded(situation, context), more: false }),
  SecretChanged: (situation, context) => ({
    ...REVIEWS.SecretChanged(situation),
    more: sentences(
      "If you did not change it, the state holds another form: return the input itself from `create` and `update`.",
      context.target.action === "replace" && `While the state has that form, ${UPDATE_ONCE}.`,
      HIDES_ROTATION,
    ),
  }),
  ValuelessUpdate: () => ({ text: "Run `pulumi preview --json` to compare the inputs with the state." }),
  ValuelessCause: () => ({ ...PREVIEWS.ValuelessCause(), more: false }),
};

const candidatesText = (stateKeys: FixedProperty[]): string =>
  `Only the state has ${namesIn(stateKeys)}, which may cause this update.`;

function normalizing(situation: OwnDiff, context: AdviceContext): Prose {
  const { rewritten, otherMismatches, isEquivalent, mayBeEdited } = situation;
  const names = namesIn(rewritten);
  const inState = `the state holds ${it(rewritten)} in another form`;
  const reading = mayBeEdited
    ? `If you did not edit ${names}, ${inState}.`
    : `You did not change ${names}, but ${inState}.`;

  const fix = normalizeText(otherMismatches);
  const workaround = clause(workaroundText(situation, context));
  if (isEquivalent) {
    const condition = mayBeEdited
      ? "If you did, or cannot edit the provider"
      : "If you cannot edit the provider";
    return { reading, text: `${fix}.`, more: workaround && `${condition}, ${workaround}.` };
  }

  // The forms are not known to be equivalent, so make the advice conditional. The state's form may be drift,
  // such as reordered rules, which the workaround would adopt.
  const alternative = workaround && `, or ${workaround} if you cannot edit the provider`;
  return { reading, text: `If the forms mean the same, ${clause(fix)}${alternative}.`, more: REVERTS_DRIFT };
}

/** No rule equates the values, so only the user can tell a rewrite from drift. */
function equating({ otherValues, canKeepLiveValues, rewritten, otherMismatches }: OwnDiff): Prose {
  const names = namesIn(otherValues);
  const [held, live, stored] =
    otherValues.length > 1
      ? ["other values", "values", "their values"]
      : ["another value", "value", "its value"];
  // If some inputs are rewritten, their advice comes first and names the other mismatches,
  // so omit those here.
  const fix = normalizeText(rewritten.length > 0 ? [] : otherMismatches);

  return {
    reading: `You did not change ${names}, but the state holds ${held}.`,
    text: `If the values mean the same, ${clause(fix)}.`,
    more: sentences(
      REVERTS_DRIFT,
      canKeepLiveValues && `To keep the live ${live} instead, set ${names} to ${stored} in state.`,
    ),
  };
}

function normalizeText(otherMismatches: FixedProperty[]): string {
  const alsoFor = otherMismatches.length > 0 ? `, also for ${namesIn(otherMismatches)}` : "";
  return `Normalize both sides in ${DIFF}${alsoFor}`;
}

/** Without a snippet, so that the workaround does not look like the fix. */
function workaroundText({ converted, edit }: OwnDiff, context: AdviceContext): string {
  if (converted.length > 0) return writeText(converted);
  if (edit === null) return "";

  const plain: AdviceContext = { ...context, tool: { ...context.tool, assign: () => [] } };
  return editing(edit, plain, ({ set }) => ({ text: set })).text;
}

const returning = (properties: FixedProperty[], hasSecret: boolean, { target }: AdviceContext): Prose => ({
  text: `Return ${namesIn(properties)} from the provider's \`create\` and \`update\` methods.`,
  more: sentences(
    `Keep ${it(properties)} in \`read\` too.`,
    target.action === "replace" && `While the state lacks ${it(properties)}, ${UPDATE_ONCE}.`,
    hasSecret && HIDES_ROTATION,
  ),
});

const skipping = (outputs: FixedProperty[]): Prose => ({
  reading: `Neither the old inputs nor the new ones have ${namesIn(outputs)}.`,
  text: `While the inputs lack ${it(outputs)}, skip ${it(outputs)} in ${DIFF}, unless that would hide drift or an intended rotation.`,
});

const reviewing = (settings: FixedProperty[]): Prose => ({
  reading: `Only the state has ${namesIn(settings)}, which may affect security.`,
  text: `Check who set ${it(settings)}.`,
  more: sentences(
    "If the provider did, its `diff` mistakes an output for an input.",
    `Otherwise, applying reverts this drift, unless you add ${it(settings)} to the inputs.`,
  ),
});

const comparing = (equal: FixedProperty[]): Prose => ({
  reading: `The input and the state agree on ${namesIn(equal)}.`,
  text: `In ${DIFF}, compare by content, and list only the keys that differ in \`replaces\`.`,
});

const CODE: Prose = {
  reading: "`__provider` is the provider's serialized code, with the values that it captures.",
  text: `Leave it out of \`replaces\` in ${DIFF}, so that \`update\` stores the new code.`,
};
