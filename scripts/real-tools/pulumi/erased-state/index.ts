// Declares the topic of spec.json with the guide's provider, less the methods that it lists.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { diff } from "./diff";
import { provider } from "./provider";

class Topic extends pulumi.dynamic.Resource {}

const { inputs, without } = JSON.parse(readFileSync("spec.json", "utf8"));
const methods: pulumi.dynamic.ResourceProvider = { ...provider, diff };
for (const name of without) Reflect.deleteProperty(methods, name);

new Topic(methods, "orders", inputs);
