// @ts-check
// The provider of examples/pulumi-provider, and that of "Using the package" in the manual, lose no topic
// in a refresh or a replacement.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../process.mjs";
import { builtPackage } from "../harness.mjs";
import { nodeProject, typeScriptProject } from "../node-project.mjs";
import { sample, withRules } from "../samples.mjs";
import { withService } from "../topic-service.mjs";
import { NamedTopicService } from "./service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {{ writes: string[], zones: unknown[] }} Outcome The requests for a topic, and the zone of each copy. */
/**
 * @typedef {object} Scenario
 * @property {string} title
 * @property {object} inputs
 * @property {object} [edit]
 * @property {Outcome} expected Of a refresh, an `up` without edits, and an `up` with the edit.
 */
/** @typedef {Record<string, Scenario>} Scenarios By the label of the topic. */

const EXAMPLE = join(root, "examples/pulumi-provider");
const GUIDE = "docs/providers.md";
const UP = "pulumi up --yes --skip-preview";

const SERVICE_RULES = /** @type {const} */ ({
  name: ["dns-name", "immutable", "unique"],
  zone: "immutable",
  template: "immutable",
  storage: "immutable",
});

/** @type {Scenarios} */
const SCALAR_INPUTS = {
  unreturned: {
    title: "a refresh keeps an immutable input that the service never returns",
    inputs: { name: "unreturned.test", template: "small" },
    expected: { writes: [], zones: ["a"] },
  },
  generated: {
    title: "a replacement under a generated name creates first",
    inputs: {},
    edit: { zone: "b" },
    expected: { writes: ["POST", "DELETE"], zones: ["b"] },
  },
  rewritten: {
    title: "a replacement under a rewritten name deletes first",
    inputs: { name: "Rewritten.test" },
    edit: { zone: "b" },
    expected: { writes: ["DELETE", "POST"], zones: ["b"] },
  },
};

/** @type {Scenarios} */
const NESTED_INPUTS = {
  defaulted: {
    title: "a default that the service adds inside an immutable object forces no replacement",
    inputs: { name: "defaulted.test", storage: { class: "ssd" } },
    edit: { partitions: 6 },
    expected: { writes: ["PUT"], zones: ["a"] },
  },
};

const PROVIDERS = [
  { name: "example", setUp: withExample, scenarios: SCALAR_INPUTS },
  { name: "package", setUp: withGuide, scenarios: { ...SCALAR_INPUTS, ...NESTED_INPUTS } },
];

/** @param {Harness} harness */
export async function check(harness) {
  for (const { name, setUp, scenarios } of PROVIDERS) {
    await withService(new NamedTopicService(), async (service) => {
      const project = await setUp(harness, service.url);
      writeSpec(project, scenarios, { isEdited: false });
      await project.output(`pulumi stack init dev && ${UP}`);

      service.writes.length = 0;
      await project.output(`pulumi refresh --yes --skip-preview && ${UP}`);
      writeSpec(project, scenarios, { isEdited: true });
      await project.output(UP);

      for (const [label, { title, expected }] of Object.entries(scenarios)) {
        harness.law(`${name}: ${title}`, outcomeOf(service, label), expected);
      }
    });
  }
}

/** @type {(harness: Harness, url: string) => Promise<Project>} */
async function withExample(harness, url) {
  const project = nodeProject(harness, { TOPICS_URL: url });
  for (const file of ["Pulumi.yaml", "package.json", "topics.mjs"]) project.copy(join(EXAMPLE, file), file);
  project.copy(new URL("index.mjs", import.meta.url), "index.mjs");
  project.write("after.mjs", withRules(readFileSync(join(EXAMPLE, "after.mjs"), "utf8"), SERVICE_RULES));
  return project;
}

/** @type {(harness: Harness, url: string) => Promise<Project>} */
async function withGuide(harness, url) {
  const { toTypeScript } = await builtPackage();
  const project = typeScriptProject(harness, { TOPICS_URL: url });
  project.copy(new URL("index.ts", import.meta.url), "index.ts");
  project.write("normalize.ts", toTypeScript({ "*": SERVICE_RULES }));
  project.write("provider.ts", sample(GUIDE, "export const provider"));
  project.write("packaged.ts", withRules(sample("docs/generated-code.md", "diff(inputsIn("), SERVICE_RULES));
  return project;
}

/** @type {(project: Project, scenarios: Scenarios, program: { isEdited: boolean }) => void} */
function writeSpec(project, scenarios, { isEdited }) {
  const topics = Object.entries(scenarios).map(([label, { inputs, edit }]) => ({
    label,
    partitions: 3,
    zone: "a",
    ...inputs,
    ...(isEdited && edit),
  }));
  project.write("spec.json", JSON.stringify(topics));
}

/** @type {(service: NamedTopicService, label: string) => Outcome} */
function outcomeOf(service, label) {
  const writes = service.writes.filter((request) => request.label === label);
  const copies = [...service.topics.values()].filter((topic) => topic.label === label);
  return { writes: writes.map(({ method }) => method), zones: copies.map(({ zone }) => zone) };
}
