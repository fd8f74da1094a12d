"""A packaged server for all tests, and a graph for each."""

from __future__ import annotations

import itertools
import os
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

import hedgerow

ROOT = Path(__file__).parents[3]
DISTRIBUTION = Path(os.environ.get("HEDGEROW_DISTRIBUTION", ROOT / "dist/target/hedgerow"))
FLIGHTS = ROOT / "examples" / "flights"
JAVA_OPTIONS = os.environ.get("HEDGEROW_JAVA_OPTS", "")

SCHEMA = """
node Customer {
    id_: String @key
    email: String?
    visits: I64?
    spent: Decimal(12,2)?
    born: Date?
    seen: DateTime?
    score: F64?
    active: Bool?
    tags: [String]?
}
edge Knows: Customer -> Customer { since: Date? }
"""


class Server:
    """The process of a packaged server. It keeps its port when it starts again."""

    def __init__(self, folder: Path, *flags: str, java_options: str = "") -> None:
        self.home = folder
        self.flags = flags
        self.options = f"{JAVA_OPTIONS} {java_options}"
        self.data = folder / "data"
        self.port = 0
        self.start()

    def start(self) -> None:
        log = self.home / "server.log"
        with log.open("w") as output:
            self.process = subprocess.Popen(
                [
                    DISTRIBUTION / "bin/hedgerow",
                    "up",
                    "--data",
                    self.data,
                    "--port",
                    str(self.port),
                    "--webhook-hosts",
                    "127.0.0.1:1",
                    *(() if "--bolt-port" in self.flags else ("--bolt-port", "off")),
                    *self.flags,
                ],
                env={**os.environ, "HOME": str(self.home), "HEDGEROW_JAVA_OPTS": self.options},
                stdout=output,
                stderr=subprocess.STDOUT,
            )
        end = time.monotonic() + 240
        while "listening on" not in log.read_text():
            if self.process.poll() is not None or time.monotonic() > end:
                raise RuntimeError(f"The server did not start:\n{log.read_text()}")
            time.sleep(0.02)
        self.url = log.read_text().split("listening on ")[1].split()[0]
        self.port = int(self.url.rpartition(":")[2])

    def connect(self) -> hedgerow.Client:
        """Connects as the user who runs the server."""
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("HOME", str(self.home))
            return hedgerow.connect(data=self.data)

    def command(self, *words: str) -> str:
        """Runs `hedgerow` against this server, and returns its output."""
        return self.run(DISTRIBUTION / "bin/hedgerow", *words)

    def run(self, *command: str | Path) -> str:
        """Runs a client that finds this server by its environment, and returns its output."""
        token = (self.data / "token").read_text().strip()
        given = {"HEDGEROW_URL": self.url, "HEDGEROW_TOKEN": token, "HOME": str(self.home)}
        return subprocess.check_output(command, env=os.environ | given, encoding="utf-8")

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    home = tmp_path_factory.mktemp("server")
    (home / "exports").mkdir()
    lake = str(home / "exports")
    archive = ("--archive-location", str(tmp_path_factory.mktemp("archive")))
    server = Server(home, "--export-locations", lake, "--source-locations", lake, *archive)
    yield server
    server.kill()


@pytest.fixture(scope="session")
def password_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Has C2 for its hottest methods, without which each password hash takes seconds."""
    home = tmp_path_factory.mktemp("passwords")
    (home / "files").mkdir()
    c2 = "-XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=50000"
    c2 += " -XX:Tier4CompileThreshold=500000 -XX:Tier4BackEdgeThreshold=500000"
    server = Server(home, "--source-locations", str(home / "files"), java_options=c2)
    yield server
    server.kill()


@pytest.fixture(scope="session", autouse=True)
def _java_options() -> Iterator[None]:
    """The servers of `hedgerow.open` ignore HEDGEROW_JAVA_OPTS, so this passes it on."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("JAVA_TOOL_OPTIONS", JAVA_OPTIONS)
        yield


@pytest.fixture(autouse=True)
def _environment(server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
    """Tests see only the server of the tests."""
    monkeypatch.setenv("HOME", str(server.home))
    monkeypatch.delenv("HEDGEROW_URL", raising=False)
    monkeypatch.delenv("HEDGEROW_TOKEN", raising=False)


@pytest.fixture(scope="session")
def db(server: Server) -> Iterator[hedgerow.Client]:
    with server.connect() as client:
        yield client


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


_NUMBERS = itertools.count()


@pytest.fixture
def shop(db: hedgerow.Client) -> hedgerow.Graph:
    """An empty graph."""
    return db.create_graph(f"shop-{next(_NUMBERS)}", SCHEMA)
