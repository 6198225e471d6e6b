// Names the settings that decide a verdict, so that none is hidden in the closed panel.

import { settingsOf } from "../engine/inputs.js";
import { statedOptions } from "../engine/stated-options.js";
import type { Context } from "../ui/context.js";

export const optionsInForce = ({ host, analysis }: Context): string[] =>
  statedOptions(settingsOf(host), analysis.result?.hasDismissedType).map(({ name }) => name);
