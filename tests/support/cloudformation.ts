import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

export interface TemplatePair {
  name: string;
  old: string;
  new: string;
  /** Whether the CDK's verdict in `resources` is wrong or incomplete. */
  hasCaveat: boolean;
  resources: { logicalId: string; impact: string; forcedBy: string[]; renamedTo?: string }[];
}

export const TEMPLATE_PAIRS: TemplatePair[] = JSON.parse(
  gunzipSync(readFileSync("tests/corpus/cloudformation/pairs.json.gz")).toString(),
);

export function templatePair(name: string): TemplatePair {
  const pair = TEMPLATE_PAIRS.find((each) => each.name === name);
  if (pair === undefined) throw new Error(`unknown template pair: ${name}`);
  return pair;
}
