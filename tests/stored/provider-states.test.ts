// The states that generated providers stored give the same previews under code that is generated today.

import { describe, expect, test } from "vitest";
import { compare, toTypeScript } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { loadTypeScript } from "../support/normalizers.js";
import {
  actionOf,
  PROVIDER_LANGUAGES,
  type Props,
  reread,
  stored as storedState,
} from "../support/provider-calls.js";
import { fixturesNamed, missingNames, parsed } from "./support.js";

interface Provider {
  name: string;
  rules: Record<string, string[]>;
  inputs: Props;
  response: Props;
  /** A null removes the input. */
  edits: Props[];
}

const edited = (inputs: Props, edit: Props): Props =>
  Object.fromEntries(Object.entries({ ...inputs, ...edit }).filter(([, value]) => value !== null));

describe.each(fixturesNamed(/\/states\.json$/))("%s", (file) => {
  describe.each<Provider>(parsed(file.replace("states", "providers")))(
    "the provider state $name",
    (provider) => {
      const { name, inputs, response, edits } = provider;
      const { state, exports, previews } = parsed(file)[name];
      const rules = { "*": provider.rules };
      const comparison = () => compare(response, inputs, { rules, facts });

      test.runIf(exports)("keeps the exports of its generated module", async () => {
        const [module = {}] = await loadTypeScript<object>([toTypeScript(rules, comparison())]);
        expect(missingNames(exports, Object.keys(module))).toEqual([]);
      });

      test.each(PROVIDER_LANGUAGES)("gives the same previews in $language", async ({ generate, preview }) => {
        const states = [storedState(state), reread(storedState(state), response)];
        const calls = states.flatMap((olds) => edits.map((edit) => ({ olds, news: edited(inputs, edit) })));

        const [results = []] = await preview([{ source: generate(rules, comparison()), previews: calls }]);
        expect(results.map(actionOf)).toEqual(previews);
      });
    },
  );
});
