"""Registers every command. To add one, add a module to one of the packages in `COMMAND_PACKAGES`."""

from importlib import import_module
from pkgutil import iter_modules

from bot import cli

_command_modules = [
    (directory, item.name)
    for directory in cli.COMMAND_PACKAGES
    for item in iter_modules(import_module(f"bot.cli.{directory}").__path__)
]
__all__ = [name for _, name in _command_modules]

for directory, name in _command_modules:
    import_module(f"bot.cli.{directory}.{name}")

cli.cli.registered_commands.sort(key=lambda command: cli.COMMAND_PACKAGES.index(str(command.rich_help_panel).lower()))
