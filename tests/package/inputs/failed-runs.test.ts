import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { terraformPlan } from "../../support/run-cli.js";

const TEXT = planText("update", ["~ size = 1 -> 2"]);
const PLAN = JSON.stringify(
  terraformPlan({
    "demo_thing.main": { actions: ["update"], before: { size: 1 }, after: { size: 2 } },
    'demo_thing.old["a b"]': { actions: ["delete", "create"], before: { size: 1 }, after: { size: 2 } },
    "vpc.a": { actions: ["no-op"], before: {}, after: {} },
  }),
);
const CHANGE_SET = JSON.stringify({
  ChangeSetName: "c",
  Status: "CREATE_COMPLETE",
  Changes: [{ ResourceChange: { LogicalResourceId: "A", ResourceType: "AWS::SQS::Queue", Action: "Add" } }],
});
const INIT = "Initializing the backend...";
const LOCK = "Acquiring state lock. This may take a few moments...";
const READ = "data.aws_ami.a: Reading...";

const errors = (...lines: string[]) =>
  review(lines.join("\n")).diagnostics.filter(({ severity }) => severity === "error");
const codes = (...lines: string[]): string[] => errors(...lines).map(({ code }) => code);

describe("gates", () => {
  test.each([
    "Error: No valid credential sources found",
    "╷\n│ Error: Failed to read the given file\n╵",
    "\u001b[31m│\u001b[0m \u001b[1m\u001b[31mError: \u001b[0mFailed",
    "2025-01-01T00:00:00.0000000Z Error: Failed",
    "[db] terraform: Error: Failed",
    '{"level":"stderr","msg":"Error: Failed"}',
    '{"@level":"error","type":"diagnostic"}',
    "##[error]The operation was canceled.",
    "An error occurred (ChangeSetNotFound) when calling the DescribeChangeSet operation: x",
    "Changes:\n- Type: Resource\n  ResourceChange:\n    Action: Remove",
  ])("JSON does not hide %j", (log) => {
    for (const plan of [PLAN, CHANGE_SET]) {
      expect([codes(plan, log), codes(log, plan)]).toEqual([["plan-unread"], ["plan-unread"]]);
    }
  });

  test.each([INIT, LOCK, READ, "db.d: Refreshing state... [id=d]", "db.d: Destroying... [id=d]"])(
    "a log that ends with %j is incomplete",
    (log) => expect([codes(PLAN, log), codes(TEXT, log)]).toEqual([["plan-unread"], ["plan-fragment"]]),
  );

  test.each([`${INIT}\n##[error]The operation was canceled.`, "panic: runtime error"])(
    "text does not hide %j",
    (log) => expect(codes(TEXT, log)).toEqual(["plan-incomplete"]),
  );

  test.each([
    "Error: Terraform exited with code 2.\n##[error]Process completed with exit code 2.\n",
    'echo "Error: no plan"',
    "Releasing state lock. This may take a few moments...",
    `${READ}\ndemo_thing.main: Modifying... [id=a]\nApply complete!`,
    `${INIT}\nSuccess! The configuration is valid.`,
    `${INIT}\n${LOCK}\n${READ}\n${TEXT}`,
    `${READ}\nNo changes. Your infrastructure matches the configuration.`,
  ])("a log that ends with %j is complete", (log) => {
    for (const plan of [PLAN, TEXT]) expect(codes(INIT, LOCK, READ, plan, log)).toEqual([]);
  });

  test.each([
    "vpc.a: Refreshing state... [id=vpc-1]",
    'db | demo_thing.old["a b"] (deposed object 1a2b): Destroying... [id=a]',
  ])("%j belongs to the JSON plan", (log) => expect(codes(PLAN, log)).toEqual([]));
});

describe("secrets", () => {
  test.each([
    ['~ password = "old-canary" -> "new-canary"', "new-canary", "(secret)"],
    ['~ password = "hunter1" -> "hunter2"', "'hunter1'", "'(secret)'"],
    [`+ env = ${JSON.stringify('[{"name":"TOKEN","value":"new-canary"}]')}`, "new-canary", "(secret)"],
    ['+ url = "redis://:new-canary@db"', "new-canary", "(secret)"],
    ["~ size = 1 -> 2", "postgres://u:p@s/s@db/x", "postgres://u:(secret)@db/x"],
    ["~ size = 1 -> 2", `https://${"0a".repeat(20)}:hunter2@git/x`, "https://(secret):(secret)@git/x"],
    ["~ size = 1 -> 2", '"db" at "pg://u:p\\",s@db"', '"db" at "pg://u:(secret)@db"'],
    ['+ name = "ordinary"', "ordinary https://host:8443/a@b", "ordinary https://host:8443/a@b"],
  ])("with %s, an error shows %s as %s", (line, value, shown) => {
    expect(errors(planText("update", [line]), `│ Error: bad ${value}`, "│", `│ Got ${value}`)).toMatchObject([
      { message: `the run failed: bad ${shown}`, notes: [`Got ${shown}`] },
    ]);
  });

  test("a URL with a password is masked", () => {
    const plan = review(planText("update", ['~ url = "pg://u:canary-1@db" -> "pg://u:canary-2@db"']));
    expect(plan.resources[0]?.findings).toMatchObject([{ new: { masked: "guessed" } }]);
    expect(JSON.stringify(plan)).not.toContain("canary");
  });
});

describe("Cloud Build", () => {
  const step = (label: string, text: string): string => text.replace(/^/gm, `${label}: `);
  const [APP, DB] = ['Step #1 - "app"', "Step #2"];
  const CUT = [
    `Starting ${APP}`,
    `Starting ${DB}`,
    step(DB, "db.d: Refreshing state... [id=d]"),
    step(APP, TEXT),
    `Finished ${APP}`,
  ].join("\n");

  test.each(["", "2025-01-01T00:00:00.0000000Z ", "\u001b[0m"])(
    "a log with the prefix %j that is cut during a parallel step is incomplete",
    (prefix) => expect(codes(CUT.replace(/^/gm, prefix))).toEqual(["plan-fragment"]),
  );

  test("finished parallel steps and an unfinished last step are one run", () => {
    const setup = [
      `Starting ${APP}`,
      "Starting Step #0",
      step(APP, INIT),
      "Finished Step #0",
      `Finished ${APP}`,
    ];
    const { stacks } = review([...setup, `Starting ${DB}`, step(DB, TEXT)].join("\n"));
    expect(stacks).toMatchObject([{ name: "default", complete: true }]);
  });
});

describe("a Pulumi command that fails before its banner", () => {
  const PREVIEW = "Previewing update (dev):\n +  aws:s3:Bucket logs create\nResources:\n    + 1 to create";
  const ERROR = "error: no stack named 'prod' found";

  test.each([
    ["before another preview", `${ERROR}\n${PREVIEW}`],
    ["in another stream", `${PREVIEW.replace(/^/gm, "[app] ")}\n[db] ${ERROR}`],
  ])("is reported %s", (_, log) => {
    expect([codes(PREVIEW), codes(log)]).toEqual([[], ["plan-incomplete"]]);
    expect(review(log).stacks).toMatchObject([{ name: "dev", complete: false }]);
  });
});
