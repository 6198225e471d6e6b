// Writes a module for a tool that uses `whyreplace/diff`: its rules, its call and a test.

import type { StrictResult } from "../../bridge/strict-diff.js";
import { type Syntax, TYPESCRIPT, typescriptText, valueIn } from "../../text/literals.js";
import { withNamedCharacters } from "../../text/strings.js";
import type { Wrappers } from "../wrappers.js";
import { unwrapCode, wrapped } from "./wrapper.js";

/** A call with documents that have no secrets, and its result. */
export interface PackageTest {
  old: object;
  now: object;
  isOldResponse: boolean;
  result: StrictResult;
}

export interface PackageModule {
  rules: ReadonlyMap<string, readonly string[]>;
  wrappers: Wrappers;
  /** The first comment. */
  warning?: string | undefined;
  test?: PackageTest | undefined;
}

/** A keyword such as `default("file")` reads better in single quotes. */
function stringCode(text: string): string {
  const code = typescriptText(text);
  return text.includes('"') && !text.includes("'") ? `'${code.slice(1, -1).replaceAll('\\"', '"')}'` : code;
}

const SYNTAX: Syntax = { ...TYPESCRIPT, text: stringCode, ownKeys: [] };

const valueCode = (value: unknown, indent: string): string => valueIn(SYNTAX, JSON.stringify(value), indent);

export function packageSource({ rules, wrappers, warning, test }: PackageModule): string {
  const { inputs, response } = wrappers;
  const sections = [
    warning && `// ${withNamedCharacters(warning)}`,
    'import { diff } from "whyreplace/diff";',
    rulesCode(rules),
    inputs.length > 0 && unwrapCode("unwrapInputs", "Inputs", inputs, true),
    response.length > 0 && unwrapCode("unwrap", "ApiResponse", response),
    decideCode(wrappers),
    test && testCode(test, wrappers),
  ];
  return `${sections.filter(Boolean).join("\n\n")}\n`;
}

function rulesCode(rules: PackageModule["rules"]): string {
  const lines = [...rules].map(
    ([path, words]) =>
      `    ${SYNTAX.key(path)}: ${valueCode(words.length === 1 ? words[0] : words, "    ")},\n`,
  );
  return `export const rules = {\n  "*": {${lines.length > 0 ? `\n${lines.join("")}  ` : ""}},\n} as const;`;
}

function decideCode({ inputs, response }: Wrappers): string {
  const [inputType, documents] =
    inputs.length > 0 ? ["Inputs", "unwrapInputs(last), unwrapInputs(now)"] : ["object", "last, now"];
  const responseType = response.length > 0 ? "ApiResponse" : "object";
  const option = (name: string) => (response.length > 0 ? `${name}: ${name} && unwrap(${name})` : name);

  return `/**
 * \`last\` has the inputs of the last apply, and \`live\` the service's current response.
 * Without \`live\`, adding an immutable input can replace the resource, even if the service
 * already has that value.
 */
export function decide(last: ${inputType}, now: ${inputType}, live?: ${responseType}, liveAfterApply?: ${responseType}) {
  return diff(${documents}, {
    rules,
    oldIs: "inputs",
    ${option("live")},
    ${option("liveAfterApply")},
  });
}`;
}

function testCode({ old, now, isOldResponse, result }: PackageTest, { inputs, response }: Wrappers): string {
  const constant = (name: string, value: object) => `const ${name} = ${valueCode(value, "  ")};`;
  const [constants, call] = isOldResponse
    ? [
        [constant("inputs", wrapped(now, inputs)), constant("live", wrapped(old, response))],
        "decide(inputs, inputs, live)",
      ]
    : [[constant("last", wrapped(old, inputs)), constant("now", wrapped(now, inputs))], "decide(last, now)"];

  const unrepaired = result.unrepaired.join();
  const lines = [
    ...constants,
    `const { action${unrepaired && ", unrepaired"} } = ${call};`,
    `if (action !== "${result.action}") throw new Error(action);`,
    unrepaired && `if (unrepaired.join() !== ${stringCode(unrepaired)}) throw new Error(unrepaired.join());`,
  ];
  const body = lines.filter(Boolean).map((line) => `  ${line}\n`);
  return `export function testDecide(): void {\n${body.join("")}}`;
}
