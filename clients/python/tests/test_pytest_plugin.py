"""The fixtures, as the tests of a user would use them. They have the node of these tests."""

from __future__ import annotations

import pytest

import hedgerow

COUNT = "MATCH (n) RETURN count(n)"


@pytest.fixture(scope="session")
def hedgerow_db(db: hedgerow.Client) -> hedgerow.Client:
    return db


@pytest.fixture(scope="session")
def hedgerow_prepared(hedgerow_db: hedgerow.Client) -> hedgerow.Graph:
    graph = hedgerow_db.create_graph("prepared")
    graph.query("CREATE (:Product {sku: 'tea'})")
    return graph


@pytest.mark.parametrize("run", range(2))
def test_each_test_has_an_empty_graph(hedgerow_graph: hedgerow.Graph, run: int) -> None:
    hedgerow_graph.query("CREATE (:Run {number: $run})", {"run": run})

    assert hedgerow_graph.query(COUNT).scalar() == 1


@pytest.mark.parametrize("run", range(2))
def test_each_test_has_its_own_branch(hedgerow_branch: hedgerow.Draft, run: int) -> None:
    hedgerow_branch.run_transaction(lambda tx: tx.query("CREATE (:Run {n: $n})", {"n": run}))

    assert hedgerow_branch.query(COUNT).scalar() == 2
    assert len(hedgerow_branch.graph.branches()) == 2
