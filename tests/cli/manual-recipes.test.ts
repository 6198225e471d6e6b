// Runs each `sh` and `yaml` block of the manual in a shell. The tools other than whyreplace print recorded output.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import type { Duplex, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, inject, test } from "vitest";
import { sample } from "../../scripts/real-tools/pulumi/samples.mjs";
import { readPlan } from "../support/corpus.js";
import { blocksIn, PAGES, read } from "../support/manual.js";
import { planFormats } from "../support/plan-formats.js";
import { runCliIn } from "../support/run-cli.js";

interface Recipe {
  /** The text that identifies its block. */
  has: string;
  /** The input files. A tool without a script of its own prints `recorded`. */
  files?: Record<string, string>;
  /** Commands to run first. */
  given?: string;
  /** Converts a YAML block to the commands that its runner executes. */
  script?: (block: string) => string;
  /** The exit code of each whyreplace command. The last is also the block's. */
  codes: number[];
  /** Texts in the output, or in a Markdown file that the block writes. */
  says: string[];
}

const TERRAFORM = JSON.parse(String(readPlan("terraform-text/recordings.json")));
const PLAN = read("examples/modules/plan.json");
const DISK = "module.app.aws_ebs_volume.uploads";
const DATABASE = TERRAFORM["aws-database-encryption--tf1.15.5"].text;
const PREVIEW = read("examples/preview.json");
const MANIFESTS = { "old.yaml": read("examples/helm/old.yaml"), "new.yaml": read("examples/helm/new.yaml") };

const queueNamed = (name: string) => `Parameters:
  Stage: { Type: String, Default: dev }
  Name: { Type: String }
Resources:
  Jobs: { Type: AWS::SQS::Queue, Properties: { QueueName: !Sub "${name}" } }
`;

/** A job stops at its first failed step. */
const stepsOf = (yaml: string, step: RegExp) => ["set -e", ...(yaml.match(step) ?? [])].join("\n");

/** The workflow's Terraform steps, and then the action's script with its inputs. */
function githubSteps(block: string): string {
  const workflow = block.replaceAll(/\$\{\{ runner\.temp \}\}/g, "$PWD");
  const inputs = workflow.slice(workflow.lastIndexOf("with:\n")).matchAll(/^ +([\w-]+): (.+)/gm);
  const variables = [...inputs].map(
    ([, name = "", value]) => `INPUT_${name.toUpperCase().replaceAll("-", "_")}="${value}"`,
  );
  return `${stepsOf(workflow, /(?<=- run: )terraform .+/g)}\n${variables.join(" ")} whyreplace-action`;
}

