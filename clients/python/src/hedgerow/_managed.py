"""Starts or joins the server of a directory, and holds it (docs/internals/clients.md)."""

from __future__ import annotations

import hmac
import json
import os
import re
import secrets
import shutil
import socket
import subprocess
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

import hedgerow

from . import _platform, _registry
from ._version import VERSION

if TYPE_CHECKING:
    from ._address import Address

_LOOPBACK = "127.0.0.1"
_POLL = 0.005
#: The launcher of a clone builds first.
_START_MAX = 600.0
#: How long another process may have the directory without taking holds: it starts or stops.
_LOCKED_MAX = 60.0
_UNREGISTERED_POLLS = 1000
_ANSWER_MAX = 10.0
_RESTARTS_A_MINUTE = 3
#: Of a database, of a restored one, and of one whose first start has not got that far.
_MARKS = ("store/FORMAT", "restored", "logs/server.out")
#: What a new directory can contain.
_HARMLESS = {"logs", "lost+found", ".gitkeep", ".gitignore", ".DS_Store"}
_OUTPUT_MAX = 1 << 20
#: A start can unpack the library of the store.
_FREE_MIN = 32 << 20


class _Hold:
    """A connection to a server that has proved that it knows the directory's token."""

    def __init__(self, directory: Path) -> None:
        """Raises OSError, ValueError or KeyError unless such a server listens."""
        self._announcement = directory / "server.json"
        announced = _registry.entry_of(_platform.home(os.environ), directory)
        port, self._pid = announced["holds"], announced["pid"]
        from ._address import Address

        self.token = (directory / "token").read_text("utf-8").strip()

        def proof(role: str, nonce: str) -> bytes:
            text = f"{role} {port} {nonce}".encode()
            return hmac.new(self.token.encode(), text, "sha256").hexdigest().encode()

        self.socket = socket.create_connection((_LOOPBACK, port), _ANSWER_MAX)
        try:
            own = secrets.token_hex(16)
            self.socket.sendall(b"%s %s\n" % (own.encode(), proof("holder", self.line())))
            given, _, welcome = self.line().partition(" ")
            if not hmac.compare_digest(given.encode(), proof("server", own)):
                raise ValueError("the listener does not know the token")
            self.welcome: dict[str, Any] = json.loads(welcome)
            self.address = Address((self.welcome["url"],), self.token)
        except BaseException:
            self.socket.close()
            raise

    def line(self) -> str:
        """The server sends one line for each message, so nothing follows it."""
        data = b""
        while not data.endswith(b"\n"):
            more = self.socket.recv(1 << 16)
            if not more or len(data) > _OUTPUT_MAX:
                raise ConnectionError("the server has ended the hold")
            data += more
        return data.decode().strip()

    def is_alive(self) -> bool:
        """Whether the process still has its end, and so its ports."""
        if not _platform.is_readable(self.socket):
            return True
        self.socket.setblocking(False)
        try:
            return bool(self.socket.recv(1, socket.MSG_PEEK))
        except OSError as error:
            return isinstance(error, BlockingIOError)
        finally:
            self.socket.settimeout(_ANSWER_MAX)

    def release(self) -> None:
        """Returns when the server has counted it, and after the last hold when it has exited."""
        with self.socket, suppress(OSError):
            self.socket.shutdown(socket.SHUT_WR)
            self.socket.settimeout(_LOCKED_MAX)
            self.socket.recv(1)
        if not os.path.exists(self._announcement):
            _platform.await_files_closed(self._pid)


