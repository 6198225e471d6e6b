// Reduces text to the terms that the search compares: "Why is it recreated?" has the term `recreat`, whose synonym is `replac`.

const STOP_WORDS = new Set(
  `a about am an and any anywhere are as at be been but by can could did do does doesn don even for from get gets has have how i if in into is
  isn it its just me mean means my need of on or our s should so some something t that the their them there they this though to use using want
  was way we what when where which why whyreplace will with won work works would you your`.split(/\s+/),
);

/** Each group is interchangeable in a query. */
const SYNONYM_GROUPS = [
  "replace recreate rebuild",
  "delete destroy remove destruction",
  "avoid prevent stop",
  "gate block fail",
  "approve allow accept override whitelist allowlist",
  "ignore skip exclude exempt suppress silence",
  "rename move refactor",
  "secret password credential sensitive token",
  "hide redact mask",
  "key field attribute property",
  "list array",
  "order reorder sort",
  "equal equivalent same",
  "compare comparison diff",
  "several multiple many",
  "large big huge",
  "speed performance fast slow",
  "accuracy accurate reliable",
  "limit limitation maximum max",
  "option flag argument",
  "custom own",
  "color colour",
  "directory folder",
  "page browser ui web",
  "javascript js node nodejs",
  "typescript ts",
  "webassembly wasm",
  "kubernetes k8s",
  "terraform tf opentofu tofu",
  "cloudformation cfn",
  "google gcp",
  "yaml yml",
  "database db rds",
  "disk volume ebs",
];

/** Removes the common English endings, so that "replaces", "replacing" and "replacement" agree. */
function stem(word: string): string {
  return word
    .replace(/(?<=..)ie[sd]$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=[aeiouy].+)(?:ing|(?<!e)ed)$|(?<=.{5})ment$|(?<=.{4}t)ion$/, "")
    .replace(/(?<=...)e$/, "")
    .replace(/(?<=..)([bdglmnprt])\1$/, "$1");
}

/** An identifier such as `for_each` or `fail-on` is one word, and so is a version. */
export const wordsOf = (text: string): string[] =>
  text.toLowerCase().match(/\d+(?:\.\d+)+|[\p{L}\p{N}]+(?:[_-][\p{L}\p{N}]+)*/gu) ?? [];

export const isStopWord = (word: string): boolean => STOP_WORDS.has(word);

/** The word, and an identifier's parts. */
export function withParts(word: string): string[] {
  const parts = word.split(/[_-]/).filter((part) => part !== word && !isStopWord(part));
  return [word, ...parts];
}

export const termsOf = (word: string): string[] => withParts(word).map(stem);

/** Finds the stems that a half-typed word has outgrown: `functio` starts "function", but not its stem `funct`. */
export function completedStems(start: string, words: readonly string[]): string[] {
  const stems = words.filter((word) => word.startsWith(start)).map(stem);
  return [...new Set(stems)].filter((each) => !each.startsWith(start));
}

const SYNONYMS = SYNONYM_GROUPS.map((group) => group.split(" ").map(stem));

export const synonymsOf = (term: string): string[] =>
  SYNONYMS.find((group) => group.includes(term))?.filter((other) => other !== term) ?? [];
