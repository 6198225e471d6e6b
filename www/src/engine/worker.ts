// The worker holds the documents and the report. The page requests only the parts that it displays.

import { instantiateFrom, start } from "#package/core/module.js";
import { DisplayError } from "../report/errors.js";
import { exportedText } from "../report/export.js";
import type { ResourceDetail, Result, Selection } from "../report/types.js";
import {
  analyze,
  type InputContents,
  isPlanInput,
  needsSchemas,
  readDocuments,
  type Sources,
  withExcerpts,
} from "./documents.js";
import type { Settings } from "./inputs.js";
import {
  editRules,
  loadRuleFile,
  type ParsedRules,
  parseRules,
  type RuleEdit,
  type RuleTarget,
} from "./rule-edits.js";
import { type ExportKind, Session } from "./session.js";
import { readSource, type Source } from "./source.js";

export type Methods = typeof METHODS;
export type Reply = { id: number } & ({ result: unknown } | { error: string; isForUser: boolean });
/** A saved report has no `rules`. */
export type AnalysisReply = Result & { rules: ParsedRules | null };

let documents: InputContents = { plan: "" };
let session: Session | undefined;
let sincePrevious: Result["sincePrevious"];

const METHODS = {
  async start(module: WebAssembly.Module): Promise<void> {
    await start(() => instantiateFrom(module));
  },
  isPlan: async (source: Source) => isPlanInput(await readSource(source)),
  async read(sources: Sources): Promise<{ needsSchemas: boolean }> {
    documents = await readDocuments(sources);
    return { needsSchemas: needsSchemas(documents) };
  },
  /** Analyzes the documents that were read last. */
  analyze(settings: Settings, selection: Selection, schemas?: string): AnalysisReply {
    // Only a plan is compared with the previous report, so other input can reuse its memory.
    if (!("plan" in documents)) closeSession();
    const analyzed = analyze(documents, settings, schemas, session?.report);
    closeSession();
    session = new Session(analyzed.report, settings);
    sincePrevious = analyzed.sincePrevious;
    return outcome(selection);
  },
  decide(settings: Settings, selection: Selection): AnalysisReply {
    session = current().withSettings(settings);
    return outcome(selection);
  },
  select(selection: Selection): Pick<AnalysisReply, "detail" | "rules"> {
    const detail = current().presenter.detail(selection);
    return { detail, rules: rulesFor(detail) };
  },
  causes: (ids: readonly number[]) => current().presenter.causes(ids),
  export: (kind: ExportKind, withSuggestions = false) =>
    exportedText(current().export(kind, withSuggestions)),
  suggestions: () => current().suggestions(),
  editRules: (text: string, target: RuleTarget, edit: RuleEdit) =>
    parseRules(editRules(text, target, edit), target),
  loadRuleFile,
};

function current(): Session {
  if (session === undefined) throw new Error("no report is loaded");
  return session;
}

function closeSession(): void {
  session?.dispose();
  session = undefined;
}

function outcome(selection: Selection): AnalysisReply {
  const { presenter, diagnostics, settings, fallbackRules } = current();
  const result = presenter.result(selection);
  const problems = withExcerpts(diagnostics, { ...documents, rules: settings.rules });
  return { ...result, problems, fallbackRules, sincePrevious, rules: rulesFor(result.detail) };
}

function rulesFor(detail: ResourceDetail | null): ParsedRules {
  const { rules, type = "" } = current().settings;
  return parseRules(rules, detail?.change ? detail.resource : { type, address: null });
}

addEventListener("message", async (event: MessageEvent<{ id: number; method: keyof Methods; args: [] }>) => {
  const { id, method, args } = event.data;
  try {
    postMessage({ id, result: await Reflect.apply(METHODS[method], undefined, args) } satisfies Reply);
  } catch (error) {
    const isForUser = error instanceof DisplayError;
    postMessage({ id, error: isForUser ? error.message : String(error), isForUser } satisfies Reply);
  }
});
