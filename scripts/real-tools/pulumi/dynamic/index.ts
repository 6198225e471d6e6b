// A provider that stores the response and compares strictly. spec.json has each resource's inputs, and the
// corrections that its author has made to the provider. Pulumi checks this file's types.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";

type Props = Record<string, unknown>;

type Correction =
  | "normalize" // `diff` normalizes both sides.
  | "skip" // `diff` does not compare the key.
  | "return" // `create`, `update` and `read` return the input.
  | "update"; // `diff` asks for an update instead of a replacement.

interface Resource {
  /** The key that `diff` compares. */
  key: string;
  input?: unknown;
  corrections?: Correction[];
  ignoreChanges?: string[];
}

async function call(method: string, path: string, inputs?: Props): Promise<Props> {
  const body = inputs && JSON.stringify({ ...inputs, __provider: undefined });
  const response = await fetch(`${process.env.TOPICS_URL}/topics${path}`, { method, body });
  if (!response.ok) throw new Error(`${method} /topics${path}: ${response.status}`);
  return response.status === 204 ? {} : ((await response.json()) as Props);
}

const normalized = (value: unknown): unknown =>
  Array.isArray(value) ? [...value].sort() : String(value ?? "");

function providerFor(key: string, corrections: Correction[]): pulumi.dynamic.ResourceProvider {
  const has = (correction: Correction) => corrections.includes(correction);
  const stateOf = (response: Props, inputs: Props) =>
    has("return") ? { ...response, [key]: inputs[key] } : response;
  const compared = (props: Props) => JSON.stringify(has("normalize") ? normalized(props[key]) : props[key]);

  return {
    async diff(_id, olds, news) {
      const changes = !has("skip") && compared(olds) !== compared(news);
      return { changes, replaces: changes && !has("update") ? [key] : [] };
    },
    async create(inputs) {
      const response = await call("POST", "", inputs);
      return { id: String(response.id), outs: stateOf(response, inputs) };
    },
    update: async (id, _olds, news) => ({ outs: stateOf(await call("PUT", `/${id}`, news), news) }),
    read: async (id, props) => ({ id, props: stateOf(await call("GET", `/${id}`), props) }),
    async delete(id) {
      await call("DELETE", `/${id}`);
    },
  };
}

class Topic extends pulumi.dynamic.Resource {}

const resources: Record<string, Resource> = JSON.parse(readFileSync("spec.json", "utf8"));
for (const [name, { key, input, corrections = [], ignoreChanges }] of Object.entries(resources)) {
  new Topic(providerFor(key, corrections), name, { name, [key]: input }, { ignoreChanges });
}
