// @ts-check
// The laws of Pulumi's engine: gates agree with what `pulumi up` asks of the provider, and advice works when
// it is followed. Each scenario records a run, and then judges that recording, which `npm test` does too.

import { nameOf } from "./reading.mjs";

/** @typedef {import("./reading.mjs").Reading} Reading */
/** @typedef {import("./stack.mjs").Edits} Edits */

/**
 * @typedef {object} Judge
 * @property {(output: string) => Reading} read
 * @property {(title: string, actual: unknown, expected: unknown) => void} law
 */

/**
 * @template Recording
 * @typedef {object} Scenario
 * @property {(stack: import("./stack.mjs").Stack, judge: Judge) => Promise<Recording>} record
 * @property {(recording: Recording, judge: Judge) => void} check
 */

/** @type {<Recording>(scenario: Scenario<Recording>) => Scenario<Recording>} */
const scenario = (definition) => definition;

const operations = scenario({
  async record(stack, { law }) {
    const previews = await stack.previews(["json", "steps", "events", "diff", "text"]);
    law("the recipes fail", await stack.recipeCodes(), [1]);

    const { calls, log } = await stack.up({ flags: "" });
    law("up keeps a resource whose unknown value is equal", "unknown-but-equal" in calls, false);
    law("up replaces it if its source is deleted first", "cascade" in calls, true);
    law("the recipes pass afterwards", await stack.recipeCodes(), [0]);
    return { previews, calls, log, after: await stack.previews(["events"]) };
  },

  check({ previews, calls, log, after }, { read, law }) {
    const { same: _, ...planned } = JSON.parse(previews.json).changeSummary;
    const replaced = Object.entries(calls).filter(([, made]) => made.length === 2);

    for (const [form, output] of Object.entries(previews)) {
      const report = read(output);
      law(`${form}: the counts are Pulumi's`, report.counts, planned);
      law(`${form}: gates stop what up deletes`, report.escapes(calls), []);
      // Without the steps of a replacement that deletes first, the gates on deletions cannot decide.
      const results = form === "json" || form === "diff" ? ["passed", "undecided"] : ["passed"];
      law(`${form}: gates pass an update`, report.gateResults("updated"), results);
      law(`${form}: no secret prints`, report.printsSecret, false);
      // `--diff` does not show the order.
      if (form === "diff") continue;

      const wrong = replaced.filter(
        ([name, [first]]) => report.resource(name)?.happens?.order !== `${first}-first`,
      );
      law(`${form}: the order is that of up`, wrong, []);
      law(`${form}: a cascade is certain`, report.resource("cascade")?.happens?.certainty, "definite");
    }

    law("the log of up counts each resource once", read(log).counts, planned);
    law("nothing changes afterwards", read(after.events).text.match(/\d+ (?:changed|to) \w+/g), null);
  },
});

const crash = scenario({
  async record(stack, { law }) {
    law("the recipes cannot decide", await stack.recipeCodes(), [2]);
    return stack.previews(["json", "events", "diff", "diffStdout", "text"], { fails: true });
  },

  check({ diffStdout, ...withErrors }, { read, law }) {
    for (const [form, output] of Object.entries(withErrors)) {
      const report = read(output);
      law(`${form}: no gate decides`, report.gateResults(), ["undecided"]);
      law(`${form}: no secret prints`, report.printsSecret, false);
    }
    law("without stderr, a pass states its assumption", read(diffStdout).text.includes("2>&1"), true);
  },
});

const protection = scenario({
  async record(stack, { law }) {
    law("the recipes cannot decide", await stack.recipeCodes(), [2]);
    const refused = await stack.previews(["json", "diff"], { fails: true });
    const ignored = await stack.previews(["json", "events", "diff"], { flags: "--ignore-protect" });

    const { calls } = await stack.up({ flags: "--skip-preview --ignore-protect" });
    law("up replaces the table", calls, { carts: ["create", "delete"] });
    return { refused, ignored, calls };
  },

  check({ refused, ignored, calls }, judge) {
    const { read, law } = judge;
    for (const [form, output] of Object.entries(refused))
      law(`${form}: a refusal is a safeguard`, read(output).resource("carts")?.atStake?.ending, "refused");
    checkGates({ previews: ignored, calls }, judge);
  },
});

