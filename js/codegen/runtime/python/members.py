"""The costs inside a value that is added, removed or unknown as a whole."""

from typing import Any

from .compare import has_only_extra_keys, is_excused, is_extra, is_unset
from .rule import UPDATE, Rule, convert, own_rule, parts_of
from .values import MISSING, is_blank, is_same, is_unknown


def forcing_members(old: Any, new: Any, rule: Rule) -> list[Rule]:
    """Return the rules that force replacement inside a value that changes as a whole."""
    change = change_of(old, new)
    # If the state names its inputs, no scope excuses an added one.
    rule = {**rule, "names": {} if change == "added" and rule.get("names") is not None else None}
    return forcing_in(old, rule, change) + forcing_in(new, rule, change)


def change_of(old: Any, new: Any) -> str:
    """Return what happens to the members of a value that changes as a whole."""
    if is_blank(old):
        return "added"
    if is_blank(new):
        return "removed"
    return "unknown" if is_unknown(old) or is_unknown(new) else "edited"


def forcing_in(value: Any, rule: Rule, change: str) -> list[Rule]:
    found = []
    for part, own, key in parts_of(value, rule):
        if key is not None and is_absent(part, own, change):
            continue
        if key is not None and change == "removed" and is_extra_member(key, part, rule):
            continue
        if change == "added" and is_excused(MISSING, part, own):
            continue
        if change == "removed" and is_excused(part, MISSING, own):
            continue

        if (key is None or not is_unset(part, own)) and is_forcing(part, own, change):
            found.append(own)
        found += forcing_in(part, own, change)

    if change in ("added", "removed") and "comes_and_goes" in rule:
        return rule["comes_and_goes"](found)
    return found


def is_absent(part: Any, own: Rule, change: str) -> bool:
    """Check whether a member's keywords make it equal to none."""
    if own.get("pulumi") and part is None and change in ("added", "removed"):
        return True
    if change == "removed" and is_unset(part, own):
        return True
    return change != "unknown" and is_missing(part, own)


def is_extra_member(key: str, part: Any, rule: Rule) -> bool:
    # A pattern for every key also takes the user's keys.
    is_named = is_extra(key, rule) and not is_extra("", rule)
    return is_named or has_only_extra_keys(part, own_rule(rule, key))


def is_forcing(part: Any, own: Rule, change: str) -> bool:
    if not callable(own["cost"]):
        return own["cost"] == "immutable"
    if change not in ("added", "removed"):
        return True

    # Without a default to compare it with, any value counts as a number.
    value, rule = (part, own) if "default" in own else (0, {})
    old, new = (MISSING, value) if change == "added" else (value, MISSING)
    return own["cost"](old, new, rule) > UPDATE


def is_missing(value: Any, rule: Rule) -> bool:
    """Check whether the normalizers make a value equal to a missing one."""
    if isinstance(value, (dict, list)) and value:
        return False
    if any(holds(MISSING, value) for holds in rule.get("same", [])):
        return True
    return is_same(convert(value, rule), convert(MISSING, rule))
