"""The user's private registry of running servers (docs/internals/access.md).

Addresses come only from there, because any other directory can be a cloned repository.
"""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from typing import Any

_FOLDER = ".hedgerow/servers"


def entry_of(home: Path, data: Path) -> dict[str, Any]:
    """The entry that a data directory names by its process id; empty unless it names that too."""
    with suppress(OSError, KeyError):
        entry = _read(home / _FOLDER / f"{_read(data / 'server.json')['pid']}.json")
        if data.samefile(entry["data"]):
            return entry
    return {}


def unmanaged(home: Path) -> list[dict[str, Any]]:
    """The entries of ``hedgerow up``. A managed server is used only if its directory is named."""
    entries = map(_read, sorted((home / _FOLDER).glob("*.json")))
    return [each for each in entries if each and "holds" not in each]


def _read(file: Path) -> dict[str, Any]:
    with suppress(OSError, ValueError, RecursionError):
        # A link to a device would block, or consume the standard input.
        entry = json.loads(file.read_bytes()) if file.is_file() else None
        if isinstance(entry, dict) and isinstance(entry.get("pid"), int):
            return entry
    return {}
