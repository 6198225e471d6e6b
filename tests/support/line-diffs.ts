// Makes pairs of documents, and line diffs of them as JSON and as YAML.

import { createTwoFilesPatch } from "diff";

type Draw = (limit: number) => number;

export type Value = string | number | Value[] | { [key: string]: Value };

const KEYS = ["alpha", "beta", "gamma", "delta", "omega"];

const isScalar = (value: Value) => typeof value !== "object";

/** Every scalar is unique, so a reported value identifies its place. No container is empty. */
export function documentPair(draw: Draw): [Value, Value] {
  let last = 1000;
  const scalar = () => (draw(2) === 0 ? ++last : `word ${++last}`);

  const object = (depth: number): Value =>
    Object.fromEntries(KEYS.slice(0, 2 + draw(3)).map((key) => [key, value(depth + 1)]));

  function value(depth: number): Value {
    const shape = draw(depth < 3 ? 6 : 1);
    if (shape < 3) return scalar();
    if (shape === 3) return object(depth);
    return Array.from({ length: 2 + draw(3) }, shape === 4 ? scalar : () => object(depth + 1));
  }

  function edited(old: Value): Value {
    if (isScalar(old)) return draw(8) === 0 ? scalar() : old;

    const entries = Object.entries(old).map(([key, inner]) => [key, edited(inner)] as const);
    const edit = draw(10);
    if (edit === 0) entries.splice(draw(entries.length), 1);
    if (edit === 1) entries.splice(draw(entries.length + 1), 0, ["omega", scalar()]);
    return Array.isArray(old) ? entries.map(([, inner]) => inner) : Object.fromEntries(entries);
  }

  const old = { alpha: object(0), beta: object(0) };
  return [old, edited(old)];
}

function yamlLines(value: Value): string[] {
  if (isScalar(value)) return [String(value)];
  if (Array.isArray(value))
    return value.flatMap((item) => yamlLines(item).map((line, index) => (index === 0 ? "- " : "  ") + line));

  return Object.entries(value).flatMap(([key, inner]) => {
    if (isScalar(inner)) return [`${key}: ${inner}`];
    const indent = Array.isArray(inner) ? "" : "  ";
    return [`${key}:`, ...yamlLines(inner).map((line) => indent + line)];
  });
}

export const WRITERS = {
  json: (value: Value) => `${JSON.stringify(value, null, 2)}\n`,
  yaml: (value: Value) => `${yamlLines(value).join("\n")}\n`,
};

export function lineDiff(old: string, now: string, context: number): string {
  return createTwoFilesPatch("a/settings", "b/settings", old, now, "", "", { context });
}

/** The path of each scalar, as reports write it. */
export function pathsOfScalars(value: Value, path = ""): [Value, string][] {
  if (isScalar(value)) return [[value, path]];
  if (Array.isArray(value)) return value.flatMap((item, index) => pathsOfScalars(item, `${path}[${index}]`));
  return Object.entries(value).flatMap(([key, inner]) =>
    pathsOfScalars(inner, path ? `${path}.${key}` : key),
  );
}
