// Chooses the unchanged lines that say where a change is in a YAML document.

/** A key or a list item. */
const STRUCTURE = /^ *(?:- |-$|[\w"'][\w"'./-]*:(?: |␍|␣|$))/;
const BLANK_OR_COMMENT = /^[ ␍␣]*(?:#|---|$)/;
const ITEM_NAME = /^[ -]*"?name"?: /;

export function isYaml(lines: readonly string[]): boolean {
  const content = lines.filter((line) => !BLANK_OR_COMMENT.test(line));
  const topLevel = content.filter((line) => !line.startsWith(" "));
  return STRUCTURE.test(content[0] ?? "") && topLevel.every((line) => STRUCTURE.test(line));
}

/** A key or list item that can have lines below it. */
interface Ancestor {
  line: number;
  indentation: number;
  parent: Ancestor | undefined;
  isItem: boolean;
  /** The line with the `name` of a list item. */
  name?: number;
}

/** Returns the indexes of the ancestors of the changed lines, and of the names of the list items among them. */
export function ancestorLines(lines: readonly string[], isChanged: (index: number) => boolean): Set<number> {
  const needed = new Set<Ancestor>();
  let open: Ancestor | undefined;
  const need = (innermost: Ancestor | undefined) => {
    for (let each = innermost; each !== undefined && !needed.has(each); each = each.parent) needed.add(each);
  };

  for (const [line, text] of lines.entries()) {
    if (text.startsWith("---") && line > 0)
      open = { line, indentation: -1, parent: undefined, isItem: false };
    if (BLANK_OR_COMMENT.test(text)) {
      if (isChanged(line)) need(open?.parent);
      continue;
    }

    // An item may be indented no further than its key.
    const isItem = /^ *-(?: |$)/.test(text);
    const indentation = text.search(/[^ ]/) + Number(isItem);
    while (open !== undefined && open.indentation >= indentation) open = open.parent;
    if (isItem) open = { line, indentation, parent: open, isItem };

    if (open?.isItem && ITEM_NAME.test(text)) open.name = line;
    if (isChanged(line)) need(open);
    open = { line, indentation: indentation + Number(isItem), parent: open, isItem: false };
  }
  return new Set([...needed].flatMap(({ line, name = line }) => [line, name]));
}

/** The first line of a list item can hold any value, which may be a secret. Only a name identifies the item. */
export const withoutValue = (line: string): string =>
  ITEM_NAME.test(line) ? line : line.replace(/^( *- +[^:]+: +)[^|>].*/, "$1…");
