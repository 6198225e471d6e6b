// @ts-check
// The short provider of docs/javascript.md and that of examples/pulumi-provider lose no topic in a refresh or a
// replacement.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../process.mjs";
import { nodeProject } from "../node-project.mjs";
import { sample } from "../samples.mjs";
import { withService } from "../topic-service.mjs";
import { NamedTopicService } from "./service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {{ harness: Harness, project: Project, service: NamedTopicService }} Stack */
/** @typedef {{ writes: string[], zones: unknown[] }} Outcome The requests for a topic, and the zone of each copy. */

const EXAMPLE = join(root, "examples/pulumi-provider");
const PROVIDERS = ["manual", "example"];
const UP = "pulumi up --yes --skip-preview";

const NAME_RULE = 'name: "immutable",';
const SERVICE_RULES = 'name: ["dns-name", "immutable"], zone: "immutable", template: "immutable",';

/** @param {Harness} harness */
export async function check(harness) {
  await withService(new NamedTopicService(), async (service) => {
    const project = projectOf(harness, service.url);
    writeSpec(project, []);
    await project.output(`pulumi stack init dev && ${UP}`);

    const stack = { harness, project, service };
    await step(stack, `pulumi refresh --yes --skip-preview && ${UP}`, {
      title: "a refresh keeps an immutable input that the service never returns",
      topic: "unreturned",
      expected: { writes: [], zones: ["a"] },
    });

    writeSpec(project, ["generated"]);
    await step(stack, UP, {
      title: "a replacement under a generated name creates first",
      topic: "generated",
      expected: { writes: ["POST", "DELETE"], zones: ["b"] },
    });

    writeSpec(project, ["generated", "rewritten"]);
    await step(stack, UP, {
      title: "a replacement under a rewritten name deletes first",
      topic: "rewritten",
      expected: { writes: ["DELETE", "POST"], zones: ["b"] },
    });
  });
}

/** @type {(harness: Harness, url: string) => Project} */
function projectOf(harness, url) {
  const project = nodeProject(harness, { TOPICS_URL: url });
  for (const file of ["Pulumi.yaml", "package.json", "topics.mjs"]) project.copy(join(EXAMPLE, file), file);
  project.copy(new URL("index.mjs", import.meta.url), "index.mjs");
  project.write("after.mjs", withServiceRules(readFileSync(join(EXAMPLE, "after.mjs"), "utf8")));
  project.write("manual.mjs", withServiceRules(sample("docs/javascript.md", "export const provider")));
  return project;
}

/** @type {(source: string) => string} */
function withServiceRules(source) {
  if (!source.includes(NAME_RULE)) throw new Error(`The sample lacks the rule ${NAME_RULE}`);
  return source.replace(NAME_RULE, SERVICE_RULES);
}

/**
 * Declares three topics for each provider, in zone `a`. Those in `moved` are in zone `b`.
 * @type {(project: Project, moved: string[]) => void}
 */
function writeSpec(project, moved) {
  const resources = PROVIDERS.flatMap((provider) => {
    const topics = {
      unreturned: { name: `unreturned.${provider}.test`, template: "small" },
      generated: {},
      rewritten: { name: `Rewritten.${provider}.test` },
    };
    return Object.entries(topics).map(([topic, inputs]) => {
      const zone = moved.includes(topic) ? "b" : "a";
      return { provider, inputs: { ...inputs, label: `${provider}-${topic}`, partitions: 3, zone } };
    });
  });
  project.write("spec.json", JSON.stringify(resources));
}

/**
 * Runs the commands, and checks what they did to each provider's topic at the service.
 * @type {(stack: Stack, commands: string, law: { title: string, topic: string, expected: Outcome }) => Promise<void>}
 */
async function step({ harness, project, service }, commands, { title, topic, expected }) {
  const earlier = service.writes.length;
  await project.output(commands);

  const requests = service.writes.slice(earlier);
  for (const provider of PROVIDERS) {
    const label = `${provider}-${topic}`;
    const writes = requests.filter((request) => request.label === label).map(({ method }) => method);
    const zones = [...service.topics.values()].filter((each) => each.label === label).map(({ zone }) => zone);
    harness.law(`${provider}: ${title}`, { writes, zones }, expected);
  }
}
