// @ts-check
// The providers of docs/providers.md replace a topic only for an edit, and `_earlierValues` leaks no secret.

import { PROVIDERS } from "../guide-providers.mjs";
import { requirePythonSdk } from "../harness.mjs";
import { TYPE_CHECK } from "../node-project.mjs";
import { withService } from "../topic-service.mjs";
import { RewritingService } from "./service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/**
 * @typedef {object} Scenario
 * @property {object} inputs A string that starts with `hidden-` is a secret.
 * @property {object} [drift] The values that change in the service after the creation.
 * @property {string[]} unedited The requests of the next `up --refresh`.
 * @property {object} [edit]
 * @property {string[]} edited The requests of an `up` with that edit.
 */

const UP = "pulumi up --yes --skip-preview --diff";

const RULES = /** @type {const} */ ({
  name: ["immutable", "unique"],
  zone: "immutable",
  key: "immutable",
  auth: "immutable",
  partitions: ["integer", "increase-only"],
});

const [UPDATE, CREATE_FIRST, DELETE_FIRST] = [["PUT"], ["POST", "DELETE"], ["DELETE", "POST"]];

/** @type {Record<string, Scenario>} By the label of the topic. */
const SCENARIOS = {
  rewritten: { inputs: { name: "One.test" }, unedited: UPDATE, edit: { zone: "b" }, edited: DELETE_FIRST },
  adopted: { inputs: { name: "Two.test" }, unedited: UPDATE, edit: { name: "two.test." }, edited: [] },
  grown: {
    inputs: { partitions: 3 },
    drift: { partitions: 12 },
    unedited: UPDATE,
    edit: { partitions: 2 },
    edited: CREATE_FIRST,
  },
  masked: { inputs: { key: "hidden-1" }, unedited: UPDATE, edit: { key: "hidden-2" }, edited: CREATE_FIRST },
  driftedSecret: {
    inputs: { auth: { user: "ada", pin: "hidden-3" } },
    drift: { auth: { user: "ada", pin: "hidden-4" } },
    unedited: UPDATE,
    edited: [],
  },
  lowercased: { inputs: { headers: { Authorization: "hidden-5" } }, unedited: [], edited: [] },
  unread: { inputs: { isFlaky: true }, unedited: [], edited: [] },
};

/** @param {Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  for (const [name, setUp] of Object.entries(PROVIDERS)) {
    await withService(new RewritingService(), async (service) => {
      const project = await setUp(harness, { part: import.meta.url, rules: RULES, url: service.url });
      await playLife(project, service, (title, ...values) => harness.law(`${name}: ${title}`, ...values));
    });
  }
}

/** @type {(project: Project, service: RewritingService, law: Harness["law"]) => Promise<void>} */
async function playLife(project, service, law) {
  /** @type {(stage: string, script: string) => Promise<void>} */
  const run = async (stage, script) => {
    service.writes.length = 0;
    const printed = await project.output(
      `${script} && pulumi stack export`,
      stage === "created" ? TYPE_CHECK : {},
    );
    law(`${stage}: no secret is in clear text`, printed.includes("hidden-"), false);
    law(`${stage}: the state has earlier values`, printed.includes("_earlierValues"), true);
  };
  /** @type {(stage: "unedited" | "edited") => void} */
  const checkRequests = (stage) => {
    for (const [label, scenario] of Object.entries(SCENARIOS)) {
      const methods = service.writes.filter((each) => each.label === label).map(({ method }) => method);
      law(`${stage}: the requests for ${label}`, methods, scenario[stage]);
    }
  };

  writeSpec(project, { isEdited: false });
  await run("created", `pulumi stack init dev && ${UP}`);

  for (const topic of service.topics.values()) Object.assign(topic, SCENARIOS[topic.label]?.drift);
  await run("refreshed", "pulumi refresh --yes --skip-preview --diff");
  await run("unedited", `${UP} --refresh`);
  checkRequests("unedited");

  writeSpec(project, { isEdited: true });
  await run("edited", UP);
  checkRequests("edited");

  const labels = [...service.topics.values()].map(({ label }) => label);
  law("each topic exists once", labels.sort(), Object.keys(SCENARIOS).sort());
}

/** @type {(project: Project, program: { isEdited: boolean }) => void} */
function writeSpec(project, { isEdited }) {
  const topics = Object.entries(SCENARIOS).map(([label, { inputs, edit }]) => ({
    label,
    zone: "a",
    ...inputs,
    ...(isEdited && edit),
  }));
  project.write("spec.json", JSON.stringify(topics));
}
