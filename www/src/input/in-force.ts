// Names the settings that decide a verdict, so that none is hidden in the closed panel.

import { settingsOf } from "../engine/inputs.js";
import { statedOptions } from "../engine/stated-options.js";
import type { Context } from "../ui/context.js";

export function optionsInForce({ host, analysis: { result } }: Context): string[] {
  return statedOptions(settingsOf(host), result?.pair?.conclusion, result?.hasDismissedType).map(
    ({ name }) => name,
  );
}
