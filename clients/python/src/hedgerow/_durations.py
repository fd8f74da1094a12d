"""Checks duration arguments and converts them to milliseconds."""

from __future__ import annotations

from datetime import timedelta
from numbers import Real


def milliseconds(duration: object) -> int:
    """Rejects numbers too, because their unit would be ambiguous."""
    if not isinstance(duration, timedelta):
        raise TypeError(
            f"A duration must be a timedelta, such as timedelta(hours=1), got {duration!r}"
        )
    return duration // timedelta(milliseconds=1)


def timeout_milliseconds(seconds: object, name: str = "timeout") -> int:
    """Timeouts are in seconds, as in the standard library."""
    if not isinstance(seconds, Real):
        raise TypeError(f"{name} must be a number of seconds, such as 10, got {seconds!r}")
    return max(1, round(float(seconds) * 1000))
