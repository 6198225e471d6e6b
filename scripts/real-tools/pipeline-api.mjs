// @ts-check
// A mock of the parts of GitHub and GitLab that the recipes use: one thread of comments, and one release.

import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { CHECKSUM, checksumOf, TARBALL } from "../release/release-assets.mjs";

/** @typedef {{ id: number, body: string, user: object, author: object }} Comment */

export const TOKENS = { workflow: "workflow-token", fork: "read-only-token", project: "project-token" };

const BOT = { id: 1, type: "Bot" };
const THREAD = /^\/(?:repos\/acme\/infra\/issues\/7\/comments|projects\/3\/merge_requests\/7\/notes)$/;
const EDIT =
  /^(?:PATCH \/repos\/acme\/infra\/issues\/comments|PUT \/projects\/3\/merge_requests\/7\/notes)\/(\d+)$/;

export class MockApi {
  /** @type {Comment[]} */
  comments = [];
  /** @type {Buffer} The release's package. Its checksum always matches. */
  tarball = Buffer.alloc(0);
  url = "";

  #server = createServer(async (request, response) => {
    const [status, body = {}] = await this.#answer(request);
    response.writeHead(status).end(Buffer.isBuffer(body) ? body : JSON.stringify(body));
  });

  /** @returns {Promise<void>} */
  async start() {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    const { port } = /** @type {import("node:net").AddressInfo} */ (this.#server.address());
    this.url = `http://127.0.0.1:${port}`;
  }

  /** @returns {void} */
  stop() {
    this.#server.close();
  }

  /**
   * @param {import("node:http").IncomingMessage} request
   * @returns {Promise<[status: number, body?: object]>}
   */
  async #answer(request) {
    const { pathname, searchParams } = new URL(request.url ?? "", this.url);
    if (pathname.endsWith(`/${TARBALL}`)) return [200, this.tarball];
    if (pathname.endsWith(`/${CHECKSUM}`)) return [200, Buffer.from(checksumOf(this.tarball))];

    const token = request.headers.authorization?.replace("Bearer ", "") ?? "";
    if (!Object.values(TOKENS).includes(token)) return [401];
    // A workflow's token cannot look up its own account.
    if (pathname === "/user") return token === TOKENS.project ? [200, BOT] : [403];
    if (request.method === "GET" && THREAD.test(pathname))
      return [200, searchParams.get("page") === "1" ? this.comments : []];
    if (request.method === "GET") return [404];
    if (token === TOKENS.fork) return [403];

    const { body } = /** @type {{ body: string }} */ (await json(request));
    if (request.method === "POST" && THREAD.test(pathname)) {
      const comment = { id: this.comments.length, body, user: BOT, author: BOT };
      this.comments.push(comment);
      return [201, comment];
    }
    const edited = this.comments[Number(EDIT.exec(`${request.method} ${pathname}`)?.[1])];
    return edited ? [200, Object.assign(edited, { body })] : [404];
  }
}
