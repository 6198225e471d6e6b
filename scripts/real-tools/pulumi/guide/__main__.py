"""Declares the resources of spec.json with the manual's provider."""

import json
from pathlib import Path
from typing import Any

import pulumi
from pulumi.dynamic import Resource

from subclass import WithToken


class Topic(Resource):
    pass


def expanded(value: Any) -> Any:
    """Expand a string such as `secret:x` to the value that JSON cannot hold."""
    kind, _, text = str(value).partition(":")
    if kind == "secret":
        return pulumi.Output.secret(text)
    if kind == "resource":
        return topics[text]
    return value


spec = json.loads(Path("spec.json").read_text())
topics: dict[str, Topic] = {}

for name, resource in spec["resources"].items():
    props = {key: expanded(value) for key, value in resource["inputs"].items()}
    given = resource.get("options", {})
    options = pulumi.ResourceOptions(
        ignore_changes=given.get("ignoreChanges"), replace_on_changes=given.get("replaceOnChanges")
    )
    topics[name] = Topic(WithToken(spec["token"]), name, props, options)
