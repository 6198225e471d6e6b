// Configurations of Terraform before and after a change that destroys something. They need no provider: `terraform_data` is built in.
//
// `before` and `after` are the text of `main.tf`, or files by name; `meanwhile` are commands that are run in between, `options` those of
// the plan. `target` is the resource whose step is tried, if it is not the first that is destroyed.
// `manual` is an edit that the fix describes in prose, which must match `advice`. `requires` selects the tools that support the syntax.

const trigger = (value, more = "") =>
  `resource "terraform_data" "server" {\n  triggers_replace = ${value}\n${more}}\n`;

const list = (items, more = "") => `locals {
  items = ${JSON.stringify(items)}
}
resource "terraform_data" "item" {
  count            = length(local.items)
  triggers_replace = local.items[count.index]
}
${more}`;

const named = (name, value = "orders-database") =>
  `resource "terraform_data" "${name}" {\n  input = { name = "${value}", size = "large" }\n}\n`;

const call = (name, more = "") => `module "${name}" {\n  source = "./store"\n${more}}\n`;
const STORE = `${named("bucket", "bucket-of-orders")}${named("policy", "policy-of-orders")}`;

const setting = (value) => `resource "terraform_data" "setting" {\n  input = "${value}"\n}\n`;

/** Terraform reads it from a file, so that only the step has to write it. */
const HOSTILE =
  "$\u007baws:username} %{if x} $$\u007by} %%{z} \"q\" 'a' $(id) `b` \\n \\ \t\u2028\b\f \u{1f600}\n";

const KEYED = {
  "count            = length(local.items)": "for_each = toset(local.items)",
  "local.items[count.index]": "each.key",
  "count.index": "each.key",
};

const TO_FOR_EACH = {
  advice: /`for_each`, keyed by the value of `triggers_replace`/,
  from: /count += .*|local\.items\[count\.index\]|count\.index/g,
  to: (text) => KEYED[text],
};

const sharedModule = (port) => ({
  "main.tf": `${call("net", `  v = ${port}\n`)}${call("app", "  v = module.net.id\n")}${call("other", "  v = 1\n")}`,
  "store/main.tf": `variable "v" {}\n${trigger("var.v")}output "id" {\n  value = terraform_data.server.id\n}\n`,
});

const throughTemplate = (value) => `${trigger(value)}locals {
  host = "db-\${terraform_data.server.id}"
}
resource "terraform_data" "app" {
  triggers_replace = local.host
}
`;

