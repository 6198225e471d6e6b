// Changes that weaken security rank first, and no limit or abbreviation hides the value that decides a review.

import { describe, expect, test } from "vitest";
import { review, reviewStacks, toMarkdown, toText } from "whyreplace";
import { inline } from "#package/render/markdown/escape.js";
import { changesOf } from "#package/render/markdown/omissions.js";
import { planView } from "#package/view/report.js";
import { type Planned, planOf, REPLACE } from "../../support/plans.js";

const json = JSON.stringify;
const change = (address: string, before: object | null, after: object | null): Planned => ({
  address,
  actions: [before === null ? "create" : after === null ? "delete" : "update"],
  before: json(before),
  after: json(after),
});
const range = <Item>(length: number, make: (index: number) => Item) =>
  Array.from({ length }, (_, index) => make(index));

const policy = (...Statement: object[]) => ({ policy: json({ Version: "2012-10-17", Statement }) });
const allow = (Action: string | string[], Resource = "*") => ({ Effect: "Allow", Action, Resource });
const deny = (Action: string) => ({ ...allow(Action), Effect: "Deny" });
const reads = (count: number) =>
  range(count, (index) => allow(["s3:GetObject"], `arn:aws:s3:::data-${index}/*`));
const rule = (port: number, source: string) => ({
  cidr_blocks: [source],
  description: "",
  from_port: port,
  ipv6_cidr_blocks: [],
  prefix_list_ids: [],
  protocol: "tcp",
  security_groups: [],
  to_port: port,
});

/** Expects the terminal and the comment's unfolded diffs to show these values, and every broad grant. */
function expectShown(changes: Planned[], values: string[]): void {
  const report = review(planOf(changes));
  const grants = report.resources.flatMap(({ securityChanges }) =>
    securityChanges.flatMap((each) => each.grants),
  );
  const comment = toMarkdown(report).replace(/<details>.*?<\/details>/gs, "");

  for (const text of [toText(report), comment.slice(comment.indexOf("```diff"))]) {
    expect(
      [...values, ...grants].filter((value) => !text.includes(value)),
      text,
    ).toEqual([]);
  }
}

const firstChange = (changes: Planned[]) => planView(review(planOf(changes))).sections.flatMap(changesOf)[0];

