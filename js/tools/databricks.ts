// Snippets for Databricks bundles: `databricks.yml`, and a type's rule file for contributors to the CLI.

import type { FixedProperty } from "../generated/types.js";
import type { Snippet } from "../model/fix.js";
import { shellWord, valueIn, YAML } from "../text/literals.js";
import { pathOf } from "../text/phrases.js";
import type { AdviceTarget, ToolAdvice } from "./tool-advice.js";

export const DATABRICKS: ToolAdvice = {
  assign: (target, { properties }) => [yaml(target, properties.flatMap(lines))],
  ignore: (_, properties) => [
    {
      language: "yaml",
      code: [
        "# In the Databricks CLI's rule file for this type, not in databricks.yml",
        ...nested(
          ["ignore_remote_changes"],
          properties.flatMap((property) => [
            `- field: ${YAML.text(pathOf({ ...property, form: "attribute" }))}`,
            "  reason: managed",
          ]),
        ),
      ].join("\n"),
    },
  ],
  protect: (target) => [yaml(target, ["lifecycle:", "  prevent_destroy: true"])],
  forget: unbound,
  planAgain: () => [shell("databricks bundle plan")],
};

/** The command looks the resource up in the configuration, and does not accept sub-resources such as grants. */
function unbound({ name, address }: AdviceTarget): Snippet[] {
  if (address.split(".").length > 3) return [];
  return [
    shell(`# Restore its definition in databricks.yml first.
databricks bundle deployment unbind ${shellWord(name)}`),
  ];
}

const shell = (code: string): Snippet => ({ language: "shell", code });

/** Nests lines under the resource's keys in `databricks.yml`. */
const yaml = ({ address }: AdviceTarget, inside: readonly string[]): Snippet => ({
  language: "yaml",
  code: nested(address.split("."), inside).join("\n"),
});

/** Continuation lines must be indented deeper than their key. */
const lines = ({ blocks, name, recorded }: FixedProperty) =>
  nested(blocks, `${keyOf(name)}: ${valueIn(YAML, recorded ?? "null", "  ")}`.split("\n"));

/** Indents lines under nested keys. */
function nested(keys: readonly string[], inside: readonly string[]): string[] {
  return [
    ...keys.map((key, depth) => `${"  ".repeat(depth)}${keyOf(key)}:`),
    ...inside.map((line) => "  ".repeat(keys.length) + line),
  ];
}

/** Quotes a key unless YAML reads it as a plain string. */
const keyOf = (key: string) =>
  /^[A-Za-z_][\w-]*$/.test(key) && !/^(?:true|false|yes|no|on|off|null|y|n)$/i.test(key)
    ? key
    : YAML.text(key);
