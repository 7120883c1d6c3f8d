"""Checks a script's arguments against their declared types, so that the bot can refuse early. The host decides."""

import re
from collections.abc import Mapping, Sequence
from ipaddress import ip_address, ip_network

PARAMETER_NAME = "[a-z][a-z0-9_]*"
_NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.@-]{0,127}")
_NUMBER = re.compile(r"0|[1-9][0-9]{0,14}")
_ADDRESS = re.compile(r"[0-9.]+|[0-9a-fA-F:]+")
_PLACEHOLDER = re.compile(rf"\{{({PARAMETER_NAME})\}}")


def has_type(value: str, declared: str) -> bool:
    match declared.split():
        case ["name"]:
            return bool(_NAME.fullmatch(value))
        case ["number", *ranges]:
            return bool(_NUMBER.fullmatch(value)) and all(_is_in_range(int(value), bounds) for bounds in ranges)
        case ["address", *networks]:
            return _is_address_in(value, networks)
        case ["choice", *choices]:
            return value in choices
    return False


def _is_in_range(number: int, bounds: str) -> bool:
    minimum, _, maximum = bounds.partition("..")
    if not _NUMBER.fullmatch(minimum) or not _NUMBER.fullmatch(maximum):
        return False
    return int(minimum) <= number <= int(maximum)


def _is_address_in(value: str, networks: Sequence[str]) -> bool:
    try:
        address = ip_address(value)
        is_inside = not networks or any(address in ip_network(network, strict=False) for network in networks)
    except ValueError:
        return False
    return is_inside and bool(_ADDRESS.fullmatch(value))


def describe_type(declared: str) -> str:
    match declared.split():
        case ["name"]:
            return "a name of letters, digits and _.@-"
        case ["number", *ranges]:
            return "a number" + "".join(f" from {bounds.replace('..', ' to ')}" for bounds in ranges)
        case ["address", *networks]:
            return f"an IP address in {' or '.join(networks)}" if networks else "an IP address"
        case ["choice", *choices]:
            return " or ".join(choices)
    return declared


def fill_command(words: Sequence[str], arguments: Mapping[str, str]) -> tuple[str, ...]:
    """The command that the host runs for these arguments."""
    return tuple(_PLACEHOLDER.sub(lambda match: arguments.get(match[1], match[0]), word) for word in words)
