"""Converts frames of pandas, Polars and Arrow to columns, and writes them for loads."""

from __future__ import annotations

import json
import math
from array import array
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from itertools import accumulate, groupby
from typing import IO, Any
from uuid import UUID

from ._columns import (
    PLAIN,
    Column,
    Packed,
    Table,
    column_json,
    joined,
    length,
    lists_json,
    rows_json,
    values,
)
from ._frames import Frame, library
from .errors import InvalidRequestError
from .values import Duration, Node, encode, encode_bytes, is_missing, plain

#: pandas has no type for dates. These are the units in which local midnights can count as dates.
ALL_UNITS = ("s", "ms", "us", "ns")
_BATCH_ROWS = 4096
_BATCH_BYTES = 1 << 20


def tables(
    data: Any, dates: Collection[str] = (), packs: bool = True, times: Collection[str] = ()
) -> Iterable[Table] | None:
    """The consecutive parts of a frame. ``None`` if the data is no frame.

    The columns in ``times`` never count as dates.
    """
    module = type(data).__module__.partition(".")[0]
    if module == "pandas" and hasattr(data, "itertuples"):
        return [_of_pandas(data, dates, packs, times)]
    if module == "polars" and (hasattr(data, "collect") or hasattr(data, "iter_rows")):
        columns = data.lazy().collect().get_columns()
        return [{each.name: _polars(each) if packs else each.to_list() for each in columns}]
    if hasattr(data, "__arrow_c_stream__") and not hasattr(data, "to_dicts"):
        batches = library("pyarrow").RecordBatchReader.from_stream(data)
        names = _distinct(batches.schema.names)
        return (
            {
                name: _arrow(each) if packs else each.to_pylist()
                for name, each in zip(names, batch.columns, strict=True)
            }
            for batch in batches
        )
    return None


def whole(parts: Iterable[Table]) -> Table:
    found = list(parts)
    return {name: joined([part[name] for part in found]) for name in (found[0] if found else ())}


def records(data: Any) -> Iterator[dict[str, Any]]:
    """The rows of any data as new dictionaries."""
    if (parts := tables(data, ALL_UNITS, packs=False)) is not None:
        for table in parts:
            for row in zip(*map(values, table.values()), strict=True):
                yield dict(zip(table, row, strict=True))
    elif hasattr(data, "to_dicts"):
        yield from data.to_dicts()
    elif isinstance(data, (str, bytes, Mapping)) or not isinstance(data, Iterable):
        raise InvalidRequestError(
            f"A {type(data).__name__} has no rows",
            code="invalid_request",
            fix="pass a frame of pandas, Polars or Arrow, or a list of dictionaries",
        )
    else:
        yield from (dict(row) for row in data)


def parameter(value: Any, packs: bool) -> Any:
    """The JSON of a parameter, in which a frame is a list of maps."""
    if not hasattr(value, "columns"):
        return encode(value)
    parts = tables(value) if packs else None
    return encode(list(records(value))) if parts is None else rows_json(whole(parts))


def _of_pandas(frame: Any, dates: Collection[str], packs: bool, times: Collection[str]) -> Table:
    """A named index is a column, and missing values are null."""
    if levels := [n for n in frame.index.names if n is not None and n not in frame.columns]:
        frame = frame.reset_index(levels)
    names = _distinct(list(map(str, frame.columns)))
    return {
        name: _pandas(frame.iloc[:, at], () if name in times else dates, packs)
        for at, name in enumerate(names)
    }


def _distinct(names: list[str]) -> list[str]:
    if len(set(names)) < len(names):
        raise InvalidRequestError(
            f"Column names must be unique, got {', '.join(names)}",
            code="invalid_request",
            fix="rename them",
        )
    return names


