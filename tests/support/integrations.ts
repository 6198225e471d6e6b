// Runs a CI integration in this process, or as its users start it.

import { execFile } from "node:child_process";
import { basename, join } from "node:path";
import { inject } from "vitest";
import { runAction } from "../../integrations/github-action.mjs";
import { runJob } from "../../integrations/gitlab-job.mjs";
import type { Host } from "../../integrations/host.mjs";
import { runCliIn } from "./run-cli.js";

/** `script` is the path of an entry point in the package. */
export type Launcher = (
  script: string,
  args: string[],
  options: { cwd: string; env: NodeJS.ProcessEnv },
) => Promise<{ status: unknown; log: string }>;

export const inProcess: Launcher = async (script, args, { cwd, env }) => {
  const [stdout, stderr]: [string[], string[]] = [[], []];
  const host: Host = {
    env,
    stdout: { write: (text) => stdout.push(text) },
    stderr: { write: (text) => stderr.push(text) },
    sleep: async () => {},
    runCli: (args, env) => runCliIn(cwd, args, { env }),
  };

  const previous = process.cwd();
  process.chdir(cwd);
  try {
    const status = await (basename(script) === "github.mjs" ? runAction(host) : runJob(host, args));
    return { status, log: [...stdout, ...stderr].join("") };
  } finally {
    process.chdir(previous);
  }
};

export const asProcess: Launcher = (script, args, options) =>
  new Promise((resolve) => {
    execFile(process.execPath, [join(inject("package"), script), ...args], options, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, log: stdout + stderr }),
    );
  });
