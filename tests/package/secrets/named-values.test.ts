// Secrets that a name outside the value gives away, and the credentials in a tool's messages.

import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { compare, type Plan, review, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const everything = (plan: Plan) => toText(plan, { verbose: true }) + toMarkdown(plan) + JSON.stringify(plan);
const terraform = (members: object, rules?: object) =>
  review(JSON.stringify({ format_version: "1.2", resource_changes: [], ...members }), {
    rules: JSON.stringify({ "*": rules ?? {} }),
  });

describe("an output", () => {
  const output = (name: string, before: unknown, after: unknown, rules?: object) => {
    const actions = [before === null ? "create" : after === null ? "delete" : "update"];
    return everything(terraform({ output_changes: { [name]: { actions, before, after } } }, rules));
  };

  test.each([
    ["otter", "heron"],
    [null, "heron"],
    ["otter", null],
  ])("with a secret's name hides %j and %j", (before, after) => {
    expect(output("db_password", before, after)).not.toMatch(/otter|heron/);
    expect(output("db_user", before, after)).toMatch(/otter|heron/);
  });

  test("is matched by a secret rule", () => {
    expect(output("door", "otter", "heron", { door: "secret" })).not.toMatch(/otter|heron/);
  });

  test("is matched in part by a longer path", () => {
    const text = output(
      "door",
      { pin: "otter", side: "east" },
      { pin: "heron", side: "west" },
      { "door.pin": "secret" },
    );
    expect(text).not.toMatch(/otter|heron/);
    expect(text).toContain("west");
  });

  test("in plan text is hidden too", () => {
    const text = everything(review('Changes to Outputs:\n  ~ db_password = "otter" -> "heron"\n'));
    expect(text).toContain("db_password");
    expect(text).not.toMatch(/otter|heron/);
  });
});

describe("a variable that is not distinctive", () => {
  function rotated(name: string, prefix = ""): Plan {
    const job = { address: "terraform_data.job", mode: "managed", type: "terraform_data", name: "job" };
    const [before, after] = ["otter", "heron"].map((word) => ({ triggers_replace: prefix + word }));
    const change = { actions: ["delete", "create"], before, after, replace_paths: [["triggers_replace"]] };
    const expressions = { triggers_replace: { references: [`var.${name}`] } };
    return terraform({
      resource_changes: [{ ...job, change }],
      variables: { [name]: { value: "heron" } },
      configuration: { root_module: { resources: [{ ...job, expressions }], variables: { [name]: {} } } },
    });
  }

  test("is hidden where it is used whole", () => {
    expect(everything(rotated("db_password"))).not.toMatch(/otter|heron/);
    expect(rotated("db_user").causes).toMatchObject([{ old: '"otter"', new: '"heron"' }]);
  });

  test("has no values beside its name", () => {
    const sources = [{ name: "var.db_password" }];
    expect(rotated("db_password", "app/").causes).toMatchObject([{ sources, old: null, new: null }]);
  });
});

describe("the copy of a value in an unchanged resource", () => {
  const UUID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
  function isPrinted(values: object, copy: string, address = "acme_job.nightly") {
    const type = address.split(".")[0];
    const holder = { address, type, change: { actions: ["no-op"], before: values, after: values } };
    const change = { actions: ["update"], before: { note: "none" }, after: { note: `use ${copy} here` } };
    const user = { address: "acme_item.main", type: "acme_item", change };
    return everything(terraform({ resource_changes: [holder, user] })).includes(copy);
  }

  test.each([
    ["service_account_email", "app@shop-prod.iam.gserviceaccount.com"],
    ["member", "serviceAccount:app@shop-prod.iam.gserviceaccount.com"],
    ["audience", "https://shop-4fj2k3l5ma-ew.a.run.app/jobs"],
    ["account", "123456789012"],
    ["project", "shop-prod-481516"],
    ["tenant_id", UUID],
    ["kmsKeyId", UUID],
    ["owner", "Platform Team"],
  ])("is printed for %s below a weak name", (name, value) => {
    expect(isPrinted({ oidc_token: [{ [name]: value }] }, value)).toBe(true);
  });

  test.each([
    ["payments", UUID],
    ["session_id", UUID],
    ["admin", "Admin123456"],
    ["admin", "Admin@2024.x"],
    ["login", "app:hunter2024@db.example.com"],
    ["hook", "https://example.com/9f3c1ab47de05562"],
    ["hook", "https://9f3c1ab47de055629f3c.example.com"],
  ])("is hidden for %s = %s below a weak name", (name, value) => {
    expect(isPrinted({ credentials: { [name]: value } }, value)).toBe(false);
  });

  test.each([
    ["DB_SECRET", "shop/prod/db-v2", true],
    ["kubeconfig", "~/.kube/config", true],
    ["creation_token", "shop-prod-eu1", true],
    ["secretKey", "DATABASE_URL", true],
    ["password", "OTTER_RIVER", false],
    ["password", "scott/tiger1", false],
    ["password", "a/b/Winter2024x", false],
  ])("under %s, %s is printed: %s", (name, value, expected) => {
    expect(isPrinted({ [name]: value }, value)).toBe(expected);
  });

  test("is hidden for a random string with a secret's name", () => {
    const values = { result: "k4VqxZrwLw" };
    expect(isPrinted(values, values.result, "random_string.db_password[0]")).toBe(false);
    expect(isPrinted(values, values.result, "random_string.secret_suffix")).toBe(true);
  });

  test("is printed for the first line of a secret script", () => {
    expect(isPrinted({ secret: "#!/bin/bash\nlogin\n" }, "#!/bin/bash")).toBe(true);
  });

  const imported = { "Fn::ImportValue": "Db:ExportsOutputRefSecretA720E05A9C3F1B2D" };
  const reference = {
    "Fn::Join": ["", ["{{resolve:secretsmanager:", imported, ":SecretString:password::}}"]],
  };
  const path = { "Fn::Sub": `\${AWS::StackName}/db` };
  test.each([
    [imported, imported, "ExportsOutputRefSecret"],
    [reference, imported, "ExportsOutputRefSecret"],
    [path, path, "StackName}/db"],
  ])("is printed for a template's call %j", (call, copy, part) => {
    const Other = { Type: "Custom::Job", Properties: { DbSecret: call } };
    const template = (Note: unknown) =>
      JSON.stringify({ Resources: { Other, Main: { Type: "Custom::Item", Properties: { Note } } } });
    expect(toText(reviewTemplates(template("none"), template(copy), { schemas }))).toContain(part);
  });
});

test("a list of secrets in a variable hides its keys, but not its names", () => {
  const change = {
    actions: ["update"],
    before: { note: "none" },
    after: { note: "DATABASE_URL Winter2024x" },
  };
  const plan = terraform({
    variables: { secrets: { value: ["DATABASE_URL", "Winter2024x"] } },
    resource_changes: [{ address: "acme_item.main", type: "acme_item", change }],
  });
  expect(toText(plan)).toContain('"DATABASE_URL (secret)"');
});

test.each(["otter-river", "heron", "zq7"])("a row in a JSON string hides %s beside its hash", (word) => {
  const config = (pin: string, port: number) => JSON.stringify({ config: JSON.stringify({ pin, port }) });
  const text = toText(
    compare(config(createHash("sha256").update(word).digest("hex"), 80), config(word, 443)),
  );
  expect(text).toContain("443");
  expect(text).not.toContain(word);
});

test.each(["Winter2024x", "Passw0rd!"])("a verdict hides the password %s as a top-level key", (password) => {
  const side = (quota: number) => JSON.stringify({ password, [password]: quota });
  const report = compare(side(1), side(2), { rules: '{"*": {"*": "immutable"}}' });
  expect(report.verdict.replaces).toEqual(["(secret)"]);
  expect(JSON.stringify(report)).not.toContain(password);
});

test("an unknown value that replaces a secret hides no other unknown value", () => {
  const before = { id: "none", password: "Winter2024x" };
  const change = {
    actions: ["delete", "create"],
    before,
    after: {},
    after_unknown: { id: true, password: true },
  };
  const plan = terraform({ resource_changes: [{ address: "acme_user.app", type: "acme_user", change }] });
  expect(everything(plan)).toContain('"none" -> (known after apply)');
});

test.each([
  ["running 'DB_PASSWORD=otter false': exit status 1", "running 'DB_PASSWORD=(secret) false': exit status 1"],
  ["running 'DB_PASSWORD=otter': exit status 1", "running 'DB_PASSWORD=(secret)': exit status 1"],
  ["running export TOKEN='an otter': not found", "running export TOKEN='(secret)': not found"],
  ['body {"password": "an otter"} was refused', 'body {"password": "(secret)"} was refused'],
  ["sent Authorization: Bearer otter and got 403", "sent Authorization: Bearer (secret) and got 403"],
  ["GET https://example.com/?api_key=otter failed", "GET https://example.com/?api_key=(secret) failed"],
  [`bad credential ghp_${"otter".repeat(7)} in use`, "bad credential (secret) in use"],
  ["ExpiredToken: the session ended", "ExpiredToken: the session ended"],
  ['secrets "shop" already exists', 'secrets "shop" already exists'],
])("the error %s keeps only its explanation", (message, shown) => {
  const log = `Planning failed. Terraform encountered an error while generating this plan.\n\nError: ${message}\n`;
  const texts = review(log).diagnostics.flatMap(({ message, notes }) => [message, ...notes]);
  expect(texts).toContainEqual(expect.stringContaining(shown));
});

describe("a large block that both documents have", () => {
  const PASSWORD = "Maple7Harbor42x";
  const padding = "a b ".repeat(100);
  const hasCopy = (old: object, now: object) =>
    JSON.stringify(compare({ ...old, note: "" }, { ...now, note: `use ${PASSWORD}` })).includes(PASSWORD);

  test("gives its secrets", () => {
    const block = { password: PASSWORD, padding };
    expect(hasCopy({ block }, { block })).toBe(false);
  });

  test("is searched again if only its old name is a secret's", () => {
    const block = { shop: PASSWORD, padding };
    expect(hasCopy({ credentials: block }, { labels: block })).toBe(false);
    expect(hasCopy({ tags: block }, { labels: block })).toBe(true);
  });
});
