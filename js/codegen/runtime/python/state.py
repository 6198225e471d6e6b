"""Builds a resource's state, and selects the part of it that diff compares."""

import math
from typing import Any

from .compare import compare, is_empty
from .rule import (
    SAME,
    Rule,
    canonical,
    child,
    computed,
    for_single,
    has_scope,
    own_rule,
    write_only,
)
from .values import (
    MISSING,
    Props,
    is_asset,
    is_null,
    member,
    object_of,
    respelled,
    serialize,
    storable,
    without_engine_keys,
)


def comparable(props: Props, root: Rule) -> Props:
    """Return the properties that diff compares."""
    return without_engine_keys(storable(props), root.get("engine_keys", []))


def unwrap(props: Props, side: str, root: Rule) -> Props:
    """Take the "inputs" or the "response" out of their wrapper, if they have one."""
    return root["wrapper"][side](props) if "wrapper" in root else props


def rewrap(inputs: Props, state: Props, root: Rule) -> Props:
    return root["wrapper"]["restored"](inputs, state) if "wrapper" in root else state


def input_part(olds: Props, news: Props, root: Rule) -> Props:
    """Return the part of the state that was or now is an input."""
    if "_inputKeys" not in olds:
        return {name: olds[name] for name in olds if name != "_earlierValues"}

    names = olds["_inputKeys"]
    old, new = unwrap(olds, "inputs", root), unwrap(news, "inputs", root)
    given = in_response_order(new, new, with_only_input_keys(old, names, root), root, False)
    return rewrap(olds, with_only_input_keys(old, names, root, given), root)


def live_state(response: Props, inputs: list[Any]) -> Props:
    """Prepare a response. If it includes the old state, _earlierValues has lost its secret mark."""
    live = storable(response)
    live.pop("_earlierValues", None)
    return spelled_like(live, keys_in(inputs))


def keys_in(values: list[Any]) -> Props:
    """Return the keys of some values as one tree, in which the elements of each list are merged."""
    objects = [each for each in values if isinstance(each, dict)]
    if items := [item for each in values if isinstance(each, list) for item in each]:
        return keys_in(objects + items)
    keys = {key for each in objects for key in each}
    return {key: keys_in([each.get(key) for each in objects]) for key in keys}


def spelled_like(live: Any, keys: Props) -> Any:
    """Give each key the letter case of its input. Pulumi encrypts a secret under no other."""
    if isinstance(live, list):
        return [spelled_like(item, keys) for item in live]
    if not isinstance(live, dict):
        return live

    live = respelled(live, list(keys))
    return {key: spelled_like(live[key], keys.get(key, {})) for key in live}


def names_in(given: Any, live: Any, rule: Rule) -> Any:
    """Copy the shape of an input. Each value becomes whether the service returned it."""
    rule = for_single(rule, given)
    if keeps_input(given, rule):
        live = MISSING
    if is_asset(given):
        return not is_null(live)

    def inner(key: Any) -> Any:
        return names_in(given[key], member(live, key), child(rule, key))

    if isinstance(given, list) and is_null(live):
        return [inner(at) for at in range(len(given))]
    if isinstance(given, list) and isinstance(live, list):
        return [None if item is None else inner(at) for at, item in enumerate(given)]
    if isinstance(given, dict) and (isinstance(live, dict) or is_null(live)):
        return object_of(given, inner)
    return not is_null(live) or live is given


def with_unreturned_inputs(live: Any, given: Any, names: Any, rule: Rule) -> Any:
    """Add the inputs that the service did not return. A missing list element stays missing."""
    if is_null(names):
        return live
    rule = for_single(rule, given)
    if keeps_input(given, rule):
        return given
    if is_null(live):
        return given if is_unreturned(names) else live

    def inner(key: Any) -> Any:
        return with_unreturned_inputs(
            member(live, key), member(given, key), member(names, key), child(rule, key)
        )

    if isinstance(live, list):
        return [None if item is None else inner(at) for at, item in enumerate(live)]
    if isinstance(live, dict) and isinstance(names, dict):
        return object_of(live | names, inner)
    return live


def is_unreturned(names: Any) -> bool:
    """Check that the service returned no part of an input."""
    if isinstance(names, dict):
        names = list(names.values())
    return all(map(is_unreturned, names)) if isinstance(names, list) else names is False


def keeps_input(given: Any, rule: Rule) -> bool:
    """Check whether the state holds an input instead of what the service returns for it."""
    item_rules = [own_rule(rule, at) for at in range(len(given))] if isinstance(given, list) else []
    return any(write_only in each.get("scope", []) for each in [rule, *item_rules])


