// @ts-check
// Writes the configuration of a scenario. Most use only `terraform_data`: `triggers_replace` forces replacement, and `input` does not.

/**
 * The fields that edits change.
 * @typedef {object} Shape
 * @property {string} prefix `local.prefix`, which names most objects.
 * @property {string} net The call of the network module, which calls the subnet module.
 * @property {string} network The name of the network's resource block.
 * @property {string} [retired] A block that stays declared with `count = 0`.
 * @property {boolean} isCounted Whether the network block has `count = 1`.
 * @property {string[]} zones `local.zones`: one subnet and one route each, by `count`.
 * @property {boolean} [areZonesKeyed] Whether those have `for_each` instead, as a fix may ask.
 * @property {boolean} isNumbered Whether a subnet's range follows its index.
 * @property {boolean} throughLocal Whether the root module passes the network's outputs through locals.
 * @property {string} app The call of the host module.
 * @property {string[]} hosts The zones that have a host, which selects its subnet by zone.
 * @property {boolean} isKeyed Whether the host module has `for_each` instead of `count`.
 * @property {string} image Forces the replacement of hosts and their disks.
 * @property {number} slots Objects that select a subnet by position.
 * @property {string} store The name of a block with a dependent policy.
 * @property {string} [storeModule] The module call that has both.
 * @property {string[]} queues `local.queues`.
 * @property {boolean} areQueuesKeyed
 * @property {string[]} users The keys of objects that only a label tells apart.
 * @property {Record<string, number>} sizes Updated in place.
 * @property {string} job A block whose name is also its forcing value.
 * @property {boolean} areTokensKeyed Whether three identical objects have `for_each` instead of `count`.
 * @property {string[]} [workers] The keys of a module whose objects are named after them.
 * @property {string} [label] The input of a naming module, whose output names two objects.
 * @property {string} [rotation] The key of a password that another object uses. Needs the `random` provider.
 * @property {string | number} [port] A trigger of the store.
 * @property {string} [tainted] An address to taint before planning.
 * @property {string[]} [members] One list for two blocks with `count`, which refer to each other by name.
 * @property {boolean} [areMembersKeyed]
 * @property {string[]} [seats] A list whose indexes are part of `for_each` keys.
 */

/** @type {(head: string, members: Record<string, string | number | undefined>) => string} */
const block = (head, members) =>
  `${head} {\n${Object.entries(members)
    .flatMap(([key, value]) => (value === undefined ? [] : `  ${key} = ${value}\n`))
    .join("")}}\n`;
/** @type {typeof block} */
const object = (name, members) => block(`resource "terraform_data" "${name}"`, members);
/** @type {(...names: string[]) => string} */
const variables = (...names) => names.map((name) => `variable "${name}" {}\n`).join("");
/** @type {(name: string, value: string) => string} */
const output = (name, value) => block(`output "${name}"`, { value });
/** @type {(...parts: string[]) => string} */
const template = (...parts) =>
  `"${parts.map((part) => (part.includes(".") ? `\${${part}}` : part)).join("-")}"`;
const quoted = JSON.stringify;

/**
 * @param {Shape} shape
 * @returns {Record<string, string>} The files by path.
 */
export function configuration(shape) {
  return {
    "main.tf": root(shape),
    "net/main.tf": network(shape),
    "net/subnets/main.tf": subnets(shape),
    "app/main.tf":
      variables("name", "subnet", "label", "image") +
      object("host", {
        triggers_replace: "{ name = var.name, subnet = var.subnet, image = var.image }",
        input: "{ tags = { Name = var.label } }",
      }) +
      object("disk", { triggers_replace: "{ host = terraform_data.host.id }" }),
    "store/main.tf": variables("prefix", "network") + store(shape, "var.prefix", "var.network"),
    ...(shape.workers && workers(shape.workers)),
    ...(shape.label && labeled(shape.label)),
    ...(shape.rotation && rotated(shape.rotation)),
    ...(shape.members && members(shape.members, shape.areMembersKeyed)),
    ...(shape.seats && seats(shape.seats)),
  };
}

/** @param {string[]} keys */
const workers = (keys) => ({
  "workers.tf":
    block("locals", { workers: quoted(keys) }) +
    block('module "worker"', { source: '"./worker"', for_each: "toset(local.workers)", name: "each.key" }),
  "worker/main.tf":
    variables("name") +
    object("role", { triggers_replace: `{ name = ${template("var.name", "role")} }` }) +
    object("task", {
      triggers_replace: `{ name = ${template("var.name", "task")}, role = terraform_data.role.id }`,
    }),
});

/** @param {string} name */
const labeled = (name) => ({
  "labeled.tf":
    block('module "label"', { source: '"./label"', team: '"payments"', name: quoted(name) }) +
    object("topic", { triggers_replace: `{ name = ${template("module.label.id", "topic")} }` }) +
    object("archive", { triggers_replace: `{ name = ${template("module.label.id", "archive")} }` }),
  "label/main.tf":
    variables("team", "name") +
    block("locals", { id: template("var.team", "var.name") }) +
    output("id", "local.id"),
});

/** @param {string} key */
const rotated = (key) => ({
  "providers.tf": `terraform {\n${block("required_providers", { random: '{ source = "registry.terraform.io/hashicorp/random" }' })}}\n`,
  "rotated.tf":
    block('resource "random_password" "secret"', { for_each: `toset([${quoted(key)}])`, length: 20 }) +
    object("client", { input: `random_password.secret[${quoted(key)}].result` }),
});

