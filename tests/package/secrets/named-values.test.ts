// Secrets that a name outside the value gives away, and the credentials in a tool's messages.

import { describe, expect, test } from "vitest";
import { type Plan, review, toMarkdown, toText } from "whyreplace";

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
