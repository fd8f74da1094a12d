"""Sources keep a graph equal to a database or directory."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from ._json import build
from ._transport import Call, Transport, new_key, pages, path
from .automation import _body
from .models import Counts

_CATCH_UP_SECONDS = 10


@dataclass(frozen=True)
class Upstream:
    """What a source reads.

    Attributes:
        address: Such as ``postgresql://reader@db/shop`` or ``s3://lake/shop``.
        password: Default: that of the other sources with this address.
        mode: ``follow`` or ``refresh``. Default: it is followed where that is possible.
        tables: Names or patterns. Default: all.
        mapping: An edited mapping from a plan, instead of ``tables``.
        where: A column and a value, to which the rows are restricted. A row of a table without
            that column belongs to the tenant of its parent row. The mapping must mark a table
            without a parent as ``shared``.
    """

    address: str
    password: str | None = field(default=None, repr=False)
    mode: str | None = None
    tables: Sequence[str] | None = None
    mapping: Sequence[Mapping[str, Any]] | None = None
    where: tuple[str, str] | None = None

    def _json(self) -> dict[str, Any]:
        return _body(**{**vars(self), "where": _filter(self.where)})


def _filter(where: tuple[str, str] | None) -> dict[str, str] | None:
    given: object = where
    if given is not None and not (isinstance(given, (tuple, list)) and len(given) == 2):
        raise TypeError(f"where must be a pair such as ('tenant_id', '42'), got {given!r}")
    return None if where is None else {"column": where[0], "value": str(where[1])}


@dataclass(frozen=True)
class SourcePlan:
    """What a source would become. It has no ``schema`` if there are ``problems``."""

    mode: str
    mapping: tuple[Any, ...]
    notes: tuple[str, ...]
    problems: tuple[Any, ...]
    schema: str | None = None


@dataclass(frozen=True)
class SourcePeriod:
    """A time in which a graph was behind its source."""

    since: datetime
    reason: str
    until: datetime | None = None


@dataclass(frozen=True)
class SourceFailure:
    """The last failure of a source, also if it is over."""

    at: datetime
    code: str
    detail: str
    rows: tuple[Any, ...]


@dataclass(frozen=True)
class SourceVerification:
    """A comparison with one snapshot. ``differences`` has the rows that were repaired."""

    at: datetime
    differences: dict[str, Counts]


@dataclass(frozen=True)
class Source:
    """The source of a graph.

    Its ``state`` is ``fresh``, ``stale``, ``behind``, ``paused`` or ``lost``. ``left_out`` has the
    columns that the graph does not receive.
    """

    graph: str
    address: str
    mode: str
    state: str
    types: tuple[str, ...]
    notes: tuple[str, ...]
    skipped: tuple[str, ...]
    history: tuple[SourcePeriod, ...]
    behind: SourcePeriod | None = None
    failure: SourceFailure | None = None
    operation: str | None = None
    warnings: tuple[str, ...] = ()
    left_out: tuple[str, ...] = ()
    verification: SourceVerification | None = None


class Sources:
    """The sources of all graphs. Changes return at once; :meth:`wait` waits for their snapshot."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def plan(self, upstream: Upstream) -> SourcePlan:
        """Proposes a mapping, or completes one. Changes nothing."""
        call = Call("POST", path("sources", "plan"), body=upstream._json())
        return build(SourcePlan, self._transport.json(call))

    def add(
        self,
        graph: str,
        upstream: Upstream,
        *,
        quiet: timedelta | None = None,
        limit: timedelta | None = None,
        allow_protected: bool = False,
        replace: bool = False,
        all_rows: bool = False,
        confirm: bool = False,
    ) -> Source:
        """Gives a typed graph a source. A new one can have the schema ``typed``, without types.

        With ``replace``, the filter and the mapping stay unless ``upstream`` has others, or
        ``all_rows`` drops the filter. If the graph would receive more than before, the call fails
        with the code ``confirmation_required`` and lists that, unless ``confirm`` is true.
        """
        body = _body(
            quietMs=quiet,
            limitMs=limit,
            allowProtected=allow_protected,
            replace=replace,
            allRows=all_rows,
            confirm=confirm,
        )
        return build(Source, self._write("PUT", graph, {**body, "upstream": upstream._json()}))

    def change_password(self, address: str, password: str) -> tuple[str, ...]:
        """Changes only the password, of all sources with this address. Returns their graphs."""
        body = {"address": address, "password": password}
        call = Call("POST", path("sources", "password"), body=body, is_idempotent=True)
        return tuple(self._transport.json(call)["graphs"])

    def get(self, graph: str) -> Source:
        """The source as it is now."""
        return build(Source, self._transport.json(Call("GET", path("graphs", graph, "source"))))

    def list(self, match: str | None = None) -> tuple[Source, ...]:
        """The sources by the name of their graph: all, or those of a pattern such as ``cust/*``."""
        found = pages(self._transport, path("sources"), "sources", match=match)
        return tuple(build(Source, each) for each in found)

    def touch(self, graph: str) -> Source:
        """Says that a refreshed source has changed."""
        return self._change(graph, "touch")

    def pause(self, graph: str) -> Source:
        """Stops at a committed position."""
        return self._change(graph, "pause")

    def resume(self, graph: str, *, skip: bool = False) -> Source:
        """Continues; with ``skip``, without the rows that the failure names."""
        return self._change(graph, "skip" if skip else "resume")

    def rebuild(self, graph: str) -> Source:
        """Asks for a new snapshot, with the rows that were skipped."""
        return self._change(graph, "rebuild")

    def migrate(self, graph: str) -> Source:
        """Asks for a new snapshot that may drop and convert properties."""
        return self._change(graph, "migrate")

    def confirm(self, graph: str) -> Source:
        """Allows the rebuild that a failure with the code ``confirmation_required`` describes."""
        return self._change(graph, "confirm")

    def verify(self, graph: str) -> Source:
        """Asks for a comparison with one snapshot, and a repair.

        The result is the ``verification`` of the source that :meth:`wait` returns.
        """
        return self._change(graph, "verify")

    def remove(self, graph: str) -> None:
        """Removes the source. The graph keeps its rows."""
        self._write("DELETE", graph, None)

    def wait(self, source: Source) -> Source:
        """Waits until no snapshot is pending, or an attempt has failed: check the ``state``.

        A source that is behind gets ten seconds to catch up.
        """
        now = source
        while now.state == "stale" and now.failure == source.failure:
            time.sleep(0.1)
            now = self.get(source.graph)
        limit = time.monotonic() + _CATCH_UP_SECONDS
        while now.state == "behind" and time.monotonic() < limit:
            time.sleep(0.1)
            now = self.get(source.graph)
        return now

    def _change(self, graph: str, action: str) -> Source:
        return build(Source, self._write("POST", graph, {"action": action}))

    def _write(self, method: str, graph: str, body: Any) -> Any:
        call = Call(method, path("graphs", graph, "source"), body=body, key=new_key())
        return self._transport.json(call)
