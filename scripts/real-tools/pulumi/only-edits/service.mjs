// @ts-check
// The service of ../no-loss, with more habits. It masks `key`, and lowercases the names of `headers`. The first
// read of a topic with `isFlaky` fails.

import { NamedTopicService } from "../no-loss/service.mjs";

export class RewritingService extends NamedTopicService {
  /** @type {Set<string>} */
  #failedOnce = new Set();

  /**
   * @override
   * @type {NamedTopicService["answer"]}
   */
  answer(method, path, body) {
    const answer = super.answer(method, path, body);
    const { key, headers, ...topic } = JSON.parse(answer.body);
    if (method === "GET" && topic.isFlaky && !this.#failedOnce.has(path)) {
      this.#failedOnce.add(path);
      return { status: 503, body: "{}" };
    }

    const lowercased = Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]);
    const rewritten = { key: key && "****", headers: headers && Object.fromEntries(lowercased) };
    return { ...answer, body: JSON.stringify({ ...topic, ...rewritten }) };
  }
}
