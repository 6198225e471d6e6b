// Templates for an edit as a whole.

import type { EditSource } from "../generated/types.js";
import { HCL, valueIn } from "../text/literals.js";
import { code, codeList } from "../text/phrases.js";
import { joined } from "../text/strings.js";
import type { Templates } from "./template.js";

function nameOf({ kind, block, name }: EditSource): string {
  if (kind === "argument") return `the ${code(name)} input of ${code(block)}`;
  if (kind === "module") return `the inputs or the version of ${code(block)}`;
  return block === "" ? code(name) : `${code(name)} in ${code(block)}`;
}

export const CAUSES = {
  DependsOn: ({ blocks, isShown, isOnCall, canTarget }) => {
    const remove = `Remove \`depends_on\` from ${codeList(blocks)}`;
    if (!isShown) {
      const remedy = canTarget ? ": then apply that change first with `-target`" : "";
      return {
        text: `${remove}, if it has one.`,
        cost: `A reference to a changing resource also defers a read${remedy}.`,
      };
    }

    const text = `${remove}, so that the data sources are read during planning.`;
    if (isOnCall) {
      const alternative = canTarget ? ", or apply its change first with `-target`" : "";
      return {
        text,
        cost: `To keep the order, pass an attribute of the dependency as an input instead${alternative}.`,
      };
    }
    if (!canTarget) return { text, cost: "They will then not see the pending change." };
    return {
      text,
      cost: "If a data source must see the pending change, apply that first with `-target` instead.",
    };
  },
  PendingChanges: ({ module }) => ({
    ...(module !== null && { reading: `The \`depends_on\` is inside the external module ${code(module)}.` }),
    text: "Apply the pending changes first with `-target`, and plan again to see whether the values really change.",
  }),
  ListChanged: ({ change, source }) => {
    const list = source === null ? "the list" : nameOf(source);
    if (change === "insertion") return { text: `Add new elements at the end of ${list} instead.` };
    if (change === "reorder") return { text: `Restore the previous order of ${list}.` };
    return {
      text: `Restore what was removed from ${list}. Only elements at the end can be removed without changing the others.`,
    };
  },
  KeyChanged: ({ old, new: now }) => ({
    text: `Change ${code(now)} back to ${code(old)}.`,
  }),
  ModuleRemoved: ({ module }) => ({ text: `Restore ${code(module)} in the configuration.` }),
  SourceChanged: ({ sources, value, words: [old, now], hasWords, restored: [path, previous] }) => {
    const place = joined(sources.map(nameOf));
    if (value !== null) return { text: `Set ${place} back to ${code(valueIn(HCL, value))}.` };
    if (old === undefined || now === undefined) return { text: `Undo the change to ${place}.` };
    const result = path && previous ? `, so that ${code(path)} is ${code(previous)} again` : "";
    if (hasWords)
      return { text: `Change ${code(now)} back to ${code(old)}${place && ` in ${place}`}${result}.` };
    return {
      text: `Undo the change to ${place}${result || `, which turned ${code(old)} into ${code(now)}`}.`,
    };
  },
} satisfies Partial<Templates>;
