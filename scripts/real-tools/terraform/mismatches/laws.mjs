// @ts-check
// The laws for a report on a type mismatch. They hold for the saved plan and for its text.
//
//   named       The mismatch is the only cause. The replacement is spurious, except inside a string.
//   doubts      Inside a string, no fix is recommended, or denies a change of formatting.
//   keeps       No advice names or assigns a wanted edit.
//   references  No snippet, and no `name = value` in a sentence, puts a literal in place of a reference.
//   works       After the first advice is followed, a new plan replaces nothing and has the wanted edit.

import { CONVERSIONS, configuration, referencesOf } from "./scenarios.mjs";

/** @typedef {import("../../../../js/model/report.js").Plan} Plan */
/** @typedef {import("../../../../js/model/fix.js").Fix} Fix */
/** @typedef {import("./scenarios.mjs").Scenario} Scenario */
/** @typedef {import("./scenarios.mjs").Setup} Setup */
/** @typedef {import("../workspace.mjs").Files} Files */

/**
 * Returns the broken laws, each with its evidence. `replan` returns the fault of the plan for some files.
 * @type {(report: Plan, scenario: Scenario, replan: (files: Files) => string | null) => string[]}
 */
export function brokenLaws(report, scenario, replan) {
  const replaced = report.resources.filter(({ happens }) => happens?.action === "replace");
  const advised = [...report.causes, ...replaced];
  const fixes = advised.flatMap((each) => each.fixes);
  const first = advised.flatMap((each) => each.fixes.find(({ primary }) => primary) ?? []);

  const faults = {
    named: causeFault(replaced, scenario),
    doubts: fixes.find((fix) => claimsTooMuch(fix, scenario))?.text,
    keeps: fixes.find((fix) => touchesWantedEdit(fix, scenario))?.text,
    references: fixes.find((fix) => dropsReference(fix, scenario))?.text,
    works: first.length === 0 ? "no advice" : replan(configuration(followed(first, scenario))),
  };
  return Object.entries(faults).flatMap(([law, fault]) => (fault ? `${law}: ${fault}` : []));
}

/** @type {(replaced: Plan["resources"], scenario: Scenario) => string | null} */
function causeFault(replaced, { path, stringPath }) {
  if (replaced.length === 0) return "no replacement";

  for (const { because, reallyChanges } of replaced) {
    const paths = because.map((each) => each.path).join();
    if (paths !== path && paths !== stringPath) return `because ${paths}`;

    const isSpurious = reallyChanges === "no" || reallyChanges === "probably-not";
    if (isSpurious !== (stringPath === undefined)) return `really changes: ${reallyChanges}`;
  }
  return null;
}

/** @type {(fix: Fix, scenario: Scenario) => boolean} */
function claimsTooMuch({ when, text }, { stringPath, before }) {
  if (stringPath === undefined) return false;
  return when === "recommended" || (before.isSpaced === true && text.includes("Only the type"));
}

/** @type {(text: string) => string[]} */
const spansOf = (text) => [...text.matchAll(/`([^`]+)`/g)].map(([, span = ""]) => span);

/** @type {(path: string) => string} */
const dotted = (path) => path.replace(/\["(\w+)"\]/g, ".$1");

/** @type {(fix: Fix) => string} */
const hclOf = ({ snippets }) => snippets.find(({ language }) => language === "hcl")?.code ?? "";

/**
 * The code spans of a fix's sentences, and the lines of its snippet.
 * @type {(fix: Fix) => string[]}
 */
const codeOf = (fix) => [...spansOf(fix.text), ...hclOf(fix).split("\n")].map((each) => dotted(each.trim()));

/** @type {(fix: Fix, scenario: Scenario) => boolean} */
function touchesWantedEdit(fix, { before, after }) {
  const words = [after.wantedKey, before.wanted, after.wanted];
  return codeOf(fix).some((code) => {
    const isCopyOfMismatch = code.split(" = ")[0] === `input.${after.key}`;
    return (
      (/^input\b/.test(code) && !isCopyOfMismatch) || code.split(/\W+/).some((word) => words.includes(word))
    );
  });
}

/** @type {(fix: Fix, scenario: Scenario) => boolean} */
function dropsReference(fix, { path, stringPath, after }) {
  const { inValue, inAttribute } = referencesOf(after);
  return codeOf(fix).some((code) => {
    const [name, value] = code.split(/ += (.*)/);
    if (value === undefined || /\b(var|local|each|count|module|terraform_data)\./.test(value)) return false;

    const isWhole = name === "triggers_replace" || name === stringPath;
    return isWhole ? inAttribute : name === path && inValue;
  });
}

/**
 * The configuration after a reader has followed the first step of each fix. Other wording changes nothing,
 * and so breaks the law `works`.
 * @type {(fixes: Fix[], scenario: Scenario) => Setup}
 */
function followed(fixes, { path, before, after }) {
  const snippets = new Set(fixes.map(hclOf).filter(Boolean));
  const setup = { ...after, pasted: [...snippets].join("\n") };

  // Plan text hides a string's formatting, so a later sentence may be the one that asks to restore it.
  if (before.isSpaced) setup.isSpaced = fixes.some(({ text }) => text.includes("that builds the string"));

  for (const { summary } of fixes.filter((fix) => hclOf(fix) === "")) {
    if (summary.startsWith("If the type of"))
      Object.assign(setup, { value: before.value, type: before.type });

    const [, target, word] = /^Write (.+?) as an? (string|number|Boolean)\b/.exec(summary) ?? [];
    if (target === undefined) continue;

    const type = word === "Boolean" ? "bool" : /** @type {"string" | "number"} */ (word);
    const literal = /: `([^`]+)`\./.exec(summary)?.[1];
    if (target === `\`${path}\``) setup.rewrite = (use) => literal ?? `${CONVERSIONS[type]}(${use})`;
  }
  return setup;
}
