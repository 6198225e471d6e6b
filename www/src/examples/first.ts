// What the page opens with. The other examples are behind the first result.

import type { OldIs } from "whyreplace";

export interface Example {
  /** Under which heading it stands. */
  group: "Plans and verdicts" | "Why two sides differ";
  id: string;
  name: string;
  says: string;
  /** A whole plan, or empty: then there are two documents. */
  plan: string;
  old: string;
  new: string;
  type: string;
  oldIs: OldIs;
  rules: string;
}

export const FIRST_GROUP = "Plans and verdicts";

/** What changes cost, and nothing yet of how the service writes values. */
const TOPIC_COSTS = `{
  "topic": {
    "name":           "immutable",
    "cleanup_policy": "immutable",
    "partitions":     "increase-only"
  }
}`;

const TOPIC_STATE = `{
  "name": "orders-events",
  "cleanup_policy": "delete",
  "partitions": "6",
  "retention_ms": "604800000",
  "bootstrap_url": "kafka-3.example.com:9092",
  "created_at": "2026-03-02T09:41:07Z"
}`;

const TOPIC_PROGRAM = `{
  "name": "orders-events",
  "cleanup_policy": "DELETE",
  "partitions": 6,
  "retention_ms": 604800000
}`;

/** The topic with one edit of what the program asks for. */
export function topic(
  [id, name, says]: readonly [id: string, name: string, says: string],
  rules = TOPIC_COSTS,
  [from, to]: readonly [from: string, to: string] = ["", ""],
): Example {
  const edited = TOPIC_PROGRAM.replace(from, to);
  const settings = { group: FIRST_GROUP, type: "topic", oldIs: "state", rules } as const;
  return { id, name, says, plan: "", old: TOPIC_STATE, new: edited, ...settings };
}

/** Users type over this example, so it has no setting that could hide a difference in their own documents. */
export const FIRST_EXAMPLE: Example = {
  group: FIRST_GROUP,
  id: "type-mismatch",
  name: "A spurious replacement",
  says: "the API returned numbers as strings",
  plan: "",
  old: JSON.stringify({ partitions: "6", retention_ms: "604800000", cleanup_policy: "delete" }, null, 2),
  new: JSON.stringify({ partitions: 6, retention_ms: 604800000, cleanup_policy: "DELETE" }, null, 2),
  type: "",
  oldIs: "inputs",
  rules: JSON.stringify({ "*": { partitions: "immutable" } }, null, 2),
};
