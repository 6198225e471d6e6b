// @ts-check
// Generates seeded scenarios: a configuration, and one to three edits of which some are no refactoring.

import { randomOf } from "./random.mjs";

/** @typedef {import("./configuration.mjs").Shape} Shape */

/**
 * @typedef {object} Edit
 * @property {string} kind
 * @property {string[]} names What a report must mention to identify the edit.
 * @property {boolean} isRefactoring Whether it changes only addresses.
 */

/** @typedef {{ seed: number, before: Shape, after: Shape, edits: Edit[] }} Scenario */
/** @typedef {import("./random.mjs").Random} Random */

/**
 * A plan has at most one edit of each `part`. `needs` adds blocks to the configuration before the edit.
 * @type {{ kind: string, part: string, isRefactoring?: true, needs?: Partial<Shape>, make(shape: Shape, random: Random): [Partial<Shape>, ...string[]] }[]}
 */
const EDITS = [
  { kind: "rename a module", part: "net", isRefactoring: true, make: renaming("net", "module.") },
  { kind: "rename a repeated module", part: "app", isRefactoring: true, make: renaming("app", "module.") },
  {
    kind: "rename a resource in a module",
    part: "network",
    isRefactoring: true,
    make: renaming("network", "terraform_data."),
  },
  {
    kind: "rename a resource",
    part: "store",
    isRefactoring: true,
    make: renaming("store", "terraform_data."),
  },
  {
    kind: "retire a block with count = 0",
    part: "network",
    isRefactoring: true,
    make: ({ network }, { word }) => [{ network: word(), retired: network }, `terraform_data.${network}`],
  },
  {
    kind: "move resources into a module",
    part: "store",
    isRefactoring: true,
    make(_, { word }) {
      const storeModule = word();
      return [{ storeModule }, `module.${storeModule}`];
    },
  },
  {
    kind: "count to for_each on a module",
    part: "app",
    isRefactoring: true,
    make: ({ app }) => [{ isKeyed: true }, `module.${app}`],
  },
  {
    kind: "count to for_each",
    part: "queues",
    isRefactoring: true,
    make: () => [{ areQueuesKeyed: true }, "terraform_data.queue"],
  },
  {
    kind: "count to for_each on identical objects",
    part: "tokens",
    isRefactoring: true,
    make: () => [{ areTokensKeyed: true }, "terraform_data.token"],
  },
  {
    kind: "insert a zone",
    part: "zones",
    make({ zones }, { word, below }) {
      const [zone, at] = [word(), below(zones.length)];
      return [{ zones: [...zones.slice(0, at), zone, ...zones.slice(at)] }, "local.zones", zone];
    },
  },
  {
    kind: "remove a zone",
    part: "zones",
    make: ({ zones, hosts }) => [
      { zones: zones.filter((zone) => zone !== zones.find((each) => !hosts.includes(each))) },
      "local.zones",
    ],
  },
  {
    kind: "reverse the zones",
    part: "zones",
    make: ({ zones }) => [{ zones: [...zones].reverse() }, "local.zones"],
  },
  {
    kind: "remove a queue",
    part: "queues",
    make: ({ queues }) => [{ queues: queues.slice(1) }, "local.queues", ...queues.slice(0, 1)],
  },
  { kind: "change a shared local", part: "prefix", make: renaming("prefix", "") },
  { kind: "change a module input", part: "image", make: renaming("image", "") },
  {
    kind: "one job ends and another starts",
    part: "job",
    make: (shape, random) => [{ job: random.word() }, `terraform_data.${shape.job}`],
  },
  {
    kind: "one user leaves and another joins",
    part: "users",
    make: ({ users }, { word }) => [{ users: [...users.slice(1), word()] }, "terraform_data.home"],
  },
  {
    kind: "grow two volumes",
    part: "sizes",
    make: ({ sizes }) => [
      { sizes: Object.fromEntries(Object.entries(sizes).map(([key, size]) => [key, size * 2])) },
      "terraform_data.volume",
    ],
  },
  {
    kind: "change a key that names objects",
    part: "workers",
    needs: { workers: ["mailer", "scanner"] },
    make(_, { word }) {
      const key = word();
      return [{ workers: ["mailer", key] }, "local.workers", "scanner", key];
    },
  },
  {
    kind: "remove a module instance",
    part: "workers",
    needs: { workers: ["mailer", "scanner"] },
    make: () => [{ workers: ["mailer"] }, 'module.worker["scanner"]'],
  },
  {
    kind: "change the input of a naming module",
    part: "label",
    needs: { label: "ledger" },
    make: (_, { word }) => [{ label: word() }, "module.label name", "ledger"],
  },
  {
    kind: "rename a tainted resource",
    part: "store",
    make: ({ store }, { word }) => [
      { store: word(), tainted: `terraform_data.${store}` },
      `terraform_data.${store}`,
    ],
  },
  {
    kind: "rename a resource and quote its trigger",
    part: "store",
    make: ({ store }, { word }) => [{ store: word(), port: "80" }, `terraform_data.${store}`],
  },
  {
    kind: "rotate a password",
    part: "rotation",
    needs: { rotation: "2025" },
    make: () => [{ rotation: "2026" }, "random_password.secret"],
  },
  {
    kind: "shorten a list that drives two blocks",
    part: "members",
    needs: { members: ["reader", "writer", "auditor", "operator"] },
    make: () => [{ members: ["reader", "auditor", "operator"] }, "local.members"],
  },
  {
    kind: "shift the indexes inside keys",
    part: "seats",
    needs: { seats: ["billing", "support", "research", "finance"] },
    make: () => [{ seats: ["support", "research", "finance"] }, "local.seats"],
  },
];

