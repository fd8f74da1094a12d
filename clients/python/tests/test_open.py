"""`hedgerow.open`: one server for each directory, which lives as long as its holders."""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import httpx
import neo4j
import pytest
from conftest import DISTRIBUTION, Server

import hedgerow

COUNT = "MATCH (n) RETURN count(n)"


@pytest.fixture(autouse=True)
def _distribution(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))


@pytest.fixture(scope="module")
def shared(server: Server) -> Iterator[hedgerow.LocalClient]:
    """Opened with surroundings that must not apply."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HOME", str(server.home))
        patch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))
        patch.setenv("HEDGEROW_BIND", "0.0.0.0")
        patch.setenv("HEDGEROW_URL", "http://127.0.0.1:1")
        db = hedgerow.open(heap="256m")
    yield db
    db.close()
    assert not db.directory.exists()


def program(code: str, directory: Path) -> subprocess.Popen[str]:
    """A process in a group of its own, with the open directory as `db`."""
    start = f"import hedgerow, os, sys\ndb = hedgerow.open({str(directory)!r})\n"
    return subprocess.Popen(
        [sys.executable, "-u", "-c", start + code],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )


def line(process: subprocess.Popen[str]) -> str:
    assert process.stdout
    return str(process.stdout.readline()).strip()


def pid(directory: Path) -> int:
    return int(json.loads((directory / "server.json").read_text())["pid"])


def is_running(process: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(process)], capture_output=True).stdout
    return state.strip()[:1] not in (b"", b"Z")


def eventually(condition: Callable[[], bool]) -> None:
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.02)


@pytest.mark.long
def test_processes_that_open_at_once_share_one_server(tmp_path: Path) -> None:
    code = """
try:
    db.create_graph("g")
except hedgerow.ConflictError:
    pass
db.graph("g").query("CREATE ()")
print(db.urls[0])
sys.stdin.read()
"""
    programs = [program(code, tmp_path / "data") for _ in range(8)]
    urls = {line(each) for each in programs}
    with hedgerow.open(tmp_path / "data") as db:
        server = pid(tmp_path / "data")
        for each in programs:
            each.communicate()

        assert urls == set(db.urls)
        assert db.graph("g").query(COUNT).scalar() == 8
    assert not (tmp_path / "data/server.json").exists()
    eventually(lambda: not is_running(server))


def test_server_survives_signals_to_its_starter_and_ends_with_the_last_holder(
    tmp_path: Path,
) -> None:
    code = """
import signal
signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job inherits SIG_IGN
try:
    graph = db.create_graph("g")
    print("open")
    pairs = "UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b"
    graph.query(pairs + " RETURN max(a + b) AS endless", timeout=300)
except KeyboardInterrupt:
    print(graph.query("RETURN 0").scalar())
    sys.stdin.read()
