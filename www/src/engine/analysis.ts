// What the page knows about its documents, and how it comes to know: one run after another, each in place of the last.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Input, Suggestion, UnlistedKeys, UnlistedKind } from "whyreplace";
import type { Material } from "#package/normalizer/material.js";
import { loadLazy } from "../load-lazy.js";
import { TEXT } from "../messages.js";
import { inPlaces, type Places, placesByDanger } from "../plan/danger.js";
import type { Recorded } from "../report/saved.js";
import {
  type About,
  type Answer,
  type Arguments,
  type Column,
  type Edit,
  type Inside,
  type Method,
  type PlanAnswer,
  type Problem,
  type Result,
  ROWS_STEP,
  type Row,
  type RulesView,
  type Settings,
  type Shape,
  SIDES,
  type Side,
  type Source,
  type Subject,
  type Takeaway,
  type TakeawayText,
  type Value,
  type Why,
} from "../report/types.js";
import { Crashed, Engine, Superseded, Unusable } from "./client.js";
import { isEmpty, sizeOf } from "./source.js";

/** How long a run may go on before the page says that it does. */
const SLOW_MS = 300;
/** An unfolded value grows by this factor at each press. */
const UNFOLD = 100;
/** For so many resources it is asked why they differ at a time: what is asked meanwhile waits that long. */
const CAUSES_STEP = 20;

/** The documents: two of one resource or, in their place, one plan. */
export const DOCUMENTS = [...SIDES, "plan"] as const;
/** What can have an error of its own. */
export const FIELDS = [...DOCUMENTS, "rules"] as const;
export type Field = (typeof FIELDS)[number];

/** What the core calls the documents beside them. */
const OPTION_DOCUMENTS: ReadonlySet<Input> = new Set<Input>(["remote", "provider-diff", "update-outputs"]);

/** What a comparison is made of. */
export interface Inputs extends Record<(typeof DOCUMENTS)[number], Source> {
  /** In place of all documents: a report of them that was made before. */
  report: unknown;
  settings: Omit<Settings, "reveal">;
}

/** Whether there is nothing to show a result of. */
export const isNothing = (inputs: Pick<Inputs, (typeof DOCUMENTS)[number] | "report">) =>
  inputs.report === undefined && DOCUMENTS.every((document) => isEmpty(inputs[document]));

export class ComparisonController implements ReactiveController {
  /** What is to be compared; the element sets it whenever one of its properties changes. */
  inputs: Inputs = {
    old: "",
    new: "",
    plan: "",
    report: undefined,
    settings: { rules: "{}", oldIs: "inputs", dialect: "json" },
  };
  /** The last good result. */
  answer: Answer | undefined;
  /** Whether the result is for an earlier input. */
  isStale = false;
  isSlow = false;
  /** Whether the result is one without the rules, which had an error when the documents came. */
  isWithoutRules = false;
  problems: Problem[] = [];
  /** Why there can be no result. */
  failure: string | undefined;
  /** The resource of a plan that is shown. */
  chosen: number | null = null;
  /** The rules, as far as they were read. */
  rulesView: RulesView = { text: "{}", types: [], section: "", words: new Map() };
  /** Why resources of a plan differ, as far as it was asked. */
  whys: ReadonlyMap<number, Why> = new Map();

  /** What is found in rows that are looked into, by their paths; null where their values say it all. */
  readonly insides = new Map<string, Inside | null>();
  /** Keys that have no row, of the kinds that are listed. */
  readonly unlisted = new Map<UnlistedKind, UnlistedKeys>();

