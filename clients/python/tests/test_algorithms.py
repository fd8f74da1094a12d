"""The graph algorithms agree with NetworkX, on typed and on open graphs."""

from __future__ import annotations

import random
import subprocess
from collections import Counter
from itertools import pairwise
from typing import Any

import networkx as nx
import numpy as np
import pytest
from conftest import DISTRIBUTION, Server

import hedgerow

pytestmark = pytest.mark.long

SCHEMA = """
node N { k: I64 @key }
node Pair { @key(day, name)  day: Date  name: String }
node Keyless { note: String? }
edge E: N -> N | Pair @multi { w: F64 }
edge Other: N -> N
"""
CHOSEN = {"labels": ["N"], "types": ["E"]}


def model() -> Any:
    """Six clusters, with loops, parallel edges, zero weights, a hub, sinks and islands."""
    chance = random.Random(38)
    graph = nx.MultiDiGraph(nx.planted_partition_graph(6, 30, 0.1, 0.004, 38, directed=True))
    graph.add_edges_from(chance.sample(list(graph.edges()), 40))
    graph.add_edges_from([(3, 3), (180, 181), (182, 181), (183, 183)])
    graph.add_edges_from((0, chance.randrange(60)) for _ in range(150))
    graph.add_node(184)
    for _, _, data in graph.edges(data=True):
        data["w"] = chance.randrange(20) / 4
    return graph


MODEL = model()


def create_edges(graph: hedgerow.Graph) -> None:
    graph.query(
        "UNWIND $edges AS e MATCH (a:N {k: e[0]}), (b:N {k: e[1]}) CREATE (a)-[:E {w: e[2]}]->(b)",
        {"edges": [list(each) for each in MODEL.edges(data="w")]},
    )


@pytest.fixture(scope="module", params=["typed", "open"])
def graph(db: hedgerow.Client, request: pytest.FixtureRequest) -> hedgerow.Graph:
    """The model is at the tag v1, beside rows that the options leave out."""
    made = db.create_graph(f"algo-{request.param}", SCHEMA if request.param == "typed" else None)
    made.query("UNWIND range(190, 0, -1) AS k MERGE (:N {k: k})")
    made.query("MATCH (n:N) WHERE n.k > 184 DELETE n")
    create_edges(made)
    made.query(
        "MATCH (a:N {k: 0}), (b:N {k: 184}) CREATE (:Keyless),"
        " (b)<-[:Other]-(a)-[:E {w: -1.0}]->(:Pair {day: date('2020-01-02'), name: 'a, ]'})"
    )
    made.tags.create("v1")
    made.query("MATCH (n:N) WHERE n.k % 2 = 0 DETACH DELETE n")
    return made


def call(graph: hedgerow.Graph, name: str, column: str, **options: Any) -> dict[int, Any]:
    cypher = f"CALL hedgerow.algo.{name}($o) YIELD node, {column} RETURN node.k, {column}"
    return {row[0]: row[1] for row in graph.query(cypher, {"o": CHOSEN | options}, at="v1")}


def groups(numbers: dict[int, Any]) -> set[frozenset[int]]:
    return set(map(frozenset, nx.utils.groups(numbers).values()))


def undirected() -> Any:
    both = nx.MultiGraph(list(MODEL.edges(data=True)))
    both.add_nodes_from(MODEL)
    return both


@pytest.mark.parametrize(("weight", "damping"), [(None, 0.85), ("w", 0.6)])
def test_pagerank(graph: hedgerow.Graph, weight: str | None, damping: float) -> None:
    ranks = np.linalg.matrix_power(nx.google_matrix(MODEL, damping, weight=weight), 256)[0]
    found = call(graph, "pageRank", "score", weight=weight, damping=damping)
    assert found == pytest.approx(dict(zip(MODEL, ranks, strict=True)), abs=1e-8)


