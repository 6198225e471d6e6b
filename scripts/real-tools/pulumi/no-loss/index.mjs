// Declares the topics of spec.json. The manual's sample is only a `diff`, so it gets the example's other methods.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { provider as example } from "./after.mjs";
import { provider as manual } from "./manual.mjs";

const providers = { example, manual: { ...example, ...manual } };

for (const { provider, inputs } of JSON.parse(readFileSync("spec.json", "utf8"))) {
  new pulumi.dynamic.Resource(providers[provider], inputs.label, inputs);
}
