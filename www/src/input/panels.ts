// Which parts of the input are expanded, and where the focus goes when a result hides one.

import { type Inputs, NO_RULES } from "../engine/inputs.js";
import { isEmpty } from "../engine/source.js";
import { type Problem, SIDES, type Side } from "../report/types.js";
import type { Context } from "../ui/context.js";

const OPTION_FIELDS = ["rules", "remote", "provider-diff", "update-outputs"] as const;

export class Panels {
  readonly isOpen = { documents: true, rules: false, menu: false };

  /** Whether the editors may collapse. Not once the user has typed in them or opened them. */
  #mayCollapse = true;
  /** The documents of a link that was opened on a phone, where editors would push the rows out of view. */
  #linkOnPhone: Partial<Inputs> | undefined;
  /** Whether a compact element has had a type, or the user has opened its options. Its field then stays. */
  #needsTypeField = false;
  /** Whether the user has opened or closed the options. */
  #hasChosenOptions = false;
  #mayLoseFocus = false;
  #seenProblems: readonly Problem[] = [];
  #seenPastes = 0;

  constructor(private readonly context: Context) {}

  /** Whether the two documents are templates, states or plans, whose result is a plan. */
  get comparesPlans(): boolean {
    const { host, analysis } = this.context;
    const isReadable = (side: Side) => !isEmpty(host[side]) && analysis.errorIn(side) === undefined;
    return isEmpty(host.plan) && Boolean(analysis.result?.plan) && SIDES.every(isReadable);
  }

  /** Whether the result is that of a diff in the Old editor. */
  get showsDiff(): boolean {
    const { host, analysis } = this.context;
    return isEmpty(host.new) && !analysis.isStale && analysis.result?.pair?.isDiff === true;
  }

  get showsEditors(): boolean {
    const leadsWithResult = this.comparesPlans || this.#showsLinkOnPhone;
    return this.isOpen.documents && !(this.#mayCollapse && leadsWithResult);
  }

  get showsTypeField(): boolean {
    return !this.context.host.compact || this.#needsTypeField;
  }

  get #showsLinkOnPhone(): boolean {
    const { host, analysis } = this.context;
    const link = this.#linkOnPhone;
    if (link === undefined || !analysis.result?.pair) return false;

    return SIDES.every((side) => host[side] === (link[side] ?? "") && analysis.errorIn(side) === undefined);
  }

  setOpen(panel: keyof Panels["isOpen"], isOpen: boolean): void {
    this.isOpen[panel] = isOpen;
    if (panel === "documents") this.#mayCollapse = !isOpen;
    if (panel === "rules") this.#needsTypeField ||= isOpen;
    this.#hasChosenOptions ||= panel === "rules";
    this.context.host.requestUpdate();
  }

  /** Collapses the editors only for as long as their documents give a plan. */
  collapseEditors(): void {
    this.#mayCollapse = true;
    this.context.host.requestUpdate();
  }

  /** A compact element shows the rules and options that are set, unless the user has chosen otherwise. */
  resetOptions(): void {
    if (this.#hasChosenOptions) return;

    const { compact, rules, options } = this.context.host;
    this.isOpen.rules = compact && (rules !== NO_RULES || Object.keys(options).length > 0);
    this.#needsTypeField = false;
  }

  onInputsReplaced(): void {
    this.isOpen.menu = false;
    this.#linkOnPhone = undefined;
    this.#mayCollapse = true;
  }

  onLinkOpened(inputs: Partial<Inputs>): void {
    if (matchMedia("(width < 720px)").matches) this.#linkOnPhone = inputs;
  }

  /** A pasted document may complete a plan. If there already is one, the user is revising it, as when typing. */
  onEditorInput(): void {
    const { pastes, result } = this.context.analysis;
    const isPastedWhole = pastes !== this.#seenPastes;
    this.#seenPastes = pastes;
    this.#mayCollapse = isPastedWhole && !result?.plan;
  }

  /** Expands the panels that have new errors. */
  beforeRender(): void {
    const { host, analysis } = this.context;
    this.#needsTypeField ||= host.type !== "";
    if (analysis.problems === this.#seenProblems) return;

    this.#seenProblems = analysis.problems;
    this.isOpen.rules ||= OPTION_FIELDS.some((field) => analysis.errorIn(field));
    this.isOpen.documents ||= SIDES.some((side) => analysis.errorIn(side));
  }

  /** Removes the result. If the element has the focus, the next result recovers it. */
  clearResult(): void {
    this.context.analysis.clear();
    this.#mayLoseFocus = this.context.navigation.focused !== null;
  }

  /** Says that the next result may remove the focused control. */
  expectFocusLoss(): void {
    this.#mayLoseFocus = true;
  }

  /** Focuses the result if the new input has replaced or hidden the focused control. */
  keepFocus(): void {
    const { navigation } = this.context;
    const hidesFocus = !this.showsEditors && Boolean(navigation.focused?.closest(".panes"));
    if (hidesFocus) void navigation.to(".plan-summary, .verdict");
    else if (this.#mayLoseFocus) void navigation.recover(".plan-summary, .verdict");
    this.#mayLoseFocus = false;
  }
}
