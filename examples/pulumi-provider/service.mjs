// A mock topic API that normalizes values and is eventually consistent.

import { createServer } from "node:http";

/** Starts the mock API on localhost, by default on a free port. It logs every write request. */
export async function startService(port = 0) {
  const topics = new Map();
  const server = createServer(async (request, response) => {
    const [, , name] = request.url.split("/");
    const text = (await request.toArray()).join("");
    if (request.method !== "GET") console.log(`  ${request.method} ${text}`.trimEnd());
    const isMissing = request.method !== "POST" && !topics.has(name);
    const [status, body] = isMissing
      ? [404, { message: `topic "${name}" does not exist` }]
      : METHODS[request.method](topics, name, text && JSON.parse(text));
    response.writeHead(status).end(JSON.stringify(body));
  });
  await new Promise((resolve) => server.listen(port, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close() };
}

const METHODS = {
  POST(topics, _, inputs) {
    if (topics.has(inputs.name)) return [409, { message: `topic "${inputs.name}" already exists` }];
    topics.set(inputs.name, { ...inputs, created_at: "2026-01-31T09:00:00Z" });
    return [201, toResponse(topics.get(inputs.name))];
  },
  GET(topics, name) {
    const topic = topics.get(name);
    const body = toResponse(topic);
    // New partitions appear only on the second read.
    Object.assign(topic, { partitions: topic.growsTo ?? topic.partitions, growsTo: undefined });
    return [200, body];
  },
  PATCH(topics, name, { partitions, ...others }) {
    const topic = topics.get(name);
    Object.assign(topic, others);
    // A decrease is silently ignored.
    if (partitions > topic.partitions) topic.growsTo = partitions;
    return [200, {}];
  },
  DELETE(topics, name) {
    topics.delete(name);
    return [200, {}];
  },
};

function toResponse({ name, cleanup_policy, partitions, retention_ms, created_at }) {
  return {
    name,
    cleanup_policy: cleanup_policy.toUpperCase(),
    partitions: String(partitions),
    retention_ms: String(retention_ms),
    created_at,
  };
}