/** @type {(names: string[], isKeyed?: boolean) => Record<string, string>} */
function members(names, isKeyed) {
  const repeated = isKeyed ? { for_each: "toset(local.members)" } : { count: "length(local.members)" };
  const [key, name] = isKeyed ? ["each.key", "each.key"] : ["count.index", "local.members[count.index]"];
  return {
    "members.tf":
      block("locals", { members: quoted(names) }) +
      object("member", { ...repeated, triggers_replace: `{ name = ${name} }` }) +
      object("grant", {
        ...repeated,
        triggers_replace: `{ member = terraform_data.member[${key}].triggers_replace.name }`,
      }),
  };
}

/** @param {string[]} names */
const seats = (names) => ({
  "seats.tf":
    block("locals", { seats: quoted(names) }) +
    object("seat", {
      for_each: '{ for index, name in local.seats : format("team-%d", index) => name }',
      triggers_replace: "{ user = each.value }",
    }),
});

/** @param {Shape} shape */
function root(shape) {
  const { net, isKeyed, areQueuesKeyed, throughLocal, storeModule } = shape;
  /** @param {string} name */
  const exported = (name) => (throughLocal ? `local.${name}` : `module.${net}.${name}`);
  const host = isKeyed ? "each.key" : "local.hosts[count.index]";
  const queue = areQueuesKeyed ? "each.key" : "local.queues[count.index]";
  /** @type {(isKeyed: boolean, list: string) => Record<string, string>} */
  const repeated = (isKeyed, list) =>
    isKeyed ? { for_each: `toset(${list})` } : { count: `length(${list})` };
  return [
    block("locals", {
      prefix: quoted(shape.prefix),
      zones: quoted(shape.zones),
      hosts: quoted(shape.hosts),
      queues: quoted(shape.queues),
      by_zone: `module.${net}.by_zone`,
      network: `module.${net}.network`,
    }),
    block(`module "${net}"`, { source: '"./net"', prefix: "local.prefix", zones: "local.zones" }),
    block(`module "${shape.app}"`, {
      source: '"./app"',
      ...repeated(isKeyed, "local.hosts"),
      name: template("local.prefix", host),
      subnet: `${exported("by_zone")}[${host}]`,
      label: template("host", isKeyed ? "each.key" : "count.index"),
      image: quoted(shape.image),
    }),
    object("slot", {
      count: shape.slots,
      triggers_replace: `{ name = ${template("slot", "count.index")}, subnet = module.${net}.ids[count.index] }`,
    }),
    storeModule === undefined
      ? store(shape, "local.prefix", exported("network"))
      : block(`module "${storeModule}"`, {
          source: '"./store"',
          prefix: "local.prefix",
          network: exported("network"),
        }),
    object("queue", { ...repeated(areQueuesKeyed, "local.queues"), triggers_replace: `{ name = ${queue} }` }),
    object("home", {
      for_each: `toset(${quoted(shape.users)})`,
      triggers_replace: '{ kind = "encrypted-disk" }',
      input: `{ owner = ${template("user", "each.key")} }`,
    }),
    object("volume", { for_each: quoted(shape.sizes), input: "{ size = each.value }" }),
    object(shape.job, { triggers_replace: `{ task = ${quoted(shape.job)} }` }),
    object("token", {
      ...repeated(shape.areTokensKeyed, '["write", "read", "admin"]'),
      triggers_replace: '{ alphabet = "base32" }',
    }),
  ].join("");
}

/** @type {(shape: Shape, prefix: string, network: string) => string} */
const store = (shape, prefix, network) =>
  object(shape.store, {
    triggers_replace: `{ name = ${template(prefix, "store")}, network = ${network}, port = ${quoted(shape.port ?? 80)} }`,
  }) +
  object("policy", { triggers_replace: `{ store = terraform_data.${shape.store}.id, effect = "deny" }` });

/** @param {Shape} shape */
function network({ network, retired, isCounted }) {
  const triggers_replace = `{ name = ${template("var.prefix", "network")} }`;
  const id = `terraform_data.${network}${isCounted ? "[0]" : ""}.id`;
  return (
    variables("prefix", "zones") +
    object(network, { count: isCounted ? 1 : undefined, triggers_replace }) +
    (retired === undefined ? "" : object(retired, { count: 0, triggers_replace })) +
    block('module "subnets"', { source: '"./subnets"', network: id, zones: "var.zones" }) +
    output("network", id) +
    output("ids", "module.subnets.ids") +
    output("by_zone", "zipmap(var.zones, module.subnets.ids)")
  );
}

/** @param {Shape} shape */
function subnets({ isNumbered, areZonesKeyed }) {
  const repeated = areZonesKeyed ? { for_each: "toset(var.zones)" } : { count: "length(var.zones)" };
  const [key, zone, index] = areZonesKeyed
    ? ["each.key", "each.key", "index(var.zones, each.key)"]
    : ["count.index", "var.zones[count.index]", "count.index"];
  const range = isNumbered ? `, range = ${template("range", index)}` : "";
  return (
    variables("network", "zones") +
    object("subnet", { ...repeated, triggers_replace: `{ zone = ${zone}, network = var.network${range} }` }) +
    object("route", { ...repeated, triggers_replace: `{ subnet = terraform_data.subnet[${key}].id }` }) +
    output(
      "ids",
      areZonesKeyed
        ? "[for zone in var.zones : terraform_data.subnet[zone].id]"
        : "terraform_data.subnet[*].id",
    )
  );
}
