"""Compiles a finding's messages, units, manual steps and commands."""

from types import MappingProxyType

from bot.core.cel.expression import VariableTypes
from bot.core.errors import suggest_name
from bot.core.playbook.file_format import FindingSpec
from bot.core.playbook.lint_errors import PlaybookChecker, PlaybookPath
from bot.core.playbook.playbook import FindingMessages, InspectRule, ManualStepRule
from bot.core.playbook.template import Template
from bot.core.report.report import EvidenceUnit

MAX_IMPACT_LENGTH = 60
"""The length of heading that fits on a phone screen."""


def compile_messages(
    checker: PlaybookChecker, path: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> FindingMessages:
    impact = compile_impact(checker, (*path, "harm"), finding.harm, names)
    for key, unit in finding.units.items():
        if unit.over and unit.over not in finding.evidence:
            hint = suggest_name(unit.over, finding.evidence)
            checker.add_error((*path, "units", key, "over"), f'"{unit.over}" is not an evidence key{hint}')
        if key not in finding.evidence:
            checker.add_error(
                (*path, "units", key), f'"{key}" is not an evidence key{suggest_name(key, finding.evidence)}'
            )
    steps = []
    for number, step in enumerate(finding.by_hand):
        step_path = (*path, "by_hand", number)
        steps.append(
            ManualStepRule(
                message=checker.template((*step_path, "say"), step.say, names),
                on=checker.template((*step_path, "on"), step.on, names),
                run=checker.template((*step_path, "run"), step.run, names),
            )
        )
    return FindingMessages(
        impact=impact,
        resolved_text=checker.template((*path, "relief"), finding.relief, names),
        short_cause=checker.template((*path, "short"), finding.short, names),
        units=MappingProxyType({key: EvidenceUnit(**unit.model_dump()) for key, unit in finding.units.items()}),
        manual=tuple(steps),
    )


def compile_inspect(
    checker: PlaybookChecker, path: PlaybookPath, finding: FindingSpec, names: VariableTypes
) -> tuple[InspectRule, ...]:
    compiled_commands = []
    for number, command in enumerate(finding.inspect):
        rule_path = (*path, "inspect", number)
        command_template = checker.template((*rule_path, "run"), command.run, names)
        if command.netns:
            netns_expression = checker.expression((*rule_path, "netns"), command.netns, names, "STRING")
        else:
            netns_expression = None
        compiled_commands.append(
            InspectRule(
                command_template, netns_expression, checker.condition((*rule_path, "when"), command.when, names)
            )
        )
    return tuple(compiled_commands)


def compile_impact(checker: PlaybookChecker, path: PlaybookPath, source: str, names: VariableTypes) -> Template:
    impact = checker.template(path, source, names)
    literal_length = sum(len(part) for part in impact.parts if isinstance(part, str))
    if literal_length > MAX_IMPACT_LENGTH:
        checker.add_error(
            path, f"{literal_length} characters is too long (at most {MAX_IMPACT_LENGTH}): state only the impact"
        )
    return impact
