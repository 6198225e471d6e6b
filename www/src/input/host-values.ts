// Reads the values that a host page gives the element, with the API's own checks and encoders. Objects become
// text, so equal ones are one value, and the editors can show them.

import type { Diagnostic, SharedOptions } from "whyreplace";
import { checkObject } from "#package/bridge/arguments.js";
import { type EncodedDocument, encoded, encodedPlan, encodedSide } from "#package/bridge/documents.js";
import { type LiveValues, liveValues } from "#package/bridge/live-values.js";
import { type Check, checkFields } from "#package/bridge/option-checks.js";
import { OPTIONS } from "#package/bridge/options.js";
import { isSameData } from "#package/bridge/same-data.js";
import { decodeText } from "#package/text/encoding.js";
import { DEFAULT_INPUTS, type Inputs } from "../engine/inputs.js";
import { FIELD_LIMIT, type Source } from "../engine/source.js";
import { formatted } from "./paste.js";

/** `olds` is read only to be refused: without it, the element would silently give another verdict. */
export type InputName = keyof Inputs | "olds";

type Reader = (value: unknown, name: string, live: LiveValues) => unknown;

const { remote, providerDiff, updateOutputs, ignoreChanges } = OPTIONS;
const SWITCH: Check = [(value) => typeof value === "boolean", "true or false"];
const DOCUMENT_OPTIONS = { remote, providerDiff, updateOutputs };
const SHARED_OPTIONS: Record<keyof SharedOptions, Check> = {
  ...DOCUMENT_OPTIONS,
  ignoreChanges,
  providerFacts: SWITCH,
  typeInference: SWITCH,
};

/** Each throws a `TypeError` for a value that the API refuses. */
const READERS: Record<InputName, Reader> = {
  old: readSide,
  new: readSide,
  plan: (value, _, live) => (isBlob(value) ? value : sourceOf(encodedPlan(value, live))),
  report: (value, name) => textOf(encoded(value, name), name),
  rules: (value, name) => editorText(value, encoded(value, name), name),
  type: readSetting,
  oldIs: readSetting,
  dialect: readSetting,
  options: readOptions,
  olds() {
    throw new TypeError('"olds" was removed: use the attribute "old-is" or the property "oldIs"');
  },
};

export const INPUT_NAMES = Object.keys(READERS) as InputName[];

export class InputValues {
  /** A side that is null is a resource that does not exist. */
  readonly #values: Partial<Record<InputName, unknown>> = { ...DEFAULT_INPUTS };
  readonly #errors = new Map<InputName, string>();
  readonly #warnings = new Map<InputName, Diagnostic[]>();

  /** Why an input was refused. It does not depend on the order in which they were set. */
  get error(): string | undefined {
    return INPUT_NAMES.map((name) => this.#errors.get(name)).find(Boolean);
  }

  /** About objects whose JSON may lack some of their state. */
  get warnings(): Diagnostic[] {
    return INPUT_NAMES.flatMap((name) => this.#warnings.get(name) ?? []);
  }

  get(name: InputName): unknown {
    const values = this.#values;
    if (values[name] !== null) return values[name];

    // If neither side exists, there is nothing to compare.
    return values.old === values.new ? "" : "null";
  }

  /** Stores a value that is already valid, such as the reader's edit. */
  set(name: InputName, value: unknown): void {
    this.#values[name] = value;
    this.#errors.delete(name);
    this.#warnings.delete(name);
  }

  /** Stores a host's value. If it equals the current one, that keeps its identity, so nothing is analyzed again. */
  read(name: InputName, given: unknown): void {
    const current = this.#values[name];
    this.set(name, Reflect.get(DEFAULT_INPUTS, name));
    if (given === null && (name === "old" || name === "new")) this.#values[name] = null;
    // Frameworks assign one of these to an input that they leave out.
    if (given === undefined || given === null || given === "") return;

    try {
      const live = liveValues();
      const value = READERS[name](given, name, live);
      this.#values[name] = areEqual(current, value) ? current : value;
      this.#warnings.set(name, live.warnings);
    } catch (error) {
      this.#errors.set(name, error instanceof Error ? error.message : String(error));
    }
  }
}

function readSide(value: unknown, name: string, live: LiveValues): Source {
  if (isBlob(value)) return value;

  const document = encoded(value, name, live);
  return typeof document === "string" ? editorText(value, document, name) : sourceOf(document);
}

function readSetting(value: unknown, name: string): unknown {
  checkFields({ [name]: value }, OPTIONS, "input");
  return value;
}

/** Returns a copy without the options that are undefined. */
function readOptions(options: unknown, name: string, live: LiveValues): SharedOptions {
  checkObject(options, name);
  checkFields(options as object, SHARED_OPTIONS, "option");

  const read = (option: string, value: unknown) => {
    if (option in DOCUMENT_OPTIONS) return editorText(value, encodedSide(value, option, live), option);
    // A list may be a proxy, as in Vue, which cannot be sent to the worker.
    return Array.isArray(value) ? [...value] : value;
  };
  const given = Object.entries(options as object).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given.map(([option, value]) => [option, read(option, value)]));
}

/** Indents the JSON of an object. Text stays as it was given. */
function editorText(given: unknown, document: EncodedDocument, name: string): string {
  const isSerialized = typeof document === "string" && document !== given;
  return isSerialized && document.length <= FIELD_LIMIT ? formatted(document) : textOf(document, name);
}

function textOf(document: EncodedDocument, name: string): string {
  const text = typeof document === "string" ? document : decodeText(document);
  if (text === undefined) throw new TypeError(`${name} is not valid UTF-8 or UTF-16`);
  return text;
}

/** Bytes as a source. Unlike those of another blob, they can be compared without waiting. */
class GivenBytes extends Blob {
  constructor(readonly content: Uint8Array<ArrayBuffer>) {
    super([content]);
  }
}

const sourceOf = (document: EncodedDocument): Source =>
  typeof document === "string" ? document : new GivenBytes(new Uint8Array(document));

function areEqual(one: unknown, other: unknown): boolean {
  if (one instanceof GivenBytes && other instanceof GivenBytes)
    return one.size === other.size && one.content.every((byte, index) => byte === other.content[index]);
  return typeof one === "object" && isSameData(one, other);
}

/** Unlike `instanceof`, the tag also recognizes a file from another frame. */
const isBlob = (value: unknown): value is Blob =>
  /^\[object (?:Blob|File)\]$/.test(Object.prototype.toString.call(value));
