"""A branch that lives as long as a ``with`` statement."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeVar

if TYPE_CHECKING:
    from ._frames import Frame
    from .graph import Graph
    from .models import Commit, Diff, Review
    from .result import Result
    from .transaction import Transaction

T = TypeVar("T")


@dataclass
class Draft:
    """The branch of :meth:`Graph.branch`. All methods of the graph reach it with ``at=draft.name``.

    Attributes:
        graph: Its graph.
        name: The name of the branch.
        base: The commit where it began.
        merged: After the ``with`` statement, the result of its merge.
        review: After the ``with`` statement, its review.
    """

    graph: Graph
    name: str
    base: str
    merged: Commit | None = None
    review: Review | None = None

    def query(
        self,
        cypher: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        message: str | None = None,
    ) -> Result:
        """:meth:`Graph.query` on this branch."""
        return self.graph.query(cypher, parameters, at=self.name, message=message)

    def transaction(self, *, message: str | None = None) -> Transaction:
        """:meth:`Graph.transaction` on this branch."""
        return self.graph.transaction(at=self.name, message=message)

    def run_transaction(
        self, function: Callable[[Transaction], T], *, message: str | None = None
    ) -> T:
        """:meth:`Graph.run_transaction` on this branch."""
        return self.graph.run_transaction(function, at=self.name, message=message)

    def load(
        self,
        nodes: Mapping[str, Frame] | None = None,
        edges: Mapping[str, Frame] | None = None,
        *,
        message: str | None = None,
    ) -> Commit:
        """:meth:`Graph.load` on this branch."""
        return self.graph.load(nodes, edges, at=self.name, message=message)

    def diff(self, *, limit: int = 100) -> Diff:
        """What the branch has changed so far."""
        return self.graph.diff(self.base, self.name, limit=limit)
