import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { detect, review } from "whyreplace";
import { runCliWith } from "../support/run-cli.js";

const recorded = (name: string) => readFileSync(`tests/corpus/cdk-diff/${name}.txt`, "utf8");

const closing = (count: number) => `\n✨  Number of stacks with differences: ${count}\n`;
const stack = (name: string, ...lines: string[]) =>
  [`Stack ${name}`, "Resources", ...lines, "", ""].join("\n");
const TOPIC = "[+] AWS::SNS::Topic Alerts Alerts1A2B3C4D";
const TABLE = "[-] AWS::DynamoDB::Table Orders OrdersA9B65338 destroy";

const gate = (input: string, failOn: string) => runCliWith({}, ["-", "--fail-on", failOn], { input }).status;
const actions = (text: string) =>
  review(text).resources.map(({ stack, address, happens }) => `${stack} ${address} ${happens?.action}`);
const errors = (text: string) =>
  review(text).diagnostics.flatMap(({ severity, code }) => (severity === "error" ? code : []));
const paths = (text: string) => review(text).resources.map(({ constructPath }) => constructPath);
const resource = (text: string, id: string) => review(text).resources.find(({ address }) => address === id);
const values = (text: string, id: string) =>
  Object.fromEntries(
    resource(text, id)?.findings.map((each) => [each.path, [each.old?.text, each.new?.text]]) ?? [],
  );

