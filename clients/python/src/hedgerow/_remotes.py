"""The addresses and tokens of origins and publications."""

from __future__ import annotations

import os
import re
from pathlib import Path

from ._display import command
from ._login import Login, login_file, read
from ._transport import Transport
from .errors import AccessError


def address_of(address: str | os.PathLike[str]) -> str:
    """The server resolves no relative path."""
    text = os.fspath(address)
    return text if "://" in text or text.startswith("/") else str(Path(text).resolve())


def token_for(address: str, server: Transport) -> str | None:
    """``HEDGEROW_SOURCE_PASSWORD``, or the token of a login at exactly that origin's server.

    Raises:
        AccessError: There is one, and the user has not let the clone's server have it.
    """
    origin = re.match(r"https?://[\w.:\[\]-]+(?=/)", address)
    if not origin or address.endswith("/manifest.json"):
        return None
    if password := os.environ.get("HEDGEROW_SOURCE_PASSWORD"):
        _require_confirmed(server, origin[0].lower(), "HEDGEROW_SOURCE_PASSWORD")
        return password
    login = server.login
    if login is None or not address.startswith(login.url + "/"):
        saved = read(login_file())
        if not saved or not address.startswith(saved["url"] + "/"):
            return None
        # A later push must not come from whoever has signed in meanwhile.
        login = server.login = Login(login_file(), saved)
    if server.address.urls != (login.url,):
        _require_confirmed(server, origin[0].lower(), "your sign-in")
    return login()


def _require_confirmed(server: Transport, origin: str, credential: str) -> None:
    """``hedgerow auth forward`` writes the file."""
    file, urls = login_file().with_name("forwarding"), ",".join(server.address.urls)
    confirmed = file.read_text("utf-8").splitlines() if file.exists() else []
    if not server.is_managed and f"{urls} {origin}" not in confirmed:
        raise AccessError(
            f"The server {urls} would get {credential} for the origin {origin}, "
            "and could act as you there",
            code="forbidden",
            fix=f"if you trust it, run {command('auth', 'forward', origin, '--url', urls)} "
            "once, or pass a token",
        )
