// Marks a value in the caller's object as sensitive.

/** Registered, so that the ESM and CommonJS builds recognize each other's secrets. */
const CONTENT = /* @__PURE__ */ Symbol.for("whyreplace.secret");

/** A value that is compared but never printed. Create one with {@link secret}. */
export interface Secret {
  /** Returns a placeholder, so that `JSON.stringify` does not print the value either. */
  toJSON(): string;
}

/**
 * Marks a value inside an object as sensitive. It is compared like any other value, and redacted in the report unless `reveal` names it.
 * Return it from a `replacer` to unwrap another library's secrets.
 *
 * ```js
 * compare({ key: secret("a") }, { key: secret("b") }).verdict.action; // "update"
 * ```
 */
export function secret(value: unknown): Secret {
  // As own properties, both functions survive a spread,
  // and make `structuredClone` throw instead of losing the value.
  const marker = { toJSON: () => "[secret]", [CONTENT]: () => value };
  return marker;
}

/** @internal */
export const isSecret = (value: unknown): value is Secret =>
  typeof value === "object" && value !== null && CONTENT in value;

/** @internal */
export function contentOf(value: unknown): unknown {
  return isSecret(value) ? contentOf(Reflect.get(value, CONTENT)()) : value;
}
