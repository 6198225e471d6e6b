// Random pairs of one nested resource, with rules that the page's controls can write.

import { seeded } from "./normalizers.js";

const resource = () => ({
  name: "edge",
  listeners: [
    { name: "http", port: 80, timeout: 30 },
    { name: "https", port: 443, timeout: 60 },
    { name: "admin", port: 8443, timeout: 5 },
  ],
  env: [
    { name: "REGION", value: "eu" },
    { name: "WORKERS", value: "4" },
  ],
  health: { path: "/up", interval: 10 },
  __provider: "one",
  __defaults: ["name"],
});

type Resource = ReturnType<typeof resource>;

const EDITS: ((now: Resource) => unknown)[] = [
  (now) => now.listeners.reverse(),
  (now) => now.listeners.unshift({ name: "grpc", port: 9090, timeout: 5 }),
  (now) => now.listeners.splice(1, 1),
  (now) => Object.assign(now.listeners.at(-1) ?? {}, { port: 8080 }),
  (now) => Object.assign(now.listeners[0] ?? {}, { timeout: 90 }),
  (now) => now.listeners.map((each) => Object.assign(each, { port: String(each.port) })),
  (now) => now.env.reverse(),
  (now) => now.env.unshift({ name: "DEBUG", value: "1" }),
  (now) => now.env.pop(),
  (now) => Object.assign(now.env.find(({ name }) => name === "REGION") ?? {}, { value: "us" }),
  (now) => Object.assign(now.env.find(({ name }) => name === "WORKERS") ?? {}, { value: 4 }),
  (now) => Object.assign(now.health, { interval: "10" }),
  (now) => Object.assign(now.health, { path: "/ready" }),
  (now) => Object.assign(now, { __provider: "two" }),
  (now) => Object.assign(now, { __defaults: [] }),
];

const ANSWERS = [
  { listeners: "keyed(name)" },
  { "listeners[*].port": "immutable" },
  { "listeners[*].timeout": "increase-only" },
  { env: "keyed(name)", 'env[name="REGION"].value': "immutable" },
  { env: "keyed(name)", 'env[name="WORKERS"].value': "mutable" },
  { "health.interval": "immutable" },
  { "health.path": "mutable" },
];

export function nestedPair(seed: number) {
  const random = seeded(seed);
  const now = resource();
  for (const edit of EDITS.filter(() => random() < 0.18)) edit(now);

  const rules = Object.assign({ name: "immutable" }, ...ANSWERS.filter(() => random() < 0.5));
  return { rules, pair: { old: resource(), now } };
}
