import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inject } from "vitest";

/** Runs the packed CLI. An object argument is written to a JSON file and replaced by its path. */
export function runCli(...args: (string | object)[]) {
  const folder = mkdtempSync(join(tmpdir(), "whyreplace-"));
  const words = args.map((argument, index) => {
    if (typeof argument === "string") return argument;
    writeFileSync(
      join(folder, `${index}.json`),
      argument instanceof Uint8Array ? argument : JSON.stringify(argument),
    );
    return `${index}.json`;
  });
  const result = spawnSync(
    process.execPath,
    [join(inject("package"), "dist", "package", "cli.js"), ...words],
    { cwd: folder, encoding: "utf8" },
  );
  rmSync(folder, { recursive: true });
  return result;
}

/** A Terraform plan with these changes, by address. */
export const terraformPlan = (changes: Record<string, object>) => ({
  format_version: "1.2",
  resource_changes: Object.entries(changes).map(([address, change]) => ({
    address,
    type: address.split(".")[0],
    change,
  })),
});
