"""What a graph does without a person, and how it names its nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any, overload

from ._durations import milliseconds
from ._json import build
from ._transport import Call, Transport, new_key, path


@dataclass(frozen=True, slots=True)
class MergeRule:
    """The limits within which reviews are merged without a person."""

    rows: int
    deletions: int
    rows_per_hour: int
    deletions_per_hour: int
    labels: tuple[str, ...] | None = None
    updates: dict[str, tuple[str, ...]] = field(default_factory=dict)
    attach: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Lifetime:
    """When a branch is deleted."""

    ttl_seconds: int | None = None
    delete_on_merge: bool = False


@dataclass(frozen=True, slots=True)
class GraphRules:
    """The rules by protected branch, by prefix of branches, and by label."""

    merges: dict[str, MergeRule]
    lifetimes: dict[str, Lifetime]
    captions: dict[str, str]


def lifetime_json(ttl: timedelta | None, delete_on_merge: bool) -> dict[str, Any] | None:
    """A lifetime for a request; none if the branch would not end."""
    if ttl is None and not delete_on_merge:
        return None
    seconds = None if ttl is None else milliseconds(ttl) // 1000
    return {"ttlSeconds": seconds, "deleteOnMerge": delete_on_merge or None}


@overload
def _names(names: Sequence[str]) -> list[str]: ...
@overload
def _names(names: None) -> None: ...
def _names(names: Sequence[str] | None) -> list[str] | None:
    """A string is one name, and not a sequence of letters."""
    return None if names is None else [names] if isinstance(names, str) else list(names)


class Rules:
    """The rules of one graph: :attr:`Graph.rules`. Changes need the right to administer."""

    def __init__(self, transport: Transport, graph: str) -> None:
        self._transport = transport
        self._path = path("graphs", graph, "rules")

    def get(self) -> GraphRules:
        """All rules."""
        return build(GraphRules, self._transport.json(Call("GET", self._path)))

    def merge(
        self,
        branch: str = "main",
        *,
        rows: int | None,
        deletions: int | None = None,
        rows_per_hour: int | None = None,
        deletions_per_hour: int | None = None,
        labels: Sequence[str] | None = None,
        updates: Mapping[str, Sequence[str]] | None = None,
        attach: Sequence[str] | None = None,
    ) -> GraphRules:
        """Lets small reviews into a protected branch merge themselves. ``rows=None`` ends that.

        A rule merges new nodes and the relationships among them. ``updates`` has, by label or
        relationship type, the properties of existing rows that may change, and ``attach`` the
        types of relationships that may end at existing nodes.
        """
        limits = {
            "rows": rows,
            "deletions": deletions,
            "rowsPerHour": rows_per_hour,
            "deletionsPerHour": deletions_per_hour,
            "labels": _names(labels),
            "updates": updates and {label: _names(names) for label, names in updates.items()},
            "attach": _names(attach),
        }
        given = {name: value for name, value in limits.items() if value is not None}
        return self._change("merges", branch, given or None)

    def lifetime(
        self, prefix: str, *, ttl: timedelta | None = None, delete_on_merge: bool = False
    ) -> GraphRules:
        """Sets when new and existing branches with a prefix are deleted. Default: never."""
        return self._change("lifetimes", prefix, lifetime_json(ttl, delete_on_merge))

    def caption(self, label: str, property: str | None) -> GraphRules:
        """Names the nodes of a label by a property, or with ``None`` as usual."""
        return self._change("captions", label, property)

    def _change(self, kind: str, name: str, rule: Any) -> GraphRules:
        call = Call("POST", self._path, body={kind: {name: rule}}, key=new_key())
        return build(GraphRules, self._transport.json(call))
