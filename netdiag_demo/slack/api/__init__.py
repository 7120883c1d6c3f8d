"""Collects the supported Web API methods. Each module in this directory lists its own in `METHODS`."""

from collections.abc import Mapping
from importlib import import_module
from pkgutil import iter_modules
from types import MappingProxyType

from netdiag_demo.slack.api.call import ApiMethod


def _collect_methods() -> Mapping[str, ApiMethod]:
    methods: dict[str, ApiMethod] = {}
    for module in iter_modules(__path__):
        for method in getattr(import_module(f"{__name__}.{module.name}"), "METHODS", ()):
            methods[method.name] = method
    return MappingProxyType(methods)


METHODS = _collect_methods()
