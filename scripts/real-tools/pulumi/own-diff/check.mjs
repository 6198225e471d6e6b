// @ts-check
// A handwritten `diff` keeps its decisions when it calls the short function. The provider has three variants:
//
//   naive        stores the response, in which `partitions` is a string
//   normalized   the same, but its `diff` calls the short function
//   reference    stores the inputs, so its `diff` sees no mismatch and does what its author meant

import { join } from "node:path";
import { root } from "../../../process.mjs";
import { requirePythonSdk } from "../harness.mjs";
import { TYPE_CHECK, typeScriptProject } from "../node-project.mjs";
import { previewChanges } from "../previews.mjs";
import { withTopicService } from "../topic-service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {import("../topic-service.mjs").TopicService} TopicService */

const UP = "pulumi up --yes --skip-preview";
const INPUTS = { name: "orders", partitions: 3, tier: "Standard" };

/** As strings, "12" would sort before "3". */
const EDITS = {
  none: { edit: {}, calls: [] },
  tier: { edit: { tier: "Premium" }, calls: ["PUT"] },
  increase: { edit: { partitions: 12 }, calls: ["PUT"] },
  decrease: { edit: { partitions: 2 }, calls: ["POST", "DELETE"] },
  rename: { edit: { name: "refunds" }, calls: ["DELETE", "POST"] },
};

/**
 * Only the page offers the function. `npm test` checks that these snapshots are what it generates.
 * @type {(language: string) => string}
 */
const shortFunction = (language) =>
  join(root, `tests/package/rules/__snapshots__/short-function.${language}.txt`);

/** @param {Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  for (const [language, setUp] of Object.entries({ TypeScript: inTypeScript, Python: inPython })) {
    /** @type {Harness["law"]} */
    const law = (title, ...values) => harness.law(`${language}: ${title}`, ...values);

    await withTopicService(async (service) => {
      const project = setUp(harness, service.url);
      await addFunction(project, law);
      await applyEdits(project, service, law);
    });
  }
}

/** @type {(harness: Harness, url: string) => Project} */
function inTypeScript(harness, url) {
  const project = typeScriptProject(harness, { TOPICS_URL: url });
  project.copy(new URL("index.ts", import.meta.url), "index.ts");
  project.copy(shortFunction("typescript"), "normalize.ts");
  return project;
}

/** @type {(harness: Harness, url: string) => Project} */
function inPython(harness, url) {
  const project = harness.project({ env: { TOPICS_URL: url, no_proxy: "127.0.0.1" } });
  project.write("Pulumi.yaml", "name: topics\nruntime: python\n");
  project.copy(new URL("__main__.py", import.meta.url), "__main__.py");
  project.copy(shortFunction("python"), "normalize.py");
  return project;
}

/**
 * Each edit has a topic of the given variant, and one of the reference.
 * @type {(project: Project, program: { variant: string, isEdited: boolean }) => void}
 */
function writeSpec(project, { variant, isEdited }) {
  const topics = Object.entries(EDITS).flatMap(([label, { edit }]) => {
    const inputs = { ...INPUTS, ...(isEdited && edit) };
    return [
      { variant, inputs: { ...inputs, label } },
      { variant: "reference", inputs: { ...inputs, label: `${label}-reference` } },
    ];
  });
  project.write("spec.json", JSON.stringify(topics));
}

/** @type {(project: Project, law: Harness["law"]) => Promise<void>} */
async function addFunction(project, law) {
  writeSpec(project, { variant: "naive", isEdited: false });
  await project.output(`pulumi stack init dev && ${UP}`, TYPE_CHECK);
  const replacements = Object.fromEntries(Object.keys(EDITS).map((label) => [label, "replace"]));
  law("without the function, every topic is replaced", await previewChanges(project), replacements);

  writeSpec(project, { variant: "normalized", isEdited: false });
  law("with the function, nothing changes", await previewChanges(project), {});
}

/** @type {(project: Project, service: TopicService, law: Harness["law"]) => Promise<void>} */
async function applyEdits(project, service, law) {
  const earlier = service.calls.length;
  writeSpec(project, { variant: "normalized", isEdited: true });
  await project.output(UP);

  /** @type {(label: string) => string[]} */
  const callsFor = (label) =>
    service.calls.slice(earlier).flatMap(({ method, topic }) => (topic.label === label ? method : []));
  for (const [label, { calls }] of Object.entries(EDITS)) {
    law(`${label}: the reference's calls`, callsFor(`${label}-reference`), calls);
    law(`${label}: the same calls in the same order`, callsFor(label), calls);
  }
  law("nothing changes after the edits", await previewChanges(project), {});
}
