"""Neo4j's driver for Python, with routing: values, transactions, streams, errors and asyncio."""

import asyncio
import datetime
import os

import neo4j
import pytz
from neo4j.spatial import WGS84Point
from neo4j.time import DateTime, Duration

URI = os.environ["NEO4J_URI"]
AUTH = (os.environ["NEO4J_USERNAME"], os.environ["NEO4J_PASSWORD"])

PROPERTIES = {
    "name": "Émile 🙂",
    "big": 2**63 - 1,
    "scores": [0.5, float("inf")],
    "born": datetime.date(1988, 2, 29),
    "seen": pytz.timezone("Europe/Oslo").localize(DateTime(2026, 7, 1, 8, 30, 0, 123456789)),
    "waited": Duration(months=1, days=2, nanoseconds=3),
    "place": WGS84Point((10.75, 59.91)),
    "bytes": b"\x00\xff",
}

with neo4j.GraphDatabase.driver(URI.replace("bolt:", "neo4j:"), auth=AUTH) as driver:
    driver.verify_connectivity()
    assert driver.verify_authentication()
    assert not driver.verify_authentication(("neo4j", "wrong"))

    made = driver.execute_query("CREATE CONSTRAINT FOR (p:Person) REQUIRE p.name IS UNIQUE")
    assert made.summary.counters.constraints_added == 1
    driver.execute_query("CREATE (:Person:Author $properties)", properties=PROPERTIES)
    person = driver.execute_query("MATCH (p:Author) RETURN p", routing_="r").records[0]["p"]
    assert person.labels == {"Person", "Author"}
    assert dict(person) == PROPERTIES, dict(person)

    with driver.session() as session:
        try:
            with session.begin_transaction() as transaction:
                transaction.run("CREATE (:Person {name: 'Ada'})")
                transaction.run("CREATE (:Person {name: 'Ada'})")
                raise AssertionError("the duplicate is accepted")
        except neo4j.exceptions.ConstraintError:
            pass
        assert session.run("MATCH (p:Person) RETURN count(p)").single()[0] == 1
        assert sum(row["i"] for row in session.run("UNWIND range(1, 5000) AS i RETURN i")) == 12_502_500


async def count_concurrently():
    async with neo4j.AsyncGraphDatabase.driver(URI, auth=AUTH) as driver:
        increment = "MERGE (c:Counter) SET c.n = coalesce(c.n, 0) + 1 RETURN c.n"
        results = await asyncio.gather(*(driver.execute_query(increment) for _ in range(10)))
        assert sorted(result.records[0][0] for result in results) == list(range(1, 11))


asyncio.run(count_concurrently())
print("all as expected")
