// Ends the settings of a resource with its documents, and offers them back. `settings-scope.ts` decides when.

import type { PairKeys } from "#package/generated/boundary.js";
import { type Inputs, SETTINGS } from "../engine/inputs.js";
import { isEmpty } from "../engine/source.js";
import { SIDES, type Side } from "../report/types.js";
import type { Context } from "../ui/context.js";
import {
  afterComparison,
  endingSettings,
  isOtherResource,
  NEW_SCOPE,
  type SettingValues,
  settingValues,
  withLasting,
} from "./settings-scope.js";

export class ResourceSettings {
  scope = NEW_SCOPE;

  /** `onEnd` gets the settings that change, if any do. */
  constructor(
    private readonly host: Context["host"],
    private readonly onEnd: (next: Partial<SettingValues> | undefined) => void,
  ) {}

  /** The settings that the current pair did not inherit from the previous one. */
  get ended(): Partial<SettingValues> | undefined {
    return this.scope.ended;
  }

  /** Starts a resource that brings its own settings. */
  start(inputs: Inputs, isExample: boolean): void {
    this.scope = { ...NEW_SCOPE, used: settingValues(inputs), exampleSides: isExample ? SIDES : undefined };
  }

  /** Ends the settings if the compared documents are of another resource. Returns whether any has changed. */
  follow(compared: PairKeys): boolean {
    const hasChanged = isOtherResource(this.scope, compared) && this.end();
    if (!hasChanged) this.scope = afterComparison(this.scope, compared, this.host);
    return hasChanged;
  }

  /** Returns whether any setting changed. */
  end(): boolean {
    const { host } = this;
    const { lasting, exampleSides } = this.scope;
    const next = endingSettings(this.scope, host);
    const names = SETTINGS.filter((name) => name in next);

    const canRestore = names.length > 0 && exampleSides === undefined;
    this.scope = {
      lasting,
      ended: canRestore ? Object.fromEntries(names.map((name) => [name, host[name]])) : undefined,
    };
    this.onEnd(names.length > 0 ? next : undefined);
    return names.length > 0;
  }

  /** An example's settings end with its documents, even if the new ones have the same keys. */
  onReplaced(sides: readonly Side[]): void {
    const exampleSides = this.scope.exampleSides?.filter((side) => !sides.includes(side));
    this.scope = { ...this.scope, exampleSides };
    if (exampleSides?.length === 0) this.end();
  }

  /** A new `oldIs` answer is a setting of the current resource, even an example, and so ends with it. */
  onAnswer(oldIs: Inputs["oldIs"]): void {
    const { used } = this.scope;
    if (used && oldIs !== this.host.oldIs) this.scope = { ...this.scope, used: { ...used, oldIs } };
    this.forgetEnded();
  }

  /** Restoring them would overwrite what the user has chosen for the current resource. */
  forgetEnded(): void {
    if (isEmpty(this.host.plan)) this.scope = { ...this.scope, ended: undefined };
  }

  /** Makes the rules of two documents apply to the next resource too. */
  keepRules(rules: string): void {
    if (isEmpty(this.host.plan)) this.scope = withLasting(this.scope, { rules });
  }
}
