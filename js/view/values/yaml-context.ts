// Chooses the unchanged lines that say where a change is in a YAML document.

/** A key or a list item. */
const STRUCTURE = /^ *(?:- |-$|[\w"'][\w"'./-]*:(?: |␍|␣|$))/;
const BLANK_OR_COMMENT = /^[ ␍␣]*(?:#|---|$)/;
const LIST_ITEM = /^ *-(?: |$)/;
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

/** A `---` line is the ancestor of its whole document, so it counts as less indented than any key. */
const DOCUMENT_INDENTATION = -1;

/** The innermost of `open` and its ancestors that is indented less than `indentation`. */
function parentAt(indentation: number, open: Ancestor | undefined): Ancestor | undefined {
  let parent = open;
  while (parent !== undefined && parent.indentation >= indentation) parent = parent.parent;
  return parent;
}

/** Places a line in the tree, after the `previous` one. `- name: web` adds two levels: the item, and its first key. */
function placeLine(line: number, text: string, previous: Ancestor | undefined): Ancestor {
  const spaces = text.search(/[^ ]/);
  if (!LIST_ITEM.test(text))
    return { line, indentation: spaces, parent: parentAt(spaces, previous), isItem: false };

  // The dash may be in the same column as the list's key, so the item counts as one column deeper.
  const item = { line, indentation: spaces + 1, parent: parentAt(spaces + 1, previous), isItem: true };
  return { line, indentation: spaces + "- ".length, parent: item, isItem: false };
}

/** Returns the indexes of the ancestors of the changed lines, and of the names of the list items among them. */
export function ancestorLines(lines: readonly string[], isChanged: (index: number) => boolean): Set<number> {
  const needed = new Set<Ancestor>();
  // A blank line or a comment does not update `current`, and so shares the ancestors of the line above.
  let current: Ancestor | undefined;

  for (const [line, text] of lines.entries()) {
    if (text.startsWith("---") && line > 0) {
      current = { line, indentation: DOCUMENT_INDENTATION, parent: undefined, isItem: false };
    } else if (!BLANK_OR_COMMENT.test(text)) {
      current = placeLine(line, text, current);
      if (current.parent?.isItem && ITEM_NAME.test(text)) current.parent.name = line;
    }

    if (!isChanged(line)) continue;
    for (let each = current?.parent; each !== undefined && !needed.has(each); each = each.parent)
      needed.add(each);
  }

  return new Set([...needed].flatMap(({ line, name = line }) => [line, name]));
}

/** The first line of a list item can hold any value, which may be a secret. Only a name identifies the item. */
export const withoutValue = (line: string): string =>
  ITEM_NAME.test(line) ? line : line.replace(/^( *- +[^:]+: +)[^|>].*/, "$1…");

/** How many lines a block of `changed` lines can move up through the `preceding` ones, so that it starts furthest out. */
export function distanceToItemStart(preceding: readonly string[], changed: readonly string[]): number {
  let best = { distance: 0, level: levelOf(changed[0] ?? "") };
  for (let distance = 1; distance <= changed.length; distance++) {
    const line = preceding.at(-distance);
    if (line === undefined || line !== changed.at(-distance)) break;
    if (levelOf(line) < best.level) best = { distance, level: levelOf(line) };
  }
  return best.distance;
}

const levelOf = (line: string): number => (BLANK_OR_COMMENT.test(line) ? Infinity : line.search(/[^ ]/));
