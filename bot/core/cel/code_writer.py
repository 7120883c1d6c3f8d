"""Compiles expression trees to Python code.

Playbook text never becomes code: the generated source contains only the fragments below, and every name and literal of
an expression is passed in as an argument (`c1`, `c2`, …).
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache
from textwrap import indent
from typing import Any

from bot.core.cel import operations, parser
from bot.core.cel.functions import FUNCTIONS
from bot.core.cel.labels import allow_missing_labels
from bot.core.cel.operations import BINARY, NETDIAG_FUNCTIONS, UNARY

_SHORT_CIRCUIT_OPERATORS = frozenset({"&&", "||", "exists", "all"})
"""Operators that can have a value even if an operand has none."""
_COMPARISONS = frozenset({"==", "!=", "<", "<=", ">", ">="})
_BOOLEAN_OPERATORS = _COMPARISONS | {"&&", "||", "!x", "in", "startsWith", "endsWith", "contains", "matches"}
_LOOP_FUNCTIONS = {
    "exists": operations.some_item,
    "all": operations.every_item,
    "filter": operations.filter_items,
    "map": operations.map_items,
}
_LOOKUP_FUNCTIONS = {function.name: function for function in FUNCTIONS if function.lookup_path}
_PYTHON_TYPES = {"INT": "int", "DOUBLE": "float", "STRING": "str"}
_FAST_PATHS = {
    "size": ("list", "len({})"),
    "double": ("int", "float({})"),
    "min": ("int", "min({}, {})"),
    "max": ("int", "max({}, {})"),
    "+": ("int", "whole({} + {})"),
    "-": ("int", "whole({} - {})"),
    "*": ("int", "whole({} * {})"),
}
"""Fast paths: the usual operand type of an operation, and the code for that type."""
_GLOBALS = {
    "type": type, "int": int, "float": float, "str": str, "list": list, "len": len, "min": min, "max": max,
    "whole": operations.check_int64, "__builtins__": {},
}  # fmt: skip


@lru_cache(maxsize=4096)
def parse_expression(source: str) -> parser.Node:
    """Raises KeyError for syntax that only the CEL library supports."""
    tree = parser.parse(allow_missing_labels(source))
    if tree is None:
        raise KeyError(source)
    return tree


@lru_cache(maxsize=4096)
def _compile_code(code: str) -> Callable[..., Callable[..., Any]]:
    """Cached, because many expressions differ only in their names and literals."""
    namespace = {**_GLOBALS}
    try:
        exec(code, namespace)  # noqa: S102 - it has no text of a playbook
    except (SyntaxError, MemoryError) as error:  # too deep for Python's own parser
        raise RecursionError(str(error)) from None
    return namespace["make"]  # type: ignore[return-value]


class CodeWriter:
    """Generates the code for one function. Each fragment is a name, a call or a parenthesized expression."""

    def __init__(self, *, slow_path: bool = False) -> None:
        self._slow_path = slow_path
        self._constants: dict[str, tuple[str, Any]] = {}
        """The generated argument name and value for each repr()."""
        self._scope: Mapping[str, str] = {}
        """The generated name of each loop variable in scope."""
        self._variable_count = 0

    def compile(self, lines: str, *results: str) -> Callable[..., Any]:
        """Return a function of `world`, its evaluated values (`known`) and `results`. Raises RecursionError."""
        names = ", ".join(name for name, _ in self._constants.values())
        parameters = ", ".join(("world", "known", *results))
        code = f"def make({names}):\n def run({parameters}):\n{indent(lines, '  ')}\n return run"
        return _compile_code(code)(*(value for _, value in self._constants.values()))

    def write(self, node: parser.Node) -> str:
        match node:
            case parser.Literal(value):
                return self._bind_constant(value)
            case parser.Name(name):
                return self._write_name(name)
            case parser.Select(operand, field, test_only):
                return self._write_select(self.write(operand), self._bind_constant(field), test_only=test_only)
            case parser.Items(items, pairs):
                parts = ", ".join(map(self.write, items))
                if pairs:
                    return f"{self._bind_constant(operations.make_map)}({parts})"
                return f"[{parts}]"
            case parser.Loop():
                return self._write_loop(node)
            case parser.Call(name, args):
                return self._write_call(name, args)

    def _bind_constant(self, value: Any) -> str:
        name, _ = self._constants.setdefault(repr(value), (f"c{len(self._constants)}", value))
        return name

    def _new_variable(self) -> str:
        self._variable_count += 1
        return f"x{self._variable_count}"

    def _write_name(self, name: str) -> str:
        if name in self._scope:
            return self._scope[name]
        constant = self._bind_constant(name)
        return f"(known[{constant}] if {constant} in known else world[{constant}])"

    def _write_condition(self, node: parser.Node) -> str:
        code = self.write(node)
        if isinstance(node, parser.Call) and node.name in _BOOLEAN_OPERATORS:
            return code
        temp_var = self._new_variable()
        return (
            f"(({temp_var} := {code}) is True or ({temp_var} is not False and "
            f"{self._bind_constant(operations.require_bool)}({temp_var})))"
        )

    def _write_select(self, operand: str, field: str, *, test_only: bool = False) -> str:
        if test_only or self._slow_path:
            operation = operations.has_field if test_only else operations.select_field
            return f"{self._bind_constant(operation)}({operand}, {field})"
        return f"{operand}[{field}]"

    def _write_loop(self, loop: parser.Loop) -> str:
        items_code = f"{self._bind_constant(operations.charge_iterations)}({self.write(loop.iterable)}, world)"
        loop_var = self._new_variable()
        outer_scope = self._scope
        self._scope = {**outer_scope, loop.name: loop_var}
        if loop.where is not None:
            items_code = (
                f"{self._bind_constant(operations.filter_items)}({items_code}, "
                f"lambda {loop_var}: {self._write_condition(loop.where)})"
            )
        if loop.kind == "map":
            body = self.write(loop.body)
        else:
            body = self._write_condition(loop.body)
        self._scope = outer_scope
        if self._slow_path and loop.kind in _SHORT_CIRCUIT_OPERATORS:
            return self._write_short_circuit(loop.kind == "exists", f"lambda {loop_var}: {body}", items_code)
        return f"{self._bind_constant(_LOOP_FUNCTIONS[loop.kind])}({items_code}, lambda {loop_var}: {body})"

    def _write_short_circuit(self, deciding_value: bool, predicate: str, cases: str) -> str:
        return (
            f"{self._bind_constant(operations.short_circuit)}({self._bind_constant(deciding_value)}, "
            f"{predicate}, {cases})"
        )

    def _write_call(self, name: str, args: Sequence[parser.Node]) -> str:
        if name in _SHORT_CIRCUIT_OPERATORS:
            return self._join_conditions(name, [self._write_condition(arg) for arg in _flatten(name, args)])
        if name == "?:":
            condition, then, otherwise = args
            return f"({self.write(then)} if {self._write_condition(condition)} else {self.write(otherwise)})"
        if name == "!x":
            return f"(not {self._write_condition(args[0])})"
        if name in _COMPARISONS:
            return self._write_comparison(name, *args)
        return self._write_function(name, args)

    def _join_conditions(self, name: str, parts: Sequence[str]) -> str:
        if not self._slow_path:
            operator = " and " if name == "&&" else " or "
            return f"({operator.join(parts)})"
        if len(parts) == 1:
            return parts[0]
        lambdas_code = "".join(f"lambda: {part}, " for part in parts)
        return self._write_short_circuit(name == "||", self._bind_constant(operations.run_case), f"({lambdas_code})")

    def _write_function(self, name: str, args: Sequence[parser.Node]) -> str:
        if name == "in" and (string_literals := _list_string_literals(args[1])):
            return f"({self.write(args[0])} in {self._bind_constant(string_literals)})"
        if name == "[]" and isinstance(args[1], parser.Literal) and type(args[1].value) is str:
            return self._write_select(self.write(args[0]), self.write(args[1]))
        argument_code = [self.write(arg) for arg in args]
        if name in _LOOKUP_FUNCTIONS and len(argument_code) == 2 and not self._slow_path:  # noqa: PLR2004 - namespace and name
            function = _LOOKUP_FUNCTIONS[name]
            keys = [
                argument_code[key] if isinstance(key, int) else self._bind_constant(key) for key in function.lookup_path
            ]
            _, cel_result_type = function.overloads[0]
            result_type = _PYTHON_TYPES[cel_result_type.name()]
            return f"{result_type}(known[{self._bind_constant(function.reads)}][{']['.join(keys)}])"
        if name in BINARY and len(argument_code) == 2:  # noqa: PLR2004 - left and right
            return self._write_operation(name, self._bind_constant(BINARY[name]), argument_code)
        if name in UNARY and len(argument_code) == 1:
            return self._write_operation(name, self._bind_constant(UNARY[name]), argument_code)
        return self._write_operation(name, self._bind_constant(NETDIAG_FUNCTIONS[name]), argument_code, "world, ")

    def _write_operation(self, name: str, function: str, values: Sequence[str], leading_args: str = "") -> str:
        if name not in _FAST_PATHS:
            return f"{function}({leading_args}{', '.join(values)})"
        operand_type, fast_template = _FAST_PATHS[name]
        names = [self._new_variable() for _ in values]
        # One chained comparison binds and tests the operands: `type(x1 := a) is type(x2 := b) is int`.
        type_tests = [f"type({name} := {value}) is " for name, value in zip(names, values, strict=True)]
        fast_code = fast_template.format(*names)
        general_code = f"{function}({leading_args}{', '.join(names)})"
        return f"({fast_code} if {''.join(type_tests)}{operand_type} else {general_code})"

    def _write_comparison(self, name: str, left: parser.Node, right: parser.Node) -> str:
        if name in {"==", "!="} and isinstance(right, parser.Literal) and right.value is None:
            operator = "is" if name == "==" else "is not"
            return f"({self.write(left)} {operator} {self._bind_constant(None)})"
        likely_type = "str" if name in {"==", "!="} else "int"
        left_var = self._new_variable()
        right_var = self._new_variable()
        fast_condition = (
            f"type({left_var} := {self.write(left)}) is type({right_var} := {self.write(right)}) is {likely_type}"
        )
        if isinstance(right, parser.Literal) and type(right.value) in {int, float, str}:
            right_var = self._bind_constant(right.value)
            fast_condition = f"type({left_var} := {self.write(left)}) is {type(right.value).__name__}"
        return (
            f"({left_var} {name} {right_var} if {fast_condition} else "
            f"{self._bind_constant(BINARY[name])}({left_var}, {right_var}))"
        )


def _flatten(name: str, args: Sequence[parser.Node]) -> Iterator[parser.Node]:
    for arg in args:
        if isinstance(arg, parser.Call) and arg.name == name:
            yield from _flatten(name, arg.args)
        else:
            yield arg


def _list_string_literals(node: parser.Node) -> tuple[str, ...]:
    items = node.items if isinstance(node, parser.Items) and not node.is_map else ()
    string_literals = tuple(
        item.value for item in items if isinstance(item, parser.Literal) and isinstance(item.value, str)
    )
    return string_literals if len(string_literals) == len(items) else ()


def is_selection(node: parser.Node) -> bool:
    """Whether the expression only selects existing data, rather than computing a new value."""
    match node:
        case parser.Name() | parser.Call("unknown" | "not_applicable"):
            return True
        case parser.Select(operand, _, test_only):
            return not test_only and is_selection(operand)
        case parser.Call("[]", (operand, _)):
            return is_selection(operand)
        case parser.Call("?:", (_, then, otherwise)):
            return is_selection(then) and is_selection(otherwise)
    return False


def has_short_circuit(part: object) -> bool:
    """Whether the expression can have a value even if part of it has none."""
    if isinstance(part, parser.Call) and part.name in _SHORT_CIRCUIT_OPERATORS:
        return True
    if isinstance(part, parser.Loop) and part.kind in _SHORT_CIRCUIT_OPERATORS:
        return True
    # Nodes are named tuples, so this visits all their children.
    return isinstance(part, tuple) and any(map(has_short_circuit, part))