@pytest.mark.parametrize("direction", ["OUTGOING", "INCOMING", "BOTH"])
def test_personalized_pagerank(graph: hedgerow.Graph, direction: str) -> None:
    edges = {"OUTGOING": MODEL, "INCOMING": MODEL.reverse(), "BOTH": undirected()}[direction]
    matrix = nx.google_matrix(edges, personalization={3: 1, 70: 2.5}, nodelist=MODEL, weight="w")
    rows = graph.query(
        "MATCH (a:N {k: 3}), (b:N {k: 70}) CALL hedgerow.algo.pageRank({labels: ['N'],"
        " types: ['E'], weight: 'w', direction: $direction, sources: [a, [b, 2.5]]})"
        " YIELD node, score RETURN node.k, score",
        {"direction": direction},
        at="v1",
    )
    expected = dict(zip(MODEL, np.linalg.matrix_power(matrix, 256)[0], strict=True))
    assert {row[0]: row[1] for row in rows} == pytest.approx(expected, abs=1e-8)


@pytest.mark.parametrize("sources", ["[]", "[[a, 0]]", "[[a, -1]]", "[null]", "[a, p]"])
def test_unusable_sources_are_an_error(graph: hedgerow.Graph, sources: str) -> None:
    cypher = (
        "MATCH (a:N {k: 3}), (p:Pair) CALL hedgerow.algo.pageRank({labels: ['N'], sources: "
        + sources
        + "}) YIELD score RETURN score"
    )
    with pytest.raises(hedgerow.HedgerowError, match="'sources'"):
        graph.query(cypher, at="v1")


@pytest.mark.parametrize("resolution", [1, 3])
def test_leiden_has_connected_nested_levels(graph: hedgerow.Graph, resolution: int) -> None:
    both = undirected()
    levels = call(graph, "leiden", "levels", weight="w", resolution=resolution)
    assert len(levels[0]) > 1
    finer: set[frozenset[int]] = set()
    for level in range(len(levels[0])):
        found = groups({node: own[level] for node, own in levels.items()})
        assert all(nx.is_connected(both.subgraph(each)) for each in found)
        assert all(any(part <= whole for whole in found) for part in finer)
        finer = found
    assert finer == groups(call(graph, "leiden", "community", weight="w", resolution=resolution))
    theirs = [nx.community.louvain_communities(both, "w", resolution, seed=n) for n in range(9)]
    ours, *others = (nx.community.modularity(both, c, "w", resolution) for c in [finer, *theirs])
    assert ours > np.median(others) - 0.02


@pytest.mark.parametrize("name", ["leiden", "louvain"])
def test_deleted_island_renames_no_community(graph: hedgerow.Graph, name: str) -> None:
    branch = f"islands-{name}"
    graph.create_branch(branch, at="v1")
    graph.query("UNWIND range(-9, -1) AS k CREATE (:N {k: k})", at=branch)
    cypher = f"CALL hedgerow.algo.{name}($o) YIELD node, community RETURN node.k, community"
    more = {row[0]: row[1] for row in graph.query(cypher, {"o": CHOSEN}, at=branch)}
    assert call(graph, name, "community").items() < more.items()


@pytest.mark.parametrize("direction", ["OUTGOING", "INCOMING", "BOTH"])
@pytest.mark.parametrize("weight", [None, "w"])
def test_betweenness(graph: hedgerow.Graph, direction: str, weight: str | None) -> None:
    """A length is above 0. The weights are quarters, so paths tie exactly."""
    branch = f"lengths-{direction}-{weight}".lower()
    graph.create_branch(branch, at="v1")
    graph.query("MATCH (:N)-[e:E]->(:N) SET e.w = e.w + 0.25", at=branch)
    edges = (undirected() if direction == "BOTH" else MODEL).copy()
    for _, _, data in edges.edges(data=True):
        data["w"] += 0.25
    for normalized in True, False:
        rows = graph.query(
            "CALL hedgerow.algo.betweenness($o) YIELD node, score RETURN node.k, score",
            {"o": CHOSEN | {"weight": weight, "direction": direction, "normalized": normalized}},
            at=branch,
        )
        expected = nx.betweenness_centrality(edges, normalized=normalized, weight=weight)
        assert {row[0]: row[1] for row in rows} == pytest.approx(expected, rel=1e-9, abs=1e-12)

    orientation = {"OUTGOING": "NATURAL", "INCOMING": "REVERSE", "BOTH": "UNDIRECTED"}[direction]
    rows = graph.query(
        "CALL gds.graph.project('g', 'N', {E: {orientation: $o, properties: 'w'}}) YIELD nodeCount"
        " CALL gds.betweenness.stream('g', {relationshipWeightProperty: $w}) YIELD nodeId, score"
        " RETURN gds.util.asNode(nodeId).k, score",
        {"o": orientation, "w": weight},
        at=branch,
    )
    assert {row[0]: row[1] for row in rows} == pytest.approx(expected, rel=1e-9, abs=1e-12)


