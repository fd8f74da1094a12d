"""A branch that lives as long as a ``with`` statement."""

from __future__ import annotations

import os
import signal
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ._frames import Frame
    from .graph import Graph
    from .models import Commit, Diff, Review
    from .result import Result


@contextmanager
def unwinding() -> Iterator[None]:
    """Lets SIGTERM unwind the block before it ends the process, unless the program handles it."""
    is_main = threading.current_thread() is threading.main_thread()
    if not is_main or signal.getsignal(signal.SIGTERM) != signal.SIG_DFL:
        yield
        return
    process, is_terminated = os.getpid(), False

    def unwind(number: int, _: object) -> None:
        nonlocal is_terminated
        is_terminated = True
        signal.signal(number, signal.SIG_DFL)
        if os.getpid() != process:  # a forked child must leave the block to its parent
            signal.raise_signal(number)
        raise SystemExit(128 + number)

    signal.signal(signal.SIGTERM, unwind)
    try:
        yield
    finally:
        if is_terminated:
            signal.raise_signal(signal.SIGTERM)
        elif signal.getsignal(signal.SIGTERM) is unwind:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)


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

    def load(
        self,
        nodes: Mapping[str, Frame] | None = None,
        edges: Mapping[str, Frame] | None = None,
        *,
        keys: Mapping[str, str] | None = None,
        message: str | None = None,
    ) -> Commit:
        """:meth:`Graph.load` on this branch."""
        return self.graph.load(nodes, edges, at=self.name, keys=keys, message=message)

    def diff(self, *, limit: int = 100) -> Diff:
        """What the branch has changed so far."""
        return self.graph.diff(self.base, self.name, limit=limit)
