// The state that generated code writes, for single cases. provider-life.test.ts plays whole lives.

import { beforeAll, describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import {
  actionOf,
  applied,
  PROVIDER_LANGUAGES,
  type Preview,
  type PreviewResult,
  type Props,
  reread,
  stored,
} from "../../support/provider-calls.js";

const facts = { tables: {}, schemas: "" };

interface Case extends Preview {
  name: string;
  rules?: object;
  /** The documents from which the code is generated, if they are wrapped. */
  pasted?: [Props, Props];
  action: string;
  state?: Props;
  inputsIn?: Props;
}

const users = (...passwords: string[]) => ({
  users: passwords.map((password) => ({ name: password[0], password })),
});
const listed = (...names: string[]) => ({ users: names.map((name) => ({ name, uid: name })) });
const SITE = { host: "db", port: 1, tls: true };

const SIGNATURE = "4dabf18193072939515e22adb298388d";
const asset = (hash: string) => ({ [SIGNATURE]: "c44067f5952c0a294b673a41bacd8c17", hash });
const ARCHIVE = { [SIGNATURE]: "0def7320c3a5731c473e5ecbe6d01bc7", hash: "c", assets: { a: asset("a") } };
const FILES = { body: asset("a"), layers: [ARCHIVE] };

const CASES: Case[] = [
  {
    name: "an asset or archive is one value, at any depth",
    olds: reread(applied(FILES, {}), {}),
    news: FILES,
    action: "same",
    state: { ...FILES, _inputKeys: { body: false, layers: [false] } },
  },
  {
    name: "an edited asset updates, also if it is write-only",
    rules: { body: "write-only" },
    olds: applied({ body: asset("a") }, { body: "a" }),
    news: { body: asset("b") },
    action: "update",
    state: { body: asset("a"), _inputKeys: { body: false } },
  },
  {
    name: "inputs fill missing and null keys, and only their names are recorded",
    olds: applied({ a: 1, b: 2, auth: { pin: "81" } }, { id: 7, a: 1, b: null }),
    news: { a: 1, b: 2, auth: { pin: "81" } },
    action: "same",
    state: {
      id: 7,
      a: 1,
      b: 2,
      auth: { pin: "81" },
      _inputKeys: { a: true, b: false, auth: { pin: false } },
    },
    inputsIn: { a: 1, b: 2, auth: { pin: "81" } },
  },
  {
    name: "a list element is never filled",
    olds: applied({ zones: ["a", "b"] }, { zones: ["a"] }),
    news: { zones: ["a", "b"] },
    action: "update",
    state: { zones: ["a"], _inputKeys: { zones: [true] } },
  },
  {
    name: "a reordered list without a rule gets no passwords",
    olds: applied(users("a1", "b2"), listed("b", "a")),
    news: users("a1", "b2"),
    action: "update",
    state: { ...listed("b", "a"), _inputKeys: { users: [null, null] } },
  },
  {
    name: "a foreign element of a set gets no password",
    rules: { users: "set" },
    olds: reread(applied(users("a1"), listed("a")), listed("z")),
    news: users("a1"),
    action: "update",
    state: { ...listed("z"), _inputKeys: { users: [null] } },
  },
  {
    name: "a default that the service adds does not swap the passwords of a set",
    rules: { users: "set" },
    olds: applied(
      {
        users: [
          { port: 1, password: "a" },
          { tls: true, password: "b" },
        ],
      },
      { users: [{ port: 1, tls: true }, { port: 1 }] },
    ),
    news: {
      users: [
        { port: 1, password: "a" },
        { tls: true, password: "b" },
      ],
    },
    action: "same",
    state: {
      users: [
        { port: 1, tls: true, password: "b" },
        { port: 1, password: "a" },
      ],
      _inputKeys: {
        users: [
          { tls: true, password: false },
          { port: true, password: false },
        ],
      },
    },
  },
  {
    name: "a refresh of an older state returns the response",
    olds: reread(stored({ a: 1, pin: "81" }), { a: 2 }),
    news: { a: 2 },
    action: "same",
    state: { a: 2 },
  },
  {
    name: "a resource without inputs still records that",
    olds: reread(applied({}, { id: 7 }), { id: 7, etag: 1 }),
    news: {},
    action: "same",
    state: { id: 7, etag: 1, _inputKeys: {} },
  },
  {
    name: "a member that a refresh adds to an unreturned object is no change",
    olds: reread(applied({ net: { cidr: "a" } }, { id: 7 }), { net: { cidr: "a", uid: 1 } }),
    news: { net: { cidr: "a" } },
    action: "same",
  },
  {
    name: "write-only excuses no added input",
    rules: { snapshot: ["write-only", "immutable"] },
    olds: applied({}, { id: 7 }),
    news: { snapshot: "s-1" },
    action: "replace",
  },
  {
    name: "write-only excuses no member that is added to a kept JSON string",
    rules: { spec: ["write-only", "json"] },
    olds: applied({ spec: '{"a": 1}' }, { spec: "****" }),
    news: { spec: '{"a": 1, "b": 2}' },
    action: "update",
  },
  {
    name: "write-only elements are all kept",
    rules: { "keys[*]": "write-only" },
    olds: applied({ keys: ["a"] }, { keys: [] }),
    news: { keys: ["a", "b"] },
    action: "update",
    state: { keys: ["a"], _inputKeys: { keys: [false] } },
  },
  {
    name: "computed still excuses a key inside a JSON string",
    rules: { spec: "json", "spec.uid": "computed" },
    olds: reread(applied({ spec: { a: 1 } }, { id: 7 }), { spec: '{"a": 1, "uid": 2}' }),
    news: { spec: { a: 1 } },
    action: "same",
  },
  {
    name: "computed excuses an element that the service adds",
    rules: { zones: "set", "zones[*]": "computed" },
    olds: applied({ zones: ["a"] }, { zones: ["default", "a"] }),
    news: { zones: ["a"] },
    action: "same",
  },
  {
    name: "computed excuses no element that the user removes",
    rules: { zones: "set", "zones[*]": "computed" },
    olds: applied({ zones: ["a", "b"] }, { zones: ["default", "a", "b"] }),
    news: { zones: ["a"] },
    action: "update",
  },
  {
    name: "a removed input that is computed replaces if its parent is immutable",
    rules: { args: "immutable", "args.kind": "computed" },
    olds: applied({ args: { ttl: 1, kind: "quorum" } }, { args: { ttl: 1, kind: "quorum" } }),
    news: { args: { ttl: 1 } },
    action: "replace",
  },
  {
    name: "a nearer cost decides about such a removal",
    rules: { args: "immutable", "args.kind": ["mutable", "computed"] },
    olds: applied({ args: { ttl: 1, kind: "quorum" } }, { args: { ttl: 1, kind: "quorum" } }),
    news: { args: { ttl: 1 } },
    action: "update",
  },
  {
    name: "an older state does not show that such a key was an input",
    rules: { args: "immutable", "args.kind": "computed" },
    olds: stored({ args: { ttl: 1, kind: "quorum" } }),
    news: { args: { ttl: 1 } },
    action: "same",
  },
  {
    name: "a null input leaves an optional, computed value to the service",
    rules: { net: ["optional", "computed", "immutable"] },
    olds: applied({ net: null }, { net: { cidr: "a" } }),
    news: { net: null },
    action: "same",
  },
  {
    name: "setting such an input to null updates",
    rules: { net: ["optional", "computed", "immutable"] },
    olds: applied({ net: { cidr: "a" } }, { net: { cidr: "a" } }),
    news: { net: null },
    action: "update",
  },
  {
    name: "a returned key gets the letter case of its input",
    olds: reread(applied({ headers: { Auth: "a" } }, { Headers: { auth: "a" } }), {
      HEADERS: { AUTH: "a", ETag: 1 },
    }),
    news: { headers: { Auth: "a" } },
    action: "same",
    state: { headers: { Auth: "a", ETag: 1 }, _inputKeys: { headers: { Auth: true } } },
  },
  {
    name: "keys that differ only in case from each other keep their spelling",
    olds: applied({ env: { a: 1, A: 2 } }, { env: { a: 1 } }),
    news: { env: { a: 1, A: 2 } },
    action: "same",
    state: { env: { a: 1, A: 2 }, _inputKeys: { env: { a: true, A: false } } },
  },
  {
    name: "a refresh of an older state keeps its letter case",
    olds: reread(stored({ headers: { Auth: "a" } }), { headers: { auth: "a" } }),
    news: { headers: { Auth: "a" } },
    action: "same",
    state: { headers: { Auth: "a" } },
  },
  {
    name: "wrapped inputs get their state in the same wrapper",
    pasted: [SITE, { zoneId: "z", link: SITE }],
    olds: applied({ zoneId: "z", link: { ...SITE, pin: "81" } }, { id: 7, ...SITE }),
    news: { zoneId: "z", link: { ...SITE, pin: "81" } },
    action: "same",
    state: {
      zoneId: "z",
      link: { id: 7, ...SITE, pin: "81" },
      _inputKeys: { zoneId: false, host: true, port: true, tls: true, pin: false },
    },
    inputsIn: { zoneId: "z", link: { ...SITE, pin: "81" } },
  },
  {
    name: "unwrapped inputs are accepted too",
    pasted: [SITE, { link: SITE }],
    olds: applied(SITE, SITE),
    news: { link: SITE },
    action: "same",
  },
  {
    name: "a second element beside a wrapped one is compared",
    pasted: [SITE, { links: [SITE] }],
    olds: applied({ links: [SITE] }, SITE),
    news: { links: [SITE, SITE] },
    action: "update",
  },
  {
    name: "an older state that holds wrapped inputs is compared with those beside the wrapper",
    pasted: [SITE, { zoneId: "z", link: SITE }],
    olds: stored({ zoneId: "z", link: SITE }),
    news: { link: SITE },
    action: "update",
  },
  {
    name: "a rule can name the wrapper",
    rules: { "Queue.port": "immutable" },
    pasted: [{ Queue: SITE }, SITE],
    olds: applied(SITE, { Queue: SITE }),
    news: { ...SITE, port: 2 },
    action: "replace",
  },
];

describe.each(PROVIDER_LANGUAGES)("in $language", ({ generate, preview }) => {
  let results: PreviewResult[][];

  beforeAll(async () => {
    const runs = CASES.map(({ rules = {}, pasted: [old, now] = [{}, {}], olds, news }) => ({
      source: generate(JSON.stringify({ "*": rules }), compare(old, now, { facts })),
      previews: [{ olds, news }],
    }));
    results = await preview(runs);
  });

  test.for(CASES)("$name", (each) => {
    const result = results[CASES.indexOf(each)]?.[0] as PreviewResult;
    expect(actionOf(result)).toBe(each.action);
    if (each.state) expect(result.state).toEqual(each.state);
    if (each.inputsIn) expect(result.inputsIn).toEqual(each.inputsIn);
  });

  test("the header warns only about keys that the code does not rename", () => {
    const header = (old: Props, now: Props) => generate({}, compare(old, now, { facts })).split("\n\n")[0];
    expect(header({ Queue: SITE }, SITE)).toBe(header(SITE, SITE));
    expect(header({ hostName: "a", portNumber: 1 }, { host_name: "a", port_number: 1 })).toMatchSnapshot();
  });
});
