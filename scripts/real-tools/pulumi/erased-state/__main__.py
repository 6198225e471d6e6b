"""Declares the topic of spec.json with the guide's provider, less the methods that it lists."""

import json
from pathlib import Path

from pulumi.dynamic import Resource, ResourceProvider

from provider import TopicProvider

SPEC = json.loads(Path("spec.json").read_text())


class Provider(TopicProvider):
    if "update" in SPEC["without"]:
        update = ResourceProvider.update
    if "diff" in SPEC["without"]:
        diff = ResourceProvider.diff


class Topic(Resource):
    pass


Topic(Provider(), "orders", SPEC["inputs"])
