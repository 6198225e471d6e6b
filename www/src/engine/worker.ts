// The worker holds the documents and the report; the page asks for what it shows. It is made from a blob, the only
// kind of worker that the page's policy binds.

import {
  compare,
  comparePlans,
  type Diagnostic,
  detect,
  mergeRules,
  type Plan,
  type PlanOptions,
  type Resource,
  reviewExports,
  rulesIn,
  setWords,
  toMarkdown,
  toRules,
} from "whyreplace";
import { areComparable } from "#package/compared-plans.js";
import { instantiateFrom, start } from "#package/core/module.js";
import { withSecretsOf } from "#package/lazy-report.js";
import { materialOf } from "#package/normalizer/material.js";
import type { Report } from "#package/report.js";
import { isPlan, resourcesOf, withOthers } from "#package/resources.js";
import { reviewPlan } from "#package/review.js";
import { readRuleFile } from "#package/rules.js";
import { toldPlans } from "#package/text/compared-plans.js";
import { differencesIn, PLAIN, supportedSuggestions } from "#package/text/differences.js";
import { takeawayText } from "../export/text.js";
import { excerpt } from "../report/excerpt.js";
import { about, answer, type Held, holding, rows, valueAt, whysOf } from "../report/presenter.js";
import { insideOf } from "../report/row-detail.js";

import type {
  Answer,
  Arguments,
  Call,
  LoadedRuleFile,
  Method,
  Problem,
  Reply,
  Result,
  RulesView,
  Settings,
  Shape,
  Takeaway,
} from "../report/types.js";
import { rulesView, withAccepted } from "./rule-edits.js";
import { contentOf, decodedText } from "./source.js";

/** Problems that are sent; a document may have one at every key. */
const MOST_PROBLEMS = 100;

/** A report that can be decided again, and what it was decided with. */
interface Compared extends Held<Report> {
  settings: Settings;
  rulesView: RulesView;
}

const NO_RULES = "{}";

let documents = new Map<string, string | Uint8Array>();

let held: Compared | undefined;
/** The plan that is held as if there were no rules, once that is asked for. */
let withoutRules: Report | undefined;

const METHODS: { [M in Method]: (...args: Arguments<M>) => Result<M> | Promise<Result<M>> } = {
  async start(module) {
    await start(() => instantiateFrom(module));
  },
  async compare(sources, settings, shape) {
    release();
    const [old, now] = [await contentOf(sources.old), await contentOf(sources.new)];
    documents = new Map([
      ["old", old],
      ["new", now],
    ]);
    return decided(reportOf(old, now, settings), settings, shape);
  },
  async isPlan(source) {
    const { format, confidence } = detect(await contentOf(source));
    return format !== "refused" || confidence !== "none";
  },
  async review(source, settings, shape) {
    const plan = await contentOf(source);
    documents = new Map([["plan", plan]]);
    const reviewed = reviewPlan(plan, planOptions(settings));
    const progress = progressTo(reviewed);
    const previous = held?.report;
    const report =
      progress !== null && previous && isPlan(previous) ? withSecretsOf(reviewed, previous) : reviewed;
    if (report !== reviewed) reviewed.dispose();
    release();
    const answer = decided(report, settings, shape);
    return { ...answer, plan: answer.plan && { ...answer.plan, progress } };
  },
  choose(shape) {
    const { report, settings } = current();
    held = withWritten(holding(report, shape), settings);
    return { ...about(held, shape), rulesView: held.rulesView };
  },
  explain: (resources) => whysOf(current().report, resources),
  decide(settings, shape) {
    const before = current();
    const report = decidedAgain(before.report, settings);
    before.report.dispose();
    return decided(report, settings, shape, before);
  },
  rows: (from, shape) => rows(current(), from, shape),
  take: (what) => unrevealed((report, rules) => takeawayText(TEXTS[what](report, rules))),
  material: (isSuggested) =>
    unrevealed((report, rules) => {
      if (isPlan(report)) throw new Error("a normaliser is for one resource");
      return materialOf(isSuggested ? TEXTS.rules(report, rules) : rules.text, report);
    }),
  suggestions: () => supportedSuggestions(current().differences),
  inside(finding, isGroup) {
    const detail = current().report.detail(finding);
    return detail && insideOf(detail, isGroup);
  },
  keys(which, from) {
    const { report, resource } = current();
    if (resource === undefined) return { total: 0, keys: [] };
    return isPlan(report) ? report.keys(resource.id, which, from) : report.keys(which, from);
  },
  ruleFiles: (files, here) => Promise.all(files.map((file) => loadedRuleFile(file, here))),
  setWords: (rules, about, ...change) =>
    rulesView(setWords(rules, rulesView(rules, about).section, ...change), about),
  accept: (rules, about, accepted) =>
    rulesView(withAccepted(rules, rulesView(rules, about).section, accepted), about),
  mergeRules: (rules, about, others, types) => rulesView(mergeRules(rules, others, types), about),
  value: (finding, column, most) => valueAt(current(), finding, column, most),
};

