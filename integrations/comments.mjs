// @ts-check
// The parts of the GitHub and GitLab comment APIs that work the same way.

/** @typedef {{ id: number, type?: string }} Account */
/** @typedef {{ id: number, body?: string, user?: Account, author?: Account }} Comment */

const PAGE_SIZE = 100;
const TIMEOUT_MS = 30_000;

export class CommentApi {
  /**
   * @param {string} baseUrl
   * @param {string} token
   */
  constructor(baseUrl, token) {
    this.baseUrl = baseUrl;
    this.token = token;
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {string} [body] The text of a comment.
   * @returns {Promise<unknown>}
   */
  async request(method, path, body) {
    // fetch() would quote an invalid header value in its error.
    if (!/^[!-~]+$/.test(this.token)) throw new Error("the token is missing or malformed");
    const response = await fetch(this.baseUrl + path, {
      method,
      headers: { authorization: `Bearer ${this.token}`, "content-type": "application/json" },
      body: body === undefined ? null : JSON.stringify({ body }),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} returned HTTP ${response.status}`);
    return JSON.parse(text);
  }

  /** @returns {Promise<Account>} The owner of the token. */
  async account() {
    return /** @type {Account} */ (await this.request("GET", "/user"));
  }

  /**
   * Finds an earlier version of `body` by the marker in its first line.
   * @param {string} path
   * @param {string} body
   * @param {(comment: Comment) => boolean} isOwn
   * @returns {Promise<Comment | undefined>}
   */
  async findPrevious(path, body, isOwn) {
    const marker = body.slice(0, body.indexOf("\n"));
    for (let page = 1; ; page++) {
      const comments = /** @type {Comment[]} */ (
        await this.request("GET", `${path}?per_page=${PAGE_SIZE}&page=${page}`)
      );
      const found = comments.find((comment) => comment.body?.startsWith(marker) && isOwn(comment));
      // GitLab filters notes after paging, so a short page is not necessarily the last.
      if (found || comments.length === 0) return found;
    }
  }
}
