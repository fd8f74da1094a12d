"""HTTP/1.1 connections to one node, on ``http.client``."""

from __future__ import annotations

import http.client
import os
import re
import select
import socket
import ssl
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import IO
from urllib.parse import urlsplit

from .errors import InvalidRequestError

_CONNECT_MAX = 5.0
_IDLE_MAX = 32
_PART = 1 << 18
_PRINTABLE = re.compile("[ -~]*")
#: In the name of a form's part, as browsers escape them.
_ESCAPES = {code: f"%{code:02X}" for code in (*range(0x20), ord('"'))} | {ord("\\"): "\\\\"}

#: Bytes, and files that are sent from their start.
Body = Sequence[bytes | IO[bytes]]
Headers = http.client.HTTPMessage


class ConnectionLostError(Exception):
    """The request may have arrived, but its response has not, or not completely."""


class NotConnectedError(ConnectionLostError):
    """Nothing was sent."""


class Response:
    """A response whose body is read while it arrives. Closing it early ends its connection."""

    def __init__(
        self, node: Connections, connection: socket.socket, raw: http.client.HTTPResponse, url: str
    ) -> None:
        self._node = node
        self._connection: socket.socket | None = connection
        self._raw = raw
        self.url = url
        self.status = raw.status
        self.headers = raw.headers

    @property
    def is_closed(self) -> bool:
        return self._connection is None

    def chunks(self) -> Iterator[bytes]:
        """The parts of the body as they arrive."""
        raw = self._raw
        try:
            while chunk := raw.read1(_PART):
                if raw.length == 0:
                    # the reader may stop here, and the connection is ready for the next request
                    self._end(is_complete=True)
                    yield chunk
                    return
                yield chunk
        except (OSError, http.client.HTTPException) as error:
            self.close()
            raise ConnectionLostError(str(error) or type(error).__name__) from error
        is_complete = not raw.length
        self._end(is_complete)
        if not is_complete:
            raise ConnectionLostError("the response is incomplete")

    def read(self) -> bytes:
        return b"".join(self.chunks())

    def close(self) -> None:
        self._end(is_complete=False)

    __del__ = close

    def _end(self, is_complete: bool) -> None:
        connection, self._connection = self._connection, None
        if connection:
            self._raw.close()
            self._node.release(connection, is_complete and not self._raw.will_close)


