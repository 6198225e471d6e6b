// Snippets for Pulumi programs and the Pulumi CLI.

import type { AddressMove, Edit, FixedProperty } from "../generated/types.js";
import type { Prose, Snippet } from "../model/fix.js";
import type { PlainPlan } from "../model/report.js";
import { PYTHON, type Syntax, shellWord, TYPESCRIPT, valueIn } from "../text/literals.js";
import { shortAddress } from "../text/names.js";
import { code, pathOf } from "../text/phrases.js";
import { capitalize } from "../text/strings.js";
import { type AdviceTarget, AVOID_UNKNOWN, type ToolAdvice, type UnknownValue } from "./tool-advice.js";

const PYTHON_KEYWORD =
  /^(?:and|as|assert|async|await|break|class|continue|def|del|elif|else|except|exec|finally|for|from|global|if|import|in|is|lambda|nonlocal|not|or|pass|print|raise|return|try|while|with|yield)$/;

/** A resource option in both languages. */
const option = (name: string, typescript: string, python: string): Snippet[] => [
  { language: "typescript", code: `{ ${name}: ${typescript} }` },
  { language: "python", code: `pulumi.ResourceOptions(${pythonName(name)}=${python})` },
];

const flag = (name: string): Snippet[] => option(name, "true", "True");
const shell = (command: string): Snippet[] => [{ language: "shell", code: command }];

/** Pulumi's path syntax escapes only quotes. */
const quoteKey = (key: string): string => `"${key.replaceAll('"', '\\"')}"`;

const pathList = (properties: readonly FixedProperty[], syntax: Syntax): string =>
  `[${properties.map((property) => syntax.text(pathOf({ ...property, form: "attribute" }, quoteKey))).join(", ")}]`;

export const PULUMI: ToolAdvice = {
  replaceOptions: "`--replace`",
  restoreAdvice: "Restore the resource, if you removed it from the program.",
  triggerOption: "replaceWith",
  triggerAdvice: "Undo the change to the value of `replacementTrigger`.",
  ignoreOption: (properties) => `ignoreChanges: ${pathList(properties, TYPESCRIPT)}`,
  translate,
  unknownAdvice,
  retypedStringAdvice: "If you changed how the value is read or the string is built, undo that too.",
  syntax: TYPESCRIPT,
  assign,
  ignore: (_, properties) =>
    option("ignoreChanges", pathList(properties, TYPESCRIPT), pathList(properties, PYTHON)),
  move: alias,
  // Protect the resource in both the state and the program: Pulumi refuses a replacement only if both do.
  protect: ({ address }) => [
    ...shell(
      `# Requires Pulumi 3.168. Also set protect: true in the program.\npulumi state protect ${urnArgument(address)}`,
    ),
    ...flag("protect"),
  ],
  forget: ({ address }) =>
    shell(
      `# Remove its dependents first. Add --force if it is protected.\npulumi state delete ${urnArgument(address)}`,
    ),
  untaint: (_, stateAddress) =>
    shell(`# Requires Pulumi 3.192.\npulumi state untaint ${urnArgument(stateAddress)}`),
  planAgain: () => shell("pulumi preview"),
};

const inPython = (snippets: Snippet[] = []): Snippet[] =>
  snippets.filter(({ language }) => language === "python");

const PULUMI_PYTHON: ToolAdvice = {
  ...PULUMI,
  syntax: PYTHON,
  ignoreOption: (properties) => `ignore_changes=${pathList(properties, PYTHON)}`,
  assign: (target, edit) => inPython(assign(target, edit)),
  ignore: (target, properties) => inPython(PULUMI.ignore?.(target, properties)),
};

/** Only the type of a dynamic resource reveals the program's language. */
export const languageAdvice = (type: string): ToolAdvice | undefined =>
  type.startsWith("pulumi-python:dynamic") ? PULUMI_PYTHON : undefined;

export const isDynamic = (type: string): boolean => /^pulumi-(?:nodejs|python):dynamic/.test(type);

/** After a crash, the stdout of `--diff` still ends with a summary. Unlike the default text, it has URNs. */
export function gateAssumption({ format, diagnostics, resources }: PlainPlan): string | undefined {
  const isPartlyText = format === "mixed" && diagnostics.some(({ code }) => code === "plan-text");
  if (format !== "pulumi-text" && !isPartlyText) return undefined;
  if (!resources.some(({ address }) => address.startsWith("urn:pulumi:"))) return undefined;

  return "This assumes that Pulumi succeeded: `--diff` shows its errors only with `2>&1`.";
}

/** Describes how `pulumi up` handles an unknown value once it is resolved. */
function outcomeOfUp({ action }: AdviceTarget, { source, canTarget }: UnknownValue): string {
  const compares = "`pulumi up` compares the real value";
  if (action !== "replace") return `${compares}, and may skip this update if it is the same.`;

  const mayKeep = `${compares}, and may keep the resource if it is the same.`;
  const isSourceKept = source !== null && canTarget;
  return isSourceKept ? mayKeep : `Unless its source is deleted first, ${mayKeep}`;
}

