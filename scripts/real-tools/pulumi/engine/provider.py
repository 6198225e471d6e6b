"""A mock provider, which borrows AWS's type names so that its resources are classified.

It prints its port, and serves until standard input closes. In its working directory, it appends each real
operation to `calls`, and refuses deletions while a file `in-use` exists.
"""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
from google.protobuf.empty_pb2 import Empty
from google.protobuf.json_format import MessageToDict, ParseDict
from google.protobuf.struct_pb2 import Struct
from grpc import ServicerContext
from pulumi.runtime.proto import plugin_pb2, provider_pb2 as pb, provider_pb2_grpc
from pulumi.runtime.rpc import UNKNOWN

IMMUTABLE = {"name", "hashKey", "region"}
AUTONAMED_TYPE = "aws:sqs/queue:Queue"


def log_call(name: str, operation: str) -> None:
    with open("calls", "a") as calls:
        calls.write(f"{name} {operation}\n")


def perform(operation: str, request: pb.CreateRequest | pb.UpdateRequest, inputs: Struct) -> Struct:
    """Returns the outputs. The ARN is unknown in a preview, although a replacement keeps it."""
    if not request.preview:
        log_call(request.name, operation)

    arn = UNKNOWN if request.preview else f"arn:{request.name}"
    return ParseDict({**MessageToDict(inputs), "arn": arn}, Struct())


def with_default_name(request: pb.CheckRequest) -> dict[str, Any]:
    """Like Pulumi's Terraform bridge, reuses a generated name, and lists it in `__defaults`."""
    old, new = MessageToDict(request.olds), MessageToDict(request.news)
    if "name" in new:
        return {**new, "__defaults": []}

    was_generated = "name" in old.get("__defaults", [])
    name = old["name"] if was_generated else f"{request.name}-{os.urandom(4).hex()[:7]}"
    return {**new, "name": name, "__defaults": ["name"]}


class Provider(provider_pb2_grpc.ResourceProviderServicer):
    def Attach(self, request: object, context: ServicerContext) -> Empty:
        return Empty()

    def Handshake(self, request: object, context: ServicerContext) -> None:
        context.abort(grpc.StatusCode.UNIMPLEMENTED, "")

    def GetPluginInfo(self, request: Empty, context: ServicerContext) -> plugin_pb2.PluginInfo:
        return plugin_pb2.PluginInfo(version="1.0.0")

    def Configure(self, request: pb.ConfigureRequest, context: ServicerContext) -> pb.ConfigureResponse:
        return pb.ConfigureResponse(acceptSecrets=True, supportsPreview=True)

    def Check(self, request: pb.CheckRequest, context: ServicerContext) -> pb.CheckResponse:
        if request.type == AUTONAMED_TYPE:
            return pb.CheckResponse(inputs=ParseDict(with_default_name(request), Struct()))
        return pb.CheckResponse(inputs=request.news)

    def Diff(self, request: pb.DiffRequest, context: ServicerContext) -> pb.DiffResponse:
        old, new = MessageToDict(request.old_inputs), MessageToDict(request.news)
        inputs = [key for key in {*old, *new} if not key.startswith("__")]
        keys = sorted(key for key in inputs if old.get(key) != new.get(key))
        kinds = {key: "UPDATE_REPLACE" if key in IMMUTABLE else "UPDATE" for key in keys}
        return pb.DiffResponse(
            changes="DIFF_SOME" if keys else "DIFF_NONE",
            diffs=keys,
            replaces=[key for key in keys if key in IMMUTABLE],
            detailedDiff={key: pb.PropertyDiff(kind=kind, inputDiff=True) for key, kind in kinds.items()},
            hasDetailedDiff=True,
        )

    def Create(self, request: pb.CreateRequest, context: ServicerContext) -> pb.CreateResponse:
        outputs = perform("create", request, request.properties)
        return pb.CreateResponse(id="" if request.preview else os.urandom(4).hex(), properties=outputs)

    def Update(self, request: pb.UpdateRequest, context: ServicerContext) -> pb.UpdateResponse:
        return pb.UpdateResponse(properties=perform("update", request, request.news))

    def Delete(self, request: pb.DeleteRequest, context: ServicerContext) -> Empty:
        if Path("in-use").exists():
            context.abort(grpc.StatusCode.UNKNOWN, "the table is in use")

        log_call(request.name, "delete")
        return Empty()

    Cancel = Attach
    CheckConfig = Check
    DiffConfig = Diff


def main() -> None:
    server = grpc.server(ThreadPoolExecutor(4))
    provider_pb2_grpc.add_ResourceProviderServicer_to_server(Provider(), server)
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()

    print(port, flush=True)
    sys.stdin.read()
    server.stop(None)


if __name__ == "__main__":
    main()
