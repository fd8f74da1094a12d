"""A progress bar on one line, for terminals and notebooks."""

from __future__ import annotations

import math
import sys
import time
from types import TracebackType
from typing import TextIO

from ._display import plain
from .models import Progress

_WIDTH = 24
_DELAY = 0.5
_INTERVAL = 0.1
_ESTIMATE = 2.0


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
        self._step: tuple[str, float, float] | None = None

    def update(self, progress: Progress) -> None:
        """Shows the progress, at most ten times a second."""
        now = time.monotonic()
        if self._shown and now >= self._next:
            self._next = now + _INTERVAL
            times = f"{now - self._begun:.0f} s{self._remaining(progress, now)}"
            self._write(plain(f"{self._title}  {_text(progress)}  {times}"))

    def _remaining(self, progress: Progress, now: float) -> str:
        """Extrapolates the rate of the step that the unit names."""
        share = progress.done / progress.total if progress.total else 0.0
        if self._step is None or self._step[0] != progress.unit:
            self._step = (progress.unit, now, share)
        _, begun, first = self._step
        if now - begun < _ESTIMATE or not first < share < 1:
            return ""
        return f", {math.ceil((now - begun) * (1 - share) / (share - first))} s left"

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
    unit = ", ".join(filter(None, (progress.unit, progress.text)))
    done, total = f"{progress.done:,}", f"{progress.total:,}"
    if unit.startswith("bytes"):
        done, total = f"{progress.done / 1e6:,.1f}", f"{progress.total / 1e6:,.1f}"
        unit = "MB" + unit.removeprefix("bytes")
    if not progress.total:
        return f"{done} {unit}".rstrip()
    if progress.unit == "rows read":  # the server extrapolates their total from the bytes
        total = f"about {total}"
    part = min(1.0, progress.done / progress.total)
    full = round(part * _WIDTH)
    bar = "█" * full + "░" * (_WIDTH - full)
    return f"{bar} {part:4.0%}  {done} of {total} {unit}".rstrip()
