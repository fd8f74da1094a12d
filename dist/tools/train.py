"""Writes the AOT caches of HOME into HOME/cache (docs/internals/clients.md): train.py HOME.

A server serves what programs usually do first, and the JVM records its classes and hot methods.
A second cache has the classes of a command that asks this server.
"""

import os
import re
import subprocess
import sys
import tempfile
import time
import zlib
from pathlib import Path

import hedgerow
from hedgerow import _platform

#: 2000-01-01, the time that the launcher gives to installed jars.
JAR_TIME = 946_684_800
#: The code `new ModuleResolution(DO_NOT_RESOLVE_BY_DEFAULT | WARN_INCUBATING)` that jlink writes.
INCUBATING = re.compile(rb"(\xbb..\x59\x10)\x09(\xb7..\x53\x2a\xb0)", re.DOTALL)
#: Enough for C1 to compile the whole path of a request.
CALLS = 280
BRANCHES = 20
ROWS = 20_000

SCHEMA = """
node Item { id: I64 @key  name: String  score: F64?  day: Date? }
edge Likes: Item -> Item
"""
FILL = "UNWIND $rows AS r CREATE (:Item {id: r.id, name: r.name, score: r.score})"
STATEMENTS = [
    "MATCH (p:Item) RETURN count(p)",
    "MATCH (a:Item {id: 1}), (b:Item {id: 2}) CREATE (a)-[:Likes]->(b)",
    "MERGE (p:Item {id: 3}) ON CREATE SET p.name = 'c' ON MATCH SET p.score = p.score + 1",
    "MATCH (a:Item)-[e:Likes]->(b) WHERE a.name STARTS WITH 'i' RETURN a, e, b ORDER BY a.id",
    "MATCH p = (:Item {id: 1})-[:Likes*1..3]->(b) RETURN p, collect(DISTINCT b.name) LIMIT 5",
    "MATCH (a:Item) OPTIONAL MATCH (a)--(b) WITH a, count(b) AS n RETURN n, avg(a.score)",
    "MATCH (p:Item {id: 4}) DETACH DELETE p",
]


def use(graph: hedgerow.Graph) -> None:
    graph.query(STATEMENTS[0])
    graph.query(FILL, {"rows": [{"id": i, "name": f"i{i}", "score": i / 8} for i in range(100)]})
    for statement in STATEMENTS:
        graph.query(statement)
    for i in range(100, 100 + CALLS):
        graph.query("CREATE (:Item {id: $id, name: $name, score: 0.5})", {"id": i, "name": "n"})
        graph.query("MATCH (p:Item {id: $id}) RETURN p.name", {"id": i})
    with graph.branch() as draft:
        draft.query("MATCH (p:Item {id: 1}) SET p.name = 'one'")
    graph.log()


def load(graph: hedgerow.Graph) -> None:
    """The long names make it a bulk load."""
    ids = range(1_000, 1_000 + ROWS)
    graph.load({"Item": [{"id": i, "name": f"{i:0900}", "score": i / 8} for i in ids]})
    graph.query("MATCH (p:Item) RETURN p.id, p.name, p.score LIMIT 5000")


