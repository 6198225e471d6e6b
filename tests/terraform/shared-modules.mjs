// @ts-check
// Edits in and around modules, in which a fix at the wrong place replaces a resource that the plan left alone.

/** @typedef {import("./edits.mjs").Places} Places */
/** @typedef {import("./edits.mjs").Scenario} Scenario */

const LISTENER = "web/terraform_data.listener triggers_replace";
const OTHER = "web/terraform_data.other triggers_replace";
const WEB = { "module.web source": '"./web"', "web/var.port": "null", "web/var.name": '"web"' };

const WHERE_TYPE_CHANGED = /where the type changed/;
const NAMED_PLACE = /inputs? of|only for|this instance|this one's/;

/** The unchanged resources that get the `port` input without a direct reference. */
const INDIRECT_USES = {
  "a local value": { "web/local.port": "var.port", [OTHER]: "local.port" },
  "an output": {
    "web/output.port value": "var.port",
    "terraform_data.other triggers_replace": "module.web.port",
  },
  "an object": { [OTHER]: '{ port = var.port, zone = "a" }' },
};

/** Two calls of one module, whose ports have different types. */
const TWO_CALLS = {
  "module.dev source": '"./web"',
  "module.dev port": '"83"',
  "module.prod source": '"./web"',
  "module.prod port": "84",
  "web/var.port": "null",
  [LISTENER]: "{ port = var.port }",
};

/** @type {Scenario[]} */
const MISMATCHES = [
  ...Object.entries(INDIRECT_USES).map(([use, places]) => ({
    name: `a dropped conversion of an input that is also used through ${use}`,
    before: { ...WEB, "module.web port": '"83"', [LISTENER]: "tonumber(var.port)", ...places },
    edit: { [LISTENER]: "var.port" },
  })),
  ...Object.entries({ "whose text has the value": "name", "that has the key's name": "port" }).map(
    ([likeness, input]) => ({
      name: `a retyped input beside one ${likeness}`,
      before: {
        ...WEB,
        "local.listen": '"83"',
        "local.label": '"web-83"',
        "web/var.listen": "null",
        "module.web listen": "local.listen",
        [`module.web ${input}`]: input === "name" ? '"web-83"' : "local.label",
        [LISTENER]: `{ port = var.listen, label = var.${input} }`,
        [OTHER]: "tostring(var.listen)",
      },
      edit: { "local.listen": "83" },
    }),
  ),
  { name: "a retyped input of one call", before: TWO_CALLS, edit: { "module.dev port": "83" } },
];

/** @type {(name: string, before: string, after: string) => Scenario} */
const editedExpression = (name, before, after) => ({
  name,
  before: {
    ...WEB,
    "web/var.env": "null",
    "module.web name": '"shop"',
    "module.web env": '"Prod"',
    [LISTENER]: before,
    [OTHER]: 'format("key-%s", var.env)',
  },
  edit: { [LISTENER]: after },
  advice: /If you changed the `env` input|if you changed that/,
});

/** @type {Scenario[]} */
export const SHARED_MODULES = [
  ...MISMATCHES.flatMap((each) => [each, { ...each, name: `${each.name}, as text`, isText: true }]).map(
    (each) => ({ ...each, advice: WHERE_TYPE_CHANGED, never: NAMED_PLACE }),
  ),
  editedExpression("a module that switches to another input", "var.name", "var.env"),
  editedExpression("a module's literal that becomes a reference", '"shop"', "var.env"),
  editedExpression("a module that drops a function", "lower(var.env)", "var.env"),
  {
    name: "a module's default, as text",
    before: { ...TWO_CALLS, "module.dev port": null, "web/var.port": "16" },
    edit: { "web/var.port": "32" },
    isText: true,
    advice: /Restore `triggers_replace` to `{ port = 16 }`\. If an edit changed it/,
  },
];
