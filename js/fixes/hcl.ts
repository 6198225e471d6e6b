// Writes HCL attributes and nested blocks, as lines.

import type { FixedProperty } from "../generated/types.js";
import { childrenOf, HCL, valueIn } from "./syntax.js";

const UNSET = /^(?:null|""|\[\s*\]|\{\s*\})$/;
const OBJECT_LIST = /^\[\s*\{/;

export const block = (header: string, body: readonly string[]): string[] => [
  `${header} {`,
  ...body.map((line) => `  ${line}`),
  "}",
];

/** Unlike an object key, the name of an argument or block can be a keyword. */
const identifier = (name: string): string => (/^[A-Za-z_][\w-]*$/.test(name) ? name : HCL.text(name));

export const assignment = (name: string, json: string): string[] =>
  `${identifier(name)} = ${valueIn(HCL, json)}`.split("\n");

/** Writes properties inside their enclosing blocks. Common parents are merged, and repeated blocks stay separate. */
export function blockBody(properties: readonly FixedProperty[]): string[] {
  const lines: string[] = [];
  const nested = new Map<string, { name: string; index: number; properties: FixedProperty[] }>();
  for (const property of properties) {
    const [first, second] = property.steps;
    const name = String(first);
    if (second === undefined) {
      lines.push(...(property.form === "block" ? blocks : assignment)(name, property.recorded ?? "null"));
      continue;
    }
    const index = typeof second === "number" ? second : 0;
    const group = nested.get(`${index} ${name}`) ?? { name, index, properties: [] };
    group.properties.push({ ...property, steps: property.steps.slice(typeof second === "string" ? 1 : 2) });
    nested.set(`${index} ${name}`, group);
  }
  for (const { name, index, properties } of nested.values()) {
    const body = blockBody(properties);
    if (body.length === 0) continue;
    if (index > 0) lines.push(`# ${identifier(name)}[${index}]`);
    lines.push(...block(identifier(name), body));
  }
  return lines;
}

/** Writes an object, or each object of a list, as a block. */
function blocks(name: string, json: string): string[] {
  if (!json.startsWith("{")) return childrenOf(json).flatMap((element) => blocks(name, element));
  const children = childrenOf(json);
  const body = children.flatMap((value, index) => {
    if (index % 2 === 0 || UNSET.test(value)) return [];
    return (OBJECT_LIST.test(value) ? blocks : assignment)(JSON.parse(children[index - 1] ?? '""'), value);
  });
  return block(identifier(name), body);
}
