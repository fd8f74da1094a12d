"""What differs between POSIX and Windows in locks and processes (docs/internals/clients.md)."""

from __future__ import annotations

import os
import select
import shutil
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import IO

import hedgerow

if sys.platform == "win32":
    import _winapi
    import msvcrt

    def _runs_after(pid: int, milliseconds: int) -> bool:
        try:
            process = _winapi.OpenProcess(_winapi.SYNCHRONIZE, False, pid)
        except OSError as error:
            return isinstance(error, PermissionError)
        try:
            return _winapi.WaitForSingleObject(process, milliseconds) == _winapi.WAIT_TIMEOUT
        finally:
            _winapi.CloseHandle(process)

else:
    import fcntl
    import pwd


def home(environment: Mapping[str, str]) -> Path:
    """It holds credentials and addresses, so it is never relative to the working directory."""
    named = environment.get("USERPROFILE" if sys.platform == "win32" else "HOME", "")
    if sys.platform != "win32" and not os.path.isabs(named):
        with suppress(KeyError):
            named = pwd.getpwuid(os.getuid()).pw_dir
    return Path(named if os.path.isabs(named) else "/nonexistent")


def is_alive(pid: int) -> bool:
    if sys.platform == "win32":
        # There, the signal 0 is Ctrl-C.
        return _runs_after(pid, 0)
    try:
        os.kill(pid, 0)
    except OSError as error:
        return isinstance(error, PermissionError)
    return True


def await_files_closed(pid: int) -> None:
    """Windows deletes no file of a process that exits, and may close its sockets first."""
    if sys.platform == "win32":
        _runs_after(pid, 10_000)


def is_locked(file: Path) -> bool:
    """Whether a process has locked the file. Windows can tell only by taking the lock."""
    try:
        with file.open("r+b") as opened:
            if sys.platform == "win32":
                return not (_set_lock(opened.fileno(), True) and _set_lock(opened.fileno(), False))
            try:
                os.lockf(opened.fileno(), os.F_TEST, 0)
            except OSError:
                return True
    except FileNotFoundError:
        pass
    return False


@contextmanager
def turn(directory: Path) -> Iterator[Callable[[], bool]]:
    """Yields a function that tries to lock a data directory against other users of this."""
    if sys.platform == "win32":
        (directory / "logs").mkdir(exist_ok=True)
        descriptor = os.open(directory / "logs" / "start.lock", os.O_CREAT | os.O_RDWR)
    else:
        descriptor = os.open(directory, os.O_RDONLY)
    is_taken = False

    def take() -> bool:
        nonlocal is_taken
        is_taken = is_taken or _set_lock(descriptor, True)
        return is_taken

    try:
        yield take
    finally:
        _set_lock(descriptor, False)
        os.close(descriptor)


def _set_lock(descriptor: int, is_held: bool) -> bool:
    try:
        if sys.platform == "win32":
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK if is_held else msvcrt.LK_UNLCK, 1)
        else:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB if is_held else fcntl.LOCK_UN)
    except OSError as error:
        # The C runtime of Wine reports no reason.
        if sys.platform != "win32" and not isinstance(error, BlockingIOError):
            raise
        return False
    return True


def start(
    arguments: list[str], environment: dict[str, str], output: IO[bytes]
) -> subprocess.Popen[bytes]:
    """Runs ``hedgerow`` in a session or console of its own, which Ctrl-C does not reach."""
    if sys.platform == "win32":
        flags = subprocess.CREATE_NO_WINDOW
        try:
            command = import_module("hedgerow_server.windows").command_line(arguments, environment)
        except ImportError as error:
            raise _not_installed() from error
        except ValueError as error:
            raise hedgerow.ServerError(
                f"The server did not start. {error}", code="unavailable"
            ) from error
    else:
        flags, command = 0, [_launcher(), *arguments]
        # The shim needs bash.
        path = os.pathsep.join(filter(None, [environment.get("PATH"), os.defpath]))
        environment = {**environment, "PATH": path}
    return subprocess.Popen(
        command,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=output,
        stderr=output,
        start_new_session=True,
        creationflags=flags,
    )


def _launcher() -> str:
    distribution = os.environ.get("HEDGEROW_DISTRIBUTION")
    if not distribution and (wheel := find_spec("hedgerow_server")) and wheel.origin:
        distribution = os.path.dirname(wheel.origin)
    found = shutil.which("hedgerow", path=distribution and os.path.join(distribution, "bin"))
    if not found:
        raise _not_installed()
    return found


def _not_installed() -> hedgerow.UnavailableError:
    return hedgerow.UnavailableError(
        "The command 'hedgerow', which runs the server, was not found",
        code="unavailable",
        fix="install all wheels for Windows"
        if sys.platform == "win32"
        else "run 'pip uninstall hedgerow-client', and then 'pip install git+URL' with the URL of"
        " Hedgerow's repository",
    )


def is_readable(connection: socket.socket) -> bool:
    if not hasattr(select, "poll"):  # Windows
        return bool(select.select([connection], [], [], 0)[0])
    poll = select.poll()
    poll.register(connection, select.POLLIN)
    return bool(poll.poll(0))
