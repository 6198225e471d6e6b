// Declares the topics of spec.json, with a provider whose diff is handwritten. Pulumi checks this file's types.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { normalizeState } from "./normalize";

interface Inputs {
  label: string;
  name: string;
  partitions: number;
  tier: string;
}

const KEYS = ["label", "name", "partitions", "tier"] as const;

async function call(method: string, path: string, inputs?: Inputs): Promise<Inputs & { id: string }> {
  const body = inputs ? JSON.stringify(inputs, [...KEYS]) : null;
  const response = await fetch(`${process.env.TOPICS_URL}/topics${path}`, { method, body });
  if (!response.ok) throw new Error(`${method} /topics${path}: ${response.status}`);
  return JSON.parse((await response.text()) || "{}");
}

function providerOf(variant: string): pulumi.dynamic.ResourceProvider<Inputs, Inputs> {
  const state = (inputs: Inputs, response: Inputs) => (variant === "reference" ? inputs : response);
  return {
    async diff(_id, olds, news) {
      if (variant === "normalized") olds = normalizeState(olds, news);

      const changed = KEYS.filter((key) => olds[key] !== news[key]);
      const grows = olds.partitions < news.partitions;
      const replaces = changed.filter((key) => key === "name" || (key === "partitions" && !grows));
      return { changes: changed.length > 0, replaces, deleteBeforeReplace: replaces.includes("name") };
    },
    async create(inputs) {
      const response = await call("POST", "", inputs);
      return { id: response.id, outs: state(inputs, response) };
    },
    async update(id, _olds, news) {
      return { outs: state(news, await call("PUT", `/${id}`, news)) };
    },
    async delete(id) {
      await call("DELETE", `/${id}`);
    },
  };
}

class Topic extends pulumi.dynamic.Resource {}

const topics: { variant: string; inputs: Inputs }[] = JSON.parse(readFileSync("spec.json", "utf8"));
for (const { variant, inputs } of topics) new Topic(providerOf(variant), inputs.label, inputs);
