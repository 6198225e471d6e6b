// Reads provider-facts.js as text, which is much faster than parsing it as JavaScript.

/** scripts/build/facts-module.mjs writes each table as its quoted source and a template literal without backticks inside. */
export function tablesIn(script: string): Record<string, string> {
  const parts = script.split("`");
  const tables: Record<string, string> = {};
  for (let at = 1; at < parts.length; at += 2) {
    const [before = "", table = ""] = parts.slice(at - 1, at + 1);
    // Unescape only a table with a backslash:
    // `includes` is many times faster than a `replace` without a match.
    tables[before.split('"').at(-2) ?? ""] = table.includes("\\") ? table.replace(/\\(.)/g, "$1") : table;
  }
  return tables;
}
