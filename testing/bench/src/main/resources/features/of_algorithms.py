"""Graph algorithms."""

from typing import Any

import numpy as np
from people import Data
from steps import Case, same, workload


def igraph_of(d: Data, directed: bool = True) -> Any:
    import igraph

    return igraph.Graph(
        d.n, d.pairs.tolist(), directed, edge_attrs={"weight": d.knows.weight.tolist()}
    )


@workload
def algorithms(c: Case) -> None:
    d = c.data
    c.ensure_loaded()
    with c.step("PageRank"):
        assert (
            abs(
                c.ask(
                    "CALL hedgerow.algo.pageRank({weight: 'weight'}) YIELD score RETURN sum(score)"
                ).scalar()
                - 1
            )
            < 1e-6
        )
    with c.step("components"):
        assert (
            c.ask(
                "CALL hedgerow.algo.components() YIELD component RETURN count(DISTINCT component)"
            ).scalar()
            < d.n / 100
        )
    for name in ("Louvain", "Leiden"):
        with c.step(name):
            assert (
                1
                < c.ask(
                    f"CALL hedgerow.algo.{name.lower()}() YIELD community "
                    "RETURN count(DISTINCT community)"
                ).scalar()
                < d.n / 20
            )
    ends, graph = "MATCH (a:Person {id: $a}), (b:Person {id: $b}) ", igraph_of(d)
    for name, cypher, weights in (
        (
            "10 cheapest paths",
            "CALL hedgerow.algo.shortestPath(a, b, {weight: 'weight'}) YIELD cost RETURN cost",
            "weight",
        ),
        ("10 shortest paths", "MATCH p = shortestPath((a)-[:KNOWS*]->(b)) RETURN length(p)", None),
    ):
        with c.step(name):
            found = [c.ask(ends + cypher, a=d.ids[i], b=d.ids[-1 - i]).rows for i in range(10)]
        same(
            [rows[0][0] if rows else np.inf for rows in found],
            [graph.distances(i, d.n - 1 - i, weights)[0][0] for i in range(10)],
        )


@workload
def algorithms_peer(c: Case) -> None:
    directed, undirected = igraph_of(c.data), igraph_of(c.data, False)

    def paths(weights):
        return [directed.distances(i, c.data.n - 1 - i, weights) for i in range(10)]

    for name, run in (
        ("PageRank", lambda: directed.pagerank(weights="weight")),
        ("components", undirected.connected_components),
        ("Louvain", undirected.community_multilevel),
        ("Leiden", lambda: undirected.community_leiden("modularity", n_iterations=4)),
        ("10 cheapest paths", lambda: paths("weight")),
        ("10 shortest paths", lambda: paths(None)),
    ):
        with c.step(name, "igraph"):
            run()
