// Declares the topic of spec.json with the guide's provider, in the variant that it names.

import { readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { diff } from "./diff";
import { provider } from "./provider";

class Topic extends pulumi.dynamic.Resource {}

const { inputs, variant } = JSON.parse(readFileSync("spec.json", "utf8"));
const methods: pulumi.dynamic.ResourceProvider = { ...provider, diff };
if (variant === "without update") Reflect.deleteProperty(methods, "update");
if (variant === "always updates") methods.diff = async () => ({ changes: true });

new Topic(methods, "orders", inputs);
