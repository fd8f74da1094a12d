"""Releases and their lock."""

from __future__ import annotations

from datetime import timedelta

from ._graph_base import GraphBase
from ._json import build
from ._transport import Call, new_key
from .automation import Lock
from .models import Release


class Releases(GraphBase):
    """The commits that readers of a graph see: :attr:`Graph.releases`."""

    def get(self, branch: str = "main") -> Release:
        """What readers of a branch see."""
        return build(Release, self._get("release", branch=branch))

    def promote(
        self,
        commit: str | None = None,
        *,
        branch: str = "main",
        reason: str | None = None,
        idempotency_key: str | None = None,
        lock_token: str | None = None,
    ) -> Release:
        """Pins a commit, by default the newest one. Readers see it until the next change.

        If a check of the branch fails, this needs a ``reason`` and the right to administer.
        """
        return self._release(
            "promote", branch, idempotency_key, lock_token, commit=commit, reason=reason
        )

    def rollback(
        self,
        *,
        branch: str = "main",
        idempotency_key: str | None = None,
        lock_token: str | None = None,
    ) -> Release:
        """Returns readers to the release before."""
        return self._release("rollback", branch, idempotency_key, lock_token)

    def follow(
        self,
        *,
        branch: str = "main",
        idempotency_key: str | None = None,
        lock_token: str | None = None,
    ) -> Release:
        """Lets readers see the newest commit again."""
        return self._release("follow", branch, idempotency_key, lock_token)

    def _release(
        self, action: str, branch: str, key: str | None, token: str | None, **fields: str | None
    ) -> Release:
        body = {"action": action, "branch": branch, **{k: v for k, v in fields.items() if v}}
        key = key or new_key()
        call = Call("POST", self._path("release"), body=body, key=key, lock_token=token)
        return build(Release, self._transport.json(call))

    def lock(self, holder: str, lease: timedelta = timedelta(minutes=5)) -> Lock:
        """Takes the materialization lock. Then releases change only with its ``lock_token``."""
        return Lock(self._transport, self._name, holder, lease)
