"""Declares the commands that `sysctl.set` may run, for the gate."""

import shlex
from functools import partial

from bot.actions.sysctl._persist import (
    BOOT_MODULES,
    IN_HOST_NETNS,
    MODULE_FILE_PATH,
    READ_FILE,
    REMOVE_FILE,
    REPLACE_FILE,
    WRITE_FILE,
)
from bot.actions.sysctl._reset import DROP_IN_PATH
from bot.core.change.command import NETNS_FILE, SECRET_SYSCTL_PATTERN, Command, write_script_call

CLEAR_VALUE = 'echo >"/proc/sys/$(echo "$1" | tr . /)"'
"""sh: empties the sysctl $1, such as a list of reserved ports. Some versions of `sysctl -w` reject an empty value."""

_PLACEHOLDER_PATTERNS = dict.fromkeys(("value", "old"), "[A-Za-z0-9_+.,:-]+( [A-Za-z0-9_+.,:-]+)*")
_NAME = "[A-Za-z0-9_-]+"
# Given a directory, sysctl prints every key below it, so the directories that contain a secret are rejected too.
_NET_KEY = f"net([.]{_NAME})+!{SECRET_SYSCTL_PATTERN}|^net[.](core|ipv4|ipv6([.]conf([.][^.]+)?)?)$"
_VLAN_KEY = f"net[.][a-z0-9]+[.](conf|neigh)[.]{_NAME}(/{_NAME})+[.]{_NAME}!{SECRET_SYSCTL_PATTERN}"
_READ_VALUE = "sysctl -n <key>"
_ENTER_MOUNT = "nsenter --net=<netns>"
_LINE = "<key> = <value>"


def _declare_commands(key_type: str, file_name: str = "<key>") -> tuple[Command, ...]:
    types = {**_PLACEHOLDER_PATTERNS, "key": key_type, "file": key_type.replace("/", "@")}
    declare = partial(Command, target="<key>", types=types)
    drop_in = DROP_IN_PATH.format(file_name)
    read_file = write_script_call(READ_FILE, drop_in)
    return (
        declare("read", _READ_VALUE, netns=True),
        declare("read", read_file, target="<key>" if file_name == "<key>" else ""),
        declare("change", "sysctl -w <key>=<value>", values="<value>", proof=(_READ_VALUE, "<value>"), netns=True),
        declare("change", write_script_call(WRITE_FILE, f"{drop_in} '{_LINE}'"), values="<value>"),
        declare(
            "change",
            write_script_call(REPLACE_FILE, f"{drop_in} '{_LINE}' '<key> = <old>'"),
            values="<value>",
            proof=(read_file, _LINE),
        ),
        declare("undo", write_script_call(REMOVE_FILE, f"{drop_in} '{_LINE}'"), proof=(read_file, "absent")),
        declare("undo", write_script_call(CLEAR_VALUE, "<key>"), proof=(_READ_VALUE, ""), netns=True),
    )


def _declare_pinned_commands(key_type: str) -> tuple[Command, ...]:
    """The commands for a namespace without a process. The gate needs an `anywhere` rule for them too."""
    declare = partial(Command, target="<key>", types={**_PLACEHOLDER_PATTERNS, "key": key_type, "netns": NETNS_FILE})
    read_value = f"{_ENTER_MOUNT} {_READ_VALUE}"
    return (
        declare("read", read_value),
        declare("change", f"{_ENTER_MOUNT} sysctl -w <key>=<value>", values="<value>", proof=(read_value, "<value>")),
        declare("undo", f"{_ENTER_MOUNT} {write_script_call(CLEAR_VALUE, '<key>')}", proof=(read_value, "")),
    )


def _declare_module_commands() -> tuple[Command, ...]:
    """These need a rule of their own, because no rule for a sysctl has ever allowed loading a module."""
    types = {"file": f"net([.@]{_NAME})+", "module": "|".join(BOOT_MODULES)}
    declare = partial(Command, target="<module>", types=types, rule="module.persist")
    path = MODULE_FILE_PATH.format("<file>")
    read_file = write_script_call(READ_FILE, path)
    return (
        declare("read", read_file, target=""),
        declare("change", write_script_call(WRITE_FILE, f"{path} <module>")),
        declare("undo", write_script_call(REMOVE_FILE, f"{path} <module>"), proof=(read_file, "absent")),
    )


# fs.file-max and VLANs have commands of their own, because a wider type would change the IDs that installed gates know.
COMMANDS = (
    Command("read", shlex.join(IN_HOST_NETNS.argv)),
    *_declare_commands(_NET_KEY),
    *_declare_commands("fs[.]file-max"),
    *_declare_commands(_VLAN_KEY, file_name="<file>"),
    Command("read", f"{_ENTER_MOUNT} readlink /proc/self/ns/net", types={"netns": NETNS_FILE}),
    *_declare_pinned_commands(_NET_KEY),
    *_declare_pinned_commands(_VLAN_KEY),
    *_declare_module_commands(),
)
