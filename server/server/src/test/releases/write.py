"""Writes the fixture of a released commit for UpgradeTest, with that commit's own build.

Usage: write.py CHECKOUT, where CHECKOUT is a clone at that commit after `./hedgerow build`.
It needs PostgreSQL's programs, writes COMMIT.zip beside itself, and prints the checksum to pin.
"""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

PASSWORD = "only for this fixture"

# Each is asked at the head, on a branch and at a tag.
QUESTIONS = [
    "MATCH (n) RETURN labels(n), properties(n) ORDER BY n.id",
    "MATCH (a)-[r]->(b) RETURN a.id, type(r), properties(r), b.id ORDER BY a.id",
    "MATCH (n:Note {id: 2}) RETURN n.due.year, n.seen",
    "MATCH (a)-[r]->() RETURN id(a), id(r)",
    "CALL db.index.fulltext.queryNodes('texts', 'hawthorn') YIELD node RETURN node.id",
    "CALL db.index.vector.queryNodes('near', 1, [0.0, 1.0]) YIELD node RETURN node.id",
]

NOTES = [
    "CREATE CONSTRAINT ids FOR (n:Note) REQUIRE n.id IS UNIQUE",
    "CREATE FULLTEXT INDEX texts FOR (n:Note) ON EACH [n.text]",
    """CREATE VECTOR INDEX near FOR (n:Note) ON n.v
    OPTIONS {indexConfig: {`vector.dimensions`: 2, `vector.similarity_function`: 'cosine'}}""",
    """CREATE (:Note:Pinned {id: 1, text: 'hawthorn ' + apoc.text.lpad('', 3000, 'x'),
                             v: [1.0, 0.0], tags: ['a', 'ß']})
    -[:CITES {weight: -0.5}]->(:Note {id: 2, text: 'hazel', v: [0.0, 1.0], due: date('2026-12-29'),
        at: datetime('2026-12-29T12:00[Europe/Berlin]'), place: point({x: 1, y: 2})})""",
]

TOWNS = """node Town { code: String @key  people: I64? }
edge Road: Town -> Town { km: F64? }
"""

CENSUS = """code,name,share,budget,founded,region_id
A,Aby,12%,"$1,200.50",1201-03-04,1
B,{},7.5%,$20.00,1350-01-01,1
C,Cold,1%,$3.10,1600-12-31,2
"""

SHOP = """
CREATE TABLE products (sku text PRIMARY KEY, price numeric(9,2));
CREATE TABLE orders (tenant_id int, id int, sku text REFERENCES products, quantity int,
                     remark text, PRIMARY KEY (tenant_id, id));
INSERT INTO products VALUES ('tea', 4.50), ('jam', 3.20);
INSERT INTO orders VALUES (42, 1, 'tea', 2, 'not mapped'), (43, 1, 'jam', 9, 'another tenant');
"""

