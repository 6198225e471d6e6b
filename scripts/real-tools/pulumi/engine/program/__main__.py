"""The programs of the scenarios, each in an old and a new version. The environment selects one."""

import json
import os
from typing import Any

import pulumi

SECRET = "canary"
# The edits of a reader who follows the report, by resource name.
EDITS: dict[str, str] = json.loads(os.environ.get("EDITS", "{}"))
IS_NEW = os.environ["VERSION"] == "new"


def pick[T](old: T, new: T) -> T:
    return new if IS_NEW else old


def with_snippet(name: str, options: dict[str, Any]) -> pulumi.ResourceOptions:
    """Adds the report's resource options, word for word."""
    pasted = eval(EDITS[name]) if name in EDITS else None
    return pulumi.ResourceOptions.merge(pulumi.ResourceOptions(**options), pasted)


class Table(pulumi.CustomResource):
    arn: pulumi.Output[str]

    def __init__(
        self, name: str, key: pulumi.Input[str] = "id", inputs: pulumi.Inputs | None = None, **options: Any
    ) -> None:
        properties = {"hashKey": key, "arn": None, **(inputs or {})}
        super().__init__("aws:dynamodb/table:Table", name, properties, with_snippet(name, options))


def component(name: str, **options: Any) -> pulumi.ComponentResource:
    return pulumi.ComponentResource("shop:index:Store", name, None, with_snippet(name, options))


def operations() -> None:
    secret = pulumi.Output.secret(pick(f"{SECRET}-old", f"{SECRET}-new"))
    pulumi.export("hidden", secret)

    Table("same")
    Table("updated", inputs={"tags": {"note": secret}})
    Table("secret", secret)
    Table("ignored", pick("id", "other"), ignore_changes=["hashKey"])
    Table("retained", pick("id", "sku"), retain_on_delete=True)
    Table("retained-too-late", pick("id", "ean"), retain_on_delete=IS_NEW)
    Table("protected-too-late", pick("id", "isbn"), protect=IS_NEW)
    Table("unprotected", protect=not IS_NEW)
    Table("triggered", replacement_trigger=pick(1, 2))
    Table("opted", inputs={"readCapacity": pick(1, 2)}, replace_on_changes=["readCapacity"])
    Table("moved", provider=pulumi.ProviderResource("aws", "eu", {"region": pick("eu-west-1", "eu-west-2")}))

    assets = [pulumi.StringAsset("first"), pulumi.StringAsset("second")]
    Table(pick("removed", "added"), pick("day", "user"), {"files": assets})

    source = Table("created-first", pick("id", "cart"))
    Table("unknown-but-equal", source.arn)
    Table("unknown-and-different", source.id)
    Table("follower", replace_with=[source])
    Table("cascade", Table("deleted-first", pick("id", "order"), delete_before_replace=True).arn)


def renames() -> None:
    Table(pick("carts", "baskets"), "cart", {"name": "shop-carts"})
    Table("files", "path", {"name": "shop-files"}, parent=pick(None, component("storage")))

    name = pick("orders", "sales")
    outer = component(name)
    Table(f"{name}-items", "item", {"name": "shop-items"}, parent=outer)
    Table(f"log-{name}", "time", {"name": "shop-log"}, parent=outer)

    inner = component(f"{name}-archive", parent=outer)
    Table(f"{name}-archive-years", "year", {"name": "shop-years"}, parent=inner)


def crash() -> None:
    if IS_NEW:
        raise pulumi.RunError(SECRET)
    Table("carts")


def protection() -> None:
    Table("carts", pick("id", "cart"), protect=True)


def unchecked() -> None:
    profile = Table("roles").arn if IS_NEW else "ci"
    Table("carts", pick("id", "cart"), provider=pulumi.ProviderResource("aws", "eu", {"profile": profile}))


def leftover() -> None:
    Table("carts", pick("id", "cart"))


def dropped() -> None:
    source = Table("orders", pick("id", "order"), delete_before_replace=True)
    if not IS_NEW:
        Table("carts", source.arn)


def autonamed() -> None:
    inputs = pick({"delaySeconds": 1}, {"delaySeconds": 2, "name": "shop-jobs"})
    if "jobs" in EDITS:
        del inputs[EDITS["jobs"]]
    pulumi.CustomResource("aws:sqs/queue:Queue", "jobs", inputs)


globals()[os.environ["SCENARIO"]]()
