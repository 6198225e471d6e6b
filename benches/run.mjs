// @ts-check
// `npm run bench -- NAME [ARGS]`: makes a release build, and runs one benchmark on it.

import { npm, runAsScript } from "../scripts/process.mjs";
import { BUILD_ALL, BUILD_PACKAGE, node, runTask } from "../scripts/tasks.mjs";

/** @typedef {import("../scripts/tasks.mjs").Command} Command */

const INSTALL_PEERS = [...npm(), "install", "--prefix", "benches", "--silent"];

/** @type {(name: string) => Command} */
const bench = (name) => node(`benches/${name}.mjs`);

/** @type {Record<string, Command[]>} */
const BENCHMARKS = {
  peers: [BUILD_PACKAGE, INSTALL_PEERS, bench("bench")],
  cloudformation: [BUILD_PACKAGE, INSTALL_PEERS, bench("cloudformation")],
  growth: [BUILD_PACKAGE, bench("growth")],
  plan: [BUILD_PACKAGE, bench("plan")],
  rules: [BUILD_PACKAGE, bench("rules")],
  page: [BUILD_ALL, bench("first-verdict"), bench("page"), bench("inspector")],
};

await runAsScript(import.meta.url, (/** @type {string[]} */ args) => runTask("bench", BENCHMARKS, args));