"""
    with program(code, tmp_path) as starter:
        assert line(starter) == "open"
        server = pid(tmp_path)
        with hedgerow.open(tmp_path) as db:
            eventually(lambda: "endless" in str(db.request("GET", "/v1/running-queries")))
            os.killpg(starter.pid, signal.SIGINT)
            assert line(starter) == "0"
            eventually(lambda: "endless" not in str(db.request("GET", "/v1/running-queries")))
        with program("print('open'); input(); print(len(db.graphs())); input()", tmp_path) as last:
            assert line(last) == "open"
            starter.kill()
            starter.wait()
            hedgerow.open(tmp_path).close()  # would wait for the exit of a server that stops
            print(file=last.stdin, flush=True)
            assert (line(last), pid(tmp_path)) == ("1", server)

            last.kill()

    eventually(lambda: not is_running(server))


@pytest.mark.long
def test_open_outlasts_a_server_that_stops(tmp_path: Path) -> None:
    rounds = 25
    db = hedgerow.open(tmp_path)
    db.create_graph("g")
    for i in range(rounds):
        with ThreadPoolExecutor() as threads:
            closed = threads.submit(db.close)
            time.sleep(0.005 * (i % 5))  # varies who is first
            db = hedgerow.open(tmp_path)
            server = pid(tmp_path)
            db.graph("g").query("CREATE ()")
            closed.result()
            assert is_running(server)
    with db:
        assert db.graph("g").query(COUNT).scalar() == rounds


@pytest.mark.long
def test_stranger_on_a_stale_port_never_gets_the_token(tmp_path: Path) -> None:
    hedgerow.open(tmp_path).close()
    token = (tmp_path / "token").read_bytes().strip()
    heard: list[bytes] = []
    with socket.create_server(("127.0.0.1", 0)) as stranger:
        port = stranger.getsockname()[1]
        url = f"http://127.0.0.1:{port}"
        welcome = {"url": url, "boltPort": port, "version": "0.1.0", "settings": {}}

        def pretend() -> None:
            with stranger.accept()[0] as connection:
                connection.sendall(b"00\n")
                heard.append(connection.recv(4096))
                connection.sendall(f"{'0' * 64} {json.dumps(welcome)}\n".encode())
            stranger.close()

        thread = threading.Thread(target=pretend)
        thread.start()
        stale = {"url": url, "holds": port, "pid": os.getpid(), "data": str(tmp_path)}
        (Path.home() / f".hedgerow/servers/{os.getpid()}.json").write_text(json.dumps(stale))
        (tmp_path / "server.json").write_text(json.dumps(stale))

        with hedgerow.open(tmp_path) as db:
            assert db.urls != (url,)
        thread.join()

    assert token not in heard[0]


def test_directory_cannot_name_an_unregistered_server(
    tmp_path: Path, shared: hedgerow.LocalClient, server: Server
) -> None:
    (tmp_path / "logs").mkdir()
    for name in "token", "server.json", "logs/server.out":
        (tmp_path / name).write_bytes((shared.directory / name).read_bytes())

    with hedgerow.open(tmp_path) as db, hedgerow.connect() as found:
        assert db.urls != shared.urls
        assert found.urls == (server.url,)


def test_link_in_the_working_directory_finds_no_managed_server(
    tmp_path: Path, shared: hedgerow.LocalClient, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("hedgerow-data").symlink_to(shared.directory)

    with hedgerow.connect() as db:
        assert db.urls == (server.url,)


def test_killed_server_comes_back_and_each_write_counts_once(tmp_path: Path) -> None:
    with hedgerow.open(tmp_path) as db:
        graph = db.create_graph("g")
        graph.query("CREATE ({n: 0})")
        uri, user, password = db.bolt("g")
        with neo4j.GraphDatabase.driver(uri, auth=(user, password)) as driver:
            driver.verify_connectivity()
            kill = threading.Timer(0.05, os.kill, (server := pid(tmp_path), signal.SIGKILL))
            kill.start()
            writes = 0
            while writes < 20 or kill.is_alive() or is_running(server):
                graph.query("MATCH (c) SET c.n = c.n + 1")
                writes += 1

            assert graph.query("MATCH (c) RETURN c.n").scalar() == writes
            assert pid(tmp_path) != server
            assert driver.execute_query("MATCH (c) RETURN c.n").records[0][0] == writes


@pytest.mark.long
def test_server_of_a_deleted_directory_leaves_its_successor_alone(tmp_path: Path) -> None:
    with hedgerow.open(tmp_path / "d") as old:
        server = pid(old.directory)
        shutil.rmtree(old.directory)
        with hedgerow.open(old.directory) as new:
            eventually(lambda: not is_running(server))
            with pytest.raises(hedgerow.ConflictError, match="was deleted"):
                old.graphs()
            old.close()
            assert pid(new.directory) != server


def test_forked_children_have_their_own_connections_and_holds(shared: hedgerow.LocalClient) -> None:
    shared.create_graph("forks")
    code = """
graph = db.graph("forks")
graph.query("RETURN 0")
children = []
for number in range(1, 5):
    if child := os.fork():
        children.append(child)
    else:
        break
