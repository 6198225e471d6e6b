// Declares the topics of spec.json with the example's provider.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { provider } from "./after.mjs";

for (const inputs of JSON.parse(readFileSync("spec.json", "utf8"))) {
  new pulumi.dynamic.Resource(provider, inputs.label, inputs);
}
