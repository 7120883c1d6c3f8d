"""Runs the configuration reader on a file, as the current user."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

from bot.core.server_config.reader import define_reader, define_servers
from bot.core.visit.unprivileged import UNPRIVILEGED

CONSUMER = 'function on_line(text) { print "line " text }\nfunction on_statement(text) { }\n'


@dataclass
class Configuration:
    files: list[str]
    lines: list[str]
    unread: list[str]


def read_config(server: str, main: Path, awk: str = "awk") -> Configuration:
    script = f"""{UNPRIVILEGED}{define_servers()}{define_reader(CONSUMER)}
        awk() {{ LC_ALL=C command {awk} "$@"; }}
        view=host; select_server "$1"; eval "$config_settings$FILE_FUNCTIONS"; read_config "$2" "${{2%/*}}"
    """
    rows = subprocess.check_output(["sh", "-c", script, "sh", server, main], text=True).split("\n")

    def select(keyword: str) -> list[str]:
        return [row.partition(" ")[2] for row in rows if row.startswith(f"{keyword} ")]

    files = [path.removeprefix(f"{main.parent}/") for path in select("file")]
    return Configuration(files, select("line"), [reason.split()[0] for reason in select("unread")])
