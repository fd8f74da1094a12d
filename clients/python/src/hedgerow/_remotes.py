"""The addresses and tokens of origins and publications."""

from __future__ import annotations

import os
from pathlib import Path

from ._login import current_token, login_file, read


def address_of(address: str | os.PathLike[str]) -> str:
    """The server resolves no relative path."""
    text = os.fspath(address)
    return text if "://" in text or text.startswith("/") else str(Path(text).resolve())


def token_for(address: str) -> str | None:
    """``HEDGEROW_SOURCE_PASSWORD``, or the token of a login at exactly that server."""
    if not address.startswith(("http://", "https://")) or address.endswith("/manifest.json"):
        return None
    if password := os.environ.get("HEDGEROW_SOURCE_PASSWORD"):
        return password
    url = read(login_file()).get("url")
    if url and address.startswith(url.rstrip("/") + "/"):
        return current_token(login_file(), url)
    return None
