"""Durable operations of the server."""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from ._http import ConnectionLostError, Response
from ._json import build
from ._transport import Call, IncompleteResponseError, Transport, events, new_key, path
from .errors import CancelledError, HedgerowError, error_of
from .models import Failure, Progress, Step, Target
from .progress import ProgressBar

_ENDED = frozenset({"succeeded", "failed", "cancelled", "expired"})


class OperationError(HedgerowError):
    """An operation failed. ``operation`` has its steps."""

    operation: Operation


@dataclass(frozen=True)
class Operation:
    """Background work of the server, which continues after a restart.

    The object is a snapshot. :meth:`wait` and :meth:`refresh` return newer ones.
    """

    id: str
    kind: str
    state: str
    targets: tuple[Target, ...] = ()
    steps: tuple[Step, ...] = ()
    progress: Progress | None = None
    output: Any = None
    failure: Failure | None = None
    actor: str = ""
    created_at: datetime | None = None
    ended_at: datetime | None = None
    _transport: Transport | None = field(default=None, repr=False, compare=False)

    @property
    def ended(self) -> bool:
        """Whether it has ended, in whatever way."""
        return self.state in _ENDED

    def refresh(self) -> Operation:
        """The operation as it is now."""
        return self._of(self._connection.json(Call("GET", path("operations", self.id))))

    def cancel(self) -> Operation:
        """Requests cancellation. The operation stops at its next step."""
        call = Call("POST", path("operations", self.id, "cancel"), key=new_key())
        return self._of(self._connection.json(call))

    def changes(self) -> Iterator[Operation]:
        """The operation after each change, until it ends. Continues after a lost connection."""
        call = Call("GET", path("operations", self.id, "events"), accept="text/event-stream")
        last = self
        while not last.ended:
            response = self._connection.send(call, lambda each: each)
            with closing(response):
                try:
                    for name, data in events(response):
                        if name == "problem":
                            raise error_of(data, write=False, key=None)
                        last = self._of(data)
                        yield last
                except ConnectionLostError:
                    continue  # the server sends the present state first

    def wait(self, *, progress: bool | None = None) -> Operation:
        """Waits until the operation has succeeded, and shows its progress.

        Args:
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.

        Raises:
            OperationError: It failed.
            CancelledError: It was cancelled.
        """
        last = self
        with ProgressBar(self.kind, progress) as bar:
            for last in self.changes():
                bar.update(last.progress or Progress(0))
        if last.state == "succeeded":
            return last
        if last.state == "cancelled":
            raise CancelledError(
                f"The operation {self.kind} ({self.id}) was cancelled", code="cancelled"
            )
        failure = last.failure or Failure(last.state, f"it is {last.state}")
        error = OperationError(
            f"The operation {self.kind} ({self.id}) failed: {failure.detail}", code=failure.code
        )
        error.operation = last
        raise error

    def __getstate__(self) -> dict[str, Any]:
        return {**self.__dict__, "_transport": None}  # connections stay in their process

    @property
    def _connection(self) -> Transport:
        if self._transport is None:
            raise ValueError("This operation is not attached to a client")
        return self._transport

    def _of(self, json: Any) -> Operation:
        return operation_of(self._connection, json)


def operation_of(transport: Transport, json: Any) -> Operation:
    """The operation for the JSON of the server."""
    return replace(build(Operation, json), _transport=transport)


def await_written(call: Call, transport: Transport, title: str, shown: bool | None) -> Any:
    """Sends a long write, shows its progress, and returns the JSON of its result."""
    # A proposal counts bytes, and names its step or file in place of a unit.
    unit = "bytes, " if call.path.endswith("/proposal") else ""

    def read(response: Response) -> Any:
        with closing(response):
            for name, data in events(response):
                if name == "progress":
                    progress = build(Progress, data)
                    bar.update(replace(progress, unit=unit + progress.unit))
                elif name in ("written", "proposal"):
                    return data
                elif name == "problem":
                    raise error_of(data, write=True, key=call.key)
        raise IncompleteResponseError(title)

    with ProgressBar(title, shown) as bar:
        result = transport.send(replace(call, accept="text/event-stream"), read)
    for warning in result.get("written", result).get("warnings", ()):
        warnings.warn(warning, RuntimeWarning, stacklevel=3)
    return result
