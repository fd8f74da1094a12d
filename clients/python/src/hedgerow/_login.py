"""The sign-in that ``hedgerow auth login`` and :func:`hedgerow.login` share, in a private file."""

from __future__ import annotations

import json
import os
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from . import _platform
from ._display import command, plain
from .errors import AccessError, HedgerowError, UnavailableError

_ENDED = "Your sign-in has expired or was revoked"
_MARGIN_SECONDS = 20
_renewal = threading.Lock()


def login_file(environment: Mapping[str, str] = os.environ) -> Path:
    return _platform.home(environment) / ".hedgerow" / "login.json"


def read(file: Path) -> dict[str, Any]:
    """Empty if nobody has signed in."""
    try:
        return dict(json.loads(file.read_bytes()))
    except FileNotFoundError:
        return {}


def save(file: Path, login: dict[str, Any]) -> None:
    """A temporary file has the mode 0600 from its creation on."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile("w", dir=file.parent, delete=False) as new:
        json.dump(login, new)
    Path(new.name).replace(file)


def begin(file: Path, login: dict[str, Any], user: str) -> Login:
    """Saves a new login in the place of any other."""
    try:
        series = read(file).get("series")
    except ValueError:
        series = None
    login = {**login, "user": user, "series": series or os.urandom(16).hex()}
    save(file, login)
    return Login(file, login)


class Login:
    """Gives the tokens of one user, whoever signs in later. A logout ends it."""

    def __init__(self, file: Path, login: dict[str, Any]) -> None:
        self._file = file
        self._login = login
        self.url = str(login["url"])

    def __call__(self) -> str:
        """A valid token. Another process can have renewed it, so this reads the file."""
        with _renewal:
            saved = read(self._file)
            is_own = all(saved.get(name) == self._login.get(name) for name in ("url", "user"))
            login = saved if is_own else self._login
            has_expired = login["expires"] - _MARGIN_SECONDS <= time.time()
            # The series changes with a logout, which must also end a login that was replaced.
            is_signed_out = not saved or saved.get("series") != login.get("series")
            if is_signed_out or (has_expired and not login.get("refresh")):
                raise AccessError(_ENDED, code="unauthenticated", fix=_login_advice(self.url))
            if has_expired:
                refresh = login["refresh"]
                tokens = _post(
                    refresh["endpoint"],
                    refresh["clientId"],
                    grant_type="refresh_token",
                    refresh_token=refresh["token"],
                )
                login = {**login, **_login(self.url, tokens, refresh)}
                if is_own:
                    save(self._file, login)
            self._login = login
            return str(login["token"])


def explained(error: HedgerowError, tokens: Callable[[], str] | None) -> HedgerowError:
    """A server cannot tell an ended session from an unknown token, but its client can."""
    if not isinstance(tokens, Login) or error.status != 401:
        return error
    if error.context.get("credential") == "password":
        return error
    # the server says why it rejects a JWT
    message = error.message if error.context.get("credential") == "jwt" else _ENDED
    return AccessError(
        message,
        code=error.code,
        fix=_login_advice(tokens.url),
        idempotency_key=error.idempotency_key,
        status=error.status,
    )


def at_provider(url: str, provider: Mapping[str, str]) -> dict[str, Any]:
    """The device flow of RFC 8628."""
    client, endpoint = provider["clientId"], provider["tokenEndpoint"]
    form = {"scope": provider.get("scopes", "openid profile")}
    if "audience" in provider:  # Auth0 issues no JWT without it
        form["audience"] = provider["audience"]
    code = _post(provider["deviceEndpoint"], client, **form)
    if "error" in code:
        raise _refused(code["error"], url)
    page = code.get("verification_uri_complete", code["verification_uri"])
    sys.stderr.write(plain(f"Open {page} and confirm the code {code['user_code']}") + "\n")
    pause, end = code.get("interval", 5), time.monotonic() + code["expires_in"]
    tokens = {"error": "authorization_pending"}
    while tokens.get("error") in ("authorization_pending", "slow_down") and time.monotonic() < end:
        pause += 5 if tokens["error"] == "slow_down" else 0
        time.sleep(pause)
        tokens = _post(
            endpoint,
            client,
            grant_type="urn:ietf:params:oauth:grant-type:device_code",
            device_code=code["device_code"],
        )
    return _login(url, tokens, {"endpoint": endpoint, "clientId": client, "token": ""})


def _login(url: str, tokens: Mapping[str, Any], earlier: Mapping[str, str]) -> dict[str, Any]:
    if "access_token" not in tokens:
        raise _refused(tokens.get("error", "no token"), url)
    refresh = {**earlier, "token": tokens.get("refresh_token", earlier["token"])}
    return {
        "url": url,
        "token": tokens["access_token"],
        "expires": int(time.time()) + int(tokens.get("expires_in", 0)),
        **({"refresh": refresh} if refresh["token"] else {}),
    }


def _post(endpoint: str, client: str, **form: str) -> dict[str, Any]:
    from http.client import HTTPException
    from urllib import request  # it knows the proxies of the environment, and is slow to import

    # Unlike the default opener, this one reads no files, follows no redirect and returns errors.
    opener = request.OpenerDirector()
    for each in (request.ProxyHandler, request.HTTPHandler, request.HTTPSHandler):
        opener.add_handler(each())
    opener.add_handler(request.UnknownHandler())
    try:
        with opener.open(endpoint, urlencode({"client_id": client, **form}).encode(), 10) as answer:
            return dict(json.load(answer))
    except (OSError, HTTPException, ValueError) as error:
        raise UnavailableError(
            f"The identity provider does not answer at {endpoint}",
            code="unavailable",
            fix="try again later",
        ) from error


def _refused(reason: str, url: str) -> AccessError:
    return AccessError(
        f"Sign-in failed: {reason}",
        code="unauthenticated",
        fix=_login_advice(url),
    )


def _login_advice(url: str) -> str:
    return f"use {command('auth', 'login', url)} again, or 'hedgerow auth logout'"
