"""Takes a resource out of its wrapper, as src/read/align does, and puts its state back."""

from typing import Any

from .values import Props, member, object_of


def wrapped_in(paths: Props) -> Props:
    """The inputs or a response may be wrapped. Wrapped inputs get a wrapped state."""
    inputs, response, is_merged = paths.get("inputs"), paths.get("response"), paths.get("merged")

    def opened(props: Props, path: Any, other: Any = None) -> Props:
        return unwrapped(props, path, None if is_merged else other) if path else props

    def sides(old: Props, news: Props, is_named: bool) -> list[Props]:
        old = old if is_named else opened(old, response, opened(news, inputs))
        if not inputs:
            return [old, news]
        # A plain response says nothing about the inputs beside the wrapper that it lacks.
        if not is_merged and not is_named and not isinstance(value_at(old, inputs), dict):
            return [old, unwrapped(news, inputs, old)]
        return [unwrapped(props, inputs) | shadowed(props, inputs) for props in (old, news)]

    return {
        "key": inputs[0] if inputs else None,
        "inputs": lambda props: opened(props, inputs),
        "response": lambda props: opened(props, response),
        "restored": lambda given, state: wrapped_like(given, inputs, state) if inputs else state,
        "sides": sides,
    }


def unwrapped(props: Any, wrapper: list[Any], other: Any = None) -> Props:
    """Merge the object in a wrapper, if any, with the keys beside it that other has too."""
    inner = value_at(props, wrapper)
    if not isinstance(inner, dict):
        return dict(props)
    if not isinstance(props, dict):
        return dict(inner)

    beside = [key for key in (props if other is None else other) if key != wrapper[0]]
    return {key: props[key] for key in beside if key in props} | inner


def shadowed(inputs: Props, wrapper: list[Any]) -> Props:
    """Return the inputs that unwrapping drops: between two levels, or named like an inner key."""
    inner = value_at(inputs, wrapper)
    if not isinstance(inner, dict):
        return {}

    found = {}
    for depth, step in enumerate(wrapper):
        path = wrapper[:depth]
        outer = value_at(inputs, path)
        for key, value in enumerate(outer) if isinstance(outer, list) else outer.items():
            if key != step and (depth > 0 or key in inner):
                found["/".join(map(str, ["", *path, key]))] = value
    return found


def wrapped_like(inputs: Props, wrapper: list[Any], state: Props) -> Props:
    """Put a state into the wrapper of its inputs, so that each secret keeps its path."""
    inner = value_at(inputs, wrapper)
    if not isinstance(inner, dict):
        return state

    beside = [key for key in inputs if key != wrapper[0] and key not in inner]
    inside = {key: value for key, value in state.items() if key not in beside}
    wrapped = with_value_at(inputs, wrapper, inside)
    return object_of(inputs, lambda key: member(state if key in beside else wrapped, key))


def value_at(value: Any, path: list[Any]) -> Any:
    for step in path:
        value = member(value, step)
    return value


def with_value_at(outer: Any, path: list[Any], value: Any) -> Any:
    """Return a copy with another value at a path."""
    if not path:
        return value

    copy = outer.copy()
    copy[path[0]] = with_value_at(outer[path[0]], path[1:], value)
    return copy
