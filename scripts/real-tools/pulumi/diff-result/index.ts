// Declares the topics of spec.json, with a provider that returns the result of `diff` as it is. Pulumi checks
// this file's types.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";

type Props = Record<string, unknown>;

interface Spec {
  /** The provider captures this, so another value changes `__provider`. */
  version: string;
  moreRules: Record<string, string>;
  topics: Record<string, Props>;
}

const { version, moreRules, topics }: Spec = JSON.parse(readFileSync("spec.json", "utf8"));

const rules = {
  "*": {
    // If `diff` did not ignore `__provider`, this rule would replace every topic for a new version.
    "*": "immutable",
    name: ["immutable", "delete-first"],
    partitions: ["integer", "increase-only"],
    password: "mutable",
    source: "mutable",
    ...moreRules,
  },
};

async function call(method: string, path: string, inputs?: Props): Promise<Props> {
  const body = inputs ? JSON.stringify({ ...inputs, __provider: undefined }) : null;
  const response = await fetch(`${process.env.TOPICS_URL}/topics${path}`, { method, body });
  if (!response.ok) throw new Error(`Provider ${version}: ${method} /topics${path}: ${response.status}`);
  return JSON.parse((await response.text()) || "{}");
}

const provider: pulumi.dynamic.ResourceProvider<Props, Props> = {
  async diff(_id, olds, news) {
    const { diff } = await import("whyreplace/diff");
    return diff(olds, news, { rules, oldIs: "state" });
  },
  async create(inputs) {
    const response = await call("POST", "", inputs);
    return { id: String(response.id), outs: { ...inputs, ...response } };
  },
  async update(id, _olds, news) {
    return { outs: { ...news, ...(await call("PUT", `/${id}`, news)) } };
  },
  async delete(id) {
    await call("DELETE", `/${id}`);
  },
};

class Topic extends pulumi.dynamic.Resource {}

const declared = new Map<string, Topic>();

/** Expands `secret:TEXT` to a secret, and `id:LABEL` to the ID of an earlier topic. */
function expanded(value: unknown): unknown {
  const [kind, text] = String(value).split(":");
  if (kind === "secret") return pulumi.secret(text);
  if (kind === "id") return declared.get(text)?.id;
  return value;
}

for (const [label, inputs] of Object.entries(topics)) {
  const props = Object.fromEntries(Object.entries(inputs).map(([key, value]) => [key, expanded(value)]));
  declared.set(label, new Topic(provider, label, { ...props, label }));
}
