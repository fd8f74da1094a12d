"""The state and the requests that all parts of a graph share."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from ._json import build
from ._transport import Call, Transport, new_key, path
from .errors import InvalidRequestError
from .models import (
    Commit,
)
from .operation import await_written

#: A branch, a tag, the id of a commit, or a time.
type View = str | datetime | date


class GraphBase:
    def __init__(self, transport: Transport, name: str) -> None:
        self._transport = transport
        self._name = name

    def _path(self, *segments: str) -> str:
        return path("graphs", self._name, *segments)

    def _written(
        self, action: str, body: Mapping[str, Any], progress: bool | None, key: str | None
    ) -> Commit:
        call = Call("POST", self._path(action), body=given(body), key=key or new_key())
        return build(
            Commit, await_written(call, self._transport, f"{action} {self._name}", progress)
        )

    def _get(self, *segments: str, **query: Any) -> Any:
        return self._transport.json(Call("GET", self._path(*segments), query))

    def _post(self, segment: str, body: Any, key: str | None) -> Any:
        call = Call("POST", self._path(*segment.split("/")), body=body, key=key or new_key())
        return self._transport.json(call)


def given(body: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in body.items() if value is not None}


def view(at: View) -> str:
    """A view as the API writes it."""
    if isinstance(at, datetime):
        if at.tzinfo is None:
            raise InvalidRequestError(
                f"A time must have a time zone, got {at}",
                code="invalid_request",
                fix="use at.astimezone()",
            )
        return at.isoformat()
    return at.isoformat() if isinstance(at, date) else at
