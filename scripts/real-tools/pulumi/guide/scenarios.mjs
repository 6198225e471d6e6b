// @ts-check
// The resources that the manual's providers manage. The programs expand strings such as `secret:x`.

/**
 * @typedef {object} Scenario
 * @property {object} inputs
 * @property {object} [options] Resource options.
 * @property {object} [edit] The inputs that the user then changes.
 * @property {string} [afterEdit] Pulumi's step, unless nothing changes.
 * @property {object} [drift] The values that later change in the service.
 * @property {string} [afterRefresh] Pulumi's step, unless nothing changes.
 */

/** @typedef {Record<string, Scenario>} Scenarios */

export const RULES = /** @type {const} */ ({
  "*": {
    name: "immutable",
    size: "integer",
    partitions: ["integer", "increase-only"],
    region: ["computed", "immutable"],
    replicas: "ignore",
    __provider: "mutable",
  },
});

/** @type {Scenarios} */
export const COMMON = {
  unchanged: { inputs: { size: 6, tags: "b,a", note: "", password: "secret:hidden-1" } },
  respelled: { inputs: { size: 6 }, edit: { size: "6" } },
  edited: { inputs: { size: 6 }, edit: { size: 7 }, afterEdit: "update" },
  added: { inputs: {}, edit: { note: "x" }, afterEdit: "update" },
  removed: { inputs: { note: "x" }, edit: { note: undefined }, afterEdit: "update" },
  renamed: { inputs: {}, edit: { name: "other" }, afterEdit: "replace" },
  dependent: { inputs: { source: "resource:renamed" }, afterEdit: "update" },
  increased: { inputs: { partitions: 3 }, edit: { partitions: 12 }, afterEdit: "update" },
  decreased: { inputs: { partitions: 12 }, edit: { partitions: 3 }, afterEdit: "replace" },
  rotated: {
    inputs: { password: "secret:hidden-1" },
    edit: { password: "secret:hidden-2" },
    afterEdit: "update",
  },
  drifted: { inputs: { size: 1 }, drift: { size: 9 }, afterRefresh: "update" },
  extended: { inputs: {}, drift: { tier: "basic" } },
  vanished: { inputs: {}, afterRefresh: "create" },

  // The manual warns about these two options.
  replaceOnChanges: {
    inputs: { size: 6 },
    options: { replaceOnChanges: ["size"] },
    edit: { size: 7 },
    afterEdit: "update",
  },
  ignoreChanges: {
    inputs: { partitions: 3 },
    options: { ignoreChanges: ["partitions"] },
    edit: { partitions: 1 },
    drift: { partitions: 12 },
    afterRefresh: "update",
  },
};

/** @type {Scenarios} The sample that uses the package has no rules for these keys. */
export const GENERATED = {
  ignored: { inputs: { replicas: 3 }, edit: { replicas: 4 }, drift: { replicas: 12 } },
  computed: { inputs: { region: "eu" }, edit: { region: undefined }, afterEdit: "update" },
};

/** @type {Scenarios} Python's host cannot compare assets. */
export const ASSETS = {
  editedAsset: { inputs: { body: "asset:a" }, edit: { body: "asset:b" }, afterEdit: "update" },
  editedArchive: { inputs: { body: "archive:a" }, edit: { body: "archive:b" }, afterEdit: "update" },
};
