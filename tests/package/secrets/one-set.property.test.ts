// A distinctive value that any part of the input makes secret is in no output. Each trial combines a reason to be secret, the place of
// that reason, and a copy beside an ordinary edit, which must stay readable.

import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import {
  type Comparison,
  compare,
  gate,
  type Plan,
  review,
  reviewExports,
  reviewTemplates,
  toMarkdown,
  toRules,
  toText,
  toTypeScript,
} from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { facts } from "whyreplace/provider-facts";
import { sample } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Sides = [old: object, now: object];
type Report = Comparison | Plan;

const json = JSON.stringify;
const sides = (make: (side: number) => object): Sides => [make(0), make(1)];

/** A different distinctive value for each seed: mixed case, hexadecimal, or a password with a symbol. */
function canary(seed: number): string {
  const below = seeded(seed);
  const drawn = (count: number, alphabet = "bcdfghjkmnpvwxz") =>
    Array.from({ length: count }, () => alphabet[below(alphabet.length)]).join("");

  if (seed % 3 === 0) return `Zq7${drawn(4)}4${drawn(4).toUpperCase()}${drawn(3)}`;
  return seed % 3 === 1 ? `a7${drawn(30, "0123456789abcdef")}` : `Zq${drawn(5)}20${10 + below(89)}!`;
}

const REASONS: Record<string, (value: string) => object> = {
  "its name": (value) => ({ api_token: value }),
  "its parent": (value) => ({ credentials: { payments: value } }),
  "a variable": (value) => ({ env: [{ name: "DB_PASSWORD", value }] }),
  "a URL": (value) => ({ url: `postgres://app:${value}@db/shop` }),
  "a YAML block": (value) => ({ chart: `secrets:\n  payments: ${value}\n` }),
  "a secret document": (value) => ({ secret_string: json({ user: "app", password: value }) }),
  "a connection string": (value) => ({ connection_string: `Server=db;Password=${value};Port=1` }),
};

const PORTS = [4101, 6543];
const COPIES: Record<string, (value: string, side: number) => object> = {
  text: (value, side) => ({ command: `sqlplus app/${value}@db --port ${PORTS[side]}` }),
  member: (value, side) => ({ job: { login: value, port: PORTS[side] } }),
  addition: (value, side) => ({ port: PORTS[side], ...(side && { login: value }) }),
  key: (value, side) => ({ port: PORTS[side], quotas: { [value]: side } }),
  script: (value, side) => ({ script: `#!/bin/sh\njoin ${value}\ncd /srv\nmake\nlisten ${PORTS[side]}\n` }),
};

function terraform(resources: Record<string, Sides>, rest = {}): Plan {
  const resource_changes = Object.entries(resources).map(([name, [before, after]]) => {
    const actions = [json(before) === json(after) ? "no-op" : "update"];
    const change = { actions, before, after, before_sensitive: {}, after_sensitive: {} };
    return { address: `acme_item.${name}`, mode: "managed", type: "acme_item", name, change };
  });
  return review(json({ format_version: "1.2", resource_changes, ...rest }), { facts });
}

function pulumi(resources: Record<string, Sides>, rest = {}): Plan {
  const steps = Object.entries(resources).map(([name, inputs]) => {
    const [type, urn] = ["acme:index:Item", `urn:pulumi:dev::shop::acme:index:Item::${name}`];
    const [oldState, newState] = inputs.map((each) => ({ urn, type, custom: true, inputs: each }));
    return { op: json(inputs[0]) === json(inputs[1]) ? "same" : "update", urn, oldState, newState };
  });
  return review(json({ ...rest, steps }), { facts });
}

const merged = (origin: Sides, copy: Sides) => sides((side) => ({ ...origin[side], ...copy[side] }));

/** Each takes the members with the reason, and those with the copy. */
const PLACES: Record<string, (origin: Sides, copy: Sides) => Report> = {
  "two documents": (origin, copy) => compare(...merged(origin, copy), { facts }),
  "the same resource": (origin, copy) => terraform({ app: merged(origin, copy) }),
  "another resource": (origin, copy) => terraform({ user: origin, app: copy }),
  "a tool's list": (origin, copy) =>
    review(
      [origin, copy].map(([old, now], index) => ({ address: `item${index}`, type: "item", old, new: now })),
    ),
  "a Pulumi preview": (origin, copy) => pulumi({ user: origin, app: copy }),
  "two states"(origin, copy) {
    const resource = (name: string, attributes?: object) => ({
      mode: "managed",
      type: "acme_item",
      name,
      instances: [{ attributes: { id: name, ...attributes } }],
    });
    const state = (serial: number) => {
      const resources = [resource("user", origin[serial]), resource("app", copy[serial])];
      return json({ version: 4, terraform_version: "1.11.4", serial, lineage: "a", resources });
    };
    return reviewExports(state(0), state(1), { facts });
  },
  "two templates"(origin, copy) {
    const item = (Properties?: object) => ({ Type: "Custom::Item", Properties });
    const template = (side: number) =>
      json({ Resources: { User: item(origin[side]), App: item(copy[side]) } });
    return reviewTemplates(template(0), template(1), { facts, schemas });
  },
};

