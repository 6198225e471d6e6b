// Steps in the language of Terraform and OpenTofu. Each `resource` block is whole: in a file whose name ends in `_override.tf` it can be
// tried without touching any other.

import type { Snippet, SnippetTable } from "../fixes/fix.js";
import { HCL, shellWord, valueIn } from "../fixes/syntax.js";
import type { FixedProperty, FixFields } from "../generated/types.js";

const hcl = (code: string): Snippet[] => [{ language: "hcl", code }];
const shell = (...commands: string[]): Snippet[] => [{ language: "shell", code: commands.join("\n") }];

export const TERRAFORM: SnippetTable = {
  replaceOptions: "`-destroy` or `-replace`",
  triggerAdvice:
    "Take out of `replace_triggered_by` what need not replace it: of a whole resource, one attribute may be enough.",
  keep: (fix) => resource(fix, fix.properties.map(property)),
  "in-place": (fix) => resource(fix, fix.properties.map(property)),
  ignore: (fix) => resource(fix, [lifecycle(`ignore_changes = [${names(fix)}]`)]),
  yield: (fix) => resource(fix, [lifecycle(`ignore_changes = [${names(fix)}]`)]),
  trigger: (fix) => resource(fix, [lifecycle("replace_triggered_by = []")]),
  protect: (fix) => resource(fix, [lifecycle("prevent_destroy = true")]),
  move: ({ moves }) =>
    hcl(moves.map(({ from, to }) => `moved {\n  from = ${from}\n  to   = ${to}\n}`).join("\n\n")),
  adopt: ({ address, moves, properties }) => {
    const id = properties.map(({ recorded }) => JSON.parse(recorded ?? '"ID"') as string).join("/");
    const to = moves[0]?.to ?? address;
    return hcl(`${removed(address)}\n\nimport {\n  to = ${to}\n  id = ${HCL.text(id)}\n}`);
  },
  // A block takes all instances, and knows those of no module.
  forget: ({ address }) =>
    wholeOf(address).includes("[")
      ? shell(`terraform state rm ${shellWord(address)}`)
      : hcl(removed(address)),
  renumber: ({ moves }) =>
    moves.length === 0
      ? []
      : shell(...moves.map(({ from, to }) => `terraform state mv ${shellWord(from)} ${shellWord(to)}`)),
  "forget-instance": ({ address }) => shell(`terraform state rm ${shellWord(address)}`),
  untaint: ({ address }) => shell(`terraform untaint ${shellWord(address)}`),
  "plan-again": () => shell("terraform plan"),
};

/** The block of a resource with nothing but what a step is about. */
function resource({ module, type, name }: FixFields, lines: readonly string[]): Snippet[] {
  // One block stands for all instances of its module.
  const place = module === "" ? "" : `# in ${withoutInstances(module)}\n`;
  return hcl(`${place}resource "${type}" "${name}" {\n${lines.map((line) => `  ${line}\n`).join("")}}`);
}

/** The key or number of an instance. */
const INSTANCE = /\[(?:"(?:[^"\\]|\\.)*"|\d+)\]/g;

const withoutInstances = (address: string) => address.replace(INSTANCE, "");

const lifecycle = (line: string) => `lifecycle {\n    ${line}\n  }`;

const names = ({ properties }: FixFields) => properties.map(({ name }) => name).join(", ");

/** An attribute as it is recorded, in the blocks around it. */
function property({ blocks, name, recorded }: FixedProperty): string {
  const indent = "  ".repeat(blocks.length + 1);
  const value = valueIn(HCL, recorded ?? "null", indent);
  const open = blocks.map((block, depth) => `${block} {\n${"  ".repeat(depth + 2)}`).join("");
  const close = blocks.map((_, depth) => `\n${"  ".repeat(blocks.length - depth)}}`).join("");
  return `${open}${name} = ${value}${close}`;
}

/** The resource that an instance is of. */
const wholeOf = (address: string) =>
  address.replace(INSTANCE, (key, from: number) => (from + key.length === address.length ? "" : key));

/** Instances have no block of their own: it takes all of a resource. */
const removed = (address: string) =>
  `removed {\n  from = ${wholeOf(address)}\n  lifecycle {\n    destroy = false\n  }\n}`;