class ManagedServer:
    """The server of a directory, which runs while some process holds it. Thread-safe."""

    def __init__(self, directory: Path, settings: Mapping[str, str]) -> None:
        self.directory = directory
        self._output = directory / "logs" / "server.out"
        self._settings = dict(settings)
        self._lock = threading.Lock()
        self._hold: _Hold | None = None
        self._read_from = 0
        self._unregistered = 0
        self._restarts: list[float] = []
        self._is_closed = False
        self._token = ""
        self._take()

    def _take(self) -> _Hold:
        directory = self.directory
        try:
            if not self._token:
                _prepare(directory)
            elif _token(directory) != self._token:
                raise hedgerow.ConflictError(
                    f"{directory} was deleted or moved while it was open",
                    code="wrong_state",
                    fix="open it again",
                )
            return self._adopt(self._join_or_start())
        except PermissionError as error:
            raise hedgerow.AccessError(
                f"Permission denied for {error.filename}",
                code="forbidden",
                fix="choose a directory of your own, or change its permissions",
            ) from error
        except OSError as error:
            raise hedgerow.ServerError(
                f"Cannot use {directory}: {error.strerror}",
                code="input_output",
                fix="free some disk space, or choose another directory",
            ) from error

    def address(self, was_lost: bool = False) -> Address:
        """Where the server is. It is started again if it has ended.

        Args:
            was_lost: The caller wants to repeat a request that a server may have died of.
        """
        with self._lock:
            return self._held(was_lost).address

    def bolt_port(self) -> int:
        """0 if Bolt is off."""
        with self._lock:
            return int(self._held().welcome["boltPort"])

    def release(self) -> None:
        with self._lock:
            self._is_closed = True
            if self._hold:
                self._hold.release()
                self._hold = None

    def forked(self) -> None:
        """Leaves the hold to the parent. The next call takes another one."""
        self._lock = threading.Lock()
        if self._hold:
            self._hold.socket.close()
            self._hold = None

    def _held(self, was_lost: bool = False) -> _Hold:
        if self._is_closed:
            raise hedgerow.InvalidRequestError(
                f"{self.directory} was closed", code="invalid_request", fix="open it again"
            )
        if self._hold and not self._hold.is_alive():
            self._hold.socket.close()
            self._hold = None
            self._restarts.append(time.monotonic())
            if was_lost and "OutOfMemoryError" in self._printed():
                heap = self._settings.get("heap", "its default, a quarter of the memory")
                raise hedgerow.ServerError(
                    f"The server of {self.directory} ran out of memory during the call",
                    code="limit_exceeded",
                    fix=f"open it with a larger heap: raise the setting heap above {heap}",
                )
        if self._hold:
            return self._hold
        self._restarts = [each for each in self._restarts if each > time.monotonic() - 60]
        if len(self._restarts) > _RESTARTS_A_MINUTE:
            raise self._ended(f"has exited {len(self._restarts)} times within a minute")
        return self._take()

    def _adopt(self, hold: _Hold) -> _Hold:
        running = hold.welcome["settings"]
        own = {**self._settings, "version": VERSION}
        theirs = {**running, "version": hold.welcome["version"].replace("-SNAPSHOT", "+snapshot")}
        if differing := [
            f"{name} {_shown(name, theirs.get(name))}, not {_shown(name, value)}"
            for name, value in own.items()
            if theirs.get(name) != value
        ]:
            hold.release()
            raise hedgerow.ConflictError(
                f"The server of {self.directory} runs with {'; '.join(differing)}",
                code="wrong_state",
                fix="pass the same settings, or close it in all other processes first",
            )
        # after a crash it comes back as it was, whichever holder starts it
        self._settings = running
        self._read_from = self._output.stat().st_size
        self._hold, self._token = hold, hold.token
        return hold

    def _join_or_start(self) -> _Hold:
        begun = time.monotonic()
        started: subprocess.Popen[bytes] | None = None
        # Of several processes only one starts a JVM. The server's own lock protects the data.
        with _platform.turn(self.directory) as take_turn:
            while time.monotonic() < begun + _START_MAX:
                with suppress(OSError, ValueError, KeyError, TypeError):
                    return _Hold(self.directory)
                if (started is None or started.returncode is not None) and take_turn():
                    if _platform.is_locked(self.directory / "lock"):
                        self._require_managed(waited=time.monotonic() - begun)
                    elif started and started.returncode:
                        raise self._ended("did not start")
                    else:
                        started = self._start()
                        # The client loads while the JVM starts.
                        import_module("._api", __package__)
                time.sleep(_POLL)
            raise self._ended(f"did not start within {_START_MAX:g} s")

    def _require_managed(self, waited: float) -> None:
        was_announced = (self.directory / "server.json").exists()
        entry = _registry.entry_of(_platform.home(os.environ), self.directory)
        # A server that starts or stops has an unregistered file only for a moment.
        self._unregistered = self._unregistered + 1 if was_announced and not entry else 0
        is_server = entry and "holds" not in entry
        if is_server or self._unregistered > _UNREGISTERED_POLLS or waited > _LOCKED_MAX:
            raise hedgerow.ConflictError(
                f"{self.directory} is in use by 'hedgerow up' or by a Java program,"
                " or was opened with another HOME",
                code="locked",
                fix=f"stop that, or reach a server with connect(data={str(self.directory)!r})",
            )

    def _start(self) -> subprocess.Popen[bytes]:
        command = ["up", "--managed", "--data", str(self.directory)]
        # With 0, the server takes its former ports if they are free.
        command += ["--port", "0", "--bolt-port", "0"]
        environment = {
            name: value for name, value in os.environ.items() if not name.startswith("HEDGEROW_")
        }
        environment["HEDGEROW_MANAGED"] = json.dumps(self._settings)
        environment["HEDGEROW_HEAP"] = self._settings.get("heap", "")
        self._output.parent.mkdir(mode=0o700, exist_ok=True)
        with self._output.open("ab") as output:
            if output.tell() > _OUTPUT_MAX:
                output.truncate(0)
            self._read_from = self._output.stat().st_size
            process = _platform.start(command, environment, output)
        threading.Thread(target=process.wait, name="hedgerow-server", daemon=True).start()
        return process

    def _printed(self) -> str:
        with suppress(OSError):
            text = self._output.read_bytes()[self._read_from :].decode(errors="replace")
            text = re.sub(r"WARNING: Using incubator.*|\d+ compiler directives added", "", text)
            # An error message is one line: it would show line breaks as escapes.
            return " ".join(text.split())
        return ""

    def _ended(self, how: str) -> hedgerow.ServerError:
        with suppress(OSError):
            if shutil.disk_usage(self.directory).free < _FREE_MIN:
                return hedgerow.ServerError(
                    f"The server of {self.directory} {how}, and its disk is full",
                    code="disk_full",
                    fix="free some space, and try again; nothing is lost",
                )
        return hedgerow.ServerError(
            f"The server of {self.directory} {how}. {self._printed()[-2000:]}".strip(),
            code="unavailable",
            fix=f"see {self._output.parent}",
        )


def _prepare(directory: Path) -> None:
    """Creates the directory, and refuses one of something else before anything is written."""
    if directory.exists() and not directory.is_dir():
        raise hedgerow.InvalidRequestError(
            f"Cannot open {directory}: it is a file", code="invalid_request", fix="name a directory"
        )
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    others = {each.name for each in directory.iterdir()} - _HARMLESS
    if others and not any((directory / mark).is_file() for mark in _MARKS):
        raise hedgerow.InvalidRequestError(
            f"Cannot open {directory}: it contains other files and no database",
            code="invalid_request",
            fix="choose a new or empty directory",
        )


def _token(directory: Path) -> str:
    with suppress(FileNotFoundError):
        return (directory / "token").read_text("utf-8").strip()
    return ""


def _shown(name: str, value: str | None) -> str:
    if value is None:
        return "at its default"
    return "(secret)" if "secret" in name or "token" in name else repr(value)
