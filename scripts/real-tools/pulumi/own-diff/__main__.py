"""Declares the topics of spec.json, with a provider whose diff is handwritten."""

import json
import os
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

from pulumi.dynamic import CreateResult, DiffResult, Resource, ResourceProvider, UpdateResult

from normalize import normalize_state

Props = dict[str, Any]
KEYS = ("label", "name", "partitions", "tier")


def call(method: str, path: str, inputs: Props) -> Props:
    sent = {key: inputs[key] for key in KEYS}
    body = json.dumps({**sent, "partitions": int(sent["partitions"])}).encode()
    with urlopen(Request(f"{os.environ['TOPICS_URL']}/topics{path}", body, method=method)) as response:
        return {} if response.status == 204 else json.load(response)


class TopicProvider(ResourceProvider):
    def __init__(self, variant: str) -> None:
        self.variant = variant

    def diff(self, _id: str, olds: Props, news: Props) -> DiffResult:
        if self.variant == "normalized":
            olds = normalize_state(olds, news)

        changed = [key for key in KEYS if olds[key] != news[key]]
        replaces = ["name"] if "name" in changed else []
        # Only a number that grows can be updated.
        is_number = not isinstance(olds["partitions"], str)
        if "partitions" in changed and not (is_number and olds["partitions"] < news["partitions"]):
            replaces.append("partitions")
        return DiffResult(bool(changed), replaces, delete_before_replace="name" in replaces)

    def state(self, inputs: Props, response: Props) -> Props:
        return inputs if self.variant == "reference" else response

    def create(self, props: Props) -> CreateResult:
        response = call("POST", "", props)
        return CreateResult(response["id"], self.state(props, response))

    def update(self, id_: str, _olds: Props, news: Props) -> UpdateResult:
        return UpdateResult(self.state(news, call("PUT", f"/{id_}", news)))

    def delete(self, id_: str, props: Props) -> None:
        call("DELETE", f"/{id_}", props)


class Topic(Resource):
    pass


for topic in json.loads(Path("spec.json").read_text()):
    Topic(TopicProvider(topic["variant"]), topic["inputs"]["label"], topic["inputs"])
