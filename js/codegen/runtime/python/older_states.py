"""Compares the inputs with a state that outputs() did not write, as oldIs describes it."""

from .compare import compare_keys
from .rule import UPDATE, Rule, own_rule
from .values import Props


def without_omitted(old: Props, new: Props, rule: Rule) -> dict[str, int]:
    """Ignore the old properties that the new inputs omit."""
    given = {name for name in new if new[name] is not None or not rule.get("pulumi")}
    compared = [name for name in old if name in given or "optional" in own_rule(rule, name)]
    return with_added_write_only({name: old[name] for name in compared}, new, rule)


def with_added_write_only(old: Props, new: Props, rule: Rule) -> dict[str, int]:
    """The state may lack a write-only value, so adding one only updates."""
    added = compare_keys(old, new, {**rule, "sees_added": True})
    return dict.fromkeys(added, UPDATE) | compare_keys(old, new, rule)
