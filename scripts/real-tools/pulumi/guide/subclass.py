"""The guide's provider, with a token that its deletions send.

On Python 3.15, Pulumi cannot serialize a provider that `__main__` defines.
"""

from typing import Any

from provider import TopicProvider


class WithToken(TopicProvider):
    def __init__(self, token: str) -> None:
        self.token = token

    def delete(self, id_: str, props: dict[str, Any]) -> None:
        super().delete(f"{id_}?{self.token}", props)
