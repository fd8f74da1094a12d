"""Runs synchronous calls in worker threads, and ends them when their task is cancelled."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Callable
from concurrent import futures
from contextlib import suppress
from contextvars import copy_context
from functools import cache
from typing import Any, Literal

from ._cancellation import Cancellation
from .errors import CancelledError, HedgerowError

#: A transaction must not wait for the threads of the calls that wait for its locks.
Pool = Literal["calls", "transactions", "cancellations"]
_THREADS_MAX = 256
#: How long a cancelled task waits for the outcome of its call, in seconds.
_OUTCOME_MAX = 5.0
#: A request to cancel a query can overtake the query, so it is repeated.
_STOP_INTERVAL = 0.05


class Outcome(CancelledError):
    """What became of a call whose task was cancelled. :func:`outcome` finds it.

    ``took_effect`` is ``True`` if the server was faster, so that any changes are committed,
    ``False`` if nothing has changed, and ``None`` if that is unknown: repeat the call with
    ``idempotency_key``.

    Attributes:
        result: What the call would have returned, if it is complete.
    """

    def __init__(self, took_effect: bool | None, key: str | None, result: Any = None) -> None:
        end = {True: " too late: any changes are committed", False: " and changed nothing"}
        super().__init__(
            "The call was cancelled" + ("" if took_effect is None else end[took_effect]),
            code="cancelled",
            took_effect=took_effect,
            idempotency_key=key,
        )
        self.result = result


def outcome(error: BaseException) -> Outcome | None:
    """The outcome of the call that an ``asyncio.CancelledError`` or ``TimeoutError`` has ended.

    ``None`` if the task was not in a call.
    """
    cause: BaseException | None = error
    while isinstance(cause, (asyncio.CancelledError, TimeoutError)):
        cause = cause.__cause__ or cause.__context__
    return cause if isinstance(cause, Outcome) else None


@cache
def _pool(name: Pool, process: int) -> futures.ThreadPoolExecutor:
    """A forked child has none of its parent's threads."""
    return futures.ThreadPoolExecutor(_THREADS_MAX, f"hedgerow-{name}")


def _submit[T](pool: Pool, call: Callable[..., T], *arguments: Any) -> futures.Future[T]:
    """A token function sees the context variables of its task, such as the user of a request."""
    return _pool(pool, os.getpid()).submit(copy_context().run, call, *arguments)


async def run[T](
    call: Callable[[], T],
    *,
    pool: Pool = "calls",
    cancellation: Cancellation | None = None,
    discard: Callable[[T], object] | None = None,
    finishes: bool = False,
) -> T:
    """Runs a call. If the task is cancelled, its error has the :class:`Outcome` as the cause.

    Args:
        call: It runs in another thread.
        pool: Of that thread.
        cancellation: Of earlier calls, if this one continues their response.
        discard: Releases a result that the cancelled task no longer takes. Returns whether an
            effect remains.
        finishes: The call goes on after a cancellation, as a commit does.
    """
    state = cancellation or Cancellation()
    work = _submit(pool, lambda: state.run(call))
    try:
        await _done(work)
    except asyncio.CancelledError as cancelled:
        if not finishes:
            if work.cancel():  # it was waiting for a thread
                raise cancelled from Outcome(False, None)
            state.request()
        ending = _submit("cancellations", _end, work, state, discard)
        if await _awaited(ending):
            raise cancelled from ending.result()
        state.request()
        state.abort()
        raise cancelled from Outcome(None if state.has_written else False, state.key)
    return work.result()


async def clean_up(call: Callable[[], object], *, is_limited: bool = False) -> None:
    """Runs a call also in a cancelled task, whose error keeps the outcome of an earlier call.

    With ``is_limited``, it gives up on a server that does not answer.
    """
    if is_limited:
        state = Cancellation()
        work = _submit("transactions", state.run, call)
        if await _awaited(work):
            work.result()
        elif work.running():
            state.abort()
        return
    work = _submit("transactions", call)
    try:
        await _done(work)
    except asyncio.CancelledError:
        await _awaited(work)
        raise
    work.result()


def _done(work: futures.Future[Any]) -> asyncio.Future[None]:
    """Unlike ``wrap_future``, it neither cancels the work nor logs its error."""
    loop = asyncio.get_running_loop()
    done: asyncio.Future[None] = loop.create_future()

    def wake(_: object) -> None:
        with suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(lambda: None if done.done() else done.set_result(None))

    work.add_done_callback(wake)
    return done


async def _awaited(work: futures.Future[Any]) -> bool:
    """Waits for a limited time, and ignores the repeated cancellations of AnyIO and Starlette."""
    loop = asyncio.get_running_loop()
    done, deadline = _done(work), loop.time() + _OUTCOME_MAX
    while not done.done() and loop.time() < deadline:
        with suppress(asyncio.CancelledError):
            await asyncio.wait([done], timeout=deadline - loop.time())
    return done.done()


def _end[T](
    work: futures.Future[T], state: Cancellation, discard: Callable[[T], object] | None
) -> Outcome:
    while state.is_requested and not work.done() and not state.aborted.is_set():
        if stop := state.stop:
            stop()
        if not state.has_written and (stop or not discard):
            state.abort()  # its response would tell nothing
        futures.wait([work], _STOP_INTERVAL)
    if error := work.exception():
        known = error.took_effect if isinstance(error, HedgerowError) else None
        if known is False and state.has_effect:  # an earlier request of the call
            known = None
        return Outcome(state.has_written and known, state.key)
    if not discard:
        return Outcome(state.has_written, state.key, work.result())
    try:
        return Outcome(bool(discard(work.result())), state.key)
    except HedgerowError:
        return Outcome(state.has_written and None, state.key)
