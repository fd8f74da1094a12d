"""Results of queries."""

from __future__ import annotations

import logging
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from itertools import chain
from operator import itemgetter
from types import TracebackType
from typing import TYPE_CHECKING, Any, overload

from . import _drawing, _frames, _networkx
from ._columns import Column, decoded, joined, values
from ._display import count_text, html_table, text_table
from ._http import ConnectionLostError, Response
from ._json import build
from ._transport import Call, IncompleteResponseError, Transport, json_lines
from .errors import InvalidRequestError, error_of
from .models import Counts, SourceFreshness, counts_text

if TYPE_CHECKING:
    import networkx
    import pandas
    import polars
    import pyarrow

_SHOWN = 20
_NAME = itemgetter("name")


class Row(tuple[Any, ...]):
    """A row of a result: a tuple whose values also have names, as in ``row["iata"]``."""

    __slots__ = ()

    _positions: Mapping[str, int] = {}

    @overload  # type: ignore[override]
    def __getitem__(self, index: int | str) -> Any: ...
    @overload
    def __getitem__(self, index: slice) -> tuple[Any, ...]: ...
    def __getitem__(self, index: int | str | slice) -> Any:
        """The value at a position or with a name."""
        if not isinstance(index, str):
            return super().__getitem__(index)
        try:
            return super().__getitem__(self._positions[index])
        except KeyError:
            names = ", ".join(self._positions)
            raise KeyError(f"The result has no column {index!r}; it has {names}") from None

    def to_dict(self) -> dict[str, Any]:
        """The values by name."""
        return dict(zip(self._positions, self, strict=True))

    def __reduce__(self) -> tuple[Any, ...]:
        return _row, (tuple(self._positions), tuple(self))


@lru_cache(maxsize=256)
def row_type(columns: tuple[str, ...]) -> type[Row]:
    """The class of the rows with these columns."""
    positions = {name: position for position, name in enumerate(columns)}
    return type("Row", (Row,), {"__slots__": (), "_positions": positions})


def _row(columns: tuple[str, ...], values: tuple[Any, ...]) -> Row:
    return row_type(columns)(values)


def _rows(kind: type[Row], data: Sequence[Column]) -> list[Row]:
    return list(map(kind, zip(*map(values, data), strict=True)))