def test_sampled_betweenness_has_no_bias(graph: hedgerow.Graph) -> None:
    exact = call(graph, "betweenness", "score", samples=1_000)
    runs = [call(graph, "betweenness", "score", samples=60, seed=seed) for seed in range(100)]

    assert exact == pytest.approx(nx.betweenness_centrality(MODEL))
    assert runs[1] != runs[0] == call(graph, "betweenness", "score", samples=60)
    mean = {node: np.mean([run[node] for run in runs]) for node in exact}
    assert mean == pytest.approx(exact, abs=max(exact.values()) / 10)
    assert sum(mean.values()) == pytest.approx(sum(exact.values()), rel=0.05)


def test_betweenness_rejects_a_length_of_zero(graph: hedgerow.Graph) -> None:
    with pytest.raises(hedgerow.HedgerowError, match="adds nothing"):
        call(graph, "betweenness", "score", weight="w")


def test_components(graph: hedgerow.Graph) -> None:
    expected = set(map(frozenset, nx.weakly_connected_components(MODEL)))
    assert groups(call(graph, "components", "component")) == expected


@pytest.fixture(scope="module")
def scratch(db: hedgerow.Client) -> hedgerow.Graph:
    schema = "node N { position: I64 @key  k: I64 }  edge E: N -> N @multi { w: F64 }"
    return db.create_graph("algo-ordered", schema)


def louvain_in_order(
    scratch: hedgerow.Graph, order: list[int], resolution: int
) -> set[frozenset[int]]:
    """The communities of the model, when its ids sort as given."""
    scratch.query("MATCH (n) DETACH DELETE n")
    scratch.query("UNWIND range(1, $n) AS i CREATE (:N {position: i, k: 0})", {"n": len(order)})
    scratch.query(
        "MATCH (n) WITH n ORDER BY id(n) WITH collect(n) AS nodes"
        " UNWIND range(0, size(nodes) - 1) AS i WITH nodes[i] AS n, i SET n.k = $order[i]",
        {"order": order},
    )
    create_edges(scratch)
    rows = scratch.query(
        "CALL hedgerow.algo.louvain($o) YIELD node, community RETURN node.k, community",
        {"o": {"weight": "w", "resolution": resolution}},
    )
    return groups({row[0]: row[1] for row in rows})


@pytest.mark.parametrize("resolution", [1, 3])
def test_louvain_reaches_the_modularity_of_networkx(
    scratch: hedgerow.Graph, resolution: int
) -> None:
    """Compares medians: the order of nodes moves one result by up to 0.03, in NetworkX too."""
    both = undirected()
    seeds = range(21)
    orders = (random.Random(seed).sample(sorted(MODEL), len(MODEL)) for seed in seeds)
    ours = [louvain_in_order(scratch, order, resolution) for order in orders]
    theirs = [nx.community.louvain_communities(both, "w", resolution, seed=seed) for seed in seeds]
    found, expected = (
        np.median([nx.community.modularity(both, each, "w", resolution) for each in partitions])
        for partitions in (ours, theirs)
    )
    assert found > expected - 0.005


