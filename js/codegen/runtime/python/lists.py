"""The keywords set and keyed."""

from collections.abc import Callable
from typing import Any

from .compare import compare, compare_items, compare_keys
from .rule import REPLACE, SAME, UNDECIDED, UPDATE, Rule, child, convert, own_rule
from .state import MISMATCH, content_keys, likeness
from .values import MISSING, Props, is_unknown, member, object_of, serialize


def as_set() -> Props:
    """Pair the elements of a list by their content."""
    return {
        "judge": compare_sets,
        "partners": partners_in_set,
        "sorted": lambda items, _rule: sorted(items, key=serialize),
    }


def keyed_by(*names: str) -> Props:
    """Pair the elements of a list by the values of some of their keys."""

    def judge(old: list[Any], new: list[Any], rule: Rule) -> int:
        before, after = keys_of(old, names, rule), keys_of(new, names, rule)

        def matches(i: int, j: int) -> bool:
            return before[i] != "" and before[i] == after[j]

        return compare_keyed(old, new, rule, [before, after], matches)

    def partners(live: list[Any], given: list[Any], rule: Rule) -> Any:
        returned, keys = keys_of(live, names, rule), keys_of(given, names, rule)
        return paired_by_key(returned, keys) if returned and keys and all(returned + keys) else None

    def in_order(items: list[Any], rule: Rule) -> list[Any]:
        keys = keys_of(items, names, rule)
        if not keys or not all(keys):
            return items
        return [item for _, item in sorted(zip(keys, items, strict=True))]

    return {"key": names[0], "judge": judge, "partners": partners, "sorted": in_order}


def keyed_by_rules(*names: str) -> Props:
    """Like keyed_by, for keys that may match only when they are compared under their rules."""
    exact = keyed_by(*names)

    def judge(old: list[Any], new: list[Any], rule: Rule) -> int:
        keys = [keys_of(old, names, rule), keys_of(new, names, rule)]
        return compare_keyed(old, new, rule, keys, key_matcher(old, new, names, rule))

    def partners(live: list[Any], given: list[Any], rule: Rule) -> Any:
        equal, matches = exact["partners"](live, given, rule), key_matcher(live, given, names, rule)
        return equal and paired_by_content(equal, given, lambda i, j: 1 if matches(i, j) else -1)

    return exact | {"judge": judge, "partners": partners}


def compare_keyed(
    old: list[Any],
    new: list[Any],
    rule: Rule,
    keys: list[list[str]],
    matches: Callable[[int, int], bool],
) -> int:
    """An exchanged element costs as an edit, but replaces only if the removal or addition does."""
    if not all(keys):
        return compare_items(old, new, rule, compare)

    def judge(before: Any, after: Any, inner: Rule) -> int:
        edit = compare(before, after, inner)
        if edit <= UPDATE:
            return edit

        i, j = old.index(before), new.index(after)
        if not keys[0][i] or not keys[1][j] or matches(i, j):
            return edit

        alone = {**rule, "names": [inner["names"]]}
        removal = compare_items([before], [], alone, compare)
        apart = max(removal, compare_items([], [after], alone, compare))
        return edit if apart >= REPLACE else max(apart, UPDATE)

    action = compare_items(old, reorder(old, new, keys, matches), rule, judge)
    if action != UNDECIDED or "comes_and_goes" not in child(rule, 0):
        return action

    # An unknown value may turn out to be the element that seems removed, so a later call decides.
    kept = [any(matches(i, j) for j in range(len(new))) for i in range(len(old))]
    return REPLACE if not all(kept) and has_unknown(new) else action


def has_unknown(value: Any) -> bool:
    parts = list(value.values()) if isinstance(value, dict) else value
    return any(map(has_unknown, parts)) if isinstance(parts, list) else is_unknown(value)


def compare_sets(old: list[Any], new: list[Any], rule: Rule) -> int:
    keys = content_keys(old, new, rule)

    def paired_up_to(most: int) -> int:
        moved = reorder(
            old, new, keys, lambda i, j: compare(old[i], new[j], child(rule, i)) <= most
        )
        return compare_items(old, moved, rule, compare)

    # Edited elements were paired by position, which is a guess if another pairing updates.
    action = paired_up_to(SAME)
    return UNDECIDED if action >= REPLACE and paired_up_to(UPDATE) <= UPDATE else action