/** Makes something that is taken along: what is revealed on the screen stays there. */
function unrevealed<Made>(make: (report: Report, rules: RulesView) => Made): Made {
  const { report, settings, rulesView } = current();
  if (settings.reveal.length === 0) return make(report, rulesView);
  const masked = decidedAgain(report, { ...settings, reveal: [] });
  try {
    return make(masked, rulesView);
  } finally {
    masked.dispose();
  }
}

const TEXTS: Record<Takeaway, (report: Report, rules: RulesView) => string> = {
  markdown: (report) => toMarkdown(report),
  rules(report, { text, section }) {
    const accepted = resourcesOf(report).flatMap((resource) => supportedSuggestions(differencesIn(resource)));
    if (isPlan(report)) return mergeRules(text, [toRules(report, accepted)]);
    return withAccepted(text, section, accepted);
  },
  report: (report) => `${JSON.stringify(report, null, 2)}\n`,
};

addEventListener("message", async ({ data }: MessageEvent<Call>) => {
  postMessage(await reply(data));
});

async function reply({ id, method, args }: Call): Promise<Reply> {
  try {
    const run = METHODS[method] as (...args: unknown[]) => Result<Method> | Promise<Result<Method>>;
    return { id, result: await run(...args) };
  } catch (error) {
    return { id, error: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
  }
}

async function loadedRuleFile(file: File, here: readonly string[] | undefined): Promise<LoadedRuleFile> {
  const { name } = file;
  const { rules: content, diagnostics: problems, isUsable } = readRuleFile(await contentOf(file));
  const rules = decodedText(content);
  if (!isUsable) return { name, rules, problems, taken: null };
  const all = rulesIn(rules) ?? [];
  const types = all.filter(({ type }) => here?.includes(type) ?? true);
  const count = types.reduce((count, { rules }) => count + rules.length, 0);
  return {
    name,
    rules,
    problems,
    taken: { rules: count, types: types.length, others: all.length - types.length },
  };
}

function current(): Compared {
  if (held === undefined) throw new Error("nothing was compared yet");
  return held;
}

/** What holds for all resources of a plan; the rest is about a pair. */
const planOptions = ({ rules, reveal }: Settings): PlanOptions => ({ rules, reveal });

/** Two exports of a stack are a plan. */
function reportOf(old: string | Uint8Array, now: string | Uint8Array, settings: Settings): Report {
  const plan = reviewExports(old, now, planOptions(settings));
  if (plan.format !== "refused") return plan;
  plan.dispose();
  return compare(old, now, settings);
}

const decidedAgain = (report: Report, settings: Settings): Report =>
  report.decide(isPlan(report) ? planOptions(settings) : settings);

/** Holds a report, and says what is to be shown of it. Where the rules have an error, that is what there is without them. */
function decided(asked: Report, settings: Settings, shape: Shape, before?: Held): Answer {
  const { diagnostics } = asked;
  const isWrong = diagnostics.some(({ document, severity }) => document === "rules" && severity === "error");
  const report = isWrong ? decidedAgain(asked, { ...settings, rules: NO_RULES }) : asked;
  if (isWrong) asked.dispose();
  held = withWritten(holding(report, shape, before), settings);
  const { rulesView } = held;
  const shown = answer(held, shape, problems(diagnostics, settings.rules));

  return { ...shown, rulesView };
}

function withWritten(held: Held<Report>, settings: Settings): Compared {
  const { report, resource } = held;
  const about =
    isPlan(report) && resource !== undefined ? resource : { type: settings.type ?? "", address: null };
  return {
    ...held,
    planned: plannedOf(held, settings),
    settings,
    rulesView: rulesView(settings.rules, about),
  };
}

function plannedOf({ report, resource }: Held<Report>, { rules }: Settings): Resource | undefined {
  if (!isPlan(report) || resource?.happens == null || rules === NO_RULES) return resource;
  withoutRules ??= report.decide({ rules: NO_RULES });
  return withOthers(withoutRules).find(({ id }) => id === resource.id);
}

/** Resources of a plan up to which it is held beside the next one: two plans take twice the memory. */
const HELD_RESOURCES = 2_000;

/** What became of the losses of the plan that is held, in a new one of the same things. */
function progressTo(plan: Plan): string | null {
  const before = held?.report;
  if (before === undefined || !isPlan(before) || before.resources.length > HELD_RESOURCES) return null;
  const plans = comparePlans(before, plan);
  return areComparable(plans) ? toldPlans(plans, PLAIN).opening : null;
}

function release() {
  held?.report.dispose();
  withoutRules?.dispose();
  held = withoutRules = undefined;
}

function problems(diagnostics: Diagnostic[], rules: string): Problem[] {
  const texts = new Map<string, string>([["rules", rules]]);
  const textOf = (document: string): string | undefined => {
    const content = documents.get(document);
    if (content !== undefined && !texts.has(document)) texts.set(document, decodedText(content));
    return texts.get(document);
  };
  return diagnostics.slice(0, MOST_PROBLEMS).map((diagnostic) => {
    const { document, range } = diagnostic;
    const text = range === null ? undefined : textOf(document);
    const lines = range === null || text === undefined ? null : excerpt(text, range.start);
    return { ...diagnostic, excerpt: lines };
  });
}