def first_load(graph: hedgerow.Graph) -> None:
    """An empty graph has its own path (docs/internals/loads.md). The rows exceed a transaction."""
    items = [{"id": i * 7 % ROWS, "name": f"item {i}", "score": i / 8} for i in range(ROWS)]
    likes = [{"from": i * 13 % ROWS, "to": i // 4} for i in range(4 * ROWS)]
    graph.load({"Item": items}, {"Likes": likes})
    graph.query("MATCH (p:Item {id: 1}) RETURN p.name")


def branch(graph: hedgerow.Graph, is_typed: bool) -> None:
    for i in range(BRANCHES):
        name = f"b{i}"
        graph.create_branch(name)
        schema = SCHEMA.replace("day:", f"{name}: I64?  day:")
        if is_typed and (operation := graph.apply_schema(schema, at=name)):
            operation.wait()
        graph.query(f"MATCH (p:Item) WHERE p.id < 10 SET p.{name} = 1", at=name)
        graph.diff("main", name)
        graph.delete_branch(name)


def work(db: hedgerow.Client) -> None:
    typed = db.create_graph("typed", SCHEMA)
    use(typed)
    typed.load({"Item": [{"id": -1, "name": "loaded"}]})
    graph = db.create_graph("open")
    graph.query("CREATE CONSTRAINT FOR (p:Item) REQUIRE p.id IS UNIQUE")
    use(graph)
    for each in typed, graph:
        branch(each, each is typed)
        load(each)
    first_load(db.create_graph("first-typed", SCHEMA))
    graph = db.create_graph("first-open")
    graph.query("CREATE CONSTRAINT FOR (p:Item) REQUIRE p.id IS UNIQUE")
    first_load(graph)
    db.graphs()


def main(home: Path, scratch: Path) -> None:
    jars = sorted(f"lib/{jar.name}" for jar in home.glob("lib/*.jar"))
    for jar in jars:
        os.utime(home / jar, (JAR_TIME, JAR_TIME))
    # The JVM links no classes ahead of time if it has to warn of an incubating module, as Lucene's
    # SIMD is. So this copy of the runtime, which is not shipped, loses the mark for that warning.
    image = home / "runtime/lib/modules"
    unmarked, marks = INCUBATING.subn(b"\\1\x01\\2", image.read_bytes())
    if marks != (home / "runtime/release").read_text().count("jdk.incubator."):
        sys.exit(f"hedgerow: train.py expects one incubating module in this JDK, not {marks}")
    image.write_bytes(unmarked)

    data = scratch / "data"
    commands = {
        "server": ["up", "--managed", "--data", str(data), "--port", "0", "--bolt-port", "0"],
        "client": ["query", "typed", "MATCH (p:Item) RETURN p, p.score LIMIT 2", f"--data={data}"],
    }
    # On Windows, only the server's class path is known to stay that of the training.
    names = ["server"] if sys.platform == "win32" else [*commands]
    os.environ["HEDGEROW_DISTRIBUTION"] = str(home)
    os.environ["HOME"] = os.environ["USERPROFILE"] = str(scratch)
    inherited = {"PATH", "SYSTEMROOT", "HOME", "USERPROFILE"} & {*os.environ}

    def start(name: str, options: str) -> subprocess.Popen[bytes]:
        options += f" -XX:AOTConfiguration={name}.recorded -XX:+UnlockDiagnosticVMOptions"
        # Adapters are machine code for this CPU, which another one may not be able to run.
        options += " -XX:-AOTAdapterCaching"
        environment = {each: os.environ[each] for each in inherited}
        environment["HEDGEROW_JAVA_OPTS"] = options
        environment["HEDGEROW_HEAP"] = "1g"  # the cache must not depend on this machine
        return _platform.start(commands[name], environment, sys.stderr.buffer)

    # Later servers compile these methods at tier 2. At tier 1, a large load would never reach C2.
    server = start("server", "-XX:AOTMode=record -XX:TieredStopAtLevel=3")
    try:
        while not (data / "server.json").exists():
            if server.poll() is not None:
                sys.exit("hedgerow: the training server did not start")
            time.sleep(0.05)
        (data / "logs/server.out").touch()  # a holder expects the output of the server there
        with hedgerow.open(data) as db:
            work(db)
            if "client" in names and start("client", "-XX:AOTMode=record").wait():
                sys.exit("hedgerow: the training command failed")
        server.wait(600)
    finally:
        server.kill()

    (home / "cache").mkdir(exist_ok=True)
    for name in names:
        if server.returncode or start(name, f"-XX:AOTMode=create -XX:AOTCache={name}.aot").wait():
            sys.exit(f"hedgerow: the JVM did not write the AOT cache of the {name}")
        (scratch / f"{name}.aot").rename(home / f"cache/{name}.aot")
    files = [home / path for path in [*jars, *(f"cache/{name}.aot" for name in names)]]
    lines = [f"{zlib.crc32(file.read_bytes())} {file.name}\n" for file in files]
    (home / "cache/checksums").write_text("".join(lines), newline="\n")


with tempfile.TemporaryDirectory(dir=Path(sys.argv[1]).parent) as folder:
    # HEDGEROW_JAVA_OPTS takes no path with a space, so its files are relative.
    os.chdir(folder)
    try:
        main(Path(sys.argv[1]), Path(folder))
    finally:
        os.chdir("..")
