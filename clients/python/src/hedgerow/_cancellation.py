"""Lets another thread end a call, and learn whether it may have changed something."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

T = TypeVar("T")

_THREAD = threading.local()


class Cancellation:
    """The requests that one call has sent, and whether it may send more. Thread-safe.

    After :meth:`request`, a call begins no write. One that has begun goes on, because only its
    response tells the outcome. :meth:`abort` ends that too.

    Attributes:
        has_written: Whether a write may have reached a server.
        has_effect: Whether a write has succeeded.
        key: The idempotency key of the last write.
        stop: Asks the server to end the last request, if it can.
    """

    def __init__(self) -> None:
        self.has_written = self.has_effect = self.is_requested = False
        self.key: str | None = None
        self.stop: Callable[[], None] | None = None
        self.aborted = threading.Event()
        self._lock = threading.Lock()
        self._connection: socket.socket | None = None

    @staticmethod
    def current() -> Cancellation | None:
        """That of the call which this thread runs."""
        return getattr(_THREAD, "cancellation", None)

    def run(self, call: Callable[[], T]) -> T:
        _THREAD.cancellation = self
        try:
            return call()
        finally:
            _THREAD.cancellation = None

    def request(self) -> None:
        with self._lock:
            self.is_requested = True

    def admits(self, is_write: bool, key: str | None, stop: Callable[[], None] | None) -> bool:
        """Whether a request may be sent, which is then recorded."""
        with self._lock:
            if self.aborted.is_set() or (self.is_requested and not self.has_written):
                return False
            self.stop = stop
            if is_write:
                self.has_written, self.key = True, key
            return True

    def use(self, connection: socket.socket | None) -> None:
        """Names the connection that :meth:`abort` ends; ``None`` before others can take it."""
        with self._lock:
            self._connection = connection
        if self.aborted.is_set():
            self.abort()

    def abort(self) -> None:
        with self._lock:
            self.aborted.set()
            if self._connection:
                shut_down(self._connection)


def shut_down(connection: socket.socket) -> None:
    """Fails the thread that waits on a connection."""
    # the method of a socket with TLS would change state that the reader uses
    with suppress(OSError):
        socket.socket.shutdown(connection, socket.SHUT_RDWR)
