// TypeScript templates for the keywords that convert one value to its canonical form.

export const FORMS = {
  integer: `
/** Convert an integer string to a number. */
function asInteger(value: unknown): unknown {
  const found = asNumber(value);
  return Number.isInteger(found) ? found : value;
}`,
  number: `
/** Convert a numeric string to a number, unless that would lose precision. */
function asNumber(value: unknown): unknown {
  if (typeof value !== "string" || !isNumeric(value) || !isExact(value)) return value;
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
  const isDecimal = typeof value === "number" && !/e/.test(String(value));
  const isWritten = typeof value === "boolean" || isDecimal;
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
    Object.keys(value).map((name) => [isAlone(folded(name)) ? folded(name) : name, value[name]]),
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
  if (typeof value !== "string") return value;
  return value.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, "");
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
    const hasAllMembers = countMembers(value) === countMembers(JSON.stringify(found));
    const isLossless = hasAllMembers && numbers.every(isExact);
    return Object(found) === found && isLossless ? found : value;
  } catch {
    return value;
  }
}`,
  "alias(…)": `
/** Map each synonym to the first one. */
function alias(...names: unknown[]): Convert {
  return (value) => (names.includes(value) ? names[0] : value);
}`,
  ref: `
/** Replace an object with its ID. */
function ref(value: unknown): unknown {
  const found = isObject(value) ? new Map(Object.entries(value)).get("id") : null;
  return (found ?? null) === null || typeof found === "object" ? value : found;
}`,
  "ref(…)": `
/** Replace an object with the value of one key. */
function refBy(key: unknown): Convert {
  return (value) => {
    const found = isObject(value) ? new Map(Object.entries(value)).get(String(key)) : null;
    return (found ?? null) === null || typeof found === "object" ? value : found;
  };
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
  const pattern = /^([0-9a-f]{8})(-?)([0-9a-f]{4})\2([0-9a-f]{4})\2([0-9a-f]{4})\2([0-9a-f]{12})$/;
  const groups = pattern.exec(bare);
  return groups === null ? value : [1, 3, 4, 5, 6].map((index) => groups[index]).join("-");
}`,
  mac: String.raw`
/** Normalize the letter case and separators of a MAC address. */
function mac(value: unknown): unknown {
  const digits = typeof value === "string" ? value.toLowerCase().replace(/[:.-]/g, "") : "";
  const pattern = /^[^:.-]+$|^..(?:(?::..){5}|(?:-..){5})$|^....(?:\.....){2}$/;
  const isWritten = pattern.test(String(value));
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
    if (typeof value !== "string") return value;
    if (!/^[^@]+@[^@]+$/.test(value) || hasWhitespace(value)) return value;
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
  const pattern = new RegExp("^" + core + release + build + "$");
  const found = pattern.exec(typeof value === "string" ? value : "");
  if (found === null) return value;
  const [, major, minor = "0", patch = "0", label = ""] = found;
  return [major, minor, patch].join(".") + label;
}`,
  principal: `
/** Convert an AWS account ID to its root ARN. */
function principal(value: unknown): unknown {
  const isAccountId = typeof value === "string" && /^[0-9]{12}$/.test(value);
  return isAccountId ? "arn:aws:iam::" + value + ":root" : value;
}`,
  "enum-alias(ip-protocol)": `
/** Convert an IP protocol number to its name. */
function ipProtocol(value: unknown): unknown {
  const byNumber = { "-1": "all", 1: "icmp", 6: "tcp", 17: "udp", 58: "icmpv6" };
  const names = new Map(Object.entries(byNumber));
  if (typeof value !== "string" && typeof value !== "number") return value;
  return names.get(folded(String(value))) ?? folded(String(value));
}`,
  "enum-alias(bigquery-type)": `
/** Resolve BigQuery type aliases. */
function bigqueryType(value: unknown): unknown {
  const byAlias = { int64: "integer", float64: "float", bool: "boolean", struct: "record" };
  const names = new Map(Object.entries(byAlias));
  return typeof value === "string" ? (names.get(folded(value)) ?? folded(value)) : value;
}`,
  "time-of-day": `
/** Lowercase weekday names and zero-pad hours. */
function timeOfDay(value: unknown): unknown {
  const days =
    "mon(?:day)?|tue(?:sday)?|wed(?:nesday)?|thu(?:rsday)?|fri(?:day)?|sat(?:urday)?|sun(?:day)?";
  const time = "(?:(?:" + days + "):)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9]";
  const pattern = new RegExp("^" + time + "(?:-" + time + ")?$", "i");
  const isTime = typeof value === "string" && pattern.test(value);
  return isTime ? value.toLowerCase().replace(/(?<![0-9])[0-9]:/g, "0$&") : value;
}`,
  timestamp: String.raw`
/** Convert an RFC 3339 timestamp to UTC. */
function timestamp(value: unknown): unknown {
  const pattern =
    /^([0-9-]{10})T([0-9]{2}:[0-9]{2}):([0-5][0-9])(\.[0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$/i;
  const found = pattern.exec(typeof value === "string" ? value : "");
  if (found === null) return value;
  const [, date = "", minute = "", second = "", fraction = "", offset = ""] = found;
  const day = new Date(date + "T00:00Z");
  const moment = new Date(date + "T" + minute + offset.toUpperCase());
  // Date rolls invalid days over into the next month.
  if (Number.isNaN(moment.getTime()) || !day.toISOString().startsWith(date)) return value;
  return moment.toISOString().slice(0, 17) + second + fraction.replace(/\.?0*$/, "") + "Z";
}`,
  "timestamp(minute)": `
/** Convert an RFC 3339 timestamp to UTC, without its seconds. */
function timestampMinute(value: unknown): unknown {
  const found = timestamp(value);
  if (typeof found !== "string") return found;
  return found.replace(/^([0-9-]{10}T[0-9]{2}:[0-9]{2}):[0-9.]+Z$/, "$1:00Z");
}`,
  "ssh-key(…)": String.raw`
/** Normalize the whitespace in an SSH public key. With "ignore-comment", drop its comment. */
function sshKey(kind = ""): Convert {
  const algorithm = /((?:ssh-|ecdsa-sha2-|sk-)\S*)\s+/.source;
  const encoded = /((?:[A-Za-z0-9+/]+[ \t\r]*\n\s*)*[A-Za-z0-9+/]+={0,2})/.source;
  const pattern = new RegExp("^" + algorithm + encoded + "(?:[ \t]+(.*))?$");
  return (value) => {
    const text = typeof value === "string" ? value.trim() : "";
    const [, type, body = "", comment] = pattern.exec(text) ?? [];
    const parts = [type, body.replace(/\s/g, "")];
    if (comment && kind !== "ignore-comment") parts.push(comment);
    return type === undefined ? value : parts.join(" ");
  };
}`,
  pem: String.raw`
/** Normalize the line breaks and indentation of PEM blocks. */
function pem(value: unknown): unknown {
  const lines = typeof value === "string" ? value.split("\n").map((line) => line.trim()) : [];
  const text = lines.map((line) => line && line + "\n").join("");
  const block =
    /(-----BEGIN (.*)-----\n(?:.*: .*\n)*)((?:[A-Za-z0-9+/=]+\n)+)(-----END \2-----\n)/g;
  if (text === "" || text.replace(block, "") !== "") return value;
  const oneLine = (body: string) => body.replace(/\n/g, "") + "\n";
  return text.replace(block, (_all, begin, _label, body, end) => begin + oneLine(body) + end);
}`,
  "iso8601-duration": `
/** Convert an ISO 8601 duration to months, days and seconds. */
function iso8601Duration(value: unknown): unknown {
  const part = (unit: string) => "(?:([0-9]+(?:[.,][0-9]+)?)" + unit + ")?";
  const parts = (units: string) => [...units].map(part).join("");
  const pattern = new RegExp("^(-?)P(?=.)" + parts("YMWD") + "(?:T(?=.)" + parts("HMS") + ")?$");
  if (typeof value !== "string" || /[.,].*[A-Z].*[A-Z]/.test(value)) return value;
  const found = pattern.exec(value);
  if (found === null) return value;
  const amounts = found.slice(2).map((amount = "0") => amount.replace(",", "."));
  const places = Math.max(...amounts.map((amount) => decimals(amount).length));
  const counts = amounts.map((amount) => scaled(amount, places));
  const [y = 0n, m = 0n, w = 0n, d = 0n, h = 0n, mi = 0n, s = 0n] = counts;
  const sums = [12n * y + m, 7n * w + d, 3600n * h + 60n * mi + s];
  const [months, days, seconds] = sums.map((sum) => plain(sum, places));
  const span = "P" + months + "M" + days + "DT" + seconds + "S";
  return span === "P0M0DT0S" ? span : found[1] + span;
}`,
  "duration(…)": String.raw`
/** Convert a duration to seconds. The argument is the unit for bare numbers. */
function duration(bare = ""): Convert {
  const second = 10n ** 9n;
  const subseconds = { ms: 10n ** 6n, us: 1000n, "\u00b5s": 1000n, "\u03bcs": 1000n, ns: 1n };
  const units = new Map(Object.entries(subseconds));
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
  if (ipVersion(address) !== 6) return value;
  return new URL("http://[" + address + "]").hostname.slice(1, -1) + zone;
}`,
  cidr: String.raw`
/** Convert a CIDR block to canonical form. */
function cidr(value: unknown): unknown {
  const [, address = "", length = ""] = /^([^%]*)\/(0|[1-9][0-9]*)$/.exec(String(value)) ?? [];
  const maxLength = ipVersion(address) === 6 ? 128 : 32;
  const isNetwork = ipVersion(address) > 0 && Number(length) <= maxLength;
  return typeof value === "string" && isNetwork ? ip(address) + "/" + length : value;
}`,
  "cidr(host)": `
/** Convert a CIDR block or bare IP address to a canonical CIDR block. */
function cidrOfHost(value: unknown): unknown {
  const isHost = typeof value === "string" && ipVersion(value) > 0;
  return cidr(isHost ? value + (ipVersion(value) === 6 ? "/128" : "/32") : value);
}`,
  range: String.raw`
/** Convert a range with identical endpoints to a single value. */
function rangeOfOne(value: unknown): unknown {
  const [, only = ""] = typeof value === "string" ? (/^([^%-]*)-\1$/.exec(value) ?? []) : [];
  return /^(0|[1-9][0-9]*)$/.test(only) || ipVersion(only) > 0 ? only : value;
}`,
  "null-is-missing": `
/** Treat null as missing. */
function nullIsMissing(value: unknown): unknown {
  return value ?? undefined;
}`,
};
