"""Sends calls to a server or cluster, and repeats those that were lost."""

from __future__ import annotations

import json
import os
import tempfile
import time
import warnings
import weakref
import zipfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache, partial
from pathlib import Path
from typing import IO, Any, TypeVar
from urllib.parse import quote

from ._address import Address
from ._cancellation import Cancellation
from ._health import checked
from ._http import (
    Body,
    ConnectionLostError,
    Connections,
    Headers,
    NotConnectedError,
    Response,
    form,
)
from ._login import Login, explained
from ._tls import context
from .errors import (
    CancelledError,
    HedgerowError,
    InvalidRequestError,
    ServerError,
    UnavailableError,
    error_of,
)

T = TypeVar("T")

#: After these codes, the server asks to repeat the call.
_REPEATABLE = frozenset({"not_ready", "shutting_down", "overloaded", "moved"})
_PAGE = 1000
_FIRST_PAUSE = 0.05
_LONGEST_PAUSE = 1.0
#: How long a branch stays locked for the load of a server that is lost, in seconds.
_LOST_LOCK_MAX = 25.0
#: How long a request to end a call waits for a server that may be stopped, in seconds.
_CANCEL_MAX = 5.0
_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode


class IncompleteResponseError(UnavailableError):
    """The response ended too early. The transport repeats the call if it can."""

    def __init__(self, what: str) -> None:
        super().__init__(
            f"The connection was lost before the end of {what}",
            code="unavailable",
            fix="begin it again",
        )


@dataclass(slots=True)
class Call:
    """A request that can be sent again, to another server too.

    Attributes:
        body: A value for JSON, or a function that returns it for each attempt.
        files: Names and content of files. They are read from the start for each attempt.
        content: The body as it is, read from the start for each attempt.
        key: The idempotency key of a write. ``None`` for a read.
        is_key_generated: Whether a query has a key that its caller did not choose.
        is_idempotent: Whether it is a write that can be repeated without a key.
        token: Sent instead of the token of the connection.
        running: Returns the paths whose deletion ends the attempts on the server.
        timeout: The seconds for each read of the response.
    """

    method: str
    path: str
    query: Mapping[str, Any] = field(default_factory=dict)
    body: Any = None
    fields: Mapping[str, str | Sequence[str]] = field(default_factory=dict)
    files: Sequence[tuple[str, IO[bytes]]] = ()
    accept: str = "application/json"
    key: str | None = None
    is_key_generated: bool = False
    content: IO[bytes] | None = None
    lock_token: str | None = field(default=None, repr=False)
    is_idempotent: bool = False
    token: str | None = field(default=None, repr=False)
    running: Callable[[], Sequence[str]] | None = None
    timeout: float | None = None

    @property
    def is_write(self) -> bool:
        return self.key is not None or self.is_idempotent


def new_key() -> str:
    """An idempotency key."""
    return os.urandom(16).hex()


@lru_cache(maxsize=256)
def path(*segments: str) -> str:
    """A path of the API. Each segment is escaped."""
    return "/v1/" + "/".join(quote(segment, safe="") for segment in segments)


