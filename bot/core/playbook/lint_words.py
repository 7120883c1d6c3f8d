"""Compiles a finding's messages, units, manual steps and commands."""

from types import MappingProxyType

from bot.core.cel.expression import VariableTypes
from bot.core.errors import suggest_name
from bot.core.playbook.file_format import FindingSpec
from bot.core.playbook.lint_faults import PlaybookChecker, PlaybookPath
from bot.core.playbook.playbook import FindingWords, InspectRule, ManualStepRule
from bot.core.playbook.template import Template
from bot.core.report.report import EvidenceUnit

MAX_HARM = 60
"""The length of heading that fits on a phone screen."""
_STEP = ("say", "on", "run")


def compile_words(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> FindingWords:
    harm = compile_harm(checker, (*at, "harm"), finding.harm, names)
    for key, unit in finding.units.items():
        if unit.over and unit.over not in finding.evidence:
            hint = suggest_name(unit.over, finding.evidence)
            checker.tell((*at, "units", key, "over"), f'"{unit.over}" is not an evidence key{hint}')
        if key not in finding.evidence:
            checker.tell((*at, "units", key), f'"{key}" is not an evidence key{suggest_name(key, finding.evidence)}')
    steps = [
        ManualStepRule(*(checker.template((*at, "by_hand", number, key), getattr(step, key), names) for key in _STEP))
        for number, step in enumerate(finding.by_hand)
    ]
    return FindingWords(
        harm=harm,
        relief=checker.template((*at, "relief"), finding.relief, names),
        short=checker.template((*at, "short"), finding.short, names),
        units=MappingProxyType({key: EvidenceUnit(**unit.model_dump()) for key, unit in finding.units.items()}),
        by_hand=tuple(steps),
    )


def compile_inspect(
    checker: PlaybookChecker, at: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> tuple[InspectRule, ...]:
    rules = []
    for number, command in enumerate(finding.inspect):
        place = (*at, "inspect", number)
        run = checker.template((*place, "run"), command.run, names)
        netns = checker.expression((*place, "netns"), command.netns, names, "STRING") if command.netns else None
        rules.append(InspectRule(run, netns, checker.condition((*place, "when"), command.when, names)))
    return tuple(rules)


def compile_harm(checker: PlaybookChecker, at: PlaybookPath, source: str, names: VariableTypes) -> Template:
    harm = checker.template(at, source, names)
    length = sum(len(part) for part in harm.parts if isinstance(part, str))
    if length > MAX_HARM:
        checker.tell(at, f"{length} characters is too long (at most {MAX_HARM}): state only the impact")
    return harm
