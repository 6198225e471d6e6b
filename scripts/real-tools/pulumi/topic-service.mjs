// @ts-check
// A mock API on loopback, for the dynamic providers. It rewrites what it stores, as real services do:
//
//   POST /topics {"size": 6, "tags": "a,b", "zones": ["b", "a"], "note": "", "password": "x"}
//   {"id": "t-1", "endpoint": "t-1:9092", "size": "6", "tags": ["a", "b"], "zones": ["a", "b"]}

import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

/** @typedef {{ id: string, label?: string, name?: string, tags?: string, zones?: string[], script?: string } & Record<string, unknown>} Topic */

/**
 * Whether JSON spells a whole number as `6.0`, which Go refuses for an `int`.
 * @type {(json: string) => boolean}
 */
function hasWholeFloat(json) {
  const withoutStrings = json.replace(/"(?:[^"\\]|\\.)*"/g, "");
  return /\.0(?!\d)/.test(withoutStrings);
}

/** @type {(topic: Topic) => string} */
function responseFor({ password: _password, body: _body, tags, zones, script, ...rest }) {
  const response = {
    ...rest,
    endpoint: `${rest.id}:9092`,
    tags: tags?.split(","),
    zones: zones && [...zones].sort(),
  };
  const members = Object.entries(response)
    .filter(([, value]) => value !== "")
    .map(([key, value]) => [key, typeof value === "number" ? String(value) : value]);

  // A script is stored, but always reads as empty.
  return JSON.stringify({ ...Object.fromEntries(members), script: script && "" });
}

export class TopicService {
  url = "";
  /** @type {Map<string, Topic>} By ID. */
  topics = new Map();
  /** @type {Map<string | undefined, string | undefined>} The query string of each DELETE, by the topic's name. */
  deletions = new Map();
  /** @type {{ method: string, topic: Topic }[]} The requests that found their topic, in order. */
  calls = [];
  #count = 0;

  /** @type {(name: string) => Topic} */
  topic(name) {
    const found = [...this.topics.values()].find((each) => each.name === name);
    if (found === undefined) throw new Error(`The service has no topic named ${name}.`);
    return found;
  }

  /** @type {(method: string, path: string, body: string) => { status: number, body?: string }} */
  answer(method, path, body) {
    const [, , id = `t-${++this.#count}`, query] = path.split(/[/?]/);
    const isWrite = method === "POST" || (method === "PUT" && this.topics.has(id));
    if (isWrite) this.topics.set(id, { ...JSON.parse(body), id });

    const topic = this.topics.get(id);
    if (topic === undefined) return { status: 404 };

    this.calls.push({ method, topic });
    if (method !== "DELETE") return { status: 200, body: responseFor(topic) };

    this.topics.delete(id);
    this.deletions.set(topic.name, query);
    return { status: 204 };
  }
}

/** @type {<Result>(use: (service: TopicService) => Promise<Result>) => Promise<Result>} */
export const withTopicService = (use) => withService(new TopicService(), use);

/**
 * Serves a mock API on a free port while `use` runs. It refuses a whole number that is sent as a float.
 * @template {Pick<TopicService, "url" | "answer">} Service
 * @template Result
 * @param {Service} service
 * @param {(service: Service) => Promise<Result>} use
 */
export async function withService(service, use) {
  const server = createServer(async (request, response) => {
    const sent = await text(request);
    if (hasWholeFloat(sent)) {
      response.writeHead(400).end("Expected an integer.");
      return;
    }

    const { status, body } = service.answer(request.method ?? "", request.url ?? "", sent);
    response.writeHead(status).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  service.url = `http://127.0.0.1:${port}`;
  try {
    return await use(service);
  } finally {
    server.close();
  }
}
