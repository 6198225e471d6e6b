// Builds the output of `pulumi preview --json`.

import { review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { urn } from "./pulumi-text.js";
import type { Values } from "./scenario.js";

const DYNAMIC = "pulumi-nodejs:dynamic:Resource";

interface Step {
  type?: string;
  name?: string;
  old: Values;
  /** The new inputs and the old outputs. Both default to `old`. */
  now?: Values;
  state?: Values;
  /** Without it, the step is an update. */
  forces?: string[];
  isDeletedFirst?: boolean;
  dependencies?: string[];
}

function step({ type = DYNAMIC, name = "main", old, now = old, state = old, ...rest }: Step) {
  const resource = { urn: urn(type, name), type, custom: true, dependencies: rest.dependencies };
  return {
    op: rest.forces ? "replace" : "update",
    urn: resource.urn,
    oldState: {
      ...resource,
      id: `${name}-1`,
      inputs: old,
      outputs: state,
      pendingReplacement: rest.isDeletedFirst,
    },
    newState: { ...resource, inputs: now },
    replaceReasons: rest.forces,
  };
}

export const preview = (...steps: Step[]) => review(JSON.stringify({ steps: steps.map(step) }), { facts });

/** An edit to the data of a ConfigMap or Secret, which a Deployment uses. */
export function configurationEdit({
  kind = "ConfigMap",
  values = {},
  forces = ["data.mode"],
  isUsed = true,
} = {}) {
  const type = `kubernetes:core/v1:${kind}`;
  const inputs = (mode: string) => ({ metadata: { name: "settings" }, data: { mode }, ...values });
  return preview(
    { type, old: inputs("slow"), now: inputs("fast"), forces, isDeletedFirst: true },
    {
      type: "kubernetes:apps/v1:Deployment",
      name: "web",
      old: { metadata: { name: "web" } },
      forces: [],
      isDeletedFirst: true,
      dependencies: isUsed ? [urn(type, "main")] : [],
    },
  );
}
