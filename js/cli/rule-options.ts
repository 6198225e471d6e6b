// Chooses the rules and provider facts for a request.

import { existsSync, readFileSync } from "node:fs";
import { mergeRules } from "../bridge/rules.js";
import type { ProviderFacts } from "../facts/lookup.js";
import { tablesIn } from "../facts/reader.js";
import { schemas } from "../generated/cloudformation-schemas.js";
import type { PlanOptions } from "../model/options.js";
import { cloudFormationRules } from "../tools/cloudformation/rules.js";
import { UserError } from "./exit.js";
import type { Request } from "./request.js";
import type { CombinedRules } from "./rule-files.js";

/** A literal in `new URL()` would make the build copy the file. */
const FACTS_FILE = "provider-facts.js";

export async function ruleOptions(
  { awsRules, noFacts, pair }: Request,
  { text }: CombinedRules,
): Promise<PlanOptions> {
  if (awsRules) return awsOptions(text, pair.type);
  return { rules: text, facts: noFacts ? undefined : await loadFacts() };
}

/** Imports the module only if it is not beside this file, as in a bundle. */
async function loadFacts(): Promise<ProviderFacts> {
  const file = new URL(FACTS_FILE, import.meta.url);
  if (!existsSync(file)) return (await import("../generated/provider-facts.js")).facts;
  return { schemas, tables: tablesIn(readFileSync(file, "utf8")) };
}

/** Conditionally create-only properties count as create-only, so that a gate can always decide. */
function awsOptions(rules: CombinedRules["text"], type = ""): PlanOptions {
  const [, createOnly, conditional] =
    schemas
      .split("\n")
      .find((line) => line.startsWith(`${type}|`))
      ?.split("|") ?? [];
  if (!Object.hasOwn(cloudFormationRules(schemas, [type]), type))
    throw new UserError(
      "--aws-rules requires --type with a known resource type, such as AWS::RDS::DBInstance.",
    );
  return {
    // Add an empty section for the type if the rules have none.
    // They would otherwise not count as covering it.
    rules: { [type]: {}, ...JSON.parse(mergeRules("{}", [rules ?? "{}"])) },
    facts: { tables: {}, schemas: `${type}|${createOnly} ${conditional}|||` },
  };
}
