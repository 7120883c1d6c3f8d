"""Reads the optional `sweeps.yaml`. An invalid entry keeps its previous version, if any; the others still run."""

from collections.abc import Callable, Hashable, Mapping
from functools import partial
from pathlib import Path

from bot.adapters.files import strict_yaml, times
from bot.adapters.files.source import NO_FILE, ConfigFile, PartlyValid
from bot.adapters.files.strict_yaml import Document
from bot.adapters.files.sweeps.file_format import SweepReferences, SweepsFile
from bot.adapters.files.sweeps.read import SweepReader, collect_error
from bot.adapters.files.sweeps.salvage import keep_valid_entries
from bot.adapters.files.validate import validate_document
from bot.core.change.policy import Policy
from bot.core.errors import ConfigError
from bot.core.hosts.host import Inventory
from bot.core.playbook.playbook import Playbook
from bot.core.sweep.sweep import SweepConfig

FILE = "sweeps.yaml"


class FileSweepConfig(ConfigFile[SweepConfig]):
    """Implements `SweepConfigSource` with `sweeps.yaml`."""

    name = "sweeps"
    has_references = True

    def __init__(
        self,
        directory: Path,
        inventory: Inventory,
        playbooks: Mapping[str, Playbook],
        policy: Callable[[], Policy] = Policy,
    ) -> None:
        super().__init__(directory, FILE, SweepConfig())
        self._inventory = inventory
        self._playbooks = playbooks
        self._policy = policy

    def get_config(self) -> SweepConfig:
        return self.current()

    def _describe_fallback(self) -> str:
        if isinstance(self.load_error, PartlyValid):
            return self.load_error.consequence
        return "the previous sweeps stay active" if self._value.sweeps else "no sweeps run"

    def _open(self) -> tuple[Hashable, Callable[[], SweepConfig]]:
        try:
            policy = self._policy()
            people = policy.people.keys() if policy.version != NO_FILE else None
            policy_version = policy.version
        except ConfigError:
            # sweeps work without a policy, and approvals report its error
            people = None
            policy_version = ""
        file, content, version = self._read_file()
        references = SweepReferences(self._inventory, self._playbooks, people)
        return (version, policy_version), lambda: self._parse(strict_yaml.load(content, str(file)), version, references)

    def _parse(self, document: Document, version: str, references: SweepReferences) -> SweepConfig:
        """Raises PartlyValid if only some entries have errors."""
        try:
            return convert_sweeps(document, version, references)
        except ConfigError as error:
            salvaged = keep_valid_entries(document, lambda part: convert_sweeps(part, version, references), self._value)
            if salvaged is None:
                raise
            raise PartlyValid(error, *salvaged) from None


def convert_sweeps(document: Document, version: str, references: SweepReferences) -> SweepConfig:
    """Convert the document of a `sweeps.yaml`. Raises ConfigError with one line per error."""
    if document.value in (None, {}):
        return SweepConfig(version=version)
    parsed = validate_document(SweepsFile, document)
    problems: list[str] = []
    sweeps = {name: SweepReader(document, parsed, name, problems, references).sweep() for name in parsed.sweeps}
    maintenance = [
        collect_error(problems, document, ("maintenance", index), partial(times.convert_window, entry))
        for index, entry in enumerate(parsed.maintenance)
    ]
    if problems:
        raise ConfigError(*dict.fromkeys(problems))
    return SweepConfig(
        sweeps={name: sweep for name, sweep in sweeps.items() if sweep is not None},
        maintenance=tuple(window for window in maintenance if window is not None),
        messages_per_hour=parsed.messages_per_hour,
        version=version,
    )