describe("securityChanges", () => {
  const weakens = (path: string, ...grants: string[]) => [{ path, mayWeaken: true, grants }];
  const touches = (path: string) => [{ path, mayWeaken: false, grants: [] }];
  const versioning = (status: string) => ({ versioning_configuration: [{ status }] });
  const withMfa = { ...allow("s3:Get"), Condition: { Bool: { "aws:MultiFactorAuthPresent": "true" } } };
  const ports = (from_port: number, to_port: number) => ({ from_port, to_port });
  const INGRESS = "aws_vpc_security_group_ingress_rule";

  test.each<[string, object | null, object | null, object[]]>([
    [
      "aws_db_instance",
      { deletion_protection: true },
      { deletion_protection: false },
      weakens("deletion_protection"),
    ],
    ["aws_db_instance", { deletion_protection: false }, { deletion_protection: true }, []],
    [
      "aws_db_instance",
      { publicly_accessible: false },
      { publicly_accessible: true },
      weakens("publicly_accessible"),
    ],
    [
      "aws_db_instance",
      { publicly_accessible: true },
      { publicly_accessible: false },
      touches("publicly_accessible"),
    ],
    [
      "aws_db_instance",
      { skip_final_snapshot: false },
      { skip_final_snapshot: true },
      weakens("skip_final_snapshot"),
    ],
    [
      "aws_db_instance",
      { backup_retention_period: 7 },
      { backup_retention_period: 0 },
      weakens("backup_retention_period"),
    ],
    ["aws_kms_alias", { name: "alias/orders" }, null, []],
    [
      "aws_sqs_queue",
      { kms_data_key_reuse_period_seconds: 300 },
      { kms_data_key_reuse_period_seconds: 0 },
      [],
    ],
    [
      "aws_sqs_queue",
      { kms_master_key_id: "alias/a" },
      { kms_master_key_id: "" },
      weakens("kms_master_key_id"),
    ],
    ["aws_db_instance", { backup_window: "01:00" }, { backup_window: "02:00" }, []],
    [
      "aws_instance",
      { disable_api_termination: true },
      { disable_api_termination: false },
      weakens("disable_api_termination"),
    ],
    ["aws_db_instance", { skip_final_snapshot: true }, { skip_final_snapshot: false }, []],
    ["aws_cloudwatch_log_group", { skip_destroy: true }, { skip_destroy: false }, weakens("skip_destroy")],
    ["aws_cloudwatch_log_group", { skip_destroy: false }, { skip_destroy: true }, []],
    [
      "github_repository",
      { archive_on_destroy: true },
      { archive_on_destroy: false },
      weakens("archive_on_destroy"),
    ],
    [
      "acme_app",
      { insecure_skip_verify: false },
      { insecure_skip_verify: true },
      weakens("insecure_skip_verify"),
    ],
    ["acme_app", { insecure_skip_verify: true }, { insecure_skip_verify: false }, []],
    ["acme_app", { disable_public_ip: true }, { disable_public_ip: false }, weakens("disable_public_ip")],
    ["acme_app", { disable_public_ip: false }, { disable_public_ip: true }, []],
    [
      "acme_app",
      { protection_disabled: false },
      { protection_disabled: true },
      weakens("protection_disabled"),
    ],
    ["acme_app", { protection_disabled: true }, { protection_disabled: false }, []],
    ["acme_disk", { disable_encryption: false }, { disable_encryption: true }, weakens("disable_encryption")],
    [
      "aws_s3_bucket_versioning",
      versioning("Enabled"),
      versioning("Suspended"),
      weakens("versioning_configuration[0].status"),
    ],
    [
      "aws_s3_bucket_public_access_block",
      { block_public_acls: true },
      { block_public_acls: false },
      weakens("block_public_acls"),
    ],
    ["aws_s3_bucket_public_access_block", { bucket: "a" }, null, weakens("")],
    ["aws_iam_policy", null, policy(allow("iam:*")), weakens("policy", "iam:*")],
    ["aws_iam_policy", null, policy(allow("sqs:ListQueues")), touches("policy")],
    ["aws_iam_policy", policy(allow("s3:*")), policy(allow("s3:*"), ...reads(1)), []],
    ["google_storage_bucket_iam_member", null, { member: "allUsers" }, weakens("member", "allUsers")],
    ["acme_firewall", { source: "10.0.0.0/8" }, { source: "128.0.0.0/1" }, weakens("source", "128.0.0.0/1")],
    ["acme_firewall", { source: "fd00::/8" }, { source: "2000::/3" }, weakens("source", "2000::/3")],
    ["acme_firewall", { source: "10.0.0.0/8" }, { source: "10.0.0.0/16" }, []],
    ["acme_firewall", { source: "hosts/2" }, { source: "hosts/1" }, []],
    ["acme_route", { range: "10.0.0.0/8" }, { range: "0.0.0.0/1" }, []],
    ["acme_app", { script: "open" }, { script: "open\n0.0.0.0/1,now" }, weakens("script", "0.0.0.0/1")],
    ["acme_firewall", { source: "10.0.0.0/8" }, { source: "::/0" }, weakens("source", "::/0")],
    [
      "aws_security_group_rule",
      null,
      { type: "egress", cidr_blocks: ["0.0.0.0/0"] },
      [...touches("type"), ...touches("cidr_blocks")],
    ],
    ["aws_iam_policy", policy(...reads(1)), policy(...reads(1), deny("s3:*")), touches("policy")],
    ["aws_iam_policy", policy(...reads(1), deny("s3:Get")), policy(...reads(1)), weakens("policy")],
    ["aws_iam_policy", policy(withMfa), policy(allow("s3:Get")), weakens("policy")],
    ["aws_iam_policy", policy(allow("s3:Get")), policy(withMfa), touches("policy")],
    ["aws_iam_policy", policy(...reads(1), withMfa), policy(...reads(1)), touches("policy")],
    [
      "aws_iam_policy",
      policy(allow("s3:Get", "arn:aws:s3:::a")),
      policy(allow("s3:Get")),
      weakens("policy", "*"),
    ],
    ["aws_iam_policy", policy(...reads(1)), policy(...reads(1), allow("s3:List")), touches("policy")],
    ["github_repository", { visibility: "private" }, { visibility: "public" }, weakens("visibility")],
    ["aws_lb_listener", { protocol: "HTTPS" }, { protocol: "HTTP" }, weakens("protocol")],
    ["acme_probe", { protocol: "TCP" }, { protocol: "HTTP" }, []],
    ["acme_app", { script: "open 10.0.0.0/8" }, { script: "open 0.0.0.0/0" }, weakens("script", "0.0.0.0/0")],
    ["acme_app", { script: "open 0.0.0.0/0" }, { script: "open 0.0.0.0/0 now" }, []],
    [
      "acme_task",
      { containers: json([{ privileged: false }]) },
      { containers: json([{ privileged: true }]) },
      weakens("containers", "privileged"),
    ],
    [INGRESS, ports(443, 443), ports(443, 65535), weakens("to_port")],
    [INGRESS, ports(443, 65535), ports(443, 443), touches("to_port")],
    [INGRESS, ports(80, 80), ports(443, 443), [...touches("from_port"), ...touches("to_port")]],
    ["aws_vpc_security_group_egress_rule", ports(443, 443), ports(443, 65535), touches("to_port")],
    ["aws_iam_policy", policy(deny("iam:*")), policy(allow("iam:*")), weakens("policy", "iam:*")],
    [
      "aws_lambda_function_url",
      { authorization_type: "AWS_IAM" },
      { authorization_type: "NONE" },
      weakens("authorization_type"),
    ],
    ["aws_guardduty_detector", { enable: true }, { enable: false }, weakens("enable")],
    [
      "azurerm_storage_account",
      { min_tls_version: "TLS1_2" },
      { min_tls_version: "TLS1_0" },
      weakens("min_tls_version"),
    ],
    [
      "azurerm_storage_account",
      { min_tls_version: "TLS1_0" },
      { min_tls_version: "TLS1_2" },
      touches("min_tls_version"),
    ],
    ["aws_cloudwatch_log_group", { retention_in_days: 30 }, { retention_in_days: 0 }, []],
    ["aws_route", null, { destination_cidr_block: "0.0.0.0/0" }, []],
    ["aws_sqs_queue", { tags: { public: false } }, { tags: { public: true, Owner: "*" } }, []],
  ])("%s: %j to %j", (type, before, after, expected) => {
    expect(
      review(planOf([change(`${type}.main`, before, after)])).resources[0]?.securityChanges,
    ).toMatchObject(expected);
  });

  const AZURE_RULE = "azurerm_network_security_rule";
  const azure = (access: string, source_address_prefix = "*") => ({
    access,
    protocol: "*",
    source_address_prefix,
    source_port_range: "*",
  });
  const google = (effect: string, source = "0.0.0.0/0") => ({
    allow: [],
    deny: [],
    [effect]: [{ protocol: "all" }],
    source_ranges: [source],
  });
  const acl = (action: string, cidr_block = "0.0.0.0/0") => ({ ingress: [{ action, cidr_block }] });
  const exceptions = (range: string) => ({ default_action: "Deny", ip_rules: [range] });

  test.each<[string, object | null, object | null, boolean]>([
    [AZURE_RULE, null, azure("Deny"), false],
    [AZURE_RULE, null, azure("Allow"), true],
    [AZURE_RULE, null, azure("Allow", "10.0.0.0/8"), false],
    [AZURE_RULE, azure("Deny"), null, true],
    [AZURE_RULE, azure("Allow"), null, false],
    [AZURE_RULE, azure("Deny"), azure("Allow"), true],
    [AZURE_RULE, azure("Allow"), azure("Deny"), false],
    [AZURE_RULE, azure("Deny"), azure("Deny", "10.0.0.0/8"), true],
    [AZURE_RULE, azure("Deny", "10.0.0.0/8"), azure("Deny"), false],
    ["google_compute_firewall", null, google("deny"), false],
    ["google_compute_firewall", null, google("allow"), true],
    ["google_compute_firewall", google("deny"), null, true],
    ["google_compute_firewall", google("deny"), google("allow"), true],
    ["google_compute_firewall", google("deny", "10.0.0.0/8"), google("deny"), false],
    ["aws_network_acl_rule", null, { rule_action: "deny", cidr_block: "0.0.0.0/0" }, false],
    ["aws_network_acl", null, acl("deny"), false],
    ["aws_network_acl", null, acl("allow"), true],
    ["aws_network_acl", { ingress: [] }, acl("deny"), false],
    ["aws_network_acl", acl("deny"), { ingress: [] }, true],
    ["aws_network_acl", acl("deny", "10.0.0.0/8"), acl("deny"), false],
    ["aws_s3_bucket_policy", policy(deny("s3:*")), null, true],
    ["aws_s3_bucket_policy", policy(allow("s3:*")), null, false],
    ["azurerm_storage_account_network_rules", null, exceptions("0.0.0.0/0"), true],
    ["azurerm_storage_account", { network_rules: [] }, { network_rules: [exceptions("0.0.0.0/0")] }, true],
  ])("a deny rule in %s: %j to %j may weaken: %s", (type, before, after, expected) => {
    const [resource] = review(planOf([change(`${type}.main`, before, after)])).resources;
    expect(resource?.securityChanges.some(({ mayWeaken }) => mayWeaken)).toBe(expected);
  });

  test.each([null, { cidr_ipv4: "10.0.0.0/8" }])(
    "a copy of a secret is ranked, but not named: %j",
    (before) => {
      const secret = {
        ...change("acme_store.main", null, { value: "0.0.0.0/0" }),
        change: { after_sensitive: '{"value": true}' },
      };
      const plan = planOf([change(`${INGRESS}.main`, before, { cidr_ipv4: "0.0.0.0/0" }), secret]);
      expect(review(plan).resources[0]?.securityChanges).toEqual(weakens("cidr_ipv4"));
    },
  );

  test("a sensitive value grants nothing", () => {
    const secret = {
      ...change("aws_iam_policy.main", null, policy(allow("iam:*"))),
      change: { after_sensitive: '{"policy": true}' },
    };
    expect(review(planOf([secret])).resources[0]?.securityChanges).toEqual(touches("policy"));
  });
});

