"""No string of another user controls the terminal through ``print`` or a traceback."""

from __future__ import annotations

import dataclasses
import importlib
import pkgutil
import re
import types
from typing import Any, Union, get_args, get_origin, get_type_hints

import pytest

import hedgerow
from hedgerow import errors, models

HOSTILE = "x\x1b[2J\x07\r\x7f\x9b\u2028\u202e\nFORGED"
FAULT = re.compile("[\x00-\x09\x0b-\x1f\x7f-\x9f\u2028-\u202e]|^ *FORGED", re.MULTILINE)
MODULES = [
    importlib.import_module(f"hedgerow.{each.name}")
    for each in pkgutil.iter_modules(hedgerow.__path__)
    if not each.name.startswith("_")
]
# a generated __repr__ uses repr(), which escapes
PRINTED = [
    each
    for module in MODULES
    for each in vars(module).values()
    if isinstance(each, type)
    and dataclasses.is_dataclass(each)
    and each.__module__ == module.__name__
    and ("__str__" in vars(each) or not each.__dataclass_params__.repr)  # type: ignore[attr-defined]
]


def hostile(hint: Any, depth: int = 0) -> Any:
    """A value of a type whose strings are all hostile."""
    origin, arguments = get_origin(hint), get_args(hint)
    if origin in (Union, types.UnionType):
        return hostile(arguments[0], depth)
    if origin in (tuple, list):
        return (hostile(arguments[0], depth + 1),) * 2 if depth < 3 else ()
    if origin is dict:
        return {HOSTILE: hostile(arguments[1], depth + 1)}
    if isinstance(hint, type) and dataclasses.is_dataclass(hint):
        hints = get_type_hints(hint)
        values = {each.name: hostile(hints[each.name], depth) for each in dataclasses.fields(hint)}
        if "text" in values:  # a document of the node, whose strings have no line breaks
            values["text"] = HOSTILE.replace("\n", "")
        return hint(**values)
    return 1 if hint in (int, float, bool) else HOSTILE


@pytest.mark.parametrize("model", PRINTED, ids=lambda each: each.__name__)
def test_models_print_no_control_characters(model: type) -> None:
    value = hostile(model)
    assert not FAULT.search(f"{value}\n{value!r}")


def test_errors_print_no_control_characters() -> None:
    for kind in (errors.HedgerowError, errors.InvalidDataError, errors.MergeConflictError):
        error = kind(HOSTILE, code="x", fix=HOSTILE, violations=(hostile(models.Violation),) * 2)
        if isinstance(error, errors.MergeConflictError):
            error.conflicts = (hostile(models.Conflict),)
        assert not FAULT.search(f"{error}\n{error!r}")
        assert error.message == HOSTILE


def test_result_prints_no_control_characters_and_keeps_its_values(shop: hedgerow.Graph) -> None:
    result = shop.query(f"RETURN $v AS `{HOSTILE}`, [$v] AS list", {"v": HOSTILE})
    assert not FAULT.search(repr(result))
    assert result.rows[0][0] == HOSTILE
