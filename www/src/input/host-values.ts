// The element's inputs: the values that the host page gives, and the reader's edits over them.
//
// A controlled component assigns what it has read, but may do so after the reader's next key:
//
//   The reader types `1`    shown: 61
//   The host reads 61       shown: 61    handed out: 61
//   The reader types `2`    shown: 612   handed out: 61
//   The host assigns 61     shown: 612
//   The host assigns 6      shown: 6     (a new document)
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

/** For each input, how many values the host can have read and not yet assigned. */
const MAX_HANDED_OUT = 100;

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
  rulesApplied: readSetting,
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
  /** The values that the host has read, oldest first. Undefined until the reader's first edit. */
  #handedOut: Map<InputName, unknown[]> | undefined;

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

  /** Returns the value to the host, which may assign it back later. */
  handOut(name: InputName): unknown {
    const value = this.get(name);
    const earlier = this.#handedOut?.get(name) ?? [];
    const isRepeated = earlier.length > 0 && earlier.at(-1) === value;
    if (!isRepeated) this.#handedOut?.set(name, [...earlier, value].slice(-MAX_HANDED_OUT));
    return value;
  }

  /** The values that the host has read count as new again, unless it may be assigning an `undefined` that it has read. */
  forgetReads(name: InputName): void {
    if (!this.#handedOut?.get(name)?.includes(undefined)) this.#handedOut?.delete(name);
  }

  /** Stores the reader's value, which is already valid. */
  edit(name: InputName, value: unknown): void {
    this.#handedOut ??= new Map();
    if (areEqual(this.#hostValue(name), value)) this.edits.delete(name);
    else this.edits.set(name, value);
  }

  /** Discards the edits, and what the host has read of them. */
  forgetEdits(): void {
    this.edits.clear();
    this.#handedOut = undefined;
  }

  /**
   * Stores the host's value, and returns whether it is a new one. A new document discards all edits, because
   * they belong to the previous example. A new setting discards only its own. A value that the host has read
   * back is not new: it becomes the host's, and all that is shown stays.
   */
  give(name: InputName, value: unknown): boolean {
    const [previous, given] = [this.#given[name], readGiven(name, value)];
    const equals = (known: unknown) => previous.error === given.error && areEqual(known, given.value);
    if (equals(previous.value)) {
      this.#given[name] = { ...given, value: previous.value };
      return false;
    }

    // Also compare the value as it was given, because empty rules are read as `{}`.
    const isReadBack = (known: unknown) => (known === value && !previous.error) || equals(known);
    const shown = this.get(name);
    const handedOut = this.#handedOut?.get(name) ?? [];
    const index = handedOut.findIndex(isReadBack);
    if (index >= 0 || isReadBack(shown)) {
      this.#handedOut?.set(name, index >= 0 ? handedOut.slice(index + 1) : []);
      this.#given[name] = equals(shown) ? { ...given, value: shown } : given;
      this.edit(name, shown);
      return false;
    }

    this.#given[name] = given;
    this.edits.delete(name);
    this.#handedOut?.delete(name);
    if (isDocumentName(name)) this.forgetEdits();
    return true;
  }

  #hostValue(name: InputName): unknown {
    const { value } = this.#given[name];
    if (value !== null) return value;

    // If neither side exists, there is nothing to compare.
    return this.#given.old.value === this.#given.new.value ? "" : "null";
  }
}

const isSide = (name: InputName): boolean => name === "old" || name === "new";

/** Frameworks assign one of these to an input that they leave out. */
export const isUnset = (name: InputName, value: unknown): boolean =>
  value === undefined || (value === null && !isSide(name));

export const isOmitted = (value: unknown): boolean => value === undefined || value === null || value === "";

function readGiven(name: InputName, given: unknown): Given {
  const value = DEFAULT_INPUTS[name];
  if (given === null && isSide(name)) return { value: null };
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
