// @ts-check
// A provider of docs/providers.md without `update` fails instead of replacing an unedited topic, and the steps in
// its error restore the state. Removing a written-out default then replaces nothing.

import { PROVIDERS } from "../guide-providers.mjs";
import { requirePythonSdk } from "../harness.mjs";
import { NamedTopicService } from "../no-loss/service.mjs";
import { withService } from "../topic-service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {"without update" | "always updates" | "complete"} Variant */

const UP = "pulumi up --yes --skip-preview";

const RULES = /** @type {const} */ ({ name: "immutable", zone: ["immutable", "computed"] });

/** The service rewrites this name, so the second run updates. */
const INPUTS = { label: "orders", name: "One.test", zone: "a" };

/** @param {Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  for (const [name, setUp] of Object.entries(PROVIDERS)) {
    await withService(new NamedTopicService(), async (service) => {
      const project = await setUp(harness, { part: import.meta.url, rules: RULES, url: service.url });
      await playLife(project, service, (title, ...values) => harness.law(`${name}: ${title}`, ...values));
    });
  }
}

/** @type {(project: Project, service: NamedTopicService, law: Harness["law"]) => Promise<void>} */
async function playLife(project, service, law) {
  /** @type {(script: string, variant: Variant, inputs?: object) => Promise<object>} */
  const run = async (script, variant, inputs = INPUTS) => {
    service.writes.length = 0;
    project.write("spec.json", JSON.stringify({ inputs, variant }));
    const { status, stdout, stderr } = await project.run(script);

    const namesUpdate = `${stdout}${stderr}`.includes("lacks an update method");
    const failure = namesUpdate ? "refused" : `${stdout}${stderr}`;
    return {
      result: status === 0 ? "passed" : failure,
      requests: service.writes.map(({ method }) => method),
    };
  };
  const passed = (/** @type {string[]} */ ...requests) => ({ result: "passed", requests });
  const refused = { result: "refused", requests: [] };

  law("the first run creates", await run(`pulumi stack init dev && ${UP}`, "without update"), passed("POST"));
  law("the second run erases the state", await run(UP, "without update"), passed());
  law("the third run is refused", await run(UP, "without update"), refused);
  law("a refresh replaces nothing", await run(`${UP} --refresh`, "without update"), refused);
  law("adding update is not enough", await run(UP, "complete"), refused);

  law("one run with a diff that always changes updates", await run(UP, "always updates"), passed("PUT"));
  law("the rewritten name then only updates", await run(`${UP} --refresh`, "complete"), passed("PUT"));

  const withoutZone = { ...INPUTS, zone: undefined };
  law("removing a computed input replaces nothing", await run(UP, "complete", withoutZone), passed("PUT"));
  law(
    "an edit replaces",
    await run(UP, "complete", { ...withoutZone, name: "two.test." }),
    passed("POST", "DELETE"),
  );
}
