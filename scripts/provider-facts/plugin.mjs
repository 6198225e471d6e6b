// @ts-check
// A client for two calls of Terraform's plugin protocol, versions 5 and 6: validate and plan.
// It cannot configure a provider or apply a change.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import http2 from "node:http2";
import net from "node:net";
import { networkInterfaces, tmpdir } from "node:os";
import { join } from "node:path";
import { decodeField, encodeField, pack, unpack } from "./wire.mjs";

/** @typedef {import("./wire.mjs").Value} Value */

const ENVIRONMENT = {
  // A public constant of the protocol.
  TF_PLUGIN_MAGIC_COOKIE: "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2",
  PLUGIN_PROTOCOL_VERSIONS: "5,6",
  TF_LOG_SDK: "off",
  AWS_EC2_METADATA_DISABLED: "true",
  CHECKPOINT_DISABLE: "1",
  GOMAXPROCS: "1",
};
const CALL_TIMEOUT_MS = 300_000;
const GRPC_HEADER_SIZE = 5;
const SEVERITY_ERROR = 1;

/**
 * @param {Buffer} reply
 * @param {number} field The number of the reply's diagnostics.
 */
function errorsOf(reply, field) {
  return decodeField(reply, field)
    .filter((diagnostic) => decodeField(diagnostic, 1)[0]?.[0] === SEVERITY_ERROR)
    .map((diagnostic) => [2, 3].flatMap((part) => decodeField(diagnostic, part)).join(": "));
}

/**
 * An attribute name, a map key, or a list index below 128.
 *
 * @param {Buffer} step
 */
const stepOf = (step) =>
  String(decodeField(step, 1)[0] ?? decodeField(step, 2)[0] ?? decodeField(step, 3)[0]?.[0]);

/** A new network namespace has no interface that is up, not even loopback. */
export function requireIsolation() {
  if (Object.keys(networkInterfaces()).length > 0) {
    throw new Error("refusing to start a provider with network access. Use `unshare -n`.");
  }
}

/**
 * Starts a provider without credentials. `stop` must be called, even after a crash.
 *
 * @param {string} binary
 * @param {Record<string, string>} env
 */
export async function startPlugin(binary, env) {
  requireIsolation();
  const home = mkdtempSync(join(tmpdir(), "provider-"));
  const child = spawn(binary, [], {
    cwd: home,
    env: { ...ENVIRONMENT, HOME: home, TMPDIR: home, ...env },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const closed = once(child, "close");
  const [handshake] = await Promise.race([once(child.stdout, "data"), closed]);
  const [, protocol, , socket] = String(handshake).split("|");
  if (!socket || !child.pid) throw new Error(`${binary} did not start`);
  const session = http2.connect("http://localhost", { createConnection: () => net.connect(socket) });
  // A crash surfaces as an empty reply.
  session.on("error", () => {});

  /**
   * @param {string} method
   * @param {string} type
   * @param {Value[]} values
   * @returns {Promise<Buffer | undefined>} Undefined if the provider crashed.
   */
  async function call(method, type, values) {
    const dynamicValues = values.map((value, index) => encodeField(index + 2, encodeField(1, pack(value))));
    const body = Buffer.concat([
      Buffer.alloc(GRPC_HEADER_SIZE),
      encodeField(1, Buffer.from(type)),
      ...dynamicValues,
    ]);
    body.writeUInt32BE(body.length - GRPC_HEADER_SIZE, 1);
    const request = session.request({
      ":method": "POST",
      ":path": `/tfplugin${protocol}.Provider/${method}`,
      "content-type": "application/grpc",
      te: "trailers",
    });
    request.setTimeout(CALL_TIMEOUT_MS, () => request.close());
    /** @type {Buffer[]} */
    const chunks = [];
    request.on("data", (/** @type {Buffer} */ chunk) => chunks.push(chunk)).on("error", () => {});
    await new Promise((resolve) => request.on("close", resolve).end(body));
    return chunks.length > 0 ? Buffer.concat(chunks).subarray(GRPC_HEADER_SIZE) : undefined;
  }

  return {
    pid: child.pid,

    /**
     * @param {string} type
     * @param {Value} config
     */
    async validate(type, config) {
      const method = protocol === "5" ? "ValidateResourceTypeConfig" : "ValidateResourceConfig";
      if (!(await call(method, type, [config])))
        throw new Error(`the provider crashed while validating ${type}`);
    },

    /**
     * @param {string} type
     * @param {{ prior: Value, proposed: Value, config: Value }} change
     * @returns {Promise<string[] | "crashed" | "rejected">} The dotted paths that force replacement.
     */
    async plan(type, { prior, proposed, config }) {
      const reply = await call("PlanResourceChange", type, [prior, proposed, config]);
      if (!reply) return "crashed";
      const severities = decodeField(reply, 4).flatMap((diagnostic) => decodeField(diagnostic, 1));
      if (severities.some(([severity]) => severity === SEVERITY_ERROR)) return "rejected";
      const paths = decodeField(reply, 2).map((path) => decodeField(path, 1));
      return paths.map((steps) => steps.flatMap((step) => decodeField(step, 1)).join("."));
    },

    /**
     * @param {string} type
     * @param {Value} config
     * @returns {Promise<string[] | undefined>} Undefined if the provider crashed.
     */
    async validationErrors(type, config) {
      const method = protocol === "5" ? "ValidateResourceTypeConfig" : "ValidateResourceConfig";
      const reply = await call(method, type, [config]);
      return reply && errorsOf(reply, 1);
    },

    /**
     * Like `plan`, with the planned state, the errors and the keys of the forcing paths.
     *
     * @param {string} type
     * @param {{ prior: Value, proposed: Value, config: Value }} change
     */
    async planInDetail(type, { prior, proposed, config }) {
      const reply = await call("PlanResourceChange", type, [prior, proposed, config]);
      if (!reply) return undefined;
      const [planned] = decodeField(reply, 1).flatMap((value) => decodeField(value, 1));
      return {
        errors: errorsOf(reply, 4),
        planned: planned ? unpack(planned) : null,
        forcing: decodeField(reply, 2).map((path) => decodeField(path, 1).map(stepOf)),
      };
    },

    async stop() {
      session.destroy();
      child.kill("SIGKILL");
      await closed;
      rmSync(home, { recursive: true, force: true });
    },
  };
}