export const SITUATIONS = [
  { name: "a number as text", before: trigger("{ port = 8080 }"), after: trigger('{ port = "8080" }') },
  { name: "true as text", before: trigger("{ on = true }"), after: trigger('{ on = "true" }') },
  { name: "another order", before: trigger('["a", "b"]'), after: trigger('["b", "a"]') },
  {
    name: "a list as a set",
    manual: { advice: /previous type/, from: "toset", to: "" },
    before: trigger('["a", "b"]'),
    after: trigger('toset(["a", "b"])'),
  },
  { name: "another letter case", before: trigger('"Orders"'), after: trigger('"orders"') },
  {
    name: "JSON with another layout",
    before: trigger(String.raw`"{ \"a\": 1, \"b\": [2, 3] }"`),
    after: trigger("jsonencode({ b = [2, 3], a = 1 })"),
    manual: {
      advice: /to its value in state/,
      from: "jsonencode({ b = [2, 3], a = 1 })",
      to: String.raw`"{ \"a\": 1, \"b\": [2, 3] }"`,
    },
  },
  {
    name: "a variable that became a string, whose reference the fix keeps",
    before: `variable "port" {\n  default = 8080\n}\n${trigger('{ port = var.port, zone = "eu-1" }')}`,
    after: `variable "port" {\n  default = "8080"\n}\n${trigger('{ port = var.port, zone = "eu-1" }')}`,
    manual: {
      advice: /Write `triggers_replace.port` as a number, for example with `tonumber/,
      from: "= var.port",
      to: "= tonumber(var.port)",
    },
  },
  { name: "another value", before: trigger('"v1"'), after: trigger('"v2"') },
  {
    name: "a text that looks like code",
    before: {
      "main.tf": trigger('{ "$${a}" = jsondecode(file("text.json")) }'),
      "text.json": JSON.stringify(HOSTILE),
    },
    after: trigger('"plain"'),
  },
  {
    name: "a multiline string, which the advice does not quote",
    before: trigger('{ a = "x\\ny" }'),
    after: trigger('"plain"'),
    manual: { advice: /to its previous value/, from: '"plain"', to: '{ a = "x\\ny" }' },
  },
  {
    name: "a number with many digits",
    before: trigger("123456789012345678901234567890"),
    after: trigger("123456789012345678901234567891"),
  },
  {
    name: "another key",
    before: trigger("{ a = 1 }"),
    after: trigger("{ a = 1, b = 2 }"),
    manual: { advice: /Remove `triggers_replace\["b"\]`/, from: ", b = 2", to: "" },
  },
  {
    name: "a key less",
    before: trigger('{ a = 1, "b c" = 2 }'),
    after: trigger("{ a = 1 }"),
    manual: { advice: /Set `triggers_replace\["b c"\] = 2`/, from: "a = 1", to: 'a = 1, "b c" = 2' },
  },
  { name: "a trigger that is new", before: trigger("null"), after: trigger('"v1"') },
  {
    name: "another value at each run",
    before: trigger("{ at = timestamp() }"),
    after: trigger("{ at = timestamp() }"),
    manual: {
      advice: /add `ignore_changes = \[triggers_replace\]`/,
      from: "timestamp() }",
      to: "timestamp() }\n  lifecycle { ignore_changes = [triggers_replace] }",
    },
  },
  {
    name: "one that takes the id of a replaced one",
    before: `${trigger('"v1"')}resource "terraform_data" "app" {\n  triggers_replace = terraform_data.server.id\n}\n`,
    after: `${trigger('"v2"')}resource "terraform_data" "app" {\n  triggers_replace = terraform_data.server.id\n}\n`,
    target: "terraform_data.app",
  },
  {
    name: "one that takes the id of a new one",
    manual: {
      advice: /Undo the change that creates it, or that refers to it/,
      from: "terraform_data.key.id",
      to: '"static"',
    },
    before: trigger('{ key = "static" }'),
    after: `resource "terraform_data" "key" {}\n${trigger("{ key = terraform_data.key.id }")}`,
  },
  { name: "another name", before: named("orders"), after: named("shop_orders") },
  {
    name: "another name and another value",
    before: `${named("orders")}${named("users", "users-database")}`,
    after: `${named("shop_orders")}${named("customers", "users-database")}`,
  },
  {
    name: "moved into a module",
    before: { "main.tf": named("bucket", "bucket-of-orders") },
    after: { "main.tf": call("files"), "store/main.tf": named("bucket", "bucket-of-orders") },
  },
  {
    name: "moved out of a module",
    before: { "main.tf": call("files"), "store/main.tf": STORE },
    after: { "main.tf": STORE },
  },
  {
    name: "a module with another name",
    before: { "main.tf": call("storage"), "store/main.tf": STORE },
    after: { "main.tf": call("assets"), "store/main.tf": STORE },
  },
  {
    name: "a module that got a count",
    // OpenTofu 1.11 destroys nothing here.
    requires: ({ cli, minor }) => cli === "terraform" || minor < 11,
    before: { "main.tf": call("storage"), "store/main.tf": STORE },
    after: { "main.tf": call("storage", "  count = 1\n"), "store/main.tf": STORE },
  },
  {
    name: "a count that became for_each",
    before: list(["north", "south"]),
    after: `resource "terraform_data" "item" {
  for_each         = toset(["north", "south"])
  triggers_replace = each.value
}
`,
  },
  {
    name: "one that got for_each",
    before: named("orders"),
    after: named("orders").replace("{\n", '{\n  for_each = toset(["eu"])\n'),
  },
  {
    name: "an item taken out of the middle",
    manual: TO_FOR_EACH,
    before: list(["north", "south", "east", "west"]),
    after: list(["north", "east", "west"]),
    target: "terraform_data.item[2]",
  },
  {
    name: "an item put in front",
    manual: TO_FOR_EACH,
    before: list(["north", "south", "east"]),
    after: list(["west", "north", "south", "east"]),
  },
  {
    name: "a list that hangs on one that moved",
    manual: TO_FOR_EACH,
    before: list(
      ["north", "south", "east"],
      'resource "terraform_data" "user" {\n  count            = length(local.items)\n  triggers_replace = terraform_data.item[count.index].id\n}\n',
    ),
    after: list(
      ["south", "east"],
      'resource "terraform_data" "user" {\n  count            = length(local.items)\n  triggers_replace = terraform_data.item[count.index].id\n}\n',
    ),
    target: "terraform_data.user[1]",
  },
  { name: "the last item is gone", before: list(["north", "south"]), after: list(["north"]) },
  {
    name: "a key of for_each is gone",
    before: `resource "terraform_data" "site" {
  for_each = toset(["eu", "a$(id)'b"])
  input    = each.value
}
`,
    after: `resource "terraform_data" "site" {
  for_each = toset(["eu"])
  input    = each.value
}
`,
  },
  {
    name: "tainted",
    before: trigger('"v1"'),
    after: trigger('"v1"'),
    meanwhile: [["taint", "terraform_data.server"]],
  },
  {
    name: "asked for",
    before: trigger('"v1"'),
    after: trigger('"v1"'),
    options: ["-replace=terraform_data.server"],
  },
  { name: "all is to go", before: trigger('"v1"'), after: trigger('"v1"'), options: ["-destroy"] },
  {
    name: "triggered by another one",
    manual: { advice: /^Undo the change that fires the trigger/, from: '"b"', to: '"a"' },
    before: `${setting("a")}${trigger('"v1"', "  lifecycle {\n    replace_triggered_by = [terraform_data.setting]\n  }\n")}`,
    after: `${setting("b")}${trigger('"v1"', "  lifecycle {\n    replace_triggered_by = [terraform_data.setting]\n  }\n")}`,
  },
  {
    name: "triggered by another one, whose change is wanted",
    manual: {
      advice: /narrow the reference/,
      from: "[terraform_data.setting]",
      to: "[terraform_data.setting.id]",
    },
    before: `${setting("a")}${trigger('"v1"', "  lifecycle {\n    replace_triggered_by = [terraform_data.setting]\n  }\n")}`,
    after: `${setting("b")}${trigger('"v1"', "  lifecycle {\n    replace_triggered_by = [terraform_data.setting]\n  }\n")}`,
  },
  { name: "taken out of the code", before: `${setting("a")}${trigger('"v1"')}`, after: setting("a") },
  {
    name: "a module taken out of the code",
    before: { "main.tf": `${setting("a")}${call("storage")}`, "store/main.tf": STORE },
    after: { "main.tf": setting("a") },
  },
  {
    name: "one of several with another value",
    manual: { advice: /to `"b"` for this instance only/, from: '"c"', to: '"b"' },
    before: `resource "terraform_data" "site" {
  for_each         = { eu = "a", us = "b" }
  triggers_replace = each.value
}
`,
    after: `resource "terraform_data" "site" {
  for_each         = { eu = "a", us = "c" }
  triggers_replace = each.value
}
`,
  },
  {
    name: "in a module",
    before: { "main.tf": call("storage"), "store/main.tf": trigger('"v1"') },
    after: { "main.tf": call("storage"), "store/main.tf": trigger('"v2"') },
  },
  {
    name: "created first",
    before: trigger("1", "  lifecycle {\n    create_before_destroy = true\n  }\n"),
    after: trigger('"1"', "  lifecycle {\n    create_before_destroy = true\n  }\n"),
  },
  {
    name: "a shared module",
    before: sharedModule('"80"'),
    after: sharedModule(80),
    target: "module.app.terraform_data.server",
    manual: {
      advice: /as a string.* where the type changed: undo that edit, or add `tostring\(\)` there/,
      from: "v = 80",
      to: "v = tostring(80)",
    },
  },
  {
    name: "a template in a local value",
    before: throughTemplate("1"),
    after: throughTemplate('"1"'),
    target: "terraform_data.app",
  },
  { name: "a key named for", before: trigger('{ "for" = 1 }'), after: trigger('{ "for" = "1" }') },
  {
    name: "a spurious update",
    before: setting("1"),
    after: setting("1").replace('"1"', "1"),
    target: "terraform_data.setting",
  },
  { name: "a new count of zero", before: trigger("1"), after: trigger("1", "  count = 0\n") },
  {
    name: "a module with a count of zero",
    before: { "main.tf": call("storage"), "store/main.tf": STORE },
    after: { "main.tf": call("storage", "  count = 0\n"), "store/main.tf": STORE },
  },
  {
    name: "a disabled resource",
    requires: ({ cli, minor }) => cli === "tofu" && minor >= 11,
    before: trigger("1"),
    after: trigger("1", "  lifecycle {\n    enabled = false\n  }\n"),
    manual: { advice: /`lifecycle.enabled` true/, from: "false", to: "true" },
  },
  {
    name: "tainted and changed",
    before: trigger('"v1"'),
    after: trigger('"v2"'),
    meanwhile: [["taint", "terraform_data.server"]],
    manual: { advice: /`triggers_replace` may still force/, from: "v2", to: "v1" },
  },
  ...["tolist", "toset"].map((convert) => ({
    name: `a value converted with ${convert}`,
    before: trigger(`${convert}(["a", "b"])`),
    after: trigger(`${convert}(["c", "d"])`),
    manual: { advice: /= \["a", "b"\].*Keep any other conversion/, from: '["c", "d"]', to: '["a", "b"]' },
  })),
  ...["tolist", "toset"].map((convert) => ({
    name: `another element inside ${convert}`,
    before: trigger(`${convert}(["a", "b"])`),
    after: trigger(`${convert}(["a", "c"])`),
    manual: { advice: /Restore the previous elements/, from: '"c"', to: '"b"' },
  })),
  {
    name: "another element, and tolist removed",
    before: trigger('tolist(["a", "b"])'),
    after: trigger('["a", "c"]'),
    manual: {
      advice: /previous elements.*a conversion.*undo that too/,
      from: '["a", "c"]',
      to: 'tolist(["a", "b"])',
    },
  },
];
