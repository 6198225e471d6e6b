// Steps for a Databricks bundle: lines of `databricks.yml`, and for authors of the command line's resources an entry of `resources.yml`.

import type { Snippet, SnippetTable } from "../fixes/fix.js";
import { shellWord, valueIn, YAML } from "../fixes/syntax.js";
import type { FixedProperty, FixFields } from "../generated/types.js";

export const DATABRICKS: SnippetTable = {
  keep: (fix) => [yaml(fix, fix.properties.flatMap(lines))],
  ignore: ({ type, properties }) => [
    {
      language: "yaml",
      code: [
        "# in resources.yml of the command line's own source, not in databricks.yml",
        ...nested(
          ["resources", type, "ignore_remote_changes"],
          properties.flatMap(({ name }) => [`- field: ${YAML.text(name)}`, "  reason: managed"]),
        ),
      ].join("\n"),
    },
  ],
  protect: (fix) => [yaml(fix, ["lifecycle:", "  prevent_destroy: true"])],
  forget: unbound,
  "forget-instance": unbound,
  "plan-again": () => [shell("databricks bundle plan")],
};

/** The command looks the resource up in the configuration. */
function unbound({ name }: FixFields): Snippet[] {
  return [
    shell(`# with its definition back in databricks.yml
databricks bundle deployment unbind ${shellWord(name)}`),
  ];
}

const shell = (code: string): Snippet => ({ language: "shell", code });

/** Lines of a resource where they stand in `databricks.yml`. */
const yaml = ({ address }: FixFields, inside: readonly string[]): Snippet => ({
  language: "yaml",
  code: nested(address.split("."), inside).join("\n"),
});

/** YAML wants each line of a list further in than its key. */
const lines = ({ blocks, name, recorded }: FixedProperty) =>
  nested(blocks, `${keyOf(name)}: ${valueIn(YAML, recorded ?? "null", "  ")}`.split("\n"));

/** Lines below keys that stand below one another. */
function nested(keys: readonly string[], inside: readonly string[]): string[] {
  return [
    ...keys.map((key, depth) => `${"  ".repeat(depth)}${keyOf(key)}:`),
    ...inside.map((line) => "  ".repeat(keys.length) + line),
  ];
}

/** A plain key is one that YAML reads as no other value. */
const keyOf = (key: string) =>
  /^[A-Za-z_][\w-]*$/.test(key) && !/^(?:true|false|yes|no|on|off|null|y|n)$/i.test(key)
    ? key
    : YAML.text(key);
