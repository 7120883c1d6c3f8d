"""The declarations file gives the same result however it was typed, or a message with the line and the cause."""

from collections.abc import Callable

import pytest

from bot.core.visit.probe import Unknown
from tests.fakes.runbooks import RunbookHost

pytestmark = pytest.mark.needs("root")

CANONICAL_DECLARATIONS = """\
[check up]
command = /bin/echo "a  b" '#' c#d {x}
[script fix]
description = Grüße from ticket #12
command = /bin/echo {port} '' "it's"
rollback = /bin/true
parameter port = choice 80 443
risk = low
timeout = 120
"""
FORMATTING_VARIANTS: dict[str, Callable[[str], str]] = {
    "CRLF": lambda text: text.replace("\n", "\r\n"),
    "BOM": lambda text: f"\ufeff{text}",
    "BOM before a comment": lambda text: f"\ufeff# runbooks\n{text}",
    "no final newline": str.rstrip,
    "tabs": lambda text: text.replace(" = ", "\t=\t").replace("\n", "\t\n\t").replace("parameter ", "parameter\t"),
    "no spaces": lambda text: text.replace(" = ", "="),
    "no-break spaces": lambda text: text.replace(" = ", "\xa0=\xa0"),
    "comments": lambda text: text.replace("\n", " # it's a note\n\n  # another\n; and another\n"),
    "capitals": lambda text: text.replace("risk = low", "Risk = Low").replace("[script", "[ Script"),
    "quotes": lambda text: text.replace("Grüße from ticket #12", '"Grüße from ticket #12"'),
    "units and commas": lambda text: text.replace("120", "2m").replace("80 443", "80, 443"),
}


def test_formatting_variants_give_the_same_declarations(host: RunbookHost) -> None:
    host.declare(CANONICAL_DECLARATIONS)
    canonical_visit = host.visit("checks", "scripts")
    script = canonical_visit.facts("scripts").declared["fix"]
    assert (script.description, script.command) == ("Grüße from ticket #12", ["/bin/echo", "{port}", "", "it's"])
    assert (script.parameters, script.timeout, script.refused) == ({"port": "choice 80 443"}, 120, "")
    assert canonical_visit.facts("checks").results["up"].output == "a  b # c#d {x}"
    for name, reformat in FORMATTING_VARIANTS.items():
        host.file.write_bytes(reformat(CANONICAL_DECLARATIONS).encode())
        assert host.visit("checks", "scripts").outcomes == canonical_visit.outcomes, name


SCRIPT = "[script a]\ndescription = A\ncommand = /bin/true"
INVALID_DECLARATIONS = {
    "command = /bin/true": "1: expected [check NAME] or [script NAME]",
    "[check]": "1: expected [check NAME]",
    "[check a": "1: expected [check NAME]",
    "[task a]": "1: expected [check NAME]",
    "[check Disk]": '1: "Disk" is not a valid name',
    "[check a]": "1: check a has no command",
    "[script a]\ncommand = /bin/true": "1: script a has no description",
    f"{SCRIPT}\n[script a]": "4: script a is already declared in line 1",
    f"{SCRIPT}\ncommand = /bin/false": "4: command is already set in line 3",
    f"{SCRIPT}\ntimout = 5": '4: unknown key "timout": a script takes command,',
    "[check a]\nrisk = low": '2: unknown key "risk": a check takes',
    "[check a]\ncommand: /bin/true --password=hunter2": "2: expected KEY = VALUE",
    "[check a]\ntimeout = 31": "2: timeout must be from 1s to 30s",
    f"{SCRIPT}\ntimeout = 1.5": "4: timeout must be from 1s to 540s",
    f"{SCRIPT}\ntimeout = 0": "4: timeout must be",
    f"{SCRIPT}\nrisk = none": "4: risk must be low, medium or high",
    f"{SCRIPT}\nrisk =": "4: risk has no value",
    f"{SCRIPT}\nuser = a;b": '4: "a;b" is not a user name',
    "[check a]\ncommand = check_disk": "2: command must begin with the absolute path",
    "[check a]\ncommand =": "2: command must begin with the absolute path",
    "[check a]\ncommand = /bin/{x}": "2: command must begin with the absolute path",
    "[check a]\ncommand = /opt/env=prod/check id": "2: command must not have = in the path",
    '[check a]\ncommand = "/bin/check -w 1"': "2: command has a space in the path",
    "[check a]\ncommand = /bin/sh /home/a/x": "2: command must name the script itself",
    "[check a]\ncommand = /usr/bin/python3.11 x.py": "2: command must name the script itself",
    f"{SCRIPT} hunter2 | cat": "3: command is not run by a shell: quote the |",
    f"{SCRIPT} $ARG1$": "3: command is not run by a shell: quote the $",
    f"{SCRIPT} \\\n -x": "3: command is not run by a shell: quote the \\",
    f"{SCRIPT} 'hunter2": "3: command has an unclosed '",
    f"{SCRIPT} “hunter2”": "3: command has a typographic quote or dash",
    f"{SCRIPT} {{x}}": "3: {x} needs a line `parameter x = TYPE`",
    f"{SCRIPT}\nparameter x = name": "4: no command uses {x}",
    f"{SCRIPT}\nparameter = name": "4: expected parameter NAME = TYPE",
    f"{SCRIPT}\nparameter script = name": "4: the parameter name script is reserved",
    **{
        f"{SCRIPT} {{x}}\nparameter x = {kind}": "4: the type of x must be"
        for kind in ("text", "name a", "number 5..1", "number 1-5", "address 10.0.0/8", "choice", "choice -f")
    },
    f"{SCRIPT}\r\rrisk = low": "3: the lines end with CR only",
    f"{SCRIPT}\x1b": "3: the line contains a control character",
    "".join(f"[check c{number}]\ncommand = /bin/true\n" for number in range(51)): "101: more than 50 checks",
}


def test_a_mistake_is_reported_with_its_line_and_without_the_arguments(host: RunbookHost) -> None:
    for text, message in INVALID_DECLARATIONS.items():
        host.file.write_bytes(text.encode())
        facts = host.read("scripts")
        assert isinstance(facts, Unknown), text
        assert facts.reason.startswith(f"{host.file}:{message}")
        assert "hunter2" not in facts.reason


def test_utf_16_file_is_rejected_with_advice(host: RunbookHost) -> None:
    host.file.write_bytes(CANONICAL_DECLARATIONS.encode("utf-16"))
    assert host.read("checks") == Unknown(f"{host.file}:1: the file is UTF-16: save it as UTF-8")


@pytest.mark.parametrize("text", ["", "# nothing yet\n"])
def test_an_empty_file_declares_nothing(host: RunbookHost, text: str) -> None:
    host.declare(text)
    assert (host.read("checks").results, host.read("scripts").declared) == ({}, {})
