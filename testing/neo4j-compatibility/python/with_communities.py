"""nano-graphrag and the client of Graph Data Science, each on two branches at once, with the same names."""

import asyncio
import sys
import threading
import types
from concurrent.futures import ThreadPoolExecutor

import networkx as nx
import numpy as np
from connection import PASSWORD, URI, USER, finish, rows
from graphdatascience import GraphDataScience

# Only another storage of nano-graphrag uses this library, which has no wheel.
sys.modules["hnswlib"] = types.ModuleType("hnswlib")
from nano_graphrag._storage import Neo4jStorage  # noqa: E402

BRANCHES = {"a": nx.karate_club_graph(), "b": nx.les_miserables_graph()}
in_step = threading.Barrier(len(BRANCHES), timeout=120)


async def nano_graphrag(database, model):
    settings = {"neo4j_url": URI, "neo4j_auth": (database, PASSWORD)}
    config = {"working_dir": "w", "addon_params": settings, "graph_cluster_seed": 7, "max_graph_cluster_size": 10}
    storage = Neo4jStorage("chunks", config)
    for name in model:
        await storage.upsert_node(str(name), {"source_id": "1"})
    for source, target, weight in model.edges(data="weight"):
        await storage.upsert_edge(str(source), str(target), {"weight": float(weight)})
    in_step.wait()
    await storage.clustering("leiden")
    communities = (await storage.community_schema()).values()
    await storage.index_done_callback()

    # It keys the communities of all levels by id, so a shared id would leave a level incomplete.
    levels = [[each["nodes"] for each in communities if each["level"] == level] for level in {each["level"] for each in communities}]
    named = nx.relabel_nodes(model, str)
    assert len(levels) > 1
    assert all(nx.community.is_partition(named, level) for level in levels)
    assert max(nx.community.modularity(named, level) for level in levels) > 0.4


def client(database, model):
    with GraphDataScience(URI, auth=("neo4j", PASSWORD), database=database) as gds:
        gds.graph.project.cypher(
            "MATCH (a)-[r]->(b) RETURN gds.graph.project('g', a, b, {relationshipProperties: r {.weight}}, {undirectedRelationshipTypes: ['*']})"
        )
        in_step.wait()
        graph = gds.graph.get("g")
        assert (graph.node_count(), graph.relationship_count()) == (len(model), 2 * model.size())
        assert gds.wcc.stats(graph).component_count == 1
        names = dict(gds.run_cypher("MATCH (n) RETURN id(n), n.id").values)
        source = min(names)
        ranks = gds.page_rank.stream(graph, source_nodes=[source], relationship_weight_property="weight", max_iterations=200, tolerance=0.0)
        walk = nx.google_matrix(nx.relabel_nodes(model, str), personalization={names[source]: 1})
        expected = dict(zip(map(str, model), np.linalg.matrix_power(walk, 500)[0]))
        assert all(abs(score - expected[names[node]]) < 1e-6 for node, score in zip(ranks.nodeId, ranks.score))
        assert gds.louvain.write(graph, write_property="louvain").node_properties_written == len(model)
        graph.drop()


def on_branch(name):
    database = f"{USER}@{name}"
    rows(f"CREATE DATABASE `{database}`")
    try:
        asyncio.run(nano_graphrag(database, BRANCHES[name]))
        client(database, BRANCHES[name])
    except BaseException:
        in_step.abort()
        raise


with ThreadPoolExecutor() as threads:
    list(threads.map(on_branch, BRANCHES))
assert rows("MATCH (n) RETURN count(n)") == [[0]]
finish()