class Result(Sequence[Row]):
    """The rows of a query, which are all in memory.

    It holds columns, from which frames are made. Rows are made when they are first read.

    Attributes:
        columns: The names of the columns.
        at: The view that the query read.
        commit: The commit that the query read, or made.
        truncated: Whether there are more than ``max_rows`` rows.
        counts: The rows that the query changed, by type. Empty if it only read.
        replayed: Whether an earlier call with the same key made the changes. Then there are no
            rows.
        milliseconds: The time that the server needed.
        warnings: About names that an open graph lacks, and what a schema makes impossible.
        source: How far the result is behind the graph's source, if that has one.
    """

    def __init__(
        self,
        columns: tuple[str, ...],
        rows: list[Row],
        *,
        at: str,
        commit: str,
        truncated: bool = False,
        counts: Mapping[str, Counts] | None = None,
        replayed: bool = False,
        milliseconds: float = 0,
        warnings: Sequence[str] = (),
        source: SourceFreshness | None = None,
    ) -> None:
        self.columns = columns
        self._data: list[Column] = (
            [list(each) for each in zip(*rows, strict=True)] if rows else [[]] * len(columns)
        )
        self.at = at
        self.commit = commit
        self.truncated = truncated
        self.counts = dict(counts or {})
        self.replayed = replayed
        self.milliseconds = milliseconds
        self.warnings = tuple(warnings)
        self.source = source

    @cached_property
    def rows(self) -> list[Row]:
        """The rows."""
        return _rows(row_type(tuple(self.columns)), self._data)

    def __len__(self) -> int:
        return len(self._data[0]) if self._data else 0

    def __iter__(self) -> Iterator[Row]:
        return iter(self.rows)

    @overload
    def __getitem__(self, index: int) -> Row: ...
    @overload
    def __getitem__(self, index: slice) -> list[Row]: ...
    def __getitem__(self, index: int | slice) -> Row | list[Row]:
        """The row at a position, or several rows."""
        return self.rows[index]

    def column(self, name: str) -> list[Any]:
        """The values of one column."""
        if name not in self.columns:
            raise KeyError(f"The result has no column {name!r}; it has {', '.join(self.columns)}")
        return list(values(self._data[self.columns.index(name)]))

    def scalar(self) -> Any:
        """The only value of a result with one row and one column."""
        if len(self) != 1 or len(self.columns) != 1:
            raise ValueError(
                f"The result has {count_text(len(self), 'row')} and"
                f" {count_text(len(self.columns), 'column')}, not one value"
            )
        return values(self._data[0])[0]

    def to_dicts(self) -> list[dict[str, Any]]:
        """Each row as a dictionary."""
        return [row.to_dict() for row in self.rows]

    def to_pandas(self) -> pandas.DataFrame:
        """The rows as a pandas frame. Nodes, relationships and paths stay Python objects."""
        return _frames.to_pandas(self.columns, self._data)

    def to_polars(self) -> polars.DataFrame:
        """The rows as a Polars frame. Nodes and relationships become structs, and paths text.

        A column and a list have one type. Mixed values become text, and null where a list mixes
        maps with other values.
        """
        return _frames.to_polars(self.columns, self._data)

    def to_arrow(self) -> pyarrow.Table:
        """The rows as an Arrow table. Entities become structs, and mixed columns strings."""
        return _frames.to_arrow(self.columns, self._data)

    def __arrow_c_stream__(self, requested_schema: Any = None) -> Any:
        """For libraries that read Arrow's PyCapsule interface, such as DuckDB. Needs pyarrow."""
        return self.to_arrow().__arrow_c_stream__(requested_schema)

    def to_networkx(self, key: str | None = None, *, scalars: bool = True) -> networkx.MultiDiGraph:
        """The distinct nodes, relationships and paths in the rows, also inside lists and maps.

        Attributes are the properties, and ``hedgerow_labels`` of a node or ``hedgerow_type`` of a
        relationship. ``hedgerow_id`` or ``hedgerow_key`` identifies it for
        :meth:`Graph.load_networkx`. Python's collection of reference cycles pauses meanwhile.

        Args:
            key: The property that names a node. Without it, and for the end of a relationship
                that is not in the rows: ``(type, key)``, or in an open graph the element id.
            scalars: Decimals become floats, and dates, lists and the like strings, which NetworkX
                can write to files. ``hedgerow_exact`` keeps the values for a load.

        Raises:
            InvalidRequestError: A node lacks ``key``, or two have the same value.
        """
        cells = chain.from_iterable(zip(*map(values, self._data), strict=True))
        return _networkx.to_networkx(cells, key, scalars)

    def _feet(self) -> list[str]:
        rows = f"{len(self):,} and more rows" if self.truncated else count_text(len(self), "row")
        shown = f"first {_SHOWN} of " if len(self) > _SHOWN else ""
        changed = f"{counts_text(self.counts)}, " if self.counts else ""
        foot = f"{changed}{shown}{rows} at {self.commit}, {self.milliseconds:,.0f} ms"
        return [foot, *(f"warning: {each}" for each in self.warnings)]

    def _first(self) -> list[Row]:
        return _rows(Row, [each[:_SHOWN] for each in self._data])

    def __repr__(self) -> str:
        return text_table(self.columns, self._first(), *self._feet())

    def _repr_html_(self) -> str:
        table = html_table(self.columns, self._first(), *self._feet())
        return _drawing.svg(self.rows) + table