class Transport:
    """Connections to the servers of one cluster. Thread-safe.

    A call that was lost is repeated with the same idempotency key, on the next server if there are
    several. So a write happens once.
    """

    def __init__(
        self,
        address: Address,
        retry_seconds: float,
        locate: Callable[[bool], Address] | None = None,
    ) -> None:
        """``locate`` is asked before each attempt. It learns whether an earlier one was lost."""
        self.address = address
        self.is_managed = locate is not None
        #: The sign-in with which this client reads and writes the origins of clones.
        self.login = address.tokens if isinstance(address.tokens, Login) else None
        self._locate = locate
        self._retry_seconds = retry_seconds
        self._server = 0
        self._reached = False
        self._tls = context(address)
        self._servers: dict[str, Connections] = {}
        # In a notebook, people rarely close a client.
        self.close = weakref.finalize(self, _close, self._servers)
        self.close.atexit = locate is None  # a holder still sends requests at the exit

    def json(self, call: Call) -> Any:
        """The JSON of the response."""

        def read(response: Response) -> Any:
            with closing(response):
                content = response.read()
                try:
                    return json.loads(content)
                except ValueError as error:
                    raise _stranger(response, call) from error

        return self.send(call, read)

    def cancel(self, call: Call) -> None:
        """Tries once to end a call on the server."""
        if call.running:
            url = self.address.urls[self._server % len(self.address.urls)]
            with suppress(HedgerowError, ConnectionLostError):
                for attempt in call.running():
                    self._send_once(url, Call("DELETE", attempt, timeout=_CANCEL_MAX)).read()

    def send(self, call: Call, read: Callable[[Response], T]) -> T:
        """Sends the call and reads the response.

        ``read`` closes the response, now or later. If the response ends too early while ``read``
        runs, the call is repeated as a whole.
        """
        first_failure: float | None = None
        pause = _FIRST_PAUSE
        tried = 0
        arrived = was_lost = False
        unknown: HedgerowError | None = None  # of a write that may have had an effect
        cancellation = Cancellation.current()
        while True:
            tried += 1
            if cancellation and not self._is_admitted(
                cancellation, call, tried > 1 and not unknown
            ):
                raise unknown or CancelledError("The call was cancelled", code="cancelled")
            if self._locate:
                try:
                    self.address = self._locate(was_lost)
                except HedgerowError as error:
                    if unknown:
                        error.took_effect, error.idempotency_key = None, call.key
                    raise
            server = self._server
            url = self.address.urls[server % len(self.address.urls)]
            try:
                response = self._send_once(url, call)
                self._reached = arrived = True
                if not 200 <= response.status < 300:
                    with closing(response):
                        raise explained(_problem(response, call), self.address.tokens)
                result = read(response)
                if cancellation and call.is_write:
                    cancellation.has_effect = True
                return result
            except (ConnectionLostError, IncompleteResponseError) as error:
                refused = isinstance(error, NotConnectedError)
                arrived = arrived or not refused
                was_lost = was_lost or not refused
                failure = self._lost(url, call, arrived, error)
                if refused and not self._reached and tried >= len(self.address.urls):
                    raise failure from error
            except HedgerowError as error:
                if error.took_effect or not self._is_repeatable(error.code, call, was_lost):
                    if unknown and _hides_earlier_attempt(error):
                        error.took_effect, error.idempotency_key = None, call.key
                    raise
                failure = error
            if failure.code == "outcome_unknown":
                unknown = failure
            now = time.monotonic()
            self._server = server + 1
            first_failure = first_failure or now
            deadline = first_failure + self._retry_seconds
            if failure.code == "locked":
                deadline += _LOST_LOCK_MAX
            if now >= deadline:
                raise unknown or failure
            if tried % len(self.address.urls) == 0:  # else another server may answer at once
                sleep = cancellation.aborted.wait if cancellation else time.sleep
                sleep(min(pause, max(0.0, deadline - now)))
                pause = min(2 * pause, _LONGEST_PAUSE)

    def _is_admitted(self, cancellation: Cancellation, call: Call, is_new_attempt: bool) -> bool:
        """A cancelled call is repeated only to learn its outcome, and may still roll back."""
        if call.method == "DELETE" and not call.is_write:
            return not cancellation.aborted.is_set()
        stop = partial(self.cancel, call) if call.running else None
        return not (is_new_attempt and cancellation.is_requested) and cancellation.admits(
            call.is_write, call.key, stop
        )

    def _send_once(self, url: str, call: Call) -> Response:
        """Without another server, a call waits for this one even if it is stopped."""
        if not self.close.alive:
            raise InvalidRequestError(
                "The client was closed", code="invalid_request", fix="connect again"
            )
        server = self._servers.get(url) or self._servers.setdefault(
            url, Connections(url, self._tls)
        )
        request = (*self._request(call), call.timeout)
        if len(self.address.urls) > 1:
            return checked(server, lambda: server.send(*request))
        return server.send(*request)

    def _is_repeatable(self, code: str, call: Call, was_lost: bool) -> bool:
        """Whether the same call may have another outcome soon.

        If the leader of a cluster has a full disk, another member takes over. After a lost
        connection, a lock can be that of the earlier attempt.
        """
        return (
            code in _REPEATABLE
            or (code == "disk_full" and len(self.address.urls) > 1)
            or (code == "locked" and was_lost)
            or (code == "outcome_unknown" and call.is_write)
        )

    def _request(self, call: Call) -> tuple[str, str, dict[str, str], Body]:
        headers = {"User-Agent": "hedgerow-python", "Accept": call.accept}
        tokens = self.address.tokens
        if token := call.token or (tokens() if tokens else self.address.token):
            headers["Authorization"] = f"Bearer {token}"
        if call.key is not None:
            headers["Idempotency-Key"] = call.key
        if call.lock_token is not None:
            headers["X-Materialization-Lock-Token"] = call.lock_token
        body: Body = ()
        if call.files or call.fields:
            headers["Content-Type"], body = form(call.fields, call.files)
        elif call.content is not None:
            headers["Content-Type"], body = "application/octet-stream", [call.content]
        elif call.body is not None:
            value = call.body() if callable(call.body) else call.body
            headers["Content-Type"], body = "application/json", [_encode(value).encode()]
        query = "&".join(
            _parameter(name, _text(value))
            for name, value in call.query.items()
            if value is not None
        )
        return call.method, f"{call.path}?{query}" if query else call.path, headers, body

    def _lost(self, url: str, call: Call, arrived: bool, error: Exception) -> HedgerowError:
        if "CERTIFICATE_VERIFY_FAILED" in str(error):
            return UnavailableError(
                f"The certificate of {url} is not trusted ({error})",
                code="unavailable",
                fix="name its CA certificate with ca or HEDGEROW_CA",
                idempotency_key=call.key,
            )
        if not arrived:
            return UnavailableError(
                f"No server answers at {', '.join(self.address.urls)} ({error})",
                code="unavailable",
                fix="start one with 'hedgerow up', or check the address",
                idempotency_key=call.key,
            )
        return UnavailableError(
            f"The connection to {url} was lost ({error}), and no server answered"
            f" within {self._retry_seconds:g} s",
            code="outcome_unknown" if call.is_write else "unavailable",
            fix="check the server, then repeat the call"
            + (" with the same idempotency_key" if call.key else ""),
            took_effect=None if call.is_write else False,
            idempotency_key=call.key,
        )


