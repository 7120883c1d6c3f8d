"""Checks names across all playbooks: playbook names, `explains`, and the ids of findings and measures."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from bot.core.errors import suggest_name
from bot.core.graph import find_reachable
from bot.core.playbook.expects import check_same_types
from bot.core.playbook.file_format import PlaybookSpec
from bot.core.playbook.lint_errors import PlaybookError, PlaybookPath


def check_links(
    specs: Sequence[PlaybookSpec], external_ids: Collection[str] = (), layers: Sequence[int] = ()
) -> Mapping[int, Sequence[PlaybookError]]:
    """Return duplicate names and IDs, invalid `explains` and conflicting `expects` types, by playbook index.

    `external_ids` lists further findings that `explains` may name. `layers` gives each playbook's layer; collisions
    between layers are left to `shadowing`.
    """
    errors: dict[int, list[PlaybookError]] = {index: [] for index in range(len(specs))}
    finding_ids = {finding.id for spec in specs for finding in spec.findings}
    layers = layers or [0] * len(specs)
    explains_by_layer: dict[int, dict[str, set[str]]] = {layer: {} for layer in layers}
    for spec, layer in zip(specs, layers, strict=True):
        for finding in spec.findings:
            explains_by_layer[layer].setdefault(finding.id, set()).update(finding.explains)
    for index, spec in enumerate(specs):
        if any(other.name == spec.name for other in specs[:index]):
            errors[index].append(PlaybookError(("name",), f'there is already a playbook "{spec.name}": rename one'))
        for number, finding in enumerate(spec.findings):
            for position, symptom in enumerate(finding.explains):
                path = ("findings", number, "explains", position)
                if symptom not in finding_ids and symptom not in external_ids:
                    errors[index].append(
                        PlaybookError(path, f'unknown finding "{symptom}"{suggest_name(symptom, finding_ids)}')
                    )
                elif finding.id in collect_symptoms(symptom, explains_by_layer[layers[index]]):
                    message = f'"{symptom}" also explains "{finding.id}": remove one to break the cycle'
                    errors[index].append(PlaybookError(path, message))
        errors[index].extend(check_same_types(specs, index))
        errors[index].extend(_check_incomplete(spec))
        errors[index].extend(_check_traits(spec, {*finding_ids, *external_ids}))
    for section in ("findings", "measures"):
        for index, error in _find_duplicate_ids(specs, layers, section):
            errors[index].append(error)
    return errors


def _check_incomplete(spec: PlaybookSpec) -> Iterator[PlaybookError]:
    own_ids = {finding.id for finding in spec.findings}
    for number, finding in enumerate(spec.findings):
        for position, check in enumerate(finding.incomplete.checks if finding.incomplete else ()):
            if check not in own_ids:
                message = f'this playbook has no finding "{check}"{suggest_name(check, own_ids)}'
                yield PlaybookError(("findings", number, "incomplete", "checks", position), message)


def _check_traits(spec: PlaybookSpec, finding_ids: Collection[str]) -> Iterator[PlaybookError]:
    for number, finding in enumerate(spec.findings):
        if finding.traits is None:
            continue
        path = ("findings", number, "traits")
        if not spec.on_path and finding.traits.model_fields_set - {"layer", "rank"}:
            message = "only `netdiag path` reads traits other than `layer` and `rank`: add `on_path`, or remove them"
            yield PlaybookError(path, message)
        for position, symptom in enumerate(finding.traits.explains):
            if symptom not in finding_ids:
                message = f'unknown finding "{symptom}"{suggest_name(symptom, finding_ids)}'
                yield PlaybookError((*path, "explains", position), message)


def _find_duplicate_ids(
    specs: Sequence[PlaybookSpec], layers: Sequence[int], section: str
) -> Iterator[tuple[int, PlaybookError]]:
    first_definitions: dict[tuple[int, str], tuple[int, PlaybookPath]] = {}
    for index, spec in enumerate(specs):
        for number, definition in enumerate(getattr(spec, section)):
            path: PlaybookPath = (section, number, "id")
            owner_index, owner_path = first_definitions.setdefault((layers[index], definition.id), (index, path))
            owner_playbook = specs[owner_index].name
            if owner_playbook != spec.name:
                message = (
                    f'playbook "{owner_playbook}" already has a {section.removesuffix("s")} "{definition.id}": '
                    "use another id"
                )
                yield index, PlaybookError(path, message, related=(owner_index, owner_path))


def collect_symptoms(start: str, explains: Mapping[str, set[str]]) -> set[str]:
    """A finding and everything that it explains, directly or indirectly."""
    return find_reachable([start], lambda name: explains.get(name, ()))
