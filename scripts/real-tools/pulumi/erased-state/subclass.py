"""The guide's provider, in the variant that spec.json names.

On Python 3.15, Pulumi cannot serialize a provider that `__main__` defines.
"""

import json
from pathlib import Path
from typing import Any

from pulumi.dynamic import DiffResult, ResourceProvider

from provider import TopicProvider

SPEC = json.loads(Path("spec.json").read_text())


class Provider(TopicProvider):
    if SPEC["variant"] == "without update":
        update = ResourceProvider.update

    def diff(self, id_: str, olds: dict[str, Any], news: dict[str, Any]) -> DiffResult:
        if SPEC["variant"] == "always updates":
            return DiffResult(changes=True)
        return super().diff(id_, olds, news)