describe("ranking", () => {
  const routine = range(110, (group) =>
    range(2, (index) =>
      change(`acme_app.g${group}[${index}]`, { [`size${group}`]: 1 }, { [`size${group}`]: 2 }),
    ),
  ).flat();

  test("a removed safeguard precedes more groups than a report shows", () => {
    const unprotected = change(
      "aws_db_instance.main",
      { deletion_protection: true },
      { deletion_protection: false },
    );
    expect(firstChange([...routine, unprotected])?.name).toBe("aws_db_instance.main");
    expectShown([...routine, unprotected], ["deletion_protection"]);
    expect(toText(review(planOf([...routine, unprotected]))).split("\n")[2]).toContain(
      "aws_db_instance.main",
    );
  });

  test("a new policy with a wildcard has its own row, before updates", () => {
    const policies = range(210, (index) =>
      change(
        `aws_iam_policy.team[${index}]`,
        null,
        policy(...reads(3), allow(index === 205 ? "iam:*" : `sqs:Get${index}`)),
      ),
    );
    expect(firstChange([...routine, ...policies])).toMatchObject({
      name: "aws_iam_policy.team[205]",
      count: 1,
    });
    expectShown([...routine, ...policies], ["iam:*"]);
    expect(toText(review(planOf([...routine, ...policies]))).split("\n")[2]).toContain("team[205]");
  });

  test("no limit hides one, and a report on several stacks names it first", () => {
    const weakened = range(120, (index) =>
      change(`acme_db.d${index}`, { [`protection${index}`]: true }, { [`protection${index}`]: false }),
    );
    expect(toText(review(planOf(weakened))).match(/true -> false/g)).toHaveLength(120);
    const stacks = [routine, weakened.slice(0, 1)].map((changes, index) => ({
      name: `s${index}`,
      input: planOf(changes),
    }));
    expect(toText(reviewStacks(stacks)).split("\n").slice(0, 3)).toMatchSnapshot();
  });

  test("an outlier late in a long value is among the members shown", () => {
    const edits = range(260, (index) =>
      change(
        `acme_job.main[${index}]`,
        { script: `${"x".repeat(300)} run ${index}` },
        { script: `${"x".repeat(300)} ${index === 250 ? "wipe" : "start"} ${index}` },
      ),
    );
    expect(toText(review(planOf(edits)))).toContain("wipe");
  });

  test.each(["0.0.0.0/0", "128.0.0.0/1"])("the range %s is shown inside a long value", (open) => {
    const words = (prefix: string) => range(80, (index) => `${prefix}${index}`).join(" ");
    const script = `${words("b")} allow ${open} ${words("c")}`;
    expectShown([change("acme_app.main", { script: words("a") }, { script })], [open]);
  });

  test("a security setting is shown beyond the limit on attributes", () => {
    const values = (number: number, isProtected: boolean) => ({
      ...Object.fromEntries(range(40, (index) => [`a${index}`, number])),
      deletion_protection: isProtected,
    });
    const changes = [change("acme_db.main", values(1, true), values(2, false))];
    expect(toText(review(planOf(changes)))).toMatch(/deletion_protection += true -> false/);
    expectShown(changes, ["deletion_protection"]);
  });

  test("the limits on a created resource leave room for its policy", () => {
    const values = {
      ...Object.fromEntries(range(150, (index) => [`a${index}`, 1])),
      a0: "line\n".repeat(250),
    };
    const report = review(
      planOf([
        change("aws_iam_policy.main", null, { ...values, ...policy(...reads(60), allow("sts:AssumeRole")) }),
      ]),
    );
    expect(toText(report).match(/sts:AssumeRole|\d+ more lines hidden|\d+ over the limit/g)).toEqual([
      "50 more lines hidden",
      "sts:AssumeRole",
      "51 over the limit",
    ]);
    expect(toText(report, { verbose: true })).not.toMatch(/hidden|over the limit/);
  });

  test("a very long security setting shows its broad grant, and counts the other members", () => {
    const addresses = range(3000, (index) => (index === 2000 ? "0.0.0.0/0" : `host-${index}`));
    const changes = [change("aws_wafv2_ip_set.main", null, { addresses })];
    expect(toText(review(planOf(changes))).match(/0\.0\.0\.0\/0|\d+ more lines hidden/g)).toEqual([
      "0.0.0.0/0",
      "993 more lines hidden",
      "0.0.0.0/0",
      "992 more lines hidden",
    ]);
    expectShown(changes, ["0.0.0.0/0"]);
  });
});

