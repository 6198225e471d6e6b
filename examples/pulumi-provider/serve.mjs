// @ts-check
// Serves the mock API on the port of TOPICS_URL, until it is stopped.

import { startService } from "./service.mjs";

const { TOPICS_URL } = process.env;
if (!TOPICS_URL) throw new Error("Set TOPICS_URL, such as http://127.0.0.1:8642.");
await startService(Number(new URL(TOPICS_URL).port));
