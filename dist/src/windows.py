"""The shim of Windows: executes the command line that dev.hedgerow.cli.launcher prints."""

import ctypes
import os
import re
import signal
import struct
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from ctypes import wintypes

_HOME = os.path.dirname(os.path.abspath(__file__))
_IMPLICIT = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")

_kernel = ctypes.WinDLL("kernel32")
_kernel.GetStdHandle.restype = _kernel.CreateJobObjectW.restype = wintypes.HANDLE
_CP_UTF8 = 65001
_ENABLE_VIRTUAL_TERMINAL_PROCESSING = 0x4
_JOB_EXTENDED_LIMIT_INFORMATION = 9
_JOB_SILENT_BREAKAWAY_OK = 0x1000
_JOB_KILL_ON_CLOSE = 0x2000


def command_line(
    arguments: Sequence[str], environment: Mapping[str, str], properties: Sequence[str] = ()
) -> str:
    """The JVM for these arguments of ``hedgerow``. A ValueError carries the launcher's error."""
    words = [rf"{_HOME}\runtime\bin\java.exe", f"-Dhedgerow.home={_HOME}", *properties]
    words += ["-cp", rf"{_HOME}\lib\hedgerow-cli.jar", rf"@{_HOME}\lib\launcher.options"]
    own = dict(environment)
    own["HEDGEROW_IMPLICIT_OPTS"] = " ".join(own.pop(name, "") for name in _IMPLICIT)
    launcher = subprocess.run(
        " ".join(map(_quoted, [*words, *arguments])),
        env=own,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        creationflags=subprocess.DETACHED_PROCESS,
        check=False,
    )
    if launcher.returncode:
        reason = launcher.stderr.decode(errors="replace").strip().removeprefix("hedgerow: ")
        raise ValueError(reason or f"Java has ended with the code {launcher.returncode:#x}")
    return launcher.stdout.decode()


def _quoted(word: str) -> str:
    """Unlike `subprocess`, this quotes every word, or java.exe would expand its wildcards."""
    return '"' + re.sub(r'(\\+)(?="|\Z)', r"\1\1", word).replace('"', r"\"") + '"'


def run(arguments: Sequence[str]) -> int:
    """Stands in for `exec`: the JVM gets Ctrl-C, ends with this process, and has its exit code."""
    with ExitStack() as restore:
        own = os.path.abspath(sys.argv[0]).removesuffix(".exe") + ".exe"
        properties = [f"-Dhedgerow.launcher={own}", *_prepare_console(restore)]
        try:
            java = subprocess.Popen(command_line(arguments, os.environ, properties))
        except (ValueError, OSError) as error:
            sys.exit(f"hedgerow: {error}")
        signal.signal(signal.SIGINT, lambda *_: None)
        # What the JVM starts leaves the job, because other programs may hold a managed server.
        limits = struct.pack("16xI124x", _JOB_KILL_ON_CLOSE | _JOB_SILENT_BREAKAWAY_OK)
        job = wintypes.HANDLE(_kernel.CreateJobObjectW(None, None))
        _kernel.SetInformationJobObject(job, _JOB_EXTENDED_LIMIT_INFORMATION, limits, len(limits))
        _kernel.AssignProcessToJobObject(job, wintypes.HANDLE(java._handle))
        return java.wait()


def _prepare_console(restore: ExitStack) -> list[str]:
    """Makes the console show UTF-8 and ANSI sequences, and returns the widths of its streams."""
    properties = []
    for descriptor, name in enumerate(["out", "err"], 1):
        handle, mode = wintypes.HANDLE(_kernel.GetStdHandle(-10 - descriptor)), wintypes.DWORD()
        if _kernel.GetConsoleMode(handle, ctypes.byref(mode)):
            restore.callback(_kernel.SetConsoleMode, handle, mode.value)
            restore.callback(_kernel.SetConsoleOutputCP, _kernel.GetConsoleOutputCP())
            restore.callback(_kernel.SetConsoleCP, _kernel.GetConsoleCP())
            _kernel.SetConsoleMode(handle, mode.value | _ENABLE_VIRTUAL_TERMINAL_PROCESSING)
            _kernel.SetConsoleOutputCP(_CP_UTF8)
            _kernel.SetConsoleCP(_CP_UTF8)
            properties.append(f"-Dhedgerow.{name}={os.get_terminal_size(descriptor).columns}")
    return properties
