// Undo and redo for the documents, rules and settings of both tabs.

import type { Direction } from "../editor/types.js";
import { type Inputs, inputsOf } from "../engine/inputs.js";
import type { Example } from "../examples/examples.js";
import type { RulesController } from "../rules/controller.js";
import type { Context } from "../ui/context.js";
import { History } from "./history.js";
import type { OpenedPlans } from "./opened-plans.js";
import type { Opener } from "./opener.js";
import type { Panels } from "./panels.js";
import type { RemedyTrial, TriedRemedy } from "./remedy.js";
import type { ResourceSettings } from "./resource-settings.js";
import type { SettingsScope } from "./settings-scope.js";
import type { InactiveTab, Tabs } from "./tabs.js";

/** Everything that undo restores. */
interface Snapshot extends Inputs {
  example: Example | undefined;
  inactiveTab: InactiveTab;
  isEmptyPlanChosen: boolean;
  tried: TriedRemedy | undefined;
}

/** It is restored with its snapshot, but a change to it is no undo step. */
interface Provenance {
  scope: SettingsScope;
  openedPlans: OpenedPlans;
  fileNames: string[];
}

interface UndoOwner {
  readonly context: Context;
  readonly opener: Opener;
  readonly panels: Panels;
  readonly remedy: RemedyTrial;
  readonly rules: RulesController;
  readonly settings: ResourceSettings;
  readonly tabs: Tabs;
  example: Example | undefined;
  openedPlans: OpenedPlans;
  set(inputs: Partial<Inputs>): void;
}

export class Undo {
  readonly history = new History(() => this.#snapshot());
  /** Says what the last step has discarded, if the user may not have meant to. */
  lossNotice: string | undefined;

  readonly #provenance = new WeakMap<Snapshot, Provenance>();

  constructor(private readonly input: UndoOwner) {}

  /** Starts an undo step. Consecutive changes in one `run` are one step. */
  record(run?: string): void {
    const startsStep = this.history.record(run);
    if (startsStep) this.lossNotice = undefined;
  }

  clear(): void {
    this.history.clear();
    this.lossNotice = undefined;
  }

  can(direction: Direction): boolean {
    return !this.input.context.host.readonly && this.history.can(direction);
  }

  /** Undoes or redoes the last change. */
  step(direction: Direction): void {
    const { opener, context } = this.input;
    // A paste that is still being read is the last change, so wait for it before undoing or redoing.
    if (opener.pending.size > 0) {
      void Promise.allSettled(opener.pending).then(() => this.step(direction));
      return;
    }

    const snapshot = this.can(direction) && this.history.step(direction);
    if (!snapshot) return;

    this.#restore(snapshot);
    this.lossNotice = undefined;
    context.announcer.announce(direction === "undo" ? "Undone" : "Redone");
  }

  /** Returns a function that says whether the input has changed since this call. */
  watch(): () => boolean {
    const before = this.#snapshot();
    return () => this.history.differs(before);
  }

  #snapshot(): Snapshot {
    const { context, example, tabs, remedy, settings, openedPlans, opener } = this.input;
    const snapshot = {
      ...inputsOf(context.host),
      example,
      inactiveTab: tabs.inactive,
      isEmptyPlanChosen: tabs.isEmptyPlanChosen,
      tried: remedy.tried,
    };
    this.#provenance.set(snapshot, { scope: settings.scope, openedPlans, fileNames: opener.fileNames });
    return snapshot;
  }

  #restore(snapshot: Snapshot): void {
    const { example, inactiveTab, isEmptyPlanChosen, tried, ...inputs } = snapshot;
    const { input } = this;
    const { host, navigation } = input.context;

    const isOtherResult = inputs.plan !== host.plan || inputs.report !== host.report;
    if (isOtherResult) input.panels.clearResult();
    else if (inputs.rules !== host.rules) input.rules.expectEffect();
    if (inputs.rules !== host.rules) input.rules.forgetFiles();
    // The focused control may go away, so recover the focus afterward.
    if (navigation.focused !== null) void navigation.recover("[data-region]");

    input.set(inputs);
    input.example = example;
    input.tabs.inactive = inactiveTab;
    input.tabs.isEmptyPlanChosen = isEmptyPlanChosen;
    input.remedy.tried = tried;

    const provenance = this.#provenance.get(snapshot);
    if (provenance === undefined) return;
    input.settings.scope = provenance.scope;
    input.openedPlans = provenance.openedPlans;
    input.opener.fileNames = provenance.fileNames;
  }
}
