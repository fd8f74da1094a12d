"""Columns as they travel between client and node. They need neither NumPy nor Arrow."""

from __future__ import annotations

import math
import re
import sys
from array import array
from binascii import a2b_base64, b2a_base64
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from itertools import chain, compress
from typing import Any
from zoneinfo import ZoneInfo

from .values import decode, encode

_EPOCH = datetime(1970, 1, 1)
_OFFSET = re.compile(r"(?:UTC|GMT|UT)?([+-]\d\d:\d\d(?::\d\d)?)")
PLAIN = frozenset({type(None), bool, int, str})

#: The types of packed lists, by the type code of an ``array``.
_LIST_TYPES = {"f": "float32", "d": "float64", "q": "int64"}
_NUMPY_CODES = {"<f4": "f", "<f8": "d", "<i8": "q"}


class Packed:
    """Numbers or times of one type.

    Attributes:
        type: ``integer``, ``float``, or since 1970 ``date``, ``micros`` or ``nanos``.
        data: Eight little-endian bytes for each row.
        nulls: A byte for each row, which is 1 for a null. Empty if there is none.
        zone: Of times that are not local: ``Z``, an offset or a name.
    """

    __slots__ = ("data", "nulls", "type", "zone")

    def __init__(self, type: str, data: bytes, nulls: bytes = b"", zone: str | None = None) -> None:
        self.type = type
        self.data = data
        self.nulls = nulls if 1 in nulls else b""
        self.zone = zone

    @classmethod
    def of(cls, type: str, numbers: Sequence[float], nulls: bytes, zone: str | None) -> Packed:
        packed = array("d" if type == "float" else "q", numbers)
        if sys.byteorder == "big":
            packed.byteswap()
        return cls(type, packed.tobytes(), nulls, zone)

    def __len__(self) -> int:
        return len(self.data) // 8

    def __getitem__(self, rows: slice) -> Packed:
        first, end, _ = rows.indices(len(self))
        return Packed(self.type, self.data[8 * first : 8 * end], self.nulls[rows], self.zone)

    def numbers(self) -> list[Any]:
        """The integers or floats, and ``None``."""
        packed = array("d" if self.type == "float" else "q", self.data)
        if sys.byteorder == "big":
            packed.byteswap()
        numbers: list[Any] = packed.tolist()
        for row in compress(range(len(numbers)), self.nulls):
            numbers[row] = None
        return numbers

    def offset(self) -> str | None:
        """The zone, such as ``+02:00``, if it is a fixed offset from UTC."""
        found = _OFFSET.fullmatch(self.zone or "")
        return found[1] if found else None

    def tzinfo(self) -> tzinfo | None:
        if self.zone in (None, "Z"):
            return UTC if self.zone else None
        offset = self.offset()
        return time.fromisoformat(f"00:00{offset}").tzinfo if offset else ZoneInfo(str(self.zone))


type Column = Packed | list[Any]
type Table = dict[str, Column]


def length(table: Mapping[str, Column]) -> int:
    return len(next(iter(table.values()), ()))


def values(column: Column) -> list[Any]:
    """The values of Python, whose times are cut to microseconds."""
    if isinstance(column, list):
        return column
    numbers = column.numbers()
    if column.type in ("integer", "float"):
        return numbers
    if column.type == "date":
        first = _EPOCH.toordinal()
        return [None if each is None else date.fromordinal(first + each) for each in numbers]
    unit, zone = 1000 if column.type == "nanos" else 1, column.tzinfo()
    epoch = _EPOCH.replace(tzinfo=UTC) if zone else _EPOCH
    times = [None if each is None else epoch + timedelta(0, 0, each // unit) for each in numbers]
    return [each and each.astimezone(zone) for each in times] if zone else times


def joined(parts: Sequence[Column]) -> Column:
    """Consecutive parts of a column. It is packed if they are, also around a part of nulls."""
    if len(parts) == 1:
        return parts[0]
    packed = [part for part in parts if isinstance(part, Packed)]
    types = {part.type for part in packed}
    if (
        (len(types) == 1 or types == {"micros", "nanos"})
        and len({part.zone for part in packed}) == 1
        and all(isinstance(part, Packed) or part.count(None) == len(part) for part in parts)
    ):
        type = max(types)
        try:
            same = [_as(type, part) for part in parts]
        except OverflowError:  # nanoseconds reach only from 1678 to 2261
            pass
        else:
            nulls = b"".join(part.nulls or bytes(len(part)) for part in same)
            return Packed(type, b"".join(part.data for part in same), nulls, packed[0].zone)
    return list(chain.from_iterable(map(values, parts)))


def _as(type: str, part: Column) -> Packed:
    if isinstance(part, list):
        return Packed(type, bytes(8 * len(part)), b"\1" * len(part))
    if part.type == type:
        return part
    return Packed.of(type, [1000 * (each or 0) for each in part.numbers()], part.nulls, part.zone)


def decoded(json: Any) -> Column:
    """A column of a result."""
    if type(json) is list:
        kinds = set(map(type, json))
        return [decode(each) for each in json] if dict in kinds or list in kinds else json
    nulls = a2b_base64(json.get("nulls", ""))
    return Packed(json["type"], a2b_base64(json["data"]), nulls, json.get("zone"))


def column_json(column: Column) -> Any:
    """A column for a request. The values of a list are left as they are."""
    if isinstance(column, list):
        return column
    json = {"type": column.type, "data": b2a_base64(column.data, newline=False).decode()}
    if column.nulls:
        json["nulls"] = b2a_base64(column.nulls, newline=False).decode()
    if column.zone:
        json["zone"] = column.zone
    return json


def lists_json(column: Column) -> dict[str, str] | None:
    """Lists of finite numbers of one type, packed for a load. ``None`` for any other column."""
    # One row can be shorter as JSON, and the server limits the length of a line.
    if isinstance(column, Packed) or len(column) < 2 or sys.byteorder == "big":
        return None
    lengths, lists = array("i"), []
    for cell in column:
        if cell is None:
            lengths.append(-1)
        elif (numbers := _numbers(cell)) is None:
            return None
        else:
            lengths.append(len(numbers))
            lists.append(numbers)
    codes = {each.typecode for each in lists if each}
    if len(codes) != 1 or not math.isfinite(sum(map(sum, lists))):
        return None
    return {
        "type": _LIST_TYPES[codes.pop()],
        "lengths": b2a_base64(lengths, newline=False).decode(),
        "data": b2a_base64(b"".join(lists), newline=False).decode(),
    }


def _numbers(cell: Any) -> array[Any] | None:
    """A list or an array, if it has only floats or only integers of 64 bits."""
    if isinstance(cell, array):
        return cell if cell.typecode in _LIST_TYPES else None
    if type(cell).__name__ == "ndarray" and cell.ndim == 1 and cell.dtype.kind in "iuf":
        if code := _NUMPY_CODES.get(cell.dtype.str):
            return array(code, cell.tobytes())
        cell = cell.tolist()
    if not isinstance(cell, (list, tuple)) or (kinds := set(map(type, cell))) - {int, float}:
        return None
    try:
        return None if len(kinds) > 1 else array("q" if int in kinds else "d", cell)
    except OverflowError:
        return None


def rows_json(table: Mapping[str, Column]) -> Any:
    """A table as a parameter, which a query sees as a list of maps."""
    if not length(table):
        return []
    columns = {
        name: column_json(column)
        if isinstance(column, Packed) or PLAIN.issuperset(map(type, column))
        else encode(column)
        for name, column in table.items()
    }
    return {"$rows": {"rows": length(table), "columns": columns}}
