"""Reloads changed files while the bot is running."""

import asyncio
import time
from collections.abc import Hashable, Mapping, Sequence
from contextlib import suppress
from typing import Any

import structlog

from bot.adapters.files.source import FileSource, stat_files

INTERVAL = 1.0
MAX_CPU_SHARE = 0.02
"""Maximum share of a CPU to spend on polling. With very many files, polling becomes less frequent."""

log = structlog.get_logger()


class FileWatcher:
    """Polls all `sources` and reloads those that have changed. Sources that refer to others must come last.

    A change counts once two polls agree, because editors and `git pull` write files in several steps.
    """

    def __init__(self, sources: Sequence[FileSource[Any]]) -> None:
        self.sources = sources
        self._last_signatures: Mapping[str, Hashable] = {}
        self._loaded_signatures: Mapping[str, Hashable] = {}
        self._logged_states: dict[str, tuple[str, str]] = {}
        """The version and error last logged for each source, which other code may also reload."""

    def start(self) -> None:
        """Load all files and log their versions. An error disables only what depends on that file."""
        if self._logged_states:
            return
        for source in self.sources:
            source.start()
        self._logged_states = {source.name: _get_version_and_error(source) for source in self.sources}
        log.info("files.in.force", **{source.name.replace(" ", "_"): source.version() for source in self.sources})
        for source in self.sources:
            _log_load_error(source)

    async def run(self, reload_requested: asyncio.Event) -> None:
        """Watch the files until cancelled. Setting `reload_requested` forces an immediate reload."""
        self.start()
        while True:
            force = reload_requested.is_set()
            reload_requested.clear()  # before reading, so that a signal during the reload is not lost
            cpu_seconds = await self.poll(force=force)
            with suppress(TimeoutError):
                async with asyncio.timeout(max(INTERVAL, cpu_seconds / MAX_CPU_SHARE)):
                    await reload_requested.wait()

    async def poll(self, *, force: bool = False) -> float:
        """Poll once and reload stable changes, or everything if `force`. Returns the CPU time of the poll."""
        self._logged_states = self._logged_states or {
            source.name: _get_version_and_error(source) for source in self.sources
        }
        signatures, cpu_seconds = await asyncio.to_thread(self._stat_sources)
        is_stable = signatures == self._last_signatures
        self._last_signatures = signatures
        if force or (is_stable and signatures != self._loaded_signatures):
            for source in self.sources:
                if (
                    force
                    or source.has_references
                    or signatures[source.name] != self._loaded_signatures.get(source.name)
                ):
                    await self._reload(source, force=force or source.has_references)
            self._loaded_signatures = signatures
        return cpu_seconds

    def _stat_sources(self) -> tuple[Mapping[str, Hashable], float]:
        started = time.thread_time()
        return {source.name: stat_files(source.files()) for source in self.sources}, time.thread_time() - started

    async def _reload(self, source: FileSource[Any], *, force: bool) -> None:
        source.activate(await asyncio.to_thread(source.read_safely, force=force))
        if self._logged_states[source.name] == _get_version_and_error(source):
            return
        self._logged_states[source.name] = _get_version_and_error(source)
        _log_load_error(source)
        if source.load_error is None:
            log.info("files.taken", about=source.name, version=source.version())


def _log_load_error(source: FileSource[Any]) -> None:
    if source.load_error is not None:
        log.error("files.refused", about=source.name, why=source.error_message.replace("\n", "; "))


def _get_version_and_error(source: FileSource[Any]) -> tuple[str, str]:
    return source.version(), str(source.load_error or "")
