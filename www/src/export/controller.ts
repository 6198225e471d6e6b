// Generates each export when it is first previewed or copied.

import { Canceled } from "../engine/client.js";
import { inputSize } from "../engine/inputs.js";
import type { ExportKind } from "../engine/session.js";
import { FIELD_LIMIT } from "../engine/source.js";
import type { ExportedText } from "../report/types.js";
import { COPY_BLOCKED, copy } from "../ui/clipboard.js";
import type { Context } from "../ui/context.js";
import { fileSize } from "../ui/text.js";

const CODE_HINT =
  "Call changed(old, new) in your provider's diff to get the properties that differ after normalization.";
export const NOTHING_TO_COPY = "There is nothing to copy yet.";

export const EXPORTS: Record<ExportKind, { name: string; file: string; hint: string }> = {
  typescript: { name: "TypeScript", file: "normalize.ts", hint: CODE_HINT },
  python: { name: "Python", file: "normalize.py", hint: CODE_HINT },
  rules: { name: "Rules", file: "whyreplace-rules.json", hint: "A rule file for --rules or the API." },
  markdown: { name: "Markdown", file: "whyreplace.md", hint: "A comment for a pull request or an issue." },
  report: { name: "JSON report", file: "whyreplace-report.json", hint: "The same output as --json." },
};

interface ExportState {
  isOpen: boolean;
  kind: ExportKind;
  withSuggestions: boolean;
}

export class ExportController {
  /** After a new result, the previous preview stays until the next one is ready. */
  preview: (ExportedText & { kind: ExportKind }) | undefined;
  /** The user's overrides of the default state. */
  readonly #choices: Partial<ExportState> = {};
  #cache = new Map<string, Promise<ExportedText>>();
  #request = 0;

  constructor(private readonly context: Context) {}

  get kinds(): readonly [ExportKind, ...ExportKind[]] {
    const { isSaved, result } = this.context.analysis;
    if (isSaved) return ["markdown", "report"];
    return result?.pair
      ? ["typescript", "python", "rules", "markdown", "report"]
      : ["markdown", "rules", "report"];
  }

  /** For two small documents, the panel starts open with the generated normalizer. */
  get state(): ExportState {
    const { host } = this.context;
    const hasCode = this.kinds.includes("typescript");
    const isOpen = hasCode && inputSize(host) <= FIELD_LIMIT && !host.readonly;
    const kind = this.kinds.find((kind) => kind === this.#choices.kind) ?? this.kinds[0];
    return { isOpen, withSuggestions: hasCode, ...this.#choices, kind };
  }

  resultChanged(): void {
    this.#cache = new Map();
    void this.#loadPreview();
  }

  update(change: Partial<ExportState>): void {
    // Rendering the default state also fires `toggle`.
    if (change.isOpen === this.state.isOpen) return;
    Object.assign(this.#choices, change);
    this.preview = undefined;
    this.context.host.requestUpdate();
    void this.#loadPreview();
  }

  async copy(kind: ExportKind, withSuggestions?: boolean): Promise<void> {
    const { announcer } = this.context;
    const blob = this.generate(kind, withSuggestions).then(({ blob }) => blob);
    try {
      const isCopied = await copy(this.context, blob);
      announcer.toast(
        isCopied ? `Copied: ${EXPORTS[kind].name}, ${fileSize((await blob).size)}` : COPY_BLOCKED,
      );
    } catch {
      announcer.toast(NOTHING_TO_COPY);
    }
  }

  async generate(kind: ExportKind, withSuggestions = this.state.withSuggestions): Promise<ExportedText> {
    const { analysis } = this.context;
    const [cache, key] = [this.#cache, `${kind} ${withSuggestions}`];
    const cached = analysis.result && cache.get(key);
    if (cached !== undefined) return cached;
    if (!analysis.isCurrent) throw new Canceled();
    const text = analysis.query("export", kind, withSuggestions);
    cache.set(key, text);
    text.catch(() => cache.delete(key));
    return text;
  }

  async #loadPreview(): Promise<void> {
    const { isOpen, kind } = this.state;
    const request = ++this.#request;
    const text = isOpen ? await this.generate(kind).catch(() => undefined) : undefined;
    if (request !== this.#request) return;
    this.preview = text && { ...text, kind };
    this.context.host.requestUpdate();
  }
}
