// Python templates for generated normalizers: one function per rule keyword.

import { pythonText } from "../fixes/syntax.js";
import type { Language } from "./language.js";

const IGNORE = `
def ignore(_: Any) -> Any:
    """Ignore the value."""
    return MISSING`;

const IGNORE_KEYS = `
def ignore_keys(*patterns: str) -> Callable[[Any, Any], Any]:
    """Ignore matching keys that appear only in the old value. * is a wildcard."""
    globs = [".*".join(map(re.escape, pattern.split("*"))) for pattern in patterns]
    is_extra = re.compile("|".join(globs), re.DOTALL).fullmatch

    def apply(old: Any, new: Any) -> Any:
        if isinstance(old, dict) and isinstance(new, dict):
            left = {name: old[name] for name in old if name in new or not is_extra(name)}
            return {name: apply(inner, new.get(name, inner)) for name, inner in left.items()}
        if isinstance(old, list) and isinstance(new, list):
            return [apply(*pair) for pair in zip(old, new)] + old[len(new) :]
        return old

    return apply`;

export const PYTHON: Language = {
  words: {
    integer: `
def integer(value: Any) -> Any:
    """Convert an integer string to a number."""
    found = number(value)
    return value if isinstance(found, float) else found`,
    number: `
def number(value: Any) -> Any:
    """Convert a numeric string to a number, unless that would lose precision."""
    pattern = DECIMAL + "(?:[eE][+-]?[0-9]+)?"
    if not isinstance(value, str) or not re.fullmatch(pattern, value) or not is_exact(value):
        return value
    found = float(value)
    if abs(found) >= 2**53:
        return value
    return int(found) if found.is_integer() else found`,
    boolean: `
def boolean(value: Any) -> Any:
    """Convert "true" and "false" to booleans."""
    return value == "true" if value in ("true", "false") else value`,
    "boolean(01)": `
def boolean_01(value: Any) -> Any:
    """Convert "true", "false", 1 and 0 to booleans."""
    return value in ("true", "1", 1) if value in ("true", "false", "1", "0", 1, 0) else value`,
    string: `
def string(value: Any) -> Any:
    """Convert a number or boolean to a string."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if not isinstance(value, (int, float)):
        return value
    return format(decimal.Decimal(repr(value)), "f").removesuffix(".0")`,
    "default(…)": `
def default(fallback: Any) -> Callable[[Any], Any]:
    """Substitute a default for a missing or null value."""
    return lambda value: fallback if value in (None, MISSING) else value`,
    "default-of-empty(…)": `
def default_of_empty(fallback: Any) -> Callable[[Any], Any]:
    """Substitute a default for a missing, null or empty value."""
    return lambda value: fallback if value in (None, MISSING, "", [], {}) else value`,
    set: `
def unordered(value: Any) -> Any:
    """Ignore list order."""
    return sorted(value, key=serialize) if isinstance(value, list) else value`,
    "keyed(…)": `
def keyed(*names: str) -> Callable[[Any], Any]:
    """Sort a list by the given keys if they uniquely identify its elements."""

    def key(item: Any) -> Any:
        values = [item[name] for name in names if name in item] if isinstance(item, dict) else []
        is_key = values and not any(isinstance(value, (dict, list)) for value in values)
        return serialize([item.get(name) for name in names]) if is_key else None

    def in_order(value: Any) -> Any:
        keys = {key(item) for item in value} if isinstance(value, list) else {None}
        return value if None in keys or len(keys) < len(value) else sorted(value, key=key)

    return in_order`,
    "one-or-many": `
def one_or_many(value: Any) -> Any:
    """Wrap a single value in a list."""
    while isinstance(value, list) and len(value) == 1 and isinstance(value[0], list) and value[0]:
        value = value[0]
    return value if isinstance(value, list) or value in (None, MISSING, "", {}) else [value]`,
    "case-insensitive": `
def case_insensitive(value: Any) -> Any:
    """Ignore letter case."""
    return folded(value) if isinstance(value, str) else value`,
    "keys-case-insensitive": `
def keys_case_insensitive(value: Any) -> Any:
    """Ignore letter case in keys, unless two keys would collide."""
    if not isinstance(value, dict):
        return value
    names = [folded(name) for name in value]
    pairs = zip(names, value.items())
    return {one if names.count(one) == 1 else name: inner for one, (name, inner) in pairs}`,
    "ignore-spaces": `
def ignore_spaces(value: Any) -> Any:
    """Remove spaces."""
    return value.replace(" ", "") if isinstance(value, str) else value`,
    "space-is-underscore": `
def space_is_underscore(value: Any) -> Any:
    """Replace spaces with underscores."""
    return value.replace(" ", "_") if isinstance(value, str) else value`,
    "collapse-spaces": `
def collapse_spaces(value: Any) -> Any:
    """Collapse each run of whitespace to a single space."""
    return re.sub("[" + WHITESPACE + "]+", " ", value) if isinstance(value, str) else value`,
    trim: `
def trim(value: Any) -> Any:
    """Remove leading and trailing whitespace."""
    return value.strip(WHITESPACE) if isinstance(value, str) else value`,
    "trim-end": `
def trim_end(value: Any) -> Any:
    """Remove trailing whitespace."""
    return value.rstrip(WHITESPACE) if isinstance(value, str) else value`,
    "line-endings": String.raw`
def line_endings(value: Any) -> Any:
    """Convert line endings to LF, add a final newline and remove any byte order mark."""
    if not isinstance(value, str):
        return value
    lines = re.sub("\r\n?", "\n", value.lstrip("\ufeff"))
    return lines + "\n" if lines and not lines.endswith("\n") else lines`,
    "trailing-slash": String.raw`
def trailing_slash(value: Any) -> Any:
    """Remove one trailing slash."""
    return re.sub(r"(?<=[^/])/\Z", "", value) if isinstance(value, str) else value`,
    "trailing-slash(all)": `
def trailing_slashes(value: Any) -> Any:
    """Remove all trailing slashes."""
    return value.rstrip("/") if isinstance(value, str) else value`,
    "trailing-dot": String.raw`
def trailing_dot(value: Any) -> Any:
    """Remove one trailing dot."""
    return re.sub(r"(?<=[^.])\.\Z", "", value) if isinstance(value, str) else value`,
    nfc: `
def nfc(value: Any) -> Any:
    """Apply Unicode normalization (NFC)."""
    return unicodedata.normalize("NFC", value) if isinstance(value, str) else value`,
    json: `
def parsed(value: Any) -> Any:
    """Parse a JSON array or object, unless it has duplicate keys or would lose precision."""

    def exact(written: str) -> float:
        if not is_exact(written):
            raise ValueError(written)
        return float(written)

    def members(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        if len(dict(pairs)) < len(pairs):
            raise ValueError(pairs)
        return dict(pairs)

    if not isinstance(value, str):
        return value
    try:
        found = json.loads(value, parse_float=exact, parse_constant=int, object_pairs_hook=members)
    except ValueError:
        return value
    return found if isinstance(found, (dict, list)) else value`,
    "alias(…)": `
def alias(*names: Any) -> Callable[[Any], Any]:
    """Map each synonym to the first one."""
    return lambda value: names[0] if serialize(value) in map(serialize, names) else value`,
    ref: `
def ref(value: Any) -> Any:
    """Replace an object with its ID."""
    found = value.get("id") if isinstance(value, dict) else None
    return value if found is None or isinstance(found, (dict, list)) else found`,
    "azure-location": `
def azure_location(value: Any) -> Any:
    """Convert an Azure region's display name to its name."""
    return folded(value.replace(" ", "")) if isinstance(value, str) else value`,
    uuid: String.raw`
def uuid(value: Any) -> Any:
    """Normalize the letter case, hyphens and braces of a UUID."""
    bare = re.sub(r"^\{(.*)\}$", r"\1", value.lower()) if isinstance(value, str) else ""
    groups = re.fullmatch("([0-9a-f]{8})" + "-?([0-9a-f]{4})" * 3 + "-?([0-9a-f]{12})", bare)
    return "-".join(groups.groups()) if groups and bare.count("-") in (0, 4) else value`,
    mac: `
def mac(value: Any) -> Any:
    """Normalize the letter case and separators of a MAC address."""
    written = value.lower() if isinstance(value, str) else ""
    digits = re.sub("[:.-]", "", written)
    pairs, fours = re.findall("..", digits), re.findall("....", digits)
    is_address = written in (digits, ":".join(pairs), "-".join(pairs), ".".join(fours))
    return ":".join(pairs) if is_address and re.fullmatch("[0-9a-f]{12}", digits) else value`,
    "dns-name": String.raw`
def dns_name(value: Any) -> Any:
    """Lowercase a domain name and remove its trailing dot."""
    name = re.sub(r"(?<!\\)\.\Z", "", value) if isinstance(value, str) else ""
    return ascii_lower(name) if all(name.split(".")) and not has_whitespace(name) else value`,
    "email(…)": `
def email(kind: str = "") -> Callable[[Any], Any]:
    """Lowercase the domain of an email address or, with "local", the whole address."""

    def in_lower_case(value: Any) -> Any:
        local, _, domain = value.partition("@") if isinstance(value, str) else ("", "", "")
        if not local or not domain or "@" in domain or has_whitespace(value):
            return value
        return ascii_lower(value) if kind == "local" else local + "@" + ascii_lower(domain)

    return in_lower_case`,
    semver: String.raw`
def semver(value: Any) -> Any:
    """Pad a version to three components and remove its v prefix and build metadata."""
    part, name = "(?:0|[1-9][0-9]*)", "(?:0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)"
    release, build = rf"(-{name}(?:\.{name})*)?", r"(?:\+[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?"
    pattern = rf"v?({part})(?:\.({part}))?(?:\.({part}))?{release}{build}"
    found = re.fullmatch(pattern, value) if isinstance(value, str) else None
    if found is None:
        return value
    major, minor, patch, label = found.groups()
    return ".".join((major, minor or "0", patch or "0")) + (label or "")`,
    principal: `
def principal(value: Any) -> Any:
    """Convert an AWS account ID to its root ARN."""
    is_account = isinstance(value, str) and re.fullmatch("[0-9]{12}", value)
    return "arn:aws:iam::" + value + ":root" if is_account else value`,
    "enum-alias(ip-protocol)": `
def ip_protocol(value: Any) -> Any:
    """Convert an IP protocol number to its name."""
    names = {"-1": "all", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmpv6"}
    is_named = isinstance(value, (str, int)) and not isinstance(value, bool)
    return names.get(folded(str(value)), folded(str(value))) if is_named else value`,
    "enum-alias(bigquery-type)": `
def bigquery_type(value: Any) -> Any:
    """Resolve BigQuery type aliases."""
    names = {"int64": "integer", "float64": "float", "bool": "boolean", "struct": "record"}
    return names.get(folded(value), folded(value)) if isinstance(value, str) else value`,
    "time-of-day": String.raw`
def time_of_day(value: Any) -> Any:
    """Lowercase weekday names and zero-pad hours."""
    days = "mon(day)?|tue(sday)?|wed(nesday)?|thu(rsday)?|fri(day)?|sat(urday)?|sun(day)?"
    time = "((" + days + "):)?([01]?[0-9]|2[0-3]):[0-5][0-9]"
    written = value.lower() if isinstance(value, str) and value.isascii() else ""
    is_time = re.fullmatch(time + "(-" + time + ")?", written)
    return re.sub(r"(?<![0-9])([0-9]):", r"0\1:", written) if is_time else value`,
    timestamp: String.raw`
def timestamp(value: Any) -> Any:
    """Convert an RFC 3339 timestamp to UTC."""
    time = r"([0-9]{2}:[0-9]{2}):([0-5][0-9])(?:\.([0-9]+))?"
    pattern = "([0-9-]{10})[Tt]" + time + "([Zz]|[+-][0-9]{2}:[0-9]{2})"
    found = re.fullmatch(pattern, value) if isinstance(value, str) else None
    if found is None:
        return value
    date, minute, second, fraction, offset = found.groups("")
    zone = "+00:00" if offset in "Zz" else offset
    try:
        moment = datetime.datetime.fromisoformat(date + "T" + minute + zone)
        in_utc = moment.astimezone(datetime.timezone.utc).isoformat()[:16]
    except (ValueError, OverflowError):
        return value
    return in_utc + ":" + (second + "." + fraction.rstrip("0")).rstrip(".") + "Z"`,
    "duration(…)": String.raw`
def duration(bare: str = "") -> Callable[[Any], Any]:
    """Convert a duration to seconds. The argument is the unit for bare numbers."""
    units = {"ms": 10**6, "us": 1000, "\xb5s": 1000, "\u03bcs": 1000, "ns": 1}
    units.update({"s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9})
    if bare in ("d", "days"):
        units["d"] = 24 * units["h"]
    part = r"([0-9]+\.?[0-9]*|\.[0-9]+)(" + "|".join(units) + ")"

    def in_seconds(value: Any) -> Any:
        is_bare = bare in units and re.fullmatch(DECIMAL, str(value))
        span = str(value) + (bare if is_bare else "s" if value == "0" else "")
        if not re.fullmatch("[+-]?(" + part + ")+", span):
            return value
        amounts = [(*amount.partition("."), units[unit]) for amount, unit in re.findall(part, span)]
        places = max(len(fraction) for _, _, fraction, _ in amounts)
        total = sum(int(whole + part.ljust(places, "0")) * unit for whole, _, part, unit in amounts)
        return plain(-total if span.startswith("-") else total, places + 9) + "s"

    return in_seconds`,
    quantity: String.raw`
def quantity(value: Any) -> Any:
    """Convert a Kubernetes quantity to base units."""
    units = {"n": 1, "u": 10**3, "m": 10**6, "": 10**9, "k": 10**12}
    for power, letter in enumerate("KMGTPE", 1):
        units[letter + "i"] = 1024**power * 10**9
        if letter != "K":
            units[letter] = 1000**power * 10**9
    for power in range(-9, 19):
        units["e" + str(power)] = units["E" + str(power)] = 10 ** (power + 9)
    return measured(value, r"[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)", units)`,
    "byte-size": `
def byte_size(value: Any) -> Any:
    """Convert a size to bytes. K and KiB are 1024 bytes, and KB is 1000."""
    units = {"": 10**9}
    for power, letter in enumerate("KMGTPE", 1):
        for unit, factor in ((letter, 1024), (letter + "iB", 1024), (letter + "B", 1000)):
            units[unit] = units[" " + unit] = factor**power * 10**9
    return measured(value, DECIMAL, units)`,
    "size-unit(…)": `
def size_unit(kind: str) -> Callable[[Any], Any]:
    """Convert vCPUs to CPU units, or GB to MiB."""
    names = ("vCPU", "vcpu") if kind == "ecs-cpu" else ("GB",)
    units = {"": 10**9, **{space + name: 1024 * 10**9 for name in names for space in ("", " ")}}
    return lambda value: measured(value, DECIMAL, units)`,
    ip: `
def ip(value: Any) -> Any:
    """Convert an IP address to canonical form."""
    try:
        return str(ipaddress.ip_address(value)) if isinstance(value, str) else value
    except ValueError:
        return value`,
    "cidr(…)": `
def cidr(kind: str = "") -> Callable[[Any], Any]:
    """Convert a CIDR block to canonical form. With "mask", clear the host bits."""

    def canonicalize(value: Any) -> Any:
        address, slash, length = value.partition("/") if isinstance(value, str) else ("%", "", "")
        is_network = re.fullmatch("0|[1-9][0-9]*", length) if slash else kind == "host"
        if not is_network or "%" in address:
            return value
        try:
            found = ipaddress.ip_interface(value)
        except ValueError:
            return value
        return str(found.network if kind == "mask" else found)

    return canonicalize`,
    float32: `
def float32(old: Any, new: Any) -> Any:
    """Treat numbers that round to the same 32-bit float as equal."""
    numbers = [number(value) for value in (old, new)]
    if any(isinstance(value, bool) or not isinstance(value, (int, float)) for value in numbers):
        return old
    return new if ctypes.c_float(numbers[0]).value == ctypes.c_float(numbers[1]).value else old`,
    "path-suffix": `
def path_suffix(old: Any, new: Any) -> Any:
    """Treat a path as equal to its trailing segments."""
    if not isinstance(old, str) or not isinstance(new, str):
        return old
    short, long = sorted((old, new), key=len)
    return new if short.strip("/") and long.endswith("/" + short) else old`,
    "version-prefix": String.raw`
def version_prefix(old: Any, new: Any) -> Any:
    """Treat the versions as equal if the new one is a prefix of the old one."""
    if not isinstance(old, str) or not isinstance(new, str) or not re.search("[0-9]", new):
        return old
    is_whole = re.search(r"[0-9A-Za-z]\Z", new) and re.match("[._][0-9A-Za-z]", old[len(new) :])
    return new if is_whole and old.startswith(new) else old`,
    autoname: `
def autoname(old: Any, new: Any) -> Any:
    """Ignore a random suffix of seven hexadecimal digits."""
    found = [re.fullmatch("(.+-)[0-9a-f]{7}", str(name), re.DOTALL) for name in (old, new)]
    return new if all(found) and found[0][1] == found[1][1] else old`,
    "ignore-keys(…)": IGNORE_KEYS,
    "allow-extra": `
def allow_extra(old: Any, new: Any) -> Any:
    """Ignore keys that appear only in the old value."""
    return ignore_keys("*")(old, new)`,
    "default-block": `
def default_block(old: Any, new: Any) -> Any:
    """Treat a block of zero values as missing."""

    def is_unset(value: Any) -> bool:
        if isinstance(value, (dict, list)):
            return all(map(is_unset, value.values() if isinstance(value, dict) else value))
        return value in (None, "", 0)

    def is_block(value: Any) -> bool:
        block = value[0] if isinstance(value, list) and len(value) == 1 else value
        return value in (None, MISSING, []) or isinstance(block, dict) and is_unset(block)

    is_none = old in (None, MISSING, []) or new in (None, MISSING, [])
    return new if is_none and is_block(old) and is_block(new) else old`,
    "null-is-missing": `
def null_is_missing(value: Any) -> Any:
    """Treat None as missing."""
    return MISSING if value is None else value`,
    "empty-is-missing": `
def empty_is_missing(old: Any, new: Any) -> Any:
    """Treat an empty value as missing."""
    nothing, empty = (None, MISSING), (None, MISSING, "", [], {})
    return new if old in nothing and new in empty or new in nothing and old in empty else old`,
    ignore: IGNORE,
    "ignore-local": IGNORE,
    computed: `
def computed(old: Any, new: Any) -> Any:
    """Ignore computed values, which appear only on the old side."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {name: computed(inner, new[name]) for name, inner in old.items() if name in new}
    if isinstance(old, list) and isinstance(new, list):
        return [computed(*pair) for pair in zip(old, new)]
    return new if new is MISSING else old`,
  },
  shared: [
    `
def converted(value: Any, forms: Any) -> Any:
    """Return a copy of the value with the normalizers applied."""
    if callable(forms):
        return forms(value)
    if isinstance(forms, list):
        return functools.reduce(converted, forms, value)
    if not isinstance(value, dict):
        return value
    found = {name: converted(value.get(name, MISSING), inner) for name, inner in forms.items()}
    return {name: inner for name, inner in {**value, **found}.items() if inner is not MISSING}`,
    `
def each(forms: Any) -> Callable[[Any], Any]:
    """Apply normalizers to every list element."""

    def convert(value: Any) -> Any:
        return [converted(item, forms) for item in value] if isinstance(value, list) else value

    return convert`,
    `
def others(forms: Any, *names: str) -> Callable[[Any], Any]:
    """Apply normalizers to every list element, or to every key except those given."""

    def convert(value: Any) -> Any:
        if isinstance(value, dict):
            return converted(value, {name: forms for name in value if name not in names})
        return each(forms)(value)

    return convert`,
    `
def reconcile(old: Any, new: Any, pairs: Any) -> Any:
    """Return the old value, substituting the new one wherever the difference is ignored."""
    if callable(pairs):
        return pairs(old, new)
    if isinstance(pairs, list):
        return functools.reduce(lambda value, inner: reconcile(value, new, inner), pairs, old)
    if not isinstance(old, dict) or not isinstance(new, dict):
        return old
    members = dict(old)
    for name, inner in pairs.items():
        members[name] = reconcile(old.get(name, MISSING), new.get(name, MISSING), inner)
    return {name: inner for name, inner in members.items() if inner is not MISSING}`,
    `
def each_pair(pairs: Any) -> Callable[[Any, Any], Any]:
    """Apply pairwise rules to corresponding list elements."""

    def apply(old: Any, new: Any) -> Any:
        if not isinstance(old, list) or not isinstance(new, list):
            return old
        return [reconcile(*both, pairs) for both in zip(old, new)] + old[len(new) :]

    return apply`,
    `
def other_pairs(pairs: Any, *names: str) -> Callable[[Any, Any], Any]:
    """Apply pairwise rules to list elements, or to every key except those given."""

    def apply(old: Any, new: Any) -> Any:
        if isinstance(old, dict) and isinstance(new, dict):
            return reconcile(old, new, {name: pairs for name in {**old, **new} if name not in names})
        return each_pair(pairs)(old, new)

    return apply`,
    `
def serialize(value: Any) -> str:
    """Serialize a value for comparison. 1.0 equals 1, but True does not."""
    if isinstance(value, dict):
        members = (json.dumps(name) + ":" + serialize(value[name]) for name in sorted(value))
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(serialize, value)) + "]"
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    return "nothing" if value is MISSING else json.dumps(value)`,
    `
def plain(amount: int, places: int) -> str:
    """Format a fixed-point number: 1500 with three decimal places is 1.5."""
    digits = str(abs(amount)).rjust(places + 1, "0")
    sign = "-" if amount < 0 else ""
    return sign + (digits[:-places] + "." + digits[-places:]).rstrip("0").rstrip(".")`,
    `
def measured(value: Any, amount: str, units: dict[str, int]) -> Any:
    """Convert a quantity to base units. Unit factors are in billionths."""
    found = re.fullmatch("(" + amount + ")(" + "|".join(units) + ")", str(value))
    if found is None:
        return value
    whole, _, fraction = found[1].partition(".")
    return plain(int(whole + fraction) * units[found[2]], len(fraction) + 9)`,
    `
def ascii_lower(text: str) -> str:
    """Lowercase ASCII letters only."""
    return re.sub("[A-Z]+", lambda found: found[0].lower(), text)`,
    String.raw`
def has_whitespace(text: str) -> bool:
    """Check for whitespace or control characters."""
    return re.search("[\x00-\x1f\x7f-\x9f" + WHITESPACE + "]", text) is not None`,
    `
def is_exact(written: str) -> bool:
    """Check whether a number converts to a float without losing digits."""

    def digits(text: str) -> str:
        return re.sub("e.*|[^0-9]", "", text.lower()).strip("0")

    return digits(written) == digits(repr(float(written)))`,
    `
def folded(text: str) -> str:
    """Fold letter case, except for letters that expand to several characters."""
    letters = ((letter.casefold(), letter.lower(), letter) for letter in text)
    return "".join(next(form for form in cases if len(form) == 1) for cases in letters)`,
    String.raw`
# A JSON number without an exponent.
DECIMAL = r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?"`,
    String.raw`
# Unicode whitespace characters.
WHITESPACE = "\t\n\v\f\r \x85\xa0\u1680\u2028\u2029\u202f\u205f\u3000"
WHITESPACE += "".join(map(chr, range(0x2000, 0x200B)))`,
    `
# Sentinel for a missing value, as distinct from None.
MISSING = object()`,
  ],
  imports: {
    ctypes: "import ctypes",
    datetime: "import datetime",
    decimal: "import decimal",
    functools: "import functools",
    ipaddress: "import ipaddress",
    json: "import json",
    re: "import re",
    unicodedata: "import unicodedata",
    Callable: "from collections.abc import Callable",
    Any: "from typing import Any",
  },
  inside: {
    forms: { elements: "each", others: "others" },
    pairs: { elements: "each_pair", others: "other_pairs" },
  },
  comment: "#",
  indent: "    ",
  gap: "\n\n\n",
  braces: ["{", "}"],
  literal,
  member: (name) => `${literal(name)}: `,
  normalize: (forms) => `
def normalize(props: dict[str, Any]) -> dict[str, Any]:
    """Normalize properties so that equivalent values compare equal."""
    return converted(props, ${forms})`,
  changed: (pairs, oldIs) => `
def changed(old: dict[str, Any], new: dict[str, Any]) -> list[str]:
    """Return the names of the ${oldIs === "state" ? "configured " : ""}properties that changed."""
    before, after = normalize(old), normalize(new)${pairs === null ? "" : `\n    before = reconcile(before, after, ${pairs})`}

    def differs(name: str) -> bool:
        return serialize(before.get(name, MISSING)) != serialize(after.get(name, MISSING))

    return [name for name in ${oldIs === "state" ? "new" : "{**new, **old}"} if differs(name)]`,
  test: (old, now, changes) => `
def test_changed() -> None:
    """Regression test based on the original comparison."""
    old = ${old}
    new = ${now}
    assert changed(old, new) == ${changes}`,
};

/** A JSON scalar. */
function literal(scalar: unknown): string {
  if (typeof scalar === "string") return pythonText(scalar);
  return { null: "None", true: "True", false: "False" }[String(scalar)] ?? String(scalar);
}
