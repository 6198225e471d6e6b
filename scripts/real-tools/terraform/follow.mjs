// @ts-check
// Follows advice by its words alone, as a user would. Only advice to restore a place may look at the previous configuration.

/** @typedef {import("../../../tests/terraform/edits.mjs").Places} Places */

/**
 * @typedef {object} Step
 * @property {import("../../../js/model/fix.js").Fix} fix
 * @property {string[]} pending The addresses that its cause lists as pending.
 */

/** @typedef {(groups: Record<string, string>, context: { now: Places, before: Places, address: string }) => Places} Edit */

const PLACE = "(?:the `(?<input>\\w+)` input of )?`(?<block>[\\w.]+)`";

/** @type {(groups: Record<string, string>) => string} */
const placeOf = ({ block = "", input }) => (input === undefined ? block : `${block} ${input}`);

/**
 * The places that the user's own diff shows.
 * @type {(context: { now: Places, before: Places }) => string[]}
 */
const editedPlaces = ({ now, before }) => Object.keys(now).filter((place) => now[place] !== before[place]);

/** @type {Edit} */
const undo = (_, context) =>
  Object.fromEntries(editedPlaces(context).map((place) => [place, context.before[place] ?? null]));

/** @type {[sentence: string, edit: Edit][]} */
const EDITS = [
  [
    `If the type of ${PLACE} has changed, restore it`,
    (groups, context) =>
      editedPlaces(context).includes(placeOf(groups))
        ? { [placeOf(groups)]: context.before[placeOf(groups)] ?? null }
        : undo({}, context),
  ],
  [
    "where the type changed: undo that edit, or add `(?<convert>\\w+)\\(\\)` there",
    ({ convert }, context) =>
      Object.fromEntries(editedPlaces(context).map((place) => [place, `${convert}(${context.now[place]})`])),
  ],
  [
    "Write `(?<name>\\w+)` as a \\w+, for example with `(?<convert>\\w+)\\(\\)`",
    ({ name, convert }, { now, address }) => ({
      [`${address} ${name}`]: `${convert}(${now[`${address} ${name}`]})`,
    }),
  ],
  [
    `If you changed ${PLACE}, set it back to \`(?<value>.+?)\``,
    ({ value, ...groups }, context) =>
      editedPlaces(context).includes(placeOf(groups))
        ? { [placeOf(groups)]: value ?? null }
        : undo({}, context),
  ],
  ["Otherwise undo the edit in the module|If an edit \\w+ \\w+, undo that edit", undo],
  [
    `Set ${PLACE} back to \`(?<value>.+?)\``,
    ({ value, ...groups }) => ({ [placeOf(groups)]: value ?? null }),
  ],
  [
    `Change \`"(?<to>.+?)"\` back to \`"(?<from>.+?)"\` in ${PLACE}`,
    ({ from = "", to = "", ...groups }, { now }) => ({
      [placeOf(groups)]: now[placeOf(groups)]?.replaceAll(to, from) ?? null,
    }),
  ],
  [
    `(?:Undo the change to|Restore the previous order of|Restore what was removed from) ${PLACE}`,
    (groups, { before }) => ({ [placeOf(groups)]: before[placeOf(groups)] ?? null }),
  ],
  [
    `Keep the previous order of ${PLACE}, and add new elements at the end`,
    (groups, { before, now }) => {
      const elements = [before, now].flatMap((places) => JSON.parse(places[placeOf(groups)] ?? "[]"));
      return { [placeOf(groups)]: JSON.stringify([...new Set(elements)]) };
    },
  ],
  [`Remove \`depends_on\` from ${PLACE}`, ({ block }) => ({ [`${block} depends_on`]: null })],
  [
    "[Ss]et `(?<name>\\w+) = (?<value>.+?)`",
    ({ name, value }, { address }) => ({ [`${address} ${name}`]: value ?? null }),
  ],
  ["Remove `(?<name>\\w+)`", ({ name }, { address }) => ({ [`${address} ${name}`]: null })],
  [
    '(?:[Ss]et|and) `(?<name>\\w+)\\["(?<key>\\w+)"\\] = (?<value>.+?)`',
    ({ name, key, value }, { now, address }) => {
      const place = `${address} ${name}`;
      return { [place]: `merge(${now[place]}, { ${key} = ${value} })` };
    },
  ],
  [
    "(?:[Ss]et|and) `(?<name>\\w+)\\.(?<key>\\w+) = (?<value>.+?)`",
    ({ name, key, value }, { now, address }) => {
      const place = `${address} ${name}`;
      return { [place]: `jsonencode(merge(jsondecode(${now[place]}), { ${key} = ${value} }))` };
    },
  ],
  [
    "from = (?<from>\\S+)\\s+to += (?<to>\\S+)",
    ({ from, to }) => ({ "moved from": from ?? null, "moved to": to ?? null }),
  ],
];

/**
 * Returns the edited configuration, and the commands to run before the next plan.
 * @type {(steps: Step[], before: Places, after: Places) => { places: Places, commands: string[][] }}
 */
export function follow(steps, before, after) {
  const places = { ...after };
  const commands = [];
  for (const { fix, pending } of steps) {
    if (fix.summary?.startsWith("Apply the pending changes first")) {
      commands.push(["apply", "-auto-approve", ...pending.map((address) => `-target=${address}`)]);
      continue;
    }
    const stateMoves = [...(fix.snippets[0]?.code ?? "").matchAll(/ state mv '(.+?)' '(.+?)'/g)];
    if (stateMoves.length > 0) {
      commands.push(...stateMoves.map(([, from = "", to = ""]) => ["state", "mv", from, to]));
      continue;
    }
    const text = `${fix.reviewText ?? fix.text}\n${fix.snippets[0]?.code ?? ""}`;
    const [sentence, edit] = EDITS.find(([sentence]) => RegExp(sentence).test(text)) ?? [];
    if (sentence === undefined || edit === undefined) throw new Error(`cannot follow: ${fix.text}`);
    for (const { groups = {} } of text.matchAll(RegExp(sentence, "g")))
      Object.assign(places, edit(groups, { now: places, before, address: fix.address }));
  }
  return { places, commands };
}