test("a Lambda version that has a successor is not restored", () => {
  const advice = (successor: string) => {
    const text = stack(
      "Shop",
      "[-] AWS::Lambda::Version FnCurrentVersion624EBF8B1f87c52f destroy",
      `[+] AWS::Lambda::Version ${successor}CurrentVersion624EBF8Ba609e2f1`,
    );
    return review(text).resources.flatMap(({ fixes }) => fixes);
  };
  expect(advice("Fn").map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A new version takes its place, because the logical ID has a hash of the function or API. Undo the change to that function or API. If you changed nothing, look for a library upgrade or a bundle that differs in every build.",
    ]
  `);
  expect(advice("Other").map(({ kind }) => kind)).toEqual(["forget"]);
});

test("in an earlier version's path, a construct with the name of its stack is kept", () => {
  const text = stack("Shop", "[+] AWS::SQS::Queue Shop/Jobs ShopJobs022CAADF") + closing(1);
  expect(paths(text)).toEqual(["Shop/Shop/Jobs"]);
});

test("a stack named Properties can lose its protection", () => {
  const text = recorded("protection-off")
    .replaceAll("Shop", "Properties")
    .replace(/ \(aws:.*/, "");
  expect(review(text).stacks).toMatchObject([
    { name: "Properties", complete: true, removedProtections: [{ address: null }] },
  ]);
});

test("an unknown stack property passes no gate", () => {
  expect(gate(recorded("protection-off").replace("TerminationProtection", "StackPolicy"), "destroy")).toBe(2);
});

describe("recorded output", () => {
  test.each([
    ["same", 0, 0],
    ["update", 0, 0],
    ["iam", 0, 0],
    ["lifecycle", 0, 1],
    ["values", 1, 1],
    ["cascade", 1, 1],
    ["custom", 1, 1],
    ["policy", 1, 1],
    ["type", 1, 1],
    ["rename", 1, 1],
    ["remove-each-policy", 1, 1],
    // A log group is replaced too, but the text does not list it.
    ["cascade-join", 1, 2],
    ["condition", 2, 2],
    ["condition-turns-false", 2, 2],
    ["mapping-value", 2, 2],
    ["parameter-default", 2, 2],
    ["nested-stack", 2, 2],
    ["loop", 2, 2],
    ["mangled", 2, 2],
    ["quiet", 2, 2],
    ["security-only", 2, 2],
    ["protection-off", 0, 0],
    ["protection-only", 0, 0],
    ["protection-quiet", 0, 0],
    ["whole-paths", 1, 1],
    ["whole-paths-nested", 2, 2],
    ["fail-on-destructive", 1, 1],
  ])("%s: --fail-on destroy exits with %i, and data-loss with %i", (name, destroy, dataLoss) => {
    const text = recorded(name);
    expect([detect(text).format, gate(text, "destroy"), gate(text, "data-loss")]).toEqual([
      "cdk-diff",
      destroy,
      dataLoss,
    ]);
  });

  test.each([
    ["protection-off", { Shop: 1 }],
    ["protection-only", { Shop: 1, Web: 0, Mail: 0 }],
    ["protection-quiet", { Shop: 1, Web: 0 }],
  ])("%s: `Stack Properties` is a section with the removed protections %j", (name, expected) => {
    const { stacks } = review(recorded(name));
    const counts = stacks.map((each) => [each.name, each.removedProtections?.length ?? 0]);
    expect([Object.fromEntries(counts), errors(recorded(name))]).toEqual([expected, []]);
  });

  test("a construct's path has its stack once", () => {
    expect(paths(recorded("whole-paths"))).toEqual([
      "Shop/Orders",
      "Shop/Shop/Jobs",
      "Prod/Web/Carts",
      "Prod/Web/Jobs",
    ]);
    expect(paths(recorded("whole-paths-nested"))).toContain("Shop-DataNestedStack-1A2B3C/Data/Orders");
  });

  test("values are read from every kind of line", () => {
    const text = recorded("values");
    expect(values(text, "Db")).toEqual({
      AllocatedStorage: ["20", "50"],
      DBName: ['"shop"', undefined],
      MultiAZ: [undefined, "true"],
      StorageEncrypted: [undefined, undefined],
    });
    expect(Object.keys(values(text, "Fn")).sort()).toEqual([
      "Code.ZipFile",
      "Environment.Variables.ADDED",
      "Environment.Variables.API_TOKEN",
      "Environment.Variables.GONE",
      "Layers",
      "Role",
    ]);
    expect(review(text).outputs.map(({ address }) => address)).toEqual(["Gone", "Added", "Url"]);
    expect(values(recorded("update"), "Fn")["DependsOn[1]"]).toEqual([undefined, '"B"']);
  });

  test("a Boolean changes without values, and is never cleared", () => {
    const { because, reallyChanges } = resource(recorded("values"), "Db") ?? {};
    expect(because).toContainEqual(
      expect.objectContaining({ path: "StorageEncrypted", event: "value-hidden" }),
    );
    expect(["yes", "unknown"]).toContain(reallyChanges);
  });

  test("credentials are redacted, also in an excerpt", () => {
    const { stdout } = runCliWith({}, ["-", "--json"], { input: recorded("values") });
    expect(stdout).toContain("DB_PASSWORD");
    expect(stdout).not.toMatch(/hunter2|tok-old|tok-new/);
  });

  test("references to a replaced resource form a cascade", () => {
    const { resources } = review(recorded("cascade"));
    expect(resources.map(({ parents }) => parents.length)).toEqual([0, 1, 1]);
  });

  test("an orphan is kept, and a destroyed database counts as lost", () => {
    const text = recorded("remove-each-policy");
    expect(resource(text, "OrdersA9B65338")?.happens?.action).toBe("forget");
    expect(resource(text, "Database")?.atStake?.ending).toBe("deleted");
  });

  test("a moved construct gets its logical ID back", () => {
    const { constructPath, fixes } = resource(recorded("rename"), "OrdersA9B65338") ?? {};
    expect([constructPath, fixes?.[0]?.kind, fixes?.[0]?.grade]).toEqual(["Shop/Orders", "pin", "ask"]);
    expect(fixes?.[0]?.snippets[0]?.code).toContain(
      'renameLogicalId("StorageOrders1A2B3C4D", "OrdersA9B65338")',
    );
  });
});

describe("logs", () => {
  const text = recorded("values");
  const prefixed = (prefix: string) => text.replace(/^/gm, prefix);

  test.each([
    ["colors", recorded("color")],
    ["CRLF", text.replaceAll("\n", "\r\n")],
    ["trailing spaces", text.replaceAll("\n", "  \n")],
    ["timestamps", prefixed("2026-01-31T12:00:00.0000000Z ")],
    ["an unknown logger", prefixed("infra:diff: ")],
    ["a Markdown diff", text.replace(/^\[([+-])\]/gm, "$1[$1]")],
    ["other output", `npm warn old\nStack trace:\nResources\n${text}\nNOTICES\nDone in 3s\n`],
  ])("%s", (_, log) => {
    expect([errors(log), actions(log), values(log, "Fn")]).toEqual([[], actions(text), values(text, "Fn")]);
  });

  test("several stacks and runs", () => {
    const log = [
      "Hold on while we create a read-only change set to get a diff with accurate replacement information\n",
      stack("Prod/Shop (Prod-Shop) (aws://123456789012/eu-west-1)", TOPIC),
      "Stack Idle\nThere were no differences\n",
      stack("Data", `${TABLE} (OR move to Other.Orders via refactoring)`),
      closing(2),
      stack("Later", "[←] AWS::S3::Bucket My Files MyFiles1A2B3C4D import"),
      closing(1),
    ].join("");
    expect([errors(log), actions(log)]).toEqual([
      [],
      ["Prod/Shop Alerts1A2B3C4D create", "Data OrdersA9B65338 delete", "Later MyFiles1A2B3C4D import"],
    ]);
  });

  test("a new revision of a task definition passes the data-loss gate", () => {
    const lines = [
      "[~] AWS::ECS::TaskDefinition Task replace",
      " └─ [+] Cpu (requires replacement)",
      "     └─ 512",
    ];
    expect(gate(stack("Shop", ...lines) + closing(1), "data-loss")).toBe(0);
  });
});

describe("incomplete text", () => {
  const whole = stack("Shop", TOPIC) + closing(1);

  test.each([
    ["no closing line", stack("Shop", TOPIC)],
    ["no heading", `Resources\n${TOPIC}\n${closing(1)}`],
    ["a missing stack", stack("Shop", TOPIC) + closing(2)],
    ["an empty section", stack("Shop") + closing(1)],
    ["an abbreviation", stack("Shop", TOPIC, "...") + closing(1)],
    ["a wrapped header", stack("Shop", "[~] AWS::S3::Bucket Files Files1A2B3C4D", "replace") + closing(1)],
    ["a cut tree", stack("Shop", "[~] AWS::S3::Bucket Files", " ├─ [+] Tags", " │   └─ []") + closing(1)],
    ["an unfinished second run", `${whole}Stack Data\n`],
    ["a failed step", `${whole}##[error]The operation was canceled.\n`],
  ])("%s", (_, text) => {
    expect([gate(whole, "destroy"), gate(text, "destroy")]).toEqual([0, 2]);
  });

  test("a fragment is explained, even without its header", () => {
    const lines = " └─ [-] DBInstanceIdentifier (requires replacement)\n     └─ orders\n";
    for (const text of [lines, `[~] AWS::RDS::DBInstance Db Db1A2B3C4D replace\n${lines}`]) {
      expect(review(text).resources).toMatchObject([
        { happens: { action: "replace" }, because: [{ path: "DBInstanceIdentifier" }] },
      ]);
      expect(runCliWith({}, ["-"], { input: text }).stdout).not.toContain("error:");
    }
  });
});

