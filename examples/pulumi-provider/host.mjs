// Runs a serialized provider in Pulumi's dynamic provider host and calls it over gRPC. Installs the Pulumi SDK
// and whyreplace in a temporary directory. Usage: `node host.mjs before` or `node host.mjs after`.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { applyEdits } from "./engine.mjs";
import { startService } from "./service.mjs";

const SDK = "@pulumi/pulumi@3.248.0";
const WHYREPLACE = fileURLToPath(new URL("../..", import.meta.url));

const folder = mkdtempSync(join(tmpdir(), "pulumi-provider-"));
try {
  const install = ["install", "--silent", "--ignore-scripts", "--install-links", SDK, WHYREPLACE];
  execFileSync("npm", [...install, "--prefix", folder], { stdio: "inherit" });
  await runInHost(createRequire(join(folder, "program.js")));
} finally {
  rmSync(folder, { recursive: true });
}

async function runInHost(require) {
  const { provider } = await import(`./${process.argv[2] ?? "after"}.mjs`);
  const { text } = await require("@pulumi/pulumi").runtime.serializeFunction(() => provider);
  const service = await startService();
  // The host requires an engine address but never connects to it.
  const program = [require.resolve("@pulumi/pulumi/cmd/dynamic-provider"), "127.0.0.1:0"];
  const host = spawn(process.execPath, program, {
    cwd: folder,
    env: { ...process.env, TOPICS_URL: service.url },
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    const [port] = await once(host.stdout, "data"); // The host prints its port first.
    await applyEdits(remote(require, `127.0.0.1:${String(port).trim()}`, text));
  } finally {
    host.kill();
    service.stop();
  }
}

/** Wraps a gRPC client in the dynamic provider interface. */
function remote(require, address, text) {
  const { credentials } = createRequire(require.resolve("@pulumi/pulumi"))("@grpc/grpc-js");
  const { ResourceProviderClient } = require("@pulumi/pulumi/proto/provider_grpc_pb");
  const messages = require("@pulumi/pulumi/proto/provider_pb");
  const { Struct } = require("google-protobuf/google/protobuf/struct_pb");
  const client = new ResourceProviderClient(address, credentials.createInsecure());

  /** Calls an RPC method, encoding object fields as protobuf Structs. */
  async function call(method, fields) {
    const request = new messages[`${method}Request`]();
    for (const [name, value] of Object.entries(fields))
      request[`set${name}`](typeof value === "object" ? Struct.fromJavaScript(value) : value);
    return new Promise((resolve, reject) =>
      client[method.toLowerCase()](request, (error, response) => (error ? reject(error) : resolve(response))),
    );
  }

  return {
    async check(olds, news) {
      const response = await call("Check", { Olds: olds, News: { ...news, __provider: text } });
      return {
        inputs: response.getInputs().toJavaScript(),
        failures: response.getFailuresList().map((failure) => failure.toObject()),
      };
    },
    async diff(Id, Olds, News) {
      const response = await call("Diff", { Id, Olds, News });
      return {
        changes: response.getChanges() === messages.DiffResponse.DiffChanges.DIFF_SOME,
        replaces: response.getReplacesList(),
        deleteBeforeReplace: response.getDeletebeforereplace(),
      };
    },
    async create(Properties) {
      const response = await call("Create", { Properties });
      return { id: response.getId(), outs: response.getProperties().toJavaScript() };
    },
    async update(Id, Olds, News) {
      return { outs: (await call("Update", { Id, Olds, News })).getProperties().toJavaScript() };
    },
    async read(Id, Properties) {
      const response = await call("Read", { Id, Properties });
      return { id: response.getId(), props: response.getProperties().toJavaScript() };
    },
    async delete(Id, Properties) {
      await call("Delete", { Id, Properties });
    },
  };
}
