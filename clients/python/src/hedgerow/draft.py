"""A branch that lives as long as a ``with`` statement."""

from __future__ import annotations

import os
import signal
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeVar

from .errors import ConflictError, HedgerowError, InvalidRequestError, NotFoundError

if TYPE_CHECKING:
    from ._frames import Frame
    from .graph import Graph
    from .models import Commit, Diff, Review
    from .result import Result
    from .transaction import Transaction

T = TypeVar("T")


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
        relationships: Mapping[str, Frame] | None = None,
        *,
        keys: Mapping[str, str] | None = None,
        message: str | None = None,
    ) -> Commit:
        """:meth:`Graph.load` on this branch."""
        return self.graph.load(nodes, relationships, at=self.name, keys=keys, message=message)

    def diff(self, *, limit: int = 100) -> Diff:
        """What the branch has changed so far."""
        return self.graph.diff(self.base, self.name, limit=limit)


def drafted(
    graph: Graph, name: str | None, of: str, then: str, message: str | None
) -> Iterator[Draft]:
    """The life of the branch of :meth:`Graph.branch`."""
    if then not in ("merge", "review") and (message or then not in ("keep", "discard")):
        raise InvalidRequestError(
            f"Invalid combination of then={then!r} and message",
            code="invalid_request",
            fix="use 'merge' or 'review', or 'keep' or 'discard' without a message",
        )
    with unwinding():
        try:
            created = graph.create_branch(name or None, of)
        except ConflictError as error:
            if name:
                error.fix = f"leave the name out, or call delete_branch({name!r}) if left over"
            raise
        draft = Draft(graph, created.name, created.commit)
        try:
            yield draft
        except BaseException:
            with suppress(HedgerowError):
                graph.delete_branch(draft.name)
            raise
    if then == "merge":
        try:
            draft.merged = graph.merge(draft.name, of, message=message)
        except HedgerowError as error:
            error.fix = (
                f"the branch {draft.name!r} was kept: merge it with resolutions, or delete it"
            )
            raise
    elif then == "review":
        draft.review = graph.reviews.open(draft.name, of, message=message or "")
    if then in ("merge", "discard"):
        with suppress(NotFoundError):  # a rule of the graph can have deleted it
            graph.delete_branch(draft.name)
