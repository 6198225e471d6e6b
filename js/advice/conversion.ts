// Words the fix for a type mismatch: which values to write in which type, and where.

import type { ConvertedValue, StringDifference, TypeConversion } from "../generated/types.js";
import type { Prose } from "../model/fix.js";
import { groupBy } from "../text/collections.js";
import { code, codeList, sentences } from "../text/phrases.js";
import { joined } from "../text/strings.js";
import type { ScalarType } from "../tools/tool-advice.js";
import { snippetsOf } from "./edit.js";
import type { AdviceContext, Wording } from "./template.js";

const IF_OTHERS_UNCHANGED = "If other instances are unchanged, convert only this one's value.";
const IF_INPUT_SHARED =
  "If an unchanged resource also uses that input, convert the value for this instance only.";
const IF_NO_INPUT_OR_SHARED =
  "If no input supplies the value, or an unchanged resource also uses that input, convert the value for this instance only.";
const IN_OTHER_CALLS = "Do the same in the other calls that have this mismatch.";
const PIN_MODULE = "If you did not change that input, pin the previous version of the module.";
const BUILDER = "the template or function that builds the string";

/** The reading of a type mismatch. Inside a string, more may differ than its rows show. */
export const DIFFERENCE = {
  onlyTypes: "Only the type differs.",
  reformatted: "The type and the formatting differ.",
  other: "",
} satisfies Record<StringDifference, string>;

export function converting(conversion: TypeConversion, context: AdviceContext): Wording {
  const { inString } = conversion;
  const wording = { reading: DIFFERENCE[inString ?? "onlyTypes"], ...conversionWording(conversion, context) };
  if (inString === null || context.target.isExternal) return wording;

  return { ...wording, ...insideString(wording.text, conversion, context) };
}

/** In a template, the quotes decide the type, so no conversion helps there. */
function insideString(firstStep: string, conversion: TypeConversion, { tool }: AdviceContext): Prose {
  const { inString, input, call, source, otherInstances } = conversion;
  const isAtResource = input === null && call === null;
  const step = sentences(firstStep, isAtResource && otherInstances === "unknown" && IF_OTHERS_UNCHANGED);
  const origin = isAtResource && source !== null && `The string uses ${code(source.address)}.`;
  if (inString === "reformatted")
    return { text: `${step} Also undo any change to ${BUILDER}.`, more: origin };

  const alternative =
    tool.retypedStringAdvice ?? `If you changed a variable's type or ${BUILDER}, undo that instead.`;
  return { text: step, more: sentences(origin, alternative) };
}

function conversionWording(conversion: TypeConversion, context: AdviceContext): Wording {
  const { values, input, call, otherInstances, snippet } = conversion;
  const snippets = snippet === null ? [] : snippetsOf(snippet, context);
  const place = input
    ? `the ${code(input.name)} input of ${code(input.module)}`
    : call && `the inputs of ${code(call.module)}`;
  if (call?.sharesLiteral) {
    const text = `${writeText(values)} only for ${code(call.module)}, because other calls share the literal in ${place}.`;
    return { text: sentences(text, call.hasOthers && IN_OTHER_CALLS) };
  }

  if (place) {
    const { text, more } = throughInput(conversion, place, context);
    const exception = inputException(conversion, context);
    return { text: sentences(text, call?.hasOthers && IN_OTHER_CALLS, exception), more, snippets };
  }

  if (otherInstances === "different") {
    const scope = conversion.isLiteral ? "only in the affected instances" : "where its value is defined";
    return { text: `${writeText(values)} ${scope}, because other instances share the expression.` };
  }

  const { text, more } = conversion.isLiteral
    ? ofConstant(conversion, context)
    : ofExpression(values, context);
  return {
    text,
    more: sentences(more, otherInstances === "unknown" && IF_OTHERS_UNCHANGED),
    snippets,
  };
}

function throughInput(
  { values, isLiteral, isInCollection }: TypeConversion,
  input: string,
  { tool, target }: AdviceContext,
): Prose {
  const [value] = values;
  const isWholeInput = isLiteral && !isInCollection;
  if (isWholeInput && value) return { text: `Write ${input} as a ${typeOf(value)}${soleValueText(values)}.` };

  const alternative = target.isExternal ? PIN_MODULE : tool.conversions?.ofExpression;
  return { text: `${writeText(values)} through ${input}.`, more: !isLiteral && alternative };
}

/** An input may be unchanged and used elsewhere. A literal of the new type is assumed to be the edit. */
function inputException({ input, isLiteral }: TypeConversion, { target }: AdviceContext): string | false {
  if (isLiteral || target.isExternal) return false;
  return input === null ? IF_NO_INPUT_OR_SHARED : IF_INPUT_SHARED;
}

function ofConstant({ values, isInCollection }: TypeConversion, { tool }: AdviceContext): Prose {
  return {
    text: `${writeText(values)}${soleValueText(values)}.`,
    more: isInCollection && tool.conversions?.ofCollection,
  };
}

function ofExpression(values: readonly ConvertedValue[], { tool, externalModule }: AdviceContext): Prose {
  const { conversions } = tool;
  if (conversions === undefined || externalModule !== null) return { text: `${writeText(values)}.` };

  const functions = [...new Set(values.map((value) => conversions.functions[typeOf(value)]))];
  return {
    text: `${writeText(values)}, for example with ${codeList(functions)}.`,
    more: conversions.ofExpression,
  };
}

/** Such as "Write `a` and `b` as strings and `c` as a number". */
export function writeText(values: readonly ConvertedValue[]): string {
  const phrases = [...groupBy(values, typeOf)].map(([type, group]) => {
    const names = codeList(group.map(({ label }) => label));
    return `${names} as ${group.length === 1 ? `a ${type}` : `${type}s`}`;
  });
  return `Write ${joined(phrases)}`;
}

function soleValueText([value, ...others]: readonly ConvertedValue[]): string {
  return value?.recorded && others.length === 0 ? `: ${code(value.recorded)}` : "";
}

function typeOf({ oldType }: ConvertedValue): ScalarType {
  if (oldType === "boolean") return "Boolean";
  return oldType === "string" ? "string" : "number";
}
