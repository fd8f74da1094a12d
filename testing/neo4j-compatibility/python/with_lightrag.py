"""LightRAG's graph storage, which creates a database of its own."""

import asyncio
import logging

from connection import finish
from lightrag.kg.neo4j_impl import Neo4JStorage
from lightrag.kg.shared_storage import initialize_share_data


class Complaints(logging.Handler):
    """LightRAG logs most failures, and goes on with a fallback."""

    seen = []

    def emit(self, record):
        self.seen.append(record.getMessage())


async def main():
    logging.getLogger("lightrag").addHandler(Complaints(logging.WARNING))
    initialize_share_data()
    storage = Neo4JStorage("lightrag", {"max_graph_nodes": 100}, None)
    await storage.initialize()
    names = ["Ada Lovelace", "Analytical Engine", "Charles Babbage", "人工智能"]
    await storage.upsert_nodes_batch([(name, {"entity_id": name, "entity_type": "thing"}) for name in names[1:]])
    await storage.upsert_node(names[0], {"entity_id": names[0], "entity_type": "person", "description": "a mathematician"})
    await storage.upsert_edge(names[0], names[1], {"weight": 2.0, "description": "wrote about", "source_id": "1", "keywords": "notes"})
    await storage.upsert_edges_batch([(names[2], names[1], {"weight": 1.0, "description": "designed"})])

    assert (await storage.get_node(names[0]))["description"] == "a mathematician"
    assert (await storage.get_edge(names[1], names[0]))["weight"] == 2.0
    assert await storage.node_degrees_batch(names[:2]) == {names[0]: 1, names[1]: 2}
    assert await storage.get_popular_labels(1) == [names[1]]
    assert await storage.search_labels("lovel") == [names[0]]
    assert await storage.search_labels("智能") == [names[3]]
    near = await storage.get_knowledge_graph(names[0], max_depth=2)
    assert (len(near.nodes), len(near.edges)) == (3, 2)
    assert len((await storage.get_knowledge_graph("*")).nodes) == 4

    await storage.remove_edges([(names[2], names[1])])
    await storage.delete_node(names[0])
    assert await storage.search_labels("lovel") == []
    assert await storage.get_all_edges() == []
    assert (await storage.drop())["status"] == "success"
    await storage.finalize()
    assert not Complaints.seen, Complaints.seen


asyncio.run(main())
finish()