SHOP_MAPPING = [
    {"table": "public.products", "type": "Product", "key": ["sku"]},
    {
        "table": "public.orders",
        "type": "Order",
        "key": ["tenant_id", "id"],
        "columns": [
            {"name": "tenant_id", "property": "tenant"},
            {"name": "id", "property": "id"},
            {"name": "sku", "property": "sku"},
            {"name": "quantity", "property": "amount"},
        ],
        "references": [{"edge": "Of", "columns": ["sku"], "target": "public.products"}],
    },
]


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def wait(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("The release must reach each state within two minutes")
        time.sleep(0.1)


class Server:
    """A server of the release, whose directories are those of the tests' LiveServer."""

    def __init__(self, launcher: Path, folder: Path, scratch: Path) -> None:
        self.launcher, self.folder, self.scratch = launcher, folder, scratch
        self.data, self.port = folder / "data", free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.environment = {
            name: value for name, value in os.environ.items() if not name.startswith("HEDGEROW_")
        } | {"HOME": str(scratch), "HEDGEROW_JAVA_OPTS": "-XX:TieredStopAtLevel=1"}

    @property
    def token(self) -> str:
        return (self.data / "token").read_text().strip()

    @contextmanager
    def running(self, *flags: object) -> Iterator[None]:
        words = ["up", "--data", self.data, "--port", self.port, "--bolt-port", "off", *flags]
        command = list(map(str, [self.launcher, *words]))
        with subprocess.Popen(command, cwd=self.scratch, env=self.environment) as process:
            try:
                wait(self.is_ready)
                yield
            finally:
                process.terminate()

    def is_ready(self) -> bool:
        try:
            return bool(self.call("GET", "graphs"))
        except OSError:
            return False

    def command(self, *words: object) -> None:
        command = list(map(str, [self.launcher, *words]))
        subprocess.run(command, cwd=self.scratch, env=self.environment, check=True)

    def cli(self, *words: object) -> None:
        self.command("--url", self.url, "--token", self.token, *words)

    def call(self, method: str, path: str, body: object = None, token: str = "") -> Any:
        request = urllib.request.Request(
            f"{self.url}/v1/{path}",
            None if body is None else json.dumps(body).encode(),
            {"Authorization": f"Bearer {token or self.token}", "Content-Type": "application/json"},
            method=method,
        )
        try:
            with urllib.request.urlopen(request) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise OSError(f"{method} {path}: {error.read().decode()}") from None

    def post(self, path: str, /, **body: object) -> Any:
        body = {name: value for name, value in body.items() if value is not None}
        return self.call("POST", path, body or None)

    def cypher(self, graph: str, text: str, at: str = "main") -> Any:
        return self.post(f"graphs/{graph}/query", cypher=text, at=at)["rows"]

    def finish(self, path: str, /, **body: object) -> None:
        started = self.post(path, **body)
        operation = "operations/" + started.get("operation", started)["id"]
        wait(lambda: self.call("GET", operation)["state"] == "succeeded")

    def branch(self, graph: str, name: str, change: str) -> None:
        self.post(f"graphs/{graph}/branches", name=name)
        self.cypher(graph, change, name)

    def towns(self, graph: str, schema: str | None = TOWNS) -> None:
        self.post("graphs", name=graph, schema=schema)
        self.cypher(graph, "CREATE (:Town {code: 'A'})-[:Road]->(:Town {code: 'B'})")


def write_notes(server: Server) -> dict[str, object]:
    server.post("graphs", name="notes")
    for text in NOTES:
        server.cypher("notes", text)
    server.post("graphs/notes/tags", name="first")
    server.branch("notes", "draft", "CREATE (:Note {id: 3, text: 'holly'})")
    server.cypher("notes", "MATCH (n:Note) SET n.seen = true")
    server.call("POST", "graphs/notes/reviews", {"from": "draft"})
    server.cli("graph", "dump", "notes", server.folder / "notes.dump")
    return {
        "answers": [
            {"at": at, "cypher": text, "rows": server.cypher("notes", text, at)}
            for at in ("main", "draft", "first")
            for text in QUESTIONS
        ],
        "commits": len(server.call("GET", "graphs/notes/log")["commits"]),
    }


def write_table_release_and_erasure(server: Server) -> None:
    server.post(
        "tables/CreateTable",
        TableName="items",
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[
            {"AttributeName": "id", "AttributeType": "S"},
            {"AttributeName": "size", "AttributeType": "N"},
        ],
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        GlobalSecondaryIndexes=[
            {
                "IndexName": "by-size",
                "Projection": {"ProjectionType": "ALL"},
                "KeySchema": [{"AttributeName": "size", "KeyType": "HASH"}],
            }
        ],
    )
    wait(lambda: "ACTIVE" in str(server.post("tables/DescribeTable", TableName="items")))
    parts = {"L": [{"B": "AAE="}, {"M": {"ok": {"BOOL": True}}}]}
    item = {"id": {"S": "ß"}, "size": {"N": "-1.5"}, "parts": parts}
    server.post("tables/PutItem", TableName="items", Item=item)
    server.towns("released")
    server.post("graphs/released/release", action="promote")
    server.cypher("released", "CREATE (:Town {code: 'C'})")
    server.finish("graphs/released/erase", type="Town", key=["A"])


def write_approved_review(server: Server) -> None:
    """It has a resolved conflict and an approval, which are both bound to digests."""
    server.towns("guarded")
    server.branch("guarded", "count", "MATCH (t {code: 'A'}) SET t.people = 2")
    server.cypher("guarded", "MATCH (t {code: 'A'}) SET t.people = 1")
    server.cli("branch", "protect", "guarded", "main", "--approvals", 1)
    server.call("POST", "graphs/guarded/reviews", {"from": "count"})
    found = server.call("GET", "graphs/guarded/reviews/1/conflicts")["conflicts"][0]["conflict"]
    server.cli("review", "resolve", "guarded", 1, found["id"] + "=theirs")
    server.post("users", name="noor", password=PASSWORD)
    rule = "{id: review, user: noor, graphs: [guarded], actions: [approve]}"
    server.post("policy", text=f"rules: [{rule}]")
    session = server.post("sign-in", user="noor", password=PASSWORD)["token"]
    effect = server.call("GET", "graphs/guarded/reviews/1")["effect"]
    seen = {"ifFrom": effect["fromCommit"], "ifResolutions": effect["resolutions"]}
    server.call("POST", "graphs/guarded/reviews/1/approve", seen, session)


def write_datasets(server: Server) -> None:
    """A correction and a deletion have outlasted the second release of the files."""
    files = [server.folder / "towns.csv", server.folder / "regions.csv"]
    files[1].write_text("id,name\n1,North\n2,South\n")
    server.post("graphs", name="open-census")
    for graph in "census", "open-census":
        files[0].write_text(CENSUS.format("Bexe"))
        server.cli("import", graph, *files, "--key", "towns=code", "--yes")
        server.cypher(graph, "MATCH (t:Town {code: 'B'}) SET t.name = 'Bexley'")
        server.cypher(graph, "MATCH (t:Town {code: 'C'}) DETACH DELETE t")
        files[0].write_text(CENSUS.format("Bex"))
        server.cli("import", graph, *files, "--sync", "--take", "ours", "--yes")


def write_memory(server: Server) -> str:
    """One fact is merged, one rejected, and one waits. Returns the token of the agent."""
    server.post("graphs", name="memory")
    server.call("PUT", "graphs/memory/memory")
    agent: str = server.post("tokens", name="robin", memory="memory", branches="robin/")["token"]
    for text, end in [
        ("Hedges are laid in winter.", "1/merge"),
        ("Hedges need no light.", "2/close"),
        ("Hedges shelter wrens.", None),
    ]:
        facts = {"facts": [{"text": text, "about": ["Hedges"]}], "scope": "farm"}
        server.call("POST", "graphs/memory/memory/remember", facts, agent)
        if end:
            server.call("POST", f"graphs/memory/reviews/{end}", {})
    return agent


@contextmanager
def postgres(port: int) -> Iterator[Callable[[str], None]]:
    """Yields a function that runs SQL."""
    found = shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    user = "nobody" if os.getuid() == 0 else None
    with tempfile.TemporaryDirectory() as folder:
        if user:
            shutil.chown(folder, user)
        Path(folder, "password").write_text(PASSWORD)

        def run(program: str, *words: str) -> None:
            command = [str(Path(found).resolve().with_name(program)), *words]
            environment = {"PGPASSWORD": PASSWORD, "PGDATA": "data", "PGPORT": str(port)}
            subprocess.run(command, cwd=folder, user=user, env=environment, check=True)

        run("initdb", "-U", "shop", "--pwfile=password", "-A", "scram-sha-256", "-E", "UTF8")
        run("pg_ctl", "-l", "log", "-o", "-c wal_level=logical -k ''", "start")
        try:
            yield lambda sql: run("psql", "-h", "127.0.0.1", "-c", sql, "postgres", "shop")
        finally:
            run("pg_ctl", "-m", "immediate", "stop")


def write_source(server: Server, port: int, sql: Callable[[str], None]) -> object:
    """One order comes from the snapshot, and one from the log."""
    sql(SHOP)
    server.post("graphs", name="shop", schema="typed")
    upstream = {
        "address": f"postgresql://shop@127.0.0.1:{port}/postgres",
        "password": PASSWORD,
        "mapping": SHOP_MAPPING,
        "where": {"column": "tenant_id", "value": "42"},
    }
    server.call("PUT", "graphs/shop/source", {"upstream": upstream})
    wait(lambda: server.call("GET", "graphs/shop/source")["state"] == "fresh")
    sql("INSERT INTO orders VALUES (42, 2, 'jam', 5, NULL)")
    wait(lambda: server.cypher("shop", "MATCH (o:Order) RETURN count(*)") == [[2]])
    source = server.call("GET", "graphs/shop/source")
    return {name: source[name] for name in ("address", "mode", "where", "types", "mapping")}


@contextmanager
def only_reads(origin: Server, port: int) -> Iterator[str]:
    """Yields the URL of a proxy that fails all writes, which interrupts a push."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = json.dumps(origin.call("GET", self.path.removeprefix("/v1/"))).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{port}"
        proxy.shutdown()


def write_publications(origin: Server, laptop: Server) -> None:
    """Each has a log file with two commits, which its clone has not pulled."""
    migrations = origin.scratch / "migrations"
    migrations.mkdir()
    (migrations / "001_towns.pg").write_text(TOWNS)
    (migrations / "002_people.cypher").write_text("MATCH (t:Town) SET t.people = 1")
    origin.towns("typed")
    origin.cli("apply", "typed", migrations)
    origin.towns("open", None)
    for graph in "typed", "open":
        location = str(origin.folder / "allowed" / graph)
        origin.finish(f"graphs/{graph}/publish", to=location)
        laptop.post("clones", address=location, name=graph)
        for code in "CD":
            origin.cypher(graph, f"CREATE (:Town {{code: '{code}'}})")
        origin.finish(f"graphs/{graph}/publish", to=location)


def write_pushes(origin: Server, laptop: Server, proxy_port: int) -> None:
    """Every branch of the clone has unpushed work."""
    origin.towns("shared", None)
    address, token = f"{origin.url}/shared", origin.token
    laptop.post("clones", address=address, token=token)
    for name in "continued", "corrected", "replaced", "interrupted", "unpushed":
        laptop.branch("shared", name, f"CREATE (:Town {{code: '{name}'}})")
    for name in "continued", "corrected", "replaced":
        laptop.post("graphs/shared/push", branch=name, token=token)
        laptop.cypher("shared", f"MATCH (t {{code: '{name}'}}) SET t.people = 1", name)
    # After a reviewer's commit, the origin keeps the next push on a branch of its own.
    origin.cypher("shared", "MATCH (t {code: 'corrected'}) SET t.checked = true", "corrected")
    laptop.post("graphs/shared/push", branch="corrected", token=token)
    laptop.cypher("shared", "MATCH (t {code: 'corrected'}) SET t.people = 2", "corrected")
    with only_reads(origin, proxy_port) as proxy:
        laptop.post("graphs/shared/pull", address=f"{proxy}/shared", token=token)
        try:
            laptop.post("graphs/shared/push", branch="interrupted", token=token)
        except OSError as error:
            print("As intended:", error)
    laptop.post("graphs/shared/pull", address=address, token=token)
    origin.cypher("shared", "CREATE (:Town {code: 'C'})")


def write_archives_and_operations(server: Server) -> dict[str, object]:
    for graph in "notes", "census":
        for kind in "parquet", "csv":
            server.cli("export", graph, "--format", kind, "--to", server.folder / f"{graph}-{kind}")
    server.towns("towns")
    server.finish("graphs/towns/hibernate")
    server.finish("graphs/notes/backups")
    server.finish("backups")
    # Nothing receives the delivery, so the task waits for it.
    server.call("PUT", "webhooks/hook", {"url": "http://127.0.0.1:1", "events": ["graph.stale"]})
    delivery = server.post("webhooks/hook/test")["id"]
    task = {"action": "warm", "graph": "notes", "runsAfter": [delivery]}
    waiting = server.post("operations", tasks=[task])["operations"][0]["id"]
    return {"delivery": delivery, "task": waiting}


def write_member(member: Server) -> None:
    """The graph is only in the Raft log, as after a power loss."""
    store, earlier = member.data / "store", member.scratch / "earlier"
    member.command("cluster", "init", "--data", member.data, "--cluster-address", "127.0.0.1:0")
    with member.running():
        pass
    shutil.copytree(store, earlier)
    with member.running():
        member.towns("logged")
    shutil.rmtree(store)
    shutil.move(earlier, store)


def write(launcher: Path, root: Path, scratch: Path) -> None:
    origin, laptop = Server(launcher, root, scratch), Server(launcher, root / "laptop", scratch)
    database, proxy = free_port(), free_port()
    allowed, archive, key = root / "allowed", root / "archive", root / "key"
    allowed.mkdir()
    archive.mkdir()
    key.write_text("A" * 43 + "=")
    with (
        postgres(database) as sql,
        origin.running(
            *("--export-locations", allowed, "--archive-location", archive),
            *("--archive-key-file", key, "--webhook-hosts", "127.0.0.1:1"),
            *("--source-hosts", f"127.0.0.1:{database}"),
        ),
        laptop.running(
            *("--source-locations", allowed),
            *("--source-hosts", f"127.0.0.1:{origin.port},127.0.0.1:{proxy}"),
        ),
    ):
        expected = write_notes(origin)
        write_table_release_and_erasure(origin)
        write_approved_review(origin)
        write_datasets(origin)
        expected["agent"] = write_memory(origin)
        expected["source"] = write_source(origin, database, sql)
        write_publications(origin, laptop)
        write_pushes(origin, laptop, proxy)
        expected |= write_archives_and_operations(origin)
    write_member(Server(launcher, root / "member", scratch))
    now = datetime.now(UTC).isoformat()
    expected |= {"time": now, "root": str(root), "url": origin.url}
    (root / "expected.json").write_text(json.dumps(expected))


def main(checkout: Path) -> None:
    def git(*words: str) -> str:
        return subprocess.check_output(["git", "-C", checkout, *words], text=True).strip()

    if git("status", "--porcelain"):
        sys.exit(f"{checkout} must be at a released commit, got changes: use a new clone")
    fixture = Path(__file__).with_name(git("rev-parse", "HEAD")[:9] + ".zip")
    if fixture.exists():
        sys.exit(f"Cannot write {fixture}: it exists, and the fixture of a release never changes")
    with tempfile.TemporaryDirectory(prefix="hedgerow-") as folder:
        root, scratch = Path(folder).resolve() / "fixture", Path(folder) / "scratch"
        root.mkdir()
        scratch.mkdir(0o700)
        write(checkout / "dist/target/hedgerow/bin/hedgerow", root, scratch)
        with zipfile.ZipFile(fixture, "x", zipfile.ZIP_DEFLATED) as archive:
            for file in sorted(root.rglob("*")):
                name = file.relative_to(root)
                if not {"ballast", "libraries", "logs", "scratch"} & set(name.parts):
                    archive.write(file, name)
    print(fixture.name, hashlib.sha256(fixture.read_bytes()).hexdigest())


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve())