describe("properties that the CDK does not mark", () => {
  const hunk = (...lines: string[]) => {
    const count = (other: string) => lines.filter((line) => line[1] !== other).length;
    return [`     └─ @@ -2,${count("+")} +2,${count("-")} @@`, ...lines.map((line) => `        ${line}`)];
  };
  const table = (...lines: string[]) =>
    stack(
      "Shop",
      "[~] AWS::DynamoDB::Table Orders Orders1",
      " └─ [~] AttributeDefinitions",
      ...hunk(...lines),
    ) + closing(1);
  const ID = ["[ ]   {", '[ ]     "AttributeName": "id",'];
  const SORT = ['[+]     "AttributeName": "sort",'];

  test.each<[string, string, number]>([
    [
      "an edited item",
      table(...ID, '[-]     "AttributeType": "S"', '[+]     "AttributeType": "N"', "[ ]   }", "[ ] ]"),
      1,
    ],
    [
      "an added item",
      table(
        ...ID,
        '[ ]     "AttributeType": "S"',
        "[+]   },",
        "[+]   {",
        ...SORT,
        '[+]     "AttributeType": "N"',
        "[ ]   }",
        "[ ] ]",
      ),
      0,
    ],
    [
      "an edit that only adds lines",
      table(
        ...ID,
        '[+]     "AttributeType": "N"',
        "[+]   },",
        "[+]   {",
        ...SORT,
        '[ ]     "AttributeType": "S"',
        "[ ]   }",
        "[ ] ]",
      ),
      1,
    ],
  ])("%s of an immutable list", (_, text, status) => {
    expect(gate(text, "data-loss")).toBe(status);
  });

  test.each([
    ["Value", 2],
    ["Description", 0],
  ])("an update of a parameter's %s exits with %d, depending on Fn::GetAtt", (name, status) => {
    const lines = ["[~] AWS::SSM::Parameter Name Name1", ` └─ [~] ${name}`, "     ├─ [-] a", "     └─ [+] b"];
    expect(gate(stack("Shop", ...lines) + closing(1), "stateful")).toBe(status);
  });
});

test("the output of cdk drift is refused", () => {
  const text =
    "Stack Shop\nDeleted Resources\n[-] AWS::DynamoDB::Table Orders Orders1\n\n✨  Number of resources with drift: 1\n";
  expect(review(text)).toMatchObject({
    format: "refused",
    diagnostics: [{ message: expect.stringContaining("cdk drift") }],
  });
});

test("the tables of permissions are kept, get a warning only if one is cut, and fail no gate", () => {
  const warnings = (text: string) => review(text).diagnostics.filter(({ code }) => code === "plan-warning");
  const text = recorded("iam");
  const cut = text.replace(/^└.*\n/m, "");
  expect(review(text).stacks[0]?.accessTables?.[0]).toContain("│ + │");
  expect([warnings(text).length, warnings(cut).length]).toEqual([0, 1]);
  expect(gate(text, "data-loss")).toBe(0);
});
