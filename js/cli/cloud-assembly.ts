// Reads the stacks of a `cdk.out` folder.

import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { join, sep } from "node:path";
import { decodeLossy, decodeText } from "../text/encoding.js";
import { readError, readInput } from "./documents.js";
import { UserError } from "./exit.js";
import { isDirectory } from "./stack-files.js";

export interface AssemblyStack {
  /** For a stack in a stage, the CDK's name for it, such as `Prod/Web`. */
  displayName: string | undefined;
  template: string;
  /** The templates of nested stacks, by file name. */
  nested: Record<string, string>;
  /** The pseudo parameters that the manifest determines. */
  environment: Record<string, string>;
  /** The tags of the stack itself, which its template lacks. Undefined without a manifest. */
  tags: Record<string, string> | undefined;
  /** Whether it has termination protection. Undefined without a manifest. */
  isProtected: boolean | undefined;
}

interface AssemblyArtifact {
  type?: string;
  displayName?: unknown;
  environment?: string;
  properties?: {
    templateFile?: string;
    directoryName?: string;
    stackName?: string;
    tags?: object;
    terminationProtection?: boolean;
  };
}

const MANIFEST = "manifest.json";
const TEMPLATE = ".template.json";
const NESTED = ".nested.template.json";

export const isAssembly = (path: string): boolean =>
  isDirectory(path) &&
  (existsSync(join(path, "cdk.out")) ||
    list(path).some((name) => name.endsWith(TEMPLATE) || name === MANIFEST));

/** Returns the stacks by artifact ID, including those of stages. */
export async function readAssembly(folder: string): Promise<Map<string, AssemblyStack>> {
  const stacks = new Map<string, AssemblyStack>();
  const nested = await nestedTemplates(folder);
  const hasManifest = existsSync(join(folder, MANIFEST));
  for (const [id, artifact] of Object.entries(artifactsIn(folder))) {
    if (artifact?.type === "cdk:cloud-assembly") {
      for (const entry of await readAssembly(inside(folder, artifact.properties?.directoryName)))
        stacks.set(...entry);
    } else if (artifact?.type === "aws:cloudformation:stack") {
      const template = await readTemplate(inside(folder, artifact.properties?.templateFile));
      stacks.set(id, {
        displayName: stagedName(artifact),
        template,
        nested: usedBy(template, nested),
        environment: environmentOf(id, artifact),
        tags: hasManifest ? tagsOf(artifact) : undefined,
        isProtected: hasManifest ? artifact.properties?.terminationProtection === true : undefined,
      });
    }
  }
  return stacks;
}

/** The manifest excludes stale templates from earlier runs. Without one, every template is a stack. */
function artifactsIn(folder: string): Record<string, AssemblyArtifact | null> {
  const file = join(folder, MANIFEST);
  if (!existsSync(file)) {
    if (list(folder).some((name) => name.startsWith("assembly-")))
      throw new UserError(`${file}: no such file.`);
    const templates = list(folder).filter((name) => name.endsWith(TEMPLATE) && !name.endsWith(NESTED));
    return Object.fromEntries(
      templates.map((templateFile) => [
        templateFile.slice(0, -TEMPLATE.length),
        { type: "aws:cloudformation:stack", properties: { templateFile } },
      ]),
    );
  }
  try {
    const { artifacts, missing } = JSON.parse(decodeLossy(readFileSync(file)).trimStart());
    if (missing?.length > 0)
      throw new Error("context lookups are unresolved, so the templates have placeholder values");
    return artifacts ?? {};
  } catch (error) {
    throw readError(file, error instanceof SyntaxError ? new Error("invalid JSON") : (error as Error));
  }
}

async function readTemplate(file: string): Promise<string> {
  const text = decodeText(await readInput(file));
  if (text === undefined) throw readError(file, new Error("invalid UTF-8 or UTF-16"));
  return text;
}

async function nestedTemplates(folder: string): Promise<Map<string, string>> {
  const templates = new Map<string, string>();
  for (const name of list(folder).filter((each) => each.endsWith(NESTED)))
    templates.set(name, await readTemplate(join(folder, name)));
  return templates;
}

function usedBy(template: string, available: ReadonlyMap<string, string>): Record<string, string> {
  const used: Record<string, string> = {};
  const pending = [template];
  for (const text of pending) {
    for (const [, name = ""] of text.matchAll(/"aws:asset:path"\s*:\s*"([^"]*)"/g)) {
      const child = available.get(name);
      if (child === undefined || name in used) continue;
      used[name] = child;
      pending.push(child);
    }
  }
  return used;
}

function environmentOf(id: string, { environment, properties }: AssemblyArtifact): Record<string, string> {
  if (environment === undefined) return {};
  const [, account, region] = /^aws:\/\/(.+)\/(.+)$/.exec(environment) ?? [];
  return {
    "AWS::StackName": String(properties?.stackName ?? id),
    ...(account && account !== "unknown-account" && { "AWS::AccountId": account }),
    ...(region && region !== "unknown-region" && { "AWS::Region": region }),
  };
}

/** The CDK appends the stack's own name in parentheses. */
function stagedName({ displayName }: AssemblyArtifact): string | undefined {
  const path = typeof displayName === "string" ? displayName.replace(/ \([^()]*\)$/, "") : "";
  return path.includes("/") ? path : undefined;
}

const tagsOf = ({ properties }: AssemblyArtifact): Record<string, string> =>
  Object.fromEntries(Object.entries(properties?.tags ?? {}).map(([key, value]) => [key, String(value)]));

/** A manifest may refer only to paths below its folder, which also rules out cycles. */
function inside(folder: string, name: unknown): string {
  const path = join(folder, String(name));
  if (existsSync(path) && realpathSync(path).startsWith(realpathSync(folder) + sep)) return path;
  throw new UserError(`${join(folder, MANIFEST)}: ${JSON.stringify(name)} is not in this directory.`);
}

function list(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    throw readError(folder, error as Error);
  }
}
