// @ts-check
// Compares the CPU time of the inspector, `compare()` and the CLI with that of another checkout's release build:
// `node benches/against.mjs DIR [WORDS]`. With WORDS, only the rows that have them are measured.

import { resolve } from "node:path";
import { root } from "../scripts/process.mjs";
import { pairCli } from "./cli.mjs";
import { printRow } from "./measure.mjs";
import { loadBuild } from "./paired.mjs";
import { pairDocuments } from "./plan-document.mjs";
import { benchmarkStack, STACK_ROW } from "./stack.mjs";

const [folder, filter = ""] = process.argv.slice(2);
if (folder === undefined) throw new Error("usage: node benches/against.mjs DIR [WORDS]");

const other = resolve(folder);
printRow("least CPU time", "this build", other, "ratio");
await pairDocuments(filter, [root, other]);
if (STACK_ROW.includes(filter)) benchmarkStack(await loadBuild(root), await loadBuild(other));
pairCli(filter, [root, other]);
