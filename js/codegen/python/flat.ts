// Python templates for rules that only name top-level properties.
//
// The rules `{ "*": { "name": "immutable", "size": "integer" } }` turn these lines of `FLAT_RULES`
//
//   return convert_values(props, $TABLE)  @form
//   return dict(props)  @!form
//
// into this Python:
//
//   return convert_values(props, {"size": integer})
//
// `@form` keeps its line only if a rule has a normalizer, here `integer`, and `@!form` only if none has.
// `$TABLE` is a slot for the normalizers. `immutable` becomes `IMMUTABLE = ["name"]`, which `diff` reads.
// `flatTable` in ../table.ts derives these from the rules, and ../template.ts expands the markers.

export const FLAT_RULES = `
def normalize(props: dict[str, Any]) -> dict[str, Any]:
    """Normalize properties so that equivalent values compare equal."""
    props = {name: value for name, value in props.items() if name not in IGNORED}  @ignore
    return convert_values(props, $TABLE)  @form
    return dict(props)  @!form`;

export const FLAT_DIFF = `
def diff(_id: str, olds: dict[str, Any], news: dict[str, Any]) -> Any:
    """Return a DiffResult that tells Pulumi whether to update or replace the resource."""
    from pulumi.dynamic import DiffResult

    names = changed(without_engine_keys(olds), without_engine_keys(news))
    replaces = sorted(name for name in names if name in IMMUTABLE)  @!direction
    old, new = normalize(inputs_in(olds, news)), normalize(news)  @direction @!wrapper
    old, new = map(normalize, unwrapped_sides(olds, news))  @direction @wrapper
    forcing = set(IMMUTABLE)  @direction
    forcing |= {name for name in INCREASE_ONLY if not grows(member(old, name), member(new, name))}  @increase
    forcing |= {name for name in DECREASE_ONLY if not grows(member(new, name), member(old, name))}  @decrease
    replaces = sorted(name for name in names if name in forcing)  @direction
    stables = [name for name in STABLE if name in properties_of(olds) and name not in names]  @stable
    is_unique = any(name in UNIQUE for name in replaces)  @unique
    return DiffResult(
        changes=bool(names),
        replaces=replaces,
        stables=$STABLES,
        delete_before_replace=$DELETES_FIRST,
    )`;

export const FLAT = [
  `
def changed(old: dict[str, Any], new: dict[str, Any]) -> list[str]:
    """Return the names of the properties that changed."""
    before, after = normalize(inputs_in(old, new)), normalize(new)  @!wrapper
    before, after = map(normalize, unwrapped_sides(old, new))  @wrapper
    names = after | before if "_inputKeys" in old else after  @state
    names = after | before  @!state
    return [name for name in names if not is_same(member(before, name), member(after, name))]  @!computed
    by_service = [] if "_inputKeys" in old else SET_BY_SERVICE  @computed
    return [  @computed
        name  @computed
        for name in names  @computed
        if not is_same(member(before, name), member(after, name), name in by_service)  @computed
    ]  @computed`,
];