def with_only_input_keys(old: Any, names: Any, outer: Rule, new: Any = MISSING) -> Any:
    """Drop the keys that neither the previous nor the present inputs have."""
    if isinstance(names, bool) or names is None:
        return old
    rule = for_single(outer, old)
    if "one_or_many" in outer and isinstance(old, dict) and isinstance(new, list):
        new = member(new, 0)
    if "ignore_key_case" in outer | rule and isinstance(old, dict) and isinstance(new, dict):
        new = new | respelled(new, list(old))

    def inner(key: Any) -> Any:
        return with_only_input_keys(
            member(old, key), member(names, key), own_rule(rule, key), member(new, key)
        )

    if isinstance(old, list):
        return [inner(at) for at in range(len(old))]
    inputs = [each for each in (names, new) if isinstance(each, dict)]
    if isinstance(old, dict) and inputs:
        return object_of([key for each in inputs for key in each], inner)
    return old


def in_response_order(value: Any, given: Any, live: Any, rule: Rule, may_move: bool = True) -> Any:
    """Order an input's lists, or their names, like the returned ones. None fills the gaps."""
    if "one_or_many" in rule:
        value, given = (rule["one_or_many"]["like"](each, live) for each in (value, given))
    rule = for_single(rule, given)
    if keeps_input(given, rule):
        return value

    def inner(at: Any, to: Any) -> Any:
        sides = member(value, at), member(given, at), member(live, to)
        return in_response_order(*sides, child(rule, to), may_move)

    if all(isinstance(each, list) for each in (value, given, live)):
        partners = partners_of(live, given, rule, may_move)
        return [None if at < 0 else inner(at, to) for to, at in enumerate(partners)]
    if not isinstance(value, dict):
        return value
    return {key: inner(key, key) for key in value if not is_omitted(value[key], child(rule, key))}


def is_omitted(value: Any, rule: Rule) -> bool:
    """Check whether an input's value means that its key is not set."""
    is_null_unset = rule.get("pulumi") or ("optional" in rule and has_scope(rule, computed))
    return bool(value is None and is_null_unset) or is_empty(value, rule)


def partners_of(live: list[Any], given: list[Any], rule: Rule, may_move: bool) -> list[int]:
    """Find the index of each returned element's input, or -1. No two may swap passwords."""
    by_position = [at if at < len(given) else -1 for at in range(len(live))]
    has_scopes = any(own_rule(rule, at).get("scope") for at in range(len(given)))
    if not has_scopes and not any(isinstance(item, (dict, list)) for item in given):
        return by_position

    partners = rule["list"]["partners"](live, given, rule) if "list" in rule else None
    if partners is not None:
        return partners
    return [-1] * len(live) if may_move and is_reordered(live, given, rule) else by_position


def is_reordered(live: list[Any], given: list[Any], rule: Rule) -> bool:
    """Check whether a returned element fits another input better than the one at its position."""

    def score(i: int, j: int) -> float:
        exists = i < len(live) and j < len(given)
        return likeness(live[i], given[j], child(rule, i)) if exists else -math.inf

    # An element that equals the input at its position fits nowhere better.
    found, sent = content_keys(live, given, rule)
    stays = {at for at, (one, other) in enumerate(zip(found, sent, strict=False)) if one == other}
    olds, news = (set(range(len(side))) - stays for side in (live, given))
    pairs = ((i, j) for i in olds for j in news if i != j)
    return any(all(score(i, j) > score(at, at) for at in (i, j)) for i, j in pairs)


def content_keys(live: list[Any], given: list[Any], rule: Rule) -> list[list[str]]:
    """Return a text for each element. It has the values at the keys that both lists use."""

    def reduced(items: list[Any], keys: Props) -> list[Any]:
        return [with_keys(item, keys, child(rule, at)) for at, item in enumerate(items)]

    def texts(items: list[Any]) -> list[str]:
        return [serialize(canonical(item, child(rule, at))) for at, item in enumerate(items)]

    returned = reduced(live, keys_in(given))
    return [texts(returned), texts(reduced(given, keys_in(returned)))]


def with_keys(value: Any, keys: Any, rule: Rule) -> Any:
    """Keep the members that a tree of keys names, unless they are None or write-only."""
    if value is None or keys is MISSING or keeps_input(value, rule):
        return MISSING
    if isinstance(value, list):
        return [with_keys(item, keys, child(rule, at)) for at, item in enumerate(value)]
    if not isinstance(value, dict):
        return value
    return object_of(value, lambda key: with_keys(value[key], member(keys, key), child(rule, key)))


def likeness(live: Any, given: Any, rule: Rule) -> int:
    """Count the input values that the service returned unchanged. A mismatch outweighs them all."""
    rule = for_single(rule, given, live)
    if is_null(live) or is_null(given) or keeps_input(given, rule):
        return 0
    if isinstance(live, dict) and isinstance(given, dict):
        return sum(likeness(member(live, key), given[key], child(rule, key)) for key in given)
    if isinstance(live, list) and isinstance(given, list) and len(live) == len(given):
        if "list" in rule:
            return sum(max(likeness(each, item, child(rule, 0)) for each in live) for item in given)
        return sum(likeness(live[at], item, child(rule, at)) for at, item in enumerate(given))
    return 1 if compare(live, given, rule) == SAME else MISMATCH


MISMATCH = -1_000_000
