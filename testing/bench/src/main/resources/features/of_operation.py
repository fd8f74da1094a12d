"""Tools of agents, commands, backups and restarts."""

import dataclasses
import sys

from servers import COMMAND, TIMEOUT, Server
from steps import Case, same, total, workload


@workload
def agents(c: Case) -> None:
    import httpx

    d, name, at = c.data, c.graph.name, c.branch()
    c.bump(at, 10)
    lookup = f"MATCH (p:Person {{id: '{d.ids[0]}'}})-[k]->(q) RETURN p, k, q"
    headers = {
        "Authorization": "Bearer " + c.server.token,
        "Accept": "application/json, text/event-stream",
        "MCP-Protocol-Version": "2025-11-25",
    }
    with httpx.Client(base_url=c.server.url, headers=headers, timeout=TIMEOUT) as http:
        for tool, arguments, rest in (
            ("query", {"cypher": lookup}, lambda: c.ask(lookup)),
            ("describe_schema", {}, c.graph.schema),
            ("diff", {"from": "main", "to": at}, lambda: c.graph.diff("main", at)),
        ):
            with c.step(f"MCP: 20 times {tool} ="):
                for _ in range(20):
                    answer = http.post(
                        "/mcp",
                        json={
                            "jsonrpc": "2.0",
                            "id": 1,
                            "method": "tools/call",
                            "params": {"name": tool, "arguments": {"graph": name, **arguments}},
                        },
                    ).text
                    assert '"result"' in answer, answer[:500]
                    assert '"isError":true' not in answer, answer[:500]
            with c.step(f"MCP: 20 times {tool} =", "our Python client"):
                for _ in range(20):
                    rest()


@workload
def commands(c: Case) -> None:
    name = c.graph.name
    if c.typed:
        for step, arguments in (
            ("--version", ["--version"]),
            ("query", ["query", name, "RETURN 1"]),
            ("log", ["log", name]),
        ):
            with c.step(f"command: {step} ="):
                assert c.server.run(COMMAND, *arguments)


@workload
def commands_peer(c: Case) -> None:
    git = ["git", "-C", c.data.path()]
    c.server.run("git", "init", git[2])
    c.server.run(
        *git,
        "-c",
        "user.name=a",
        "-c",
        "user.email=a@example.org",
        "commit",
        "--allow-empty",
        "-m",
        "first",
    )
    for step, peer, arguments in (
        ("log", "git", [*git, "log"]),
        (
            "query",
            "Python with DuckDB",
            [sys.executable, "-c", "import duckdb; duckdb.sql('SELECT 1').show()"],
        ),
        ("--version", "psql", ["psql", "--version"]),
    ):
        with c.step(f"command: {step} =", peer):
            c.server.run(*arguments)


FIRST = "MATCH (:Person {id: $id})-[:KNOWS]->(p) RETURN count(p.name)"


@workload
def restart(c: Case) -> None:
    """Has a new server with this graph alone. Its compiler counts."""
    if c.size == "warm":
        return
    own = dataclasses.replace(
        c,
        server=Server(folder := c.data.path()),
        record=lambda r: r["step"].startswith("load") or c.record(r),
    )
    try:
        own.load(graph := own.empty(), c.data.people)
        same(total(graph), c.data.total)
        with own.step("backup, by command"):
            own.server.run(COMMAND, "backup", "create", folder / "backup")
        with own.step("backup, by command", "tar with gzip"):
            own.server.run("tar", "czf", folder / "backup.tgz", "-C", folder, "backup")
        own.server.stop()
        own.server.start()
        same(
            own.server.db.graph(graph.name)
            .query(FIRST, {"id": c.data.knows["from"][0]}, timeout=TIMEOUT)
            .scalar()
            > 0,
            True,
        )
        c.note("start and first query =", 0, own.server.process_cpu())
    finally:
        own.server.stop()


@workload
def restart_peer(c: Case) -> None:
    import ladybug

    db = c.data.ladybug(path := c.data.path(".lbug"))
    db.close()
    db.database.close()
    with c.step("start and first query =", "LadybugDB"):
        assert (
            ladybug.Connection(ladybug.Database(str(path), max_num_threads=1))
            .execute(FIRST, {"id": c.data.knows["from"][0]})
            .get_next()[0]
            > 0
        )
