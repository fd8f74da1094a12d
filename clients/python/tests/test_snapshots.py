"""``import`` updates an open graph. NetworkX writes the snapshots, and computes what differs."""

from __future__ import annotations

import json
import random
import subprocess
from collections import Counter
from pathlib import Path
from typing import Any

import networkx
from conftest import DISTRIBUTION, Server

import hedgerow

NODES = "MATCH (n) RETURN n.id, properties(n)"
EDGES = "MATCH (a)-[e]->(b) RETURN a.id, b.id, properties(e)"
DIFF = """CALL hedgerow.diff($old, $new) YIELD kind, change, before, after
          RETURN kind, change, coalesce(after, before).id"""


def text(properties: dict[str, Any]) -> str:
    return json.dumps(properties, sort_keys=True)


def edges(graph: networkx.MultiDiGraph) -> Counter[tuple[Any, Any, str]]:
    return Counter((a, b, text(data)) for a, b, data in graph.edges(data=True))


def changed(before: networkx.MultiDiGraph, chance: random.Random) -> networkx.MultiDiGraph:
    def properties() -> dict[str, Any]:
        values = [1, 1.5, "1", True, ["a", "b"]]
        return {name: chance.choice(values) for name in "xy" if chance.random() < 0.4}

    graph = before.copy()
    graph.remove_nodes_from([node for node in before if chance.random() < 0.1])
    graph.remove_edges_from([edge for edge in list(graph.edges) if chance.random() < 0.1])
    for _ in range(15):
        node = chance.choice([str, int])(chance.randrange(20))
        graph.add_node(node)
        graph.nodes[node].clear()
        graph.nodes[node].update(properties())
    for _ in range(30):
        graph.add_edge(*chance.choices(list(graph)[:6], k=2), **properties())
    return graph


def test_diff_after_a_sync_is_the_difference_of_the_snapshots(
    db: hedgerow.Client, server: Server, tmp_path: Path
) -> None:
    seed = random.randrange(1 << 32)
    print("seed", seed)
    chance, name = random.Random(seed), f"snapshots{seed}"

    def load(snapshot: networkx.MultiDiGraph, at: str) -> None:
        data = networkx.node_link_data(snapshot, edges="edges")
        for edge in data["edges"]:
            del edge["key"]
        chance.shuffle(data["nodes"])
        chance.shuffle(data["edges"])
        file = tmp_path / f"{chance.random()}.json"
        file.write_text(json.dumps(data))
        command = ["import", at, str(file), "--sync", "--dataset", "code", "--yes"]
        command += ["--data", str(server.data)]
        subprocess.run([DISTRIBUTION / "bin/hedgerow", *command], check=True)

    old, parent = changed(networkx.MultiDiGraph(), chance), "main"
    load(old, name)
    graph = db.graph(name)
    for branch in ("a", "b", "c"):
        new = changed(old, chance)
        graph.create_branch(branch, parent)
        commits = len(graph.log(at=branch))
        load(new, f"{name}@{branch}")

        assert len(graph.log(at=branch)) == commits + 1
        stored = {id: text(values) for id, values in graph.query(NODES, at=branch)}
        assert stored == {id: text(data | {"id": id}) for id, data in new.nodes(data=True)}
        assert Counter((a, b, text(e)) for a, b, e in graph.query(EDGES, at=branch)) == edges(new)
        diff = graph.query(DIFF, {"old": parent, "new": branch}).rows
        both = old.nodes & new.nodes
        assert {(change, id) for kind, change, id in diff if kind == "node"} == {
            *(("created", id) for id in new.nodes - both),
            *(("deleted", id) for id in old.nodes - both),
            *(("updated", id) for id in both if text(old.nodes[id]) != text(new.nodes[id])),
        }
        counts = Counter(change for kind, change, _ in diff if kind == "relationship")
        assert counts["created"] + counts["updated"] == (edges(new) - edges(old)).total()
        assert counts["deleted"] + counts["updated"] == (edges(old) - edges(new)).total()
        old, parent = new, branch