  readonly #engine = new Engine();
  /** Changes the rules: a choice waits for no run, and is lost with none. */
  readonly #editor = new Engine();
  /** What knows the report: the worker, unless it was made before. */
  #answers: Pick<Engine, "ask"> = this.#engine;
  readonly #unfolded = new Map<string, Value>();
  /** The paths of groups whose findings are shown. */
  #open: readonly string[] = [];
  #reveal: readonly string[] = [];
  #rowsWanted = ROWS_STEP;
  /** Until then it is not known what the latest document is: a run before would end the question. */
  #sorted: Promise<unknown> | undefined;
  #explained: readonly number[] = [];
  /** Stands for the documents as they are now; the worker's report is about them if it holds the same. */
  #documents = {};
  #held: object | undefined;
  /** The documents that the answer is of. */
  #answered: object | undefined;
  /** Where the resources of the plan stand since it was read: no change of the rules moves one under the pointer. */
  #order: { documents: object | undefined; places: Places } = { documents: {}, places: new Map() };
  #run = 0;
  #isHere = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly host: ReactiveControllerHost,
    private readonly decided: (answer: Answer) => void,
    /** Reads a report that was made before. */
    private readonly recorded: (report: unknown, shape: Shape) => Promise<Recorded>,
  ) {
    host.addController(this);
  }

  async hostConnected() {
    this.#isHere = true;
    // Documents that were here before the element was moved are compared again.
    this.schedule(0);
    // A report that the page brings along is set by now, and takes neither a worker nor WebAssembly.
    await new Promise((resolve) => setTimeout(resolve));
    if (this.isRecorded) return;
    try {
      await this.#engine.start();
    } catch (error) {
      if (!(error instanceof Superseded || this.isRecorded)) this.failure = failureOf(error, 0);
    }
    this.host.requestUpdate();
  }

  hostDisconnected() {
    this.#isHere = false;
    clearTimeout(this.#timer);
    this.#engine.stop(new Superseded());
    this.#editor.stop(new Superseded());
    this.#held = undefined;
  }

  /** The documents changed: what was revealed or unfolded was in the earlier ones. */
  renew() {
    this.#documents = {};
    this.chosen = null;
    this.#renewTable();
  }

  #renewTable() {
    this.#reveal = [];
    this.#open = [];
    this.#rowsWanted = ROWS_STEP;
    this.#unfolded.clear();
    this.insides.clear();
    this.unlisted.clear();
  }

  /** Whether a document is to be read as a plan. */
  isPlan(source: Source): Promise<boolean> {
    // A run that was there before may end the question with the worker.
    const ask = (): Promise<boolean> =>
      this.#engine
        .ask("isPlan", source)
        .catch((error: unknown) => (error instanceof Superseded && this.#isHere ? ask() : false));
    const asked = ask();
    this.#sorted = asked;
    return asked;
  }

  /** Whether what is shown is of the documents as they are: else the worker may hold others. */
  get #isOfDocuments(): boolean {
    return this.#answered === this.#documents;
  }

  /** Shows another resource of the plan. */
  async choose(resource: number) {
    if (resource === this.chosen || !this.#isOfDocuments) return;
    this.chosen = resource;
    const wasRevealed = this.#reveal.length > 0;
    this.#renewTable();
    // What was revealed in one resource is masked in the next.
    if (wasRevealed) this.schedule(0);
    else await this.#takePart(this.#answers.ask("choose", this.#shape));
  }

  /** Finds out for resources of the plan why they differ, a few at a time. */
  async explain(resources: readonly number[]) {
    this.#explained = resources;
    const isAsked = () => resources === this.#explained && this.#run;
    const unknown = resources.filter((resource) => !this.whys.has(resource));
    for (let from = 0; from < unknown.length; from += CAUSES_STEP) {
      const asked = unknown.slice(from, from + CAUSES_STEP);
      const found = await this.#reply(this.#answers.ask("explain", asked), isAsked);
      if (found === undefined) return;
      this.whys = new Map([...this.whys, ...found]);
      this.host.requestUpdate();
    }
  }

  /** A reply, unless it failed, or what it is about is past. */
  async #reply<Reply>(asked: Promise<Reply>, about: () => unknown): Promise<Reply | undefined> {
    const before = about();
    const reply = await asked.catch(() => undefined);
    return about() === before ? reply : undefined;
  }

  readonly #ofDocuments = () => this.#documents;
  readonly #ofResource = () => `${this.#run} ${this.chosen}`;

  /** Drops what is known about earlier documents. */
  forget() {
    this.answer = undefined;
    this.isWithoutRules = false;
    this.problems = [];
    this.failure = undefined;
  }

  /** Runs after a while; a later call begins the wait anew. */
  schedule(milliseconds: number) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.run(), milliseconds);
  }

  async run() {
    clearTimeout(this.#timer);
    this.#run += 1;
    const run = this.#run;
    await this.#sorted;
    if (run !== this.#run) return;
    const inputs = this.inputs;
    // The rules are read all the same.
    if (isNothing(inputs)) this.forget();
    const slow = setTimeout(() => this.#slow(), SLOW_MS);
    const outcome = await this.#asked(inputs).catch((error: unknown) => error);
    clearTimeout(slow);
    if (run !== this.#run) return;
    this.isSlow = false;
    if (!(outcome instanceof Superseded)) this.#take(inputs, outcome);
    this.host.requestUpdate();
  }

  cancel() {
    this.#run += 1;
    this.#engine.stop(new Superseded());
    this.#held = undefined;
    this.isSlow = false;
    this.failure = TEXT.cancelled;
    this.host.requestUpdate();
  }

  /** The first error in a field: it is shown there. */
  problemOf(field: Field): Problem | undefined {
    // Of a recorded report there are no fields.
    if (this.isRecorded) return undefined;
    return this.problems.find(({ document, severity }) => document === field && severity === "error");
  }

  /** What was done to a text before it was read. */
  get repairs(): Problem[] {
    return this.problems.filter(({ code }) => code === "plan-repaired" || code === "plan-around");
  }

  /** Errors in the documents beside Old and New: each is shown at its field. */
  get optionProblems(): Problem[] {
    return this.problems.filter(
      ({ document, severity }) => OPTION_DOCUMENTS.has(document) && severity === "error",
    );
  }

  /** What is not shown at a field. */
  get otherProblems(): Problem[] {
    const shown = [...FIELDS.map((field) => this.problemOf(field)), ...this.repairs, ...this.optionProblems];
    return this.problems.filter((problem) => !shown.includes(problem));
  }

  isRevealed(path: string): boolean {
    return this.#reveal.includes(path);
  }

  /** Shows or masks the values at a path. */
  reveal(path: string) {
    const others = this.#reveal.filter((other) => other !== path);
    this.#reveal = this.isRevealed(path) ? others : [...others, path];
    this.schedule(0);
  }

  /** Whether the result was made before: what takes the documents is not to be had. */
  get isRecorded(): boolean {
    return this.inputs.report !== undefined;
  }

  /** Whether the result is that of what is written now. */
  get isCurrent(): boolean {
    return this.answer !== undefined && !this.isStale;
  }

  /** Rule files as rule sets; none when the documents changed meanwhile, or they could not be read. */
  ruleFiles(files: readonly File[], here: readonly string[] | undefined) {
    return this.#reply(this.#editor.ask("ruleFiles", files, here), this.#ofDocuments);
  }

  /** The rules with a change; nothing when it was about documents that are gone. */
  async edited<M extends Edit>(method: M, ...change: EditArguments<M>): Promise<string | undefined> {
    const { rules, type = "" } = this.inputs.settings;
    const { plan, resource } = this.answer ?? {};
    const about: Subject =
      plan && resource ? { type: resource.type, address: resource.address } : { type, address: null };
    const args = [rules, about, ...change] as unknown as Arguments<M>;
    const edited: RulesView | undefined = await this.#reply(
      this.#editor.ask(method, ...args),
      this.#ofDocuments,
    );
    if (edited === undefined) return undefined;
    // What was written meanwhile is changed in its place.
    if (rules !== this.inputs.settings.rules) return this.edited(method, ...change);
    this.rulesView = edited;
    this.host.requestUpdate();
    return edited.text;
  }

  /** The report of the result as a text. */
  take(what: Takeaway): Promise<TakeawayText> {
    return this.#answers.ask("take", what);
  }

  /** What is suggested for the resource that is shown, as far as it is sure enough. */
  suggestions(): Promise<Suggestion[]> {
    return this.#answers.ask("suggestions");
  }

  /** What a normaliser is written from. */
  material(isSuggested: boolean): Promise<Material> {
    return this.#answers.ask("material", isSuggested);
  }

  /** A value at the length to which it was unfolded. */
  shown(row: Row, column: Column): Value | null {
    const value = row[column];
    // What is masked now may have been unfolded while it was shown.
    return value?.text == null ? value : (this.#unfolded.get(valueKey(row, column)) ?? value);
  }

  /** Unfolds a value; Old and New together, since what differs between them is marked. */
  async unfold(row: Row, column: Column) {
    const most = (this.shown(row, column)?.text?.length ?? 0) * UNFOLD;
    for (const each of column === "remote" ? [column] : SIDES) {
      await this.#askAbout("value", [row.id, each, most], (value) => {
        if (value !== null) this.#unfolded.set(valueKey(row, each), value);
      });
    }
  }

  /** Shows what is inside a row, or no longer. */
  async lookInside(row: Row) {
    if (!this.insides.delete(row.path)) await this.#look(row);
    this.host.requestUpdate();
  }

  #look({ id, path, members }: Row) {
    return this.#askAbout("inside", [id, members > 0], (inside) => this.insides.set(path, inside));
  }

  /** Lists the keys of a kind that have no row, or no longer. */
  async list(which: UnlistedKind) {
    if (!this.unlisted.delete(which)) await this.moreKeys(which, 0);
    this.host.requestUpdate();
  }

  /** Lists those from a number on behind those before. */
  moreKeys(which: UnlistedKind, from: number) {
    return this.#askAbout("keys", [which, from], ({ total, keys }) => {
      const before = this.unlisted.get(which)?.keys.slice(0, from) ?? [];
      this.unlisted.set(which, { total, keys: [...before, ...keys] });
    });
  }

  /** Asks about the resource that is shown, and takes the answer if that still is. */
  async #askAbout<M extends Method>(method: M, args: Arguments<M>, take: (result: Result<M>) => void) {
    if (!this.#isOfDocuments) return;
    const result = await this.#reply(this.#answers.ask(method, ...args), this.#ofResource);
    if (result === undefined) return;
    take(result);
    this.host.requestUpdate();
  }

  /** What was found is of an earlier decision. */
  #lookAgain({ rows }: Answer) {
    for (const path of this.insides.keys()) {
      const row = rows.find((row) => row.path === path);
      if (row === undefined) this.insides.delete(path);
      else void this.#look(row);
    }
    for (const which of this.unlisted.keys()) void this.moreKeys(which, 0);
  }

  /** Brings more rows; returns the first of them. */
  async more(): Promise<Row | undefined> {
    const from = this.answer?.rows.length ?? 0;
    this.#rowsWanted = from + ROWS_STEP;
    return this.#rowsFrom(from);
  }

  isOpen(path: string): boolean {
    return this.#open.includes(path);
  }

  /** Shows the findings of a group below it, or no longer. */
  toggle(path: string) {
    const others = this.#open.filter((other) => other !== path);
    this.#open = this.isOpen(path) ? others : [...others, path];
    return this.#rowsFrom(0);
  }

  async #rowsFrom(from: number): Promise<Row | undefined> {
    if (!this.#isOfDocuments) return undefined;
    const before = this.answer?.rows.slice(0, from) ?? [];
    const asked = this.#answers.ask("rows", from, this.#shape);
    const added = asked.then(({ rows, total }) => ({ rows: [...before, ...rows], total }));
    await this.#takePart(added);
    return this.answer?.rows[from];
  }

  /** Takes a part of the answer, unless something else was asked for meanwhile. */
  async #takePart(asked: Promise<Partial<About>>) {
    asked.catch((error: unknown) => {
      // The worker gave way, and the report with it: a run makes another.
      if (!(error instanceof Superseded)) this.schedule(0);
    });
    const part = await this.#reply(asked, this.#ofResource);
    if (this.answer === undefined || part === undefined) return;
    this.answer = { ...this.answer, ...part };
    this.rulesView = part.rulesView ?? this.rulesView;
    this.host.requestUpdate();
  }

  get #shape(): Shape {
    return { resource: this.chosen, shown: this.#rowsWanted, open: this.#open };
  }

  /** Decides again where the documents are the same; a report that was lost is made anew. */
  async #asked(inputs: Inputs): Promise<Answer> {
    const asked = this.#documents;
    if (inputs.report !== undefined) {
      const recorded = await this.recorded(inputs.report, this.#shape);
      if (asked !== this.#documents) throw new Superseded();
      this.#answers = recorded;
      this.#held = asked;
      return recorded.answer(this.#shape);
    }
    this.#answers = this.#engine;
    const settings = { ...inputs.settings, reveal: this.#reveal };
    if (this.#held === this.#documents) {
      try {
        return await this.#engine.run("decide", settings, this.#shape);
      } catch (error) {
        if (error instanceof Superseded) throw error;
      }
    }
    // A side that is still empty is compared as null, only to know whether the other one can be read.
    const content = (side: Side) => (isEmpty(inputs[side]) ? "null" : inputs[side]);
    const documents = { old: content("old"), new: content("new") };
    this.#held = undefined;
    const answer = isEmpty(inputs.plan)
      ? await this.#engine.run("compare", documents, settings, this.#shape)
      : await this.#review(inputs.plan, settings);
    this.#held = asked;
    return answer;
  }

  /** Loads the plan view first, so that the answer can be rendered at once. */
  async #review(plan: Source, settings: Settings): Promise<Answer> {
    await loadLazy();
    return this.#engine.run("review", plan, settings, this.#shape);
  }

  #take(inputs: Inputs, outcome: unknown) {
    if (isAnswer(outcome)) this.#takeAnswer(inputs, outcome);
    else {
      this.isStale = true;
      this.#held = undefined;
      this.failure = failureOf(outcome, sizeOfAll(inputs));
    }
  }

  #takeAnswer(inputs: Inputs, answer: Answer) {
    this.failure = undefined;
    this.problems = answer.problems;
    this.rulesView = answer.rulesView ?? this.rulesView;
    const isWhole = this.isRecorded || !isEmpty(inputs.plan) || !SIDES.some((side) => isEmpty(inputs[side]));
    const isRead = answer.plan !== null || answer.resource !== null;
    const isWrong = this.problemOf("rules") !== undefined;
    // What was decided by the rules before tells more than a result without any.
    const isByRules = this.answer !== undefined && this.#isOfDocuments && !this.isWithoutRules;
    this.isStale = !isRead || !isWhole || (isWrong && isByRules);
    if (this.isStale) return this.#mask();
    this.isWithoutRules = isWrong;
    // Another decision about a plan does not take back what became of the one before it.
    const progress = this.#isOfDocuments ? (this.answer?.plan?.progress ?? null) : null;
    this.#answered = this.#documents;
    this.answer = {
      ...answer,
      plan: answer.plan && this.#inOrder({ ...answer.plan, progress: answer.plan.progress ?? progress }),
    };
    this.whys = new Map();
    this.#lookAgain(this.answer);
    // Another one was chosen while this one was decided.
    const isOther = this.chosen !== null && this.chosen !== answer.resource?.id;
    if (isOther) void this.#takePart(this.#answers.ask("choose", this.#shape));
    this.decided(this.answer);
  }

  /** What is revealed is masked again, and no sentence quotes it: with broken rules nothing could be hidden later. */
  #mask() {
    if (this.#reveal.length === 0 || this.answer === undefined) return;
    const hidden = (value: Value | null) => value && { ...value, text: null, before: 0, more: 0 };
    const masked = ({ old, new: now, remote, ...row }: Row): Row => ({
      ...row,
      message: "",
      old: hidden(old),
      new: hidden(now),
      remote: hidden(remote),
    });
    const rows = this.answer.rows.map((row) => (this.isRevealed(row.path) ? masked(row) : row));
    this.answer = { ...this.answer, rows };
    this.#reveal = [];
    this.insides.clear();
    this.schedule(0);
  }

  #inOrder(plan: PlanAnswer): PlanAnswer {
    const documents = this.#held;
    if (this.#order.documents !== documents) this.#order = { documents, places: placesByDanger(plan.items) };
    return { ...plan, items: inPlaces(plan.items, this.#order.places) };
  }

  /** A quick run changes the result in place; only a slow one, or one that fails, leaves it behind. */
  #slow() {
    if (this.isRecorded) return;
    this.isSlow = true;
    this.isStale = true;
    this.host.requestUpdate();
  }
}

/** What an edit takes besides the rules and what it is about. */
type EditArguments<M extends Edit> = Arguments<M> extends [string, Subject, ...infer Change] ? Change : never;

const valueKey = ({ path }: Row, column: Column) => `${column} ${path}`;

const isAnswer = (outcome: unknown): outcome is Answer =>
  typeof outcome === "object" && outcome !== null && "resource" in outcome;

/** How big the documents are that are read. */
export function sizeOfAll(inputs: Pick<Inputs, (typeof DOCUMENTS)[number]>): number {
  return isEmpty(inputs.plan) ? sizeOf(inputs.old) + sizeOf(inputs.new) : sizeOf(inputs.plan);
}

/** What to say about an error; one from the worker begins with its name. */
function failureOf(error: unknown, size: number): string {
  if (error instanceof Unusable) return error.message;
  const text = String(error);
  if (error instanceof Crashed || text.includes("RangeError")) return TEXT.tooBig(size);
  return /NotReadable|NotFound/.test(text) ? TEXT.unreadable : TEXT.tryAgain;
}
