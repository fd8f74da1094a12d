"""Tables for terminals and notebooks."""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Sequence
from html import escape
from typing import Any, TypeVar

_CELL_MAX = 60
_NUMBERS_MAX = 32  # a longer list of numbers counts as a vector
_STYLE = "text-align: left; white-space: nowrap"

# C0, DEL and C1, the line and paragraph separators, and the directional formatting characters
_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")
_SHORT = {"\n": "\\n", "\r": "\\r", "\t": "\\t"}
_T = TypeVar("_T")


def plain(text: str) -> str:
    """A text on one line that cannot control a terminal. Other users choose names and values."""
    return _CONTROL.sub(lambda found: _SHORT.get(found[0], f"\\u{ord(found[0]):04x}"), text)


def plain_lines(document: str) -> str:
    """The same for each line of a text whose strings the node has quoted or escaped."""
    return "\n".join(map(plain, document.split("\n")))


def one_line(method: Callable[[_T], str]) -> Callable[[_T], str]:
    """Applies :func:`plain` to the result of a ``__str__``."""

    @functools.wraps(method)
    def escaped(self: _T) -> str:
        return plain(method(self))

    return escaped


class _Verbatim(str):
    """A text that has no quotes inside a list or dict."""

    __slots__ = ()

    def __repr__(self) -> str:
        return str(self)


def _abridged(value: Any) -> Any:
    """The value with ``vector(384)`` in place of each vector."""
    if isinstance(value, dict):
        if len(value) == 1 and isinstance(value.get("$vector"), list):
            return _Verbatim(f"vector({len(value['$vector'])})")
        return {name: _abridged(each) for name, each in value.items()}
    if not isinstance(value, list):
        return value
    if len(value) > _NUMBERS_MAX and all(type(each) in (int, float) for each in value):
        return _Verbatim(f"vector({len(value)})")
    return [_abridged(each) for each in value[:_CELL_MAX]]


def value_text(value: Any) -> str:
    """A value in a table, at most 60 characters long."""
    text = "" if value is None else str(_abridged(value))
    text = plain(text.replace("\n", "⏎"))
    return text if len(text) <= _CELL_MAX else text[: _CELL_MAX - 1] + "…"


def count_text(number: int, noun: str) -> str:
    """A number with its noun: ``1 row``, ``3,376 rows``."""
    return f"{number:,} {noun}" + ("" if number == 1 else "s")


def html_table(columns: Sequence[str], rows: Sequence[Sequence[Any]], *feet: str) -> str:
    """An HTML table with lines below it."""

    def cells(tag: str, values: Sequence[Any]) -> str:
        return "".join(
            f'<{tag} style="text-align: right">{escape(value_text(value))}</{tag}>'
            if isinstance(value, (int, float)) and not isinstance(value, bool)
            else f'<{tag} style="{_STYLE}">{escape(value_text(value))}</{tag}>'
            for value in values
        )

    body = "".join(f"<tr>{cells('td', row)}</tr>" for row in rows)
    table = f"<table><thead><tr>{cells('th', columns)}</tr></thead><tbody>{body}</tbody></table>"
    foot = "<br>".join(escape(plain(each)) for each in feet)
    return f"<div>{table if columns else ''}<small>{foot}</small></div>"


def text_table(columns: Sequence[str], rows: Sequence[Sequence[Any]], *feet: str) -> str:
    """A table for a terminal, with lines below it."""
    foot = "\n".join(map(plain, feet))
    if not columns:
        return foot
    columns = [plain(each) for each in columns]
    texts = [[value_text(value) for value in row] for row in rows]
    widths = [max(map(len, column)) for column in zip(columns, *texts, strict=True)]
    right = [
        all(value is None or isinstance(value, (int, float)) for value in column)
        for column in (zip(*rows, strict=True) if rows else [()] * len(columns))
    ]
    lines = [
        "  ".join(
            text.rjust(width) if number else text.ljust(width)
            for text, width, number in zip(line, widths, right, strict=True)
        ).rstrip()
        for line in (list(columns), *texts)
    ]
    return "\n".join([*lines, foot])
