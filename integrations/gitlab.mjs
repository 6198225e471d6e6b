#!/usr/bin/env node
// @ts-check
// Runs the CLI with the given arguments, and creates or updates a merge request note. Exits with the gate's result.

import { parseArgs } from "node:util";
import { CommentApi } from "./comments.mjs";
import { createReport } from "./report.mjs";

const { CI_API_V4_URL, CI_MERGE_REQUEST_PROJECT_ID, CI_MERGE_REQUEST_IID, COMMENT_TOKEN = "" } = process.env;

const { title } = parseArgs({ options: { title: { type: "string" } }, strict: false }).values;
const { body, messages, exitCode } = createReport(process.argv.slice(2), title?.toString());
process.exitCode = exitCode;
process.stdout.write(body);
await comment().catch((error) => messages.push(`whyreplace: warning: could not comment: ${error.message}.`));
for (const message of messages) process.stderr.write(`${message}\n`);

/** @returns {Promise<void>} */
async function comment() {
  if (!CI_API_V4_URL || !CI_MERGE_REQUEST_IID) throw new Error("this is not a merge request pipeline");
  const api = new CommentApi(CI_API_V4_URL, COMMENT_TOKEN.trim());
  const notes = `/projects/${CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${CI_MERGE_REQUEST_IID}/notes`;
  const account = await api.account();
  const previous = await api.findPrevious(notes, body, ({ author }) => author?.id === account.id);
  if (previous) await api.request("PUT", `${notes}/${previous.id}`, body);
  else await api.request("POST", notes, body);
}
