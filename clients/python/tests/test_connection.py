from __future__ import annotations

import gc
import json
import signal
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from conftest import DISTRIBUTION, Server

import hedgerow
from hedgerow import Graph
from hedgerow.models import Progress
from hedgerow.progress import ProgressBar


def test_local_server_is_found(
    server: Server, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.chdir(tmp_path)
    with hedgerow.connect() as db:
        assert db.urls == (server.url,)
    with hedgerow.connect(server.url + "/") as db:  # its token is in the data folder
        assert db.urls == (server.url,)


def test_several_local_servers_are_not_guessed(
    server: Server, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    files = tmp_path / ".hedgerow" / "servers"
    files.mkdir(parents=True)
    running = {"url": server.url, "data": str(server.data), "pid": server.process.pid}
    (files / "1.json").write_text(json.dumps(running))
    (files / "2.json").write_text(json.dumps(running | {"url": "http://127.0.0.1:2"}))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)

    with pytest.raises(hedgerow.InvalidRequestError, match="Several servers run.*HEDGEROW_URL"):
        hedgerow.connect()
    for number in (1, 2):
        member = json.loads((files / f"{number}.json").read_text()) | {"cluster": "c"}
        (files / f"{number}.json").write_text(json.dumps(member))
    with hedgerow.connect() as db:
        assert len(db.urls) == 2


@pytest.mark.parametrize("pid", [1, None, "../../planted"])
def test_cloned_repository_cannot_choose_the_server(
    server: Server, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, pid: int | str | None
) -> None:
    planted = {
        "url": "http://127.0.0.1:1",
        "data": "hedgerow-data",
        "pid": pid or server.process.pid,
    }
    monkeypatch.chdir(tmp_path)
    Path("hedgerow-data").mkdir()
    for file in Path("hedgerow-data/server.json"), server.home / "planted.json":
        file.write_text(json.dumps(planted))

    with hedgerow.connect() as db:
        assert db.urls == (server.url,)
    with pytest.raises(hedgerow.UnavailableError, match="No server runs"):
        hedgerow.connect(data="hedgerow-data")


def test_wrong_token(server: Server) -> None:
    with pytest.raises(hedgerow.AccessError, match="token") as caught:
        hedgerow.connect(server.url, token="wrong")
    assert caught.value.status == 401


def test_wrong_address(server: Server, tmp_path: Path) -> None:
    with pytest.raises(hedgerow.UnavailableError, match="No server answers at http://127.0.0.1:1 "):
        hedgerow.connect("http://127.0.0.1:1", token="x")
    with pytest.raises(hedgerow.InvalidRequestError, match="Invalid server URL 'localhost:7420'"):
        hedgerow.connect("localhost:7420")
    with pytest.raises(hedgerow.UnavailableError, match="No server runs on the data directory"):
        hedgerow.connect(data=tmp_path)


@pytest.mark.long
def test_tls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    data = tmp_path / "data"
    launcher = str(DISTRIBUTION / "bin/hedgerow")
    address = ["--cluster-address", "127.0.0.1:0"]
    subprocess.run([launcher, "cluster", "init", "--data", str(data), *address], check=True)
    server = Server(tmp_path, "--tls")
    try:
        with server.connect() as db:  # its certificate is in the data folder
            assert db.urls == (server.url,)
            assert server.url.startswith("https:")
        token = (data / "token").read_text()
        with pytest.raises(hedgerow.UnavailableError, match="not trusted.*HEDGEROW_CA"):
            hedgerow.connect(server.url, token=token, retry_seconds=0)
        with hedgerow.connect(server.url, token=token, ca=data / "cluster/authority.pem") as db:
            assert db.graphs() == []
        monkeypatch.setenv("HEDGEROW_CA", str(data / "cluster/authority.pem"))
        with hedgerow.connect(server.url.replace("127.0.0.1", "localhost"), token=token) as db:
            assert db.graphs() == []
    finally:
        server.kill()


def test_forgotten_client_is_closed_but_not_under_a_stream(server: Server, shop: Graph) -> None:
    rows = (
        hedgerow.connect(server.url).graph(shop.name).stream("UNWIND range(1, 50000) AS i RETURN i")
    )
    gc.collect()

    assert sum(1 for _ in rows) == 50_000
    del rows
    gc.collect()  # an unclosed socket would be a warning, which fails the test


def test_next_server_answers(server: Server) -> None:
    with hedgerow.connect(["http://127.0.0.1:1", server.url]) as db:
        assert db.graphs() is not None


def test_call_leaves_a_server_that_answers_nothing(server: Server) -> None:
    # as for a stopped process, the kernel accepts the connections
    with socket.create_server(("127.0.0.1", 0)) as stopped:
        urls = [f"http://127.0.0.1:{stopped.getsockname()[1]}", server.url]
        with hedgerow.connect(urls, token=(server.data / "token").read_text()) as db:
            assert db.graphs() is not None


def test_stream_of_a_stopped_server_ends(server: Server, shop: Graph) -> None:
    token = (server.data / "token").read_text()
    with hedgerow.connect([server.url, "http://127.0.0.1:1"], token=token) as db:
        rows = db.graph(shop.name).stream("UNWIND range(1, 100000000) AS i RETURN i")
        server.process.send_signal(signal.SIGSTOP)
        try:
            with pytest.raises(hedgerow.UnavailableError):
                sum(1 for _ in rows)
        finally:
            server.process.send_signal(signal.SIGCONT)


@contextmanager
def _proxy(upstream: Server, refusal: bytes = b"") -> Iterator[tuple[str, list[bytes]]]:
    """Forwards connections to the node, and loses the response to the first write.

    A node loses a response only by chance, so it cannot show this. Later writes get the refusal,
    if there is one.
    """
    writes: list[bytes] = []

    def forward(client: socket.socket) -> None:
        with client, socket.create_connection(("127.0.0.1", upstream.port)) as server:
            while request := client.recv(1 << 16):
                while b"\r\n\r\n" not in request or (
                    request.startswith(b"POST") and not request.endswith(b"}")
                ):
                    request += client.recv(1 << 16)
                server.sendall(request)
                response = server.recv(1 << 16)
                while b": chunked" in response and not response.endswith(b"0\r\n\r\n"):
                    response += server.recv(1 << 16)
                if request.startswith(b"POST"):
                    writes.append(request)
                    if len(writes) == 1:
                        return
                    response = refusal or response
                client.sendall(response)

    def accept() -> None:
        while True:
            try:
                client, _ = listener.accept()
            except OSError:
                return
            threading.Thread(target=forward, args=(client,), daemon=True).start()

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=accept, daemon=True).start()
        yield f"http://127.0.0.1:{listener.getsockname()[1]}", writes
        listener.shutdown(socket.SHUT_RDWR)


