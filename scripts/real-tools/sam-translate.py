"""Expands a JSON list of SAM templates with AWS's translator. It needs neither an account nor a network."""

import copy
import json
import logging
import sys
from typing import Any

from samtranslator.parser.parser import Parser
from samtranslator.plugins.globals.globals_plugin import GlobalsPlugin
from samtranslator.translator.translator import Translator


def translate(template: dict[str, Any]) -> dict[str, Any]:
    merged = copy.deepcopy(template)
    GlobalsPlugin().on_before_transform_template(merged)
    return {"merged": merged, "expanded": Translator({}, Parser()).translate(template, {})}


# The translator warns that nobody publishes its metrics.
logging.disable(logging.WARNING)
json.dump([translate(template) for template in json.load(sys.stdin)], sys.stdout)
