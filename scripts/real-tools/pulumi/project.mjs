// @ts-check
// A Pulumi project with its own file backend. It needs no account, and downloads nothing.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { root } from "../../process.mjs";

const { PATH } = process.env;
const TIMEOUT_MS = 300_000;
const CLI_SCRIPT = '#!/bin/sh\nexec node "$WHYREPLACE_CLI" "$@"\n';

export const OFFLINE = {
  PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true",
  PULUMI_SKIP_UPDATE_CHECK: "true",
};

/** @typedef {Record<string, string>} Variables */

export class Project {
  /**
   * @param {string} parent An empty folder, for the program, its state and Pulumi's home.
   * @param {Variables} env Added to every command.
   */
  constructor(parent, env) {
    this.folder = join(parent, "program");
    this.backend = join(parent, "backend");
    const bin = join(parent, "bin");
    for (const folder of [this.folder, this.backend, bin]) mkdirSync(folder);
    writeFileSync(join(bin, "whyreplace"), CLI_SCRIPT, { mode: 0o755 });

    // The developer's own settings could select a real stack or account.
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("PULUMI_"));
    this.env = {
      ...Object.fromEntries(inherited),
      ...OFFLINE,
      PATH: [bin, PATH].join(delimiter),
      PULUMI_BACKEND_URL: pathToFileURL(this.backend).href,
      PULUMI_CONFIG_PASSPHRASE: "test",
      PULUMI_HOME: join(parent, "home"),
      WHYREPLACE_CLI: join(root, "dist/package/cli.js"),
      ...env,
    };
  }

  /** @type {(name: string) => string} */
  read(name) {
    return readFileSync(join(this.folder, name), "utf8");
  }

  /** @type {(name: string, contents: string) => void} */
  write(name, contents) {
    const path = join(this.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, contents);
  }

  /** @type {(source: string | URL, name?: string) => void} */
  copy(source, name = ".") {
    cpSync(source, join(this.folder, name), { recursive: true });
  }

  /**
   * Runs a script as CI does, in `bash -e` without a terminal. `whyreplace` is the built CLI.
   * @type {(script: string, env?: Variables) => Promise<{ status: number | null, stdout: string, stderr: string }>}
   */
  async run(script, env = {}) {
    const child = spawn("bash", ["-ec", script], {
      cwd: this.folder,
      env: { ...this.env, ...env },
      stdio: ["ignore", "pipe", "pipe"],
      timeout: TIMEOUT_MS,
    });
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, "close"),
    ]);
    return { status: child.exitCode, stdout, stderr };
  }

  /**
   * Returns the standard output of a script, and throws if it fails.
   * @type {(script: string, env?: Variables) => Promise<string>}
   */
  async output(script, env) {
    const { status, stdout, stderr } = await this.run(script, env);
    if (status !== 0) throw new Error(`\`${script}\` exited with ${status}:\n${stdout}${stderr}`);
    return stdout;
  }
}
