"""Decides whether an added or removed element of a keyed list forces replacement."""

from .rule import Rule


def in_place(causes: list[Rule]) -> list[Rule]:
    """The key is mutable, so the other members force replacement only while the element exists."""
    return [cause for cause in causes if cause.get("always_counts")]


def unstated(causes: list[Rule]) -> list[Rule]:
    """The key has no cost, so a replacement for the other members would be a guess."""
    return [cause if cause.get("always_counts") else {**cause, "inexact": True} for cause in causes]


def ask_about(*lists: list[str]) -> list[str]:
    """Say which rules would end that guess. Each entry has a list's path, and those of its keys."""
    sentence = (
        "If you added or removed an element of {}, mark {} "
        "mutable if that updates the resource, or immutable if it replaces it."
    )
    return [sentence.format(path, " and ".join(keys)) for path, *keys in lists]