test.each<[name: string, values: string[], planned: Planned]>([
  [
    "a new rule",
    ["0.0.0.0/0", "5432"],
    change(
      "aws_security_group.db",
      { ingress: [rule(80, "10.0.0.0/8")] },
      { ingress: [rule(80, "10.0.0.0/8"), rule(5432, "0.0.0.0/0")] },
    ),
  ],
  [
    "a rule with a long description",
    ["0.0.0.0/0", "22"],
    change(
      "aws_security_group.db",
      { ingress: [] },
      {
        ingress: [
          {
            ...rule(22, "0.0.0.0/0"),
            description: "Temporary access for the migration of the billing database",
          },
        ],
      },
    ),
  ],
  [
    "a new rule resource",
    ["0.0.0.0/0", "22"],
    change("aws_security_group_rule.ssh", null, {
      type: "ingress",
      security_group_id: "sg-1",
      ...rule(22, "0.0.0.0/0"),
    }),
  ],
  [
    "a changed effect beside another edit",
    ["s3:GetObjectVersion", "iam:PassRole", "Deny", "Allow"],
    change(
      "aws_iam_policy.main",
      policy(allow("s3:GetObject"), deny("iam:PassRole")),
      policy(allow("s3:GetObjectVersion"), allow("iam:PassRole")),
    ),
  ],
  [
    "a negated principal",
    ["NotPrincipal", "arn:aws:iam::1:root"],
    change(
      "aws_s3_bucket_policy.main",
      null,
      policy({ ...allow("s3:Get"), NotPrincipal: { AWS: "arn:aws:iam::1:root" } }),
    ),
  ],
  [
    "a new statement",
    ['"*"', "data-4/*"],
    change("aws_iam_policy.main", policy(...reads(4)), policy(...reads(5), allow("*"))),
  ],
  [
    "a grant in a long list",
    ["kms:*"],
    change(
      "aws_iam_policy.main",
      null,
      policy(allow([...range(30, (index) => `ec2:Describe${index}`), "kms:*"])),
    ),
  ],
  [
    "a rule with other wildcards",
    ["Internet", "3389"],
    change(
      "azurerm_network_security_group.main",
      { security_rule: [] },
      {
        security_rule: [
          {
            access: "Allow",
            destination_address_prefix: "*",
            destination_port_range: "3389",
            priority: 110,
            protocol: "Tcp",
            source_address_prefix: "Internet",
            source_port_range: "*",
          },
        ],
      },
    ),
  ],
  [
    "the last of several open rules",
    ["0.0.0.0/0", "22"],
    change("aws_security_group.web", null, {
      ingress: [80, 443, 80, 443, 22].map((port) => rule(port, "0.0.0.0/0")),
    }),
  ],
  [
    "a range in a long delimited list",
    ["0.0.0.0/0"],
    change(
      "acme_firewall.main",
      { allowed: "" },
      { allowed: range(30, (index) => (index === 15 ? "0.0.0.0/0" : `10.${index}.0.0/16`)).join() },
    ),
  ],
  [
    "a range among other changed lines",
    ["allow: 10.0.0.0/8", "allow: 0.0.0.0/0"],
    change(
      "helm_release.main",
      { values: "replicas: 1\nallow: 10.0.0.0/8\n" },
      { values: "replicas: 2\nallow: 0.0.0.0/0\n" },
    ),
  ],
  [
    "a late change in a long string",
    ["app:1.2", "app:2.0"],
    change(
      "acme_app.main",
      { image: `${"registry/".repeat(10)}app:1.2@${"0".repeat(40)}` },
      { image: `${"registry/".repeat(10)}app:2.0@${"0".repeat(40)}` },
    ),
  ],
  [
    "a replacement that also opens access",
    ["db_name", "publicly_accessible"],
    {
      ...change(
        "aws_db_instance.main",
        { db_name: "a", publicly_accessible: false },
        { db_name: "b", publicly_accessible: true },
      ),
      actions: REPLACE,
      change: { replace_paths: '[["db_name"]]' },
    },
  ],
])("reports show the deciding values of %s", (_, values, planned) => {
  expectShown([planned], values);
});

