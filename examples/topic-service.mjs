// @ts-check
// The mock API of the provider guide. It adds an ID to each topic, returns numbers as strings and `tags` as a list,
// and never returns a password. It listens on the port of TOPICS_URL, and prints each write request.

import { createServer } from "node:http";
import { text } from "node:stream/consumers";

/** @typedef {{ id: string, tags?: string, password?: string }} Topic */

const { TOPICS_URL } = process.env;
if (!TOPICS_URL) throw new Error("Set TOPICS_URL, such as http://127.0.0.1:8642.");

/** @type {Map<string, Topic>} */
const topics = new Map();
let created = 0;

createServer(async (request, response) => {
  const { method, url = "" } = request;
  const id = method === "POST" ? `t-${++created}` : url.replace("/topics/", "");
  if (method !== "GET") console.log(method, id);

  const isWrite = method === "POST" || (method === "PUT" && topics.has(id));
  if (isWrite) topics.set(id, { ...JSON.parse(await text(request)), id });

  const topic = topics.get(id);
  if (topic === undefined) {
    response.writeHead(404).end();
  } else if (method === "DELETE") {
    topics.delete(id);
    response.writeHead(204).end();
  } else {
    response.end(responseFor(topic));
  }
}).listen(Number(new URL(TOPICS_URL).port), "127.0.0.1", () => console.log(`Listening on ${TOPICS_URL}`));

/** @type {(topic: Topic) => string} */
function responseFor({ tags, password: _password, ...rest }) {
  const topic = { ...rest, tags: tags?.split(",") };
  return JSON.stringify(topic, (_key, value) => (typeof value === "number" ? String(value) : value));
}
