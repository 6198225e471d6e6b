// A small input is a question: the first fix gives the likeliest reading. The `acme` provider has no facts.

import { describe, expect, test } from "vitest";
import type { Resource } from "whyreplace";
import { compare, review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planOf, updated } from "../../support/plans.js";

const fragment = (type: string, ...lines: string[]) =>
  [
    `  # ${type}.main must be replaced`,
    `-/+ resource "${type}" "main" {`,
    ...lines.map((line) => `      ${line}`),
    "    }",
  ].join("\n");

const first = (text: string) => review(text, { facts }).resources[0] as Resource;
const kinds = (text: string) => first(text).fixes.map(({ kind }) => kind);
const FORCES = "# forces replacement";

describe("the likeliest reading", () => {
  test.each([
    ["a value becomes null", [`- tier = "basic" -> null ${FORCES}`], "keep", "unknown"],
    ["null becomes a value", [`+ mode = "fast" ${FORCES}`], "provider", "unknown"],
    ["a value becomes unknown", [`~ network = "net-1" -> (known after apply) ${FORCES}`], "keep", "unknown"],
    ["null becomes unknown", [`+ network = (known after apply) ${FORCES}`], "provider", "unknown"],
    [
      "a value moves",
      [`- table = "orders" -> null ${FORCES}`, `+ view = "orders" ${FORCES}`],
      "provider",
      "unknown",
    ],
    ["an edit", [`~ label = "red" -> "blue" ${FORCES}`], "keep", "yes"],
    ["a Unix time", [`~ name = "db-1702301455" -> "db-1709914082" ${FORCES}`], "keep", "unknown"],
    ["a date and time", [`~ name = "db-20240101093000" -> "db-20240102171500" ${FORCES}`], "keep", "unknown"],
    [
      "a trigger that held a UUID",
      [
        "~ triggers = {",
        '    - "run" = "a9adfc4b-0d97-49e4-9ea8-092df9394a23"',
        `  } -> (known after apply) ${FORCES}`,
      ],
      "keep",
      "unknown",
    ],
    ["a date alone", [`~ name = "db-20240101" -> "db-20240102" ${FORCES}`], "keep", "yes"],
    ["a generated suffix", [`~ name = "logs-3f9c210" -> "logs-b71d4e6" ${FORCES}`], "keep", "unknown"],
    ["another object's ID", [`~ subnet = "subnet-3f9c210" -> "subnet-b71d4e6" ${FORCES}`], "keep", "yes"],
    [
      "an element beside hidden ones",
      [`~ zones = [ ${FORCES}`, '    - "3",', "      # (2 unchanged elements hidden)", "  ]"],
      "keep",
      "yes",
    ],
    ["a flag is turned on", [`~ shared = false -> true ${FORCES}`], "keep", "yes"],
    ["no forcing line", ['~ label = "red" -> "blue"'], "find-cause", "yes"],
  ])("%s", (_, lines, kind, reallyChanges) => {
    const resource = first(fragment("acme_app", ...lines));
    const [fix] = resource.fixes;
    expect([fix?.kind, resource.reallyChanges]).toEqual([kind, reallyChanges]);
    expect(fix?.text.split(" ").length).toBeLessThanOrEqual(70);
    expect(fix?.text).toMatchSnapshot();
  });

  test.each([
    ["a map entry", '{"tags": {"a": "1", "b": "2"}}', '{"tags": {"a": "1"}}'],
    ["one of two elements", '{"zones": ["a", "b"]}', '{"zones": ["a"]}'],
  ])("removing %s is a real change", (_, before, after) => {
    expect(review(planOf([updated("acme_app.main", before, after)])).resources[0]?.reallyChanges).toBe("yes");
  });

  test.each(['~ id = "app-1', "- optimized = false -> null", '+ mode = "fast"'])(
    "an identity or a possible default is not a probable cause: %s",
    (line) => expect(first(fragment("acme_app", line)).because).toEqual([]),
  );

  test("a value that holds the ARN of a replaced resource points to that replacement", () => {
    const arn = '"arn:acme:db:production"';
    const text = [
      fragment("acme_backup", "~ targets = [", `    - ${arn},`, `  ] -> (known after apply) ${FORCES}`),
      fragment("acme_database", `~ arn = ${arn} -> (known after apply)`),
    ].join("\n\n");
    expect(kinds(text)[0]).toBe("review");
    expect(first(text).fixes[0]?.text).toMatchSnapshot();
  });

  test("a fix for one added value names the others that force the replacement", () => {
    const text = fragment("acme_app", `+ authorized_keys = ["key"] ${FORCES}`, `+ image = "base" ${FORCES}`);
    expect(first(text).fixes[0]?.text).toMatchSnapshot();
  });

  test.each(["0", "false", '""'])("a change from %s is an edit", (zero) => {
    const [resource] = review(
      planOf([updated("acme_app.main", `{"mode": ${zero}}`, '{"mode": "fast"}')]),
    ).resources;
    expect([resource?.reallyChanges, resource?.fixes[0]?.summary]).toEqual([
      "yes",
      zero === '""' ? "Remove `mode`." : `Set \`mode = ${zero}\`.`,
    ]);
  });

  test.each([
    ["the provider's default", "google_compute_ha_vpn_gateway", 'stack_type = "IPV4_ONLY"', "provider"],
    ["another value", "google_compute_ha_vpn_gateway", 'stack_type = "IPV4_IPV6"', "keep"],
    ["a required value", "aws_sns_topic_subscription", 'protocol = "sqs"', "ignore"],
  ])("provider facts decide what an added attribute is: %s", (_, type, line, kind) => {
    expect(kinds(fragment(type, `+ ${line} ${FORCES}`))[0]).toBe(kind);
  });

  test("an encryption setting that is no longer configured is declared again, and never ignored", () => {
    expect(kinds(fragment("aws_db_instance", `- storage_encrypted = true -> null ${FORCES}`))).toEqual([
      "keep",
      "migrate",
      "protect",
    ]);
  });

  test.each([
    ["a Boolean from YAML", "false", "N"],
    ["characters outside ASCII", "a ? b", "a – b"],
  ])("cdk diff misreads the deployed template: %s", (_, deployed, local) => {
    const text = `Resources\n[~] AWS::SQS::Queue Jobs\n └─ [~] Label\n     ├─ [-] ${deployed}\n     └─ [+] ${local}\n`;
    expect(first(text).fixes[0]?.text).toMatchSnapshot();
  });

  test("a content hash is not restored", () => {
    const plan = planOf([updated("acme_app.main", '{"code_hash": "QE/z"}', '{"code_hash": "7hur"}')]);
    const fix = review(plan).resources[0]?.fixes[0];
    expect(fix?.snippets).toEqual([]);
    expect(fix?.text).toMatchSnapshot();
  });

  test("removing a security setting is a real change", () => {
    const rules = '{"ingress": [{"from_port": 22, "cidr_blocks": ["10.0.0.0/8"]}]}';
    const [resource] = review(
      planOf([updated("aws_security_group.main", rules, '{"ingress": []}')]),
    ).resources;
    expect([resource?.reallyChanges, resource?.fixes[0]?.kind]).toEqual(["yes", "review"]);
  });

  test("names the only deferred data source of the same module", () => {
    const read = (module: string) =>
      `  # ${module}data.acme_network.main will be read during apply\n <= data "acme_network" "main" {\n      + id = (known after apply)\n    }\n\n`;
    const unknown = fragment("acme_app", `~ network = "net-1" -> (known after apply) ${FORCES}`);
    const textOf = (module: string) => review(read(module) + unknown).resources.at(-1)?.fixes[0]?.text;
    expect(textOf("")).toContain("`data.acme_network.main`");
    expect(textOf("module.other.")).not.toContain("acme_network");
  });
});