test("drift that only turns null into an empty value is neither listed nor counted", () => {
  const drift = [change("acme_app.main", { tags: null }, { tags: {} })];
  const report = review(planOf([change("acme_app.other", { size: 1 }, { size: 2 })], { drift }));
  expect([toText(report), toText(report, { verbose: true })].map((text) => /drift/i.test(text))).toEqual([
    false,
    true,
  ]);
});

test.each([
  ["0.0.0.0/0", "198.51.100.0/24", false],
  ["0.0.0.0/0", "2001:db8::/32", true],
  ["203.0.113.0/24", "198.51.100.0/24", true],
])("a list that had %s gains %s: may weaken security is %s", (old, added, expected) => {
  const cluster = (...public_access_cidrs: string[]) => ({ vpc_config: [{ public_access_cidrs }] });
  const { resources } = review(
    planOf([change("aws_eks_cluster.a", cluster(old), cluster("203.0.113.0/24", added))]),
  );
  expect(resources[0]?.securityChanges.some(({ mayWeaken }) => mayWeaken)).toBe(expected);
});

test("a replaced group that loses a rule shows the unknown source of the remaining one", () => {
  const fromGroup = { ...rule(5432, ""), cidr_blocks: [], security_groups: ["sg-1"] };
  const report = review(
    planOf([
      {
        address: "aws_security_group.db",
        actions: REPLACE,
        before: json({ description: "a", ingress: [rule(5432, "203.0.113.1/32"), fromGroup] }),
        after: json({ description: "b", ingress: [{ ...fromGroup, security_groups: undefined }] }),
        change: {
          replace_paths: '[["description"]]',
          after_unknown: '{"ingress": [{"security_groups": true}]}',
        },
      },
    ]),
  );
  const [group] = planView(report).sections.flatMap(changesOf);
  expect(group?.attributes.map(({ path }) => path)).toContainEqual(
    expect.stringMatching(/^ingress\[.*\]\.security_groups$/),
  );
  expect(report.resources[0]?.securityChanges).toMatchObject([{ path: "ingress", mayWeaken: false }]);
});