def _hides_earlier_attempt(error: HedgerowError) -> bool:
    """Whether the call failed before it learned the outcome for its key, here or elsewhere."""
    return (
        isinstance(error, ServerError)
        or error.status in (0, 401, 403)
        or error.code in ("graph_not_found", "cancelled")
    )


def _close(servers: Mapping[str, Connections]) -> None:
    for server in list(servers.values()):
        server.close()


@lru_cache(maxsize=256)
def _parameter(name: str, value: str) -> str:
    return f"{quote(name)}={quote(value, safe='')}"


def _text(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _problem(response: Response, call: Call) -> HedgerowError:
    content = response.read()
    try:
        problem = json.loads(content)
        return error_of({"status": response.status, **problem}, write=call.is_write, key=call.key)
    except (ValueError, TypeError):
        return _stranger(response, call)


def _stranger(response: Response, call: Call) -> HedgerowError:
    """A proxy also fails a request that it has passed on, for example after its timeout."""
    is_refusal = 300 <= response.status < 500
    return ServerError(
        f"{response.url} answered with status {response.status}, but not like a Hedgerow server",
        code="unavailable",
        fix="check the address and any proxy",
        took_effect=None if call.is_write and not is_refusal else False,
        idempotency_key=call.key,
        status=response.status,
    )


def lines(response: Response) -> Iterator[bytes]:
    """The lines of a response. Only a line feed ends a line."""
    begun: list[bytes] = []
    for chunk in response.chunks():
        first, *others = chunk.split(b"\n")
        begun.append(first)
        if others:
            yield b"".join(begun)
            yield from others[:-1]
            begun = [others[-1]]
    if last := b"".join(begun):
        yield last


def items(page: Any, name: str, stacklevel: int = 3) -> Any:
    """The items of a page, with a warning if cells did not answer."""
    silent = {*page.get("silentCells", ()), *(each["cell"] for each in page.get("offline", ()))}
    if silent:
        message = f"The list of {name} is incomplete: no answer from {sorted(silent)}"
        warnings.warn(message, RuntimeWarning, stacklevel=stacklevel)
    return page[name]


def pages(
    transport: Transport,
    address: str,
    name: str,
    limit: int | None = None,
    token: str | None = None,
    **query: Any,
) -> Iterator[Any]:
    """The items of all pages, at most ``limit``."""
    after = None
    left = limit
    while left is None or left > 0:
        size = _PAGE if left is None else min(left, _PAGE)
        page = transport.json(
            Call("GET", address, {**query, "limit": size, "after": after}, token=token)
        )
        yield from items(page, name, stacklevel=4)
        after = page.get("next")
        left = None if left is None else left - len(page[name])
        if after is None:
            return


def download(transport: Transport, call: Call, file: str | os.PathLike[str]) -> Headers:
    """Writes a response of JSON lines to a file, which appears only when it is complete."""
    target = Path(file)
    partial = target.with_name(f"{target.name}.{new_key()[:8]}.part")

    def read(response: Response) -> Headers:
        with closing(response), partial.open("wb") as output:
            for line in lines(response):
                if line.startswith(b'{"problem":'):
                    raise error_of(json.loads(line)["problem"], write=False, key=None)
                output.write(line + b"\n")
        return response.headers

    try:
        headers = transport.send(replace(call, accept="application/x-ndjson"), read)
        partial.replace(target)
        return headers
    finally:
        partial.unlink(missing_ok=True)


def unpack(transport: Transport, call: Call, folder: str | os.PathLike[str]) -> Headers:
    """Unpacks a ZIP response into a new or empty directory, if the response is complete."""
    target = Path(folder)
    target.mkdir(parents=True, exist_ok=True)
    if any(target.iterdir()):
        raise FileExistsError(f"{target} is not empty: export to a new directory")

    def read(response: Response) -> Headers:
        with closing(response), tempfile.TemporaryFile(dir=target) as copy:
            copy.writelines(response.chunks())
            with zipfile.ZipFile(copy) as archive:
                if "problem.json" in archive.namelist():
                    raise error_of(json.loads(archive.read("problem.json")), write=False, key=None)
                archive.extractall(target)
        return response.headers

    return transport.send(replace(call, accept="application/zip"), read)


def json_lines(response: Response) -> Iterator[Any]:
    """The values of a response with one JSON value a line. Fails if the last line is incomplete."""
    begun: list[bytes] = []
    for chunk in response.chunks():
        complete, end, rest = chunk.rpartition(b"\n")
        if end:
            # one call for many lines is three times as fast as one for each
            text = b"".join([b"[", *begun, complete.replace(b"\n", b","), b"]"]).decode()
            begun.clear()
            yield from json.loads(text)
        begun.append(rest)
    if any(begun):
        raise ValueError("the last line is incomplete")


def events(response: Response) -> Iterator[tuple[str, Any]]:
    """The names and the JSON of server-sent events."""
    name, data = "message", b""
    for line in lines(response):
        if line.startswith(b"event:"):
            name = line[6:].strip().decode()
        elif line.startswith(b"data:"):
            data += line[5:].strip()
        elif not line.strip() and data:
            yield name, json.loads(data)
            name, data = "message", b""
