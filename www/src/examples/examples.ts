// All that the page can open with: one example for each thing that it can say.

import { DIAGNOSES, type Diagnosed } from "./diagnoses.js";
import { type Example, FIRST_EXAMPLE, FIRST_GROUP, topic } from "./first.js";
import { PLANS } from "./plans.js";

const TOPIC_RULES = `{
  "topic": {
    "name":           ["immutable", "unique"],
    "cleanup_policy": ["case-insensitive", "immutable"],
    "partitions":     ["integer", "increase-only"],
    "retention_ms":   "integer",
    "bootstrap_url":  ["computed", "stable"],
    "created_at":     ["computed", "stable"]
  }
}`;

/** A pair of inputs, each one object. */
function pair(
  id: string,
  name: string,
  says: string,
  documents: [old: string, now: string],
  rules: string,
): Example {
  const [old, now] = documents;
  return { group: FIRST_GROUP, id, name, says, plan: "", old, new: now, type: "", oldIs: "inputs", rules };
}

/** A reason for which two sides differ, in the one property that forces a replacement. */
function diagnosed({ old, now, ...rest }: Diagnosed): Example {
  const text = (value: object) => JSON.stringify(value, null, 2);
  const [forcing = ""] = Object.keys(old);
  const rules = text({ "*": { [forcing]: "immutable" } });
  return {
    group: "Why two sides differ",
    plan: "",
    old: text(old),
    new: text(now),
    type: "",
    rules,
    ...rest,
  };
}

/** A whole plan. */
function plan(id: keyof typeof PLANS, name: string, says: string, rules = "{}"): Example {
  return {
    group: FIRST_GROUP,
    id,
    name,
    says,
    plan: PLANS[id],
    old: "",
    new: "",
    type: "",
    oldIs: "inputs",
    rules,
  };
}

export const EXAMPLES: readonly Example[] = [
  FIRST_EXAMPLE,
  topic([
    "noise",
    "A topic read back from its API",
    "two type mismatches, and a policy whose letter case differs",
  ]),
  topic(
    ["topic", "The same topic, with its rules", "they say how the service writes its values"],
    TOPIC_RULES,
  ),
  plan(
    "terraform",
    "A Terraform plan",
    "one replace is only the layout of a JSON text, and its cascade goes with it; the other is real",
    `{
  "aws_ecs_task_definition": {
    "container_definitions": "json"
  }
}`,
  ),
  plan(
    "pulumi",
    "A Pulumi preview",
    "two topics are replaced: accept the suggestion for one, and see that it hides nothing of the other",
  ),
  plan(
    "databricks",
    "A Databricks plan",
    "old, new and remote values: a trailing slash forces one replacement, a new location another",
  ),
  topic(["name", "A real replace", "another name, and names are unique"], TOPIC_RULES, [
    '"orders-events"',
    '"orders-events-2"',
  ]),
  topic(["partitions", "Partitions shrink", "they can only grow"], TOPIC_RULES, [
    '"partitions": 6',
    '"partitions": 3',
  ]),
  topic(["retention", "A change in place", "one real change among the noise"], TOPIC_RULES, [
    "604800000",
    "259200000",
  ]),
  pair(
    "case",
    "A suggestion to judge",
    "policy text in another case, a number as text, and no rule yet",
    [
      `{
  "delivery_policy": "AtLeastOnce",
  "max_attempts": "5"
}`,
      `{
  "delivery_policy": "ATLEASTONCE",
  "max_attempts": 5
}`,
    ],
    `{
  "subscription": {
    "delivery_policy": "immutable",
    "max_attempts": "immutable"
  }
}`,
  ),
  pair(
    "unknown",
    "Known after apply",
    "an unknown value where a change would replace",
    [
      `{
  "subnet": "10.0.4.0/24",
  "replicas": 2
}`,
      `{
  "subnet": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
  "replicas": 3
}`,
    ],
    `{
  "*": {
    "subnet": "immutable"
  }
}`,
  ),
  pair(
    "masked",
    "Secrets",
    "masked on both sides, and one with a telling name",
    [
      `{
  "connection": "[secret]",
  "admin_password": "correct horse"
}`,
      `{
  "connection": "[secret]",
  "admin_password": "battery staple"
}`,
    ],
    "{}",
  ),
  pair(
    "numbers",
    "Big numbers",
    "two numbers that JavaScript cannot tell apart",
    [
      `{
  "account": 9007199254740993,
  "ratio": 42
}`,
      `{
  "account": 9007199254740992,
  "ratio": 42.0
}`,
    ],
    `{
  "*": {
    "account": "immutable"
  }
}`,
  ),
  pair(
    "spelling",
    "The same values",
    "other order, other spelling",
    [`{ "size": 42, "name": "A" }`, `{ "name": "\\u0041", "size": 42.0 }`],
    "{}",
  ),
  pair(
    "invalid",
    "Invalid JSON",
    "line, column and what was expected",
    [
      `{
  "name": "orders-events",
  "partitions": 6
}`,
      `{
  "name": "orders-events"
  "partitions": 6
}`,
    ],
    "{}",
  ),
  ...DIAGNOSES.map(diagnosed),
];
