// Writes JSON values as literals of each tool's language. Input is always escaped, never emitted as code.

import { RECORD_KEYS } from "./engine-keys.js";
import { type JsonTree, jsonTree, tokenize } from "./json-tree.js";
import { INVISIBLE } from "./strings.js";

/** The literal syntax of a language. */
export interface Syntax {
  text(text: string): string;
  /** Writes an object key, quoted if necessary. */
  key(key: string): string;
  /** Between a key and its value. */
  assigns: string;
  words: Readonly<Record<string, string>>;
  /** The terminator of a member in a multiline object. */
  ends: string;
  /** The tool's internal keys, which are omitted. */
  ownKeys: readonly string[];
  /** The function that encodes a value as JSON without spaces, and with sorted keys. */
  encoder?: string;
}

/** Quotes a string with escapes common to all languages, including for invisible and bidirectional characters. */
function quoted(text: string, long = longEscape): string {
  const known = JSON.stringify(text).replace(/\\./g, (mark) => KNOWN[mark] ?? mark);
  return known.replace(INVISIBLE, (character) =>
    character.length > 1 ? long(character) : escaped(character, 4, "u"),
  );
}
const KNOWN: Readonly<Record<string, string>> = { "\\b": "\\u0008", "\\f": "\\u000c" };

const escaped = (character: string, digits: number, mark: string) =>
  `\\${mark}${(character.codePointAt(0) ?? 0).toString(16).padStart(digits, "0")}`;

/** Escapes a character outside the Basic Multilingual Plane. */
const longEscape = (character: string) => escaped(character, 8, "U");

const IDENTIFIER = /^[A-Za-z_]\w*$/;
const identifierOr = (other: (key: string) => string) => (key: string) =>
  IDENTIFIER.test(key) ? key : other(key);

/** Escapes the template sequences `${` and `%{`. */
const hclText = (text: string) => quoted(text).replace(/[$%](?=\{)/g, "$&$&");

export const HCL: Syntax = {
  text: hclText,
  // Quote the key `for`, which would otherwise start a for expression.
  key: (key) => (key === "for" ? hclText(key) : identifierOr(hclText)(key)),
  assigns: " = ",
  words: {},
  ends: "",
  ownKeys: [],
  encoder: "jsonencode",
};

export const typescriptText = (text: string) =>
  quoted(text, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

/** As a plain key `__proto__` would be the object's prototype. */
export const typescriptKey = (key: string) =>
  key === "__proto__" ? '["__proto__"]' : identifierOr(typescriptText)(key);

export const TYPESCRIPT: Syntax = {
  text: typescriptText,
  key: typescriptKey,
  assigns: ": ",
  words: {},
  ends: ",",
  ownKeys: RECORD_KEYS,
};

export const pythonText = (text: string) => quoted(text);

export const PYTHON: Syntax = {
  text: pythonText,
  key: pythonText,
  assigns: ": ",
  words: { true: "True", false: "False", null: "None" },
  ends: ",",
  ownKeys: RECORD_KEYS,
};

/** JSON is YAML. */
export const YAML: Syntax = { ...PYTHON, words: {}, ownKeys: [] };

/** A word for a POSIX shell. */
export const shellWord = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

/** The longest collection that is written on one line. */
const WIDTH = 60;

/** A JSON value in a language; numbers stay as they are written. The caller has withheld values that are nested too deeply. */
export const valueIn = (syntax: Syntax, json: string, indent = ""): string =>
  treeIn(syntax, jsonTree(json) ?? "null", indent);

export function treeIn(syntax: Syntax, tree: JsonTree, indent = ""): string {
  const document = typeof tree === "string" && syntax.encoder ? encodedDocument(tree) : null;
  if (document !== null) return `${syntax.encoder}(${treeIn(syntax, document, indent)})`;

  if (typeof tree === "string")
    return tree.startsWith('"') ? syntax.text(JSON.parse(tree)) : (syntax.words[tree] ?? tree);
  const inner = `${indent}  `;
  const items = tree.members.flatMap(([json, value]) => {
    if (tree.isList) return treeIn(syntax, value, inner);
    const key = JSON.parse(json) as string;
    return syntax.ownKeys.includes(key)
      ? []
      : `${syntax.key(key)}${syntax.assigns}${treeIn(syntax, value, inner)}`;
  });
  const [open, close, pad, ends] = tree.isList ? ["[", "]", "", ","] : ["{", "}", " ", syntax.ends];
  if (items.length === 0) return `${open}${close}`;
  const line = `${open}${pad}${items.join(", ")}${pad}${close}`;
  if (line.length <= WIDTH && !line.includes("\n")) return line;
  return `${open}\n${items.map((each) => `${inner}${each}${ends}\n`).join("")}${indent}${close}`;
}

/** A JSON string that itself holds a JSON object or list with quotes. */
const isDocument = (token: string): boolean => /^"(?:\s|\\[nrt])*[[{](?:\s|\\[nrt]|[[{])*\\"/.test(token);

/** Whether a value can be written without JSON in an escaped string, which nobody would commit. */
export const canWrite = (syntax: Syntax, json: string): boolean =>
  tokenize(json)
    .filter(isDocument)
    .every((token) => syntax.encoder !== undefined && encodedDocument(token) !== null);

/** The document in a JSON string, if Terraform's `jsonencode` would reproduce exactly that string. */
function encodedDocument(token: string): JsonTree | null {
  if (!isDocument(token)) return null;

  const text = JSON.parse(token) as string;
  const tree = jsonTree(text);
  try {
    return tree !== null && JSON.parse(text) !== null && encoded(tree) === text ? tree : null;
  } catch {
    return null;
  }
}

function encoded(tree: JsonTree): string {
  if (typeof tree === "string") {
    const json = /e/i.test(tree) && /^-?\d/.test(tree) ? "" : JSON.stringify(JSON.parse(tree));
    return json.replace(/[<>&\u2028\u2029]/g, (character) => escaped(character, 4, "u"));
  }
  if (tree.isList) return `[${tree.members.map(([, value]) => encoded(value)).join(",")}]`;

  const members = [...new Map(tree.members)].sort(([a], [b]) => (a.slice(1, -1) < b.slice(1, -1) ? -1 : 1));
  return `{${members.map(([key, value]) => `${encoded(key)}:${encoded(value)}`).join(",")}}`;
}
