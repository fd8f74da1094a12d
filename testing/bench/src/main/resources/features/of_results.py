"""Large results in each client, and NetworkX."""

from typing import Any

import pandas as pd
import pyarrow as pa
from people import Data
from servers import COMMAND
from steps import Case, own_cpu, same, total, workload

MANY = (
    "MATCH (p:Person) UNWIND range(1, 20) AS i "
    "RETURN p.id AS id, p.born AS born, p.score + i AS score"
)


NODES = "MATCH (p:Person) RETURN p"


COLUMNS = "MATCH (p:Person) RETURN p.id, p.born, p.score"


SCRIPT = """const { connect } = await import(process.argv[1]);
const db = await connect(process.env.HEDGEROW_URL, { token: process.env.HEDGEROW_TOKEN });
let rows = 0;
const stream = db.graph(process.argv[2]).stream(process.argv[3], {}, { timeoutMs: 300000 });
for await (const row of stream) rows++;
console.log(rows);"""


@workload
def results(c: Case) -> None:
    import neo4j

    n, name = c.data.n, c.graph.name
    with c.step("20 rows a person to Python"):
        same(len(c.ask(MANY).rows), 20 * n)
    with c.step("20 rows a person to pandas"):
        same(c.ask(MANY).to_pandas().score.sum(), 20 * c.data.total + 210 * n)
    with c.step("20 rows a person to CSV, by command"):
        same(
            c.server.run(COMMAND, "query", name, MANY, "--format", "csv", "--timeout", "5m").count(
                b"\n"
            ),
            20 * n + 1,
        )
    if c.typescript:
        with c.step("20 rows a person to TypeScript"):
            same(
                int(
                    c.server.run(
                        "node",
                        "--input-type=module",
                        "-e",
                        SCRIPT,
                        c.typescript / "dist/index.js",
                        name,
                        MANY,
                    )
                ),
                20 * n,
            )
    with c.step("whole nodes to Python"):
        same(sum(node["score"] for (node,) in c.ask(NODES)), c.data.total)
    with (
        neo4j.GraphDatabase.driver(c.server.bolt, auth=("neo4j", c.server.token)) as driver,
        driver.session(database=name) as session,
    ):
        session.run("RETURN 1").consume()
        for step, cypher in (("rows over Bolt", COLUMNS), ("whole nodes over Bolt", NODES)):
            with c.step(step):
                same(len(list(session.run(cypher))), n)


@workload
def results_peer(c: Case) -> None:
    db, n = c.data.ladybug(), c.data.n
    for name, cypher, rows in (
        ("20 rows a person to Python", MANY, 20 * n),
        ("whole nodes to Python", NODES, n),
        ("rows over Bolt", COLUMNS, n),
    ):
        own = own_cpu()
        same(len(db.execute(cypher).get_all()), rows)
        own = own_cpu() - own
        for step in {
            name,
            name.replace("person to Python", "person to TypeScript"),
            name.replace("nodes to Python", "nodes over Bolt"),
        }:
            c.note(step, own, 0, "LadybugDB to Python")
    with c.step("20 rows a person to pandas", "LadybugDB"):
        same(len(db.execute(MANY).get_as_df()), 20 * n)
    with c.step("20 rows a person to CSV, by command", "LadybugDB"):
        db.execute(f"COPY ({MANY}) TO '{c.data.path('.csv')}'")


def networkx_of(d: Data) -> Any:
    import networkx

    graph = networkx.MultiDiGraph()
    graph.add_nodes_from((row.pop("id"), row) for row in pa.table(d.people).to_pylist())
    for row in pa.table(d.knows).to_pylist():
        graph.add_edge(row.pop("from"), row.pop("to"), **row)
    return graph


@workload
def networkx(c: Case) -> None:
    source, empty = networkx_of(c.data), c.empty()
    c.ensure_loaded()
    with c.step("to NetworkX"):
        same(c.graph.to_networkx(key="id").number_of_edges(), 3 * c.data.n)
    with c.step("from NetworkX"):
        empty.load_networkx(source, label="Person", type="KNOWS")
        same(total(empty), c.data.total)


@workload
def networkx_peer(c: Case) -> None:
    import networkx

    with c.step("to NetworkX", "NetworkX from tables"):
        graph = networkx_of(c.data)
    with c.step("from NetworkX", "tables into LadybugDB"):
        (
            networkx.to_pandas_edgelist(graph),
            pd.DataFrame.from_dict(dict(graph.nodes(data=True)), orient="index"),
        )
        c.data.ladybug()
