// Checks arguments before they reach the module. It would convert a wrong one silently, or restart and lose every report.

export function checkString(value: unknown, name: string): void {
  if (typeof value !== "string") throw new TypeError(`${name} must be a string`);
}

/** Checks the name of an object's member. A number stands for its digits. */
export function checkKey(value: unknown, name: string): void {
  if (!Number.isFinite(value)) checkString(value, name);
}

/** Their contents are not properties, so they would be read as an empty object. */
const CONTAINER = /^\[object (?:Promise|Map|Set)\]$/;

export function checkObject(value: unknown, name: string): void {
  const isObject = typeof value === "object" && value !== null;
  if (!isObject || CONTAINER.test(Object.prototype.toString.call(value)))
    throw new TypeError(`${name} must be an object`);
}

/**
 * Checks the options of a renderer. A number stands for its width or limit, and `condition && options` can be
 * falsy. The renderers cannot read null, neither as the options nor as a title that they print.
 */
export function checkOutputOptions(options: unknown, { printsTitle = true } = {}): void {
  const isOmitted = !options && options !== null;
  if (isOmitted || typeof options === "number") return;
  checkObject(options, "options");

  const { title, limit, columns } = options as Record<string, unknown>;
  const hasTitle = printsTitle ? title !== undefined : Boolean(title);
  if (hasTitle) checkString(title, "title");

  for (const [name, size] of Object.entries({ limit, columns })) {
    const isNumeric = typeof size === "number" || !Number.isNaN(Number(size ?? 0));
    if (!isNumeric) throw new TypeError(`${name} must be a number`);
  }
}

/** Copies an array or another collection, such as a set. A string is not a list of its characters. */
export function checkedList<Item>(list: Iterable<Item>, name: string): Item[] {
  const isCollection = typeof list === "object" && list !== null && Symbol.iterator in list;
  if (!isCollection) throw new TypeError(`${name} must be a list`);
  return [...list];
}

export function checkedStringList(list: Iterable<string>, name: string): string[] {
  const items = checkedList(list, name);
  for (const [index, item] of items.entries()) checkString(item, `${name}[${index}]`);
  return items;
}

/** Also accepts null and undefined elements, for a caller that ignores them. */
export function checkedOptionalStrings(list: Iterable<string>, name: string): (string | null | undefined)[] {
  const items = checkedList(list, name);
  for (const [index, item] of items.entries()) checkString(item ?? "", `${name}[${index}]`);
  return items;
}

/** Checks an ID or an offset. Its digits are accepted too, as `Object.keys` or an HTML attribute gives them. */
export function checkedInteger(value: unknown, name: string): number {
  const number = typeof value === "string" && /^\d+$/.test(value) ? Number(value) : value;
  const isInteger = typeof number === "number" && Number.isInteger(number);
  if (!isInteger || Math.abs(number) >= 2 ** 32) throw new TypeError(`${name} must be a 32-bit integer`);
  return number;
}
