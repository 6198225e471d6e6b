// Two Terraform states, compared by resource address.

import { expect, test } from "vitest";
import { detect, reviewExports, toMarkdown, toText } from "whyreplace";

const resource = (name: string, attributes: object, instance: object = {}) => ({
  mode: "managed",
  type: "store",
  name,
  instances: [{ attributes, ...instance }],
});
const state = (...resources: object[]) => ({ version: 4, lineage: "a", serial: 1, resources });
const actions = ({ resources }: ReturnType<typeof reviewExports>) =>
  Object.fromEntries(resources.map(({ address, happens }) => [address, happens?.action]));

test("infers actions regardless of order and formatting", () => {
  const old = state(
    resource("same", { id: "1", size: 1 }),
    resource("updated", { id: "2", size: 1 }),
    resource("replaced", { id: "3" }),
    resource("deleted", { id: "4" }),
    resource("unmoved", { id: "5" }),
    { ...resource("lookup", { id: "6" }), mode: "data" },
  );
  const now = state(
    { ...resource("moved", { id: "5" }, { index_key: "a" }), module: "module.app[0]" },
    resource("created", { id: "7" }, { index_key: 0 }),
    resource("replaced", { id: "8" }),
    resource("updated", { id: "2", size: 2 }),
    resource("same", { size: 1, id: "1" }),
  );
  const plan = reviewExports(`\ufeff${JSON.stringify(old, null, 2)}`, now);
  expect(plan.format).toBe("terraform-state");
  expect(plan.resources[0]).toMatchObject({
    previousAddress: "store.unmoved",
    happens: { certainty: "past" },
  });
  expect(actions(plan)).toEqual({
    'module.app[0].store.moved["a"]': "no-op",
    "store.created[0]": "create",
    "store.replaced": "replace",
    "store.updated": "update",
    "store.same": "no-op",
    "store.deleted": "delete",
    "data.store.lookup": "read",
  });
  expect(detect(old).pairable).toBe(true);
});

const shown = (pin: string) => {
  const resources = [{ address: "store.a", type: "store", values: { pin }, sensitive_values: { pin: true } }];
  return { format_version: "1.0", values: { root_module: { child_modules: [{ resources }] } } };
};
const marks = { sensitive_attributes: [[{ type: "get_attr", value: "pin" }]] };

test.each<[string, (secret: string) => object]>([
  ["an attribute marked on one side", (pin) => state(resource("a", { pin }, pin === "zq1" ? marks : {}))],
  [
    "a copy",
    (id) =>
      state(
        resource("a", { pin: "zq-long-secret" }, marks),
        resource("b", { url: `${id.at(-1)}:zq-long-secret` }),
      ),
  ],
  ["an unmarked password", (result) => state({ ...resource("a", { result }), type: "random_password" })],
  ["an output", (value) => ({ ...state(), outputs: { pin: { value, sensitive: true } } })],
  ["terraform show -json", shown],
])("masks %s", (_, make) => {
  const plan = reviewExports(make("zq1"), make("zq2"));
  expect([...plan.resources, ...plan.outputs].flatMap(({ findings }) => findings)).toHaveLength(1);
  expect(JSON.stringify([plan, toText(plan), toMarkdown(plan)])).not.toContain("zq");
});

test.each([
  [{ ...state(), lineage: "b" }, "state-history"],
  [{ ...state(), serial: 2 }, "state-history"],
  [{ ...state(), version: 5 }, "plan-version"],
  [state({ type: "store", name: "a" }), "plan-entry"],
  [state(resource("a", {}), resource("a", {})), "plan-entry"],
  [JSON.stringify(state()).slice(0, -1), "plan-unknown"],
])("%j gives %s", (old, expected) => {
  expect(reviewExports(old, state()).diagnostics.map(({ code }) => code)).toContain(expected);
});
