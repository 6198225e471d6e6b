// @ts-check
// A mock API that identifies a topic by its name. It rewrites or generates that name, never returns `template`,
// adds a default inside `storage`, and overwrites a topic of the same name:
//
//   POST /topics {"name": "Orders.test", "template": "small", "storage": {"class": "ssd"}}
//   {"id": "orders.test.", "name": "orders.test.", "storage": {"encrypted": true, "class": "ssd"}}

/** @typedef {{ name: string, label: string, storage?: object } & Record<string, unknown>} Topic */

/** @type {(topic: Topic) => { status: number, body: string }} */
function responseFor({ template: _template, storage, ...topic }) {
  const response = { ...topic, id: topic.name, storage: storage && { encrypted: true, ...storage } };
  return { status: 200, body: JSON.stringify(response) };
}

export class NamedTopicService {
  url = "";
  /** @type {Map<string, Topic>} By name. */
  topics = new Map();
  /** @type {{ method: string, label: string }[]} The requests other than GET, in order. */
  writes = [];
  #count = 0;

  /** @type {(method: string, path: string, body: string) => { status: number, body: string }} */
  answer(method, path, body) {
    const [, , name = ""] = path.split("/");
    const topic = method === "POST" ? this.#create(JSON.parse(body)) : this.topics.get(name);
    if (topic === undefined) return { status: 404, body: JSON.stringify({ message: `${name} is missing` }) };

    if (method !== "GET") this.writes.push({ method, label: topic.label });
    if (method === "PATCH" || method === "PUT") Object.assign(topic, JSON.parse(body), { name });
    if (method === "DELETE") this.topics.delete(name);
    return responseFor(topic);
  }

  /** @type {(inputs: { name?: string, label: string }) => Topic} */
  #create({ name = `topic-${++this.#count}`, ...inputs }) {
    const topic = { ...inputs, name: `${name.toLowerCase()}.` };
    this.topics.set(topic.name, topic);
    return topic;
  }
}