else:
    number = 0
right = all(graph.query("RETURN $n", {"n": number}).scalar() == number for _ in range(50))
if number:
    sys.exit(0 if right else 1)
db.bolt("forks")
codes = [os.waitpid(each, 0)[1] for each in children]
print(right, codes, db._server._hold.is_alive())
"""
    assert program(code, shared.directory).communicate()[0] == "True [0, 0, 0, 0] True\n"
    assert "bolt" not in [each.name for each in shared.tokens()]


def test_password_for_bolt_reaches_only_its_branch(shared: hedgerow.LocalClient) -> None:
    shop = shared.create_graph("shop")
    shared.create_graph("other")
    shop.create_branch("agent/7")
    shop.create_branch("agent/70")
    with hedgerow.open(shared.directory) as db:
        uri, user, password = db.bolt("shop@agent/7")
        with neo4j.GraphDatabase.driver(uri, auth=(user, password)) as driver:
            driver.execute_query("CREATE ()")
            for database in ("shop", "other"):
                with pytest.raises(neo4j.exceptions.ClientError):
                    driver.execute_query("CREATE ()", database_=database)
        with (
            neo4j.GraphDatabase.driver(uri, auth=("shop@agent/70", password)) as driver,
            pytest.raises(neo4j.exceptions.ClientError),
        ):
            driver.execute_query("CREATE ()")
        with pytest.raises(hedgerow.NotFoundError):
            db.bolt("shop@missing")

    assert (shop.query(COUNT).scalar(), shop.query(COUNT, at="agent/7").scalar()) == (0, 1)
    with pytest.raises(hedgerow.AccessError):
        hedgerow.connect(shared.urls, token=password)
    with pytest.raises(hedgerow.InvalidRequestError, match="was closed"):
        db.graphs()


def test_server_is_private_and_its_console_link_works_once(shared: hedgerow.LocalClient) -> None:
    url, _, code = shared.console(browser=False).partition("/#code=")

    statuses = [httpx.post(url + "/v1/session", json={"code": code}).status_code for _ in range(2)]

    assert statuses == [201, 401]
    assert url.startswith("http://127.0.0.1:")
    assert (shared.directory / "token").stat().st_mode & 0o077 == 0


def test_console_session_ends_with_the_server_of_its_directory(tmp_path: Path) -> None:
    with httpx.Client(trust_env=False) as page:
        with hedgerow.open(tmp_path) as db:
            url, _, code = db.console(browser=False).partition("/#code=")
            session = page.post(url + "/v1/session", json={"code": code})
            page.headers["Hedgerow-Session"] = session.json()["secret"]
            assert page.get(url + "/v1/graphs").status_code == 200
            server = pid(tmp_path)
        eventually(lambda: not is_running(server))

        with hedgerow.open(tmp_path) as db:
            assert page.get(db.urls[0] + "/v1/graphs").status_code == 401


def test_folder_with_an_emoji_and_placeholders_opens_in_the_c_locale_and_hides_from_git(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("LC_ALL", "C")
    directory = tmp_path / "notes \U0001f331" / "data"
    directory.mkdir(parents=True)
    for name in (".gitkeep", ".DS_Store"):
        (directory / name).touch()

    with hedgerow.open(directory) as db:
        graph = db.create_graph("g", "node Item { id: I64 @key }")
        graph.load({"Item": [{"id": 1}]})
        assert graph.query(COUNT).scalar() == 1

    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    added = subprocess.check_output(["git", "add", "--dry-run", "."], cwd=tmp_path).splitlines()
    assert [each.rpartition(b"/")[2] for each in added] == [b".gitkeep'"]


def test_import_leaves_the_client_until_a_name_is_used() -> None:
    code = """
