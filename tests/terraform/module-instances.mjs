// @ts-check
// Edits that give a module's instances other addresses. Each service has a database and a password, which must stay together.

/** @typedef {Record<string, string>} Files */

/**
 * @typedef {object} Scenario
 * @property {string} name
 * @property {Files} before
 * @property {Files} after
 * @property {number | null} destroys The objects that are destroyed after the fix. Null if no move may be recommended.
 */

const PROVIDERS = `terraform {
  required_providers {
    random = { source = "registry.terraform.io/hashicorp/random" }
  }
}
`;

/** @type {(name: string, body?: string) => string} */
const password = (name, body = "") => `resource "random_password" "${name}" {\n  length = 20\n  ${body}\n}\n`;

/** @type {(name: string, service: string, body?: string) => string} */
const database = (name, service, body = "") =>
  `resource "terraform_data" "${name}" {\n  triggers_replace = { name = "prod-\${${service}}" }\n  ${body}\n}\n`;

const USES_PASSWORD = "input = { password = random_password.db.result }";

/** The bodies of a service's module. */
const MEMBERS = {
  "an unused password": password("db") + database("database", "var.name"),
  "a used password": password("db") + database("database", "var.name", USES_PASSWORD),
  "a password with keepers":
    password("db", "keepers = { service = var.name }") + database("database", "var.name"),
  "a copy of the password": `${password("db")}${database("database", "var.name")}
    resource "terraform_data" "copy" { triggers_replace = "postgres://app:\${random_password.db.result}@db" }\n`,
};

/** @type {(members: string, calls: string, passwords: string) => Files} */
const filesOf = (members, calls, passwords) => ({
  "providers.tf": PROVIDERS,
  "main.tf": `${calls}\noutput "passwords" {\n  value = ${passwords}\n  sensitive = true\n}\n`,
  "service/main.tf": `variable "name" {}\nvariable "key" { default = "" }\n${members}
    output "password" { value = { (var.name) = random_password.db.result } }\n`,
});

/** @type {(members: string, names: string[], repetition: string, name: string, key: string) => Files} */
const repeated = (members, names, repetition, name, key) =>
  filesOf(
    members,
    `variable "services" { default = ${JSON.stringify(names)} }
    module "service" {\n  source = "./service"\n  ${repetition}\n  name = ${name}\n  key = ${key}\n}`,
    "merge([for each in module.service : each.password]...)",
  );

/** @type {(members: string, names: string[]) => Files} */
const counted = (members, names) =>
  repeated(members, names, "count = length(var.services)", "var.services[count.index]", "count.index");

/** @type {(members: string, names: string[], key: string) => Files} */
const keyed = (members, names, key) =>
  repeated(
    members,
    names,
    `for_each = { for index, name in var.services : ${key} => name }`,
    "each.value",
    "each.key",
  );

/** @type {(members: string, names: string[]) => Files} */
const called = (members, names) =>
  filesOf(
    members,
    names.map((name) => `module "${name}" {\n  source = "./service"\n  name = "${name}"\n}\n`).join(""),
    `merge(${names.map((name) => `module.${name}.password`)})`,
  );

/**
 * The services before their module is extracted, in blocks that `label` names.
 * @type {(names: string[], label: (name: string) => string, isUsed: boolean) => Files}
 */
function inline(names, label, isUsed) {
  const result = (/** @type {string} */ name) => `random_password.${label(name)}.result`;
  const blocks = names.map(
    (name) =>
      password(label(name)) +
      database(name, `"${name}"`, isUsed ? `input = { password = ${result(name)} }` : ""),
  );
  return filesOf(
    MEMBERS["an unused password"],
    blocks.join(""),
    `{ ${names.map((name) => `${name} = ${result(name)}`)} }`,
  );
}

const SERVICES = ["auth", "billing", "catalog", "search"];
const SHORTER = ["auth", "catalog", "search"];
const TWO = ["auth", "billing"];

/** Expressions for the key of a service. */
const [NAME, PREFIXED, NUMBERED] = ["name", 'format("prod-%s", name)', 'format("team-%d", index)'];

