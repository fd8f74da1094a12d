"""Ends the calls to a node that is stopped, or whose machine is lost."""

from __future__ import annotations

import socket
import threading
import time
import weakref
from collections.abc import Callable, Mapping
from contextlib import suppress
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

    def send(self, request: httpx.Request) -> httpx.Response:
        """Sends the request, and checks the node until the response is closed.

        If the node does not answer a check, all connections to it end.
        """
        request.extensions["trace"] = self._trace
        is_sending = True
        # a stream that its user has dropped needs no check
        responses: weakref.WeakSet[httpx.Response] = weakref.WeakSet()

        def is_open() -> bool:
            return is_sending or any(not each.is_closed for each in responses)

        threading.Thread(target=self._check, args=(is_open,), daemon=True).start()
        try:
            response = self._http.send(request, stream=True)
            responses.add(response)
            return response
        finally:
            is_sending = False

    def _trace(self, event: str, details: Mapping[str, Any]) -> None:
        if event in _CONNECTED:
            with self._lock:
                self._sockets.add(details["return_value"].get_extra_info("socket"))

    def _check(self, is_open: Callable[[], bool]) -> None:
        while is_open():
            time.sleep(_INTERVAL)
            if is_open() and self._is_silent() and is_open():
                with self._lock:
                    sockets = list(self._sockets)
                for each in sockets:
                    # the method of a socket with TLS would change state that the reader uses
                    with suppress(OSError):
                        socket.socket.shutdown(each, socket.SHUT_RDWR)

    def _is_silent(self) -> bool:
        try:
            self._http.get(
                self._url + "/healthz", timeout=_ANSWER_MAX, extensions={"trace": self._trace}
            )
        except (httpx.ConnectTimeout, httpx.ReadTimeout):
            return True
        except (httpx.TransportError, RuntimeError):
            # a node that shuts down refuses connections, and a closed client sends nothing
            return False
        return False
