"""LangChain's Neo4jGraph, which takes its connection from the environment: documents and the schema."""

from langchain_core.documents import Document
from langchain_neo4j import Neo4jGraph
from langchain_neo4j.graphs.graph_document import GraphDocument, Node, Relationship

ada = Node(id="Ada", type="Person", properties={"born": 1815})
engine = Node(id="Analytical Engine", type="Machine")
document = GraphDocument(
    nodes=[ada, engine],
    relationships=[Relationship(source=ada, target=engine, type="wrote about", properties={"year": 1843})],
    source=Document(page_content="Ada wrote about the Analytical Engine."),
)

graph = Neo4jGraph(enhanced_schema=True)
for _ in range(2):
    graph.add_graph_documents([document], include_source=True, baseEntityLabel=True)
graph.refresh_schema()

assert graph.query("MATCH (n) RETURN count(n) AS n, COUNT { ()-->() } AS r") == [{"n": 3, "r": 3}]
assert "(:Person)-[:WROTE_ABOUT]->(:Machine)" in graph.schema, graph.schema
assert "born" in graph.schema
graph.close()
print("all as expected")
