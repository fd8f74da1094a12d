"""What the scripts of retrieval share: the server, and its embedding model."""

import os

import neo4j

URI, USER, PASSWORD = (os.environ["NEO4J_" + name] for name in ("URI", "USERNAME", "PASSWORD"))
DIMENSIONS = 384

_driver = neo4j.GraphDatabase.driver(URI, auth=(USER, PASSWORD))


def rows(cypher, **parameters):
    return [record.values() for record in _driver.execute_query(cypher, parameters).records]


def embed(text):
    return rows("CALL hedgerow.embed($text) YIELD vector RETURN vector", text=text)[0][0]


def finish():
    _driver.close()
    print("all as expected")
