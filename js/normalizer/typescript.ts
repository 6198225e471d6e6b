// TypeScript templates for generated normalizers: one function per rule keyword.

import { typescriptKey, typescriptText } from "../fixes/syntax.js";
import type { Language } from "./language.js";

const IGNORE = `
/** Ignore the value. */
function ignore(_value: unknown): unknown {
  return undefined;
}`;

const IGNORE_KEYS = String.raw`
/** Ignore matching keys that appear only in the old value. * is a wildcard. */
function ignoreKeys(...patterns: string[]): Reconcile {
  const globs = patterns.map((glob) => glob.replace(/[\\^$.|?+()[\]{}]/g, "\\$&").replace(/\*/g, ".*"));
  const pattern = new RegExp("^(?:" + globs.join("|") + ")$", "s");
  return function apply(old: unknown, now: unknown): unknown {
    if (Array.isArray(old) && Array.isArray(now)) {
      return old.map((item, index) => (index < now.length ? apply(item, now[index]) : item));
    }
    if (!isObject(old) || !isObject(now)) return old;
    const news = new Map(Object.entries(now));
    const left = Object.entries(old).filter(([name]) => news.has(name) || !pattern.test(name));
    const inside = (name: string, inner: unknown) => (news.has(name) ? apply(inner, news.get(name)) : inner);
    return Object.fromEntries(left.map(([name, inner]) => [name, inside(name, inner)]));
  };
}`;

