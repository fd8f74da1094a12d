"""Unattended work: dependent operations, schedules, webhooks and the materialization lock."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from ._durations import milliseconds
from ._json import build
from ._transport import Call, Transport, items, new_key, path
from .operation import Operation, operation_of


@dataclass(frozen=True)
class Task:
    """An action, such as ``promote``, ``warm`` or ``compact``, for :meth:`Client.start`.

    Attributes:
        name: The name by which other tasks of the same call refer to it. Default: the action.
        runs_after: Names of tasks, or ids of operations, that must end first.
        depends_on: The tasks or operations that must succeed first.
        max_wait: How long it waits for these. Default: a day.
    """

    action: str
    graph: str
    branch: str | None = None
    name: str | None = None
    runs_after: Sequence[str] = ()
    depends_on: Sequence[str] = ()
    max_wait: timedelta | None = None

    def _json(self) -> dict[str, Any]:
        return _body(
            action=self.action,
            graph=self.graph,
            branch=self.branch,
            name=self.name,
            runsAfter=self.runs_after,
            dependsOn=self.depends_on,
            maxWaitMs=self.max_wait,
        )


@dataclass(frozen=True)
class Schedule:
    """An action that runs regularly. Ten consecutive ``failures`` pause it."""

    name: str
    action: str
    paused: bool
    failures: int
    branch: str | None = None
    every_ms: int | None = None
    cron: str | None = None
    time_zone: str | None = None
    next_at: datetime | None = None
    last_operation: Operation | None = None


@dataclass(frozen=True)
class Webhook:
    """A receiver of events. Only :meth:`Webhooks.set` returns the ``secret``."""

    name: str
    origin: str
    events: tuple[str, ...]
    graph: str | None = None
    branch: str | None = None
    secret: str | None = field(default=None, repr=False)
    last_operation: Operation | None = None


class Schedules:
    """The schedules of one graph. Changes need the right to administer."""

    def __init__(self, transport: Transport, graph: str) -> None:
        self._transport = transport
        self._path = ("graphs", graph, "schedules")

    def set(
        self,
        name: str,
        action: str,
        *,
        every: timedelta | None = None,
        cron: str | None = None,
        time_zone: str | None = None,
        branch: str | None = None,
    ) -> Schedule:
        """Creates or replaces a schedule, with either an interval or a cron expression."""
        body = _body(action=action, everyMs=every, cron=cron, timeZone=time_zone, branch=branch)
        return self._write("PUT", name, body=body)

    def list(self) -> tuple[Schedule, ...]:
        """All schedules, ordered by name."""
        found = self._transport.json(Call("GET", path(*self._path)))["schedules"]
        return tuple(_of(Schedule, self._transport, each) for each in found)

    def pause(self, name: str) -> Schedule:
        """Suspends its runs."""
        return self._write("POST", name, "pause")

    def resume(self, name: str) -> Schedule:
        """Continues its runs."""
        return self._write("POST", name, "resume")

    def delete(self, name: str) -> Schedule:
        """Deletes it. Its operations continue."""
        return self._write("DELETE", name)

    def _write(self, method: str, *segments: str, body: Any = None) -> Schedule:
        call = Call(method, path(*self._path, *segments), body=body, key=new_key())
        return _of(Schedule, self._transport, self._transport.json(call))


class Webhooks:
    """The webhooks of the tenant. They need the right to administer all graphs."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def set(
        self,
        name: str,
        url: str,
        events: Sequence[str],
        *,
        graph: str | None = None,
        branch: str | None = None,
    ) -> Webhook:
        """Creates or replaces a webhook, with a new secret."""
        body = _body(url=url, events=events, graph=graph, branch=branch)
        call = Call("PUT", path("webhooks", name), body=body, key=new_key())
        return _of(Webhook, self._transport, self._transport.json(call))

    def list(self) -> tuple[Webhook, ...]:
        """All webhooks, ordered by name."""
        found = items(self._transport.json(Call("GET", path("webhooks"))), "webhooks")
        return tuple(_of(Webhook, self._transport, each) for each in found)

    def test(self, name: str) -> Operation:
        """Queues the event ``webhook.test``, and returns its delivery."""
        call = Call("POST", path("webhooks", name, "test"), key=new_key())
        return operation_of(self._transport, self._transport.json(call))

    def delete(self, name: str) -> None:
        """Deletes it. Its queued events are not sent."""
        self._transport.json(Call("DELETE", path("webhooks", name), key=new_key()))


class Lock:
    """A claim of the materialization lock. A ``with`` statement releases it at its end."""

    def __init__(self, transport: Transport, graph: str, holder: str, lease: timedelta) -> None:
        self._transport = transport
        self._path = path("graphs", graph, "lock")
        self._lease = lease
        self.token: str = self._send("POST", _body(holder=holder, leaseMs=lease), None)["token"]

    def renew(self) -> None:
        """Renews the lease. Fails with the code ``stale_epoch`` if the lock was lost."""
        self._send("POST", _body(leaseMs=self._lease), self.token)

    def release(self) -> None:
        """Releases the lock. Fails like :meth:`renew`."""
        self._send("DELETE", None, self.token)

    def __enter__(self) -> Lock:
        return self

    def __exit__(self, *_: object) -> None:
        self.release()

    def _send(self, method: str, body: Any, token: str | None) -> Any:
        call = Call(method, self._path, body=body, key=new_key(), lock_token=token)
        return self._transport.json(call)


def _of[Model: (Schedule, Webhook)](kind: type[Model], transport: Transport, json: Any) -> Model:
    last = json.get("lastOperation")
    return replace(build(kind, json), last_operation=last and operation_of(transport, last))


def _body(**fields: Any) -> dict[str, Any]:
    """The given fields, with durations in milliseconds."""
    return {
        name: milliseconds(value) if name.endswith("Ms") else value
        for name, value in fields.items()
        if value is not None
    }