test("a new grant does not hide a removed safeguard in the summary", () => {
  const plan = planOf([
    change("aws_iam_policy.a", policy(allow("s3:Get")), policy(allow("s3:*"))),
    change("aws_s3_bucket_public_access_block.b", { bucket: "b" }, null),
  ]);
  expect(inline(planView(review(plan)).risk.security)).toMatchInlineSnapshot(
    `"May weaken security: adds \`s3:*\` in \`aws_iam_policy.a\` and removes \`aws_s3_bucket_public_access_block.b\`."`,
  );
});

test("a security setting that is known only after apply may change, and a known one changes", () => {
  const before = policy(allow("s3:GetObject", "arn:aws:s3:::logs/*"));
  const edited = change(
    "aws_iam_policy.edited",
    before,
    policy(allow("s3:GetObject", "arn:aws:s3:::audit/*")),
  );
  const deferred = {
    ...change("aws_iam_policy.deferred", before, {}),
    change: { after_unknown: '{"policy": true}' },
  };

  const lines = toText(review(planOf([deferred, edited]))).split("\n");
  expect(lines.filter((line) => line.startsWith("Security"))).toMatchInlineSnapshot(`
    [
      "Security settings change: policy of aws_iam_policy.edited.",
      "Security settings may change: policy of aws_iam_policy.deferred.",
    ]
  `);
});