const RECIPES: Recipe[] = [
  { has: "&& whyreplace tfplan", codes: [0], says: ["var.zone changed"] },
  { has: "gh run view", files: { recorded: DATABASE }, codes: [0, 0], says: ["aws_db_instance.main"] },
  {
    has: "uses: OWNER/whyreplace",
    files: { "event.json": "{}" },
    given: "export GITHUB_EVENT_PATH=event.json GITHUB_OUTPUT=outputs GITHUB_STEP_SUMMARY=summary.md",
    script: githubSteps,
    codes: [1],
    says: ["**Gate failed", DISK, '"stack": "prod"'],
  },
  {
    has: "whyreplace-gitlab",
    script: (block) => stepsOf(block.slice(block.indexOf(" script:")), /(?<=- ).+/g),
    codes: [1],
    says: ["**Gate failed", DISK],
  },
  {
    has: "$PLANFILE",
    given: "PLANFILE=$PWD/default.tfplan; terraform plan -out=$PLANFILE",
    script: (block) => stepsOf(block, /(?<=- run: ).+/g),
    codes: [0, 1],
    says: ["Gate failed", DISK],
  },
  { has: "> report.md", codes: [1], says: ["**Gate failed", DISK] },
  {
    has: "terragrunt",
    files: {
      ...Object.fromEntries(Array.from({ length: 12 }, (_, stack) => [`plans/${stack}.json`, PLAN])),
      "envs/dev/tfplan.json": read("examples/new-plan.json"),
      "envs/prod/tfplan.json": read("examples/plan.json"),
      recorded: TERRAFORM["terragrunt/plain--tg1.0.6-tf1.15.5"].text,
    },
    codes: [1, 0, 0, 0],
    says: ["Data loss in 12 resources", "[envs/prod] store_db.main", "== network: 1 to replace"],
  },
  {
    has: "--allow approved.json",
    files: {
      "plan.json": DATABASE,
      "approved.json": sample("docs/gates.md", '"until"').replace(/\d{4}-/, "2099-"),
    },
    codes: [0],
    says: ["1 approved exception"],
  },
  {
    has: "--only module.app",
    files: { "plan.json": PLAN },
    codes: [1],
    says: [`matched: replace ${DISK}, replace module.app.aws_network_interface.web.`],
  },
  {
    has: "--type aws_ebs_volume",
    files: {
      "old.json": '{"availability_zone": "eu-west-1a"}',
      "new.json": '{"availability_zone": "eu-west-1b"}',
      "rules.json": '{"*": {"availability_zone": "immutable"}}',
    },
    codes: [1, 1],
    says: ["As written: REPLACE", "Terraform: REPLACE"],
  },
  {
    has: "tfplan --rules",
    files: {
      tfplan: JSON.stringify([
        {
          address: "web",
          type: "aws_instance",
          old: { user_data: "a", tags: { license: "a" } },
          new: { user_data: "b", tags: { license: "b" } },
        },
      ]),
      "rules.json": sample("docs/reports.md", '"secret"'),
    },
    codes: [0],
    says: ["user_data    = (sensitive value)", "tags.license = (sensitive value)"],
  },
  { has: "> preview.json", files: { recorded: PREVIEW }, codes: [1], says: ["Gate failed", "hashKey"] },
  { has: "set -o pipefail", files: { recorded: PREVIEW }, codes: [1], says: ["**Gate failed", "hashKey"] },
  {
    has: "--show-replacement-steps | whyreplace\n",
    files: { recorded: PREVIEW },
    codes: [0],
    says: ["hashKey"],
  },
  {
    has: "--provider-diff",
    files: {
      "olds.json": '{"size": "6"}',
      "news.json": '{"size": 6}',
      "diff.json": '{"changes": true, "replaces": ["size"]}',
      "outs.json": '{"size": "6"}',
      "grpc.json": planFormats("update")["Pulumi provider log"],
      recorded: "",
    },
    codes: [0, 0],
    says: ["Diff requests a replacement", "Update returned a value", "Provider RPC trace"],
  },
  {
    has: "git worktree",
    given: `git init -q; cp -r "$PACKAGE/examples/cdk/base" app; git add app
      git -c user.name=test -c user.email=test@example.com commit -qm Base; git update-ref refs/remotes/origin/main HEAD
      cp "$PACKAGE"/examples/cdk/change/* app`,
    codes: [1],
    says: ["**Gate failed", "KeySchema"],
  },
  {
    has: "get-template",
    files: { recorded: `{"TemplateBody": ${read("examples/cdk/base/Shop.template.json")}}` },
    given: 'cp -r "$PACKAGE/examples/cdk/change" app',
    codes: [1],
    says: ["Gate failed", "KeySchema"],
  },
  {
    has: "--old-parameter",
    files: { "old.yaml": queueNamed(`\${Name}-prod`), "new.yaml": queueNamed(`\${Name}-\${Stage}`) },
    codes: [0, 0],
    says: ["No changes", "orders-v2"],
  },
  {
    has: "describe-change-set",
    files: { recorded: read("tests/corpus/cloudformation/change-set.json") },
    codes: [1],
    says: ["Gate failed", "QueueName"],
  },
  {
    has: "cdk diff",
    files: { recorded: read("tests/corpus/cdk-diff/cascade.txt") },
    codes: [0],
    says: ["forces replacement"],
  },
  { has: "helm template", codes: [0], says: ["Service web: REPLACE"] },
  { has: "--fail-on destroy,stateful", files: MANIFESTS, codes: [1], says: ["Gate failed"] },
  {
    has: "kubectl diff",
    files: MANIFESTS,
    given: "diff -u old.yaml new.yaml > recorded",
    codes: [0],
    says: ["spec.clusterIP"],
  },
  {
    has: "--remote",
    files: {
      "state.json": '{"size": 1}',
      "config.json": '{"size": 1}',
      "live.json": '{"size": 2}',
      recorded: planFormats("delete").Databricks,
    },
    codes: [0, 1],
    says: ["drift", "matched: delete resources.schemas.main"],
  },
];

const RUN_ELSEWHERE_OR_NEVER = [
  "mkdir whyreplace", // browser-example.test.ts
  "topic-service.mjs", // `npm run check -- pulumi`
  "npm pack", // `npm run check -- environments` installs such a tarball.
  "npm start",
  "kubectl apply", // It needs a cluster, and does not call whyreplace.
  "[OPTIONS]", // A synopsis
];

