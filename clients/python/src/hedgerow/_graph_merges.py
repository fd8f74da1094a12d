"""Merges, reverts, cherry-picks and reviews."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Literal, overload

from ._graph_base import GraphBase, View, given, view
from ._json import build
from ._transport import Call, new_key
from .errors import InvalidRequestError
from .models import (
    Commit,
    MergePreview,
    Resolution,
)
from .operation import await_written
from .reviews import Reviews


class MergeMethods(GraphBase):
    def revert_to(
        self,
        to: View,
        *,
        at: str = "main",
        dry_run: bool = False,
        revert_checks: bool = False,
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit:
        """Gives the branch ``at`` the rows that it had at a commit, tag or time, as one commit.

        ``schema`` and ``queries`` of the result list the schema changes, checks and stored queries
        that it undoes, also with ``dry_run``. The branch keeps the checks that it has now, unless
        ``revert_checks`` is set. If a check fails on the result, this needs an administrator's
        ``reason``.
        """
        body: dict[str, Any] = {"at": view(to), "on": at, "ifHead": if_head, "message": message}
        body |= {"revertChecks": revert_checks or None, "reason": reason}
        if dry_run:
            return build(
                Commit, self._post("revert-to", given(body | {"dryRun": True}), idempotency_key)
            )
        return self._written("revert-to", body, progress, idempotency_key)

    @overload
    def revert(
        self,
        commit: str,
        *,
        dry_run: Literal[False] = False,
        at: str = "main",
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit: ...

    @overload
    def revert(self, commit: str, *, dry_run: Literal[True], at: str = "main") -> MergePreview: ...

    def revert(
        self,
        commit: str,
        *,
        dry_run: bool = False,
        at: str = "main",
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit | MergePreview:
        """Undoes one commit of the branch ``at`` with a new commit. Later changes stay.

        Where they changed the same values, it raises a ``MergeConflictError`` as :meth:`merge`
        does. *Theirs* is then the state before the commit.

        If a check fails on the result, this needs an administrator's ``reason``.
        With ``dry_run``, it changes nothing and returns the changes and unresolved conflicts.
        """
        if dry_run:
            pick = {"commit": commit, "on": at}
            return self._dry_run(
                "revert", pick, take=take, resolutions=resolutions, if_head=if_head
            )
        body = _pick(commit, at, take, resolutions)
        body |= {"ifHead": if_head, "message": message, "reason": reason}
        return self._written("revert", body, progress, idempotency_key)

    @overload
    def cherry_pick(
        self,
        commit: str,
        *,
        dry_run: Literal[False] = False,
        at: str = "main",
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit: ...

    @overload
    def cherry_pick(
        self, commit: str, *, dry_run: Literal[True], at: str = "main"
    ) -> MergePreview: ...

    def cherry_pick(
        self,
        commit: str,
        *,
        dry_run: bool = False,
        at: str = "main",
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit | MergePreview:
        """Repeats one commit of any branch on the branch ``at``. Conflicts are as in a merge.

        If a check fails on the result, this needs an administrator's ``reason``.
        With ``dry_run``, it changes nothing and returns the changes and unresolved conflicts.
        """
        if dry_run:
            pick = {"commit": commit, "on": at}
            return self._dry_run(
                "cherry-pick", pick, take=take, resolutions=resolutions, if_head=if_head
            )
        body = _pick(commit, at, take, resolutions)
        body |= {"ifHead": if_head, "message": message, "reason": reason}
        return self._written("cherry-pick", body, progress, idempotency_key)

    @property
    def reviews(self) -> Reviews:
        """The requests to merge a branch."""
        return Reviews(self._transport, self._name)

    def unify(self, branch: str, into: str = "main", *, message: str | None = None) -> list[Commit]:
        """Resolves the conflicts ``duplicate`` and ``id-collision``, with commits on ``branch``.

        Its nodes take the ids that ``into`` has for the same unique values, and colliding entities
        get new ones. Only open graphs have these conflicts.
        """
        body = {"from": branch, "into": into, "message": message}
        commits: list[Commit] = []
        while (commit := build(Commit, self._post("merge/unify", body, new_key()))).counts:
            commits.append(commit)
        return commits

    @overload
    def merge(
        self,
        branch: str,
        into: str = "main",
        *,
        dry_run: Literal[False] = False,
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_from: str | None = None,
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit: ...

    @overload
    def merge(
        self,
        branch: str,
        into: str = "main",
        *,
        dry_run: Literal[True],
        if_from: str | None = None,
        if_head: str | None = None,
    ) -> MergePreview: ...

    def merge(
        self,
        branch: str,
        into: str = "main",
        *,
        dry_run: bool = False,
        take: Literal["ours", "theirs", "sum"] | None = None,
        resolutions: Iterable[Resolution] = (),
        if_from: str | None = None,
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit | MergePreview:
        """Merges a branch into another one.

        With ``dry_run``, it changes nothing and returns the changes and unresolved conflicts.

        Args:
            branch: The merged branch: *theirs* in conflicts.
            into: The branch that gets the changes: *ours* in conflicts.
            take: The side that wins conflicts without a resolution. Default: they fail the merge.
            resolutions: See :meth:`Conflict.take` and :meth:`Conflict.set`.
            if_from: The merge is rejected unless this commit is the newest one of ``branch``.
            if_head: The merge is rejected unless this commit is the newest one of ``into``.
            message: The message of the commit.
            reason: Why an administrator merges although a check fails, or ``branch`` brings
                another owner's commits.
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
            idempotency_key: The idempotency key.

        Raises:
            MergeConflictError: Both branches changed the same properties. It has the conflicts.
        """
        if dry_run:
            heads = {"from": branch, "into": into, "ifFrom": if_from, "ifHead": if_head}
            return self._dry_run("merge", heads, take=take, resolutions=resolutions)
        body = {
            "from": branch,
            "into": into,
            "take": take or "manual",
            "resolutions": [each._json() for each in resolutions],
            **({"ifFrom": if_from} if if_from else {}),
            **({"ifHead": if_head} if if_head else {}),
            **({"message": message} if message else {}),
            **({"reason": reason} if reason else {}),
        }
        call = Call("POST", self._path("merge"), body=body, key=idempotency_key or new_key())
        return build(Commit, await_written(call, self._transport, f"merge {branch}", progress))

    def _dry_run(self, action: str, body: Mapping[str, Any], **unsupported: object) -> MergePreview:
        if names := [name for name, value in unsupported.items() if value]:
            raise InvalidRequestError(
                f"A dry run of {action} cannot apply these options",
                code="invalid_request",
                fix=f"omit {', '.join(names)}",
            )
        return build(MergePreview, self._post(f"{action}/dry-run", given(body), None))


def _pick(
    commit: str, at: str, take: str | None, resolutions: Iterable[Resolution]
) -> dict[str, Any]:
    settled = [each._json() for each in resolutions]
    return {"commit": commit, "on": at, "take": take or "manual", "resolutions": settled}
