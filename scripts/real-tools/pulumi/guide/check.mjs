// @ts-check
// Takes each provider of docs/providers.md through a stack's life: create, edit, rotate a token, refresh,
// destroy.

import { builtPackage, requirePythonSdk } from "../harness.mjs";
import { TEMPLATES, TYPE_CHECK, typeScriptProject, writeTsconfig } from "../node-project.mjs";
import { previewChanges } from "../previews.mjs";
import { sample } from "../samples.mjs";
import { withTopicService } from "../topic-service.mjs";
import { ASSETS, COMMON, GENERATED, RULES } from "./scenarios.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {import("./scenarios.mjs").Scenarios} Scenarios */
/**
 * @typedef {object} Stack
 * @property {Project} project
 * @property {import("../topic-service.mjs").TopicService} service
 * @property {Scenarios} scenarios
 * @property {boolean} usesPackage That sample ignores `__provider`. For generated code, it is mutable.
 * @property {Harness["law"]} law
 */

const GUIDE = "docs/providers.md";
const UP = "pulumi up --yes --skip-preview";

const PROVIDERS = [
  {
    name: "TypeScript",
    setUp: inTypeScript,
    usesPackage: false,
    scenarios: { ...COMMON, ...GENERATED, ...ASSETS },
  },
  { name: "package", setUp: inTypeScript, usesPackage: true, scenarios: { ...COMMON, ...ASSETS } },
  { name: "Python", setUp: inPython, usesPackage: false, scenarios: { ...COMMON, ...GENERATED } },
];

/** @param {Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  for (const { name, setUp, ...provider } of PROVIDERS) {
    await withTopicService(async (service) => {
      const project = await setUp(harness, service.url);
      /** @type {Stack} */
      const stack = {
        ...provider,
        project,
        service,
        law: (title, ...values) => harness.law(`${name}: ${title}`, ...values),
      };

      await create(stack);
      if (provider.usesPackage) await useOlderTemplate(stack);
      await edit(stack);
      await rotateToken(stack);
      await refresh(stack);
      await destroy(stack);
    });
  }
}

/** @type {(harness: Harness, url: string) => Promise<Project>} */
async function inTypeScript(harness, url) {
  const { toTypeScript } = await builtPackage();
  const project = typeScriptProject(harness, { TOPICS_URL: url });
  project.copy(new URL("index.ts", import.meta.url), "index.ts");
  project.write("normalize.ts", toTypeScript(RULES));
  project.write("provider.ts", sample(GUIDE, "export const provider"));
  project.write("packaged.ts", sample("docs/generated-code.md", "diff(inputsIn("));
  return project;
}

/** @type {(harness: Harness, url: string) => Promise<Project>} */
async function inPython(harness, url) {
  const { toPython } = await builtPackage();
  const project = harness.project({ env: { TOPICS_URL: url, no_proxy: "127.0.0.1" } });
  for (const name of ["__main__.py", "subclass.py"]) project.copy(new URL(name, import.meta.url), name);
  project.write("Pulumi.yaml", "name: topics\nruntime: python\n");
  project.write("normalize.py", toPython(RULES));
  project.write("provider.py", sample(GUIDE, "class TopicProvider"));
  return project;
}

/** @type {(stack: Stack, program: { isEdited: boolean, token: string }) => void} */
function writeSpec({ project, scenarios, usesPackage }, { isEdited, token }) {
  const resources = Object.entries(scenarios).map(([name, { inputs, edit, options }]) => [
    name,
    { inputs: { name, ...inputs, ...(isEdited && edit) }, options },
  ]);
  project.write(
    "spec.json",
    JSON.stringify({ token, usesPackage, resources: Object.fromEntries(resources) }),
  );
}

/** @type {(scenarios: Scenarios, stage: "afterEdit" | "afterRefresh") => Record<string, string>} */
function expectedSteps(scenarios, stage) {
  const steps = Object.entries(scenarios).map(([name, scenario]) => [name, scenario[stage]]);
  return Object.fromEntries(steps.filter(([, step]) => step !== undefined));
}

/** @param {Stack} stack */
async function create(stack) {
  const { project, law } = stack;
  writeSpec(stack, { isEdited: false, token: "old" });
  await project.output(`pulumi stack init dev && ${UP}`, TYPE_CHECK);
  law("nothing changes after creation", await previewChanges(project), {});
}

/** @param {Stack} stack */
async function useOlderTemplate({ project, law }) {
  writeTsconfig(project, TEMPLATES.commonjs);
  law("the samples also run in an older project", await previewChanges(project, TYPE_CHECK), {});
}

/** @param {Stack} stack */
async function edit(stack) {
  const { project, scenarios, law } = stack;
  writeSpec(stack, { isEdited: true, token: "old" });
  law("each edit has its step", await previewChanges(project), expectedSteps(scenarios, "afterEdit"));

  await project.output(UP);
  law("nothing changes after the edits", await previewChanges(project), {});
}

/** @param {Stack} stack */
async function rotateToken(stack) {
  writeSpec(stack, { isEdited: true, token: "new" });
  await stack.project.output(UP);
}

/** @param {Stack} stack */
async function refresh({ project, service, scenarios, law }) {
  for (const [name, { drift }] of Object.entries(scenarios)) {
    if (drift) Object.assign(service.topic(name), drift);
  }
  service.topics.delete(service.topic("vanished").id);

  const printed = await project.output("pulumi refresh --yes --skip-preview --diff && pulumi stack export");
  law("no secret is in clear text", printed.includes("hidden-"), false);
  law(
    "a refresh finds only the drift",
    await previewChanges(project),
    expectedSteps(scenarios, "afterRefresh"),
  );
}

/** @param {Stack} stack */
async function destroy({ project, service, usesPackage, law }) {
  await project.output("pulumi destroy --yes --skip-preview");
  law(
    "delete has the new token only if __provider is mutable",
    service.deletions.get("unchanged"),
    usesPackage ? "old" : "new",
  );
  law("no topic is left", [...service.topics.values()], []);
}