const LOG_AND_EXIT = "echo $code >> codes; exit $code";
const integration = (name: string) => `node "$PACKAGE/integrations/${name}" "$@"; code=$?; ${LOG_AND_EXIT}`;

const PROGRAMS = {
  // Starting Node for each command is slow, so it asks this process, through descriptor 3, to run the CLI.
  whyreplace: `printf '%s\\n' "$@" > args; cat > stdin; echo >&3; read code <&3; cat stderr >&2; cat stdout; ${LOG_AND_EXIT}`,
  "whyreplace-action": integration("github.mjs"),
  "whyreplace-gitlab": integration("gitlab.mjs"),
  // The CLI recognizes a saved plan by its first bytes, and converts it with `terraform show`.
  terraform: `case "$1 $2" in
    "plan -out="*) printf 'PK\\003\\004 tfplan tfconfig/modules.json' > "\${2#-out=}";;
    "plan ") cat recorded;;
    "show -json") cat "$PACKAGE/examples/modules/plan.json";;
  esac`,
  terragrunt: 'case "$*" in *--out-dir*) ;; *) cat recorded;; esac',
  cdk: 'if [ "$1" = synth ]; then cp -r app cdk.out; else cat recorded; fi',
  helm: 'cd "$PACKAGE/examples/helm"; if [ "$1" = get ]; then cat old.yaml; else cat new.yaml; fi',
  npm: "",
  npx: 'exec "$@"',
  ...Object.fromEntries(
    ["aws", "databricks", "gh", "kubectl", "pulumi"].map((name) => [name, "cat recorded"]),
  ),
};

function write(path: string, content: string) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode: 0o755 });
}

const project = mkdtempSync(join(dirname(inject("package")), "recipes-"));
for (const [name, script] of Object.entries(PROGRAMS))
  write(join(project, "bin", name), `#!/bin/sh\n${script}\n`);

async function follow(block: string, { files = {}, given = "", script = String }: Recipe) {
  const cwd = mkdtempSync(join(project, "recipe-"));
  for (const [name, content] of Object.entries(files)) write(join(cwd, name), content);

  const { PATH } = process.env;
  const env = {
    PACKAGE: inject("package"),
    PATH: [join(project, "bin"), dirname(process.execPath), PATH].join(delimiter),
  };
  const commands = `exec 2>&1\n${given}\n(\n${script(block)}\n)\nstatus=$?; cat *.md 2> /dev/null; exit $status`;
  const shell = spawn("bash", ["-c", commands], { cwd, env, stdio: ["ignore", "pipe", "inherit", "pipe"] });

  const calls = shell.stdio[3] as Duplex;
  calls.on("data", () => calls.write(`${answerCall(cwd, env)}\n`));

  const [output] = await Promise.all([text(shell.stdout as Readable), once(shell, "exit")]);
  const codes = readFileSync(join(cwd, "codes"), "utf8").trim().split("\n").map(Number);
  return { status: shell.exitCode, output, codes };
}

/** Runs the CLI for the script `whyreplace`, and returns its exit code. */
function answerCall(cwd: string, env: NodeJS.ProcessEnv): number {
  const args = readFileSync(join(cwd, "args"), "utf8").split("\n").filter(Boolean);
  const { status, stdout, stderr } = runCliIn(cwd, args, { env, input: readFileSync(join(cwd, "stdin")) });
  writeFileSync(join(cwd, "stdout"), stdout);
  writeFileSync(join(cwd, "stderr"), stderr);
  return status;
}

const BLOCKS = [...new Set(PAGES.flatMap((file) => blocksIn(read(file), "sh", "yaml")))];
const blockWith = (has: string) => BLOCKS.find((block) => block.includes(has));

test.each(RECIPES)("the recipe with $has", async (recipe) => {
  const block = blockWith(recipe.has) ?? expect.fail("The manual has no such block.");
  const { status, output, codes } = await follow(block, recipe);

  expect({ codes, status }, output).toEqual({ codes: recipe.codes, status: recipe.codes.at(-1) });
  for (const said of recipe.says) expect(output).toContain(said);
});

test("the manual has no other recipe", () => {
  const followed = RECIPES.map(({ has }) => blockWith(has));
  const isListed = (block: string) => RUN_ELSEWHERE_OR_NEVER.some((has) => block.includes(has));

  expect(BLOCKS.filter((block) => !followed.includes(block) && !isListed(block))).toEqual([]);
});
