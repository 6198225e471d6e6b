// Declares the resources of spec.json with the manual's providers. Pulumi checks this file's types.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { diff } from "./packaged";
import { provider } from "./provider";

interface Spec {
  token: string;
  usesPackage: boolean;
  resources: Record<string, { inputs: pulumi.Inputs; options?: pulumi.CustomResourceOptions }>;
}

class Topic extends pulumi.dynamic.Resource {}

const { token, usesPackage, resources }: Spec = JSON.parse(readFileSync("spec.json", "utf8"));
const topics = new Map<string, Topic>();

const remove = provider.delete;
const withToken: pulumi.dynamic.ResourceProvider = {
  ...provider,
  diff: usesPackage ? diff : provider.diff,
  delete: (id) => remove(`${id}?${token}`),
};

/** Expands a string such as `secret:x` to the value that JSON cannot hold. */
function expanded(value: unknown): unknown {
  const [kind, text] = String(value).split(":");
  if (kind === "secret") return pulumi.secret(text);
  if (kind === "resource") return topics.get(text);
  if (kind === "asset") return new pulumi.asset.StringAsset(text);
  if (kind === "archive") return new pulumi.asset.AssetArchive({ file: new pulumi.asset.StringAsset(text) });
  return value;
}

for (const [name, { inputs, options }] of Object.entries(resources)) {
  const props = Object.fromEntries(Object.entries(inputs).map(([key, value]) => [key, expanded(value)]));
  topics.set(name, new Topic(withToken, name, props, options));
}
