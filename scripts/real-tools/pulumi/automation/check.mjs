// @ts-check
// Runs the manual's Automation API sample. It must fail whenever the preview or the gate does.

import { nodeProject } from "../node-project.mjs";
import { sample } from "../samples.mjs";

/** Two resources. Each has a variable that replaces it. */
const PROGRAM = `import * as pulumi from "@pulumi/pulumi";

const provider = {
  create: async ({ name }) => ({ id: name, outs: { name } }),
  diff: async (_id, olds, news) => (olds.name === news.name ? { changes: false } : { changes: true, replaces: ["name"] }),
};

export default async function program() {
  new pulumi.dynamic.Resource(provider, "logs", { name: process.env.UNPROTECTED ?? "a" });
  new pulumi.dynamic.Resource(provider, "orders", { name: process.env.PROTECTED ?? "a" }, { protect: true });
}`;

const INLINE =
  'projectName: "infra", program: (await import("./infra/index.js")).default }, { workDir: "infra"';

/** @type {{ title: string, env: Record<string, string>, status: number, hasReport: boolean }[]} */
const SCENARIOS = [
  { title: "no changes", env: {}, status: 0, hasReport: true },
  { title: "a protected replacement", env: { PROTECTED: "b" }, status: 1, hasReport: true },
  { title: "a failed gate", env: { UNPROTECTED: "b" }, status: 1, hasReport: true },
  { title: "a wrong passphrase", env: { PULUMI_CONFIG_PASSPHRASE: "wrong" }, status: 1, hasReport: false },
];

/** @param {import("../harness.mjs").Harness} harness */
export async function check(harness) {
  const project = nodeProject(harness);
  project.write(
    "infra/Pulumi.yaml",
    "name: infra\nruntime: { name: nodejs, options: { typescript: false } }\n",
  );
  project.write("infra/package.json", JSON.stringify({ type: "module", main: "index.js" }));
  project.write("infra/index.js", PROGRAM);
  await project.output("cd infra && pulumi stack init prod && pulumi up --yes --skip-preview");

  const code = sample("docs/plans.md", "LocalWorkspace");
  project.write("package.json", "{}");
  project.write("local.mts", code);
  project.write("inline.mts", code.replace('workDir: "infra"', INLINE));
  await project.output(
    `node "$(node -p 'require.resolve("typescript/bin/tsc")')" --module nodenext --skipLibCheck --types node *.mts`,
  );

  for (const program of ["local", "inline"]) {
    for (const { title, env, ...expected } of SCENARIOS) {
      const { status, stdout } = await project.run(`node ${program}.mjs`, env);
      harness.law(`${program} program, ${title}`, { status, hasReport: stdout.includes("Plan:") }, expected);
    }
  }
}