def _pandas(column: Any, dates: Collection[str], packs: bool) -> Column:
    dtype, missing = column.dtype, column.isna().to_numpy(bool)
    if hasattr(dtype, "pyarrow_dtype") and packs:
        return joined(
            [_arrow(each) for each in library("pyarrow").table([column], ["c"])[0].chunks]
        )
    if dtype.kind == "M" and not hasattr(dtype, "pyarrow_dtype"):
        zone, unit = column.dt.tz, column.dt.unit
        times = (column if zone is None else column.dt.tz_convert(None)).to_numpy()
        if zone is None and unit in dates and (missing | (times.astype("M8[D]") == times)).all():
            days = Packed("date", times.astype("<M8[D]").tobytes(), missing.tobytes())
            return days if packs else values(days)
        if packs and (zone is None or _zone(zone)):
            type, unit = ("nanos", "ns") if unit == "ns" else ("micros", "us")
            data = times.astype(f"<M8[{unit}]").tobytes()
            return Packed(type, data, missing.tobytes(), zone and _zone(zone))
    if packs and dtype.kind in "iuf" and "uint64" not in str(dtype).lower():
        type, form = ("float", "<f8") if dtype.kind == "f" else ("integer", "<i8")
        return Packed(type, column.fillna(0).to_numpy(form).tobytes(), missing.tobytes())
    found: list[Any] = column.astype(object).tolist()
    for row in missing.nonzero()[0].tolist():
        found[row] = None
    return found


def _zone(zone: Any) -> str | None:
    """The name of a ``tzinfo``, or of a zone of Polars or Arrow, as the server reads it."""
    name = getattr(zone, "key", None) or getattr(zone, "zone", zone)
    if not isinstance(name, str):
        if (offset := zone.utcoffset(None)) is None:
            return None
        name = time(tzinfo=timezone(offset)).isoformat().removeprefix("00:00:00")
    return "Z" if name in ("UTC", "Etc/UTC", "+00:00") else name


def _polars(column: Any) -> Column:
    pl, dtype, zone = library("polars"), column.dtype, None
    if dtype in (pl.Int8, pl.Int16, pl.Int32, pl.Int64, pl.UInt8, pl.UInt16, pl.UInt32):
        type = "integer"
    elif dtype.is_float():
        type = "float"
    elif dtype == pl.Date:
        type = "date"
    elif dtype == pl.Datetime:
        type = "nanos" if dtype.time_unit == "ns" else "micros"
        column = column if type == "nanos" else column.dt.cast_time_unit("us")
        zone = dtype.time_zone and _zone(dtype.time_zone)
    else:
        return list(column.to_list())
    nulls = bytes(column.is_null().to_list()) if column.null_count() else b""
    return Packed.of(type, column.to_physical().fill_null(0).to_list(), nulls, zone)


def _arrow(column: Any) -> Column:
    pa, kind, zone = library("pyarrow"), column.type, None
    if not len(column):
        return []
    if pa.types.is_integer(kind) and kind != pa.uint64():
        type, column = "integer", column.cast(pa.int64())
    elif pa.types.is_floating(kind):
        type, column = "float", column.cast(pa.float64())
    elif pa.types.is_date32(kind):
        type, column = "date", column.cast(pa.int32()).cast(pa.int64())
    elif pa.types.is_timestamp(kind):
        type = "nanos" if kind.unit == "ns" else "micros"
        column = column if type == "nanos" else column.cast(pa.timestamp("us", kind.tz))
        zone = kind.tz and _zone(kind.tz)
    elif kind == pa.time64("ns"):
        try:
            return list(column.cast(pa.time64("us")).to_pylist())
        except pa.ArrowInvalid as error:
            raise InvalidRequestError(
                "Cannot send times of day that are finer than a microsecond",
                code="invalid_request",
                fix="round them, or cast them to strings",
            ) from error
    else:
        return _arrow_lists(column) or list(column.to_pylist())
    nulls = bytes(column.is_null().to_pylist()) if column.null_count else b""
    data = column.buffers()[1].slice(8 * column.offset, 8 * len(column)).to_pybytes()
    return Packed(type, data, nulls, zone)


def _arrow_lists(column: Any) -> list[array[Any] | None] | None:
    """Lists of numbers without an object for each number. ``None`` for any other column."""
    pa = library("pyarrow")
    if not isinstance(column, (pa.ListArray, pa.LargeListArray, pa.FixedSizeListArray)):
        return None
    if isinstance(column, pa.MapArray) or (flat := column.flatten()).null_count or not len(flat):
        return None
    if pa.types.is_integer(flat.type) and flat.type != pa.uint64():
        code, flat = "q", flat.cast(pa.int64())
    elif pa.types.is_floating(flat.type):
        code = "d" if flat.type == pa.float64() else "f"
        flat = flat if code == "d" else flat.cast(pa.float32())
    else:
        return None
    data, width = flat.buffers()[1], flat.type.byte_width
    lengths = column.value_lengths().to_pylist()
    starts = accumulate((each or 0 for each in lengths), initial=flat.offset)
    return [
        None if size is None else array(code, data.slice(width * at, width * size).to_pybytes())
        for at, size in zip(starts, lengths, strict=False)
    ]


