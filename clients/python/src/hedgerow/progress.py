"""A progress bar on one line, for terminals and notebooks."""

from __future__ import annotations

import sys
import time
from types import TracebackType
from typing import TextIO

from ._display import plain
from .models import Progress

_WIDTH = 24
_DELAY = 0.5
_INTERVAL = 0.1


class ProgressBar:
    """Shows the progress of long work. It appears after half a second, and leaves no line.

    Args:
        title: The name of the work.
        shown: Whether there is a bar. ``None`` shows it on a terminal and in a notebook.
        output: Where it is written. Default: the standard error, in notebooks the standard output.
    """

    def __init__(self, title: str, shown: bool | None = None, output: TextIO | None = None) -> None:
        notebook = "ipykernel" in sys.modules
        self._output = output or (sys.stdout if notebook else sys.stderr)
        self._shown = (notebook or self._output.isatty()) if shown is None else shown
        self._title = title
        self._begun = time.monotonic()
        self._next = self._begun + _DELAY
        self._length = 0

    def update(self, progress: Progress) -> None:
        """Shows the progress, at most ten times a second."""
        now = time.monotonic()
        if self._shown and now >= self._next:
            self._next = now + _INTERVAL
            self._write(plain(f"{self._title}  {_text(progress)}  {now - self._begun:.0f} s"))

    def _write(self, line: str) -> None:
        self._output.write("\r" + line.ljust(self._length))
        self._output.flush()
        self._length = len(line)

    def __enter__(self) -> ProgressBar:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        if self._length:
            self._write("")
            self._output.write("\r")
            self._output.flush()


def _text(progress: Progress) -> str:
    done = f"{progress.done:,}"
    if not progress.total:
        return f"{done} {progress.unit}".rstrip()
    part = min(1.0, progress.done / progress.total)
    full = round(part * _WIDTH)
    bar = "█" * full + "░" * (_WIDTH - full)
    return f"{bar} {part:4.0%}  {done} of {progress.total:,} {progress.unit}".rstrip()
