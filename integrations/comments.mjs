// @ts-check
// The parts of the GitHub and GitLab comment APIs that work the same way.

import { fetchWithProxy } from "./proxy.mjs";
import { RequestError, responseError, withRetries } from "./retry.mjs";

/** @typedef {{ id: number, type?: string }} Account */
/** @typedef {{ id: number, body?: string, user?: Account, author?: Account }} Comment */
/**
 * @typedef {object} Thread
 * @property {string} path Lists and creates comments.
 * @property {(id: number) => [method: string, path: string]} edit
 * @property {(comment: Comment) => boolean} isOwn
 */

const PAGE_SIZE = 100;
const TIMEOUT_MS = 30_000;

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
   * Replaces the earlier version of `body`, or creates a comment if there is none.
   * @param {Thread} thread
   * @param {string} body
   * @param {{ updateOnly?: boolean }} [options] With `updateOnly`, no comment is created.
   * @returns {Promise<void>}
   */
  async publish(thread, body, { updateOnly = false } = {}) {
    // Each attempt searches again, because a failed POST may have created the comment.
    await withRetries(async () => {
      const previous = await this.#findPrevious(thread, body);
      if (!previous && updateOnly) return;
      const [method, path] = previous ? thread.edit(previous.id) : ["POST", thread.path];
      await this.#request(method, path, body);
    });
  }

  /**
   * Finds an earlier version of `body` by the marker in its first line.
   * @param {Thread} thread
   * @param {string} body
   * @returns {Promise<Comment | undefined>}
   */
  async #findPrevious({ path, isOwn }, body) {
    const marker = body.slice(0, body.indexOf("\n"));
    /** @type {Set<number>} */
    const seen = new Set();
    for (let page = 1; ; page++) {
      const comments = /** @type {Comment[]} */ (
        await this.get(`${path}?per_page=${PAGE_SIZE}&page=${page}`)
      );
      const found = comments.find((comment) => comment.body?.startsWith(marker) && isOwn(comment));
      if (found) return found;

      // GitLab filters notes after paging, so a short page is not necessarily the last. Gitea ignores `page`,
      // so its last page is not followed by an empty one.
      if (comments.every(({ id }) => seen.has(id))) return undefined;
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
