// One harmless and one destructive plan in every supported format.

import { planText } from "./plan-text.js";
import { terraformPlan } from "./run-cli.js";

const compact = (...values: unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join("");
const indented = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/** The plans update a queue, or delete a table. */
export function planFormats(action: "update" | "delete") {
  const pick = <Value>(update: Value, remove: Value): Value => (action === "update" ? update : remove);
  const symbol = pick("~", "-");
  const [before, after] = [{ size: 1 }, pick({ size: 2 }, null)];

  const type = pick("aws_sqs_queue", "aws_dynamodb_table");
  const summary = `Plan: 0 to add, ${pick("1 to change, 0", "0 to change, 1")} to destroy.`;
  const terraform = terraformPlan({ [`${type}.main`]: { actions: [action], before, after } });
  const message = { "@level": "info", "@module": "terraform.ui" };

  const token = pick("aws:sqs/queue:Queue", "aws:dynamodb/table:Table");
  const shortToken = token.replace(/\/\w+/, "");
  const urn = `urn:pulumi:prod::shop::${token}::main`;
  const [old, now] = [before, after].map((inputs) => inputs && { urn, type: token, custom: true, inputs });
  const preview = {
    steps: [{ op: action, urn, oldState: old, newState: now }],
    changeSummary: { [action]: 1 },
  };
  const previewText = (steps: string) =>
    `Previewing update (prod):\n${steps}\nResources:\n    ${symbol} 1 to ${action}\n    1 unchanged\n`;
  const status = pick("update [diff: ~size]", "delete");

  const changeSet = {
    Changes: [
      {
        Type: "Resource",
        ResourceChange: {
          Action: pick("Modify", "Remove"),
          LogicalResourceId: pick("Queue", "Table"),
          ResourceType: pick("AWS::SQS::Queue", "AWS::DynamoDB::Table"),
          ...pick<object>({ Replacement: "False" }, { PolicyAction: "Delete" }),
        },
      },
    ],
    ChangeSetName: action,
    Status: "CREATE_COMPLETE",
  };

  return {
    "Terraform JSON": compact(terraform),
    "indented Terraform JSON": indented(terraform),
    "Terraform text": planText(action, [pick("~ size = 1 -> 2", "- size = 1 -> null")], type),
    "Terraform 0.11 text": `Terraform will perform the following actions:\n\n  ${symbol} ${type}.main\n${pick('      size: "1" => "2"\n', "")}\n${summary}\n`,
    "Terraform stream": compact(
      { ...message, type: "version", terraform: "1.9.8" },
      { ...message, type: "planned_change", change: { resource: { addr: `${type}.main` }, action } },
      { ...message, type: "change_summary", "@message": summary },
    ),
    "Pulumi JSON": indented(preview),
    "Pulumi events": compact(
      { sequence: 0, timestamp: 1, preludeEvent: {} },
      {
        sequence: 1,
        timestamp: 1,
        resourcePreEvent: { metadata: { op: action, urn, type: token, old, new: now } },
      },
      { sequence: 2, timestamp: 1, summaryEvent: { resourceChanges: { [action]: 1 } } },
    ),
    // Only the log of an update shows all deletions.
    "Pulumi provider log": compact({
      method: `/pulumirpc.ResourceProvider/${pick("Update", "Delete")}`,
      request: { urn, ...pick<object>({ olds: before, news: after }, { properties: before }) },
      response: pick<object>({ properties: after }, {}),
    }),
    "Pulumi diff": previewText(
      `  pulumi:pulumi:Stack: (same)\n    ${symbol} ${token}: (${action})\n        [id=main]\n        [urn=${urn}]\n      ${pick("~ size: 1 => 2", "  size: 1")}`,
    ),
    "Pulumi tree": previewText(
      `     Type                 Name  Plan\n     pulumi:pulumi:Stack  shop\n ${symbol}   └─ ${shortToken}  main  ${status}\n`,
    ),
    "Pulumi progress": previewText(` ${symbol}  ${shortToken} main ${status}`),
    "Pulumi progress with URNs": previewText(` ${symbol}  ${urn} ${status}`),
    "change set": indented(changeSet),
    Databricks: indented({
      plan_version: 2,
      plan: { [`resources.${pick("jobs", "schemas")}.main`]: { action } },
    }),
    pairs: indented([{ address: `${type}.main`, type, old: before, new: after }]),
  };
}
