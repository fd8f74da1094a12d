from __future__ import annotations

import json
import multiprocessing
import os
import pickle
import random
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from conftest import DISTRIBUTION, Server

import hedgerow
from hedgerow import Graph, Transaction
from hedgerow._http import ConnectionLostError
from hedgerow._transport import Call, Transport

VISITS = "MATCH (c:Customer {id_: 'a'}) RETURN c.visits"
SET = "MATCH (c:Customer {id_: 'a'}) SET c.visits = $n"
ENDLESS = "UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j RETURN max(i + j)"
ACCOUNTS = 8


@pytest.fixture
def counter(shop: Graph) -> Graph:
    shop.query("CREATE (:Customer {id_: 'a', visits: 0})")
    return shop


def increment(tx: Transaction) -> None:
    tx.query(SET, {"n": tx.query(VISITS).scalar() + 1})


def until(condition: Callable[[], Any]) -> None:
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.01)


def locks(db: hedgerow.Client) -> int:
    return sum(each["locks"] for each in db.request("GET", "/v1/running-queries")["queries"])


def test_statements_become_one_commit(counter: Graph) -> None:
    with counter.transaction(message="twice") as tx:
        increment(tx)
        increment(tx)
        assert tx.query(VISITS).scalar() == 2
        assert counter.query(VISITS).scalar() == 0

    newest = counter.log(limit=1)[0]
    assert (newest.commit, newest.message) == (tx.committed, "twice")
    assert counter.query(VISITS).scalar() == 2
    with pytest.raises(hedgerow.InvalidRequestError, match="has ended"):
        tx.query(VISITS)


def test_no_increment_is_lost(counter: Graph) -> None:
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda _: counter.run_transaction(increment), range(64)))

    assert counter.query(VISITS).scalar() == 64


