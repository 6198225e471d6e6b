// Python templates for the constants and functions that other templates share.

export const HELPERS = [
  `
def convert_values(props: dict[str, Any], converters: dict[str, Any]) -> dict[str, Any]:
    """Copy a dictionary, and pass each value through the converter for its key, if there is one."""
    return {
        name: converters[name](value) if name in converters else value
        for name, value in props.items()
    }`,
  `
def alias_after(form: Callable[[Any], Any], *names: Any) -> Callable[[Any], Any]:
    """Normalize a value, and map each synonym to the first one. The synonyms are normalized too."""
    first_synonym = alias(*map(form, names))
    return lambda value: first_synonym(form(value))`,
  `
def without_engine_keys(value: Any) -> Any:
    """Drop the keys that Pulumi adds for its own use, at any depth."""
    if isinstance(value, list):
        return [without_engine_keys(item) for item in value]
    if not isinstance(value, dict):
        return value
    engine_keys = $ENGINE_KEYS
    return {key: without_engine_keys(value[key]) for key in value if key not in engine_keys}`,
  `
def is_same(old: Any, new: Any) -> bool:  @!computed
def is_same(old: Any, new: Any, is_computed: bool = False) -> bool:  @computed
    """Compare two values. True is not 1, and an unknown value equals nothing."""
    if is_computed and new is MISSING:  @computed
        return True  @computed
    if isinstance(old, dict) and isinstance(new, dict):  @!tree
        return old.keys() == new.keys() and all(is_same(old[key], new[key]) for key in new)  @!tree @!computed
        return all(is_same(member(old, key), member(new, key), is_computed) for key in old | new)  @computed
    if isinstance(old, list) and isinstance(new, list):  @!tree
        return len(old) == len(new) and all(map(is_same, old, new))  @!tree
    return old == new and isinstance(old, bool) == isinstance(new, bool) and not is_unknown(new)`,
  `
def grows(old: Any, new: Any) -> bool:
    """Check that each changed value is a number that was added or did not shrink."""
    if isinstance(old, list) and isinstance(new, list):
        old, new = dict(enumerate(old)), dict(enumerate(new))
    if isinstance(old, dict) and isinstance(new, dict):
        return all(grows(old.get(key, MISSING), new.get(key, MISSING)) for key in old | new)
    if not re.fullmatch(NUMBER, str(new)):
        return is_same(old, new)
    if not re.fullmatch(NUMBER, str(old)):
        return old is MISSING
    return not lacks_order(old, new) and decimal.Decimal(str(old)) <= decimal.Decimal(str(new))`,
  `
def lacks_order(old: Any, new: Any) -> bool:
    """Check for a change without a clear direction, such as from "14.9" to "14.10"."""
    if isinstance(old, list) and isinstance(new, list):
        return any(map(lacks_order, old, new))
    if isinstance(old, dict) and isinstance(new, dict):
        return any(lacks_order(member(old, key), new[key]) for key in new)
    sides = (old, new)
    are_scalars = all(side is None or isinstance(side, (str, int, float)) for side in sides)
    if not are_scalars or any(map(is_unknown, sides)) or is_same(old, new):
        return False
    if not all(re.fullmatch(NUMBER, str(side)) for side in sides):
        return True

    if not all(isinstance(side, str) and re.fullmatch("[0-9]+[.][0-9]+", side) for side in sides):
        return False
    before, after = ([int(part) for part in side.split(".")] for side in sides)
    return (before < after, before > after) != (float(old) < float(new), float(old) > float(new))`,
  `
def respelled(props: dict[str, Any], keys: list[str]) -> dict[str, Any]:
    """Give the keys the spelling of others, unless several differ only in letter case."""
    own, wanted = ([folded(key) for key in side] for side in (props, keys))
    pairs = zip(wanted, keys)
    spelling = {one: key for one, key in pairs if own.count(one) == wanted.count(one) == 1}
    return {spelling.get(one, key): props[key] for one, key in zip(own, props)}`,
  `
def is_unknown(value: Any) -> bool:
    return UNKNOWN in value if isinstance(value, str) else type(value).__name__ == "Unknown"`,
  `
def serialize(value: Any) -> str:
    """Serialize a value for sorting. 1.0 equals 1, but True does not."""
    if isinstance(value, dict):
        members = (json.dumps(name) + ":" + serialize(value[name]) for name in sorted(value))
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(serialize, value)) + "]"
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    return json.dumps(value, default=repr)`,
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
MISSING = object()  # A missing value, as distinct from None.`,
  String.raw`
NUMBER = r"-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]{1,9})?"`,
  `
UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"  # Pulumi's placeholder during a preview.`,
];
