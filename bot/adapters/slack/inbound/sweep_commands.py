"""Carries out the commands for sweeps, silences and the kill switch. The desks check permissions."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from bot.adapters.slack.command import Command, CommandWord
from bot.adapters.slack.inbound.dispatch import CommandRequest, answer_directly, origin_of
from bot.adapters.slack.syntax import parse_pause
from bot.adapters.slack.views import expected as expected_view
from bot.adapters.slack.views import halt
from bot.adapters.slack.views import sweeps as sweep_view
from bot.adapters.slack.views.answers import short_answer
from bot.adapters.slack.views.blocks import Message
from bot.core.change.approval import Declined
from bot.core.errors import RequestError
from bot.core.faults import silence
from bot.core.faults.silence import Silence
from bot.core.hosts.host import Inventory
from bot.core.hosts.selector import select_hosts, selector_includes
from bot.core.people import Actor, Standing
from bot.core.text import sanitize_text
from bot.engine.ports.chat import PeopleDirectory
from bot.engine.ports.clock import Clock
from bot.engine.ports.desks import Desk, SilenceDesk, SweepDesk, SweepList

REASON_LIMIT = 300


@dataclass
class SlackSweepCommands:
    """A command whose desk is None gets an error."""

    directory: PeopleDirectory
    clock: Clock
    sweeps: SweepDesk | None = None
    silences: SilenceDesk | None = None
    changes: Desk | None = None
    name: str = "/netdiag"
    halted: Callable[[str], Awaitable[None]] | None = None
    read_inventory: Callable[[], Inventory] = lambda: Inventory(hosts={})

    async def carry(self, command: Command, actor: Actor, channel: str = "") -> Message:
        return await answer_directly(command, origin_of(actor, channel), orders=self)

    async def board(self) -> SweepList:
        """All sweeps. Raises JournalDown."""
        return await self.sweeps.list() if self.sweeps is not None else SweepList()

    async def silent(self) -> tuple[Silence, ...]:
        """All active silences that have an end. Raises JournalDown."""
        return tuple(one for one in await self.silences.list() if not one.is_expected) if self.silences else ()

    async def list_sweeps(self) -> Message:
        return sweep_view.format_sweep_table(await self.board(), self.clock.now(), self.name)

    async def list_silences(self) -> Message:
        return sweep_view.format_silences(await self.silent(), self.name)

    async def list_expected(self, target: str) -> Message:
        known = [one for one in await self.silences.list() if one.is_expected] if self.silences else []
        if target:
            hosts = select_hosts(self.read_inventory(), target)
            known = [one for one in known if any(selector_includes(one.hosts, host) for host in hosts)]
        return expected_view.format_expected(known, self.name, target)

    async def _find_standing(self, request: CommandRequest) -> Standing:
        return await self.directory.standing(request.where.actor.key)

    async def control_sweep(self, request: CommandRequest) -> Message:
        command = request.command
        standing = await self._find_standing(request)
        if self.sweeps is None:
            raise RequestError(sweep_view.NO_SWEEPS)
        verb, _, rest = command.rest.partition(" ")
        if verb == "now":
            run = await self.sweeps.now(command.target, standing)
            known = {one.sweep.name: one.sweep.channel for one in (await self.sweeps.list()).sweeps}
            return sweep_view.confirm_sweep_start(run, known.get(run.sweep, ""))
        if verb == "resume":
            return sweep_view.confirm_resume(await self.sweeps.resume(command.target, standing))
        seconds, why = parse_pause(rest)
        paused = await self.sweeps.pause(command.target, standing, seconds=seconds, why=why)
        return sweep_view.confirm_pause(paused, self.name)

    async def set_kill_switch(self, request: CommandRequest) -> Message:
        """Stop or resume all changes.

        Resuming first lists the changes that would start. The buttons of that list set either `target`, a change to
        cancel, or `rest`, which identifies the list that was shown.
        """
        if self.changes is None:
            raise RequestError("This bot does not apply changes.")
        command = request.command
        channel = request.where.channel
        standing = await self._find_standing(request)
        if command.word is CommandWord.HALT:
            done = await self.changes.halt(standing, sanitize_text(command.rest, REASON_LIMIT))
        else:
            if command.target:
                decision = await self.changes.deny(command.target, standing, "cancelled before changes resumed")
                if isinstance(decision, Declined):
                    return short_answer("Not cancelled.", decision.reason)
            stop = await self.changes.standstill()
            asks = command.target or (stop.ready and command.rest != stop.mark)
            if asks and stop.switch and not standing.fault:
                return halt.resume_message(stop)
            done = await self.changes.resume(standing)
        if not done.moved:
            return short_answer("Not done.", done.say)
        if self.halted is not None:
            await self.halted(channel if done.halt is None or command.word is CommandWord.HALT else "")
        if done.halt is None:
            return short_answer("Changes have resumed.", done.say)
        if command.word is CommandWord.RESUME:
            return halt.agreed_message(await self.changes.standstill())
        return short_answer("No more changes will start.", f"To allow them again: {self.name} resume")

    def _require_silences(self) -> SilenceDesk:
        if self.silences is None:
            raise RequestError("Silences are not available: this bot keeps no history of the hosts.")
        return self.silences

    async def add_silence(self, request: CommandRequest) -> Message:
        wanted = silence.parse_silence(request.command.rest)
        added = await self._require_silences().add(wanted, await self._find_standing(request))
        return sweep_view.confirm_silence(added, self.name)

    async def add_expected(self, request: CommandRequest) -> Message:
        wanted = silence.parse_expected(request.command.rest)
        added = await self._require_silences().add(wanted, await self._find_standing(request))
        return expected_view.confirm_expected(added)

    async def end_silence(self, request: CommandRequest) -> Message:
        ended = await self._require_silences().end(request.command.target, await self._find_standing(request))
        return expected_view.confirm_removal(ended) if ended.is_expected else sweep_view.confirm_silence_end(ended)
