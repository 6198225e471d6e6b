// Declares the topics of spec.json with the guide's provider, and no resource option.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { diff } from "./diff";
import { provider } from "./provider";

class Topic extends pulumi.dynamic.Resource {}

const withSecrets = (_key: string, value: unknown) =>
  typeof value === "string" && value.startsWith("hidden-") ? pulumi.secret(value) : value;

for (const inputs of JSON.parse(readFileSync("spec.json", "utf8"), withSecrets)) {
  new Topic({ ...provider, diff }, inputs.label, inputs);
}
