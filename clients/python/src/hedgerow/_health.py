"""Ends the calls to a node that is stopped, or whose machine is lost."""

from __future__ import annotations

import socket
import threading
import weakref
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any

import httpx

#: How long a call waits before its node is checked, and the time between two checks.
_INTERVAL = 0.5
#: Longer than a full garbage collection of a node.
_ANSWER_MAX = 3.0
_CONNECTED = ("connection.connect_tcp.complete", "connection.start_tls.complete")


class HealthCheck:
    """Asks one node for ``/healthz`` while a call waits for long.

    A stopped node closes no connection. A timeout cannot find it, because a query can take minutes
    without a byte.
    """

    def __init__(self, http: httpx.Client, url: str) -> None:
        self._http = http
        self._url = url
        self._lock = threading.Lock()
        self._sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()

    def trace(self, event: str, details: Mapping[str, Any]) -> None:
        """The extension ``trace`` of each request to the node. It records new connections."""
        if event in _CONNECTED:
            with self._lock:
                self._sockets.add(details["return_value"].get_extra_info("socket"))

    @contextmanager
    def during_call(self) -> Iterator[None]:
        """Ends all connections to the node if it does not answer a check meanwhile."""
        done = threading.Event()
        threading.Thread(target=self._check, args=(done,), daemon=True).start()
        try:
            yield
        finally:
            done.set()

    def _check(self, done: threading.Event) -> None:
        while not done.wait(_INTERVAL):
            if self._is_silent() and not done.is_set():
                with self._lock:
                    sockets = list(self._sockets)
                for each in sockets:
                    # the method of a socket with TLS would change state that the reader uses
                    with suppress(OSError):
                        socket.socket.shutdown(each, socket.SHUT_RDWR)

    def _is_silent(self) -> bool:
        try:
            self._http.get(
                self._url + "/healthz", timeout=_ANSWER_MAX, extensions={"trace": self.trace}
            )
        except (httpx.ConnectTimeout, httpx.ReadTimeout):
            return True
        except (httpx.TransportError, RuntimeError):
            # a node that shuts down refuses connections, and a closed client sends nothing
            return False
        return False
