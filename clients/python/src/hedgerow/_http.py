"""HTTP/1.1 connections to one server."""

from __future__ import annotations

import os
import re
import socket
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import IO, TYPE_CHECKING
from urllib.parse import urlsplit

from ._cancellation import Cancellation, shut_down
from ._platform import is_readable
from .errors import InvalidRequestError

if TYPE_CHECKING:
    import ssl

_CONNECT_MAX = 5.0
_IDLE_MAX = 32
_PART = 1 << 18
_LINE_MAX = 1 << 16
_FIELDS_MAX = 200
_PRINTABLE = re.compile("[ -~]*")
#: In the name of a form's part, as browsers escape them.
_ESCAPES = {code: f"%{code:02X}" for code in (*range(0x20), ord('"'))} | {ord("\\"): "\\\\"}

#: Bytes, and files that are sent from their start.
Body = Sequence[bytes | IO[bytes]]
#: By their names in lower case.
Headers = dict[str, str]


class ConnectionLostError(Exception):
    """The request may have arrived, but its response has not, or not completely."""


class NotConnectedError(ConnectionLostError):
    """Nothing was sent."""


class Response:
    """A response whose body is read while it arrives. Closing it early ends its connection.

    ``http.client`` parses headers as those of a mail, which was a third of a small call.
    """

    _connection: socket.socket | None = None

    def __init__(
        self, server: Connections, connection: socket.socket, method: str, url: str
    ) -> None:
        self.url = url
        self._server = server
        self._input = connection.makefile("rb")
        try:
            self.status = 100
            while self.status < 200:
                version, status, *_ = self._line().split(None, 2)
                if not version.startswith("HTTP/1."):
                    raise ValueError("the response is not HTTP")
                self.status, self.headers = int(status), self._fields()
            self._is_chunked = "chunked" in self.headers.get("transfer-encoding", "").lower()
            length = self.headers.get("content-length")
            #: Of the body; ``None`` if chunks or the end of the connection mark its end.
            self._length = None if length is None or self._is_chunked else int(length)
        except BaseException:
            self._input.close()
            raise
        if method == "HEAD" or self.status in (204, 304):
            self._is_chunked, self._length = False, 0
        self._is_last = (
            version == "HTTP/1.0" or "close" in self.headers.get("connection", "").lower()
        )
        self._connection = connection

    def _line(self) -> str:
        line = self._input.readline(_LINE_MAX)
        if not line.endswith(b"\n"):
            raise ValueError(
                "the response is incomplete" if line else "the server closed the connection"
            )
        return line.decode("latin-1").strip()

    def _fields(self) -> Headers:
        fields: Headers = {}
        for _ in range(_FIELDS_MAX):
            name, colon, value = self._line().partition(":")
            if not colon:
                return fields
            fields[name.lower()] = value.strip()
        raise ValueError("the response has too many headers")

    @property
    def is_closed(self) -> bool:
        return self._connection is None

    def chunks(self) -> Iterator[bytes]:
        """The parts of the body as they arrive (RFC 9112, 6 and 7.1)."""
        last = b""
        try:
            if self._is_chunked:
                while size := int(self._line().partition(";")[0], 16):
                    while size:
                        part = self._part(size)
                        size -= len(part)
                        yield part
                    self._line()
                self._fields()
            elif self._length is None:
                self._is_last = True
                yield from iter(lambda: self._input.read1(_PART), b"")
            else:
                while self._length:
                    last = self._part(self._length)
                    self._length -= len(last)
                    if self._length:
                        yield last
        except (OSError, ValueError) as error:
            self.close()
            raise ConnectionLostError(str(error)) from error
        # Its reader may stop at the last part, and the connection is ready for the next request.
        self._end(is_reusable=not self._is_last)
        if last:
            yield last

    def _part(self, size: int) -> bytes:
        if size < 0 or not (part := self._input.read1(min(size, _PART))):
            raise ValueError("the response is incomplete")
        return part

    def read(self) -> bytes:
        return b"".join(self.chunks())

    def close(self) -> None:
        self._end(is_reusable=False)

    __del__ = close

    def _end(self, is_reusable: bool) -> None:
        connection, self._connection = self._connection, None
        if connection:
            self._input.close()
            self._server.release(connection, is_reusable)


