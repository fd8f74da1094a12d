"""LlamaIndex's vector store and its property graph store."""

from connection import DIMENSIONS, PASSWORD, URI, USER, embed, finish
from llama_index.core.graph_stores.types import EntityNode, Relation
from llama_index.core.schema import NodeRelationship, RelatedNodeInfo, TextNode
from llama_index.core.vector_stores import MetadataFilter, MetadataFilters, VectorStoreQuery
from llama_index.graph_stores.neo4j import Neo4jPropertyGraphStore
from llama_index.vector_stores.neo4jvector import Neo4jVectorStore

TEXTS = {"kite": "A red kite hunts over the hills.", "bread": "Sourdough needs a day to rise.", "tern": "Terns dive (XJ9)."}


def question(text, k=1, **options):
    return VectorStoreQuery(query_embedding=embed(text), query_str=text, similarity_top_k=k, **options)


store = Neo4jVectorStore(USER, PASSWORD, URI, DIMENSIONS)
store.add(
    [
        TextNode(
            id_=name,
            text=text,
            embedding=embed(text),
            metadata={"topic": name},
            relationships={NodeRelationship.SOURCE: RelatedNodeInfo(node_id="about " + name)},
        )
        for name, text in TEXTS.items()
    ]
)
assert store.query(question("baking a loaf")).ids == ["bread"]
terns = MetadataFilters(filters=[MetadataFilter(key="topic", value="tern")])
assert store.query(question("baking a loaf", filters=terns)).ids == ["tern"]

hybrid = Neo4jVectorStore(USER, PASSWORD, URI, DIMENSIONS, hybrid_search=True)
assert "tern" in hybrid.query(question("baking XJ9", k=2)).ids
store.delete("about bread")
assert sorted(store.query(question("baking a loaf", k=3)).ids) == ["kite", "tern"]

graph = Neo4jPropertyGraphStore(USER, PASSWORD, URI)
ada, violin = (EntityNode(name=name, label=label, embedding=embed(name)) for name, label in (("Ada", "PERSON"), ("violin", "THING")))
graph.upsert_nodes([ada, violin])
graph.upsert_relations([Relation(label="PLAYS", source_id=ada.id, target_id=violin.id)])
nearest, _ = graph.vector_query(question("an instrument of an orchestra"))
assert [node.name for node in nearest] == ["violin"]
assert [(a.name, r.label, b.name) for a, r, b in graph.get_rel_map(nearest)] == [("Ada", "PLAYS", "violin")]
assert "PLAYS" in graph.get_schema_str(refresh=True)
graph.close()
finish()
