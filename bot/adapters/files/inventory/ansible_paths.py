"""Resolves the relative paths in a host's connection settings against the directory that Ansible is run in."""

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from bot.adapters.files.inventory.ansible_vars import write_arguments
from bot.adapters.files.inventory.draft import RawValue
from bot.core.hosts.ssh_arguments import parse_ssh_arguments


@dataclass(slots=True)
class ProjectPaths:
    """Finds the files of an Ansible project, since netdiag usually runs in another directory than Ansible does."""

    project: Path
    add_note: Callable[[str], None]
    _reported: set[str] = field(default_factory=set)

    def resolve(self, settings: dict[str, RawValue]) -> None:
        """Make the paths of the key and of `ssh -F` absolute, where the file exists."""
        key_file_setting = settings.get("key")
        if (
            key_file_setting is not None
            and _is_relative(key_file_setting.value)
            and (file := self._find(key_file_setting.value))
        ):
            settings["key"] = RawValue(str(file), key_file_setting.location)
        if "ssh_args" in settings:
            settings["ssh_args"] = self._resolve_ssh_config(settings["ssh_args"])

    def _resolve_ssh_config(self, setting: RawValue) -> RawValue:
        try:
            arguments = parse_ssh_arguments(str(setting.value))
        except ValueError:
            return setting  # reported when the settings are validated
        config_path = arguments.config
        if config_path is None or config_path == "none" or not _is_relative(config_path):
            return setting
        if file := self._find(config_path):
            return RawValue(write_arguments(arguments.options, str(file)), setting.location)
        if config_path not in self._reported:  # a whole group usually shares it
            self._reported.add(config_path)
            self.add_note(
                f"{setting.location}: the SSH configuration {config_path} "
                f"(-F) is not in {self.project}, so it is ignored"
            )
        return setting

    def _find(self, name: str) -> Path | None:
        # Without an ansible.cfg, `project` is the inventory's directory, and Ansible is usually run one level above it.
        files = (directory / name for directory in (self.project, Path.cwd(), self.project.parent))
        return next((file for file in files if file.is_file()), None)


def _is_relative(path: object) -> bool:
    return isinstance(path, str) and not path.startswith(("/", "~"))
