// Words an undo. In a module, the input may not show where the edit is: plan text omits the module's other
// calls, and no plan tells a changed input from a changed expression. An assignment at the wrong place changes
// other resources, so there the old value is only a target, and has no snippet:
//
//   random_password.db             Set `length = 16`.
//   module.app.random_password.db  Undo the edit that changed `length`, so that it is `16` again.

import type { Edit } from "../generated/types.js";
import type { Prose } from "../model/fix.js";
import { type Syntax, YAML } from "../text/literals.js";
import { code, codeList, pathOf } from "../text/phrases.js";
import { joined } from "../text/strings.js";
import {
  type EditPhrases,
  editing,
  inlineValue,
  inputName,
  isElement,
  MAX_INLINE_LENGTH,
  withinDepth,
} from "./edit.js";
import type { AdviceContext, Wording } from "./template.js";

export function undoing(edit: Edit, context: AdviceContext, prose: (phrases: EditPhrases) => Prose): Wording {
  const { input, isInUnseenModule } = edit;
  if (!isInUnseenModule && !input?.isGuess) return editing(edit, context, prose);

  const target = targetText(edit, context.tool.syntax ?? YAML);
  const undo = input
    ? `${target} (in ${inputName(input)} if you changed that, or else in the module)`
    : target;
  return editing({ ...edit, isLiteral: false }, context, (phrases) =>
    prose(assignsNoValue(edit) ? phrases : { ...phrases, set: undo, restore: undo }),
  );
}

/** Whether the ordinary wording only restores a list's elements, or removes what may be a default. */
function assignsNoValue({ properties, mayBeDefault }: Edit): boolean {
  return properties.every(isElement) || (mayBeDefault && properties.every(({ isUnset }) => isUnset));
}

/** Such as "Undo the edit that changed `length`, so that it is `16` again". */
function targetText(edit: Edit, syntax: Syntax): string {
  const targets = targetsOf(edit, syntax);
  const changed = targets.filter(({ isAdded }) => !isAdded);
  const added = targets.filter(({ isAdded }) => isAdded);
  const undo = `Undo the edit that ${joined([...actionOn("changed", changed), ...actionOn("added", added)])}`;

  const values = changed.flatMap(({ value }) => value ?? []);
  const isInline = values.length === changed.length && values.join().length <= MAX_INLINE_LENGTH;
  if (values.length === 0 || !isInline) return undo;

  const pronoun = values.length === 1 ? "it" : "they";
  const subject = added.length === 0 ? pronoun : codeList(changed.map(({ name }) => name));
  return `${undo}, so that ${subject} ${values.length === 1 ? "is" : "are"} ${joined(values.map(code))} again`;
}

/** A value that an undo restores or removes. */
interface UndoneValue {
  name: string;
  isAdded: boolean;
  /** The old value, unless it cannot be quoted. */
  value: string | undefined;
}

function targetsOf({ properties, forcingValues }: Edit, syntax: Syntax): UndoneValue[] {
  if (forcingValues.length > 0)
    return forcingValues.map(({ label, recorded }) => ({
      name: label,
      isAdded: recorded === null,
      value: recorded ?? undefined,
    }));

  return properties.map(withinDepth).map((property) => ({
    name: property.label ?? pathOf(property),
    isAdded: property.isUnset,
    value: property.form === "block" ? undefined : inlineValue(property, syntax)[0],
  }));
}

const actionOn = (verb: string, targets: readonly UndoneValue[]): string[] =>
  targets.length === 0 ? [] : [`${verb} ${codeList(targets.map(({ name }) => name))}`];