const unchecked = scenario({
  async record(stack, { law }) {
    const previews = await stack.previews(["json", "diffStdout"]);
    const { calls } = await stack.up();
    law("up replaces the table", calls, { roles: ["create"], carts: ["create", "delete"] });
    return { previews, calls };
  },
  check: (recording, judge) => checkGates(recording, judge),
});

const leftover = scenario({
  async record(stack, { law }) {
    await stack.failToDelete();
    law("the recipes fail", await stack.recipeCodes(), [1]);

    const previews = await stack.previews(["steps", "text"]);
    const { calls } = await stack.up();
    law("up deletes the old table", calls, { carts: ["delete"] });
    return { previews, calls };
  },

  check(recording, judge) {
    checkGates(recording, judge);
    for (const [form, output] of Object.entries(recording.previews))
      judge.law(`${form}: it is left over`, eventsOf(judge.read(output), "carts"), ["deposed"]);
  },
});

const dropped = scenario({
  async record(stack, { law }) {
    const previews = await stack.previews(["json", "text"], { flags: "--show-replacement-steps" });
    const { calls } = await stack.up();
    law("up deletes the dependent", calls, { carts: ["delete"], orders: ["delete", "create"] });
    return { previews, calls };
  },

  check(recording, judge) {
    checkGates(recording, judge);
    for (const [form, output] of Object.entries(recording.previews))
      judge.law(`${form}: it is removed`, eventsOf(judge.read(output), "carts"), ["removed"]);
  },
});

const renames = scenario({
  async record(stack, { read, law }) {
    const { json } = await stack.previews(["json"]);
    const edits = aliasesIn(read(json));

    const { calls, log } = await stack.up({ edits });
    law("up keeps every object", calls, {});
    law("up keeps every component", log.match(/\d+ deleted/), null);
    return { json, edits };
  },

  check({ json, edits }, { read, law }) {
    law("the aliases are those that worked", aliasesIn(read(json)), edits);
  },
});

const autonamed = scenario({
  async record(stack, { read, law }) {
    const previews = await stack.previews(["json", "diff"]);
    const edits = removalIn(read(previews.json));
    law("the new name replaces the queue", JSON.parse(previews.json).changeSummary.replace, 1);
    law("the undo leaves only the wanted update", (await stack.up({ edits })).calls, { jobs: ["update"] });

    // Its queue has another generated name.
    await stack.deploy("prod");
    law("the undo works in another stack", (await stack.up({ edits })).calls, { jobs: ["update"] });
    return { previews, edits };
  },

  check({ previews, edits }, { read, law }) {
    for (const [form, output] of Object.entries(previews))
      law(`${form}: the undo is the one that worked`, removalIn(read(output)), edits);
  },
});

/**
 * By the name of the program.
 * @type {Record<string, Scenario<any>>}
 */
export const SCENARIOS = { operations, crash, protection, unchecked, leftover, dropped, renames, autonamed };

/** @type {(recording: { previews: Record<string, string>, calls: import("./stack.mjs").Calls }, judge: Judge) => void} */
function checkGates({ previews, calls }, { read, law }) {
  for (const [form, output] of Object.entries(previews))
    law(`${form}: gates stop what up deletes`, read(output).escapes(calls), []);
}

/** @type {(report: Reading, name: string) => unknown} */
const eventsOf = (report, name) => report.resource(name)?.because.map(({ event }) => event);

/**
 * The Python snippet of each move, by the new name of the resource that it is for.
 * @type {(report: Reading) => Edits}
 */
function aliasesIn({ plan }) {
  const moves = plan.resources.flatMap(({ fixes }) => fixes).filter(({ kind }) => kind === "move");
  const aliases = moves.map(({ address, snippets }) => [
    nameOf(address).replace("carts", "baskets").replace("orders", "sales"),
    snippets.find(({ language }) => language === "python")?.code,
  ]);
  return Object.fromEntries(aliases);
}

/**
 * The input that the queue's undo says to remove. Any other advice edits nothing, and so breaks a law.
 * @type {(report: Reading) => Edits}
 */
function removalIn(report) {
  const undo = report
    .resource("jobs")
    ?.fixes.find(({ primary, when }) => primary && when === "if-unintended");
  const [, input] = /\bRemove `(\w+)`\./.exec(undo?.summary ?? "") ?? [];
  return input === undefined ? {} : { jobs: input };
}