class ResultStream(Iterator[Row]):
    """The rows of a query, read while the server computes them. Memory stays bounded.

    Use it in a ``with`` statement, which ends the query if it is left early. Not thread-safe.

    Attributes:
        columns: The names of the columns.
        at: The view that the query reads.
        commit: The commit that the query reads.
    """

    def __init__(self, response: Response, transport: Transport, call: Call) -> None:
        self._response = response
        self._transport = transport  # which would close its connections without a reference
        self._lines = json_lines(response)
        self._call = call
        self._logs_warnings = True
        self._summary: dict[str, Any] | None = None
        header = self._next()["header"]
        self.columns: tuple[str, ...] = tuple(map(_NAME, header["columns"]))
        self.at: str = header["at"]
        self.commit: str = header["commit"]
        self._row = row_type(self.columns)
        # The current batch, how many of its rows are taken, and its rows if they were needed.
        self._batch: list[Column] = []
        self._size = self._taken = 0
        self._rows: list[Row] = []

    def _next(self) -> Any:
        try:
            line = next(self._lines)
        except (StopIteration, ValueError, ConnectionLostError) as error:
            self._response.close()
            raise IncompleteResponseError("the result") from error
        if isinstance(line, dict) and "problem" in line:
            self._response.close()
            # A write has ended before its response begins, so what times out here only reads.
            is_write = self._call.is_write and line["problem"].get("code") != "deadline_exceeded"
            raise error_of(line["problem"], write=is_write, key=self._call.key)
        return line

    def _has_rows(self) -> bool:
        """Reads the next batch if the current one is used up."""
        while self._taken == self._size and self._summary is None:
            line = self._next()
            if isinstance(line, list):  # the request has not asked for values=packed
                line = {"rows": 1, "columns": [[cell] for cell in line]}
            if "columns" in line:
                self._batch = list(map(decoded, line["columns"]))
                self._size, self._taken, self._rows = line["rows"], 0, []
                continue
            self._summary = line["summary"]
            self._refuse_lost_rows(line["summary"])
            for warning in line["summary"].get("warnings", ()):
                # a frame or a scalar would hide why the result is empty
                if self._logs_warnings and warning.partition(" ")[2].startswith("Impossible "):
                    logging.getLogger("hedgerow").warning("%s", warning)
            # only a response that was read to its end leaves its connection for the next call
            with suppress(ValueError, ConnectionLostError):
                next(self._lines, None)
            self._response.close()
        return self._taken < self._size

    def __next__(self) -> Row:
        if not self._has_rows():
            raise StopIteration
        self._rows = self._rows or _rows(self._row, self._batch)
        self._taken += 1
        return self._rows[self._taken - 1]

    def batches(self, size: int = 100_000) -> Iterator[Result]:
        """The rest of the rows, as results of at most ``size`` rows, for example for frames."""
        if size < 1:
            raise InvalidRequestError(
                f"size must be at least 1, got {size}", code="invalid_request"
            )
        while self._has_rows():
            yield self._result(size)

    def _refuse_lost_rows(self, summary: Mapping[str, Any]) -> None:
        """Fails for a replayed write, whose missing rows would look like an empty result."""
        is_replayed = summary.get("written", {}).get("replayed")
        if is_replayed and self.columns and self._call.is_key_generated:
            problem = {
                "status": 409,
                "code": "token_reused",
                "detail": "The statement has committed, but its response was lost, and its rows"
                " cannot be sent again: read the data to learn them",
                "context": {"lastCommit": self.commit},
            }
            raise error_of(problem, write=True, key=self._call.key)

    def result(self) -> Result:
        """The rest of the rows as one result in memory."""
        return self._result(sys.maxsize)

    def _result(self, wanted: int) -> Result:
        batches = []
        while wanted and self._has_rows():
            first, end = self._taken, min(self._size, self._taken + wanted)
            is_whole = end - first == self._size
            batches.append(self._batch if is_whole else [each[first:end] for each in self._batch])
            self._taken, wanted = end, wanted - (end - first)
        summary = self._summary or {}
        written = summary.get("written", {})
        result = Result(
            self.columns,
            [],
            at=self.at,
            commit=self.commit,
            truncated=summary.get("truncated", False),
            counts={
                name: Counts(each["inserted"], each["updated"], each["deleted"])
                for name, each in written.get("counts", {}).items()
            },
            replayed=written.get("replayed", False),
            milliseconds=summary.get("statistics", {}).get("totalMs", 0),
            warnings=summary.get("warnings", ()),
            source=build(SourceFreshness, summary["source"]) if "source" in summary else None,
        )
        if len(batches) == 1:
            result._data = batches[0]
        elif batches:
            result._data = list(map(joined, zip(*batches, strict=True)))
        return result

    def close(self) -> None:
        """Ends the query if it still runs."""
        is_running = not self._response.is_closed
        self._response.close()
        if is_running:  # the server would notice the closed connection only with its next row
            self._transport.cancel(self._call)

    def __enter__(self) -> ResultStream:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()