/**
 * @param {"net" | "app" | "network" | "store" | "prefix" | "image"} field
 * @param {string} start How a report writes the value.
 * @returns {(shape: Shape, random: Random) => [Partial<Shape>, ...string[]]}
 */
function renaming(field, start) {
  return (shape, { word }) => {
    const name = word();
    return [{ [field]: name }, start + shape[field], start + name];
  };
}

/** @type {(random: Random) => Shape} */
function shapeOf({ word, below }) {
  const zones = Array.from({ length: 3 + below(2) }, word);
  const [size, firstHost] = [50 * (1 + below(4)), below(2)];
  return {
    prefix: word(),
    net: word(),
    network: word(),
    isCounted: below(2) === 0,
    zones,
    isNumbered: below(4) === 0,
    throughLocal: below(2) === 0,
    app: word(),
    hosts: zones.slice(firstHost, firstHost + 2),
    isKeyed: false,
    image: word(),
    slots: below(3),
    store: word(),
    queues: [word(), word(), word()],
    areQueuesKeyed: false,
    users: Array.from({ length: 1 + below(2) }, word),
    sizes: { logs: size, tables: size * 2 },
    job: word(),
    areTokensKeyed: false,
  };
}

/** Consecutive seeds share a configuration, so that it is applied only once. */
const SEEDS_PER_SHAPE = 10;

/** @type {(seed: number) => Scenario} */
export function scenarioOf(seed) {
  const random = randomOf(Math.floor(seed / SEEDS_PER_SHAPE) + 1);
  let before = shapeOf(random);
  const { below } = randomOf(-seed);
  const drawn = [seed % EDITS.length, ...Array.from({ length: below(3) }, () => below(EDITS.length))];
  const chosen = drawn.flatMap((number) => EDITS[number] ?? []);
  let after = before;
  const edits = chosen
    .filter((edit, number) => chosen.findIndex(({ part }) => part === edit.part) === number)
    .map(({ kind, make, needs, isRefactoring = false }) => {
      before = { ...before, ...needs };
      const [changed, ...names] = make(before, { below, word: random.word });
      after = { ...after, ...changed };
      return { kind, names, isRefactoring };
    });
  return { seed, before, after, edits };
}

/**
 * The commands to run before a plan.
 * @type {(shape: Shape) => string[][]}
 */
export const preparationOf = ({ tainted }) => (tainted === undefined ? [] : [["taint", tainted]]);
