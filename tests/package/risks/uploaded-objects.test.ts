// A replaced bucket object is uploaded again, unless the configuration never supplied its content.

import { expect, test } from "vitest";
import { gate, review } from "whyreplace";

const terraform = (...rows: string[]) => `Terraform will perform the following actions:

  # google_storage_bucket_object.main must be replaced
-/+ resource "google_storage_bucket_object" "main" {
${rows.map((row) => `      ${row}\n`).join("")}        # (4 unchanged attributes hidden)
    }

Plan: 1 to add, 0 to change, 1 to destroy.
`;

const pulumi = (keys: string) => `Previewing update (test)

     Type                         Name        Plan        Info
     pulumi:pulumi:Stack          site-test
 +-  └─ gcp:storage:BucketObject  styles.css  replace     [diff: ${keys}]

Resources:
    +-1 to replace
`;

const EDIT = '~ cache_control = "no-cache" -> "public" # forces replacement';

test.each([
  ["a hidden source", "uploaded", terraform(EDIT)],
  ["a hidden source and computed content", "uploaded", terraform(EDIT, "+ content = (sensitive value)")],
  ["an unlisted source", "uploaded", pulumi("~cacheControl")],
  ["content in place of a source", "uploaded", pulumi("+content-source")],
  ["its first source", undefined, terraform('+ source = "empty.db" # forces replacement')],
  ["its first content", undefined, terraform("+ content = (sensitive value) # forces replacement")],
  ["its first source in a table", undefined, pulumi("+source")],
])("an object with %s has the caveat %s, and fails the gate", (_, caveat, text) => {
  const plan = review(text);
  expect(plan.resources.flatMap(({ atStake }) => (atStake ? [atStake.caveat] : []))).toEqual([caveat]);
  expect(gate(plan, { failOn: ["data-loss"] }).result).toBe("failed");
});
