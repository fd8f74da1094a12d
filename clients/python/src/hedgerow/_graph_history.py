"""Branches, the commit log and diffs."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from . import _methods
from ._graph_base import GraphBase, View, view
from ._json import build
from ._transport import Call, new_key, pages
from .models import (
    Branch,
    Commit,
    Diff,
    NodeChange,
    ValueOrigin,
)
from .rules import Rules, lifetime_json
from .values import Node, Relationship, node_address, relationship_address

#: The most changes that the server puts on one page.
_DIFF_PAGE = 10_000


class HistoryMethods(GraphBase):
    def branches(self) -> list[Branch]:
        """The branches, ordered by name."""
        return [
            build(Branch, each)
            for each in pages(self._transport, self._path("branches"), "branches")
        ]

    def create_branch(
        self,
        name: str | None,
        at: View = "main",
        *,
        ttl: timedelta | None = None,
        delete_on_merge: bool = False,
        idempotency_key: str | None = None,
    ) -> Branch:
        """Creates a branch at a view. It expires ``ttl`` after its last commit, or when merged.

        For the name ``None``, the server picks one that the caller may create.
        """
        body = {"name": name, "from": view(at), "lifetime": lifetime_json(ttl, delete_on_merge)}
        return build(Branch, self._post("branches", body, idempotency_key))

    def protect(
        self, branch: str = "main", protected: bool = True, *, approvals: int | None = None
    ) -> Branch:
        """Protects a branch, so that only merged reviews and administrators can change it.

        With ``approvals``, that many other users must approve each review.
        """
        body = {"protected": protected, **({} if approvals is None else {"approvals": approvals})}
        call = Call("PUT", self._path("branches", branch), body=body, key=new_key())
        return build(Branch, self._transport.json(call))

    @property
    def rules(self) -> Rules:
        """Automatic merges, the lifetime of branches, and captions."""
        return Rules(self._transport, self._name)

    def delete_branch(self, name: str, *, idempotency_key: str | None = None) -> Branch:
        """Deletes a branch, whose forks get its parent as theirs.

        Only the name and the head of the result have a meaning.
        """
        call = Call("DELETE", self._path("branches", name), key=idempotency_key or new_key())
        return build(Branch, self._transport.json(call))

    def delete_branch_tree(self, name: str, *, idempotency_key: str | None = None) -> int:
        """Deletes a branch with all its forks and theirs. Returns their number, with the branch.

        Nothing is deleted if one of them is protected, standing, under review, or not yours to
        delete.
        """
        call = Call(
            "DELETE", self._path("branches", name, "tree"), key=idempotency_key or new_key()
        )
        return int(self._transport.json(call)["branches"])

    def log(self, at: str = "main", *, limit: int = 100) -> list[Commit]:
        """The newest commits of a branch, newest first."""
        found = pages(self._transport, self._path("log"), "commits", limit, on=at)
        return _methods.commit_list(build(Commit, each) for each in found)

    def history(
        self,
        node: Node | Relationship | str,
        key: Any = None,
        *,
        at: str = "main",
        limit: int = 100,
    ) -> list[NodeChange]:
        """The commits that changed a node or relationship, newest first.

        Pass a node or a relationship of a result, or the type and the key of a node. A composite
        key is a tuple. In an open graph, the key is the ``elementId()``.
        """
        query = {}
        if isinstance(node, Relationship):
            address = self._path("relationships", node.type, "history")
            query = relationship_address(node, key)
        else:
            address = self._path("nodes", *node_address(node, key), "history")
        found = pages(self._transport, address, "commits", limit, on=at, **query)
        return _methods.history_list(build(NodeChange, each) for each in found)

    def blame(
        self, entity: Node | Relationship | str, key: Any = None, *, at: View = "main"
    ) -> list[ValueOrigin]:
        """Who created a node or relationship, and who wrote each of its values.

        Pass a node or a relationship of a result, or the type and the key or caption of a node.
        """
        query: dict[str, Any] = {"at": view(at)}
        if not isinstance(entity, Relationship):
            query["type"], query["key"] = node_address(entity, key)
        else:
            query |= {"type": entity.type, **relationship_address(entity, key)}
        found = self._transport.json(Call("GET", self._path("blame"), query=query))
        return _methods.blame_list(build(ValueOrigin, each) for each in found["values"])

    def diff(self, before: View, after: View = "main", *, limit: int = 100) -> Diff:
        """The rows that differ between two views, with at most ``limit`` of them in detail."""
        ends = {"from": view(before), "to": view(after)}
        first = page = self._get("diff", **ends, limit=min(limit, _DIFF_PAGE))
        # Later pages name the commits, because a branch can move meanwhile.
        ends = {end: first[end] for end in ends}
        while (left := limit - len(first["changes"])) > 0 and page.get("next"):
            page = self._get("diff", **ends, limit=min(left, _DIFF_PAGE), after=page["next"])
            first["changes"] += page["changes"]
        return build(Diff, first | {"truncated": page["truncated"]})