class Connections:
    """The connections to one server, which are kept between requests. Thread-safe."""

    def __init__(self, url: str, tls: ssl.SSLContext | None) -> None:
        self._idle: deque[socket.socket] = deque()
        self._open: set[socket.socket] = set()
        self._cancellations: dict[socket.socket, Cancellation] = {}
        parts = urlsplit(url)
        self.url = url
        self._tls = tls if parts.scheme == "https" else None
        self._address = (parts.hostname or "", parts.port or (443 if self._tls else 80))
        self._prefix = parts.path
        self._host = parts.netloc.rpartition("@")[2].encode("idna").decode()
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
        if not _PRINTABLE.fullmatch("".join(lines)):
            line = next(each for each in lines if not _PRINTABLE.fullmatch(each))
            raise InvalidRequestError(
                f"{line.split()[0].rstrip(':')} contains a character that HTTP cannot send",
                code="invalid_request",
                fix="use printable ASCII in tokens, keys and paths",
            )
        connection = self._kept() or self._connect(timeout or _CONNECT_MAX)
        if cancellation := Cancellation.current():
            self._cancellations[connection] = cancellation
            cancellation.use(connection)
        try:
            if connection.gettimeout() != timeout:
                connection.settimeout(timeout)
            _write(connection, "\r\n".join([*lines, "", ""]).encode(), body)
            return Response(self, connection, method, self.url + target)
        except BaseException as error:
            self.release(connection, False)
            if isinstance(error, (OSError, ValueError)):
                raise ConnectionLostError(str(error)) from error
            raise

    def _kept(self) -> socket.socket | None:
        if self._process != os.getpid():  # the parent of a fork goes on using its connections
            self.close()
            self._process = os.getpid()  # only now, or another thread could take one of them
        with suppress(IndexError):
            while is_readable(connection := self._idle.pop()):  # the server has closed it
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
        except BaseException as error:  # also Ctrl-C
            if connection:
                connection.close()
            if isinstance(error, OSError):
                raise NotConnectedError(str(error)) from error
            raise
        self._open.add(connection)
        return connection

    def release(self, connection: socket.socket, is_reusable: bool) -> None:
        if cancellation := self._cancellations.pop(connection, None):
            cancellation.use(None)
        if is_reusable and connection in self._open and len(self._idle) < _IDLE_MAX:
            self._idle.append(connection)
        else:
            self._open.discard(connection)
            connection.close()

    def abort(self) -> None:
        """Fails all requests that wait for the server."""
        for connection in self._open.copy():
            shut_down(connection)

    def close(self) -> None:
        """A response that is being read keeps its connection until it is closed."""
        self._idle.clear()
        for connection in self._open.copy():
            self.release(connection, False)

    # A thread that was connecting while its client was closed has left one more.
    __del__ = close


def _length(part: bytes | IO[bytes]) -> int:
    return len(part) if isinstance(part, bytes) else part.seek(0, os.SEEK_END)


def _write(connection: socket.socket, pending: bytes, body: Body) -> None:
    """A small request is one packet, so that the server wakes once."""
    for part in body:
        if isinstance(part, bytes):
            pending += part
            continue
        part.seek(0)
        while chunk := part.read(_PART):
            if not _sent(connection, pending + chunk):
                return
            pending = b""
    _sent(connection, pending)


def _sent(connection: socket.socket, data: bytes) -> bool:
    try:
        connection.sendall(data)
    except (
        OSError
    ):  # a server that refuses a request does not read its body, but its answer says why
        return False
    return True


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
