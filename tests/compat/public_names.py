"""Lists the public names of a checkout with their parameters: what later releases keep importable.

    python -m tests.compat.public_names CHECKOUT > tests/compat/released-VERSION.txt

A module, and below it its names with their parameters. `Class.member` stands for methods and fields; `=` marks
a parameter with a default, `*` one that is given by name only. The source is read, not imported: an old release need
not be installed.
"""

import ast
import re
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path


def parameters(function: ast.FunctionDef | ast.AsyncFunctionDef) -> str:
    given = function.args
    by_place = [*given.posonlyargs, *given.args]
    without = len(by_place) - len(given.defaults)
    words = [place.arg + "=" * (index >= without) for index, place in enumerate(by_place)]
    by_name = zip(given.kwonlyargs, given.kw_defaults, strict=True)
    return ", ".join([*words, *(f"*{place.arg}" + "=" * (default is not None) for place, default in by_name)])


def public_names(body: Sequence[ast.stmt], inside: str = "") -> Iterator[str]:
    for node in body:
        if isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            parts = (part for target in targets for part in ast.walk(target))
            yield from (inside + part.id for part in parts if isinstance(part, ast.Name) and part.id[0] != "_")
        elif getattr(node, "name", "_").startswith("_"):
            continue
        elif isinstance(node, ast.ClassDef):
            yield inside + node.name
            yield from public_names(node.body, f"{inside}{node.name}.")
        elif isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            yield f"{inside}{node.name}({parameters(node)})"


def reexported(module: ast.Module) -> Iterator[str]:
    """The imported names that `__all__` lists. A computed `__all__` cannot be read from the source, and is skipped."""
    imports = (node for node in ast.walk(module) if isinstance(node, ast.ImportFrom))
    imported = {alias.asname or alias.name for node in imports for alias in node.names}
    for node in module.body:
        match node:
            case ast.Assign([ast.Name("__all__")], ast.List() | ast.Tuple() as names):
                yield from (name for name in ast.literal_eval(names) if name in imported)


def list_api(checkout: Path) -> Iterator[str]:
    """What `bot.api` exports, with the members and parameters from the modules that define it."""
    api = ast.parse((checkout / "bot" / "api.py").read_text("utf-8"))
    exported = set(reexported(api))
    for node in ast.walk(api):
        if isinstance(node, ast.ImportFrom) and (names := exported & {alias.name for alias in node.names}):
            path = checkout.joinpath(*str(node.module).split("."))
            source = (path / "__init__.py" if path.is_dir() else path.with_suffix(".py")).read_text("utf-8")
            yield from (name for name in public_names(ast.parse(source).body) if re.split(r"[.(]", name)[0] in names)


def list_names(checkout: Path) -> Iterator[str]:
    """The lines of the list. A release that has `bot.api` promises only that module."""
    if (checkout / "bot" / "api.py").exists():
        yield "bot.api"
        yield from (f"  {name}" for name in list_api(checkout))
        return
    for file in sorted((checkout / "bot").rglob("*.py")):
        module = ast.parse(file.read_text("utf-8"))
        yield ".".join(file.relative_to(checkout).with_suffix("").parts).removesuffix(".__init__")
        yield from (f"  {name}" for name in [*public_names(module.body), *reexported(module)])


if __name__ == "__main__":
    print(*list_names(Path(sys.argv[1])), sep="\n")
