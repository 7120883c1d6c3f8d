"""Parses `ssh` arguments, destinations, and proxy commands that amount to a jump host."""

import re
import shlex
from dataclasses import dataclass

_FLAGS_WITH_VALUE = frozenset("BbcDEeFIiJLlmOoPpQRSWw")

_FLAG_OPTIONS = {
    "4": ("addressfamily", "inet"),
    "6": ("addressfamily", "inet6"),
    "b": ("bindaddress", ""),
    "c": ("ciphers", ""),
    "i": ("identityfile", ""),
    "J": ("proxyjump", ""),
    "l": ("user", ""),
    "m": ("macs", ""),
    "p": ("port", ""),
}
"""The ssh_config(5) option for each flag, with a fixed value if the flag takes none."""

_OPTION_SEPARATOR = re.compile(r"\s*=\s*|\s+")
_STDIO_FORWARD_TARGETS = frozenset({"%h:%p", "[%h]:%p"})
_NETCAT_COMMAND = re.compile(r"(exec )?(\S*/)?(nc|ncat|netcat)( -\S+( [0-9]+)?)* %h %p")


@dataclass(frozen=True, slots=True)
class SshArguments:
    """The arguments of an `ssh` command. If an option is repeated, the first value wins."""

    options: tuple[tuple[str, str], ...]
    """Options by their lower-case ssh_config(5) name."""
    config: str | None = None
    destination: str = ""
    forward: str = ""
    command: str = ""

    def get(self, option: str) -> str | None:
        return next((value for name, value in self.options if name == option), None)


def parse_ssh_arguments(text: str) -> SshArguments:
    """Parse the arguments of an `ssh` command, without the word `ssh`. Raises ValueError for unbalanced quotes."""
    words = shlex.split(text)
    options: list[tuple[str, str]] = []
    flag_values = {"F": "", "W": ""}
    destination = ""
    while words:
        word = words.pop(0)
        if not word.startswith("-") or word == "-":
            if destination:
                words.insert(0, word)
                break
            destination = word
            continue
        for offset, letter in enumerate(word[1:], start=2):
            value = ""
            if letter in _FLAGS_WITH_VALUE:
                # The value is either attached (-p22) or the next word (-p 22).
                value = word[offset:]
                if not value and words:
                    value = words.pop(0)
            if letter == "o":
                name, _, value = _OPTION_SEPARATOR.sub(" ", value.strip(), count=1).partition(" ")
                options.append((name.lower(), value))
            elif letter in _FLAG_OPTIONS:
                name, fixed_value = _FLAG_OPTIONS[letter]
                options.append((name, fixed_value or value))
            elif letter in flag_values:
                flag_values[letter] = flag_values[letter] or value
            if letter in _FLAGS_WITH_VALUE:
                break
    nonempty_options = tuple((name, value) for name, value in options if value)
    return SshArguments(nonempty_options, flag_values["F"] or None, destination, flag_values["W"], " ".join(words))


@dataclass(frozen=True, slots=True)
class Destination:
    """An SSH destination, as in `user@host:port`."""

    host: str
    user: str | None = None
    port: int | None = None

    def __str__(self) -> str:
        host = f"[{self.host}]" if ":" in self.host and self.port else self.host
        user_prefix = f"{self.user}@" if self.user else ""
        port_suffix = f":{self.port}" if self.port else ""
        return f"{user_prefix}{host}{port_suffix}"


def parse_destination(text: str, noun: str = "jump host") -> Destination:
    """Parse `[user@]host[:port]`, `[IPv6]:port` or `ssh://…`. Raises ValueError, whose message uses `noun`."""
    user, _, host_and_port = text.strip().removeprefix("ssh://").rstrip("/").rpartition("@")
    host, _, port = host_and_port.rpartition(":")
    is_bracketed = host_and_port.startswith("[") and host_and_port.endswith("]")
    is_bare_ipv6 = ":" in host and not host.startswith("[")
    if not host or is_bracketed or is_bare_ipv6:
        host = host_and_port
        port = ""
    host = host.removeprefix("[").removesuffix("]")
    is_valid_host = bool(host) and not host.startswith("-") and not re.search(r"\s", host)
    is_valid_port = not port or port.isdecimal()
    if not is_valid_host or not is_valid_port:
        raise ValueError(f'"{text[:80]}" is not a valid {noun}; use the form user@host:port')
    return Destination(host, user or None, int(port) if port else None)


@dataclass(frozen=True, slots=True)
class JumpCommand:
    """A proxy command that logs in to a jump host: its destination and extra `ssh` arguments."""

    destination: str
    arguments: str
    netcat: bool = False
    """Whether the command runs `nc` on the jump host, which also works where sshd forbids forwarding."""


def parse_jump_command(command: str) -> JumpCommand | None:
    """The jump host in `ssh -W %h:%p … user@bastion` or `ssh … user@bastion nc %h %p`. None for other commands."""
    program, _, argument_text = command.strip().removeprefix("exec ").strip().partition(" ")
    if program.rpartition("/")[2] != "ssh":
        return None
    try:
        arguments = parse_ssh_arguments(argument_text)
        destination = parse_destination(arguments.destination)
    except ValueError:
        return None
    if arguments.forward not in _STDIO_FORWARD_TARGETS and not _NETCAT_COMMAND.fullmatch(arguments.command):
        return None
    port = arguments.get("port")
    if port is not None and not port.isdecimal():
        return None
    option_port = int(port) if port else None
    destination = Destination(
        destination.host, destination.user or arguments.get("user"), destination.port or option_port
    )
    extra_args = ["-F", arguments.config] if arguments.config else []
    for name, value in arguments.options:
        if name not in {"user", "port"}:
            extra_args += ["-o", f"{name}={value}"]
    return JumpCommand(str(destination), shlex.join(extra_args), netcat=arguments.forward not in _STDIO_FORWARD_TARGETS)
