// The integrations' retry and proxy rules.

import { expect, test } from "vitest";
import { proxyFor } from "../../integrations/proxy.mjs";
import { responseError, withRetries } from "../../integrations/retry.mjs";

test.each<[status: number, headers: Record<string, string>, waits: number[]]>([
  [502, {}, [1000, 2000, 4000]],
  [429, { "retry-after": "7" }, [7000, 7000, 7000]],
  [429, {}, [60_000]],
  [403, { "retry-after": "60" }, [60_000]],
  [429, { "retry-after": "3600" }, []],
  [503, { "retry-after": "Thu, 01 Jan 1970 00:00:00 GMT" }, [0, 0, 0]],
  [503, { "retry-after": "soon" }, [1000, 2000, 4000]],
  [403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": "1" }, [0, 0, 0]],
  [403, { "x-ratelimit-remaining": "9", "x-ratelimit-reset": "1" }, []],
  [404, {}, []],
])("HTTP %d with %j waits %j", async (status, headers, expected) => {
  const waits: number[] = [];
  const error = responseError("GET /", new Response("", { status, headers }), "");
  const result = withRetries(
    () => Promise.reject(error),
    async (delay) => waits.push(delay),
  );
  await expect(result).rejects.toThrow(`HTTP ${status}`);
  expect(waits).toEqual(expected);
});

test.each([
  ['{"message": "Resource not accessible by integration"}', " (Resource not accessible by integration)"],
  ['{"error": "insufficient_scope", "error_description": "Needs api."}', " (insufficient_scope: Needs api.)"],
  ['{"message": {"note": ["is too long"]}}', ' ({"note":["is too long"]})'],
  [
    '{"message": "Validation Failed", "errors": [{"field": "body"}]}',
    ' (Validation Failed: [{"field":"body"}])',
  ],
  ['{"message": "a\\n::error::b"}', " (a ::error::b)"],
  [JSON.stringify({ message: "x".repeat(999) }), ` (${"x".repeat(300)})`],
  ...["<html>Forbidden", "", "null", "{}"].map((body) => [body, ""]),
])("a failed request states the reason in its response (%#)", (body, reason) => {
  const { message } = responseError("GET /", new Response("", { status: 403 }), body);
  expect(message).toBe(`GET / returned HTTP 403${reason}`);
});

test.each<[url: string, env: NodeJS.ProcessEnv, proxy: string | undefined]>([
  ["https://api.a.test", { HTTPS_PROXY: "p:1" }, "http://p:1/"],
  ["https://api.a.test", { HTTPS_PROXY: "p:1", https_proxy: "https://q" }, "https://q/"],
  ["https://api.a.test", { HTTP_PROXY: "p:1" }, undefined],
  ["http://api.a.test", { HTTP_PROXY: "p:1", NO_PROXY: "pi.a.test,a.test:443," }, "http://p:1/"],
  ...["*", "A.test", "b, .a.test", "*.a.test", "api.a.test:443"].map(
    (NO_PROXY): [string, NodeJS.ProcessEnv, undefined] => [
      "https://api.a.test",
      { HTTPS_PROXY: "p:1", NO_PROXY },
      undefined,
    ],
  ),
])("%s with %j uses the proxy %s", (url, env, proxy) => {
  expect(proxyFor(new URL(url), env)?.href).toBe(proxy);
});
