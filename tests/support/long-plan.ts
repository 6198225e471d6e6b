// A plan that is long enough to have contents: creations in two modules, and one at the top level.

import { planOf } from "./plans.js";

const created = (address: string, values: object) => ({
  address,
  actions: ["create"],
  after: JSON.stringify(values),
  resource: { type: JSON.stringify(address.split(".").at(-2)) },
});

export const LONG_CREATIONS = [
  ...Array.from({ length: 12 }, (_, index) => [
    created(`module.web.store_rule.r${index}`, { protocol: "tcp", port: 8000 + index }),
    created(`module.data.store_user.u${index}`, { name: `user-${index}`, password: `horse-${index}-staple` }),
  ]).flat(),
  created("store_zone.main", { name: "example.test" }),
];

export const longPlan = (...more: Parameters<typeof planOf>[0]) => planOf([...LONG_CREATIONS, ...more]);