describe("provider versions", () => {
  test.each([
    ["aws_cognito_user_pool", "name", ["upgrade", "keep"]],
    ["aws_rds_cluster_instance", "identifier", ["change-outside", "keep"]],
    ["aws_sqs_queue", "delay_seconds", ["keep"]],
    ["acme_app", "label", ["keep"]],
    ["aws_instance", "user_data", ["keep"]],
    ["aws_subnet", "cidr_block", ["keep"]],
    ["random_pet", "prefix", ["keep"]],
  ])("%s with a new %s", (type, name, expected) => {
    const all = kinds(fragment(type, `~ ${name} = "10" -> "20" ${FORCES}`));
    expect(all.filter((kind) => !["ignore", "migrate", "protect"].includes(kind))).toEqual(expected);
  });

  test("a probable cause must be able to force replacement", () => {
    const { because } = first(
      fragment(
        "aws_subnet",
        '~ cidr_block = "10.0.0.0/24" -> "10.0.1.0/24"',
        "~ map_public_ip_on_launch = false -> true",
      ),
    );
    expect(because).toMatchObject([{ path: "cidr_block", probable: true }]);
  });
});

test("an ordinary update in plan JSON prints no advice, whatever the size of the plan", () => {
  const updates = (count: number) =>
    toText(
      review(
        planOf(
          Array.from({ length: count }, (_, n) => updated(`acme_app.a${n}`, '{"size": 1}', '{"size": 2}')),
        ),
      ),
    );
  expect([3, 4].map((count) => updates(count).includes("If unintended"))).toEqual([false, false]);
});

test.each([
  ["records", true],
  ["greeting", false],
])("the hint about TXT quoting needs evidence: %s", (key, isSuggested) => {
  const [finding] = compare({ [key]: '"hello" "world"' }, { [key]: "helloworld" }).findings;
  expect(finding?.suggestion?.rule.includes("dns-txt") ?? false).toBe(isSuggested);
});

test("the undo of a removed element names only that element", () => {
  const change = updated("acme_app.main", '{"hosts": ["a", "b", "c"]}', '{"hosts": ["a", "c"]}');
  expect(review(planOf([change])).resources[0]?.fixes[0]?.summary).toMatch(/^Include `"b"` in `hosts`/);
});
