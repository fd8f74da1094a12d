"""Results of queries."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from types import TracebackType
from typing import TYPE_CHECKING, Any, overload

from . import _drawing, _frames, _networkx
from ._display import count_text, html_table, text_table
from ._http import ConnectionLostError, Response
from ._json import build
from ._transport import IncompleteResponseError, Transport, json_lines
from .errors import InvalidRequestError, error_of
from .models import Counts, counts_text
from .values import decode

if TYPE_CHECKING:
    import networkx
    import pandas
    import polars
    import pyarrow

_SHOWN = 20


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


def row_type(columns: Sequence[str]) -> type[Row]:
    """The class of the rows of one result, which knows its columns."""
    positions = {name: position for position, name in enumerate(columns)}
    return type("Row", (Row,), {"__slots__": (), "_positions": positions})


def _row(columns: tuple[str, ...], values: tuple[Any, ...]) -> Row:
    return row_type(columns)(values)


class Result(Sequence[Row]):
    """The rows of a query, which are all in memory.

    Attributes:
        columns: The names of the columns.
        rows: The rows.
        at: The view that the query read.
        commit: The commit that the query read, or made.
        truncated: Whether there are more than ``max_rows`` rows.
        counts: The rows that the query changed, by type. Empty if it only read.
        replayed: Whether an earlier call with the same key made the changes. Then there are no
            rows.
        milliseconds: The time that the node needed.
        warnings: About names that the query reads and an open graph does not have.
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
    ) -> None:
        self.columns = columns
        self.rows = rows
        self.at = at
        self.commit = commit
        self.truncated = truncated
        self.counts = dict(counts or {})
        self.replayed = replayed
        self.milliseconds = milliseconds
        self.warnings = tuple(warnings)

    def __len__(self) -> int:
        return len(self.rows)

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
        position = self.columns.index(name)
        return [tuple.__getitem__(row, position) for row in self.rows]

    def scalar(self) -> Any:
        """The only value of a result with one row and one column."""
        if len(self.rows) != 1 or len(self.columns) != 1:
            raise ValueError(
                f"The result has {count_text(len(self.rows), 'row')} and"
                f" {count_text(len(self.columns), 'column')}, not one value"
            )
        return self.rows[0][0]

    def to_dicts(self) -> list[dict[str, Any]]:
        """Each row as a dictionary."""
        return [row.to_dict() for row in self.rows]

    def to_pandas(self) -> pandas.DataFrame:
        """The rows as a pandas frame. Nodes, edges and paths stay Python objects."""
        return _frames.to_pandas(self.columns, self.rows)

    def to_polars(self) -> polars.DataFrame:
        """The rows as a Polars frame. Nodes and edges become structs, and paths text.

        A column and a list have one type. Mixed values become text, and null where a list mixes
        maps with other values.
        """
        return _frames.to_polars(self.columns, self.rows)

    def to_arrow(self) -> pyarrow.Table:
        """The rows as a table of Arrow. Nodes and edges become structs, and mixed columns text."""
        return _frames.to_arrow(self.columns, self.rows)

    def __arrow_c_stream__(self, requested_schema: Any = None) -> Any:
        """For libraries that read Arrow's PyCapsule interface, such as DuckDB. Needs pyarrow."""
        return self.to_arrow().__arrow_c_stream__(requested_schema)

    def to_networkx(self, key: str | None = None) -> networkx.MultiDiGraph:
        """The nodes, edges and paths in the rows, also inside lists and maps, each of them once.

        Attributes are the properties, and ``:labels`` of a node or ``:type`` of an edge. ``:id`` or
        ``:key`` identifies it for :meth:`Graph.load_networkx`.

        Args:
            key: The property that names a node. Without it, and for the end of an edge that is not
                in the rows: ``(type, key)``, or in an open graph the element id.

        Raises:
            InvalidRequestError: A node lacks ``key``, or two have the same value.
        """
        return _networkx.to_networkx(self.rows, key)

    def _foot(self) -> str:
        rows = (
            f"{len(self.rows):,} and more rows" if self.truncated else count_text(len(self), "row")
        )
        shown = f"first {_SHOWN} of " if len(self.rows) > _SHOWN else ""
        changed = f"{counts_text(self.counts)}, " if self.counts else ""
        return f"{changed}{shown}{rows} at {self.commit}, {self.milliseconds:,.0f} ms"

    def __repr__(self) -> str:
        return text_table(self.columns, self.rows[:_SHOWN], self._foot())

    def _repr_html_(self) -> str:
        table = html_table(self.columns, self.rows[:_SHOWN], self._foot())
        return _drawing.svg(self.rows) + table


class ResultStream(Iterator[Row]):
    """The rows of a query, read while the node computes them. Memory stays bounded.

    Use it in a ``with`` statement, which ends the query if it is left early. Not thread-safe.

    Attributes:
        columns: The names of the columns.
        at: The view that the query reads.
        commit: The commit that the query reads.
    """

    def __init__(self, response: Response, transport: Transport, key: str | None) -> None:
        self._response = response
        self._transport = transport  # which would close its connections without a reference
        self._lines = json_lines(response)
        self._key = key
        self._summary: dict[str, Any] | None = None
        header = self._next()["header"]
        self.columns: tuple[str, ...] = tuple(column["name"] for column in header["columns"])
        self.at: str = header["at"]
        self.commit: str = header["commit"]
        self._row = row_type(self.columns)

    def _next(self) -> Any:
        try:
            line = next(self._lines)
        except (StopIteration, ValueError, ConnectionLostError) as error:
            self.close()
            raise IncompleteResponseError("the result") from error
        if isinstance(line, dict) and "problem" in line:
            self.close()
            # A write has ended before its response begins, so what times out here only reads.
            is_write = self._key is not None and line["problem"].get("code") != "deadline_exceeded"
            raise error_of(line["problem"], write=is_write, key=self._key)
        return line

    def __next__(self) -> Row:
        if self._summary is None:
            line = self._next()
            if isinstance(line, list):
                return self._row(
                    [decode(cell) if type(cell) in (dict, list) else cell for cell in line]
                )
            self._summary = line["summary"]
            # only a response that was read to its end leaves its connection for the next call
            with suppress(ValueError, ConnectionLostError):
                next(self._lines, None)
            self.close()
        raise StopIteration

    def batches(self, size: int = 100_000) -> Iterator[Result]:
        """The rest of the rows, as results of at most ``size`` rows, for example for frames."""
        if size < 1:
            raise InvalidRequestError(
                f"A batch has at least 1 row, not {size}", code="invalid_request"
            )
        rows: list[Row] = []
        for row in self:
            rows.append(row)
            if len(rows) == size:
                yield self._result(rows)
                rows = []
        if rows:
            yield self._result(rows)

    def result(self) -> Result:
        """The rest of the rows as one result in memory."""
        return self._result(list(self))

    def _result(self, rows: list[Row]) -> Result:
        summary = self._summary or {}
        written = summary.get("written", {})
        return Result(
            self.columns,
            rows,
            at=self.at,
            commit=self.commit,
            truncated=summary.get("truncated", False),
            counts=build(dict[str, Counts], written.get("counts", {})),
            replayed=written.get("replayed", False),
            milliseconds=summary.get("statistics", {}).get("totalMs", 0),
            warnings=summary.get("warnings", ()),
        )

    def close(self) -> None:
        """Ends the query if it still runs."""
        self._response.close()

    def __enter__(self) -> ResultStream:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()
