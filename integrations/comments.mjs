// @ts-check
// The parts of the GitHub and GitLab comment APIs that work the same way.

import { setTimeout as sleep } from "node:timers/promises";
import { commentMarker } from "whyreplace";
import { fetchWithProxy } from "./proxy.mjs";
import { RequestError, responseError, withRetries } from "./retry.mjs";

/** @typedef {{ id: number, type?: string }} Account */
/** @typedef {{ id: number, body?: string, user?: Account, author?: Account }} Comment */
/**
 * @typedef {object} Thread
 * @property {string} path Lists and creates comments.
 * @property {(id: number) => [method: string, path: string]} edit
 * @property {(comment: Comment) => boolean} isOwn
 * @property {string} stepMarker Marks this step's comment if it has no title.
 */

const PAGE_SIZE = 100;
const TIMEOUT_MS = 30_000;
/** The marker of an untitled report. A comment that still has it belongs to no step. */
const UNTITLED = commentMarker();
/** The time for a parallel job to finish adopting the same comment. */
const ADOPTION_WAIT_MS = 2000;

export class CommentApi {
  /**
   * @param {string} baseUrl
   * @param {string} token
   * @param {NodeJS.ProcessEnv} env Names the proxy, if any.
   * @param {string} [tokenName] What an error calls the token.
   */
  constructor(baseUrl, token, env, tokenName = "the token") {
    // fetch() would quote an invalid header value in its error.
    if (!/^[!-~]+$/.test(token)) throw new Error(`${tokenName} is missing or malformed`);
    this.baseUrl = baseUrl;
    this.token = token;
    this.env = env;
  }

  /**
   * @param {string} path
   * @returns {Promise<unknown>}
   */
  get(path) {
    return withRetries(() => this.#request("GET", path));
  }

  /** @returns {Promise<Account>} The owner of the token. */
  async account() {
    return /** @type {Account} */ (await this.get("/user"));
  }

  /**
   * Replaces the earlier version of `body`, or creates a comment if there is none. An untitled report is posted
   * under the step's marker, and adopts an untitled comment that belongs to no step.
   * @param {Thread} thread
   * @param {string} body
   * @param {{ updateOnly?: boolean }} [options] With `updateOnly`, no comment is created.
   * @returns {Promise<void>}
   */
  async publish(thread, body, { updateOnly = false } = {}) {
    const isUntitled = body.startsWith(UNTITLED);
    const text = isUntitled ? body.replace(UNTITLED, thread.stepMarker) : body;
    const marker = text.slice(0, text.indexOf("\n"));

    // Each attempt searches again, because a failed POST may have created the comment.
    const write = async () => {
      const previous = await this.#findPrevious(thread, marker, isUntitled);
      if (!previous && updateOnly) return undefined;
      const [method, path] = previous ? thread.edit(previous.id) : ["POST", thread.path];
      await this.#request(method, path, text);
      return previous;
    };
    const replaced = await withRetries(write);

    // Parallel jobs can adopt the same comment, and the last one keeps it. Write again, so that the others get
    // comments of their own.
    if (replaced?.body?.startsWith(UNTITLED)) {
      await sleep(ADOPTION_WAIT_MS);
      await withRetries(write);
    }
  }

  /**
   * Finds the comment that starts with `marker`, or else the first one that can be adopted.
   * @param {Thread} thread
   * @param {string} marker
   * @param {boolean} mayAdopt
   * @returns {Promise<Comment | undefined>}
   */
  async #findPrevious({ path, isOwn }, marker, mayAdopt) {
    /** @type {Comment | undefined} */
    let adoptable;
    /** @type {Set<number>} */
    const seen = new Set();
    for (let page = 1; ; page++) {
      const comments = /** @type {Comment[]} */ (
        await this.get(`${path}?per_page=${PAGE_SIZE}&page=${page}`)
      );
      const own = comments.filter(isOwn);
      const found = own.find(({ body }) => body?.startsWith(marker));
      if (found) return found;
      if (mayAdopt) adoptable ??= own.find(({ body }) => body?.startsWith(UNTITLED));

      // GitLab filters notes after paging, so a short page is not necessarily the last. Gitea ignores `page`,
      // so its last page is not followed by an empty one.
      if (comments.every(({ id }) => seen.has(id))) return adoptable;
      for (const { id } of comments) seen.add(id);
    }
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {string} [body] The text of a comment.
   * @returns {Promise<unknown>}
   */
  async #request(method, path, body) {
    /** @type {(error: NodeJS.ErrnoException) => never} */
    const failed = (error) => {
      const { code, message } = /** @type {NodeJS.ErrnoException} */ (error.cause ?? error);
      throw new RequestError(`${method} ${path} failed: ${typeof code === "string" ? code : message}`, true);
    };
    const request = {
      method,
      headers: {
        authorization: `Bearer ${this.token}`,
        "content-type": "application/json",
        "user-agent": "whyreplace",
      },
      body: body === undefined ? null : JSON.stringify({ body }),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    };
    const response = await fetchWithProxy(new URL(this.baseUrl + path), request, this.env).catch(failed);
    const text = await response.text().catch(failed);
    if (!response.ok) throw responseError(`${method} ${path}`, response, text);
    try {
      return JSON.parse(text);
    } catch {
      // The parser's message would quote the response.
      throw new RequestError(`${method} ${path} did not return JSON`, true);
    }
  }
}
