"""Full-text and vector search."""

import sqlite3

import numpy as np
import pyarrow as pa
from people import SCHEMA, Data, one
from servers import NAMES, TIMEOUT
from steps import Case, same, workload


def questions(d: Data) -> list[str]:
    return [f"{d.words[20 + i]} {d.words[500 + i]}" for i in range(100)]


def vectors(d: Data) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Unit vectors for two fifths of the people, 100 questions, and the ten nearest to each."""
    r = np.random.default_rng(d.n)
    points = (r.normal(size=(2 * d.fifth + 100, 24)) @ r.normal(size=(24, 384))).astype("float32")
    points /= np.linalg.norm(points, axis=1, keepdims=True)
    return points[100:], points[:100], np.argsort(-points[:100] @ points[100:].T)[:, :10]


@workload
def text(c: Case) -> None:
    d, at = c.data, c.branch()
    find = (
        "CALL db.index.fulltext.queryNodes('Person_bio', $words, {limit: 10}) YIELD node "
        "RETURN node.bio"
    )
    with c.step("text index: build"):
        if c.typed:
            c.graph.apply_schema(
                SCHEMA.replace("bio: String", "bio: String @index(text)"), at=at
            ).wait()
        else:
            c.ask("CREATE FULLTEXT INDEX Person_bio FOR (p:Person) ON EACH [p.bio]", at)
        assert len(c.ask(find, at, words=str(d.words[0]))) == 10
    with c.step("text index: 100 queries"):
        for words in questions(d):
            assert set(words.split()) & set(c.ask(find, at, words=words)[0][0].split())
    with c.step("text index: 100 calls of search"):
        for words in questions(d):
            assert c.graph.search(words, at=at).hits
    with c.step("text index: 20 writes and queries ="):
        for i in range(20):
            c.ask(
                "MATCH (p:Person {id: $id}) SET p.bio = $words", at, id=d.ids[i], words=f"fresh{i}"
            )
            same(c.ask(find, at, words=f"fresh{i}").scalar(), f"fresh{i}")


@workload
def text_peer(c: Case) -> None:
    d, sql, rows = (
        c.data,
        sqlite3.connect(c.data.path(".db")),
        [(bio,) for bio in c.data.people.bio],
    )
    find = "SELECT bio FROM texts WHERE texts MATCH ? ORDER BY rank LIMIT 10"
    with c.step("text index: build", "FTS5"), sql:
        sql.execute("CREATE VIRTUAL TABLE texts USING fts5(bio)")
        sql.executemany("INSERT INTO texts VALUES (?)", rows)
    for name in ("queries", "calls of search"):
        with c.step("text index: 100 " + name, "FTS5"):
            for words in questions(d):
                assert sql.execute(find, (words.replace(" ", " OR "),)).fetchall()
    with c.step("text index: 20 writes and queries =", "FTS5"):
        for i in range(20):
            with sql:
                sql.execute("UPDATE texts SET bio = ? WHERE rowid = ?", (f"fresh{i}", i + 1))
            same(one(sql, find, f"fresh{i}"), f"fresh{i}")


@workload
def vector(c: Case) -> None:
    points, asked, nearest = vectors(c.data)
    graph = c.server.db.create_graph(
        next(NAMES),
        "node Chunk { id: I64 @key  v: Vector(384) @index(metric: cosine) }" if c.typed else None,
    )
    if not c.typed:
        graph.query(
            "CREATE VECTOR INDEX Chunk_v FOR (n:Chunk) ON n.v "
            "OPTIONS {indexConfig: {`vector.dimensions`: 384, `vector.similarity_function`: "
            "'cosine'}}"
        )
    table = pa.table(
        {"id": np.arange(len(points)), "v": pa.FixedSizeListArray.from_arrays(points.ravel(), 384)}
    )
    with c.step("vectors: load"):
        graph.load({"Chunk": table})
        same(graph.query("MATCH (n:Chunk) RETURN count(*)", timeout=TIMEOUT).scalar(), len(points))
    with c.step("vectors: build the index"):
        graph.query("CALL db.awaitIndexes()", timeout=TIMEOUT)
    for _ in range(2):  # A small graph has no index to warm up on, so only the second round counts.
        with c.step("vectors: 100 queries"):
            found = [
                graph.query(
                    "CALL db.index.vector.queryNodes('Chunk_v', 10, $v) YIELD node RETURN node.id",
                    {"v": v},
                ).column("node.id")
                for v in asked.tolist()
            ]
    assert sum(len(set(a) & set(b)) for a, b in zip(found, nearest.tolist(), strict=False)) > 900


@workload
def vector_peer(c: Case) -> None:
    import duckdb
    import faiss

    points, asked, nearest = vectors(c.data)
    sql = duckdb.connect(str(c.data.path(".duckdb")), config={"threads": 1})
    sql.register(
        "points",
        pa.table(
            {
                "id": np.arange(len(points)),
                "v": pa.FixedSizeListArray.from_arrays(points.ravel(), 384),
            }
        ),
    )
    with c.step("vectors: load", "DuckDB"):
        sql.execute("CREATE TABLE chunk AS FROM points; CHECKPOINT")
    index = faiss.IndexHNSWFlat(384, 16, faiss.METRIC_INNER_PRODUCT)
    index.hnsw.efConstruction, index.hnsw.efSearch = 100, 100
    with c.step("vectors: build the index", "faiss"):
        index.add(points)
    with c.step("vectors: 100 queries", "faiss"):
        found = [index.search(v[None], 10)[1][0] for v in asked]
    assert sum(len(set(a) & set(b)) for a, b in zip(found, nearest.tolist(), strict=False)) > 900
