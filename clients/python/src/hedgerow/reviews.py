"""Requests to merge a branch."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from html import escape
from typing import Any, Literal

from ._display import plain, plain_lines
from ._json import build
from ._transport import Call, Transport, new_key, pages, path
from .errors import InvalidRequestError
from .models import (
    Change,
    ChangeStep,
    ColumnSummary,
    Commit,
    Conflict,
    Counts,
    Diff,
    Review,
    ReviewEvent,
    counts_text,
)
from .operation import await_written


@dataclass(frozen=True, slots=True)
class ChangeGroup:
    """A node with its relationships, a move, the same change of many rows, or one row.

    Groups of another ``kind`` than ``rows`` have ``steps`` instead, such as a change of the schema.
    """

    id: str
    op: Literal["insert", "update", "delete"]
    rows: int
    samples: tuple[Change, ...]
    text: str
    moved: bool = False
    columns: tuple[ColumnSummary, ...] = ()
    kind: str = "rows"
    steps: tuple[ChangeStep, ...] = ()


@dataclass(frozen=True, slots=True, repr=False)
class ChangeGroups:
    """The changes of a review for people: steps, then rows, deletions first.

    Attributes:
        from_commit: The head of the branch that they show.
        summary: All changes by label.
        next: The ``after`` of the next page.
        comments: The comments on single changes, which are printed below them.
    """

    from_commit: str
    summary: dict[str, Counts]
    groups: tuple[ChangeGroup, ...]
    next: str | None = None
    comments: tuple[ReviewEvent, ...] = ()

    def __repr__(self) -> str:
        lines = [plain(counts_text(self.summary))] if self.summary or not self.groups else []
        for each in self.groups:
            text = plain_lines(each.text).replace("\n", "\n" + " " * 14)
            lines.append(f"{plain(each.kind if each.steps else each.id):12}  {text}")
            subjects = {row.view.id: f" on {row.view.subject}" for row in each.samples if row.view}
            subjects[each.id] = ""
            lines += [
                plain(f"{'':16}> {self._by(comment, subjects[comment.change])}: {comment.text}")
                for comment in self.comments
                if comment.change in subjects
            ]
        return "\n".join([*lines, "… and more: pass after=groups.next"] if self.next else lines)

    def _by(self, comment: ReviewEvent, subject: str) -> str:
        """The row can have had another value when a comment was written."""
        earlier = " (on an earlier version)" * (comment.commit != self.from_commit)
        return f"{comment.actor}{subject}{earlier}"

    def _repr_html_(self) -> str:
        return f'<pre style="white-space: pre-wrap">{escape(repr(self))}</pre>'


class Reviews:
    """The reviews of one graph: :attr:`Graph.reviews`. Methods take a review or its number."""

    def __init__(self, transport: Transport, graph: str) -> None:
        self._transport = transport
        self._graph = graph

    def open(
        self,
        branch: str,
        into: str = "main",
        *,
        title: str | None = None,
        message: str = "",
        idempotency_key: str | None = None,
    ) -> Review:
        """Asks for the merge of a branch, or resubmits its review with ``message`` as a comment.

        If the rule of ``into`` allows it, the review is merged when this returns.
        """
        body = {"from": branch, "into": into, "message": message}
        return self._send(
            "POST", self._path(), body | ({"title": title} if title else {}), idempotency_key
        )

    def get(self, review: Review | int | str) -> Review:
        """A review, with what its merge would do now."""
        return build(Review, self._transport.json(Call("GET", self._path(_id(review)))))

    def changes(
        self,
        review: Review | int | str,
        *,
        group: str | None = None,
        limit: int = 100,
        since_last_review: bool = False,
    ) -> Diff:
        """The rows that the merge would change, or those of a group, with all their values."""
        query = {"limit": limit} | ({"group": group} if group else {}) | _target(review)
        query |= self._since(review) if since_last_review else {}
        call = Call("GET", self._path(_id(review), "changes"), query)
        return build(Diff, self._transport.json(call))

    def groups(
        self,
        review: Review | int | str,
        *,
        limit: int = 100,
        after: str | None = None,
        since_last_review: bool = False,
    ) -> ChangeGroups:
        """What the merge would change, to read or to print. An ended review keeps its changes.

        With ``since_last_review``, only what differs from the version that you last approved,
        trimmed, commented on or requested changes to.
        """
        query = {"limit": limit} | ({"after": after} if after else {}) | _target(review)
        query |= self._since(review) if since_last_review else {}
        call = Call("GET", self._path(_id(review), "groups"), query)
        groups = build(ChangeGroups, self._transport.json(call))
        comments = (each for each in self._whole(review).timeline if each.change and each.text)
        return replace(groups, comments=tuple(comments))

    def leave_out(
        self,
        review: Review | int | str,
        *ids: str,
        if_version: str | None = None,
        reason: str = "",
        with_dependents: bool = False,
        split_moves: bool = False,
    ) -> str | None:
        """Takes groups or rows out of a review. Returns the rest's version, for :meth:`merge`.

        That is ``None`` if the server could not compute it: read the review again.

        Args:
            review: An open review.
            ids: Ids from :meth:`groups`, or from the ``view`` of a change.
            if_version: The ``effect.version`` that you have read. Default: that of ``review``.
            reason: An explanation for the author.
            with_dependents: Also leaves out the rows that depend on these.
            split_moves: Proceeds even if this leaves out only half of a moved relationship.
        """
        seen = _seen(review, if_version, without="ifInto")
        if not seen:
            raise InvalidRequestError(
                "A leave-out must name the version of the review that you have read",
                code="invalid_request",
                fix="pass the Review from get(), or if_version",
            )
        body = {"ids": ids, "reason": reason, "withDependents": with_dependents} | seen
        body["splitMoves"] = split_moves
        call = Call("POST", self._path(_id(review), "leave-out"), body=body, key=new_key())
        result = self._transport.json(call)
        if "commit" in result:
            return str(result["version"]) if "version" in result else None
        if result["dependents"] and not with_dependents:
            problem, rows = "Other rows depend on these", result["changes"]
            fix = "pass with_dependents=True"
        else:
            problem, rows = "These may be the other halves of moves", result["counterparts"]
            fix = "add their ids, or pass split_moves=True to keep them in the review"
        listed = "; ".join(f"{row['id']} {row['text']}" for row in rows)
        raise InvalidRequestError(f"{problem}: {listed}", code="invalid_request", fix=fix)

    def conflicts(self, review: Review | int | str) -> list[Conflict]:
        """The unresolved conflicts."""
        found = pages(self._transport, self._path(_id(review), "conflicts"), "conflicts")
        return [build(Conflict, each["conflict"]) for each in found if "resolution" not in each]

    def resolve(
        self,
        review: Review | int | str,
        conflict: Conflict,
        take: Literal["ours", "theirs", "base", "sum"],
        *,
        idempotency_key: str | None = None,
    ) -> Review:
        """Stores a resolution. It applies while the three values of the conflict stay the same."""
        body = {"resolutions": [{"conflict": conflict.id, "digest": conflict.digest, "take": take}]}
        return self._send("PUT", self._path(_id(review), "resolutions"), body, idempotency_key)

    def merge(
        self,
        review: Review | int | str,
        *,
        if_version: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit:
        """Merges the branch. Given a review, only with the changes and resolutions it shows.

        ``if_version`` names another version: an ``effect.version``, or the result of
        :meth:`leave_out`. Given only an id, the merge fails if the review has changed since it
        was opened. If a check of the graph fails, this needs a ``reason``.
        """
        given = {"message": message, "reason": reason}
        given |= _seen(review, if_version, without="ifInto")
        body = {name: value for name, value in given.items() if value is not None}
        call = Call(
            "POST", self._path(_id(review), "merge"), body=body, key=idempotency_key or new_key()
        )
        return build(Commit, await_written(call, self._transport, f"merge {_id(review)}", progress))

    def approve(self, review: Review | int | str, *, idempotency_key: str | None = None) -> Review:
        """Approves as a user who has signed in. Given a review, only what it shows."""
        body = _seen(review, without="ifInto")
        return self._send("POST", self._path(_id(review), "approve"), body, idempotency_key)

    def request_changes(
        self, review: Review | int | str, message: str, *, idempotency_key: str | None = None
    ) -> Review:
        """Asks the author for the changes that ``message`` describes."""
        body = {"message": message} | _seen(review, without="ifResolutions")
        return self._send("POST", self._path(_id(review), "request-changes"), body, idempotency_key)

    def comment(
        self,
        review: Review | int | str,
        message: str,
        *,
        change: str | None = None,
        idempotency_key: str | None = None,
    ) -> Review:
        """Comments on a review, or on the group or row with the id ``change``."""
        body = {"message": message} | ({"change": change} if change else {})
        body |= _seen(review, without="ifResolutions")
        return self._send("POST", self._path(_id(review), "comments"), body, idempotency_key)

    def redact(
        self, review: Review | int | str, comment: int, *, idempotency_key: str | None = None
    ) -> Review:
        """Removes the text of the event with this id. Needs the right to administer."""
        return self._send(
            "POST", self._path(_id(review), "redact"), {"comment": comment}, idempotency_key
        )

    def update(self, review: Review | int | str, *, idempotency_key: str | None = None) -> Review:
        """Adds an agent's newer facts to the review of its memory."""
        return self._send("POST", self._path(_id(review), "update"), {}, idempotency_key)

    def feedback(self) -> tuple[ReviewEvent, ...]:
        """The first 20 messages of reviewers that you have not answered."""
        found = self._transport.json(Call("GET", path("graphs", self._graph, "feedback")))
        return tuple(build(ReviewEvent, each) for each in found["events"])

    def close(
        self, review: Review | int | str, reason: str = "", *, idempotency_key: str | None = None
    ) -> Review:
        """Ends a review without a merge.

        The review of a memory is rejected: the rows that the given `Review` has leave the agent's
        branch. If the agent has proposed more since, nothing is changed.
        """
        body = {"reason": reason}
        if isinstance(review, Review) and review.standing:
            body["ifFrom"] = review.commit
        return self._send("POST", self._path(_id(review), "close"), body, idempotency_key)

    def undo(self, review: Review | int | str, *, idempotency_key: str | None = None) -> Review:
        """Opens a review that undoes the merge of this one."""
        return self._send("POST", self._path(_id(review), "undo"), {}, idempotency_key)

    # defined last, because its name hides the type in the annotations of later methods
    def list(
        self,
        state: Literal["open", "changes_requested", "merged", "closed"] | None = None,
        *,
        limit: int = 100,
    ) -> list[Review]:
        """The newest reviews, newest first."""
        found = pages(self._transport, self._path(), "reviews", limit, state=state)
        return [build(Review, each) for each in found]

    def _whole(self, review: Review | int | str) -> Review:
        return review if isinstance(review, Review) and review.timeline else self.get(review)

    def _since(self, review: Review | int | str) -> dict[str, int]:
        whole = self._whole(review)
        if whole.last_review is None:
            raise InvalidRequestError(
                f"Review {whole.id} must be open, and you must have reviewed it before",
                code="invalid_request",
                fix="leave since_last_review out",
            )
        return {"since": whole.last_review}

    def _path(self, *segments: str) -> str:
        return path("graphs", self._graph, "reviews", *segments)

    def _send(self, method: str, address: str, body: Any, key: str | None) -> Review:
        call = Call(method, address, body=body, key=key or new_key())
        return build(Review, self._transport.json(call))


def _target(review: Review | int | str) -> dict[str, str]:
    """A review is read with the target of its effect, because its merge is bound to that."""
    effect = review.effect if isinstance(review, Review) else None
    return {"intoCommit": effect.into_commit} if effect else {}


def _seen(
    review: Review | int | str, version: str | None = None, *, without: str
) -> dict[str, str]:
    """The preconditions for a version. Only a review with its effect says what was read."""
    if version is None:
        if not (isinstance(review, Review) and review.effect):
            return {}
        version = review.effect.version
    parts = re.fullmatch(r"([0-9a-f]{24})\.(co_\w{13})\.(co_\w{13})", version)
    if not parts:
        raise InvalidRequestError(
            f"if_version must be a complete version, got {version!r}",
            code="invalid_request",
            fix="pass the review's effect.version, or the result of leave_out()",
        )
    named = zip(("ifResolutions", "ifFrom", "ifInto"), parts.groups(), strict=True)
    return {name: part for name, part in named if name != without}


def _id(review: Review | int | str) -> str:
    return review.id if isinstance(review, Review) else str(review).removeprefix("#")
