"""Converts rows to frames of pandas, Polars and Arrow, and frames to rows."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from importlib import import_module
from typing import IO, TYPE_CHECKING, Any, Protocol, TypeAlias, cast
from uuid import UUID

from .errors import HedgerowError, InvalidRequestError
from .values import UTC, Duration, Edge, Node, Path, encode_bytes, plain

if TYPE_CHECKING:
    import pandas
    import polars
    import pyarrow


class ArrowStream(Protocol):
    """A table of Arrow, a frame of pandas or Polars, a relation of DuckDB and so on."""

    def __arrow_c_stream__(self, requested_schema: Any = None) -> Any: ...


Frame: TypeAlias = ArrowStream | Iterable[Mapping[str, Any]]


def library(name: str) -> Any:
    """A module that the client does not depend on."""
    try:
        return import_module(name)
    except ModuleNotFoundError as error:
        if error.name != name:
            raise
        raise HedgerowError(
            f"This needs {name}", code="not_installed", fix=f"pip install {name}"
        ) from error


def _columns(
    names: Sequence[str], rows: Sequence[tuple[Any, ...]]
) -> Iterator[tuple[str, list[Any]]]:
    for position, name in enumerate(names):
        yield name, [tuple.__getitem__(row, position) for row in rows]


def _kinds(values: Iterable[Any]) -> set[type]:
    return set(map(type, values)) - {type(None)}


def _moments(values: list[Any]) -> list[Any]:
    """Times in UTC, or unchanged if they have no zone."""
    return [
        value.astimezone(UTC) if value is not None and value.tzinfo else value for value in values
    ]


def _have_zone(values: Iterable[Any]) -> set[bool]:
    return {value.tzinfo is not None for value in values if value is not None}


def to_pandas(names: Sequence[str], rows: Sequence[tuple[Any, ...]]) -> pandas.DataFrame:
    """A pandas frame. Whole numbers and truth values stay so if some are missing."""
    pd = library("pandas")
    return cast(
        "pandas.DataFrame",
        pd.DataFrame(
            {name: _pandas(pd, values) for name, values in _columns(names, rows)},
            columns=list(names),
        ),
    )


def _pandas(pd: Any, values: list[Any]) -> Any:
    kinds = _kinds(values)
    missing = None in values if kinds <= {int, bool} else False
    dtype: str | None = None
    if kinds == {int}:
        dtype = "Int64" if missing else "int64"
    elif kinds == {bool}:
        dtype = "boolean" if missing else "bool"
    elif kinds and kinds <= {int, float}:
        dtype = "float64"
    elif kinds == {date}:
        dtype = "datetime64[s]"
    elif kinds == {datetime} and len(zones := _have_zone(values)) == 1:
        dtype = "datetime64[us, UTC]" if zones == {True} else "datetime64[us]"
        values = _moments(values)
    elif kinds != {str}:
        dtype = "object"
    return pd.Series(values, dtype=dtype)


def to_polars(names: Sequence[str], rows: Sequence[tuple[Any, ...]]) -> polars.DataFrame:
    """A Polars frame."""
    pl = library("polars")
    return cast(
        "polars.DataFrame", pl.DataFrame([_polars(pl, *each) for each in _columns(names, rows)])
    )


def _polars(pl: Any, name: str, values: list[Any]) -> Any:
    kinds = _kinds(values)
    if kinds == {datetime} and len(zones := _have_zone(values)) == 1:
        return pl.Series(
            name, _moments(values), pl.Datetime("us", "UTC" if zones == {True} else None)
        )
    if kinds <= {bool, int, float, str, date, Decimal, bytes} and (
        len(kinds) < 2 or kinds == {int, float}
    ):
        dtype = {frozenset({int, float}): pl.Float64, frozenset({int}): pl.Int64}.get(
            frozenset(kinds)
        )
        return pl.Series(name, values, dtype)
    if kinds == {Duration} and not any(value and value.months for value in values):
        return pl.Series(name, [value and value.timedelta() for value in values], pl.Duration("us"))
    if len(kinds) == 1 and kinds <= {list, dict, Node, Edge}:
        return pl.Series(name, [_nested(value) for value in values], strict=False)
    return pl.Series(name, [None if value is None else str(value) for value in values], pl.String)


def to_arrow(names: Sequence[str], rows: Sequence[tuple[Any, ...]]) -> pyarrow.Table:
    """A table of Arrow."""
    pa = library("pyarrow")
    return pa.table([_arrow(pa, values) for _, values in _columns(names, rows)], list(names))


def _arrow(pa: Any, values: list[Any]) -> Any:
    kinds = _kinds(values)
    if kinds == {Duration} and not any(value and value.months for value in values):
        return pa.array([value and value.timedelta() for value in values], pa.duration("us"))
    nested = values if kinds <= {bool, int, float, str} else [_nested(value) for value in values]
    if _is_uniform(nested):
        with suppress(pa.ArrowException, OverflowError):
            return pa.array(nested)
    return pa.array([None if value is None else str(value) for value in values], pa.string())


def _is_uniform(values: list[Any]) -> bool:
    """Whether one type holds them. Arrow would drop times and zones, and take true for 1."""
    kinds = _kinds(values)
    if kinds == {list}:
        return _is_uniform([each for value in values for each in value or ()])
    if kinds == {dict}:
        maps = [value for value in values if value]
        names = {name for each in maps for name in each}
        return all(_is_uniform([each.get(name) for each in maps]) for name in names)
    if kinds == {datetime}:
        return len(_have_zone(values)) == 1
    if kinds == {time}:
        return _have_zone(values) == {False}
    return len(kinds) < 2 or kinds in ({int, float}, {int, Decimal})


def _nested(value: Any) -> Any:
    """A value inside a struct or list."""
    match value:
        case Node() | Edge():
            return {name: _nested(each) for name, each in value.properties.items()}
        case dict():
            return {name: _nested(each) for name, each in value.items()}
        case list():
            return [_nested(each) for each in value]
        case Duration() | Path():
            return str(value)
        case datetime() if value.tzinfo:
            return value.astimezone(UTC)
    return value


def write_rows(kind: str, name: str, data: Frame, target: IO[bytes]) -> int:
    """Writes data as rows of a load, one JSON object a line. Returns the number of rows.

    Args:
        kind: ``type`` for nodes, ``edge`` for edges.
        name: The name of the node type or edge type.
        data: A frame, or dictionaries.
        target: Receives the lines.
    """
    head = json.dumps({kind: name})[:-1]
    count = 0
    for values in _records(data):
        try:
            target.write(f"{head}, {_row(kind, name, values)}}}\n".encode())
        except (TypeError, ValueError) as error:
            raise InvalidRequestError(
                f"Row {count + 1} of {name} cannot be sent: {error}", code="invalid_request"
            ) from error
        count += 1
    return count


def write_records(name: str, data: Frame, target: IO[bytes]) -> None:
    """Writes data as a JSONL file for an import, one flat object a line."""
    for number, values in enumerate(_records(data), 1):
        try:
            target.write(f"{_dump(values)}\n".encode())
        except (TypeError, ValueError) as error:
            raise InvalidRequestError(
                f"Row {number} of {name} cannot be sent: {error}", code="invalid_request"
            ) from error


def _row(kind: str, name: str, values: dict[str, Any]) -> str:
    if kind == "type":
        return f'"data": {_dump(values)}'
    if "from" not in values or "to" not in values:
        raise InvalidRequestError(
            f"The edges {name} need the columns 'from' and 'to', with the keys of their nodes;"
            f" there are {', '.join(map(str, values))}",
            code="invalid_request",
            fix="rename the columns",
        )
    begin, end = _dump(values.pop("from")), _dump(values.pop("to"))
    for word in ("from", "to"):
        if f"`{word}`" in values:
            values[word] = values.pop(f"`{word}`")
    return f'"from": {begin}, "to": {end}, "data": {_dump(values)}'


def parameter(value: Any) -> Any:
    """The value of a parameter, in which a frame is a list of maps."""
    return list(_records(value, finds_dates=False)) if hasattr(value, "columns") else value


def _records(data: Any, finds_dates: bool = True) -> Iterator[dict[str, Any]]:
    """The rows as new dictionaries."""
    module = type(data).__module__.partition(".")[0]
    if module == "pandas" and hasattr(data, "itertuples"):
        yield from _pandas_records(data, finds_dates)
    elif module == "polars" and hasattr(data, "collect"):
        yield from data.collect().iter_rows(named=True)
    elif module == "polars" and hasattr(data, "iter_rows"):
        yield from data.iter_rows(named=True)
    elif hasattr(data, "to_dicts"):
        yield from data.to_dicts()
    elif hasattr(data, "__arrow_c_stream__"):
        for batch in library("pyarrow").RecordBatchReader.from_stream(data):
            yield from batch.to_pylist()
    elif isinstance(data, (str, bytes, Mapping)) or not isinstance(data, Iterable):
        raise InvalidRequestError(
            f"A {type(data).__name__} has no rows",
            code="invalid_request",
            fix="pass a frame of pandas, Polars or Arrow, or a list of dictionaries",
        )
    else:
        yield from (dict(row) for row in data)


def _pandas_records(frame: Any, finds_dates: bool) -> Iterator[dict[str, Any]]:
    """The rows of a pandas frame. A named index is a column, and missing values are null."""
    if levels := [n for n in frame.index.names if n is not None and n not in frame.columns]:
        frame = frame.reset_index(levels)
    names = list(map(str, frame.columns))
    if len(set(names)) < len(names):
        raise InvalidRequestError(
            f"Columns have the same name: {', '.join(names)}",
            code="invalid_request",
            fix="rename them",
        )
    columns = []
    for position in range(len(names)):
        column = frame.iloc[:, position]
        values = column.astype(object).where(column.notna(), None).tolist()
        if (
            finds_dates
            and column.dtype.kind == "M"
            and column.dt.tz is None
            and (column.dropna().dt.normalize() == column.dropna()).all()
        ):
            values = [None if value is None else value.date() for value in values]
        columns.append(values)
    for row in zip(*columns, strict=True):
        yield dict(zip(names, row, strict=True))


def _json(value: Any) -> Any:
    """The form of a value in a row. The schema decides about its type."""
    match value:
        case datetime() | date() | time():
            return value.isoformat()
        case Decimal() | UUID() | Duration():
            return str(value)
        case bytes():
            return encode_bytes(value)
        case timedelta():
            return str(Duration.of(value))
        case Node():
            return value.key
        case set() | frozenset():
            return list(value)
        case Mapping():
            return dict(value)
    return plain(value)


_dump = json.JSONEncoder(default=_json, ensure_ascii=False, allow_nan=False).encode
