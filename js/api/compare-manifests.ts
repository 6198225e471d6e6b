// Compares two files of Kubernetes manifests.

import { checkObject } from "../bridge/arguments.js";
import { encoded, rereadableLength } from "../bridge/documents.js";
import { encoderState } from "../bridge/encoder-state.js";
import { Handle } from "../bridge/handle.js";
import { buffer, call, optionBuffers } from "../bridge/module.js";
import { checkFields } from "../bridge/option-checks.js";
import { checkedOptions, OPTIONS } from "../bridge/options.js";
import { withoutGuess } from "../lazy/guarded-verdict.js";
import { comparisonOf, withObjects } from "../lazy/reports.js";
import type { JsonInput, Options } from "../model/options.js";
import type { Comparison } from "../model/report.js";

/** Options of {@link compareManifests}. */
export type ManifestOptions = Pick<
  Options,
  "facts" | "rules" | "oldIs" | "rulesApplied" | "reveal" | "limits"
>;

/**
 * Compares two whole files of Kubernetes manifests, as the CLI does. If either has several, `objects` has a
 * comparison for each object that differs. Pass `facts`, which say what the API server rejects.
 *
 * ```js
 * const upgrade = compareManifests(deployedYaml, renderedYaml, { facts });
 * gate(upgrade, { failOn: ["destroy"] }).result; // "failed" if an object is removed or must be replaced
 * ```
 *
 * For a syntax error, an excerpt or input without a manifest, the result has the format `"refused"`.
 *
 * @throws TypeError if an argument or option has the wrong type, or an option is unknown.
 */
export function compareManifests(old: JsonInput, now: JsonInput, options: ManifestOptions = {}): Comparison {
  const { facts, rules, oldIs, rulesApplied, reveal, limits } = OPTIONS;
  checkObject(options, "options");
  checkFields(options, { facts, rules, oldIs, rulesApplied, reveal, limits }, "option");

  const encoder = encoderState();
  const [oldText, newText] = [encoded(old, "old", encoder), encoded(now, "new", encoder)];
  const given = checkedOptions(options);

  const read = () =>
    call(({ ComparisonHandle }) => {
      const [rulesBuffer, , , , others] = optionBuffers(given);
      return ComparisonHandle.ofManifests(buffer(oldText), buffer(newText), rulesBuffer, others);
    });
  const handle = new Handle(read, rereadableLength([oldText, newText, ...given]));
  return withoutGuess(withObjects(comparisonOf(handle, encoder, options)));
}
