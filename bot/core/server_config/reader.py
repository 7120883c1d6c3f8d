"""Composes the shell and awk code that finds a server's configuration files, and reads them with their includes.

A consumer provides two awk functions, and only what they print leaves the reader. See docs/contributing/privileges.md.
"""

from dataclasses import asdict
from shlex import quote

from bot.core.server_config.servers import SERVERS, Server
from bot.core.visit.scripts import read_script

MAX_INCLUDE_DEPTH = 8
MAX_FILE_BYTES = 16_000_000

RUN_AS_SERVER = read_script(__name__, "run_as_server.sh")
"""Root's shell function `run_as_server`. It needs `UNPRIVILEGED` and `define_servers`."""
SORT_BY_LOAD_ORDER = read_script(__name__, "load_order.awk")
"""An awk program for a reader's output. It prints "FILE:TEXT" for each "kept TEXT", or fails if a file is unread."""
_SPLIT_STATEMENTS = read_script(__name__, "statements.awk", MAX_FILE_BYTES=MAX_FILE_BYTES)


def define_servers(*names: str) -> str:
    """The shell function `select_server PROCESS`, for these servers or all. It fails for any other name.

    It sets $config_settings to code that exports the server's row of the table, with each field as CONFIG_FIELD.
    """
    servers = [server for server in SERVERS if not names or server.process.rstrip("*") in names]
    cases = "".join(f"    {server.process}) config_settings={quote(_export(server))} ;;\n" for server in servers)
    return f"select_server() {{\n  case $1 in\n{cases}    *) return 1 ;;\n  esac\n}}\n"


def define_walker(consumer: str) -> str:
    """The shell function `read_config`, for a caller that defines `may_expand` and `print_config_file`."""
    return read_script(__name__, "walk.sh", MAX_DEPTH=MAX_INCLUDE_DEPTH, SPLIT_CONFIG=_SPLIT_STATEMENTS + consumer)


def define_reader(consumer: str) -> str:
    """`read_config` and `read_process_config`, for a script that runs without privileges."""
    files = read_script(__name__, "files.sh", MAX_FILE_BYTES=MAX_FILE_BYTES)
    return define_walker(consumer) + files + read_script(__name__, "main_files.sh")


def _export(server: Server) -> str:
    fields = {**asdict(server), **asdict(server.syntax)}
    assignments = (
        f'CONFIG_{name.upper()}="{value}"' for name, value in fields.items() if value and isinstance(value, str | bool)
    )
    return f"export {' '.join(assignments)}; "
