"""Users, their policy and identity provider, and the audit log."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from ._json import build
from ._transport import _PAGE, Call, Transport, new_key, pages, path
from .errors import UnavailableError


@dataclass(frozen=True, slots=True)
class User:
    """A person or service that signs in. One with a password has no ``issuer``."""

    id: str
    name: str
    groups: tuple[str, ...]
    disabled: bool
    issuer: str | None = None
    signed_in_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Policy:
    """The rules for users, in YAML. ``changes`` are those of an application or a dry run."""

    version: int
    text: str
    changes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Explanation:
    """Whether a user may do something, and why."""

    allowed: bool
    reason: str
    rule: str | None = None


@dataclass(frozen=True, slots=True)
class AuditEntry:
    """Who did what. ``client`` is the name of a token or agent."""

    time: datetime
    cell: str
    action: str
    outcome: Literal["done", "requested", "refused"]
    count: int
    user: str | None = None
    client: str | None = None
    token: str | None = None
    address: str | None = None
    graph: str | None = None
    object: str | None = None
    result: str | None = None


class Access:
    """The users of a tenant. Most methods need the right to administer all graphs."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def users(self) -> list[User]:
        """The users, ordered by name."""
        return [build(User, each) for each in pages(self._transport, path("users"), "users")]

    def create_user(self, name: str, password: str) -> None:
        """Creates a user without any grant. The name is never used again."""
        self._write("POST", path("users"), name=name, password=password)

    def change_user(
        self, name: str, *, password: str | None = None, disabled: bool | None = None
    ) -> None:
        """A new password, like disabling, ends the user's sessions and tokens."""
        self._write("PUT", path("users", name), password=password, disabled=disabled)

    def delete_user(self, name: str) -> str:
        """Deletes a user with its sessions and tokens. Returns its id, for :meth:`audit`."""
        return str(self._transport.json(Call("DELETE", path("users", name), key=new_key()))["id"])

    def change_password(self, current: str, password: str) -> None:
        """Changes the caller's own password, which ends all its sessions."""
        self._write("POST", path("password"), current=current, password=password)

    def policy(self, version: int | None = None) -> Policy:
        """The present policy, or one of its last 100 versions."""
        answer = self._transport.json(Call("GET", path("policy"), {"version": version}))
        return build(Policy, answer)

    def apply_policy(
        self, text: str, *, dry_run: bool = False, if_version: int | None = None
    ) -> Policy:
        """Replaces the policy. An invalid one is rejected, with the line of each error."""
        answer = self._write(
            "POST", path("policy"), text=text, dryRun=dry_run, ifVersion=if_version
        )
        return build(Policy, answer)

    def explain(self, user: str, action: str, graph: str, branch: str = "main") -> Explanation:
        """Names the rule that allows a user an action, or says what is missing."""
        query = {"user": user, "action": action, "graph": graph, "branch": branch}
        return build(
            Explanation, self._transport.json(Call("GET", path("policy", "explanation"), query))
        )

    def audit(
        self, *, since: datetime | None = None, user: str | None = None, graph: str | None = None
    ) -> Iterator[AuditEntry]:
        """The audit log of all cells, oldest first. ``graph`` can be a pattern.

        Raises:
            UnavailableError: A cell did not answer.
        """
        query = {"since": since and since.astimezone().isoformat(), "user": user, "graph": graph}
        page = {"more": True, "cursor": ""}
        while page["more"]:
            found = self._transport.json(
                Call(
                    "GET", path("audit"), {**query, "limit": _PAGE, "after": page["cursor"] or None}
                )
            )
            if "silentCells" in found:
                raise UnavailableError(
                    f"The audit log is incomplete: no answer from the cells {found['silentCells']}",
                    code="unavailable",
                    fix="try again, or use 'hedgerow audit'",
                )
            yield from (build(AuditEntry, each) for each in found["entries"])
            page = found

    def _write(self, method: str, address: str, **given: Any) -> Any:
        body = {name: value for name, value in given.items() if value is not None}
        return self._transport.json(Call(method, address, body=body, key=new_key()))
