"""Transactions of several Cypher statements."""

from __future__ import annotations

import random
import threading
import time
import weakref
from collections.abc import Callable, Mapping
from contextlib import suppress
from types import CoroutineType, TracebackType
from typing import Any

from ._durations import timeout_milliseconds
from ._http import Response
from ._transport import Call, Transport, path
from .errors import (
    CancelledError,
    ConflictError,
    HedgerowError,
    InvalidRequestError,
    UnavailableError,
)
from .result import Result, ResultStream
from .stored import encode_parameters

_CONFLICT = "transaction_conflict"
_TRANSIENT = (_CONFLICT, "locked")
_RENEWALS_A_LEASE = 5
_FIRST_PAUSE = 0.004
_LONGEST_PAUSE = 1.0


class Transaction:
    """A serializable transaction on one branch. :meth:`Graph.transaction` begins it.

    Its statements see one state of the branch and their own changes, which become one commit. A
    statement that fails rolls it back. Not thread-safe.

    Attributes:
        committed: The id of its commit. ``None`` before that, and if it has changed nothing.
    """

    def __init__(
        self, transport: Transport, graph: str, at: str, message: str | None, lease: float
    ) -> None:
        body = {"at": at, "leaseMs": timeout_milliseconds(lease, "lease")} | (
            {"message": message} if message else {}
        )
        begun = transport.json(Call("POST", path("graphs", graph, "transactions"), body=body))
        self.committed: str | None = None
        self._transport = transport
        self._id: str = begun["id"]
        self._path = path("graphs", begun["graphId"], "transactions", self._id)
        self._statements = 0
        self._failure: BaseException | None = None
        self._is_open = True
        self._may_have_committed = False
        ended = threading.Event()
        # A transaction that its user has dropped ends with its lease.
        self._stop_renewing = weakref.finalize(self, ended.set)
        threading.Thread(
            target=_renew, args=(transport, self._path, lease, ended), name="hedgerow", daemon=True
        ).start()

    def query(
        self,
        cypher: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        timeout: float | None = None,
    ) -> Result:
        """Runs a statement, and reads all rows. The arguments are those of :meth:`Graph.query`.

        Raises:
            ConflictError: With the code ``transaction_conflict``: run the transaction again.
        """
        self._require_open()
        self._statements += 1

        def read(response: Response) -> Result:
            with ResultStream(response, self._transport, call) as rows:
                return rows.result()

        try:
            body: dict[str, Any] = {"number": self._statements, "cypher": cypher}
            if parameters:
                body["parameters"] = encode_parameters(parameters)
            if timeout is not None:
                body["timeoutMs"] = timeout_milliseconds(timeout)
            address, form = f"{self._path}/statements", {"values": "packed"}
            call = Call("POST", address, form, body, accept="application/x-ndjson")
            call.running = lambda: [self._path]
            return self._transport.send(call, read)
        except BaseException as error:
            self._failure = error
            self.rollback()
            if isinstance(error, HedgerowError) and error.code == "request_too_large":
                error.fix = "pass the parameter in slices, one for each statement"
            if isinstance(error, HedgerowError) and error.code == "outcome_unknown":
                # Only the statement is lost. Without a commit, nothing was written.
                self._failure = ConflictError(
                    "The transaction was rolled back, because its server did not answer",
                    code=_CONFLICT,
                    fix="run it again",
                )
                raise self._failure from error
            raise

    def commit(self) -> None:
        """Commits. The end of a ``with`` statement does that.

        Raises:
            ConflictError: With the code ``transaction_conflict``: run the transaction again.
            UnavailableError: With the code ``outcome_unknown``: it may have committed. Another
                call of this method asks again.
        """
        if not self._may_have_committed:
            self._require_open()
        was_unknown, self._may_have_committed, self._is_open = self._may_have_committed, True, False
        try:
            call = Call("POST", f"{self._path}/commit", is_idempotent=True)
            self.committed = self._transport.json(call).get("commit")
        except HedgerowError as error:
            is_rolled_back = error.code == _CONFLICT or error.context.get("rolledBack")
            if is_rolled_back or (error.took_effect is False and not was_unknown):
                self._may_have_committed, self._failure = False, error
                self._roll_back()
                raise
            raise UnavailableError(
                f"The transaction may or may not have committed. {error.message.rstrip('.')}",
                code="outcome_unknown",
                fix="call commit() again to find out, before you rerun the transaction",
                took_effect=None,
                status=error.status,
            ) from error
        except BaseException:
            self._roll_back()  # after Ctrl-C the commit may not have arrived
            raise
        finally:
            self._stop_renewing()

    def rollback(self) -> None:
        """Discards the changes, unless it has ended. An exception in a ``with`` statement does."""
        if self._is_open:
            self._is_open = False
            self._stop_renewing()
            self._roll_back()

    def _cancel(self) -> None:
        """Rolls back after a statement whose caller has not received its result."""
        self._failure = CancelledError("The statement was cancelled", code="cancelled")
        self.rollback()

    def _roll_back(self) -> None:
        with suppress(HedgerowError):  # then its lease ends
            self._transport.json(Call("DELETE", self._path))

    def _require_open(self) -> None:
        failure = self._failure
        if isinstance(failure, HedgerowError) and failure.code == _CONFLICT:
            raise failure
        if not self._is_open:
            raise InvalidRequestError(
                "The transaction has ended"
                if failure is None
                else "The transaction was rolled back, because a part of it failed",
                code="wrong_state",
                fix="begin another one",
            ) from failure

    def __enter__(self) -> Transaction:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        if error is not None:
            self.rollback()
        elif self._is_open or self._failure is not None:
            # A failure that the block has caught must not look like a commit.
            self.commit()


def _renew(transport: Transport, address: str, lease: float, ended: threading.Event) -> None:
    while not ended.wait(lease / _RENEWALS_A_LEASE):
        try:
            transport.json(Call("POST", f"{address}/renew"))
        except HedgerowError as error:
            if not isinstance(error, UnavailableError):
                return  # the next statement learns why


class Retries:
    """The pauses between the attempts of a transaction: exponential backoff with full jitter."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._deadline: float | None = None
        self._longest = _FIRST_PAUSE

    def pause_after(self, error: ConflictError, transaction: Transaction) -> float:
        """The seconds until the next attempt. Raises the error if there is none."""
        self._deadline = self._deadline or time.monotonic() + self._seconds
        # The work can have met the conflict of another transaction, also after its own commit.
        is_own = error is transaction._failure
        if error.code not in _TRANSIENT or not is_own or time.monotonic() >= self._deadline:
            raise error
        longest, self._longest = self._longest, min(2 * self._longest, _LONGEST_PAUSE)
        return random.uniform(0, longest)


def run_retrying[T](
    begin: Callable[[], Transaction], work: Callable[[Transaction], T], seconds: float
) -> T:
    """Runs work in transactions until one commits."""
    retries = Retries(seconds)
    while True:
        transaction = begin()
        try:
            with transaction:
                result = work(transaction)
                if isinstance(result, CoroutineType):
                    result.close()
                    raise TypeError(
                        "The function must not be async: use the client of hedgerow.aio"
                    )
                return result
        except ConflictError as error:
            pause = retries.pause_after(error, transaction)
        time.sleep(pause)