def write_load(
    kind: str, name: str, data: Frame, target: IO[bytes], times: Collection[str] = ()
) -> str:
    """Writes data as a file of a load. Returns the field of the form that names such files.

    Args:
        kind: ``type`` for nodes, ``edge`` for relationships.
        name: The name of the node type or relationship type.
        data: A frame, which is sent as columns, or dictionaries, which can differ in their names.
        target: Receives the lines.
        times: The columns whose local midnights are times, and not dates.
    """
    parts = tables(data, ALL_UNITS, times=times)
    if parts is None:
        for number, row in enumerate(records(data), 1):
            ends = take_ends(name, row) if kind == "edge" else {}
            target.write(_line({kind: name, **ends, "data": row}, f"Row {number} of {name}"))
        return "rows"
    return _write_columns(kind, name, parts, target, _key_columns, column_json)


def write_labelled(kind: str, name: str, data: Frame, target: IO[bytes]) -> str:
    """Like :func:`write_load` for an open graph, in which each value has its own type."""
    parts = tables(data, ("s",))
    if parts is None:
        # A name that a dictionary lacks is no null, which would remove the property.
        runs = (list(rows) for _, rows in groupby(records(data), frozenset))
        parts = (_columns(name, run) for run in runs)
    return _write_columns(kind, name, parts, target, lambda _, end: [end], _tagged_column)


def _columns(name: str, rows: list[dict[str, Any]]) -> Table:
    if not rows[0]:
        raise InvalidRequestError(
            f"A row of {name} has no values", code="invalid_request", fix="give it a key"
        )
    return {each: [row[each] for row in rows] for each in rows[0]}


def _tagged_column(column: Column) -> Any:
    if isinstance(column, Packed) or PLAIN.issuperset(map(type, column)):
        return column_json(column)
    return [encode(each) for each in column]


