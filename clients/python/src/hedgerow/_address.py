"""Finds the server and its token like the command line does."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from . import _platform, _registry
from ._display import command
from ._login import Login, login_file, read
from .errors import AccessError, InvalidRequestError, UnavailableError

DEFAULT_URL = "http://127.0.0.1:7420"


@dataclass(frozen=True)
class Address:
    """The URLs of one server or one cluster, and the access token.

    Attributes:
        ca: A PEM file with the authorities to trust.
        certificates: Files with the certificates of the servers, if all run on this machine.
        tokens: Gives the token for each request, if it expires.
    """

    urls: tuple[str, ...]
    token: str | None
    ca: Path | None = None
    certificates: tuple[Path, ...] = ()
    tokens: Callable[[], str] | None = None

    def __post_init__(self) -> None:
        if self.token and not (self.token.isascii() and self.token.isprintable()):
            raise AccessError(
                "The access token contains invalid characters",
                code="unauthenticated",
                fix="copy it again",
            )


@dataclass(frozen=True)
class _RunningServer:
    url: str
    data: Path
    cluster: str | None
    certificate: Path | None


def find(
    url: str | Sequence[str] | None,
    token: str | Callable[[], str] | None,
    data: str | os.PathLike[str] | None,
    ca: str | os.PathLike[str] | None = None,
    environment: Mapping[str, str] = os.environ,
) -> Address:
    """The address from the arguments, the environment, or the servers that run on this machine."""
    if not token and not environment.get("HEDGEROW_TOKEN", "").strip() and data is None:
        url = url or environment.get("HEDGEROW_URL", "").strip()
        file = login_file(environment)
        saved = read(file)
        signed_in = saved.get("url")
        if signed_in and signed_in in _urls(url or signed_in):
            url, token = url or signed_in, Login(file, saved)
    found = _find(url, None if callable(token) else token, data, environment)
    found = replace(found, token=None, tokens=token) if callable(token) else found
    ca = ca or environment.get("HEDGEROW_CA", "").strip()
    return replace(found, ca=Path(ca)) if ca else found


def _find(
    url: str | Sequence[str] | None,
    token: str | None,
    data: str | os.PathLike[str] | None,
    environment: Mapping[str, str],
) -> Address:
    token = (token or environment.get("HEDGEROW_TOKEN", "")).strip() or None
    named = url or environment.get("HEDGEROW_URL", "").strip()
    home = _platform.home(environment)
    running = _running(home, Path(data) if data is not None else None)
    if named:
        urls = _urls(named)
        own = next((server for server in running if server.url in urls), None)
        return Address(
            urls,
            token or (_token(own.data) if own else None),
            certificates=_certificates(urls, running),
        )
    if len(running) > 1 and len({server.cluster for server in running} | {None}) != 2:
        raise InvalidRequestError(
            f"Several servers run on this machine ({', '.join(server.url for server in running)})",
            code="invalid_request",
            fix="pass the url of one of them, or set HEDGEROW_URL",
        )
    if running:
        urls = tuple(server.url for server in running)
        return Address(
            urls, token or _token(running[0].data), certificates=_certificates(urls, running)
        )
    if data is not None:
        raise UnavailableError(
            f"No server runs on the data directory {data}",
            code="unavailable",
            fix=f"start it with {command('up', '--data', data)}, "
            "or connect as the user who runs it",
        )
    return Address((DEFAULT_URL,), token)


def _certificates(urls: tuple[str, ...], running: Sequence[_RunningServer]) -> tuple[Path, ...]:
    """The certificates of the servers, unless one of them is on another machine."""
    files = {server.url: server.certificate for server in running}
    found = tuple(file for url in urls if (file := files.get(url)))
    return found if len(found) == len(urls) else ()


def _urls(named: str | Sequence[str]) -> tuple[str, ...]:
    texts = named.split(",") if isinstance(named, str) else named
    urls = tuple(text.strip().rstrip("/") for text in texts)
    for url in urls:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise InvalidRequestError(
                f"Invalid server URL {url!r}",
                code="invalid_request",
                fix=f"expected {DEFAULT_URL}",
            )
    return urls


def _running(home: Path, data: Path | None) -> list[_RunningServer]:
    """The servers that run on this machine, or only the server of the data directory."""
    here = Path("hedgerow-data")
    # A link could lead to a managed server, which only those use who name its directory.
    is_link = data is None and os.path.islink(here)
    chosen = [] if is_link else _alive([_registry.entry_of(home, data or here)])
    return chosen if chosen or data else _alive(_registry.unmanaged(home))


def _alive(entries: Sequence[Mapping[str, Any]]) -> list[_RunningServer]:
    return [
        _RunningServer(
            each["url"],
            Path(each["data"]),
            each.get("cluster"),
            Path(each["certificate"]) if "certificate" in each else None,
        )
        for each in entries
        if each and _platform.is_alive(each["pid"])
    ]


def _token(data: Path) -> str | None:
    """The administrator's token of a data directory, if this user can read it."""
    try:
        return (data / "token").read_text("utf-8").strip() or None
    except OSError:
        return None
