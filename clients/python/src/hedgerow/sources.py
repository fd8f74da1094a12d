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


@dataclass(frozen=True)
class Upstream:
    """What a source reads.

    Preview: this can change in any release.

    Attributes:
        address: Such as ``postgresql://reader@db/shop`` or ``s3://lake/shop``.
        mode: ``follow`` or ``refresh``. Default: it is followed where that is possible.
        tables: Names or patterns. Default: all.
        mapping: An edited mapping from a plan, instead of ``tables``.
        where: A column and a value, to which the tables with that column are restricted.
    """

    address: str
    password: str | None = field(default=None, repr=False)
    mode: str | None = None
    tables: Sequence[str] | None = None
    mapping: Sequence[Mapping[str, Any]] | None = None
    where: tuple[str, str] | None = None

    def _json(self) -> dict[str, Any]:
        where = self.where and {"column": self.where[0], "value": self.where[1]}
        return _body(**{**vars(self), "where": where})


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
class Source:
    """The source of a graph. Its ``state`` is ``fresh``, ``stale``, ``behind`` or ``paused``.

    Preview: this can change in any release.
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


class Sources:
    """The sources of all graphs. Changes return at once; :meth:`wait` waits for their snapshot.

    Preview: this can change in any release.
    """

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
    ) -> Source:
        """Gives a typed graph a source. A new one can have the schema ``typed``, without types."""
        body = _body(quietMs=quiet, limitMs=limit, allowProtected=allow_protected, replace=replace)
        return build(Source, self._write("PUT", graph, {**body, "upstream": upstream._json()}))

    def get(self, graph: str) -> Source:
        """The source as it is now."""
        return build(Source, self._transport.json(Call("GET", path("graphs", graph, "source"))))

    def list(self) -> tuple[Source, ...]:
        """All sources, by the name of their graph."""
        found = pages(self._transport, path("sources"), "sources")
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

    def remove(self, graph: str) -> None:
        """Removes the source. The graph keeps its rows."""
        self._write("DELETE", graph, None)

    def wait(self, source: Source) -> Source:
        """Waits until no snapshot is pending, or an attempt has failed: check the ``state``."""
        now = source
        while now.state == "stale" and now.failure == source.failure:
            time.sleep(0.1)
            now = self.get(source.graph)
        return now

    def _change(self, graph: str, action: str) -> Source:
        return build(Source, self._write("POST", graph, {"action": action}))

    def _write(self, method: str, graph: str, body: Any) -> Any:
        call = Call(method, path("graphs", graph, "source"), body=body, key=new_key())
        return self._transport.json(call)
