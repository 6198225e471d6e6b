// @ts-check
// `fetch` with support for HTTP_PROXY, HTTPS_PROXY and NO_PROXY. Node's own `fetch` honors them only from 22.21 on,
// and the Action runs from its checkout, with the runner's Node and no installed packages.

import { once } from "node:events";
import * as http from "node:http";
import * as https from "node:https";
import { isIP } from "node:net";
import { buffer } from "node:stream/consumers";
import { connect } from "node:tls";
import { urlToHttpOptions } from "node:url";

/**
 * @typedef {object} Request
 * @property {string} method
 * @property {Record<string, string>} headers
 * @property {string | null} body
 * @property {AbortSignal} signal
 * @property {"manual"} [redirect] A request through a proxy never follows redirects.
 */

/**
 * @param {URL} url
 * @param {NodeJS.ProcessEnv} env
 * @returns {URL | undefined}
 */
export function proxyFor(url, env) {
  /** @type {(name: string) => string} */
  const variable = (name) => (env[name] || env[name.toUpperCase()] || "").trim();
  const proxy = variable(url.protocol === "https:" ? "https_proxy" : "http_proxy");
  const hosts = [url.hostname, url.hostname.replace(/[[\]]/g, ""), authority(url)];
  const isExempt = variable("no_proxy")
    .toLowerCase()
    .split(/[\s,]+/)
    .map((entry) => entry.replace(/^\*?\./, ""))
    .some((entry) => entry === "*" || (entry && hosts.some((host) => `.${host}`.endsWith(`.${entry}`))));
  if (proxy === "" || isExempt) return undefined;
  return new URL(proxy.includes("://") ? proxy : `http://${proxy}`);
}

/** @type {(url: URL) => string} */
const authority = (url) => `${url.hostname}:${url.port || (url.protocol === "https:" ? 443 : 80)}`;

/**
 * @param {URL} url
 * @param {Request} request
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<Response>}
 */
export async function fetchWithProxy(url, request, env = process.env) {
  const proxy = proxyFor(url, env);
  if (proxy === undefined) return fetch(url, request);
  const { method, body, signal } = request;
  const options = { method, signal, headers: { ...request.headers, host: url.host } };
  const socket = url.protocol === "https:" ? await tunnel(proxy, url, signal) : undefined;
  const outgoing = socket
    ? https.request(url, { ...options, createConnection: () => socket })
    : proxyRequest(proxy, { ...options, path: url.href });
  const [response] = await once(outgoing.end(body ?? undefined), "response");
  const content = await buffer(response);
  return new Response(content.length > 0 ? content : null, {
    status: response.statusCode,
    headers: response.headers,
  });
}

/**
 * @param {URL} proxy
 * @param {URL} url
 * @param {AbortSignal} signal
 * @returns {Promise<import("node:tls").TLSSocket>}
 */
async function tunnel(proxy, url, signal) {
  const path = authority(url);
  const request = proxyRequest(proxy, { method: "CONNECT", path, headers: { host: path }, signal });
  const [{ statusCode }, socket] = await once(request.end(), "connect");
  if (statusCode !== 200) {
    socket.destroy();
    throw new Error(`the proxy returned HTTP ${statusCode}`);
  }
  const host = urlToHttpOptions(url).hostname ?? "";
  return connect({ socket, host, servername: isIP(host) ? "" : host });
}

/**
 * @param {URL} proxy
 * @param {http.RequestOptions} options
 * @returns {http.ClientRequest}
 */
function proxyRequest(proxy, options) {
  const { auth, hostname, port } = urlToHttpOptions(proxy);
  const credentials = auth ? { "proxy-authorization": `Basic ${Buffer.from(auth).toString("base64")}` } : {};
  const headers = { ...options.headers, ...credentials };
  // Node would otherwise verify the proxy's certificate against the Host header.
  const servername = isIP(hostname ?? "") ? "" : (hostname ?? "");
  const { request } = proxy.protocol === "https:" ? https : http;
  return request({ ...options, hostname, port, headers, servername, agent: false });
}