def test_transaction_is_repeated_while_a_load_locks_the_branch(
    counter: Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    refusals = [hedgerow.ConflictError("A bulk load is writing", code="locked")]
    send = Transport._send_once

    def locked_once(self: Transport, url: str, call: Call) -> Any:
        if refusals and call.path.endswith("/commit"):
            raise refusals.pop()
        return send(self, url, call)

    monkeypatch.setattr(Transport, "_send_once", locked_once)
    counter.run_transaction(increment)
    assert not refusals
    assert counter.query(VISITS).scalar() == 1


def test_changed_read_is_a_conflict(counter: Graph) -> None:
    tx = counter.transaction()
    tx.query(VISITS)
    tx.query("CREATE (:Customer {id_: 'b'})")
    counter.query(SET, {"n": 5})

    with pytest.raises(hedgerow.ConflictError) as caught:
        tx.commit()
    assert (caught.value.code, caught.value.took_effect) == ("transaction_conflict", False)
    assert counter.info().counts["Customer"] == 1


@pytest.mark.parametrize("error", [ValueError, KeyboardInterrupt])
def test_exception_rolls_back(
    db: hedgerow.Client, counter: Graph, error: type[BaseException]
) -> None:
    def fail(tx: Transaction) -> None:
        increment(tx)
        assert locks(db) == 1
        raise error

    with pytest.raises(error):
        counter.run_transaction(fail)

    assert (locks(db), counter.query(VISITS).scalar()) == (0, 0)


def test_caught_failure_does_not_look_like_a_commit(counter: Graph) -> None:
    def swallow(tx: Transaction) -> None:
        increment(tx)
        with pytest.raises(hedgerow.QueryError):
            tx.query("RETURN nope")

    with pytest.raises(hedgerow.InvalidRequestError, match="rolled back"):
        counter.run_transaction(swallow)
    assert counter.query(VISITS).scalar() == 0


def client(server: Server, graph: Graph, code: str) -> subprocess.Popen[bytes]:
    start = f"import hedgerow, sys\ng = hedgerow.connect({server.url!r}).graph({graph.name!r})\n"
    block = f"with g.transaction(lease=1) as tx:\n tx.query({SET!r}, {{'n': 7}})\n {code}"
    return subprocess.Popen([sys.executable, "-c", start + block], stdin=subprocess.PIPE)


@pytest.mark.parametrize("ending", [signal.SIGINT, signal.SIGKILL])
def test_client_that_ends_in_a_statement_frees_its_locks(
    server: Server, db: hedgerow.Client, counter: Graph, ending: signal.Signals
) -> None:
    with client(server, counter, f"tx.query({ENDLESS!r})") as process:
        until(lambda: "max(i + j)" in str(db.request("GET", "/v1/running-queries")))
        process.send_signal(ending)

    counter.run_transaction(increment)
    assert (locks(db), counter.query(VISITS).scalar()) == (0, 1)


def test_living_client_outlasts_its_lease(
    server: Server, db: hedgerow.Client, counter: Graph
) -> None:
    with client(server, counter, "sys.stdin.read()") as process:
        until(
            lambda: any(
                q["idleMs"] > 1500 for q in db.request("GET", "/v1/running-queries")["queries"]
            )
        )

    assert (process.returncode, counter.query(VISITS).scalar()) == (0, 7)


def lose_first(patch: pytest.MonkeyPatch, end: str, then: Callable[[], None]) -> None:
    """Loses the first response of a route, which a node does only by chance."""
    send, lost = Transport._send_once, threading.Event()

    def losing(transport: Transport, url: str, call: Call) -> Any:
        response = send(transport, url, call)
        if lost.is_set() or not call.path.endswith(end):
            return response
        lost.set()
        response.read()
        then()
        raise ConnectionLostError("lost")

    patch.setattr(Transport, "_send_once", losing)


def test_repeated_statement_counts_once(counter: Graph, monkeypatch: pytest.MonkeyPatch) -> None:
    lose_first(monkeypatch, "/statements", lambda: None)

    counter.run_transaction(lambda tx: tx.query("MATCH (c:Customer) SET c.visits = c.visits + 1"))

    assert counter.query(VISITS).scalar() == 1


def test_lost_commit_is_unknown_until_the_restarted_server_tells(
    server: Server, counter: Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    lose_first(monkeypatch, "/commit", server.kill)
    with hedgerow.connect(server.url, retry_seconds=0) as db:
        used: list[Transaction] = []
        forgotten = db.graph(counter.name).transaction()
        forgotten.query("CREATE (:Customer {id_: 'b'})")

        def work(tx: Transaction) -> None:
            used.append(tx)
            increment(tx)

        try:
            with pytest.raises(hedgerow.UnavailableError) as caught:
                db.graph(counter.name).run_transaction(work)
        finally:
            server.start()

        assert (caught.value.code, caught.value.took_effect) == ("outcome_unknown", None)
        (tx,) = used
        tx.commit()
        assert tx.committed == counter.log(limit=1)[0].commit
        with pytest.raises(hedgerow.ConflictError, match="Nothing was written"):
            forgotten.commit()
    assert (counter.query(VISITS).scalar(), counter.info().counts["Customer"]) == (1, 1)


def test_failure_of_a_proxy_does_not_deny_the_commit(
    counter: Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    send = Transport._send_once
    tx = counter.transaction()
    increment(tx)

    # This server answers 501 with HTML, as a proxy answers 504 when it has waited too long.
    with HTTPServer(("127.0.0.1", 0), BaseHTTPRequestHandler) as proxy:

        def giving_up(transport: Transport, url: str, call: Call) -> Any:
            if not call.path.endswith("/commit"):
                return send(transport, url, call)
            monkeypatch.setattr(Transport, "_send_once", send)
            send(transport, url, call).read()
            return send(transport, f"http://127.0.0.1:{proxy.server_port}", call)

        threading.Thread(target=proxy.handle_request, daemon=True).start()
        monkeypatch.setattr(Transport, "_send_once", giving_up)
        with pytest.raises(hedgerow.HedgerowError) as caught:
            tx.commit()

    assert (caught.value.code, caught.value.took_effect) == ("outcome_unknown", None)
    tx.commit()
    assert tx.committed == counter.log(limit=1)[0].commit


def test_renamed_graph_does_not_deny_a_lost_commit(
    db: hedgerow.Client, counter: Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    rename = partial(db.request, "POST", f"/v1/graphs/{counter.name}/rename")
    lose_first(monkeypatch, "/commit", lambda: rename({"name": f"{counter.name}-renamed"}))

    counter.run_transaction(increment)

    assert db.graph(f"{counter.name}-renamed").query(VISITS).scalar() == 1


@pytest.mark.parametrize("is_sent", [False, True])
def test_interrupted_commit_frees_its_locks_and_can_be_asked_for(
    db: hedgerow.Client, counter: Graph, monkeypatch: pytest.MonkeyPatch, is_sent: bool
) -> None:
    send = Transport._send_once

    def interrupted(transport: Transport, url: str, call: Call) -> Any:
        if not call.path.endswith("/commit"):
            return send(transport, url, call)
        monkeypatch.setattr(Transport, "_send_once", send)
        if is_sent:
            send(transport, url, call).read()
        raise KeyboardInterrupt

    monkeypatch.setattr(Transport, "_send_once", interrupted)
    with pytest.raises(KeyboardInterrupt), counter.transaction() as tx:
        increment(tx)

    assert (locks(db), counter.query(VISITS).scalar()) == (0, is_sent)
    if is_sent:
        tx.commit()
        assert tx.committed
    else:
        with pytest.raises(hedgerow.ConflictError, match="rolled back") as caught:
            tx.commit()
        assert caught.value.took_effect is False


def transfer(seed: int, tx: Transaction) -> None:
    source, target = random.Random(seed).sample(range(ACCOUNTS), 2)
    for account, amount in ((source, -3), (target, 3)):
        find = "MATCH (a:Account {id: $id}) "
        balance = tx.query(find + "RETURN a.balance", {"id": account}).scalar()
        tx.query(find + "SET a.balance = $new", {"id": account, "new": balance + amount})
    tx.query("CREATE (:Transfer {seed: $seed})", {"seed": seed})


def transfers(directory: Path, seeds: range) -> None:
    with hedgerow.open(directory) as db, ThreadPoolExecutor(4) as pool:
        bank = db.graph("bank")
        list(pool.map(lambda seed: bank.run_transaction(partial(transfer, seed)), seeds))


def test_money_is_kept_while_the_node_is_killed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))
    first = random.randrange(1 << 30)
    print("seed", first)
    with hedgerow.open(tmp_path) as db, multiprocessing.get_context("spawn").Pool(4) as pool:
        bank = db.create_graph("bank")
        bank.query(f"UNWIND range(0, {ACCOUNTS - 1}) AS i CREATE (:Account {{id: i, balance: 0}})")
        made = "MATCH (t:Transfer) RETURN count(t), count(DISTINCT t.seed)"
        work = pool.starmap_async(
            transfers, [(tmp_path, range(first + i, first + 48, 4)) for i in range(4)]
        )
        until(lambda: work.ready() or bank.query(made)[0][0] >= 12)
        os.kill(json.loads((tmp_path / "server.json").read_text())["pid"], signal.SIGKILL)
        # This holds the new node, which would else end with the workers and start a third time.
        bank.query(made)
        work.get(240)

        assert bank.query("MATCH (a:Account) RETURN sum(a.balance)").scalar() == 0
        assert tuple(bank.query(made)[0]) == (48, 48)


def test_exceptions_can_be_pickled(shop: Graph) -> None:
    with pytest.raises(hedgerow.InvalidDataError) as caught:
        shop.load({"Customer": [{"id_": "a", "visits": "many"}]})

    copy = pickle.loads(pickle.dumps(caught.value))
    assert (type(copy), str(copy), vars(copy)) == (
        caught.type,
        str(caught.value),
        vars(caught.value),
    )


def test_read_that_times_out_has_no_effect(shop: Graph) -> None:
    with pytest.raises(hedgerow.HedgerowError) as caught:
        shop.query(ENDLESS, timeout=0.5)

    assert (caught.value.code, caught.value.took_effect) == ("deadline_exceeded", False)
