// @ts-check
// Runs the commands in the README of examples/pulumi-provider, in one shell.

import { cpSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "../../../process.mjs";
import { nodeProject } from "../node-project.mjs";
import { changesIn, trimmed } from "../previews.mjs";
import { sample } from "../samples.mjs";
import { withTopicService } from "../topic-service.mjs";

const EXAMPLE = "examples/pulumi-provider";

/** A reader who follows the README may leave these behind. */
const LOCAL_FILES = ["node_modules", "Pulumi.dev.yaml"];

/** @type {(text: string) => string} */
const commandsWith = (text) => sample(`${EXAMPLE}/README.md`, text);

/** @param {import("../harness.mjs").Harness} harness */
export async function check(harness) {
  const project = nodeProject(harness);
  cpSync(join(root, EXAMPLE), project.folder, {
    recursive: true,
    filter: (path) => !LOCAL_FILES.includes(basename(path)),
  });

  // Another program may be listening on the README's port.
  const freeUrl = await withTopicService(async ({ url }) => url);
  const script = [
    "set -o pipefail",
    "trap 'kill $(jobs -p) 2>/dev/null || true' EXIT",
    commandsWith("pulumi up").replace(/http:\S+/, freeUrl),
    `{ ${commandsWith("npx whyreplace")} } > report.txt`,
    "pulumi preview --json --show-replacement-steps > before.json",
    commandsWith("pulumi config set"),
    "pulumi preview --json > after.json",
    commandsWith("pulumi destroy"),
  ];
  await project.output(script.join("\n"), { TMPDIR: project.backend });

  const before = project.read("before.json");
  harness.law("the naive provider replaces the topic", changesIn(before), { orders: "replace" });
  harness.law(
    "the report names the cause",
    /cleanup_policy .*forces replacement/.test(project.read("report.txt")),
    true,
  );
  harness.law("the corrected provider changes nothing", changesIn(project.read("after.json")), {});
  harness.record("before", trimmed(before));
}
