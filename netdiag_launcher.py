"""The `netdiag` command. Importing this module before `bot` declares that the program is netdiag itself.

`bot` then loads its compatibility layer only if a plugin is installed.
"""


def main() -> None:
    from bot import cli  # noqa: PLC0415 - the declaration alone imports nothing

    cli.main()
