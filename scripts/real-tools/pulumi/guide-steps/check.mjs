// @ts-check
// Follows the numbered steps of docs/providers.md in each language. The service has unique names, an idempotent
// `create` and a default inside an immutable object, so a replacement that creates first would lose the topic.

import { join } from "node:path";
import { root } from "../../../process.mjs";
import { builtPackage, requirePythonSdk } from "../harness.mjs";
import { NamedTopicService } from "../no-loss/service.mjs";
import { TYPE_CHECK, typeScriptProject } from "../node-project.mjs";
import { sample } from "../samples.mjs";
import { withService, withTopicService } from "../topic-service.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */
/** @typedef {import("../project.mjs").Project} Project */
/** @typedef {{ project: Project, declare: (inputs: object) => void }} Program */

const GUIDE = "docs/providers.md";
const MOCK = "examples/topic-service.mjs";
const UP = "pulumi up --yes --skip-preview";

const RULES = /** @type {const} */ ({ "*": { name: ["dns-name", "immutable"], storage: "immutable" } });
const INPUTS = { name: "Orders.test", size: 6, storage: { class: "ssd", disks: [100] } };

/** Each step changes the inputs of the one before it. */
const STEPS = [
  { title: "an unedited topic", edit: {}, writes: [] },
  { title: "an update", edit: { size: 7 }, writes: ["PUT"] },
  { title: "a replacement", edit: { storage: { class: "hdd" } }, writes: ["DELETE", "POST"] },
];

/** @param {Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  await deployAsWritten(harness);

  for (const [language, setUp] of Object.entries({ TypeScript: inTypeScript, Python: inPython })) {
    await withService(new NamedTopicService(), async (service) => {
      const { project, declare } = await setUp(harness, service.url);
      const inputs = { ...INPUTS };
      declare(inputs);
      await project.output(`pulumi stack init dev && ${UP}`, TYPE_CHECK);

      for (const { title, edit, writes } of STEPS) {
        service.writes = [];
        declare(Object.assign(inputs, edit));
        await project.output(`${UP} --refresh`);

        const methods = service.writes.map(({ method }) => method);
        harness.law(`${language}: the requests for ${title}`, methods, writes);
        harness.law(`${language}: the topics after ${title}`, [...service.topics.keys()], ["orders.test."]);
      }
    });
  }
}

/**
 * Runs the guide's own commands, with its rules and its mock, and then makes its two edits.
 * @param {Harness} harness
 */
async function deployAsWritten(harness) {
  // Another program may be listening on the guide's port.
  const freeUrl = await withTopicService(async ({ url }) => url);
  const { project, declare } = await inTypeScript(harness, freeUrl);
  project.write("rules.json", sample(GUIDE, '"increase-only"'));
  project.write("generate.mjs", sample(GUIDE, "toTypeScript("));
  project.copy(join(root, MOCK), join("node_modules/whyreplace", MOCK));
  declare({ name: "orders", partitions: 3 });

  const upWith = (/** @type {number} */ partitions) =>
    `sed -i.old 's/"partitions":[0-9]/"partitions":${partitions}/' index.ts; ${UP}`;
  const script = [
    "trap 'kill $(jobs -p)' EXIT",
    "node generate.mjs > normalize.ts",
    "pulumi stack init dev",
    sample(GUIDE, "topic-service.mjs").replace(/http:\S+/, freeUrl),
    upWith(6),
    upWith(2),
  ];
  const log = await project.output(script.join("\n"), { PULUMI_SKIP_CONFIRMATIONS: "true" });

  const requests = log.match(/(?:POST|PUT|DELETE) t-\d/g);
  harness.law("the mock prints the guide's requests", requests, [
    "POST t-1",
    "PUT t-1",
    "DELETE t-1",
    "POST t-2",
  ]);
}

/** @type {(harness: Harness, url: string) => Promise<Program>} */
async function inTypeScript(harness, url) {
  const { toTypeScript } = await builtPackage();
  const project = typeScriptProject(harness, { TOPICS_URL: url });
  project.write("normalize.ts", toTypeScript(RULES));
  project.write("provider.ts", sample(GUIDE, "export const provider"));

  const resource = sample(GUIDE, "class Topic extends");
  return {
    project,
    declare: (inputs) =>
      project.write("index.ts", `${resource}new Topic("orders", ${JSON.stringify(inputs)});\n`),
  };
}

/** @type {(harness: Harness, url: string) => Promise<Program>} */
async function inPython(harness, url) {
  const { toPython } = await builtPackage();
  const project = harness.project({ env: { TOPICS_URL: url, no_proxy: "127.0.0.1" } });
  project.write("Pulumi.yaml", "name: topics\nruntime: python\n");
  project.write("normalize.py", toPython(RULES));
  project.write("provider.py", sample(GUIDE, "class TopicProvider"));

  const resource = sample(GUIDE, "class Topic(");
  return {
    project,
    declare: (inputs) =>
      project.write("__main__.py", `${resource}Topic("orders", ${JSON.stringify(inputs)})\n`),
  };
}