class Connections:
    """The connections to one node, which are kept between requests. Thread-safe."""

    def __init__(self, url: str, tls: ssl.SSLContext | None) -> None:
        parts = urlsplit(url)
        self.url = url
        self._tls = tls if parts.scheme == "https" else None
        self._address = (parts.hostname or "", parts.port or (443 if self._tls else 80))
        self._prefix = parts.path
        self._host = parts.netloc.rpartition("@")[2].encode("idna").decode()
        self._idle: deque[socket.socket] = deque()
        self._open: set[socket.socket] = set()
        self._process = os.getpid()

    def send(
        self,
        method: str,
        target: str,
        headers: Mapping[str, str],
        body: Body = (),
        timeout: float | None = None,
    ) -> Response:
        """Returns when the headers of the response have arrived.

        Args:
            method: Of HTTP.
            target: The path with its query, escaped.
            headers: Without ``Host`` and ``Content-Length``.
            body: Its parts.
            timeout: For each read. A query can take minutes without a byte.
        """
        lines = [f"{method} {self._prefix}{target} HTTP/1.1", f"Host: {self._host}"]
        lines += [f"{name}: {value}" for name, value in headers.items()]
        if body or method != "GET":
            lines.append(f"Content-Length: {sum(map(_length, body))}")
        for line in lines:
            if not _PRINTABLE.fullmatch(line):
                raise InvalidRequestError(
                    f"{line.split()[0].rstrip(':')} has a character that HTTP cannot send",
                    code="invalid_request",
                    fix="use printable ASCII in tokens, keys and paths",
                )
        connection = self._kept() or self._connect(timeout or _CONNECT_MAX)
        raw = http.client.HTTPResponse(connection, method=method)
        try:
            if connection.gettimeout() != timeout:
                connection.settimeout(timeout)
            # A node that refuses a request does not read its body, but its answer says why.
            with suppress(BrokenPipeError, ConnectionResetError, ssl.SSLEOFError):
                _write(connection, "\r\n".join([*lines, "", ""]).encode(), body)
            raw.begin()
            return Response(self, connection, raw, self.url + target)
        except BaseException as error:
            raw.close()
            self.release(connection, False)
            if isinstance(error, (OSError, http.client.HTTPException)):
                raise ConnectionLostError(str(error) or type(error).__name__) from error
            raise

    def _kept(self) -> socket.socket | None:
        if self._process != os.getpid():  # the parent of a fork goes on using its connections
            self._process = os.getpid()
            self.close()
        with suppress(IndexError):
            while _is_readable(connection := self._idle.pop()):  # the node has closed it
                self.release(connection, False)
            return connection
        return None

    def _connect(self, timeout: float) -> socket.socket:
        connection = None
        try:
            connection = socket.create_connection(self._address, timeout)
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            # These options detect a machine that is gone, after about 30 s.
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            for name, value in (("TCP_KEEPIDLE", 15), ("TCP_KEEPINTVL", 5), ("TCP_KEEPCNT", 3)):
                if hasattr(socket, name):
                    connection.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)
            if self._tls:
                connection = self._tls.wrap_socket(connection, server_hostname=self._address[0])
        except OSError as error:
            if connection:
                connection.close()
            raise NotConnectedError(str(error)) from error
        self._open.add(connection)
        return connection

    def release(self, connection: socket.socket, is_reusable: bool) -> None:
        if is_reusable and connection in self._open and len(self._idle) < _IDLE_MAX:
            self._idle.append(connection)
        else:
            self._open.discard(connection)
            connection.close()

    def abort(self) -> None:
        """Fails all requests that wait for the node."""
        for connection in self._open.copy():
            # the method of a socket with TLS would change state that the reader uses
            with suppress(OSError):
                socket.socket.shutdown(connection, socket.SHUT_RDWR)

    def close(self) -> None:
        """A response that is being read keeps its connection until it is closed."""
        self._idle.clear()
        for connection in self._open.copy():
            self.release(connection, False)


def _is_readable(connection: socket.socket) -> bool:
    if not hasattr(select, "poll"):  # Windows
        return bool(select.select([connection], [], [], 0)[0])
    poll = select.poll()
    poll.register(connection, select.POLLIN)
    return bool(poll.poll(0))


def _length(part: bytes | IO[bytes]) -> int:
    return len(part) if isinstance(part, bytes) else part.seek(0, os.SEEK_END)


def _write(connection: socket.socket, pending: bytes, body: Body) -> None:
    """A small request is one packet, so that the node wakes once."""
    for part in body:
        if isinstance(part, bytes):
            pending += part
            continue
        part.seek(0)
        while chunk := part.read(_PART):
            connection.sendall(pending + chunk)
            pending = b""
    connection.sendall(pending)


def form(
    fields: Mapping[str, str | Sequence[str]], files: Sequence[tuple[str, IO[bytes]]]
) -> tuple[str, Body]:
    """The media type and the body of a form (RFC 7578), whose files are the parts ``file``."""
    boundary = os.urandom(16).hex()
    head = f"--{boundary}\r\nContent-Disposition: form-data; name="
    parts: list[bytes | IO[bytes]] = [
        f'{head}"{name}"\r\n\r\n{value}\r\n'.encode()
        for name, values in fields.items()
        for value in ([values] if isinstance(values, str) else values)
    ]
    for name, content in files:
        file = f'"file"; filename="{name.translate(_ESCAPES)}"'
        kind = "Content-Type: application/octet-stream"
        parts += [f"{head}{file}\r\n{kind}\r\n\r\n".encode(), content, b"\r\n"]
    return f"multipart/form-data; boundary={boundary}", [*parts, f"--{boundary}--\r\n".encode()]