/** @type {(kind: string, members: string) => Scenario[]} */
function editsOf(kind, members) {
  const size = members.match(/resource "/g)?.length ?? 0;
  /** @type {(edit: string, before: Files, after: Files, destroys?: number) => Scenario} */
  const scenario = (edit, before, after, destroys = 0) => ({
    name: `${edit}, with ${kind}`,
    before,
    after,
    destroys,
  });
  return [
    scenario("a removal", counted(members, SERVICES), counted(members, SHORTER), size),
    scenario("an insertion", counted(members, SHORTER), counted(members, SERVICES)),
    scenario("a new order", counted(members, SHORTER), counted(members, [...SHORTER].reverse())),
    scenario("changed keys", keyed(members, SHORTER, NAME), keyed(members, SHORTER, PREFIXED)),
    scenario("count to for_each", counted(members, SHORTER), keyed(members, SHORTER, NAME)),
    scenario(
      "a removal among numbered keys",
      keyed(members, SERVICES, NUMBERED),
      keyed(members, SHORTER, NUMBERED),
      size,
    ),
  ];
}

/** @type {(isUsed: boolean) => Scenario[]} */
function extractions(isUsed) {
  const kind = isUsed ? "a used password" : "an unused password";
  const members = MEMBERS[kind];
  /** @type {[edit: string, label: (name: string) => string, after: Files][]} */
  const edits = [
    ["two extracted modules", (name) => name, called(members, TWO)],
    [
      "two extracted modules, of which one keeps a name",
      (name) => (name === "auth" ? "db" : name),
      called(members, TWO),
    ],
    ["an extracted module with keys", (name) => `${name}_password`, keyed(members, TWO, NAME)],
  ];
  return edits.map(([edit, label, after]) => ({
    name: `${edit}, with ${kind}`,
    before: inline(TWO, label, isUsed),
    after,
    destroys: 0,
  }));
}

/** A member that is named after the index would be replaced if its instance moved. */
const PINNED = `${MEMBERS["an unused password"]}${database("logs", "var.key")}`;
/** @type {(edited: string) => string} The service `edited` gets another engine, which replaces its database. */
const withEngine = (edited) => `${password("db")}resource "terraform_data" "database" {
  triggers_replace = { name = var.name, engine = var.name == "${edited}" ? "mysql" : "postgres" }\n}\n`;
/** Only one service has a replica, so it is deleted from one instance and created in another. */
const REPLICATED = `${MEMBERS["a used password"]}${database("replica", 'format("replica-%s", var.name)', 'count = var.name == "catalog" ? 1 : 0')}`;
/** @type {(owner: string) => string} The module of the service `owner` has the shared queue. */
const withQueue = (owner) =>
  MEMBERS["a used password"] +
  database("queue", "each.key", `for_each = toset(var.name == "${owner}" ? ["invoices"] : [])`);
const ROTATED = MEMBERS["a used password"];

/** @type {Scenario[]} */
export const SCENARIOS = [
  ...Object.entries(MEMBERS).flatMap(([kind, members]) => editsOf(kind, members)),
  ...[false, true].flatMap(extractions),
  {
    name: "a removal, with a member that is named after the index",
    before: counted(PINNED, SERVICES),
    after: counted(PINNED, SHORTER),
    destroys: null,
  },
  {
    name: "a removal, and an edit of a service that shifts",
    before: counted(withEngine(""), SERVICES),
    after: counted(withEngine("catalog"), SHORTER),
    destroys: null,
  },
  {
    name: "an insertion, and an edit of a service that shifts",
    before: counted(withEngine(""), SHORTER),
    after: counted(withEngine("catalog"), SERVICES),
    destroys: null,
  },
  {
    name: "a removal, and an edit of a service that stays",
    before: counted(withEngine(""), SERVICES),
    after: counted(withEngine("auth"), SHORTER),
    destroys: 3,
  },
  {
    name: "two removals",
    before: counted(MEMBERS["a used password"], SERVICES),
    after: counted(MEMBERS["a used password"], ["billing", "search"]),
    destroys: 4,
  },
  {
    name: "a removal, with a member that only one service has",
    before: counted(REPLICATED, SERVICES),
    after: counted(REPLICATED, SHORTER),
    destroys: 2,
  },
  {
    name: "an insertion, with a member that only one service has",
    before: counted(REPLICATED, SHORTER),
    after: counted(REPLICATED, SERVICES),
    destroys: 0,
  },
  {
    name: "a member that moves between two services",
    before: keyed(withQueue("auth"), TWO, NAME),
    after: keyed(withQueue("billing"), TWO, NAME),
    destroys: 0,
  },
  {
    name: "a member that moves to a new service",
    before: keyed(withQueue("auth"), ["auth"], NAME),
    after: keyed(withQueue("billing"), TWO, NAME),
    destroys: 0,
  },
  {
    name: "a member that moves out of a removed service",
    before: keyed(withQueue("auth"), TWO, NAME),
    after: keyed(withQueue("billing"), ["billing"], NAME),
    destroys: 2,
  },
  {
    name: "a rotation by key",
    before: keyed(ROTATED, ["billing"], '"2025"'),
    after: keyed(ROTATED, ["billing"], '"2026"'),
    destroys: null,
  },
];
