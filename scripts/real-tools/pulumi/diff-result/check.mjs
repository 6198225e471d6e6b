// @ts-check
// Pulumi takes the right step for each edit if a provider returns the result of `whyreplace/diff` as it is.

import { TYPE_CHECK, typeScriptProject } from "../node-project.mjs";
import { previewChanges } from "../previews.mjs";
import { withTopicService } from "../topic-service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {import("../topic-service.mjs").TopicService} TopicService */
/** @typedef {{ harness: Harness, project: Project, service: TopicService }} Stack */

const UP = "pulumi up --yes --skip-preview";
const INPUTS = { name: "orders", partitions: 3, password: "secret:hidden-1" };

/** The step in the preview, and the requests that `pulumi up` then sends. */
const SAME = { step: "same", calls: [] };
const UPDATE = { step: "update", calls: ["PUT"] };
const CREATE_FIRST = { step: "replace", calls: ["POST", "DELETE"] };
const DELETE_FIRST = { step: "replace", calls: ["DELETE", "POST"] };

/** @type {Record<string, { inputs?: object, edit?: object, expected: typeof UPDATE }>} */
const SCENARIOS = {
  unchanged: { expected: SAME },
  respelled: { edit: { partitions: "3" }, expected: SAME },
  increased: { edit: { partitions: 12 }, expected: UPDATE },
  decreased: { edit: { partitions: 2 }, expected: CREATE_FIRST },
  renamed: { edit: { name: "refunds" }, expected: DELETE_FIRST },
  rotated: { edit: { password: "secret:hidden-2" }, expected: UPDATE },

  // The ID of a replaced topic is unknown in the preview.
  unknownMutable: { inputs: { source: "id:decreased" }, expected: UPDATE },
  unknownImmutable: { inputs: { parent: "id:decreased" }, expected: CREATE_FIRST },
};

/** @param {Harness} harness */
export async function check(harness) {
  await withTopicService(async (service) => {
    const project = typeScriptProject(harness, { TOPICS_URL: service.url });
    project.copy(new URL("index.ts", import.meta.url), "index.ts");
    writeSpec(project, {});
    await project.output(`pulumi stack init dev && ${UP}`, TYPE_CHECK);

    const stack = { harness, project, service };
    await changeProviderCode(stack);
    await misspellRule(stack);
    await applyEdits(stack);
  });
}

/** @type {(project: Project, program: { isEdited?: boolean, version?: string, moreRules?: object }) => void} */
function writeSpec(project, { isEdited = false, version = "1", moreRules = {} }) {
  const topics = Object.entries(SCENARIOS).map(([label, { inputs, edit }]) => [
    label,
    { ...INPUTS, ...inputs, ...(isEdited && edit) },
  ]);
  project.write("spec.json", JSON.stringify({ version, moreRules, topics: Object.fromEntries(topics) }));
}

/** @param {Stack} stack */
async function changeProviderCode({ harness, project }) {
  writeSpec(project, { version: "2" });
  harness.law("new provider code changes nothing", await previewChanges(project), {});

  writeSpec(project, { version: "2", moreRules: { __provider: "mutable" } });
  const updates = Object.fromEntries(Object.keys(SCENARIOS).map((label) => [label, "update"]));
  harness.law("a mutable __provider updates every topic", await previewChanges(project), updates);
}

/** @param {Stack} stack */
async function misspellRule({ harness, project, service }) {
  const earlier = service.calls.length;
  writeSpec(project, { isEdited: true, moreRules: { partitions: "interger" } });
  const { status, stdout } = await project.run(UP);

  harness.law(
    "a misspelled rule stops the update before any request",
    { hasFailed: status !== 0, namesRule: stdout.includes("interger"), calls: service.calls.slice(earlier) },
    { hasFailed: true, namesRule: true, calls: [] },
  );
}

/** @param {Stack} stack */
async function applyEdits({ harness, project, service }) {
  const earlier = service.calls.length;
  writeSpec(project, { isEdited: true });
  const steps = await previewChanges(project);
  const printed = await project.output(`${UP} --diff && pulumi stack export`);

  const requests = service.calls.slice(earlier);
  for (const [label, { expected }] of Object.entries(SCENARIOS)) {
    const calls = requests.filter(({ topic }) => topic.label === label).map(({ method }) => method);
    harness.law(`${label}: its step and requests`, { step: steps[label] ?? "same", calls }, expected);
  }
  harness.law("no secret is in clear text", printed.includes("hidden-"), false);
  harness.law("nothing changes after the edits", await previewChanges(project), {});
}
