// @ts-check
// The generator knows its edits, so it judges the causes of each scenario's plan: one for each edit, which names it.
//
// Usage: causes.mjs [FIRST_SEED] [COUNT]

import { runAsScript } from "../../process.mjs";
import { configuration } from "./configuration.mjs";
import { preparationOf, scenarioOf } from "./scenarios.mjs";
import { applied, installedTools, planned } from "./workspace.mjs";

const MIN_SINGLE = 0.9;

/** @typedef {Pick<import("whyreplace").PlainPlan, "causes" | "resources">} Report */

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const [first = 0, count = 300] = args.map(Number);
  const { init, review } = await import(new URL("../../../dist/package/index.js", import.meta.url).href);
  await init();
  const areGood = installedTools().map((tool) => {
    const results = Array.from({ length: count }, (_, offset) => {
      const { seed, before, after, edits } = scenarioOf(first + offset);
      const report = review(
        planned(tool, configuration(after), applied(tool, configuration(before)), preparationOf(after)),
      );
      const result = judgeCauses(report, edits);
      report.dispose();
      if (result.isMerged || (edits.length === 1 && !result.isExact))
        console.log(
          `${tool.title}, seed ${seed} (${edits.map(({ kind }) => kind).join("; ")}): ${JSON.stringify(result)}`,
        );
      return result;
    });
    return summarize(tool.title, results);
  });
  if (areGood.includes(false))
    throw new Error("unrelated edits share a cause, or too few edits have exactly one");
});

/**
 * An edit is named by a cause that mentions all its names. Two edits are merged if one cause is the only one that names either.
 * @param {Report} report
 * @param {import("./scenarios.mjs").Edit[]} edits
 */
export function judgeCauses({ causes, resources }, edits) {
  const texts = causes.map(({ kind, sources, old, new: now, forces, creates }) => {
    // A cause that claims to know the edit must name it by itself.
    const ids = kind === "resource" || kind === "rename" ? [...forces, ...creates] : [];
    return [
      ...sources.flatMap(({ block, name }) => [block, name]),
      old,
      now,
      ...ids.map((id) => resources[id]?.address),
    ].join(" ");
  });
  const naming = edits.map(({ names }) =>
    texts.flatMap((text, number) => (names.every((name) => text.includes(name)) ? number : [])),
  );
  const sole = naming.map((numbers) => (numbers.length === 1 ? numbers[0] : undefined));
  /** Two renames are related if one object's old address has both names. */
  const areRelated = (/** @type {number} */ number, /** @type {typeof edits} */ both) =>
    causes[number]?.kind === "rename" &&
    causes[number].forces.some((id) =>
      both.every(({ names: [name = ""] }) => resources[id]?.address.includes(name)),
    );
  const isMerged = sole.some((number) => {
    const sharing = edits.filter((_, edit) => sole[edit] === number);
    return number !== undefined && sharing.length > 1 && !areRelated(number, sharing);
  });
  const named = naming.filter(({ length }) => length > 0).length;
  return {
    edits: edits.length,
    causes: causes.length,
    named,
    isMerged,
    isExact: named === edits.length && causes.length === edits.length,
  };
}

/**
 * Prints the totals, and returns whether they are good enough.
 * @type {(title: string, results: ReturnType<typeof judgeCauses>[]) => boolean}
 */
function summarize(title, results) {
  const [single = [], several = []] = [true, false].map((isSingle) =>
    results.filter(({ edits }) => (edits === 1) === isSingle),
  );
  const [exact = 0, exactOfSeveral] = [single, several].map(
    (all) => all.filter(({ isExact }) => isExact).length,
  );
  const merged = results.filter(({ isMerged }) => isMerged).length;
  console.log(`${title}: one cause that names the edit in ${exact} of ${single.length} plans with one edit`);
  console.log(
    `  one for each edit in ${exactOfSeveral} of ${several.length} plans with several; merged edits in ${merged}`,
  );
  return merged === 0 && exact >= MIN_SINGLE * single.length;
}
