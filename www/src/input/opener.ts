// Decides where pasted text and opened files go: to the plan, to one side, or to both.

import type { TextField } from "../editor/types.js";
import type { Inputs } from "../engine/inputs.js";
import { savedReportIn } from "../engine/saved-report.js";
import { editableSource, FIELD_LIMIT, isEmpty, nameOf, type Source, StackFiles } from "../engine/source.js";
import type { InputKind } from "../engine/worker.js";
import { SIDES, type Side } from "../report/types.js";
import type { Context } from "../ui/context.js";
import { INPUT_NAME } from "../ui/diagnostics.js";
import { oldThenNew, sideNamed } from "./file-names.js";
import {
  differsOnlyInPunctuation,
  isComplete,
  isDocument,
  isFurtherDocument,
  isInsertion,
  isRevisionOf,
  replacesField,
} from "./paste.js";
import { inputsOfExample, inputsOfSides } from "./pasted-sides.js";

const HTML_REPORT = "This is an HTML page. To read a report from --html, open its file in a browser.";
const SAVED_REPORT = "is a saved report, which cannot be combined with other files. Open it alone.";

/** The owner of the inputs and their history. */
interface Target {
  hasExample(): boolean;
  /** Keeps only the given inputs of the example. */
  leaveExample(inputs: Partial<Inputs>): void;
  /** Notes that whole documents were replaced, rather than edited. */
  onReplaced(...sides: Side[]): void;
  /** Starts an undo step. */
  record(): void;
  set(inputs: Partial<Inputs>): void;
  setPlan(plan: Source): void;
  onPlanOpened(plan: Source): void;
}

export class Opener {
  /** The two files that were opened together, until another input replaces them. */
  fileNames: string[] = [];
  /** One promise for each input that is still being read. */
  readonly pending = new Set<Promise<void>>();

  #lastPaste: string | undefined;

  constructor(
    private readonly context: Context,
    private readonly target: Target,
  ) {}