def partners_in_set(live: list[Any], given: list[Any], rule: Rule) -> list[int]:
    equal = paired_by_key(*content_keys(live, given, rule))
    return paired_by_content(equal, given, lambda i, j: likeness(live[i], given[j], child(rule, i)))


def key_matcher(
    old: list[Any], new: list[Any], names: tuple[str, ...], rule: Rule
) -> Callable[[int, int], bool]:
    """Match elements by key, and compare the keys of the others under their rules."""
    before, after = keys_of(old, names, rule), keys_of(new, names, rule)
    shared = set(before) & set(after) - {""}
    element = child({**rule, "names": None}, 0)

    def key_of(item: Any) -> Props:
        return object_of(names, lambda name: member(item, name))

    def matches(i: int, j: int) -> bool:
        if before[i] in shared or after[j] in shared:
            return before[i] == after[j]
        one, other = key_of(old[i]), key_of(new[j])
        return bool(one and other) and not compare_keys(one, other, element)

    return matches


def reorder(
    old: list[Any], new: list[Any], keys: list[list[str]], matches: Callable[[int, int], bool]
) -> list[Any]:
    """Move each new element to the index of its old partner. The others fill the gaps."""
    partners = {j: j for j in range(min(len(old), len(new))) if matches(j, j)}  # New to old index.
    before, after = (["" if at in partners else key for at, key in enumerate(one)] for one in keys)
    equal = enumerate(paired_by_key(after, before))
    partners |= {j: i for j, i in equal if i >= 0 and matches(i, j)}

    def assign(i: int, tried: set[int]) -> bool:
        for j in sorted(range(len(new)), key=lambda j: j in partners):
            if j not in tried and matches(i, j):
                tried.add(j)
                if j not in partners or assign(partners[j], tried):
                    partners[j] = i
                    return True
        return False

    for i in sorted(set(range(len(old))) - set(partners.values())):
        assign(i, set())
    places, result = {i: j for j, i in partners.items()}, []
    for i in range(max(len(old), len(new))):
        j = places.get(i, i)
        while i not in places and j in partners:
            j = partners[j]
        result.append(new[j] if j < len(new) else MISSING)
    return result


def keys_of(items: list[Any], names: tuple[str, ...], rule: Rule) -> list[str]:
    """Return each element's key, or "" if it has none. Return no keys if one repeats."""

    def key(item: Any) -> str:
        if not isinstance(item, dict):
            return ""
        values = {name: item[name] for name in names if name in item}
        is_nested = any(isinstance(value, (dict, list)) for value in values.values())
        if not values or is_nested or any(map(is_unknown, values.values())):
            return ""
        element = own_rule(rule, 0)
        normal = object_of(values, lambda name: convert(values[name], own_rule(element, name)))
        return serialize([normal.get(name) for name in names])

    keys = [key(item) for item in items]
    return keys if len(set(keys) - {""}) + keys.count("") == len(keys) else []


def paired_by_key(keys: list[str], others: list[str]) -> list[int]:
    """Find for each key the index of an equal one among the others, or -1. "" equals nothing."""
    unpaired: dict[str, list[int]] = {}
    for at in reversed(range(len(others))):
        unpaired.setdefault(others[at], []).append(at)
    return [unpaired[key].pop() if key and unpaired.get(key) else -1 for key in keys]


def paired_by_content(
    partners: list[int], given: list[Any], score: Callable[[int, int], float]
) -> list[int]:
    """Pair as many of the other elements as possible with compatible inputs, most alike first."""
    known: dict[int, list[float]] = {}

    def scores_of(i: int) -> list[float]:
        if i not in known:
            known[i] = [score(i, j) for j in range(len(given))]
        return known[i]

    def assign(i: int, tried: set[int]) -> bool:
        fitting = [j for j, each in enumerate(scores_of(i)) if each >= 0]
        for j in sorted(fitting, key=lambda j: (j in partners, -scores_of(i)[j])):
            if j not in tried:
                tried.add(j)
                if j not in partners or assign(partners.index(j), tried):
                    partners[i] = j
                    return True
        return False

    unpaired = [i for i, partner in enumerate(partners) if partner < 0]
    for i in sorted(unpaired, key=lambda i: -max([MISMATCH, *scores_of(i)])):
        assign(i, set())
    return partners
