// The element's inputs: the values that the host page gives, and the reader's edits over them.
//
// A host's value is read with the API's own checks and encoders. Objects become text, so equal ones are one
// value, and the editors can show them.

import type { Diagnostic, SharedOptions } from "whyreplace";
import { checkObject } from "#package/bridge/arguments.js";
import { type EncodedDocument, encoded, encodedPlan, encodedSide } from "#package/bridge/documents.js";
import { type EncoderState, encoderState } from "#package/bridge/encoder-state.js";
import { type Check, checkFields } from "#package/bridge/option-checks.js";
import { OPTIONS } from "#package/bridge/options.js";
import { isSameData } from "#package/bridge/same-data.js";
import { decodeText } from "#package/text/encoding.js";
import { DEFAULT_INPUTS, type Inputs, isDocumentName } from "../engine/inputs.js";
import { FIELD_LIMIT, type Source } from "../engine/source.js";
import { formatted } from "./paste.js";

export type InputName = keyof Inputs;

type Reader = (value: unknown, name: string, encoder: EncoderState) => unknown;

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
  plan: (value, _, encoder) => (isBlob(value) ? value : sourceOf(encodedPlan(value, encoder))),
  report: (value, name) => textOf(encoded(value, name), name),
  rules: (value, name) => editorText(value, encoded(value, name), name),
  type: readSetting,
  oldIs: readSetting,
  dialect: readSetting,
  options: readOptions,
};

export const INPUT_NAMES = Object.keys(READERS) as InputName[];

/** A host's value. If it was refused, `value` is the default. */
interface Given {
  /** A side that is null is a resource that does not exist. */
  value: unknown;
  error?: string;
  /** About objects whose JSON may lack some of their state. */
  warnings?: Diagnostic[];
}

export class InputValues {
  readonly #given = Object.fromEntries(
    INPUT_NAMES.map((name) => [name, readGiven(name, undefined)]),
  ) as Record<InputName, Given>;
  /** Only the values that differ from the host's. */
  readonly edits = new Map<InputName, unknown>();

  /** Why an input was refused. It does not depend on the order in which they were set. */
  get error(): string | undefined {
    return INPUT_NAMES.map((name) => this.#given[name].error).find(Boolean);
  }

  get warnings(): Diagnostic[] {
    const unedited = INPUT_NAMES.filter((name) => !this.edits.has(name));
    return unedited.flatMap((name) => this.#given[name].warnings ?? []);
  }

  get(name: InputName): unknown {
    return this.edits.has(name) ? this.edits.get(name) : this.#hostValue(name);
  }

  /** Stores the reader's value, which is already valid. */
  edit(name: InputName, value: unknown): void {
    if (areEqual(this.#hostValue(name), value)) this.edits.delete(name);
    else this.edits.set(name, value);
  }

  /**
   * Stores the host's value, and returns whether it is a new one. A new document discards all edits, because
   * they belong to the previous example. A new setting discards only its own. A value that the host has read
   * back is not new: it becomes the host's, and the other edits stay.
   */
  give(name: InputName, value: unknown): boolean {
    const [previous, given] = [this.#given[name], readGiven(name, value)];
    const equals = (known: unknown) => previous.error === given.error && areEqual(known, given.value);
    if (equals(previous.value)) {
      this.#given[name] = { ...given, value: previous.value };
      return false;
    }

    const shown = this.get(name);
    if (equals(shown)) {
      this.#given[name] = { ...given, value: shown };
      this.edits.delete(name);
      return false;
    }

    this.#given[name] = given;
    if (isDocumentName(name)) this.edits.clear();
    else this.edits.delete(name);
    return true;
  }

  #hostValue(name: InputName): unknown {
    const { value } = this.#given[name];
    if (value !== null) return value;

    // If neither side exists, there is nothing to compare.
    return this.#given.old.value === this.#given.new.value ? "" : "null";
  }
}

/** Frameworks assign one of these to an input that they leave out. */
export const isOmitted = (value: unknown): boolean => value === undefined || value === null || value === "";

function readGiven(name: InputName, given: unknown): Given {
  const value = DEFAULT_INPUTS[name];
  if (given === null && (name === "old" || name === "new")) return { value: null };
  if (isOmitted(given)) return { value };

  try {
    const encoder = encoderState();
    return { value: READERS[name](given, name, encoder), warnings: encoder.warnings };
  } catch (error) {
    return { value, error: error instanceof Error ? error.message : String(error) };
  }
}

function readSide(value: unknown, name: string, encoder: EncoderState): Source {
  if (isBlob(value)) return value;

  const document = encoded(value, name, encoder);
  return typeof document === "string" ? editorText(value, document, name) : sourceOf(document);
}

function readSetting(value: unknown, name: string): unknown {
  checkFields({ [name]: value }, OPTIONS, "input");
  return value;
}

/** Returns a copy without the options that are undefined. */
function readOptions(options: unknown, name: string, encoder: EncoderState): SharedOptions {
  checkObject(options, name);
  checkFields(options as object, SHARED_OPTIONS, "option");

  const read = (option: string, value: unknown) => {
    if (option in DOCUMENT_OPTIONS) return editorText(value, encodedSide(value, option, encoder), option);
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
  return one === other || (typeof one === "object" && isSameData(one, other));
}

/** Unlike `instanceof`, the tag also recognizes a file from another frame. */
const isBlob = (value: unknown): value is Blob =>
  /^\[object (?:Blob|File)\]$/.test(Object.prototype.toString.call(value));
