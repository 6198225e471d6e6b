// Python templates that tell the user's edit from the service's. ../typescript/edits.ts explains the format.

export const IS_EDITED = `
def is_edited(olds: dict[str, Any], news: dict[str, Any], name: str) -> bool:
    """Check that an input would force replacement even if the service had not changed it."""
    old, new = inputs_in(olds, news), news  @!wrapper
    old, new = unwrapped_sides(olds, news)  @wrapper
    values = [member(entry, 1) for entry in earlier_values(olds) if entry[0] == name]
    states = []
    for value in values:
        adopted = with_adopted(value, member(old, name), member(new, name))
        state = {} if adopted is MISSING else {name: adopted}
        names = {{writeOnly:names_in(state, state, rules())}}{{!writeOnly:{name: True}}}
        states.append({**state, "_inputKeys": names} if "_inputKeys" in olds else state)
    # If the state does not name the inputs inside a value, the service may have added a key there.  @reshapes
    if "_inputKeys" in olds:  @reshapes
        states.append({**olds, "_inputKeys": without_whole_values(olds["_inputKeys"])})  @reshapes
    is_edit = all(name in replacing(comparable(state), comparable(news)) for state in states)
    if is_edit and is_erased(olds):
        raise erased_state(name)
    return is_edit`;

export const EDIT_HELPERS = [
  `
def record_of_earlier(state: dict[str, Any], before: dict[str, Any], known: list[Any]) -> Any:
    """Remember each value that the service changed, if its key can force replacement."""
    forcing = IMMUTABLE{{increase: + INCREASE_ONLY}}{{decrease: + DECREASE_ONLY}}  @!tree @direction
    names = [name for name in changed(state, before) if name in {{direction:forcing}}{{!direction:IMMUTABLE}}]  @!tree
    names = [name for name in changed(state, before) if can_replace(child(rules(), name))]  @tree
    found = [[name, before[name]] if name in before else [name] for name in names]
    # This is Pulumi's mark for a secret. Without it, a copy of a secret input is not encrypted.
    mark = {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270"}
    return {"_earlierValues": {**mark, "value": known + found}} if known or found else {}`,
  `
def can_replace(rule: dict[str, Any]) -> bool:
    """Check whether a rule, or one inside it, can force replacement."""
    if rule.get("cost", "mutable") != "mutable"{{replaceOnChanges: or rule.get("replace_on_changes")}}:
        return True
    inner = [own for field in ("keys", "at", "named") for own in rule.get(field, {}).values()]
    inner += [rule[field] for field in ("each", "others", "single") if field in rule]
    return any(map(can_replace, inner))`,
  `
def earlier_values(olds: dict[str, Any]) -> list[Any]:
    """Return the names and values that a state remembers. Pulumi passes them without the mark."""
    record = olds.get("_earlierValues", [])
    return record["value"] if isinstance(record, dict) else record`,
  `
def is_erased(olds: dict[str, Any]) -> bool:
    """Check whether a state has only Pulumi's own keys, or had before a refresh."""
    if any(entry[0] == "_inputKeys" for entry in earlier_values(olds)):
        return True
    return "__provider" in olds and all(name.startswith("__") for name in olds)`,
  `
def erased_state(name: str) -> ValueError:
    """Return the error for a replacement that would rest on an erased state."""
    sentences = [
        "Cannot tell whether to replace the resource for " + name + ".",
        "If the provider lacks an update method, an update has erased the state.",
        "Add one that returns outputs(news, response).",
        "To restore the state, undo any edits, and run pulumi up once",
        "with a diff that only returns DiffResult(changes=True).",
    ]
    return ValueError(" ".join(sentences))`,
  `
def with_adopted(earlier: Any, old: Any, new: Any) -> Any:
    """Update an earlier value with the members in which the inputs now agree with the state."""
    sides = (earlier, old, new)
    if not all(isinstance(side, dict) for side in sides):
        return new if is_same(old, new) else earlier
    return object_of(earlier | new, lambda key: with_adopted(*(member(one, key) for one in sides)))`,
  `
def without_whole_values(names: Any) -> Any:
    """Change _inputKeys so that only the present inputs count in a value that it names whole."""
    if isinstance(names, list):
        return [without_whole_values(item) for item in names]
    if isinstance(names, dict):
        return {key: without_whole_values(names[key]) for key in names}
    return [] if names is True else names`,
  `
def replacing(olds: dict[str, Any], news: dict[str, Any]) -> list[str]:
    """Return the names of the properties whose difference forces replacement."""
    return sorted(name for name, action in compare_props(olds, news).items() if action > UPDATE)  @tree
    return sorted(name for name in changed(olds, news) if name in IMMUTABLE)  @!tree @!direction
    old, new = normalized_sides(olds, news)  @!tree @direction
    forcing = set(IMMUTABLE)  @!tree @direction
    forcing |= {name for name in INCREASE_ONLY if not grows(member(old, name), member(new, name))}  @increase
    forcing |= {name for name in DECREASE_ONLY if not grows(member(new, name), member(old, name))}  @decrease
    return sorted(name for name in changed(olds, news) if name in forcing)  @!tree @direction`,
  `
def undecided(names: list[str]) -> ValueError:
    """Return the error for a replacement that would rest on a guess."""
    sentences = [
        "Cannot tell whether to replace the resource for " + ", ".join(names) + ".",
        "If the module's header lists its rule as unsupported, rewrite that.",  @inexact
        "If its order is unclear, add a rule: number, quantity, version-prefix or null-is-missing.",  @direction
        "If you edited the elements of a set, give that list the rule keyed.",  @pairings
    ]
    return ValueError(" ".join(sentences))`,
];
