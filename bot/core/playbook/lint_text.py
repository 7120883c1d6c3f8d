"""Finds template text that was probably meant to be an expression."""

import re
from collections.abc import Iterator

from bot.core.cel.expression import VariableTypes
from bot.core.playbook.template import Template

_BARE_FIELD_ACCESS = re.compile(r"(?<![\w.{/-])([a-z_]\w*)\.([a-z_]\w*)(?![\w(/-]|\.\w)")
_BRACED_EXPRESSION = re.compile(r"\{\s*([a-z_]\w*)[^{}\n]{0,200}\}")


def check_template_text(template: Template, names: VariableTypes) -> Iterator[str]:
    for number, part in enumerate(template.parts):
        if not isinstance(part, str):
            continue
        for match in _BARE_FIELD_ACCESS.finditer(part):
            variable, field_name = match.groups()
            type_name = names.type_names.get(variable, "")
            if field_name in names.schema.fields.get(type_name, ()):
                yield f'"{match[0]}" will be printed literally; to insert its value, write {{{match[0]}}}'
        for match in _BRACED_EXPRESSION.finditer(part):
            if match[1] in names.types:
                yield f'"{{{match[0]}}}" will be printed literally; to insert its value, use single braces: {match[0]}'
        if part.endswith("$") and number + 1 < len(template.parts):
            yield 'the "$" will be printed literally; an expression needs only braces'
