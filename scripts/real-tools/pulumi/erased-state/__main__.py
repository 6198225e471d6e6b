"""Declares the topic of spec.json."""

from pulumi.dynamic import Resource

from subclass import SPEC, Provider


class Topic(Resource):
    pass


Topic(Provider(), "orders", SPEC["inputs"])
