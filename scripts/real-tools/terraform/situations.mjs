// Terraform as the judge: `npm run check -- terraform`, by hand.
//
// Each situation is planned, the package says what will happen and what can be done about it, the plan is applied in a copy, and the first
// step is taken in the configuration and planned again. So three things are counted: whether what was said happened, whether the step
// saved the object, and whether it made anything else worse.
//
// Each refactoring is planned, the output of `--emit moves` is appended to the configuration, and the next plan must change nothing.
//
// It runs each of `terraform`, `tofu` and `terraform1.5` that is installed, or the executables in TERRAFORM_BINARIES, separated like PATH.

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { REFACTORINGS } from "../../../tests/terraform/renames.mjs";
import { SITUATIONS } from "../../../tests/terraform/situations.mjs";
import { runAsScript } from "../../process.mjs";

const BINARIES = process.env.TERRAFORM_BINARIES?.split(delimiter) ?? ["terraform", "tofu", "terraform1.5"];

const CLI = fileURLToPath(new URL("../../../dist/package/cli.js", import.meta.url));

const QUIET = {
  encoding: "utf8",
  env: { ...process.env, TF_IN_AUTOMATION: "1", NO_COLOR: "1", CHECKPOINT_DISABLE: "1" },
};

/** The executable under test: its path, its command name and its minor version. */
let tool;

await runAsScript(import.meta.url, async ([wanted = ""]) => {
  const whyreplace = await import("../../../dist/package/index.js");
  await whyreplace.init();
  const results = BINARIES.flatMap((binary) => {
    const { stdout } = spawnSync(binary, ["version"], QUIET);
    const [title, product, minor] = /^(Terraform|OpenTofu) v1\.(\d+)\S*/m.exec(stdout ?? "") ?? [];
    if (title === undefined) {
      console.log(`skipped: ${binary} is not installed`);
      return [];
    }
    tool = { binary, cli: product === "OpenTofu" ? "tofu" : "terraform", minor: Number(minor) };
    const situations = SITUATIONS.filter(
      ({ name, requires }) => name.includes(wanted) && (requires?.(tool) ?? true),
    );
    const refactorings = REFACTORINGS.map((each) => ({ ...each, name: `--emit moves, ${each.name}` }));
    return [
      ...situations.map((situation) => [situation, judged]),
      ...refactorings.filter(({ name }) => name.includes(wanted)).map((each) => [each, checkMoves]),
    ].map(([situation, judge]) => ({
      ...run(situation, judge, whyreplace),
      name: `${title}: ${situation.name}`,
    }));
  });
  report(results);
});