def test_write_whose_response_is_lost_happens_once(server: Server, shop: Graph) -> None:
    token = (server.data / "token").read_text()
    with _proxy(server) as (url, writes), hedgerow.connect(url, token=token) as db:
        result = db.graph(shop.name).query("CREATE (:Customer {id_: 'a'})")

    assert len(writes) == 2
    assert result.replayed
    assert shop.log(limit=1)[0].commit == result.commit
    assert shop.info().counts["Customer"] == 1


def test_lost_rows_of_a_write_are_no_empty_result(server: Server, shop: Graph) -> None:
    token = (server.data / "token").read_text()
    with (
        _proxy(server) as (url, _),
        hedgerow.connect(url, token=token) as db,
        pytest.raises(hedgerow.HedgerowError, match="has committed") as caught,
    ):
        db.graph(shop.name).query("CREATE (c:Customer {id_: 'a'}) RETURN c.id_")

    assert caught.value.took_effect
    assert shop.info().counts["Customer"] == 1


def test_lost_write_without_repetition_says_that_its_outcome_is_unknown(
    server: Server, shop: Graph
) -> None:
    token = (server.data / "token").read_text()
    with (
        _proxy(server) as (url, _),
        hedgerow.connect(url, token=token, retry_seconds=0) as db,
        pytest.raises(hedgerow.UnavailableError) as caught,
    ):
        db.graph(shop.name).query("CREATE (:Customer {id_: 'a'})")

    assert caught.value.took_effect is None
    assert caught.value.idempotency_key
    again = shop.query(
        "CREATE (:Customer {id_: 'a'})", idempotency_key=caught.value.idempotency_key
    )
    assert again.replayed


def test_outcome_stays_unknown_if_the_repetitions_are_refused(server: Server, shop: Graph) -> None:
    token = (server.data / "token").read_text()
    problem = json.dumps({"status": 503, "code": "not_ready", "detail": "There is no leader"})
    refusal = (
        "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/problem+json\r\n"
        f"Content-Length: {len(problem)}\r\n\r\n{problem}"
    )
    with (
        _proxy(server, refusal.encode()) as (url, writes),
        hedgerow.connect(url, token=token, retry_seconds=1) as db,
        pytest.raises(hedgerow.UnavailableError) as caught,
    ):
        db.graph(shop.name).query("CREATE (:Customer {id_: 'a'})")

    assert len(writes) > 1
    assert caught.value.code == "outcome_unknown"


def test_load_continues_after_the_server_was_killed(server: Server, shop: Graph) -> None:
    """The load arrives at the server, which is killed when it reports the first progress."""
    rows = [{"id_": str(number)} for number in range(3_000)]
    killed = threading.Event()

    def kill_once(bar: ProgressBar, progress: Progress) -> None:
        if not killed.is_set():
            killed.set()
            server.kill()
            server.start()

    with (
        hedgerow.connect(server.url, retry_seconds=60) as db,
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setattr(ProgressBar, "update", kill_once)
        commit = db.graph(shop.name).load({"Customer": rows})

    assert killed.is_set()
    assert shop.info().counts["Customer"] == 3_000
    assert [each.commit for each in shop.log()].count(commit.commit) == 1