export const TYPESCRIPT: Language = {
  words: {
    integer: `
/** Convert an integer string to a number. */
function asInteger(value: unknown): unknown {
  const found = asNumber(value);
  return Number.isInteger(found) ? found : value;
}`,
    number: `
/** Convert a numeric string to a number, unless that would lose precision. */
function asNumber(value: unknown): unknown {
  const pattern = new RegExp("^" + DECIMAL + "(?:e[+-]?[0-9]+)?$", "i");
  if (typeof value !== "string" || !pattern.test(value) || !isExact(value)) return value;
  return Math.abs(Number(value)) <= Number.MAX_SAFE_INTEGER ? Number(value) : value;
}`,
    boolean: `
/** Convert "true" and "false" to booleans. */
function asBoolean(value: unknown): unknown {
  return value === "true" || value === "false" ? value === "true" : value;
}`,
    "boolean(01)": `
/** Convert "true", "false", 1 and 0 to booleans. */
function asBoolean01(value: unknown): unknown {
  if (value === "true" || value === "1" || value === 1) return true;
  return value === "false" || value === "0" || value === 0 ? false : value;
}`,
    string: `
/** Convert a number or boolean to a string, unless it needs an exponent. */
function asString(value: unknown): unknown {
  const isWritten = typeof value === "boolean" || (typeof value === "number" && !/e/.test(String(value)));
  return isWritten ? String(value) : value;
}`,
    "default(…)": `
/** Substitute a default for a missing or null value. */
function orDefault(fallback: unknown): Convert {
  return (value) => value ?? fallback;
}`,
    "default-of-empty(…)": `
/** Substitute a default for a missing, null or empty value. */
function orDefaultOfEmpty(fallback: unknown): Convert {
  return (value) => (isEmpty(value) ? fallback : value);
}`,
    set: `
/** Ignore list order. */
function unordered(value: unknown): unknown {
  return Array.isArray(value) ? inOrder(value, serialize) : value;
}`,
    "keyed(…)": `
/** Sort a list by the given keys if they uniquely identify its elements. */
function keyed(...names: string[]): Convert {
  const key = (item: unknown) => {
    const members = new Map(isObject(item) ? Object.entries(item) : []);
    const values = names.map((name) => members.get(name) ?? null);
    const isKey = names.some((name) => members.has(name)) && values.every((value) => Object(value) !== value);
    return isKey ? JSON.stringify(values) : undefined;
  };
  return (value) => {
    if (!Array.isArray(value)) return value;
    const keys = new Set(value.map(key));
    return keys.has(undefined) || keys.size < value.length ? value : inOrder(value, key);
  };
}`,
    "one-or-many": `
/** Wrap a single value in a list. */
function oneOrMany(value: unknown): unknown {
  if (!Array.isArray(value)) return isEmpty(value) ? value : [value];
  const [only] = value as unknown[];
  return value.length === 1 && Array.isArray(only) && only.length > 0 ? oneOrMany(only) : value;
}`,
    "case-insensitive": `
/** Ignore letter case. */
function caseInsensitive(value: unknown): unknown {
  return typeof value === "string" ? folded(value) : value;
}`,
    "keys-case-insensitive": `
/** Ignore letter case in keys, unless two keys would collide. */
function keysCaseInsensitive(value: unknown): unknown {
  if (!isObject(value)) return value;
  const names = Object.keys(value).map(folded);
  const isAlone = (name: string) => names.indexOf(name) === names.lastIndexOf(name);
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [isAlone(folded(name)) ? folded(name) : name, inner]),
  );
}`,
    "ignore-spaces": `
/** Remove spaces. */
function ignoreSpaces(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/ /g, "") : value;
}`,
    "space-is-underscore": `
/** Replace spaces with underscores. */
function spaceIsUnderscore(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/ /g, "_") : value;
}`,
    "collapse-spaces": String.raw`
/** Collapse each run of whitespace to a single space. */
function collapseSpaces(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\p{White_Space}+/gu, " ") : value;
}`,
    trim: String.raw`
/** Remove leading and trailing whitespace. */
function trim(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, "") : value;
}`,
    "trim-end": String.raw`
/** Remove trailing whitespace. */
function trimEnd(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\p{White_Space}+$/u, "") : value;
}`,
    "line-endings": String.raw`
/** Convert line endings to LF, add a final newline and remove any byte order mark. */
function lineEndings(value: unknown): unknown {
  if (typeof value !== "string") return value;
  return value.replace(/^\ufeff+/, "").replace(/\r\n?|(?<=[^\r\n])$/g, "\n");
}`,
    "trailing-slash": String.raw`
/** Remove one trailing slash. */
function trailingSlash(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/(?<=[^/])\/$/, "") : value;
}`,
    "trailing-slash(all)": String.raw`
/** Remove all trailing slashes. */
function trailingSlashes(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\/+$/, "") : value;
}`,
    "trailing-dot": String.raw`
/** Remove one trailing dot. */
function trailingDot(value: unknown): unknown {
  return typeof value === "string" ? value.replace(/(?<=[^.])\.$/, "") : value;
}`,
    nfc: `
/** Apply Unicode normalization (NFC). */
function nfc(value: unknown): unknown {
  return typeof value === "string" ? value.normalize("NFC") : value;
}`,
    json: String.raw`
/** Parse a JSON array or object, unless it has duplicate keys or would lose precision. */
function parsed(value: unknown): unknown {
  if (typeof value !== "string") return value;
  const withoutStrings = (json: string) => json.replace(/"(?:[^"\\]|\\.)*"/g, "");
  const countMembers = (json: string) => withoutStrings(json).split(":").length;
  const numbers = withoutStrings(value).match(/[0-9][0-9.eE+-]*/g) ?? [];
  try {
    const found: unknown = JSON.parse(value);
    const isSame = countMembers(value) === countMembers(JSON.stringify(found)) && numbers.every(isExact);
    return Object(found) === found && isSame ? found : value;
  } catch {
    return value;
  }
}`,
    "alias(…)": `
/** Map each synonym to the first one. */
function alias(...names: unknown[]): Convert {
  return (value) => (names.map(serialize).includes(serialize(value)) ? names[0] : value);
}`,
    ref: `
/** Replace an object with its ID. */
function ref(value: unknown): unknown {
  const found = isObject(value) ? new Map(Object.entries(value)).get("id") : null;
  return (found ?? null) === null || typeof found === "object" ? value : found;
}`,
    "azure-location": `
/** Convert an Azure region's display name to its name. */
function azureLocation(value: unknown): unknown {
  return typeof value === "string" ? folded(value.replace(/ /g, "")) : value;
}`,
    uuid: String.raw`
/** Normalize the letter case, hyphens and braces of a UUID. */
function uuid(value: unknown): unknown {
  const bare = typeof value === "string" ? value.toLowerCase().replace(/^\{(.*)\}$/, "$1") : "";
  const groups = /^([0-9a-f]{8})(-?)([0-9a-f]{4})\2([0-9a-f]{4})\2([0-9a-f]{4})\2([0-9a-f]{12})$/.exec(bare);
  return groups === null ? value : [1, 3, 4, 5, 6].map((index) => groups[index]).join("-");
}`,
    mac: String.raw`
/** Normalize the letter case and separators of a MAC address. */
function mac(value: unknown): unknown {
  const digits = typeof value === "string" ? value.toLowerCase().replace(/[:.-]/g, "") : "";
  const isWritten = /^[^:.-]+$|^..(?:(?::..){5}|(?:-..){5})$|^....(?:\.....){2}$/.test(String(value));
  return isWritten && /^[0-9a-f]{12}$/.test(digits) ? digits.replace(/..(?=.)/g, "$&:") : value;
}`,
    "dns-name": String.raw`
/** Lowercase a domain name and remove its trailing dot. */
function dnsName(value: unknown): unknown {
  const name = typeof value === "string" ? value.replace(/(?<!\\)\.$/, "") : "";
  return name.split(".").includes("") || hasWhitespace(name) ? value : asciiLower(name);
}`,
    "email(…)": `
/** Lowercase the domain of an email address or, with "local", the whole address. */
function email(kind = ""): Convert {
  return (value) => {
    if (typeof value !== "string" || !/^[^@]+@[^@]+$/.test(value) || hasWhitespace(value)) return value;
    return kind === "local" ? asciiLower(value) : value.replace(/@.*/, asciiLower);
  };
}`,
    semver: String.raw`
/** Pad a version to three components and remove its v prefix and build metadata. */
function semver(value: unknown): unknown {
  const [part, name] = ["(?:0|[1-9][0-9]*)", "(?:0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)"];
  const core = "v?(" + part + ")(?:\\.(" + part + "))?(?:\\.(" + part + "))?";
  const release = "(-" + name + "(?:\\." + name + ")*)?";
  const build = "(?:\\+[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*)?";
  const found = new RegExp("^" + core + release + build + "$").exec(typeof value === "string" ? value : "");
  if (found === null) return value;
  const [, major, minor = "0", patch = "0", label = ""] = found;
  return [major, minor, patch].join(".") + label;
}`,
    principal: `
/** Convert an AWS account ID to its root ARN. */
function principal(value: unknown): unknown {
  return typeof value === "string" && /^[0-9]{12}$/.test(value) ? "arn:aws:iam::" + value + ":root" : value;
}`,
    "enum-alias(ip-protocol)": `
/** Convert an IP protocol number to its name. */
function ipProtocol(value: unknown): unknown {
  const names = new Map(Object.entries({ "-1": "all", 1: "icmp", 6: "tcp", 17: "udp", 58: "icmpv6" }));
  if (typeof value !== "string" && typeof value !== "number") return value;
  return names.get(folded(String(value))) ?? folded(String(value));
}`,
    "enum-alias(bigquery-type)": `
/** Resolve BigQuery type aliases. */
function bigqueryType(value: unknown): unknown {
  const names = new Map(Object.entries({ int64: "integer", float64: "float", bool: "boolean", struct: "record" }));
  return typeof value === "string" ? (names.get(folded(value)) ?? folded(value)) : value;
}`,
    "time-of-day": `
/** Lowercase weekday names and zero-pad hours. */
function timeOfDay(value: unknown): unknown {
  const days = "mon(?:day)?|tue(?:sday)?|wed(?:nesday)?|thu(?:rsday)?|fri(?:day)?|sat(?:urday)?|sun(?:day)?";
  const time = "(?:(?:" + days + "):)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9]";
  const isTime = typeof value === "string" && new RegExp("^" + time + "(?:-" + time + ")?$", "i").test(value);
  return isTime ? value.toLowerCase().replace(/(?<![0-9])[0-9]:/g, "0$&") : value;
}`,
    timestamp: String.raw`
/** Convert an RFC 3339 timestamp to UTC. */
function timestamp(value: unknown): unknown {
  const pattern = /^([0-9-]{10})T([0-9]{2}:[0-9]{2}):([0-5][0-9])(\.[0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$/i;
  const found = pattern.exec(typeof value === "string" ? value : "");
  if (found === null) return value;
  const [, date = "", minute = "", second = "", fraction = "", offset = ""] = found;
  const [day, moment] = [new Date(date + "T00:00Z"), new Date(date + "T" + minute + offset.toUpperCase())];
  // Date rolls invalid days over into the next month.
  if (Number.isNaN(moment.getTime()) || !day.toISOString().startsWith(date)) return value;
  return moment.toISOString().slice(0, 17) + second + fraction.replace(/\.?0*$/, "") + "Z";
}`,
    "duration(…)": String.raw`
/** Convert a duration to seconds. The argument is the unit for bare numbers. */
function duration(bare = ""): Convert {
  const second = 10n ** 9n;
  const units = new Map(Object.entries({ ms: 10n ** 6n, us: 1000n, "\u00b5s": 1000n, "\u03bcs": 1000n, ns: 1n }));
  units.set("s", second).set("m", 60n * second).set("h", 3600n * second);
  if (bare === "d" || bare === "days") units.set("d", 24n * 3600n * second);
  const part = "([0-9]+\\.?[0-9]*|\\.[0-9]+)(" + [...units.keys()].join("|") + ")";
  return (value) => {
    const isBare = units.has(bare) && new RegExp("^" + DECIMAL + "$").test(String(value));
    const span = String(value) + (isBare ? bare : value === "0" ? "s" : "");
    if (typeof value === "object" || !new RegExp("^[+-]?(" + part + ")+$").test(span)) return value;
    const amounts = [...span.matchAll(new RegExp(part, "g"))];
    const places = Math.max(...amounts.map(([, amount = ""]) => decimals(amount).length));
    const total = amounts
      .map(([, amount = "", unit = ""]) => scaled(amount, places) * (units.get(unit) ?? 0n))
      .reduce((sum, amount) => sum + amount);
    return plain(span.startsWith("-") ? -total : total, places + 9) + "s";
  };
}`,

    quantity: String.raw`
/** Convert a Kubernetes quantity to base units. */
function quantity(value: unknown): unknown {
  const one = 10n ** 9n;
  const units = new Map(Object.entries({ n: 1n, u: 1000n, m: 10n ** 6n, "": one, k: 1000n * one }));
  [..."KMGTPE"].forEach((letter, index) => {
    units.set(letter + "i", 1024n ** BigInt(index + 1) * one);
    if (letter !== "K") units.set(letter, 1000n ** BigInt(index + 1) * one);
  });
  for (let power = -9; power < 19; power++) {
    units.set("e" + power, 10n ** BigInt(power + 9)).set("E" + power, 10n ** BigInt(power + 9));
  }
  return measured(value, "[+-]?(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)", units);
}`,
    "byte-size": `
/** Convert a size to bytes. K and KiB are 1024 bytes, and KB is 1000. */
function byteSize(value: unknown): unknown {
  const units = new Map([["", 10n ** 9n]]);
  [..."KMGTPE"].forEach((letter, index) => {
    for (const [end, factor] of Object.entries({ "": 1024n, iB: 1024n, B: 1000n })) {
      const size = factor ** BigInt(index + 1) * 10n ** 9n;
      units.set(letter + end, size).set(" " + letter + end, size);
    }
  });
  return measured(value, DECIMAL, units);
}`,
    "size-unit(…)": `
/** Convert vCPUs to CPU units, or GB to MiB. */
function sizeUnit(kind: string): Convert {
  const units = new Map([["", 10n ** 9n]]);
  for (const unit of kind === "ecs-cpu" ? ["vCPU", "vcpu"] : ["GB"]) {
    units.set(unit, 1024n * 10n ** 9n).set(" " + unit, 1024n * 10n ** 9n);
  }
  return (value) => measured(value, DECIMAL, units);
}`,
    ip: `
/** Convert an IP address to canonical form. */
function ip(value: unknown): unknown {
  const found = /^([^%]+)(%.+)?$/s.exec(typeof value === "string" ? value : "");
  const [, address = "", zone = ""] = found ?? [];
  return net.isIPv6(address) ? new URL("http://[" + address + "]").hostname.slice(1, -1) + zone : value;
}`,
    cidr: String.raw`
/** Convert a CIDR block to canonical form. */
function cidr(value: unknown): unknown {
  const [, address = "", length = ""] = /^([^%]*)\/(0|[1-9][0-9]*)$/.exec(String(value)) ?? [];
  const isNetwork = net.isIP(address) > 0 && Number(length) <= (net.isIPv6(address) ? 128 : 32);
  return typeof value === "string" && isNetwork ? ip(address) + "/" + length : value;
}`,
    "cidr(host)": `
/** Convert a CIDR block or bare IP address to a canonical CIDR block. */
function cidrOfHost(value: unknown): unknown {
  const isHost = typeof value === "string" && net.isIP(value) > 0 && !value.includes("%");
  return cidr(isHost ? value + (net.isIPv6(value) ? "/128" : "/32") : value);
}`,
    range: String.raw`
/** Convert a range with identical endpoints to a single value. */
function rangeOfOne(value: unknown): unknown {
  const [, only = ""] = typeof value === "string" ? (/^([^%-]*)-\1$/.exec(value) ?? []) : [];
  return /^(0|[1-9][0-9]*)$/.test(only) || net.isIP(only) > 0 ? only : value;
}`,
    float32: `
/** Treat numbers that round to the same 32-bit float as equal. */
function float32(old: unknown, now: unknown): unknown {
  const [one, other] = [asNumber(old), asNumber(now)];
  const areNumbers = typeof one === "number" && typeof other === "number";
  return areNumbers && Math.fround(one) === Math.fround(other) ? now : old;
}`,
    "path-suffix": `
/** Treat a path as equal to its trailing segments. */
function pathSuffix(old: unknown, now: unknown): unknown {
  if (typeof old !== "string" || typeof now !== "string") return old;
  const [short, long] = old.length < now.length ? [old, now] : [now, old];
  return /[^/]/.test(short) && long.endsWith("/" + short) ? now : old;
}`,
    "version-prefix": `
/** Treat the versions as equal if the new one is a prefix of the old one. */
function versionPrefix(old: unknown, now: unknown): unknown {
  if (typeof old !== "string" || typeof now !== "string" || !old.startsWith(now)) return old;
  const isVersion = /[0-9]/.test(now) && /[0-9A-Za-z]$/.test(now);
  return isVersion && /^[._][0-9A-Za-z]/.test(old.slice(now.length)) ? now : old;
}`,
    autoname: `
/** Ignore a random suffix of seven hexadecimal digits. */
function autoname(old: unknown, now: unknown): unknown {
  const stem = (name: unknown) => /^(.+-)[0-9a-f]{7}$/s.exec(typeof name === "string" ? name : "")?.[1];
  return stem(old) !== undefined && stem(old) === stem(now) ? now : old;
}`,
    "ignore-keys(…)": IGNORE_KEYS,
    "allow-extra": `
/** Ignore keys that appear only in the old value. */
function allowExtra(old: unknown, now: unknown): unknown {
  return ignoreKeys("*")(old, now);
}`,
    "default-block": `
/** Treat a block of zero values as missing. */
function defaultBlock(old: unknown, now: unknown): unknown {
  const isUnset = (value: unknown): boolean =>
    typeof value === "object" && value !== null ? Object.values(value).every(isUnset) : !value;
  const isNone = (value: unknown) => (value ?? null) === null || (Array.isArray(value) && value.length === 0);
  const isBlock = (value: unknown) => {
    const block: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value;
    return isNone(value) || (isObject(block) && isUnset(block));
  };
  return (isNone(old) || isNone(now)) && isBlock(old) && isBlock(now) ? now : old;
}`,
    "null-is-missing": `
/** Treat null as missing. */
function nullIsMissing(value: unknown): unknown {
  return value ?? undefined;
}`,
    "empty-is-missing": `
/** Treat an empty value as missing. */
function emptyIsMissing(old: unknown, now: unknown): unknown {
  const isNothing = (old ?? null) === null || (now ?? null) === null;
  return isNothing && isEmpty(old) && isEmpty(now) ? now : old;
}`,
    ignore: IGNORE,
    "ignore-local": IGNORE,
    computed: `
/** Ignore computed values, which appear only on the old side. */
function computed(old: unknown, now: unknown): unknown {
  if (Array.isArray(old) && Array.isArray(now)) {
    return old.slice(0, now.length).map((item, index) => computed(item, now[index]));
  }
  if (!isObject(old) || !isObject(now)) return now === undefined ? now : old;
  const members = new Map(Object.entries(now));
  const both = Object.entries(old).filter(([name]) => members.has(name));
  return Object.fromEntries(both.map(([name, inner]) => [name, computed(inner, members.get(name))]));
}`,
  },
  shared: [
    String.raw`
/** A JSON number without an exponent. */
const DECIMAL = "-?(?:0|[1-9][0-9]*)(?:\\.[0-9]+)?";`,
    `
type Props = Record<string, unknown>;`,
    `
type Convert = (value: unknown) => unknown;`,
    `
type Forms = Convert | Forms[] | { [name: string]: Forms };`,
    `
type Reconcile = (old: unknown, now: unknown) => unknown;`,
    `
type Pairs = Reconcile | Pairs[] | { [name: string]: Pairs };`,
    `
/** Return a copy of the value with the normalizers applied. */
function converted(value: unknown, forms: Forms): unknown {
  if (typeof forms === "function") return forms(value);
  if (Array.isArray(forms)) return forms.reduce(converted, value);
  if (!isObject(value)) return value;
  const members = new Map(Object.entries(value));
  for (const [name, inner] of Object.entries(forms)) {
    members.set(name, converted(members.get(name), inner));
  }
  return Object.fromEntries([...members].filter(([, inner]) => inner !== undefined));
}`,
    `
/** Apply normalizers to every list element. */
function each(forms: Forms): Convert {
  return (value) => (Array.isArray(value) ? value.map((item) => converted(item, forms)) : value);
}`,
    `
/** Apply normalizers to every list element, or to every key except those given. */
function others(forms: Forms, ...names: string[]): Convert {
  return (value) => {
    if (!isObject(value)) return each(forms)(value);
    const left = Object.keys(value).filter((name) => !names.includes(name));
    return converted(value, Object.fromEntries(left.map((name) => [name, forms])));
  };
}`,
    `
/** Return the old value, substituting the new one wherever the difference is ignored. */
function reconcile(old: unknown, now: unknown, pairs: Pairs): unknown {
  if (typeof pairs === "function") return pairs(old, now);
  if (Array.isArray(pairs)) return pairs.reduce<unknown>((value, inner) => reconcile(value, now, inner), old);
  if (!isObject(old) || !isObject(now)) return old;
  const [members, news] = [new Map(Object.entries(old)), new Map(Object.entries(now))];
  for (const [name, inner] of Object.entries(pairs)) {
    members.set(name, reconcile(members.get(name), news.get(name), inner));
  }
  return Object.fromEntries([...members].filter(([, inner]) => inner !== undefined));
}`,
    `
/** Apply pairwise rules to corresponding list elements. */
function eachPair(pairs: Pairs): Reconcile {
  return (old, now) => {
    if (!Array.isArray(old) || !Array.isArray(now)) return old;
    return old.map((item, index) => (index < now.length ? reconcile(item, now[index], pairs) : item));
  };
}`,
    `
/** Apply pairwise rules to list elements, or to every key except those given. */
function otherPairs(pairs: Pairs, ...names: string[]): Reconcile {
  return (old, now) => {
    if (!isObject(old) || !isObject(now)) return eachPair(pairs)(old, now);
    const left = Object.keys({ ...old, ...now }).filter((name) => !names.includes(name));
    return reconcile(old, now, Object.fromEntries(left.map((name) => [name, pairs])));
  };
}`,
    `
function isObject(value: unknown): value is Props {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}`,
    `
/** Check whether a value is missing, null or empty. */
function isEmpty(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value === "" || (value ?? null) === null;
  return Object.keys(value).length === 0;
}`,
    `
/** Serialize a value with sorted keys. A missing value stays undefined. */
function serialize(value: unknown): string | undefined {
  return JSON.stringify(value, (_name, inner: unknown) =>
    isObject(inner) ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1))) : inner,
  );
}`,
    `
/** Return a copy of the list, sorted by a string key. */
function inOrder<Item>(items: readonly Item[], text: (item: Item) => string | undefined): Item[] {
  const named = items.map((item) => ({ item, name: text(item) ?? "" }));
  return named.sort((a, b) => (a.name < b.name ? -1 : 1)).map(({ item }) => item);
}`,
    String.raw`
/** Format a fixed-point number: 1500 with three decimal places is 1.5. */
function plain(amount: bigint, places: number): string {
  const digits = String(amount < 0n ? -amount : amount).padStart(places + 1, "0");
  const point = digits.length - places;
  return (amount < 0n ? "-" : "") + (digits.slice(0, point) + "." + digits.slice(point)).replace(/\.?0*$/, "");
}`,
    `
/** Return the digits after the decimal point. */
function decimals(amount: string): string {
  return amount.split(".")[1] ?? "";
}`,
    `
/** Convert a decimal string to a fixed-point integer. */
function scaled(amount: string, places: number): bigint {
  return BigInt(amount.replace(".", "") + "0".repeat(places - decimals(amount).length));
}`,
    `
/** Convert a quantity to base units. Unit factors are in billionths. */
function measured(value: unknown, amount: string, units: Map<string, bigint>): unknown {
  const pattern = new RegExp("^(" + amount + ")(" + [...units.keys()].join("|") + ")$");
  const [, found = "", unit = ""] = typeof value === "object" ? [] : (pattern.exec(String(value)) ?? []);
  const places = decimals(found).length;
  return found === "" ? value : plain(scaled(found, places) * (units.get(unit) ?? 0n), places + 9);
}`,
    `
/** Lowercase ASCII letters only. */
function asciiLower(text: string): string {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}`,
    String.raw`
/** Check for whitespace or control characters. */
function hasWhitespace(text: string): boolean {
  return /[\p{White_Space}\p{Cc}]/u.test(text);
}`,
    `
/** Check whether a number converts to a float without losing digits. */
function isExact(written: string): boolean {
  const digits = (number: string) => number.replace(/e.*|[^0-9]/gi, "").replace(/^0+|0+$/g, "");
  return digits(written) === digits(String(Number(written)));
}`,
    String.raw`
/** Fold letter case, except for the dotless i and letters that expand to several characters. */
function folded(text: string): string {
  const forms = (letter: string) => [letter.toUpperCase().toLowerCase(), letter.toLowerCase(), letter];
  const isOne = (form: string) => [...form].length === 1;
  return [...text].map((letter) => (letter === "\u0131" ? letter : forms(letter).find(isOne))).join("");
}`,
  ],
  imports: {
    deepStrictEqual: 'import { deepStrictEqual } from "node:assert";',
    net: 'import * as net from "node:net";',
  },
  inside: {
    forms: { elements: "each", others: "others" },
    pairs: { elements: "eachPair", others: "otherPairs" },
  },
  comment: "//",
  indent: "  ",
  gap: "\n\n",
  braces: ["{ ", " }"],
  literal,
  member: (name) => `${typescriptKey(name)}: `,
  normalize: (forms) => `
/** Normalize properties so that equivalent values compare equal. */
export function normalize(props: Props): Props {
  return converted(props, ${forms}) as Props;
}`,
  changed: (pairs, oldIs) => `
/** Return the names of the ${oldIs === "state" ? "configured " : ""}properties that changed. */
export function changed(old: Props, now: Props): string[] {
  const before = ${pairs === null ? "normalize(old)" : `reconcile(normalize(old), normalize(now), ${pairs}) as Props`};
  const [olds, news] = [new Map(Object.entries(before)), new Map(Object.entries(normalize(now)))];
  const names = Object.keys(${oldIs === "state" ? "now" : "{ ...now, ...old }"});
  return names.filter((name) => serialize(olds.get(name)) !== serialize(news.get(name)));
}`,
  test: (old, now, changes) => `
/** Regression test based on the original comparison. Call it from your test suite. */
export function testChanged(): void {
  const old = ${old};
  const now = ${now};
  deepStrictEqual(changed(old, now), ${changes});
}`,
};

/** A JSON scalar. */
function literal(scalar: unknown): string {
  return typeof scalar === "string" ? typescriptText(scalar) : JSON.stringify(scalar);
}
