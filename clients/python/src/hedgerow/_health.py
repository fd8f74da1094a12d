"""Ends the calls to a server that is stopped, or whose machine is lost."""

from __future__ import annotations

import threading
import time
import weakref
from collections.abc import Callable

from ._http import ConnectionLostError, Connections, Response

#: How long a call waits before its server is checked, and the time between two checks.
_INTERVAL = 0.5
#: Longer than a full garbage collection of a server.
_ANSWER_MAX = 3.0


def checked(server: Connections, send: Callable[[], Response]) -> Response:
    """Sends a request, and asks the server for ``/healthz`` until the response is closed.

    A stopped server closes no connection. A timeout cannot detect it, as a query can take minutes
    without a byte. If the server does not answer a check, all connections to it end.
    """
    is_sending = True
    # a stream that its user has dropped needs no check
    responses: weakref.WeakSet[Response] = weakref.WeakSet()

    def is_open() -> bool:
        return is_sending or any(not each.is_closed for each in responses)

    def check() -> None:
        while is_open():
            time.sleep(_INTERVAL)
            if is_open() and _is_silent(server) and is_open():
                server.abort()

    threading.Thread(target=check, daemon=True).start()
    try:
        response = send()
        responses.add(response)
        return response
    finally:
        is_sending = False


def _is_silent(server: Connections) -> bool:
    try:
        server.send("GET", "/healthz", {}, timeout=_ANSWER_MAX).read()
    except ConnectionLostError as error:
        # a server that shuts down refuses connections
        return isinstance(error.__cause__, TimeoutError)
    return False
