"""Shows edits to netdiag's configuration files as a patch, and writes them after confirmation."""

from collections.abc import Sequence

import typer
from rich.text import Text

from bot.adapters.files.write_files import FileChange, explain_unwritable, find_checkout, write_atomically
from bot.cli import terminal
from bot.cli.options import EXIT_NOT_DONE

_STYLES = {"+": "green", "-": "red", "@": "cyan"}


def show_changes(changes: Sequence[FileChange]) -> None:
    """Print the changes as a patch: exact when piped, and coloured on a terminal."""
    patch = "".join(change.format_diff() for change in changes)
    if not terminal.is_interactive():
        terminal.print_file(patch)
        return
    for line in patch.splitlines():
        terminal.stdout().print(Text(line, style=_STYLES.get(line[:1], "")), soft_wrap=True)


def write_changes(changes: Sequence[FileChange], *, yes: bool) -> None:
    write_errors = [f"{change.path}: {reason}" for change in changes if (reason := explain_unwritable(change))]
    if write_errors:
        advice = "nothing was changed: apply the patch above to the source of these files, for example with `patch -p1`"
        terminal.print_error("\n".join([*write_errors, advice]))
        raise typer.Exit(EXIT_NOT_DONE)
    if not yes and not terminal.is_interactive():
        terminal.print_error("nothing was changed: cannot prompt without a terminal; add --yes to write these changes")
        raise typer.Exit(EXIT_NOT_DONE)
    if not yes and not terminal.confirm("Write these changes?"):
        raise typer.Exit(EXIT_NOT_DONE)
    write_atomically(changes)
    for checkout in dict.fromkeys(map(find_checkout, [change.path for change in changes])):
        if checkout is not None:
            terminal.print_note(
                f"{checkout} is a Git checkout: commit these changes, or the next update may revert them"
            )
