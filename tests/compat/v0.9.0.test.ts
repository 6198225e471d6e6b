// Programs and stored data that are new in release c15b80ba (0.9.0).
/** @module-tag smoke */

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
import { api, cli, fixture, lostFields, missingNames, publicNames } from "./support.js";

const saved = (name: string) => JSON.parse(fixture(`c15b80ba/${name}.json`));

/** In arguments, `@` is the input directory of e588486, and `%` that of ffa9c940. */
const cliJson = (args: string) =>
  JSON.parse(
    cli(`${args.replaceAll("@", "../e588486/input/").replaceAll("%", "../ffa9c940/")} --json`).stdout,
  );

/** Advice, evidence and assessments may be corrected, and rows regrouped, so they may also disappear. */
const JUDGMENTS =
  /\.(fixes|fix|diagnostics|notes|evidence|suggestion|atStake|because|reasons|securityChanges|withRules|sources|rows|successorRows)$/;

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

test.each(publicNames())("public names: %s", (kind, current) =>
  expect(missingNames(saved("surface")[kind], current)).toEqual([]),
);

describe.each<Provider>(saved("providers"))("the provider state $name", (provider) => {
  const { name, inputs, response, edits } = provider;
  const { state, exports, previews } = saved("states")[name];
  const rules = { "*": provider.rules };
  const comparison = () => compare(response, inputs, { rules, facts });

  test("keeps the exports of its generated module", async () => {
    const [module = {}] = await loadTypeScript<object>([toTypeScript(rules, comparison())]);
    expect(missingNames(exports, Object.keys(module))).toEqual([]);
  });

  test.each(PROVIDER_LANGUAGES)("gives the same previews in $language", async ({ generate, preview }) => {
    const states = [storedState(state), reread(storedState(state), response)];
    const calls = states.flatMap((olds) => edits.map((edit) => ({ olds, news: edited(inputs, edit) })));

    const [results = []] = await preview([{ source: generate(rules, comparison()), previews: calls }]);
    expect(results.map(actionOf)).toEqual(previews);
  });
});

describe.each([
  ["stacks", "@stacks", "staging/db"],
  ["text", "@plan.txt", "aws_db_instance.ledger"],
  ["templates", "@template-old.yaml @template-new.yaml", "Carts"],
  ["pair", "@old.yaml @new.yaml --type topic --rules @rules.yaml", "policy"],
  ["live", "%live-old.json %live-new.json", "threshold"],
  ["statement", "%statement-old.json %statement-new.json", "Worker"],
  ["component", "%component.json", "mail-link"],
])("the %s report", (name, args, shown) => {
  const report = saved(`${name}-report`);

  test("keeps its --json fields", () => {
    expect(lostFields(report, cliJson(args), JUDGMENTS)).toEqual([]);
  });

  test("opens in every output", () => {
    const outputs = [
      api.toText(report),
      api.toMarkdown(report),
      cli(`../c15b80ba/${name}-report.json`).stdout,
    ];
    for (const output of outputs) expect(output).toContain(shown);
  });
});