function unknownAdvice(target: AdviceTarget, names: string, value: UnknownValue): Prose {
  const { source, canTarget } = value;
  const unknown = `The value of ${names} is unknown during the preview`;
  const more = outcomeOfUp(target, value);
  if (source === null) return { reading: `${unknown}.`, text: "Check where the program gets it.", more };
  return {
    reading: `${unknown}, because it comes from ${code(shortAddress(source.address))}.`,
    text: canTarget ? "Apply that resource first with `--target`, or pass a plain value." : AVOID_UNKNOWN,
    more,
  };
}

export const updateOnly = (address: string): Snippet[] => shell(`pulumi up --target ${urnArgument(address)}`);

export const deleteFirst = (): Snippet[] => flag("deleteBeforeReplace");

/** How to change a provider's settings without replacing its resources. */
export const providerRemedy = (type: string): string =>
  type === "pulumi:providers:kubernetes"
    ? "If the cluster is the same, first deploy a fixed `clusterIdentifier` on the provider."
    : "To deploy elsewhere, add a second provider.";

/** Writes the arguments that have a current value. The text names those to remove. */
function assign(_: AdviceTarget, { properties }: Edit): Snippet[] {
  const present = properties.filter(({ isUnset }) => !isUnset);
  if (present.length === 0) return [];
  const lines = (comment: string, write: (name: string, json: string) => string): string =>
    present
      .map((property) => {
        const parent = pathOf({ ...property, steps: property.steps.slice(0, -1) });
        return `${parent && `${comment} in ${parent}\n`}${write(property.name, property.recorded ?? "null")},`;
      })
      .join("\n");
  return [
    {
      language: "typescript",
      code: lines("//", (name, json) => `${TYPESCRIPT.key(name)}: ${valueIn(TYPESCRIPT, json)}`),
    },
    { language: "python", code: lines("#", pythonArgument) },
  ];
}

function pythonArgument(name: string, json: string): string {
  const value = valueIn(PYTHON, json);
  return /^[A-Za-z_]\w*$/.test(name) ? `${pythonName(name)}=${value}` : `**{${PYTHON.text(name)}: ${value}}`;
}

/** Follows the Python SDK generator: `publicIPAddress` is `public_ip_address`, and `podIPs` is `pod_ips`. */
function pythonName(name: string): string {
  const words = name.replace(/(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z](?!s(?![a-z]))[a-z])/g, "_");
  return words.toLowerCase().replace(PYTHON_KEYWORD, "$&_");
}

/** The old URN in whichever stack runs the program. */
function urnAlias(from: string, to: string): Snippet[] {
  const [, stack, rest] = /^(urn:pulumi:.*?)(::.*)$/s.exec(from) ?? [];
  if (rest === undefined || !to.startsWith(`${stack}::`))
    return option("aliases", `[${TYPESCRIPT.text(from)}]`, `[${PYTHON.text(from)}]`);

  return option(
    "aliases",
    `["urn:pulumi:" + pulumi.getStack() + ${TYPESCRIPT.text(rest)}]`,
    `["urn:pulumi:" + pulumi.get_stack() + ${PYTHON.text(rest)}]`,
  );
}

/** Uses the old name if nothing else changed, and otherwise the old URN. */
function alias(_: AdviceTarget, moves: readonly AddressMove[]): Snippet[] {
  const { from = "", to = "" } = moves[0] ?? {};
  if (!from.startsWith("urn:")) return tableAlias(from, to);

  const [before, after] = [from, to].map((urn) => /^(.*?::.*?::.*?)::(.*)$/s.exec(urn));
  return before && before[1] === after?.[1] ? nameAlias(before[2] ?? "") : urnAlias(from, to);
}

/** A table has only types and names. If the name stays, the parent changed, which an alias cannot name without its URN. */
function tableAlias(from: string, to: string): Snippet[] {
  const [before, after] = [from, to].map((address) => /^(.*?)::(.*?)(?: \(\d+\))?$/s.exec(address));
  const isRenamed = before && after && before[1] === after[1] && before[2] !== after[2];
  return isRenamed ? nameAlias(before[2] ?? "") : [];
}

function nameAlias(name: string): Snippet[] {
  return option(
    "aliases",
    `[{ name: ${TYPESCRIPT.text(name)} }]`,
    `[pulumi.Alias(name=${PYTHON.text(name)})]`,
  );
}

/** The tree of a text preview has no URNs. */
function urnArgument(address: string): string {
  return shellWord(address.startsWith("urn:") ? address : `<URN of ${address}>`);
}

/** Converts the Terraform names in knowledge base advice: attributes to camel case, and resource types to class names. */
function translate(advice: string, type: string): string {
  return advice
    .replace(/`data\.google_project\.NAME\.number`/, "the `number` from `gcp.organizations.getProject`")
    .replace(/(?<=`)(?:aws|azurerm|azuread|google|kubernetes)_(\w+)/g, (_, name: string) =>
      className(name, type),
    )
    .replace(/`[^`]*`/g, (span) =>
      span.replace(/(?<=[a-z\d])_([a-z\d])/g, (_, next: string) => next.toUpperCase()),
    );
}

/** Drops the module of the resource's own type: beside `aws:s3/bucket:Bucket`, `s3_bucket_policy` is `BucketPolicy`. */
function className(name: string, type: string): string {
  const words = name.split("_");
  const module = type.split(/[:/]/)[1];
  const length = words.findIndex((_, index) => index > 0 && words.slice(0, index).join("") === module);
  return words.slice(Math.max(length, 0)).map(capitalize).join("");
}
