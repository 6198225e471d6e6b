import type { Plugin } from "vite";

/** APIs that can send data. `fetch` is allowed, because the Content Security Policy blocks it. */
const SINKS: ReadonlySet<string> = new Set([
  "location",
  "RTCPeerConnection",
  "XMLHttpRequest",
  "WebSocket",
  "EventSource",
  "sendBeacon",
  "importScripts",
  "cookie",
  "cookieStore",
]);

/** Resource hints that contact a host. */
const HINTS = /\b(?:dns-prefetch|preconnect)\b/g;

/** The relevant fields of a syntax tree node. */
interface Node {
  type?: string;
  name?: string;
  object?: Node;
  property?: Node;
}

/** Fails the build if a script could send data or navigate. */
export function withoutSinks(): Plugin {
  return {
    name: "without-sinks",
    generateBundle(_options, bundle) {
      for (const output of Object.values(bundle)) {
        if (output.type !== "chunk") continue;
        const found = [...sinksIn(this.parse(output.code)), ...(output.code.match(HINTS) ?? [])];
        if (found.length > 0) this.error(`${output.fileName} uses ${found.join(", ")}`);
      }
    },
  };
}

/** Searches the syntax tree, because string literals may mention the same names. */
function sinksIn(tree: unknown): string[] {
  if (typeof tree !== "object" || tree === null) return [];
  const { type, name = "", object, property } = tree as Node;
  if (type === "Identifier") return SINKS.has(name) ? [name] : [];
  const isOpen = object?.name === "window" && property?.name === "open";
  return [...(isOpen ? ["window.open"] : []), ...Object.values(tree).flatMap(sinksIn)];
}