import sys, hedgerow
hedgerow.open
assert "hedgerow.models" not in sys.modules
from hedgerow import *
assert Graph is hedgerow.graph.Graph and open is hedgerow.local.open and "Path" in dir(hedgerow)
"""
    subprocess.run([sys.executable, "-c", code], check=True)


def test_bad_input_is_refused_and_nothing_is_lost(
    tmp_path: Path, shared: hedgerow.LocalClient, server: Server
) -> None:
    (tmp_path / "notes.txt").write_text("mine")
    for name in ("store", "uploads"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "mine").touch()
    up = [DISTRIBUTION / "bin/hedgerow", "up", "--data", tmp_path, "--port", "0"]

    with pytest.raises(hedgerow.InvalidRequestError, match="is a file"):
        hedgerow.open(tmp_path / "notes.txt")
    with pytest.raises(hedgerow.InvalidRequestError, match="other files"):
        hedgerow.open(tmp_path)
    assert b"no database" in subprocess.run(up, capture_output=True, timeout=60).stderr
    assert len(list(tmp_path.rglob("*"))) == 5
    with pytest.raises(hedgerow.ConflictError, match="heap '256m', not '2g'"):
        hedgerow.open(shared.directory, heap="2g")
    with pytest.raises(hedgerow.ConflictError, match="hedgerow up"):
        hedgerow.open(server.data)
    with pytest.raises(hedgerow.ServerError, match="did you mean `operation-workers`") as failure:
        hedgerow.open(tmp_path / "new", operation_wrokers=2)
    assert "compiler directives" not in failure.value.message
    assert "\n" not in failure.value.message


@pytest.mark.long
def test_agent_shares_the_server_and_its_merge_becomes_a_review(tmp_path: Path) -> None:
    command = [str(DISTRIBUTION / "bin/hedgerow"), "mcp", "--open", str(tmp_path)]
    command += ["--as", "robin", "--branches", "agent/", "--set", "heap=256m"]
    pipe = subprocess.PIPE
    with subprocess.Popen(
        command, stdin=pipe, stdout=pipe, text=True, start_new_session=True
    ) as agent:

        def call(tool: str, **arguments: str) -> None:
            request = {"jsonrpc": "2.0", "id": 1, "method": "tools/call"}
            params = {"name": tool, "arguments": arguments}
            print(json.dumps(request | {"params": params}), file=agent.stdin, flush=True)
            answer = json.loads(line(agent))
            assert not answer.get("result", {"isError": True}).get("isError"), answer

        call("list_graphs")
        os.kill(pid(tmp_path), signal.SIGKILL)
        call("start_branch", graph="memory", name="agent/1")
        call("write", graph="memory", branch="agent/1", cypher="CREATE ()")
        call("merge", graph="memory", **{"from": "agent/1"})
        with hedgerow.open(tmp_path, heap="256m") as db:
            server = pid(tmp_path)
            os.killpg(agent.pid, signal.SIGKILL)
            agent.wait()

            memory = db.graph("memory")
            assert memory.query(COUNT).scalar() == 0
            assert [each.from_ for each in memory.reviews.list()] == ["agent/1"]
            assert memory.log("agent/1")[0].actor == "robin"
            reviews = [command[0], "review", "list", "memory", "--open", str(tmp_path)]
            assert b"agent/1" in subprocess.check_output(reviews)
            assert pid(tmp_path) == server
    eventually(lambda: not is_running(server))


def test_commands_of_an_agent_work_after_its_conversation(tmp_path: Path) -> None:
    directory = tmp_path / "ann's memory"
    launcher = DISTRIBUTION / "bin/hedgerow"
    command = [launcher, "mcp", "--open", directory, "--as", "robin", "--branches", "agent/"]
    calls = {
        "start_branch": {"name": "agent/1"},
        "write": {"branch": "agent/1", "cypher": "CREATE (:Fact)"},
        "merge": {"from": "agent/1"},
    }
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True) as agent:
        for tool, arguments in calls.items():
            params = {"name": tool, "arguments": {"graph": "memory", **arguments}}
            request = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}
            print(json.dumps(request), file=agent.stdin, flush=True)
            answer = json.loads(line(agent))["result"]["structuredContent"]

    opened = tmp_path / "opened"
    browser = tmp_path / "browser"
    browser.write_text(f'#!/bin/sh\ncp "$1" "{opened}.new" && mv "{opened}.new" "{opened}"\n')
    browser.chmod(0o700)
    path = f"{launcher.parent}{os.pathsep}{os.environ['PATH']}"
    shell = {**os.environ, "PATH": path, "BROWSER": str(browser)}

    def run(text: str) -> str:
        return subprocess.check_output(text, shell=True, env=shell, text=True)

    console = "exec " + answer["next_step"].split("`")[3]
    with subprocess.Popen(console, shell=True, env=shell, stdout=pipe, text=True) as person:
        try:
            review = "/g/" + answer["link"].split("/g/")[1]
            assert review in line(person)
            eventually(opened.exists)
            server = pid(directory)
            link, code = opened.read_text().split("url=")[1].rstrip('">').split("#code=")
            assert link.endswith(review)
            with httpx.Client(trust_env=False) as page:
                session = page.post(link.split("/g/")[0] + "/v1/session", json={"code": code})
                page.headers["Hedgerow-Session"] = session.json()["secret"]
                assert page.get(link.replace("/g/", "/v1/graphs/")).json()["state"] == "open"

                shown = run(answer["next_step"].split("or with: ")[1])
                run(shown.split("Merge it with: ")[1])
                assert page.get(link.replace("/g/", "/v1/graphs/")).json()["state"] == "merged"
        finally:
            person.terminate()
    eventually(lambda: not is_running(server))


class Embeddings(BaseHTTPRequestHandler):
    """Has only the model `m`."""

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        vectors = [{"index": i, "embedding": [1, 2]} for i in range(len(request["input"]))]
        self.send_response(200 if request["model"] == "m" else 404)
        self.end_headers()
        self.wfile.write(json.dumps({"data": vectors}).encode())


@pytest.mark.long
def test_directory_remembers_a_model_that_works(tmp_path: Path) -> None:
    embed = "CALL hedgerow.embed('a') YIELD vector RETURN size(vector)"
    with HTTPServer(("127.0.0.1", 0), Embeddings) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}/v1;model="

        def choose(model: str) -> subprocess.CompletedProcess[str]:
            command = [str(DISTRIBUTION / "bin/hedgerow"), "mcp", "--open", str(tmp_path)]
            command += ["--embedding-model", model]
            return subprocess.run(command, input="", capture_output=True, text=True, check=False)

        assert choose(url + "m").returncode == 0
        assert "model choice was not saved" in choose(url + "unknown").stderr
        with hedgerow.open(tmp_path) as db:
            assert db.create_graph("g").query(embed).scalar() == 2
            assert choose(url + "m").returncode == 0
            assert "running with a different embedding-model" in choose("none").stderr
        assert choose("none").returncode == 0
        assert not (tmp_path / "embedding-model").exists()
        server.shutdown()


@pytest.mark.parametrize("module", ["errors", "models", "graph", "client", "local"])
def test_module_can_be_the_first_import(module: str) -> None:
    code = f"import hedgerow.{module}; hedgerow.Graph"
    subprocess.run([sys.executable, "-c", code], check=True)


def test_restored_directory_can_be_opened(tmp_path: Path) -> None:
    backup = [str(DISTRIBUTION / "bin/hedgerow"), "backup"]
    with hedgerow.open(tmp_path / "data") as db:
        db.create_graph("shop")
        db.create_token("leaked", "read")
        subprocess.run([*backup, "create", tmp_path / "copy", "--open", db.directory], check=True)
    subprocess.run([*backup, "restore", tmp_path / "copy", "--data", tmp_path / "new"], check=True)

    with hedgerow.open(tmp_path / "new") as db:
        assert [graph.name for graph in db.graphs()] == ["shop"]
        answer = db.resume_credentials(leave_out="leaked")
        assert [each.name for each in answer.resumed] == ["admin"]
        assert [each.name for each in answer.suspended] == ["leaked"]
