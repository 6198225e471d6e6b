// TypeScript templates for the keywords that need both values. Each returns whether the difference is dismissed.

const IGNORE = `
/** Ignore every difference. */
function ignore(): boolean {
  return true;
}`;

export const RELATIONS = {
  float32: `
/** Treat numbers that round to the same 32-bit float as equal. */
function float32(old: unknown, now: unknown): boolean {
  const [one, other] = [asNumber(old), asNumber(now)];
  if (typeof one !== "number" || typeof other !== "number") return false;
  return Math.fround(one) === Math.fround(other);
}`,
  "path-suffix": `
/** Treat a path as equal to its trailing segments. */
function pathSuffix(old: unknown, now: unknown): boolean {
  if (typeof old !== "string" || typeof now !== "string") return false;
  const [short, long] = old.length < now.length ? [old, now] : [now, old];
  return /[^/]/.test(short) && ("/" + long).endsWith("/" + short);
}`,
  "gcp-link": String.raw`
/** Treat a Google Cloud self link as equal to its trailing segments. */
function gcpLink(old: unknown, now: unknown): boolean {
  const version = "^([^/]*/)??(v[0-9]+((alpha|beta)[0-9]*)?|alpha|beta)/";
  const prefix = new RegExp(version + "(?=(projects|organizations|folders|billingAccounts)/)");
  const origin = /^(https?:)?\/\/[^/]+\/(?=.)/;
  const relative = (link: string) => link.replace(origin, "").replace(prefix, "");
  if (typeof old !== "string" || typeof now !== "string") return false;
  return pathSuffix(relative(old), relative(now));
}`,
  "arn-id": `
/** Treat an ARN as equal to the name or ID that it ends with. */
function arnId(old: unknown, now: unknown): boolean {
  if (typeof old !== "string" || typeof now !== "string") return false;
  // A log group's ARN may end in a stream wildcard.
  const logGroup = /^(arn:aws[^:]*:logs:[^:]*:[^:]*:.+):[*]$/;
  const [a = "", b = ""] = [old, now].map((text) => text.replace(logGroup, "$1"));
  const pattern = /^arn:aws[^:]*:[^:]+:[^:]*:[^:]*(:.+)$/;
  const [one, other] = [a, b].map((text) => pattern.exec(text)?.[1]);
  const [resource, name] = one === undefined ? [other, a] : [one, b];
  if (resource === undefined || (one && other) || name === "" || name.includes("*")) return a === b;
  return resource.endsWith("/" + name) || resource.endsWith(":" + name);
}`,
  "version-prefix": `
/** Treat the versions as equal if the new one is a prefix of the old one. */
function versionPrefix(old: unknown, now: unknown): boolean {
  if (typeof old !== "string" || typeof now !== "string" || !old.startsWith(now)) return false;
  const isVersion = /[0-9]/.test(now) && /[0-9A-Za-z]$/.test(now);
  return isVersion && /^[._][0-9A-Za-z]/.test(old.slice(now.length));
}`,
  autoname: `
/** Ignore a random suffix of seven hexadecimal digits. */
function autoname(old: unknown, now: unknown): boolean {
  const pattern = /^(.+-)[0-9a-f]{7}$/s;
  const stem = (name: unknown) => pattern.exec(typeof name === "string" ? name : "")?.[1];
  return stem(old) !== undefined && stem(old) === stem(now);
}`,
  "default-block": `
/** Treat a block of zero values as missing. */
function defaultBlock(old: unknown, now: unknown): boolean {
  const isZero = (value: unknown): boolean =>
    typeof value === "object" && value !== null ? Object.values(value).every(isZero) : !value;
  const isNone = (value: unknown) => isNull(value) || (Array.isArray(value) && value.length === 0);
  const isBlock = (value: unknown) => {
    const block: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value;
    return isNone(value) || (isObject(block) && isZero(block));
  };
  return (isNone(old) || isNone(now)) && isBlock(old) && isBlock(now);
}`,
  "empty-is-missing": `
/** Treat an empty value as missing. */
function emptyIsMissing(old: unknown, now: unknown): boolean {
  return ((old ?? null) === null || (now ?? null) === null) && isEmpty(old) && isEmpty(now);
}`,
  ignore: IGNORE,
  "ignore-local": IGNORE,
  computed: `
/** Ignore a value that only the cloud API sets. */
function computed(_old: unknown, now: unknown): boolean {
  return now === undefined;
}`,
  "write-only": `
/** Ignore a value that the cloud API never returns. */
function writeOnly(old: unknown): boolean {
  return old === undefined;
}`,
  "backend-default(…)": `
/** Ignore a default that the cloud API sets: one of these values, or any if there are none. */
function backendDefault(...values: unknown[]): Relation {
  const isDefault = (old: unknown) => values.some((each) => isSame(old, each));
  return (old, now) => now === undefined && (values.length === 0 || isDefault(old));
}`,
};
