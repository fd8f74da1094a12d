"""Tables for terminals and notebooks."""

from __future__ import annotations

import functools
import re
import shlex
from collections.abc import Callable, Iterable, Sequence
from html import escape
from typing import Any

_CELL_MAX = 60
_SHOWN_MAX = 100
_NUMBERS_MAX = 32  # a longer list of numbers counts as a vector

# C0, DEL and C1, the line and paragraph separators, and the directional formatting characters
_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")
_SHORT = {"\n": "\\n", "\r": "\\r", "\t": "\\t"}


def plain(text: str) -> str:
    """A text on one line that cannot control a terminal. Other users choose names and values."""
    return _CONTROL.sub(lambda found: _SHORT.get(found[0], f"\\u{ord(found[0]):04x}"), text)


def plain_lines(document: str) -> str:
    """The same for each line of a text whose strings the server has quoted or escaped."""
    return "\n".join(map(plain, document.split("\n")))


def command(*words: object) -> str:
    """A command line of ``hedgerow`` within a sentence, which a user can paste into a shell."""
    line = shlex.join(["hedgerow", *map(str, words)])
    return f"`{line}`" if "'" in line else f"'{line}'"


def one_line[T](method: Callable[[T], str]) -> Callable[[T], str]:
    """Applies :func:`plain` to the result of a ``__str__``."""

    @functools.wraps(method)
    def escaped(self: T) -> str:
        return plain(method(self))

    return escaped


class Verbatim(str):
    """A text that a table shows whole, and that has no quotes inside a list or dict."""

    __slots__ = ()

    def __repr__(self) -> str:
        return str(self)


def _abridged(value: Any) -> Any:
    """The value with ``vector(384)`` in place of each vector, and entities as text."""
    if hasattr(value, "_cell"):
        return Verbatim(value._cell())
    if isinstance(value, dict):
        if len(value) == 1 and isinstance(value.get("$vector"), list):
            return Verbatim(f"vector({len(value['$vector'])})")
        return {name: _abridged(each) for name, each in value.items()}
    if not isinstance(value, list):
        return value
    if len(value) > _NUMBERS_MAX and all(type(each) in (int, float) for each in value):
        return Verbatim(f"vector({len(value)})")
    return [_abridged(each) for each in value[:_CELL_MAX]]


def value_text(value: Any) -> str:
    """A value in a table, cut to 60 characters unless it has its own limit."""
    shown = "" if value is None else _abridged(value)
    text = plain(str(shown).replace("\n", "⏎"))
    return text if isinstance(shown, Verbatim) else cut(text, _CELL_MAX)


def cut(text: str, length: int) -> str:
    """At most so many characters, of which the last can be an ellipsis."""
    return text if len(text) <= length else text[: length - 1] + "…"


def count_text(number: int, noun: str) -> str:
    """A number with its noun: ``1 row``, ``3,376 rows``."""
    return f"{number:,} {noun}" + ("" if number == 1 else "s")


def html_table(columns: Sequence[str], rows: Sequence[Sequence[Any]], *feet: str) -> str:
    """An HTML table with lines below it."""

    def cell(tag: str, value: Any) -> str:
        text = value_text(value)
        is_number = isinstance(value, (int, float)) and not isinstance(value, bool)
        style = "text-align: right" if is_number else "text-align: left"
        style += "; white-space: nowrap" if len(text) <= _CELL_MAX else ""
        return f'<{tag} style="{style}">{escape(text)}</{tag}>'

    def cells(tag: str, values: Sequence[Any]) -> str:
        return "".join(cell(tag, value) for value in values)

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


class Listing[T](list[T]):
    """A list that shows its first 100 items as a table, each as one or more rows."""

    def __init__(
        self, items: Iterable[T], columns: Sequence[str], rows: Callable[[T], list[Sequence[Any]]]
    ) -> None:
        super().__init__(items)
        self._columns, self._rows = columns, rows

    def _table(self) -> tuple[Sequence[str], list[Sequence[Any]], str]:
        rows = [row for each in self[:_SHOWN_MAX] for row in self._rows(each)]
        shown = f"first {_SHOWN_MAX} of " if len(self) > _SHOWN_MAX else ""
        return self._columns, rows, shown + count_text(len(self), self._columns[0])

    def __repr__(self) -> str:
        return text_table(*self._table())

    def _repr_html_(self) -> str:
        return html_table(*self._table())
