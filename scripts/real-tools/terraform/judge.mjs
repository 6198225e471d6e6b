// @ts-check
// Follows the recommended moves of a report, and judges them by the plan that the tool makes next.

/** @typedef {import("../../../js/model/report.js").Plan} Plan */
/** @typedef {{ address: string, name: string, index?: string | number, change: { actions: string[], before: State | null, after: State | null } }} Change */
/** @typedef {{ id: string, input: unknown }} State */

/**
 * @typedef {object} Steps
 * @property {string[]} blocks `moved` blocks for the root module.
 * @property {string[][]} commands The arguments of each `state mv`.
 */

/**
 * @typedef {object} Outcome
 * @property {number} avoided The objects that are no longer destroyed.
 * @property {string[]} harm Each new destruction and wrong adoption.
 */

/**
 * Takes the first snippet of each resource's first recommended fix. Later ones are alternatives.
 * @type {(report: Plan) => Steps}
 */
export function stepsOf({ resources }) {
  const fixes = resources.flatMap(({ fixes }) => fixes.find(({ when }) => when === "recommended") ?? []);
  const code = [...new Set(fixes.map(({ snippets }) => snippets[0]?.code))].join("\n");
  return {
    blocks: [...new Set(code.match(/^moved \{[^}]*\}/gm))].sort(),
    commands: [...code.matchAll(/^\w+ state mv '(.+)' '(.+)'$/gm)].map(([, from = "", to = ""]) => [
      "state",
      "mv",
      from,
      to,
    ]),
  };
}

/** @type {(report: Plan) => number} */
export const predictedBy = ({ resources }) => resources.filter(({ avoidedByMoves }) => avoidedByMoves).length;

/**
 * The shape after the conversions to `for_each` that the blocks ask for.
 * @type {(shape: import("./configuration.mjs").Shape, steps: Steps) => import("./configuration.mjs").Shape}
 */
export function converted(shape, { blocks }) {
  /** @param {string} name */
  const has = (name) => blocks.some((block) => block.includes(`terraform_data.${name}["`));
  return {
    ...shape,
    areZonesKeyed: has("subnet"),
    areMembersKeyed: has("member"),
    areQueuesKeyed: shape.areQueuesKeyed || has("queue"),
  };
}

/**
 * Compares two plans, as JSON.
 * @type {(first: string, next: string) => Outcome}
 */
export function outcomeOf(first, next) {
  const [before, after] = [byObject(first), byObject(next)];
  /** @type {(change: Change | undefined) => boolean} */
  const isDestroyed = (change) => change?.change.actions.includes("delete") ?? false;
  const harm = [...before].flatMap(([id, old]) => {
    const now = after.get(id);
    if (now === undefined) return `${old.address} is forgotten`;
    if (isDestroyed(now)) return isDestroyed(old) ? [] : `${old.address} is destroyed, too`;
    return now.address !== old.address && isOtherObject(old, now)
      ? `${now.address} adopts ${old.address}`
      : [];
  });
  const avoided = [...before].filter(([id, old]) => isDestroyed(old) && !isDestroyed(after.get(id))).length;
  return { avoided, harm };
}

/** @type {(plan: string) => Map<string, Change>} */
function byObject(plan) {
  /** @type {Change[]} */
  const changes = JSON.parse(plan).resource_changes;
  return new Map(
    changes.flatMap((each) => (each.change.before === null ? [] : [[each.change.before.id, each]])),
  );
}

const TOKENS = ["write", "read", "admin"];

/**
 * The forcing values identify an object, except in the blocks that are built to look alike.
 * @type {(old: Change, now: Change) => boolean}
 */
const isOtherObject = (old, now) =>
  old.name === "token"
    ? TOKENS[Number(old.index)] !== now.index
    : ["home", "volume", "secret"].includes(old.name);
