// @ts-check
// The advice on a dynamic resource works: after following it, Pulumi keeps the resource, and has nothing left
// to do.

import { builtPackage } from "../harness.mjs";
import { TYPE_CHECK, typeScriptProject } from "../node-project.mjs";
import { changesIn, previewChanges, trimmed } from "../previews.mjs";
import { withTopicService } from "../topic-service.mjs";
import { adviceOn, expectedAdvice, SCENARIOS } from "./scenarios.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */

const UP = "pulumi up --yes --skip-preview";
const REFRESH = "pulumi refresh --yes --skip-preview";

/** @param {Harness} harness */
export async function check(harness) {
  await withTopicService(async (service) => {
    const project = typeScriptProject(harness, { TOPICS_URL: service.url });
    project.copy(new URL("index.ts", import.meta.url), "index.ts");
    writeSpec(project, { isRemedied: false });
    await project.output(`pulumi stack init dev && ${UP}`, TYPE_CHECK);

    for (const [name, { key, drift }] of Object.entries(SCENARIOS)) {
      if (drift !== undefined) service.topic(name)[key] = drift;
    }
    await project.output(REFRESH);

    await readAdvice(harness, project);
    await followAdvice(harness, project);
  });
}

/** @type {(project: Project, program: { isRemedied: boolean }) => void} */
function writeSpec(project, { isRemedied }) {
  const resources = Object.entries(SCENARIOS).map(([name, { key, input, remedy }]) => [
    name,
    { key, input, ...(isRemedied && remedy) },
  ]);
  project.write("spec.json", JSON.stringify(Object.fromEntries(resources)));
}

/** @type {(harness: Harness, project: Project) => Promise<void>} */
async function readAdvice(harness, project) {
  const { review, facts } = await builtPackage();
  const preview = await project.output("pulumi preview --json");
  const plan = review(preview, { facts });
  const steps = changesIn(preview);

  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    harness.law(`${name}: the step without an edit`, steps[name], "replace");
    harness.law(`${name}: the advice`, adviceOn(plan, name, scenario.key), expectedAdvice(scenario));
  }
  harness.record("preview", trimmed(preview));
}

/** @type {(harness: Harness, project: Project) => Promise<void>} */
async function followAdvice(harness, project) {
  writeSpec(project, { isRemedied: true });
  const steps = await previewChanges(project);
  for (const [name, { nextStep }] of Object.entries(SCENARIOS)) {
    harness.law(`${name}: the step after the remedy`, steps[name], nextStep);
  }

  await project.output(`${UP} && ${REFRESH}`);
  harness.law("nothing changes after applying and refreshing", await previewChanges(project), {});
}
