// The Pulumi program. `pulumi config set fixed true` selects the corrected provider.

import * as pulumi from "@pulumi/pulumi";
import { provider as after } from "./after.mjs";
import { provider as before } from "./before.mjs";

const provider = new pulumi.Config().getBoolean("fixed") ? after : before;

new pulumi.dynamic.Resource(provider, "orders", {
  name: "orders",
  cleanup_policy: "delete",
  partitions: 3,
  retention_ms: 604800000,
});
