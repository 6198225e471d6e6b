import { readdirSync } from "node:fs";
import { join } from "node:path";

export const CASES = join(import.meta.dirname, "..", "cli", "cases");

/** Each folder of CLI cases, as `subject/feature`. */
export const CASE_FOLDERS = readdirSync(CASES)
  .flatMap((subject) => readdirSync(join(CASES, subject)).map((feature) => `${subject}/${feature}`))
  .sort();
