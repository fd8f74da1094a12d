"""Converts the columns of results to frames of pandas, Polars and Arrow."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime, time
from decimal import Decimal
from importlib import import_module
from typing import TYPE_CHECKING, Any, Protocol, cast

from ._columns import Column, Packed
from .errors import HedgerowError
from .values import Duration, Node, Path, Relationship

if TYPE_CHECKING:
    import pandas
    import polars
    import pyarrow


class ArrowStream(Protocol):
    """A table of Arrow, a frame of pandas or Polars, a relation of DuckDB and so on."""

    def __arrow_c_stream__(self, requested_schema: Any = None) -> Any: ...


type Frame = ArrowStream | Iterable[Mapping[str, Any]]

_UNITS = {"micros": "us", "nanos": "ns"}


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


def _kinds(values: Iterable[Any]) -> set[type]:
    return set(map(type, values)) - {type(None)}


def _moments(values: list[Any]) -> list[Any]:
    """Times in UTC, or unchanged if they have no zone."""
    return [
        value.astimezone(UTC) if value is not None and value.tzinfo else value for value in values
    ]


def _have_zone(values: Iterable[Any]) -> set[bool]:
    return {value.tzinfo is not None for value in values if value is not None}


def _have_no_months(kinds: set[type], values: list[Any]) -> bool:
    return kinds == {Duration} and not any(value and value.months for value in values)


def to_pandas(names: Sequence[str], columns: Sequence[Column]) -> pandas.DataFrame:
    """A pandas frame. Whole numbers and truth values stay so if some are missing."""
    pd = library("pandas")
    series = {
        name: _packed_pandas(pd, each) if isinstance(each, Packed) else _pandas(pd, each)
        for name, each in zip(names, columns, strict=True)
    }
    return cast("pandas.DataFrame", pd.DataFrame(series, copy=False))


def _packed_pandas(pd: Any, column: Packed) -> Any:
    np = library("numpy")
    form = {"integer": "i8", "float": "f8", "date": "M8[D]"}.get(column.type)
    form = form or f"M8[{_UNITS[column.type]}]"
    data = np.frombuffer(column.data, f"<{form}").astype("M8[s]" if column.type == "date" else form)
    if column.nulls:
        missing = np.frombuffer(column.nulls, bool).copy()
        if column.type == "integer":
            return pd.Series(pd.arrays.IntegerArray(data, missing))
        data[missing] = np.nan if column.type == "float" else "NaT"
    series = pd.Series(data, copy=False)
    if column.zone:
        zone = column.tzinfo() if column.zone == "Z" or column.offset() else column.zone
        return series.dt.tz_localize("UTC").dt.tz_convert(zone)
    return series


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
    elif _have_no_months(kinds, values):
        dtype, values = "timedelta64[us]", [value and value.timedelta() for value in values]
    elif kinds != {str}:
        dtype = "object"
    return pd.Series(values, dtype=dtype)


def to_polars(names: Sequence[str], columns: Sequence[Column]) -> polars.DataFrame:
    """A Polars frame."""
    pl = library("polars")
    series = [
        _packed_polars(pl, name, each) if isinstance(each, Packed) else _polars(pl, name, each)
        for name, each in zip(names, columns, strict=True)
    ]
    return cast("polars.DataFrame", pl.DataFrame(series))


def _packed_polars(pl: Any, name: str, column: Packed) -> Any:
    series = pl.Series(name, column.numbers(), pl.Float64 if column.type == "float" else pl.Int64)
    if column.type not in _UNITS:
        return series.cast(pl.Date) if column.type == "date" else series
    series = series.cast(pl.Datetime(_UNITS[column.type], column.zone and "UTC"))
    # Polars has no fixed offsets.
    is_named = column.zone not in (None, "Z") and not column.offset()
    return series.dt.convert_time_zone(column.zone) if is_named else series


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
    if kinds == {time} and _have_zone(values) == {False}:
        return pl.Series(name, values, pl.Time)
    if _have_no_months(kinds, values):
        return pl.Series(name, [value and value.timedelta() for value in values], pl.Duration("us"))
    if len(kinds) == 1 and kinds <= {list, dict, Node, Relationship}:
        return pl.Series(name, [_nested(value) for value in values], strict=False)
    return pl.Series(name, [None if value is None else str(value) for value in values], pl.String)


def to_arrow(names: Sequence[str], columns: Sequence[Column]) -> pyarrow.Table:
    """A table of Arrow."""
    pa = library("pyarrow")
    arrays = [
        _packed_arrow(pa, each) if isinstance(each, Packed) else _arrow(pa, each)
        for each in columns
    ]
    return pa.table(arrays, list(names))


def _packed_arrow(pa: Any, column: Packed) -> Any:
    kind = pa.float64() if column.type == "float" else pa.int64()
    if column.nulls:
        array = pa.array(column.numbers(), kind)
    else:
        array = pa.Array.from_buffers(kind, len(column), [None, pa.py_buffer(column.data)])
    if column.type not in _UNITS:
        return array.cast(pa.int32()).cast(pa.date32()) if column.type == "date" else array
    zone = "UTC" if column.zone == "Z" else column.offset() or column.zone
    return array.cast(pa.timestamp(_UNITS[column.type], zone))


def _arrow(pa: Any, values: list[Any]) -> Any:
    kinds = _kinds(values)
    if _have_no_months(kinds, values):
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
        case Node() | Relationship():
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