  /** Returns true if the text must stay out of the field, because it is the second document or too long. */
  interceptPaste(side: Side, field: TextField, text: string): boolean {
    const { context, target } = this;
    const { host, analysis } = context;
    const leavesExample = target.hasExample() && !isRevisionOf(field.value, text);
    const previous = leavesExample ? "" : host[side];

    const areBothWhole =
      field.value === this.#lastPaste ||
      (isDocument(field.value) && isComplete(field.value) && isDocument(text));
    // If the field starts with `---` too, each is a whole output of one tool, such as Helm.
    const extendsStream = isFurtherDocument(field, text) && !field.value.startsWith("---");
    // After a document with an error, the next text may be its rest, or its corrected copy.
    const hasError = analysis.errorIn(side) !== undefined;
    const completesField = hasError && isInsertion(field, text);
    const correctsField = hasError && differsOnlyInPunctuation(field.value, text);
    const isSecond =
      areBothWhole &&
      !extendsStream &&
      !completesField &&
      field.selectionStart === field.value.length &&
      isEmpty(host[side === "old" ? "new" : "old"]);
    this.#lastPaste = text.replaceAll("\r\n", "\n");
    if (isSecond || text.length > FIELD_LIMIT) {
      this.open(text, isSecond && !correctsField ? undefined : side);
      return true;
    }
    if (isInsertion(field, text)) return false;

    if (target.hasExample()) field.select();
    // Leave the example, but keep its text in this field until the editor pastes over it.
    if (leavesExample) target.leaveExample({ [side]: host[side] });

    const isWhole = replacesField(field, text);
    const followsDiff = side === "new" && analysis.result?.pair?.isDiff === true;
    this.#track(async () => {
      const kind = await this.#classify(text);
      if (kind === "plan") {
        target.setPlan(text);
        target.onPlanOpened(text);
        target.set({ [side]: previous });
      } else if (kind === "diff") this.#setDiff(text);
      else if (isWhole && typeof kind === "object") this.#setSides(kind);
      else if (isWhole) {
        if (followsDiff) target.set({ old: "" });
        target.onReplaced(side);
      }
    });
    return false;
  }

  /** Opens a plan, one of two documents, or an input that holds both. */
  open(source: Source, side?: Side): void {
    this.#track(async () => {
      if (source instanceof File && /\.html?$/i.test(source.name))
        return this.context.announcer.toast(HTML_REPORT);

      const kind = await this.#classify(source);
      if (kind === "plan") this.#openPlan(source);
      else if (kind === "document") await this.#openDocument(source, side);
      else if (kind === "diff") {
        const diff = await editableSource(source);
        this.#openPlan("");
        this.#setDiff(diff);
      } else if (kind !== undefined) {
        this.#openPlan("");
        this.#setSides(kind);
      }
    });
  }

  /** Opens text that was pasted into another field, if it is a plan. */
  openIfPlan(text: string, otherwise: () => void): void {
    this.#track(async () => {
      if ((await this.#classify(text)) === "plan") this.#openPlan(text);
      else otherwise();
    });
  }

  /** Two related files are before and after. Three or more are the plans of separate stacks. */
  openFiles(files: File[], side?: Side): void {
    const [first, second] = files;
    if (files.length > 2) this.#track(() => this.#openStacks(files));
    else if (first && second) this.#track(() => this.#openPair(oldThenNew(first, second)));
    else if (first) this.open(first, side);
  }

  /** Starts no undo step. */
  openSidesAsStacks(): void {
    const { host } = this.context;
    const files = SIDES.map((side, index) => new File([host[side]], this.fileNames[index] ?? side));
    this.target.setPlan(new StackFiles(files));
  }

  #track(open: () => Promise<void>): void {
    const opened = this.context.analysis.awaitInput(open()).finally(() => this.pending.delete(opened));
    this.pending.add(opened);
  }

  /** For an input that holds both documents, returns them. Undefined if the user cancels. */
  async #classify(source: Source): Promise<Extract<InputKind, string> | Partial<Inputs> | undefined> {
    const kind = await this.context.analysis.classify(source);
    if (kind === undefined) return undefined;
    return inputsOfExample(source) ?? (typeof kind === "object" ? inputsOfSides(kind) : kind);
  }

  #setSides(inputs: Partial<Inputs>): void {
    this.target.onReplaced(...SIDES);
    this.target.set(inputs);
  }

  /** A diff stays as it was pasted, in the Old editor. */
  #setDiff(diff: Source): void {
    this.target.onReplaced(...SIDES);
    this.target.set({ old: diff, new: "" });
  }

  #openPlan(plan: Source): void {
    this.target.record();
    this.target.setPlan(plan);
    if (!isEmpty(plan)) this.target.onPlanOpened(plan);
  }

  /** As in the CLI, a saved report stays among the files, and counts as an unreadable stack. */
  async #openStacks(files: File[]): Promise<void> {
    this.#openPlan(new StackFiles(files));

    const saved = await savedReportAmong(files);
    if (saved) this.context.announcer.toast(`${saved.name} ${SAVED_REPORT}`);
  }

  async #openPair(files: readonly File[]): Promise<void> {
    const saved = await savedReportAmong(files);
    if (saved) return this.context.announcer.toast(`${saved.name} ${SAVED_REPORT}`);

    const [old = "", now = ""] = await Promise.all(files.map(editableSource));
    this.#openPlan("");
    this.target.set({ old, new: now });
    this.target.onReplaced(...SIDES);
    this.fileNames = files.map(({ name }) => name);
  }

  /** Without a side, uses the one that the file name indicates, else a free or invalid one, else starts a new pair. */
  async #openDocument(source: Source, side?: Side): Promise<void> {
    const { context, target } = this;
    const { host, analysis, announcer } = context;
    const document = await editableSource(source);
    if (isEmpty(document)) return announcer.toast(`${nameOf(source)} is empty.`);

    const startsPair = !isEmpty(host.plan) || analysis.result?.pair?.isDiff === true;
    target.record();
    if (startsPair) target.set({ old: "", new: "" });
    target.setPlan("");
    const named = source instanceof File ? sideNamed(source.name) : undefined;
    const free = SIDES.find((side) => isEmpty(host[side])) ?? SIDES.find((side) => analysis.errorIn(side));
    const chosen = side ?? named ?? free;
    target.set(chosen === undefined ? { old: document, new: "" } : { [chosen]: document });
    this.target.onReplaced(...(chosen === undefined || startsPair ? SIDES : [chosen]));
    if (side === undefined) announcer.announce(`Opened as ${INPUT_NAME[chosen ?? "old"]}`);
  }
}

async function savedReportAmong(files: readonly File[]): Promise<File | undefined> {
  const reports = await Promise.all(files.map(savedReportIn));
  return files.find((_, index) => reports[index] !== undefined);
}
