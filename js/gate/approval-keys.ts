// Tells a misspelled key of an allow file from an annotation, such as `ticket`. Ignoring a misspelled key would widen the approval.

import { isWithinOneEdit } from "../text/spelling.js";

/** Other names for each field, as they look after `normalize`. */
const SYNONYMS = {
  stack:
    /stack|^(?:env|environment|workspace|unit|stage|scope|deployment|dir|directory|folder|root|rootmodule)s?(?:name|id|path)?s?$/,
  address: /address|^(?:addr|resource|resourcename|resourceid|urn|target|logicalid|path|id|name)s?$/,
  action: /action|^(?:op|operation|change|verb)s?$/,
  reason: /reason|^(?:why|because|justification|rationale|comment|description|note)s?$/,
  until: /until|^(?:expir\w*|valid(?:to|till|thru|through)|deadline|enddate|endsat|notafter|till?|ttl)$/,
  deposed: /d[ei]s?pos+ed/,
  fingerprint: /fi?nge?r|thumbprint/,
};

export type AllowField = keyof typeof SYNONYMS;

/** Annotations that happen to be one edit away from a field. */
const ANNOTATIONS = ["slack"];

const normalize = (key: string): string =>
  key
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{L}\d]/gu, "");

/** Returns the field that an unknown key of an entry was probably meant to be. */
export function intendedField(key: string, entryKeys: readonly string[]): AllowField | undefined {
  const word = normalize(key);
  if (Object.hasOwn(SYNONYMS, key) || ANNOTATIONS.includes(word)) return undefined;
  const fields = Object.keys(SYNONYMS) as AllowField[];
  const forms = [word, word.replace(/s$/, ""), word.replace(/es$/, "")];
  // If the entry has the field itself, a synonym is an annotation and no mistake, such as `comment` beside
  // `reason`. A synonym of `until` is always reported, because two dates conflict.
  const isOpen = (field: AllowField) => field === "until" || !entryKeys.includes(field);
  return (
    fields.find((field) => forms.some((form) => isWithinOneEdit(form, field))) ??
    fields.find((field) => isOpen(field) && SYNONYMS[field].test(word))
  );
}
