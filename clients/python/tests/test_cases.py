"""The table of cases that all clients share, with the synchronous client and that for asyncio."""

from __future__ import annotations

import asyncio
import datetime
import itertools
import json
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from decimal import Decimal
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from conftest import ROOT, Server

import hedgerow
from hedgerow import aio

pytestmark = pytest.mark.anyio

TABLE = json.loads((ROOT / "clients/cases.json").read_text("utf-8"))
NAMES = {**vars(datetime), **vars(hedgerow.values), "Decimal": Decimal, "ZoneInfo": ZoneInfo}
_NUMBERS = itertools.count()


class Proxy(ThreadingHTTPServer):
    upstream = 0
    fault = ""


class Forwarder(BaseHTTPRequestHandler):
    server: Proxy

    def forward(self) -> None:
        fault = "" if self.path.endswith("/renew") else self.server.fault
        if fault == "wrong token":
            self.headers.replace_header("Authorization", "Bearer wrong")
        upstream = HTTPConnection("127.0.0.1", self.server.upstream)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        upstream.request(self.command, self.path, body, dict(self.headers))
        response = upstream.getresponse()
        status, content = response.status, response.read()
        upstream.close()
        if fault == "lose one":
            self.server.fault = ""
        if not fault.startswith("lose"):
            self.send_response(502 if fault == "bad gateway" else status)
            self.end_headers()
            self.wfile.write(b"Bad Gateway" if fault == "bad gateway" else content)

    do_GET = do_POST = do_DELETE = forward

    def log_message(self, *_: Any) -> None:
        pass


@pytest.fixture(scope="module")
def proxy(server: Server) -> Iterator[Proxy]:
    with Proxy(("127.0.0.1", 0), Forwarder) as started:
        started.upstream = server.port
        started.handle_error = lambda *_: None  # a cancelled client has closed its connection
        threading.Thread(target=started.serve_forever, args=(0.01,)).start()
        yield started
        started.shutdown()


@pytest.fixture(params=[hedgerow, aio], ids=["synchronous", "asyncio"])
async def graph(
    request: pytest.FixtureRequest, server: Server, db: hedgerow.Client, proxy: Proxy
) -> AsyncIterator[Any]:
    made = db.create_graph(f"case-{next(_NUMBERS)}", TABLE["schema"])
    made.query(TABLE["data"])
    url, token = f"http://127.0.0.1:{proxy.server_port}", (server.data / "token").read_text()
    client = await called(request.param.connect, url, token=token, retry_seconds=0.2)
    yield client.graph(made.name)
    await called(client.close)


async def called(method: Callable[..., Any], *arguments: Any, **keywords: Any) -> Any:
    """A synchronous call needs a thread, so that the test can cancel it."""
    if method is aio.connect or isinstance(getattr(method, "__self__", None), aio._Wrapper):
        return await method(*arguments, **keywords)
    return await asyncio.to_thread(method, *arguments, **keywords)


def same(one: Any, other: Any) -> bool:
    """Tells 1 from 1.0, and zones apart. NaN is the same as itself."""
    if isinstance(one, (hedgerow.Node, hedgerow.Relationship, hedgerow.Path)):
        return bool(one == other)
    return repr(one) == repr(other)


async def test_values_arrive_and_return_unchanged(graph: Any) -> None:
    for case in TABLE["values"]:
        expected, cypher = eval(case["python"], NAMES), case["cypher"]
        found = await called(graph.query, f"{TABLE['match']} RETURN {cypher}")
        assert same(found.scalar(), expected), (cypher, found.scalar())
        if case.get("parameter", True):
            echo = f"{TABLE['match']} RETURN $v, valueType($v), valueType({cypher})"
            [(value, sent, stored)] = await called(graph.query, echo, {"v": expected})
            assert (same(value, expected), sent) == (True, stored), (cypher, value)


async def performed(graph: Any, step: dict[str, Any], transactions: dict[str, Any]) -> Any:
    if "branch" in step:
        return await called(graph.create_branch, step["branch"])
    if "merge" in step:
        return await called(graph.merge, step["merge"])
    if "commit" in step:
        return await called(transactions[step["commit"]].commit)
    if "in" not in step:
        return await called(graph.query, step["query"], at=step.get("at", "main"))
    if step["in"] not in transactions:
        transactions[step["in"]] = await called(graph.transaction)
    return await called(transactions[step["in"]].query, step["query"])


async def listed(db: hedgerow.Client, graph: str) -> list[Any]:
    found = await asyncio.to_thread(db.request, "GET", "/v1/running-queries")
    return [each for each in found["queries"] if each["graph"] == graph]


async def cancel(db: hedgerow.Client, graph: Any, text: str, task: asyncio.Task[Any]) -> None:
    while not (found := [x for x in await listed(db, graph.name) if x["cypher"] == text]):
        assert not task.done()
    if isinstance(graph, aio.Graph):
        task.cancel()
    else:  # as another thread would
        db.request("DELETE", f"/v1/running-queries/{found[0]['id']}")
    await asyncio.wait([task])
    for _ in range(2000):
        if not await listed(db, graph.name):
            return
    pytest.fail("the query still runs")


@pytest.mark.parametrize("name", TABLE["cases"])
async def test_case(db: hedgerow.Client, graph: Any, proxy: Proxy, name: str) -> None:
    transactions: dict[str, Any] = {}
    for step in TABLE["cases"][name]:
        proxy.fault = step.get("fault", "")
        task = asyncio.ensure_future(performed(graph, step, transactions))
        if proxy.fault == "cancel":
            await cancel(db, graph, step["query"], task)
        error: Any = None
        try:
            result = await task
        except (hedgerow.HedgerowError, asyncio.CancelledError) as failure:
            error = aio.outcome(failure) or failure
        finally:
            proxy.fault = ""

        if expected := step.get("error"):
            kind = hedgerow.CancelledError if type(error) is aio.Outcome else type(error)
            assert [kind.__name__, error.code, error.took_effect] == list(expected.values())
        else:
            assert error is None
            assert "rows" not in step or list(map(list, result)) == step["rows"]