@pytest.mark.parametrize("resolution", [1, 3])
def test_louvain_depends_only_on_the_order_of_ids(
    graph: hedgerow.Graph, scratch: hedgerow.Graph, resolution: int
) -> None:
    """Each open graph has other ids. The weights are quarters, so their sums are exact."""
    rows = graph.query("MATCH (n:N) RETURN n.k ORDER BY id(n)", at="v1")
    order = [row[0] for row in rows]
    found = groups(call(graph, "louvain", "community", weight="w", resolution=resolution))
    assert found == louvain_in_order(scratch, order, resolution), order


def test_label_propagation_follows_its_definition(graph: hedgerow.Graph) -> None:
    both = undirected()
    ids = graph.query("MATCH (n:N) RETURN n.k, elementId(n)", at="v1")
    labels = {row[0]: row[1] for row in ids}

    def vote(node: int) -> Any:
        votes = Counter(labels[other] for _, other in both.edges(node) if other != node)
        return min(votes, key=lambda label: (-votes[label], label), default=labels[node])

    for _ in range(3):
        labels = {node: vote(node) for node in both}
    assert groups(call(graph, "labelPropagation", "community", iterations=3)) == groups(labels)


@pytest.mark.parametrize("direction", ["OUTGOING", "INCOMING", "BOTH"])
def test_shortest_paths(graph: hedgerow.Graph, direction: str) -> None:
    edges = {"OUTGOING": MODEL, "INCOMING": MODEL.reverse(), "BOTH": undirected()}[direction]
    expected = nx.single_source_dijkstra_path_length(edges, 0, weight="w")
    given = {"o": {**CHOSEN, "weight": "w", "direction": direction}}

    distances = graph.query(
        "MATCH (a:N {k: 0}) CALL hedgerow.algo.distances(a, $o) YIELD node, cost"
        " RETURN node.k, cost",
        given,
        at="v1",
    )
    paths = graph.query(
        "MATCH (a:N {k: 0}), (b:N) CALL hedgerow.algo.shortestPath(a, b, $o) YIELD path, cost"
        " RETURN b.k, cost, [n IN nodes(path) | n.k], [r IN relationships(path) | r.w]",
        given,
        at="v1",
    )

    for rows in distances, paths:
        assert sorted((row[0], row[1]) for row in rows) == sorted(expected.items())
    for row in paths:
        assert (row[2][0], row[2][-1], sum(row[3])) == (0, row[0], row[1])
        assert all(edges.has_edge(*pair) for pair in pairwise(row[2]))


def test_negative_weight_is_an_error(graph: hedgerow.Graph) -> None:
    with pytest.raises(hedgerow.HedgerowError, match="expected a number from 0"):
        call(graph, "pageRank", "score", weight="w", labels=None)


def test_endless_iteration_ends_at_its_deadline(graph: hedgerow.Graph) -> None:
    cypher = "CALL hedgerow.algo.pageRank({tolerance: 0, iterations: 1000000000000})"
    with pytest.raises(hedgerow.HedgerowError) as raised:
        graph.query(cypher, timeout=0.2)
    assert raised.value.code == "deadline_exceeded"


def test_analyze_writes_to_a_branch(graph: hedgerow.Graph, server: Server) -> None:
    command = [str(DISTRIBUTION / "bin/hedgerow"), "graph", "analyze", "--data", str(server.data)]
    subprocess.run([*command, f"{graph.name}@v1", "pagerank"], check=True)

    equal = graph.query(
        "CALL hedgerow.algo.pageRank() YIELD node, score"
        " WHERE abs(node.pagerank - score) < 1e-8 RETURN count(*)",
        at="analysis/pagerank",
    )
    assert equal.scalar() == len(MODEL) + 2

    options = ["--direction", "both", "--samples", "50"]
    subprocess.run([*command, f"{graph.name}@v1", "betweenness", *options], check=True)
    equal = graph.query(
        "CALL hedgerow.algo.betweenness({direction: 'BOTH', samples: 50}) YIELD node, score"
        " WHERE abs(node.betweenness - score) < 1e-12 RETURN count(*)",
        at="analysis/betweenness",
    )
    assert equal.scalar() == len(MODEL) + 2
