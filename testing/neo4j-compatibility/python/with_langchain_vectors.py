"""LangChain's vector store: search by meaning, with filters, hybrid, and on an existing graph."""

from connection import embed, finish, rows
from langchain_core.embeddings import Embeddings
from langchain_neo4j import Neo4jVector
from langchain_neo4j.vectorstores.neo4j_vector import SearchType


class Model(Embeddings):
    def embed_documents(self, texts):
        return [embed(text) for text in texts]

    def embed_query(self, text):
        return embed(text)


KITE, BREAD, TERN = "A red kite hunts over the hills.", "Sourdough needs a day to rise.", "Terns dive for fish (XJ-9)."


def found(store, question, **options):
    return [document.page_content for document in store.similarity_search(question, **options)]


store = Neo4jVector.from_texts(
    [KITE, BREAD, TERN], Model(), [{"year": year} for year in (2020, 2021, 2022)], search_type=SearchType.HYBRID
)
assert found(store, "baking a loaf", k=1) == [BREAD]
assert TERN in found(store, "baking XJ-9", k=2)

plain = Neo4jVector.from_existing_index(Model(), "vector")
assert found(plain, "a bird of prey", k=1) == [KITE]
assert found(plain, "a bird of prey", k=1, filter={"year": {"$gt": 2020}}) == [TERN]
assert plain.similarity_search_with_score(KITE, k=1)[0][1] > 0.999
assert len(plain.max_marginal_relevance_search("birds", k=2, fetch_k=3)) == 2

rows("CREATE (:Tool {name: 'hammer'}), (:Tool {name: 'violin'})")
tools = Neo4jVector.from_existing_graph(Model(), "Tool", "vector", ["name"], index_name="tools")
assert "violin" in found(tools, "an instrument of an orchestra", k=1)[0]

Neo4jVector.from_texts([BREAD], Model(), pre_delete_collection=True)
assert found(plain, "a bird of prey") == [BREAD]
finish()
