"""Cypher statements that write, and short requests."""

import csv
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from people import Data, one
from steps import Case, same, total, workload


def upserts(d: Data) -> tuple[list[dict[str, Any]], list[dict[str, Any]], Path]:
    """People and relationships, of which half exist, and a file of people."""
    half = d.fifth // 2
    people = [
        row | {"score": 5000} | ({"id": "new" + row["id"]} if i % 2 else {})
        for i, row in enumerate(d.people[: d.fifth].to_dict("records"))
    ]
    pairs = [*d.knows[["from", "to"]].values[:half].tolist(), *([key, key] for key in d.ids[:half])]
    d.people[: d.fifth].to_csv(file := d.path(".csv"), index=False)
    return people, [{"a": a, "b": b} for a, b in pairs], file


def batches(rows: list[Any]) -> list[list[Any]]:
    return [rows[i : i + 1000] for i in range(0, len(rows), 1000)]


@workload
def writes(c: Case) -> None:
    d, (people, pairs, file) = c.data, upserts(c.data)
    assign, low, count = (
        ", ".join(f"p.{name} = r.{name}" for name in ("name", "email", "city", "bio")),
        int((d.people.score < 200).sum()),
        "MATCH (p:Person) RETURN count(*)",
    )
    steps = [
        (
            "MERGE nodes",
            f"UNWIND $rows AS r MERGE (p:Person {{id: r.id}}) "
            f"SET {assign}, p.born = r.born, p.score = r.score",
            people,
            "MATCH (p:Person) WHERE p.score = 5000 RETURN count(*)",
            d.fifth,
        ),
        (
            "SET an indexed property",
            "MATCH (p:Person) WHERE p.score < 200 SET p.city = 'Bonn'",
            [0],
            "MATCH (p:Person {city: 'Bonn'}) RETURN count(*)",
            low,
        ),
        (
            "MERGE relationships",
            "UNWIND $rows AS r MATCH (a:Person {id: r.a}), (b:Person {id: r.b}) "
            "MERGE (a)-[k:KNOWS]->(b) SET k.since = date('2020-01-01'), k.weight = 0.01",
            pairs,
            "MATCH ()-[k:KNOWS]->() WHERE k.weight = 0.01 RETURN count(*)",
            len(pairs),
        ),
        (
            "DETACH DELETE",
            "MATCH (p:Person) WHERE p.score < 200 DETACH DELETE p",
            [0],
            count,
            d.n - low,
        ),
        (
            "DETACH DELETE 10 nodes =",
            "UNWIND $rows AS id MATCH (p:Person {id: id}) DETACH DELETE p",
            d.ids[:10],
            count,
            d.n - 10,
        ),
        (
            "LOAD CSV with MERGE",
            f"LOAD CSV WITH HEADERS FROM 'file:///{file.name}' AS r "
            f"MERGE (p:Person {{id: 'new' + r.id}}) "
            f"SET {assign}, p.born = date(r.born), p.score = 5000",
            [0],
            count,
            d.n + d.fifth,
        ),
    ]
    for name, cypher, rows, check, expected in steps:
        at = c.branch()
        with c.step(name):
            for batch in batches(rows):
                c.ask(cypher, at, rows=batch)
            same(c.ask(check, at).scalar(), expected)
    for name, cypher, rows, check, expected in steps[:2]:
        at = c.branch()
        with c.step(name + " in a transaction"):
            with c.graph.transaction(at=at, lease=60) as tx:
                for batch in batches(rows):
                    tx.query(cypher, {"rows": batch})
            same(c.ask(check, at).scalar(), expected)
    at = c.branch()
    with c.step("500 single SETs in a transaction ="):
        with c.graph.transaction(at=at, lease=60) as tx:
            for key in d.ids[:500]:
                tx.query("MATCH (p:Person {id: $id}) SET p.score = p.score + 1", {"id": key})
        same(total(c.graph, at), d.total + 500)


@workload
def writes_peer(c: Case) -> None:
    d, (people, pairs, file) = c.data, upserts(c.data)
    person, low = (
        "REPLACE INTO person VALUES (:id, :name, :email, :city, :bio, :born, :score)",
        "SELECT id FROM person WHERE score < 200",
    )

    def detach(ids):
        columns = (("knows", "a"), ("knows", "b"), ("person", "id"))
        return "; ".join(f"DELETE FROM {table} WHERE {key} IN ({ids})" for table, key in columns)

    rows, city = (
        [row | {"born": str(row["born"])} for row in people],
        "UPDATE person SET city = 'Bonn' WHERE score < 200",
    )
    for name, statements, commits in (
        ("MERGE nodes", person, batches(rows)),
        ("MERGE nodes in a transaction", person, [rows]),
        ("SET an indexed property", city, [[()]]),
        ("SET an indexed property in a transaction", city, [[()]]),
        (
            "MERGE relationships",
            "REPLACE INTO knows VALUES (:a, :b, '2020-01-01', 0.01)",
            batches(pairs),
        ),
        ("DETACH DELETE", detach(low), [[()]]),
        ("DETACH DELETE 10 nodes =", detach(":id"), [[{"id": key} for key in d.ids[:10]]]),
        (
            "LOAD CSV with MERGE",
            person.replace(":id", "'new' || :id"),
            [csv.DictReader(file.read_text().splitlines())],
        ),
        (
            "500 single SETs in a transaction =",
            "UPDATE person SET score = score + 1 WHERE id = ?",
            [[(key,) for key in d.ids[:500]]],
        ),
    ):
        sql = d.dolt()
        with c.step(name, "DoltLite"):
            for batch in commits:
                sql.execute("BEGIN")
                assert (
                    sum(
                        sql.executemany(statement, batch).rowcount
                        for statement in statements.split(";")
                    )
                    > 0
                )
                one(sql, "SELECT dolt_commit('-Am', 'change')")
            one(sql, "SELECT count(*) FROM person")


@workload
def requests(c: Case) -> None:
    d, at = c.data, c.branch()
    with c.step("1,000 lookups ="):
        found = [
            c.ask("MATCH (p:Person {id: $id}) RETURN p.score", at, id=key).scalar()
            for key in d.ids[:500] * 2
        ]
        same(sum(found), 2 * d.people.score[:500].sum())
    create = (
        "CREATE (:Person {id: $id, name: '', email: '', city: '', bio: '', born: "
        "date('2000-01-01'), score: 1})"
    )
    with c.step("500 single CREATEs ="):
        for i in range(500):
            c.ask(create, at, id=f"single{i}")
    with c.step("500 single CREATEs by 16 threads ="), ThreadPoolExecutor(16) as threads:
        list(threads.map(lambda i: c.ask(create, at, id=f"parallel{i}"), range(500)))
    same(total(c.graph, at), d.total + 1000)


@workload
def requests_peer(c: Case) -> None:
    d, sql = c.data, c.data.dolt()
    with c.step("1,000 lookups =", "DoltLite"):
        found = [one(sql, "SELECT score FROM person WHERE id = ?", key) for key in d.ids[:500] * 2]
        same(sum(found), 2 * d.people.score[:500].sum())
    for name in ("500 single CREATEs =", "500 single CREATEs by 16 threads ="):
        with c.step(name, "DoltLite, one thread"):
            for i in range(500):
                sql.execute(
                    "INSERT INTO person VALUES (?, '', '', '', '', '2000-01-01', 1)",
                    (f"{name}{i}",),
                )
                one(sql, "SELECT dolt_commit('-Am', 'create')")
