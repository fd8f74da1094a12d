"""The client for asyncio, and what a cancelled task leaves on the server."""

from __future__ import annotations

import asyncio
import socket
import threading
from collections.abc import AsyncIterator, Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from contextvars import ContextVar
from pathlib import Path
from typing import Any

import anyio
import httpx
import pytest
from conftest import DISTRIBUTION, Server
from fastapi import FastAPI

import hedgerow
from hedgerow import _transport, _workers, aio
from hedgerow._http import ConnectionLostError, Connections
from hedgerow._transport import Call, Transport

pytestmark = pytest.mark.anyio

VISITS = "MATCH (c:Customer {id_: 'a'}) RETURN c.visits"
VISIT = "MATCH (c:Customer {id_: 'a'}) SET c.visits = c.visits + 1"
ENDLESS = "UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j WITH max(i + j) AS m"


@pytest.fixture
async def client(server: Server) -> AsyncIterator[aio.Client]:
    async with aio.connect(server.url) as connected:
        yield connected


@pytest.fixture
def counter(client: aio.Client, shop: hedgerow.Graph) -> aio.Graph:
    shop.query("CREATE (:Customer {id_: 'a', visits: 0})")
    return client.graph(shop.name)


async def running(client: aio.Client) -> list[Any]:
    return list((await client.request("GET", "/v1/running-queries"))["queries"])


async def until(client: aio.Client, condition: Callable[[list[Any]], Any]) -> None:
    async def poll() -> None:
        while not condition(await running(client)):
            pass

    await asyncio.wait_for(poll(), 60)


async def cancelled(work: Awaitable[Any], when: Awaitable[Any]) -> aio.Outcome:
    task = asyncio.ensure_future(work)
    await when
    task.cancel()
    with pytest.raises(asyncio.CancelledError) as caught:
        await task
    assert task.cancelled()
    outcome = aio.outcome(caught.value)
    assert outcome
    return outcome


class Gate:
    """Holds the first request whose path has this end, before or after the server gets it."""

    def __init__(self, patch: pytest.MonkeyPatch, end: str, *, is_sent: bool) -> None:
        self._reached, self._open = threading.Event(), threading.Event()
        send, request = Transport._send_once, _workers.Cancellation.request

        def held(transport: Transport, url: str, call: Call) -> Any:
            if not call.path.endswith(end) or self._reached.is_set():
                return send(transport, url, call)
            response = send(transport, url, call) if is_sent else None
            self._reached.set()
            assert self._open.wait(60)
            return response or send(transport, url, call)

        def requested(cancellation: Any) -> None:
            request(cancellation)
            self._open.set()

        patch.setattr(Transport, "_send_once", held)
        patch.setattr(_workers.Cancellation, "request", requested)

    async def reached(self) -> None:
        assert await asyncio.to_thread(self._reached.wait, 60)
        # A commit ignores the cancellation, which follows in this step of the loop.
        asyncio.get_running_loop().call_later(0.05, self._open.set)


async def test_branch_is_reviewed_and_merged(counter: aio.Graph) -> None:
    async with counter.branch(then="review", message="a visit") as draft:
        await draft.run_transaction(lambda tx: tx.query(VISIT))
    assert draft.review
    review = await counter.reviews.get(draft.review)
    assert (await counter.query(VISITS)).scalar() == 0

    await counter.reviews.merge(review)

    assert (await counter.query(VISITS)).scalar() == 1
    warmed = await (await counter.storage.warm()).wait()
    assert (type(warmed), warmed.state) == (aio.Operation, "succeeded")


async def test_opened_directory_has_a_memory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))
    async with aio.open(tmp_path / "data") as db:
        memory = await db.memory("notes", agent="robin")
        await memory.remember("Anna lives in Oslo.", about="Anna")

        assert [fact.text async for fact in memory.facts()] == ["Anna lives in Oslo."]
        assert db.directory == tmp_path / "data"
    with pytest.raises(hedgerow.InvalidRequestError, match="closed"):
        await db.graphs()


async def test_stream_has_rows_and_batches(counter: aio.Graph) -> None:
    async with counter.stream("UNWIND range(1, 30000) AS i RETURN i") as rows:
        assert (await anext(rows))["i"] == 1
        assert [len(each) async for each in rows.batches(20_000)] == [20_000, 9_999]
    async with counter.stream("UNWIND range(1, 30000) AS i RETURN i") as rows:
        assert sum([row[0] async for row in rows]) == 450_015_000