/** Each takes a credential's new value, which is the only one that it has. */
const BESIDE_RESOURCES: Record<string, (value: string, copy: Sides) => Report> = {
  "a Terraform variable": (value, app) => terraform({ app }, { variables: { db_password: { value } } }),
  "a Terraform output": (after, app) =>
    terraform({ app }, { output_changes: { db_password: { actions: ["create"], before: null, after } } }),
  "a provider's argument": (constant_value, app) =>
    terraform(
      { app },
      { configuration: { provider_config: { acme: { expressions: { token: { constant_value } } } } } },
    ),
  "a data source"(password, app) {
    const resources = [
      { address: "data.acme_user.a", mode: "data", type: "acme_user", values: { password } },
    ];
    return terraform({ app }, { prior_state: { values: { root_module: { resources } } } });
  },
  "Pulumi's configuration": (value, app) => pulumi({ app }, { config: { "shop:dbPassword": value } }),
};

function outputsOf(report: Report): Record<string, string> {
  const findings =
    "resources" in report ? report.resources.flatMap((each) => each.findings) : report.findings;
  const result = gate(report, { failOn: ["any"] });
  return {
    text: toText(report, { gate: result }),
    verbose: toText(report, { verbose: true }),
    Markdown: toMarkdown(report, { gate: result }),
    JSON: json(report),
    details: json(findings.map(({ id }) => report.detail(id))),
    rules: toRules(report, findings),
    ...("changedProperties" in report && {
      changedProperties: json(report.changedProperties),
      code: toTypeScript("{}", report),
    }),
  };
}

function expectHidden(report: Report, values: string[], readable = `${PORTS[1]}`) {
  const outputs = outputsOf(report);
  report.dispose();

  const leaking = Object.entries(outputs).filter(([, text]) => values.some((value) => text.includes(value)));
  expect(leaking.map(([name]) => name)).toEqual([]);
  const { verbose } = outputs;
  expect(verbose).toContain(readable);
}

const trials = Object.entries(REASONS).flatMap(([reason, members]) =>
  Object.entries(COPIES).flatMap(([copy, copied]) =>
    ["kept", "rotated"].map((edit) => ({ reason, members, copy, copied, edit })),
  ),
);

describe.each(Object.entries(PLACES))("in %s", (place, reportOf) => {
  const seededTrials = trials.map((trial, index) => ({ ...trial, seed: 1000 * place.length + index }));

  test.each(sample(seededTrials))("a $edit value that $reason hides is in no $copy", (trial) => {
    const values = [canary(trial.seed), canary(trial.edit === "kept" ? trial.seed : trial.seed + 300)];
    const origin = sides((side) => trial.members(values[side] ?? ""));
    const copy = sides((side) => trial.copied(values[side] ?? "", side));
    expectHidden(reportOf(origin, copy), values);
  });

  test.each([
    [{ password: "postgres" }, "postgres:1"],
    [{ credentials: { region: "eu-north-1" } }, "eu-north-1/"],
    [{ secret: { key: "DB_PASSWORD" } }, "DB_PASSWORD/"],
  ])("%j blanks no other value", (origin, text) => {
    const copy = sides((side) => ({ source: `${text}${5 + side}` }));
    expectHidden(reportOf([origin, origin], copy), [], `${text}6`);
  });
});

describe.each(Object.entries(BESIDE_RESOURCES))("%s", (place, reportOf) => {
  test.each(Object.entries(COPIES))("is in no %s", (copy, copied) => {
    const value = canary(place.length + copy.length);
    const unchanged = sides((side) => copied(value, side));
    expectHidden(reportOf(value, unchanged), [value]);
  });

  test.each(["text", "member", "script"])("hides its old value in a %s", (copy) => {
    const values = [canary(place.length), canary(place.length + 300)];
    const rotated = sides((side) => COPIES[copy]?.(values[side] ?? "", side) ?? {});
    expectHidden(reportOf(values[1] ?? "", rotated), values);
  });
});

describe.each(["two documents", "the same resource"])("a guess about one place in %s", (place) => {
  const reportOf = (make: (side: number) => object) => PLACES[place]?.([{}, {}], sides(make)) as Report;

  test.each(["API Key: ", "stringData:\n    license: "])("hides %j in the string around it", (line) => {
    const values = [canary(1), canary(4)];
    const chart = (side: number) =>
      `spec:\n  size: ${side ? 1 : '"1"'}\n  port: ${PORTS[side]}\n  ${line}${values[side]}\n`;
    expectHidden(
      reportOf((side) => ({ chart: chart(side) })),
      values,
    );
  });

  const pin = canary(2);
  const hash = createHash("sha256").update(pin).digest("hex");
  const login = (side: number) => ({ name: "b", pin: side ? pin : hash, port: PORTS[side] });
  test.each<[string, (side: number) => unknown]>([
    ["an object", login],
    ["a string", (side) => json(login(side))],
    ["a reordered list", (side) => (side ? [login(1), { name: "a" }] : [{ name: "a" }, login(0)])],
  ])("hides a value beside its hash in %s", (_, users) => {
    expectHidden(
      reportOf((side) => ({ users: users(side) })),
      [pin],
    );
  });
});
