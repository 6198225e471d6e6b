// Declares the topics of spec.json with the guide's complete provider, and the `diff` of "Using the package".

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { diff } from "./packaged";
import { provider } from "./provider";

class Topic extends pulumi.dynamic.Resource {}

for (const inputs of JSON.parse(readFileSync("spec.json", "utf8"))) {
  new Topic({ ...provider, diff }, inputs.label, inputs);
}
