// The state of one call that serializes the caller's objects, and the error for objects that JSON may not describe.

import type { Diagnostic, Input } from "../generated/types.js";
import type { Options } from "../model/options.js";

export interface EncoderState {
  readonly replacer: Options["replacer"];
  readonly warnings: Diagnostic[];
  readonly dropped: DroppedValue[];
  /** Whether a document has a value from `secret()`. */
  hasSecrets: boolean;
}

/** A non-JSON value that was left out because the rules ignore it. */
interface DroppedValue {
  isIgnored(later: Options): boolean;
  /** Applies once other rules make the value count. */
  error: Diagnostic;
}

/** An invalid replacer is left to `checkedOptions`, which runs later. */
export const encoderState = (options?: Pick<Options, "replacer">): EncoderState => ({
  replacer: typeof options?.replacer === "function" ? options.replacer : undefined,
  warnings: [],
  dropped: [],
  hasSecrets: false,
});

/** The state for a call that reuses the old and new documents of an earlier one. */
export function forSameDocuments(earlier: EncoderState | undefined, options: Options = {}): EncoderState {
  const warnings =
    earlier?.warnings.filter(({ document }) => ["old", "new", "plan"].includes(document)) ?? [];
  const encoder = { ...encoderState(options), warnings, hasSecrets: earlier?.hasSecrets ?? false };

  for (const value of earlier?.dropped ?? []) {
    if (value.isIgnored(options)) encoder.dropped.push(value);
    else warnings.push(value.error);
  }
  return encoder;
}

/** The JSON of these classes has their whole state. Tags work across realms, unlike `instanceof`. */
const TRANSPARENT = /^\[object (?:Date|URL|Uint8Array|Temporal\.\w+)\]$/;

/** Names the member behind which an object may keep state that its JSON lacks. */
export function hidingMember(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  if (typeof Reflect.get(value, "toJSON") === "function")
    return TRANSPARENT.test(Object.prototype.toString.call(value)) ? undefined : "toJSON";
  const own = Array.isArray(value) ? [] : getterNames(value);
  const nonEnumerable = own.find((name) => !Object.prototype.propertyIsEnumerable.call(value, name));
  if (nonEnumerable !== undefined) return nonEnumerable;
  // Look for inherited getters, but skip the last prototype, which is some realm's Object.prototype.
  for (
    let owner = Object.getPrototypeOf(value);
    owner && Object.getPrototypeOf(owner);
    owner = Object.getPrototypeOf(owner)
  ) {
    const getter = gettersOf(owner).find((name) => !Object.hasOwn(value, name));
    if (getter !== undefined) return getter;
  }
  return undefined;
}

const getters = /* @__PURE__ */ new WeakMap<object, string[]>();

function gettersOf(prototype: object): string[] {
  const names = getters.get(prototype) ?? getterNames(prototype);
  getters.set(prototype, names);
  return names;
}

const getterNames = (owner: object): string[] =>
  Object.getOwnPropertyNames(owner).filter((name) => Object.getOwnPropertyDescriptor(owner, name)?.get);

const INPUTS: Readonly<Record<string, Input>> = {
  old: "old",
  new: "new",
  remote: "remote",
  providerDiff: "provider-diff",
  updateOutputs: "update-outputs",
};

/** `what` is the class with its article, and `name` the argument or option that holds the document. */
export function hiddenStateError(what: string, member: string, path: string, name: string): Diagnostic {
  const place = path === "" ? `the document is ${what}` : `\`${path}\` is ${what}`;
  return {
    code: "hidden-state",
    severity: "error",
    message: `${place}, which may hide state behind \`${member}\`, so a change can go unnoticed`,
    document: INPUTS[name] ?? "plan",
    range: null,
    notes: ["Pass a `replacer` that returns its data, or `secret(data)` if that is sensitive."],
  };
}

export const uncomparedError = (path: string, name: string): Diagnostic => ({
  code: "hidden-state",
  severity: "error",
  message: `\`${path}\` was not compared because it is not JSON, but the rules may not ignore all of it`,
  document: INPUTS[name] ?? "plan",
  range: null,
  notes: ["Pass a `replacer` that converts or omits that value."],
});

const SIGNATURE_KEY = "4dabf18193072939515e22adb298388d";
const SECRET_SIGNATURE = "1b47061264138c4ac30d75fd1eb44270";

/** The start of a secret in Pulumi's encoding, which the core compares and redacts. Its value and a closing brace follow. */
export const SECRET_START = `{"${SIGNATURE_KEY}":"${SECRET_SIGNATURE}","value":`;

/** A reviver for `JSON.parse` that removes that encoding. */
export const unwrapSecrets = (_key: string, value: unknown): unknown =>
  Object(value)[SIGNATURE_KEY] === SECRET_SIGNATURE && "value" in Object(value) ? Object(value).value : value;
