// Names the settings that decide a verdict, so that none is hidden in the closed panel.

import type { Context } from "../ui/context.js";

export function optionsInForce({ host, analysis }: Context): string[] {
  const { oldIs, rulesApplied, dialect, options } = host;
  const isInForce = {
    "Old is the previous input": oldIs === "inputs",
    "Old is state": oldIs === "state",
    "provider applies the rules": rulesApplied,
    "Pulumi dialect": dialect === "pulumi",
    "ignored changes": options.ignoreChanges?.length,
    "live state": options.remote,
    "provider Diff response": options.providerDiff,
    "update outputs": options.updateOutputs,
    "no provider facts": options.providerFacts === false,
    "no inferred type": analysis.result?.hasDismissedType,
  };
  return Object.entries(isInForce).flatMap(([name, isSet]) => (isSet ? name : []));
}
