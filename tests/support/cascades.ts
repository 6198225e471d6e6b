// Terraform plans in which one replacement causes others.

import { type Planned, planOf, REPLACE } from "./plans.js";

/** A resource that an edit of its own replaces. */
export const root = (address: string, port = '"81"'): Planned => ({
  address,
  actions: REPLACE,
  before: JSON.stringify({ id: address, port: "80" }),
  after: `{"port": ${port}}`,
  change: { after_unknown: '{"id": true}', replace_paths: '[["port"]]' },
});

/** A resource that is replaced because `input` is known only after its parents are applied. */
export const follower = (address: string, own = "", input = "input"): Planned => ({
  address,
  actions: REPLACE,
  before: JSON.stringify({ id: address, [input]: "x", zone: "a" }),
  after: JSON.stringify({ zone: own || "a" }),
  change: {
    after_unknown: JSON.stringify({ id: true, [input]: true }),
    replace_paths: JSON.stringify(own ? [[input], ["zone"]] : [[input]]),
  },
});

export function configurationOf(parents: Record<string, string[]>, input = "input"): string {
  const resources = Object.entries(parents).map(([address, used]) => ({
    address,
    expressions: { zone: {}, [input]: { references: used.flatMap((each) => [`${each}.id`, each]) } },
  }));
  return JSON.stringify({ root_module: { resources } });
}

/** `parents` maps each follower to the resources that it references. */
export const cascadePlan = (roots: Planned[], parents: Record<string, string[]>): string =>
  planOf([...roots, ...Object.keys(parents).map((address) => follower(address))], {
    configuration: configurationOf(parents),
  });

/** A name without digits, which no pattern collapses. */
export const wordOf = (index: number): string =>
  String(index).replace(/\d/g, (digit) => "abcdefghij".charAt(Number(digit)));
