"""Declares the topics of spec.json with the guide's provider, and no resource option."""

import json
from pathlib import Path
from typing import Any

import pulumi
from pulumi.dynamic import Resource

from provider import TopicProvider


class Topic(Resource):
    pass


def with_secrets(members: dict[str, Any]) -> dict[str, Any]:
    return {
        key: pulumi.Output.secret(value) if isinstance(value, str) and value.startswith("hidden-") else value
        for key, value in members.items()
    }


for inputs in json.loads(Path("spec.json").read_text(), object_hook=with_secrets):
    Topic(TopicProvider(), inputs["label"], inputs)
