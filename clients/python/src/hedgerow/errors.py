"""Exceptions. Every failure of this library is a :class:`HedgerowError`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ._display import plain
from ._json import build
from .models import Conflict, ImportQuestion, Violation


class HedgerowError(Exception):
    """A failed call.

    Attributes:
        code: The stable name of the failure, such as ``graph_not_found``.
        message: What failed, for which object.
        fix: What to do. Empty if the message says it.
        took_effect: ``False`` if nothing was changed. ``None`` if this is unknown: repeat the call
            with the same ``idempotency_key`` to learn it. ``True`` if a query with
            ``IN TRANSACTIONS`` has committed some batches.
        idempotency_key: The idempotency key of the call, if it was a write.
        status: The HTTP status. 0 if there was no answer.
        violations: Each offending place of the input.
        context: Structured details of the failure.
    """

    def __init__(
        self,
        message: str,
        *,
        code: str,
        fix: str = "",
        took_effect: bool | None = False,
        idempotency_key: str | None = None,
        status: int = 0,
        violations: tuple[Violation, ...] = (),
        context: Mapping[str, Any] | None = None,
    ) -> None:
        super().__init__(message)
        self.message = message
        self.code = code
        self.fix = fix
        self.took_effect = took_effect
        self.idempotency_key = idempotency_key
        self.status = status
        self.violations = violations
        self.context = dict(context or {})

    def __reduce__(self) -> tuple[Any, ...]:
        # The default would call the constructor without its keywords.
        return type(self).__new__, (type(self), *self.args), self.__dict__

    def __str__(self) -> str:
        text = plain(self.message if not self.fix else f"{self.message}: {self.fix}")
        if self.took_effect is None:
            text += "\nIt is unknown whether the call took effect."
            text += (
                f" Its idempotency key is {self.idempotency_key!r}." if self.idempotency_key else ""
            )
        return text


class InvalidRequestError(HedgerowError):
    """An argument is not valid."""

    def __str__(self) -> str:
        listed = (f"  {each}" for each in self.violations[:20] if each.problem not in self.message)
        return "\n".join([super().__str__(), *listed])


class NotFoundError(HedgerowError):
    """The graph, branch, commit or other object does not exist."""


class ConflictError(HedgerowError):
    """Another writer was faster, the object exists already, or it is in another state."""


class MergeConflictError(ConflictError):
    """Two branches changed the same properties differently.

    Attributes:
        conflicts: The conflicts, at most 1,000.
    """

    conflicts: tuple[Conflict, ...] = ()

    def __str__(self) -> str:
        lines = [super().__str__(), *(f"  {conflict}" for conflict in self.conflicts[:10])]
        if len(self.conflicts) > 10:
            lines.append(f"  and {len(self.conflicts) - 10:,} more")
        return "\n".join(lines)


class InvalidDataError(HedgerowError):
    """The schema or some rows are not valid, or a limit would be exceeded."""

    def __str__(self) -> str:
        if len(self.violations) < 2 and all(v.problem in self.message for v in self.violations):
            return super().__str__()
        total = self.context.get("problems")
        head = f"{total} problems in the rows, nothing was written" if total else self.message
        lines = [plain(head), *(f"  {each}" for each in self.violations[:20])]
        if len(self.violations) > 20:
            lines.append(f"  and {len(self.violations) - 20:,} more, see .violations")
        return "\n".join(lines)


class AnswerRequiredError(InvalidDataError):
    """Files or columns differ from the last import. Repeat it with ``answers`` or ``dataset``.

    Attributes:
        questions: Each has its possible answers, with the values of these two arguments.
    """

    questions: tuple[ImportQuestion, ...] = ()

    def __str__(self) -> str:
        lines = [self.message]
        for question in self.questions[:20]:
            lines.append(f"  {question.text}")
            for each in question.answers:
                given = f"dataset={each.dataset!r}" if each.dataset else f"answers={each.answers}"
                lines.append(f"    {each.text}: {given}")
        return "\n".join(map(plain, lines))


class QueryError(InvalidDataError):
    """The query is not valid Cypher, or failed for these values."""


class AccessError(HedgerowError):
    """The token is missing, not valid, or does not allow the call."""


class UnavailableError(HedgerowError):
    """The server cannot be reached or cannot answer now."""


class CancelledError(HedgerowError):
    """The call or the operation was cancelled."""


class ServerError(HedgerowError):
    """An unexpected error in the server. Its log has the details."""


#: Classes by code, then by HTTP status.
_CODES: dict[str, type[HedgerowError]] = {
    "merge_conflict": MergeConflictError,
    "answer_required": AnswerRequiredError,
    "cypher_invalid": QueryError,
    "cancelled": CancelledError,
}
_STATUS: dict[int, type[HedgerowError]] = {
    401: AccessError,
    403: AccessError,
    404: NotFoundError,
    409: ConflictError,
    412: ConflictError,
    422: InvalidDataError,
    503: UnavailableError,
}
_FIXES = {"unauthenticated": "pass token=… or set HEDGEROW_TOKEN"}

#: After these codes, a write may have taken effect.
_UNKNOWN = frozenset({"outcome_unknown", "unavailable", "deadline_exceeded", "internal"})


def error_of(problem: Mapping[str, Any], *, write: bool, key: str | None) -> HedgerowError:
    """The exception for a problem document of the server."""
    code = str(problem.get("code", "internal"))
    status = int(problem.get("status", 500))
    context = problem.get("context") or {}
    default = InvalidRequestError if 400 <= status < 500 else ServerError
    error = _CODES.get(code, _STATUS.get(status, default))(
        str(problem.get("detail") or problem.get("title") or "The server gave no reason"),
        code=code,
        fix="" if context.get("credential") == "password" else _FIXES.get(code, ""),
        took_effect=None if write and code in _UNKNOWN else "lastCommit" in context,
        idempotency_key=key,
        status=status,
        violations=build(tuple[Violation, ...], problem.get("violations", [])),
        context=context,
    )
    if isinstance(error, AnswerRequiredError):
        error.questions = build(tuple[ImportQuestion, ...], problem.get("questions", []))
    if isinstance(error, MergeConflictError):
        error.conflicts = build(tuple[Conflict, ...], problem.get("conflicts", []))
    return error