function run(situation, judge, whyreplace) {
  const folder = mkdtempSync(join(tmpdir(), "whyreplace-terraform-"));
  try {
    return judge(situation, join(folder, "root"), whyreplace);
  } catch ({ message }) {
    return { untrue: [], unsaved: [message], worse: [], step: "" };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** What came of one situation: each fault is a sentence. */
function judged(situation, folder, { review }) {
  const { name, before, after, meanwhile = [], options = [], target } = situation;
  write(folder, before);
  terraform(folder, "init", "-input=false");
  terraform(folder, "apply", "-auto-approve");
  rmSync(join(folder, "store"), { recursive: true, force: true });
  write(folder, after);
  terraform(folder, "init", "-input=false");
  for (const command of meanwhile) terraform(folder, ...command);
  const plan = planned(folder, options);
  const { resources } = review(plan);
  const happened = applied(folder);
  const untrue = resources.flatMap((resource) => {
    const said = resource.happens.action;
    // What is only read is no object.
    if (said === "read") return [];
    const is = happened(resource);
    return is === said ? [] : [`${resource.address}: said ${said}, and ${is} happened`];
  });
  const lost = resources.filter(({ happens: { action } }) => action === "replace" || action === "delete");
  const resource = target === undefined ? lost[0] : resources.find(({ address }) => address === target);
  const fix = resource?.fixes[0];
  if (fix === undefined) return { name, untrue, unsaved: ["there is no step"], worse: [], step: "" };
  follow(folder, fix, situation.manual);
  const replanned = planned(folder);
  const [destroyed, stillDestroyed] = [plan, replanned].map(destroyedIn);
  const id = idOf(plan, resource.address);
  const remains = stillDestroyed.has(id) || (fix.when === "recommended" && isUpdated(replanned, id));
  return {
    name,
    step: `${fix.kind} (${fix.when})`,
    untrue,
    unsaved: remains ? [`${resource.address} still changes`] : [],
    worse: [...stillDestroyed].filter((id) => !destroyed.has(id)).map((id) => `${id} is destroyed, too`),
  };
}

/**
 * Appends the blocks for the JSON plan, then instead those for its text, to a file without a final newline.
 * @param {import("../../../tests/terraform/renames.mjs").Refactoring} refactoring
 * @param {string} folder
 */
function checkMoves({ before, after, isLeftOut = false, repository }, folder) {
  const main = join(folder, "main.tf");
  write(folder, before);
  terraform(folder, "init", "-input=false");
  terraform(folder, "apply", "-auto-approve");
  write(folder, after);
  if (repository !== undefined) edit(main, "REPOSITORY", commit(join(folder, repository)));
  terraform(folder, "init", "-input=false");
  const configuration = readFileSync(main, "utf8").trimEnd();
  const plans = { JSON: planned(folder), text: terraform(folder, "plan", "-input=false") };
  if (destroyedIn(plans.JSON).size === 0) throw new Error("the refactoring destroys nothing");
  const unsaved = Object.entries(plans).flatMap(([format, input]) => {
    const result = spawnSync(process.execPath, [CLI, "--emit", "moves"], { ...QUIET, input });
    const blocks = succeeded("--emit moves", result);
    if (isLeftOut)
      return blocks === "" && result.stderr.includes("left out") ? [] : [`${format}: not left out`];
    writeFileSync(main, configuration + blocks);
    const changes = JSON.parse(planned(folder)).resource_changes;
    return changes
      .filter(({ change }) => change.actions[0] !== "no-op")
      .map(({ address, change }) => `${format}: ${change.actions} ${address}`);
  });
  return { step: isLeftOut ? "left out" : "moved", untrue: [], unsaved, worse: [] };
}

/**
 * Turns a directory into a Git repository, and returns its module source.
 * @param {string} folder
 */
function commit(folder) {
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.test"];
  for (const args of [["init"], ["add", "."], [...author, "commit", "-m", "Add the module"]])
    succeeded("git", spawnSync("git", args, { cwd: folder, ...QUIET }));
  return `git::${pathToFileURL(folder)}`;
}

function write(folder, files) {
  const byName = typeof files === "string" ? { "main.tf": files } : files;
  for (const [name, text] of Object.entries(byName)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** Applies the snippet, and the manual edit that the text asks for. */
function follow(folder, fix, manual) {
  if (manual === undefined || fix.snippets.length > 0) take(folder, fix);
  if (manual === undefined) return;
  if (!manual.advice.test(`${fix.text} ${fix.cost}`)) throw new Error(`unexpected advice: ${fix.text}`);
  edit(join(folder, manual.file ?? "main.tf"), manual.from, manual.to);
}

/** Runs a command, writes a `resource` or `module` block to an override file, or adds any other block. */
function take(folder, { snippets: [snippet], kind }) {
  if (snippet === undefined) throw new Error(`the step ${kind} has nothing to copy`);
  const { language, code } = snippet;
  if (language === "shell") return shell(folder, code);
  const module = /^# in module\.(\w+)/.test(code) ? "store" : ".";
  const isResource = /^(?:#.*\n)?(?:resource|module) /.test(code);
  writeFileSync(join(folder, module, isResource ? "step_override.tf" : "step.tf"), code);
}

function edit(file, from, to) {
  writeFileSync(file, readFileSync(file, "utf8").replace(from, to));
}

function isUpdated(plan, id) {
  const changes = JSON.parse(plan).resource_changes ?? [];
  return changes.some(({ change }) => change.before?.id === id && change.actions.includes("update"));
}

function planned(folder, options = []) {
  terraform(folder, "plan", "-input=false", "-out=plan.bin", ...options);
  return terraform(folder, "show", "-json", "plan.bin");
}

/** What became of each resource when the plan was applied, in a copy. */
function applied(folder) {
  const copy = `${folder}-applied`;
  cpSync(folder, copy, { recursive: true });
  const [before, after] = [() => {}, () => terraform(copy, "apply", "plan.bin")].map((act) => {
    act();
    return objectsIn(copy);
  });
  return ({ address, previousAddress }) => {
    const [old, now] = [before.get(previousAddress ?? address), after.get(address)];
    if (old === undefined) return now === undefined ? "nothing" : "create";
    if (now === undefined) return "delete";
    if (old.id !== now.id) return "replace";
    return JSON.stringify(old) === JSON.stringify(now) ? "no-op" : "update";
  };
}

/** The values of each object in the state. */
function objectsIn(folder) {
  const { values } = JSON.parse(terraform(folder, "show", "-json"));
  const objects = new Map();
  const open = values === undefined ? [] : [values.root_module];
  for (const { resources = [], child_modules = [] } of open) {
    for (const { address, values } of resources) objects.set(address, values);
    open.push(...child_modules);
  }
  return objects;
}

function destroyedIn(plan) {
  const changes = JSON.parse(plan).resource_changes ?? [];
  const destroyed = changes.filter(({ change }) => change.actions.includes("delete"));
  return new Set(destroyed.map(({ change }) => change.before.id));
}

function idOf(plan, address) {
  return JSON.parse(plan).resource_changes.find((each) => each.address === address).change.before.id;
}

function terraform(folder, ...args) {
  return succeeded(args.join(" "), spawnSync(tool.binary, args, { cwd: folder, ...QUIET }));
}

function shell(folder, command) {
  if (!command.startsWith(`${tool.cli} `)) throw new Error(`expected a ${tool.cli} command: ${command}`);
  const script = `${tool.cli}() { command "$0" "$@"; }\n${command}`;
  return succeeded(command, spawnSync("sh", ["-ec", script, tool.binary], { cwd: folder, ...QUIET }));
}

function succeeded(command, { status, stdout, stderr, error }) {
  if (status !== 0) throw new Error(`${command} failed:\n${error?.message ?? `${stdout}${stderr}`}`);
  return stdout;
}

function report(results) {
  const faults = (name) => results.filter((result) => result[name].length > 0);
  for (const { name, step, untrue, unsaved, worse } of results) {
    const all = [...untrue, ...unsaved, ...worse];
    console.log(`${all.length === 0 ? "ok  " : "FAIL"} ${name}: ${[step, ...all].join("; ")}`);
  }
  const [untrue, unsaved, worse] = ["untrue", "unsaved", "worse"].map((name) => faults(name).length);
  const count = results.length;
  console.log(`\nsaid what happened: ${count - untrue} of ${count}`);
  console.log(`the step saved the object: ${count - unsaved} of ${count}`);
  console.log(`nothing else got worse: ${count - worse} of ${count}`);
  if (untrue + worse + unsaved > 0) throw new Error("that is not good enough");
}
