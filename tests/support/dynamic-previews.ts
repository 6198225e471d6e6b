// Previews of dynamic resources whose inputs are unchanged, as `pulumi preview --json` prints them.

const TYPE = "pulumi-nodejs:dynamic:Resource";

export interface DynamicStep {
  name?: string;
  state: object;
  inputs: object;
  /** By default, the new ones. */
  oldInputs?: object;
  /** Without any, the step is an update. */
  replaces?: string[];
  /** Further fields of the new state. */
  options?: object;
}

function stepOf({ name = "orders", state, inputs, oldInputs = inputs, replaces, options }: DynamicStep) {
  const urn = `urn:pulumi:dev::shop::${TYPE}::${name}`;
  const resource = { urn, custom: true, type: TYPE };
  const withCode = (props: object) => ({ __provider: "exports.handler = __f0;", ...props });
  return {
    op: replaces ? "replace" : "update",
    urn,
    oldState: { ...resource, id: name, inputs: withCode(oldInputs), outputs: withCode(state) },
    newState: { ...resource, inputs: withCode(inputs), ...options },
    replaceReasons: replaces,
    detailedDiff: null,
  };
}

export function dynamicPreview(...given: DynamicStep[]): string {
  const steps = given.map(stepOf);
  const changeSummary: Record<string, number> = {};
  for (const { op } of steps) changeSummary[op] = (changeSummary[op] ?? 0) + 1;
  return JSON.stringify({ steps, changeSummary });
}
