// Reads one line of the CloudFormation table, which scripts/generate/cloudformation-schemas.mjs writes.

export interface SchemaLine {
  type: string;
  /** Paths such as `Rules/Id`. */
  createOnly: string[];
  conditional: string[];
  required: string[];
  /** The settable properties that no other list has. Undefined if the line does not list them. */
  optional: string[] | undefined;
}

export function schemaLine(line: string): SchemaLine {
  const columns = line.split("|").map((column) => column.split(" ").filter(Boolean));
  const [[type = ""] = [], createOnly = [], conditional = [], , , , required = [], optional] = columns;
  return { type, createOnly, conditional, required, optional };
}
