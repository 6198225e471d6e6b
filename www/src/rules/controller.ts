// Writes the choices made in the table into the text of the rules.

import type { ReactiveController } from "lit";
import type { Family } from "whyreplace";
import { isLess, outcomeText } from "#package/model/verdict.js";
import { Canceled, WorkerClient } from "../engine/client.js";
import { NO_RULES, settingsOf } from "../engine/inputs.js";
import type { RuleEdit } from "../engine/rule-edits.js";
import type { LoadedRuleFile } from "../engine/rule-file.js";
import { FIELD_LIMIT } from "../engine/source.js";
import { DisplayError } from "../report/errors.js";
import type { Result, Row } from "../report/types.js";
import type { Context } from "../ui/context.js";
import { describeKeyword } from "./keywords.js";

export class RulesController implements ReactiveController {
  files: readonly LoadedRuleFile[] = [];
  beforeEdit: (() => void) | undefined;
  /** Gets a function that adds the loaded files to other rules. */
  afterLoad: ((addTo: (rules: string) => Promise<string>) => Promise<void>) | undefined;

  /** A separate worker, so that an edit neither waits for an analysis nor is canceled with it. */
  readonly #worker = new WorkerClient();
  /** The keywords that `toggle` removed, by section and path. */
  readonly #disabled = new Map<string, readonly string[]>();
  #previous: string | undefined;

  constructor(readonly context: Context) {
    context.host.addController(this);
  }

  hostDisconnected(): void {
    this.#worker.stop(new Canceled());
  }

  get canEdit(): boolean {
    const { host, analysis } = this.context;
    return !host.readonly && !analysis.isStale && !analysis.isSaved && !analysis.result?.fallbackRules;
  }

  documentsChanged(): void {
    this.#disabled.clear();
    this.#previous = undefined;
    this.files = [];
  }

  /** The keywords of the rule for exactly this path. */
  keywordsAt(path: string, family?: Family): readonly string[] {
    const { isSaved, rules } = this.context.analysis;
    const all = isSaved ? [] : (rules.keywords.get(path) ?? []);
    return all.filter((keyword) => family === undefined || describeKeyword(keyword)?.family === family);
  }

  async edit(edit: RuleEdit): Promise<void> {
    const { host, analysis } = this.context;
    const { version, result } = analysis;
    const { rules } = settingsOf(host);
    const { type, address } = (result?.plan && result.detail?.resource) ?? { type: host.type, address: null };
    const edited = await this.#worker
      .call("editRules", rules, { type, address }, edit)
      .catch(() => undefined);
    if (edited === undefined || version !== analysis.version) return;
    if (rules !== settingsOf(host).rules) return this.edit(edit);
    analysis.rules = edited;
    if (edited.text === host.rules) return;
    this.beforeEdit?.();
    this.expectEffect();
    host.rules = edited.text;
  }

  /** Removes the normalizers of a row. If it has none, restores the removed ones or adds the suggested ones. */
  async toggle({ path, suggestion }: Row): Promise<void> {
    const current = this.keywordsAt(path, "equality");
    const key = JSON.stringify([this.context.analysis.rules.section, path]);
    const keywords = current.length > 0 ? [] : this.#disabled.get(key);
    if (current.length > 0) this.#disabled.set(key, current);
    if (keywords !== undefined) await this.edit({ path, keywords, families: ["equality"] });
    else if (suggestion !== null && suggestion.grade !== "ask")
      await this.edit({ suggestions: [suggestion] });
    else this.context.announcer.announce("This row has no rule or suggestion.");
  }

  /** Merges the rules that apply to the current input. */
  async loadFiles(files: readonly File[]): Promise<void> {
    const { host, analysis, announcer } = this.context;
    const { version, result } = analysis;
    const names = result?.plan?.names;
    const types = names || host.type ? [...new Set(["*", ...(names ?? [host.type])])] : undefined;
    try {
      const loaded = await Promise.all(files.map((file) => this.#worker.call("loadRuleFile", file, types)));
      if (version !== analysis.version) throw new Canceled();

      const ruleSets = loaded.flatMap((file) => file.loaded?.text ?? []);
      await this.edit({ ruleSets, types });
      // The next resource may have another type, so it gets the whole files.
      await this.afterLoad?.(async (rules) => {
        const merged = await this.#worker.call(
          "editRules",
          rules.trim() || NO_RULES,
          { type: "", address: null },
          { ruleSets, types: undefined },
        );
        return merged.text.length <= FIELD_LIMIT ? merged.text : host.rules;
      });

      this.files = loaded;
      host.requestUpdate();
    } catch (error) {
      announcer.toast(
        error instanceof DisplayError ? error.message : "The rule files were not loaded. Try again.",
      );
    }
  }

  /** Keeps the current verdict for `takeEffect`. */
  expectEffect(): void {
    this.#previous ??= verdictOf(this.context.analysis.result);
  }

  /** Describes the effect of the edits since the previous result, if there were any. */
  takeEffect(result: Result): string | undefined {
    const { detail } = result;
    const before = this.#previous;
    this.#previous = undefined;
    // Two documents need no toast, because their verdict is visible.
    if (before === undefined || detail === null || result.pair !== null) return undefined;
    const { happens, verdict } = detail.resource;
    if (happens === null || happens.certainty === "past") {
      const after = verdictOf(result);
      return `Rules changed: ${before === after ? "still" : `${before} →`} ${after}`;
    }
    return isLess(verdict.action, happens.action)
      ? `Marked as equivalent. The plan still ${happens.action}s this resource.`
      : "Rules changed. The planned actions are not affected.";
  }
}

const verdictOf = (result: Result | undefined): string | undefined =>
  result?.detail ? outcomeText(result.detail.resource.verdict) : undefined;