async def test_mixing_the_two_clients_says_what_to_do(
    counter: aio.Graph, shop: hedgerow.Graph
) -> None:
    with pytest.raises(TypeError, match="hedgerow.aio"):
        shop.run_transaction(lambda tx: counter.query(VISIT))
    with pytest.raises(TypeError, match="must be async"):
        await counter.run_transaction(lambda tx: None)
    with pytest.raises(TypeError, match="async with"), counter.transaction():
        pass


async def test_concurrent_transactions_lose_no_increment(counter: aio.Graph) -> None:
    async def increment(tx: aio.Transaction) -> None:
        first, second = await asyncio.gather(tx.query(VISITS), tx.query(VISITS))
        assert first.scalar() == second.scalar()
        await tx.query("MATCH (c:Customer) SET c.visits = $n", {"n": first.scalar() + 1})

    await asyncio.gather(*(counter.run_transaction(increment) for _ in range(12)))

    assert (await counter.query(VISITS)).scalar() == 12


async def test_cancelled_write_ends_on_the_server(client: aio.Client, counter: aio.Graph) -> None:
    outcome = await cancelled(counter.query(f"{ENDLESS} {VISIT}"), until(client, bool))

    assert outcome.took_effect is False
    assert not await running(client)


async def test_cancellation_that_overtakes_its_query_ends_it(
    client: aio.Client, counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    gate = Gate(monkeypatch, "/query", is_sent=False)

    outcome = await cancelled(counter.query(f"{ENDLESS} {VISIT}"), gate.reached())

    assert (outcome.took_effect, await running(client)) == (False, [])


@pytest.mark.parametrize("rows", [1, 200_000])
async def test_cancelled_write_that_has_committed_says_so(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch, rows: int
) -> None:
    gate = Gate(monkeypatch, "/query", is_sent=True)
    query = f"{VISIT} WITH c UNWIND range(1, {rows}) AS i RETURN 'a long row ' + i"

    outcome = await cancelled(counter.query(query), gate.reached())

    assert (outcome.took_effect, len(outcome.result)) == (True, rows)
    assert (await counter.query(VISITS)).scalar() == 1


async def test_cancelled_batches_say_that_some_are_committed(
    client: aio.Client, counter: aio.Graph
) -> None:
    slow = "UNWIND range(0, n) AS i UNWIND range(0, n) AS j WITH max(i + j) AS m"
    query = f"UNWIND [0, 1000000] AS n CALL (n) {{ {slow} {VISIT} }} IN TRANSACTIONS OF 1 ROW"

    async def visited() -> None:
        while not (await counter.query(VISITS)).scalar():
            pass

    outcome = await cancelled(counter.query(query), visited())

    assert (outcome.took_effect, outcome.result) == (True, None)


async def test_write_without_an_answer_has_an_unknown_outcome(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(_workers, "_OUTCOME_MAX", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as stopped:
        url = f"http://127.0.0.1:{stopped.getsockname()[1]}"
        transport = Transport(hedgerow._address.find(url, "token", None, None), 10)
        graph = aio.Client(hedgerow.Client(transport)).graph("shop")
        accepted = asyncio.ensure_future(asyncio.to_thread(stopped.accept))

        outcome = await cancelled(graph.merge("b", idempotency_key="k"), accepted)

        assert (outcome.took_effect, outcome.idempotency_key) == (None, "k")
        with accepted.result()[0] as connection:
            while connection.recv(4096):  # until the client has closed it
                pass


async def test_cancelled_call_begins_no_write(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    gate = Gate(monkeypatch, "/schema", is_sent=True)  # a load reads it first

    outcome = await cancelled(counter.load({"Customer": [{"id_": "b"}]}), gate.reached())

    assert (outcome.took_effect, (await counter.info()).counts["Customer"]) == (False, 1)


@pytest.mark.parametrize("is_in_statement", [False, True])
async def test_cancelled_task_rolls_its_transaction_back(
    client: aio.Client, counter: aio.Graph, is_in_statement: bool
) -> None:
    async def work() -> None:
        async with counter.transaction(lease=300) as tx:
            await tx.query(VISIT)
            await (tx.query(f"{ENDLESS} RETURN m") if is_in_statement else asyncio.Event().wait())

    # AnyIO cancels every await of the task, also those of the rollback.
    async with anyio.create_task_group() as group:
        group.start_soon(work)
        text = "max(" if is_in_statement else ""
        await until(
            client, lambda queries: queries and queries[0]["locks"] and text in str(queries)
        )
        group.cancel_scope.cancel()

    await until(client, lambda queries: not queries)
    assert (await counter.query(VISITS)).scalar() == 0


async def test_statement_whose_result_was_not_taken_is_not_committed(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    tx = await counter.transaction()
    statement = asyncio.ensure_future(tx.query(VISIT))
    ended = threading.Event()
    done = _workers._done
    monkeypatch.setattr(
        _workers, "_done", lambda work: work.add_done_callback(lambda _: ended.set()) or done(work)
    )
    await asyncio.sleep(0)
    assert ended.wait(60)  # blocks the loop, so the task does not get the result

    assert (await cancelled(statement, _now())).took_effect is False

    with pytest.raises(hedgerow.InvalidRequestError, match="rolled back"):
        await tx.commit()
    assert (await counter.query(VISITS)).scalar() == 0


async def _now() -> None:
    pass


@pytest.mark.parametrize("is_sent", [False, True])
async def test_cancelled_commit_goes_on_and_says_so(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch, is_sent: bool
) -> None:
    gate = Gate(monkeypatch, "/commit", is_sent=is_sent)

    outcome = await cancelled(counter.run_transaction(lambda tx: tx.query(VISIT)), gate.reached())

    assert (outcome.took_effect, (await counter.query(VISITS)).scalar()) == (True, 1)


@pytest.mark.parametrize("end", ["/branches", "/transactions"])
async def test_what_a_cancelled_task_has_opened_is_released(
    client: aio.Client, counter: aio.Graph, monkeypatch: pytest.MonkeyPatch, end: str
) -> None:
    async def work() -> None:
        async with counter.branch() if end == "/branches" else counter.transaction(lease=300):
            pytest.fail("the block has begun")

    outcome = await cancelled(work(), Gate(monkeypatch, end, is_sent=True).reached())

    assert outcome.took_effect is False
    assert ([each.name for each in await counter.branches()], await running(client)) == (
        ["main"],
        [],
    )


@pytest.mark.parametrize("is_reading", [False, True])
async def test_stream_that_is_left_ends_its_query(
    client: aio.Client, counter: aio.Graph, is_reading: bool
) -> None:
    query = f"UNWIND range(1, 30000) AS m RETURN m UNION ALL {ENDLESS} RETURN m"
    async with counter.stream(query) as rows:
        await anext(rows)
        if is_reading:
            with pytest.raises(asyncio.TimeoutError) as caught:
                await asyncio.wait_for(rows.result(), 0.2)
            outcome = aio.outcome(caught.value)
            assert outcome
            assert outcome.took_effect is True  # any changes precede the first row

    await until(client, lambda queries: not queries)


async def test_fastapi_serves_200_requests_that_wait_for_one_lock(
    client: aio.Client, counter: aio.Graph
) -> None:
    app = FastAPI()

    @app.post("/visits")
    async def visit() -> int:
        return int((await counter.query(f"{VISIT} RETURN c.visits")).scalar())

    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://app") as web:
        # A call that blocked the loop would keep this transaction from ending.
        async with counter.transaction() as holder:
            await holder.query(VISIT)
            requests = asyncio.gather(*(web.post("/visits") for _ in range(200)))
            await until(client, lambda queries: len(queries) > 200 or requests.done())
            assert not requests.done()

        assert sorted(each.json() for each in await requests) == list(range(2, 202))


async def test_cancelled_stream_of_a_write_does_not_deny_it(counter: aio.Graph) -> None:
    async with counter.stream(f"{VISIT} WITH c UNWIND range(1, 30000) AS i RETURN i") as rows:
        outcome = await cancelled(rows.result(), asyncio.sleep(0))

    assert (outcome.took_effect, (await counter.query(VISITS)).scalar()) == (True, 1)


async def test_stream_skips_no_row_after_a_cancellation(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with counter.stream("UNWIND [1, 2] AS i RETURN i") as rows:
        done = _workers._done
        # blocks the loop, so the row is read but the task does not get it
        monkeypatch.setattr(_workers, "_done", lambda work: (work.exception(), done(work))[1])
        await cancelled(anext(rows), asyncio.sleep(0))

        for rest in (lambda: anext(rows), rows.result, lambda: anext(rows.batches())):
            with pytest.raises(hedgerow.CancelledError):
                await rest()


async def test_block_that_has_committed_is_not_reported_as_unchanged(counter: aio.Graph) -> None:
    async def work() -> None:
        async with counter.transaction() as tx:
            await tx.query(VISIT)
            await tx.commit()
            task.cancel()

    task = asyncio.ensure_future(work())
    with pytest.raises(asyncio.CancelledError) as caught:
        await task

    outcome = aio.outcome(caught.value)
    assert outcome
    assert outcome.took_effect is True


async def test_write_to_a_deleted_draft_is_not_reported_as_committed(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work() -> None:
        async with counter.branch() as draft:
            await draft.query(VISIT)

    outcome = await cancelled(work(), Gate(monkeypatch, "/query", is_sent=True).reached())

    assert (outcome.took_effect, (await counter.query(VISITS)).scalar()) == (None, 0)


async def test_cancellation_also_ends_a_lost_attempt(
    client: aio.Client, counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    send, attempts = Connections.send, []

    def proxied(server: Connections, *request: Any) -> Any:
        """Like a proxy, it keeps its own connection when it loses that of the client."""
        if request[1].partition("?")[0].endswith("/query") and not attempts:
            attempts.append(ThreadPoolExecutor(1).submit(lambda: send(server, *request).read()))
            raise ConnectionLostError("reset")
        return send(server, *request)

    monkeypatch.setattr(Connections, "send", proxied)
    query = counter.query(f"{ENDLESS} {VISIT}", timeout=30)

    outcome = await cancelled(query, until(client, lambda queries: len(queries) == 2))

    assert outcome.took_effect is None
    await asyncio.to_thread(attempts[0].result, 10)
    assert not await running(client)


async def test_token_function_sees_the_context_of_its_task(server: Server, db: Any) -> None:
    user: ContextVar[str] = ContextVar("user", default=db._transport.address.token)
    async with aio.connect(server.url, token=user.get) as shared:
        user.set("of-another-user")

        with pytest.raises(hedgerow.AccessError):
            await shared.graphs()


async def test_call_that_waits_for_a_thread_is_cancelled_at_once(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_workers, "_OUTCOME_MAX", 60)
    released = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        monkeypatch.setattr(_workers, "_pool", lambda *_: pool)
        busy = pool.submit(released.wait, 5)

        outcome = await cancelled(counter.query(VISIT), asyncio.sleep(0))

        assert (outcome.took_effect, busy.done()) == (False, False)
        released.set()
    monkeypatch.undo()  # closing the client needs a pool


@pytest.mark.parametrize("is_in_statement", [False, True])
async def test_cancelled_task_leaves_no_thread_at_a_stopped_server(
    counter: aio.Graph, monkeypatch: pytest.MonkeyPatch, is_in_statement: bool
) -> None:
    """Python would wait for such a thread at its exit."""
    monkeypatch.setattr(_workers, "_OUTCOME_MAX", 0.1)
    monkeypatch.setattr(_transport, "_CANCEL_MAX", 0.1)
    pool, begun = ThreadPoolExecutor(), asyncio.Event()
    monkeypatch.setattr(_workers, "_pool", lambda *_: pool)
    with socket.create_server(("127.0.0.1", 0)) as stopped:
        url = f"http://127.0.0.1:{stopped.getsockname()[1]}"

        async def work() -> None:
            async with counter.transaction(lease=1) as tx:
                tx._sync._stop_renewing()
                ending.callback(tx._sync._roll_back)
                ending.callback(setattr, tx._sync, "_transport", tx._sync._transport)
                tx._sync._transport = Transport(hedgerow._address.find(url, "t", None, None), 0)
                begun.set()
                await (tx.query(VISIT) if is_in_statement else asyncio.Event().wait())

        with ExitStack() as ending:
            task = asyncio.ensure_future(work())
            await begun.wait()
            with (await asyncio.to_thread(stopped.accept))[0] if is_in_statement else ExitStack():
                task.cancel()

                assert (await asyncio.wait([task], timeout=5))[0]
                await asyncio.wait_for(asyncio.to_thread(pool.shutdown), 5)
    monkeypatch.undo()  # closing the client needs a pool