def _write_columns(
    kind: str,
    name: str,
    parts: Iterable[Table],
    target: IO[bytes],
    split: Callable[[str, Column], list[Column]],
    to_json: Callable[[Column], Any],
) -> str:
    before = 0
    for table in parts:
        size = length(table)
        ends = take_ends(name, table) if kind == "edge" and size else {}
        keys = {end: split(name, column) for end, column in ends.items()}
        first, step = 0, _BATCH_ROWS
        while first < size:
            rows = slice(first, min(size, first + step))
            what = f"Rows {before + first + 1} to {before + rows.stop} of {name}"
            try:
                batch = {
                    kind: name,
                    "rows": rows.stop - first,
                    "columns": {
                        each: lists_json(column[rows]) or to_json(column[rows])
                        for each, column in table.items()
                    },
                    **{end: [to_json(part[rows]) for part in key] for end, key in keys.items()},
                }
            except TypeError as error:
                problem = f"{what} cannot be sent: {error}"
                raise InvalidRequestError(problem, code="invalid_request") from error
            line = _line(batch, what)
            if len(line) > _BATCH_BYTES and rows.stop - first > 1:
                step = max(1, (rows.stop - first) * _BATCH_BYTES // len(line) // 2)
                continue
            target.write(line)
            first, step = rows.stop, min(_BATCH_ROWS, step * _BATCH_BYTES // len(line) // 2 + 1)
        before += size
    return "columns"


def _key_columns(name: str, end: Column) -> list[Column]:
    """A column for each part of a key."""
    lists = (list, tuple, array)
    if isinstance(end, Packed) or not any(isinstance(each, lists) for each in end):
        return [end]
    if len({len(each) if isinstance(each, lists) else -1 for each in end}) > 1:
        raise InvalidRequestError(
            f"The end keys of the relationships {name} must all have the same length",
            code="invalid_request",
            fix="give each of them all parts of the key",
        )
    return [list(part) for part in zip(*end, strict=True)]


def take_ends(name: str, columns: dict[str, Any]) -> dict[str, Any]:
    """Removes ``from`` and ``to`` from a table or a row, which leaves the properties."""
    if "from" not in columns or "to" not in columns:
        raise InvalidRequestError(
            f"The relationships {name} need the columns 'from' and 'to', with node keys;"
            f" there are {', '.join(map(str, columns))}",
            code="invalid_request",
            fix="rename the columns",
        )
    ends = {word: columns.pop(word) for word in ("from", "to")}
    for word in ends:
        if f"`{word}`" in columns:
            columns[word] = columns.pop(f"`{word}`")
    return ends


def write_records(name: str, data: Frame, target: IO[bytes]) -> dict[str, str]:
    """Writes data as a JSONL file for an import, one flat object a line.

    Returns the types of the columns whose JSON would not show them.
    """
    rows = list(records(data))
    for number, row in enumerate(rows, 1):
        target.write(_line(row, f"Row {number} of {name}", _dump_untyped))
    names = dict.fromkeys(column for row in rows for column in row)
    types = {column: _column_type([row.get(column) for row in rows]) for column in names}
    for column, dtype in zip(
        getattr(data, "columns", ()), getattr(data, "dtypes", ()), strict=False
    ):
        if str(dtype).lower() == "float32" and types.get(str(column)) == "F64":
            types[str(column)] = "F32"
    return {str(column): type for column, type in types.items() if type}


def _column_type(column: list[Any]) -> str:
    given = [each for each in column if not is_missing(each)]
    if not given:
        return ""
    if all(isinstance(each, Decimal) and each.is_finite() for each in given):
        return f"Decimal(38,{max(0, *(-each.as_tuple().exponent for each in given))})"
    if all(type(each) is int and each >= 0 for each in given) and 2**63 <= max(given) < 2**64:
        return "U64"
    if all(isinstance(each, bytes) for each in given):
        return "Blob"
    if all(isinstance(each, float) for each in given):
        # pandas makes floats of integers with gaps, such as the keys of an optional reference.
        return "" if len(given) < len(column) and all(map(float.is_integer, given)) else "F64"
    lists = [plain(each) if hasattr(each, "dtype") else each for each in given]
    elements = [x for each in lists if isinstance(each, list) for x in each]
    if elements and all(isinstance(each, Decimal) for each in elements):
        element = _column_type(elements)
        return element and f"[{element}]"
    if all(isinstance(each, list) and set(map(type, each)) <= {float} for each in lists):
        is_vector = len(set(map(len, lists))) == 1 and all(
            array("f", each).tolist() == each and len(each) > 2 for each in lists
        )
        return f"Vector({len(lists[0])})" if is_vector else "[F64]" if any(lists) else ""
    return ""


def _line(value: Any, what: str, dump: Callable[[Any], str] | None = None) -> bytes:
    try:
        return f"{(dump or _dump)(value)}\n".encode()
    except (TypeError, ValueError) as error:
        is_nan = str(error).startswith("Out of range float")
        row = value if dump else value.get("data", {})
        odd = [n for n, v in row.items() if isinstance(v, float) and not math.isfinite(v)]
        other = "" if dump else ", or pass the frame of pandas itself"
        number = f"the column {odd[0]} has a number that" if odd else "a number"
        raise InvalidRequestError(
            f"{what} cannot be sent: {f'{number} is NaN or infinite' if is_nan else error}",
            code="invalid_request",
            fix=f"use None for null{other}" if is_nan else "",
        ) from error


def _json(value: Any) -> Any:
    """The form of a value in a row. The schema decides about its type."""
    match value:
        case _ if is_missing(value):
            return None
        case datetime() | date() | time():
            return value.isoformat()
        case Decimal():
            # str() writes the zero of a column with eight places as 0E-8.
            return f"{value:f}" if -100 < value.adjusted() < 0 else str(value)
        case UUID() | Duration():
            return str(value)
        case bytes():
            return encode(value)
        case timedelta():
            return str(Duration.of(value))
        case Node():
            return value.key
        case set() | frozenset():
            return list(value)
        case Mapping():
            return dict(value)
    return plain(value)


def _encoder(default: Callable[[Any], Any]) -> Callable[[Any], str]:
    return json.JSONEncoder(
        default=default, ensure_ascii=False, allow_nan=False, separators=(",", ":")
    ).encode


_dump = _encoder(_json)
# An import has no schema yet, and would take tagged bytes for a JSON object.
_dump_untyped = _encoder(lambda each: encode_bytes(each) if type(each) is bytes else _json(each))
