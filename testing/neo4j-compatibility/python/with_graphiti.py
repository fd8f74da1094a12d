"""Graphiti adds two episodes, of which the second invalidates a fact. Only its language model is scripted."""

import asyncio
import logging
import os
import re
from datetime import datetime, timezone

os.environ["GRAPHITI_TELEMETRY_ENABLED"] = "false"
logging.getLogger("neo4j.notifications").disabled = True  # it reads properties that no fact has yet

from connection import PASSWORD, URI, USER, embed, finish, rows
from graphiti_core import Graphiti
from graphiti_core.cross_encoder.client import CrossEncoderClient
from graphiti_core.driver.neo4j_driver import Neo4jDriver
from graphiti_core.embedder.client import EmbedderClient
from graphiti_core.llm_client import LLMClient, LLMRuntime, LLMTransport


class Script(LLMClient):
    """Answers as a model would that has read the current episode."""

    employer, year = "", 0

    async def _generate_response(self, messages, response_model=None, *_, **__):
        prompt = messages[-1].content
        match response_model.__name__:
            case "ExtractedEntities":
                return {"extracted_entities": [{"name": name, "entity_type_id": 0} for name in ("Ada Lovelace", self.employer)]}
            case "NodeResolutions":
                return {"entity_resolutions": [{"id": 0, "name": self.employer, "duplicate_candidate_id": -1}]}
            case "ExtractedEdges":
                edge = {
                    "source_entity_name": "Ada Lovelace",
                    "target_entity_name": self.employer,
                    "relation_type": "WORKS_AT",
                    "fact": f"Ada Lovelace works at {self.employer}",
                    "valid_at": f"{self.year}-01-01T00:00:00Z",
                }
                return {"edges": [edge]}
            case "EdgeDuplicate":
                # Graphiti has found these candidates by a hybrid search
                candidates = re.findall(r"'idx': (\d+), 'fact': 'Ada Lovelace works at", prompt)
                return {"duplicate_facts": [], "contradicted_facts": [int(each) for each in candidates]}
            case "SummarizedEntities":
                return {"summaries": []}
        raise AssertionError(f"no answer for {response_model.__name__}")


class Model(EmbedderClient):
    async def create(self, input_data):
        return embed(input_data if isinstance(input_data, str) else input_data[0])

    async def create_batch(self, input_data_list):
        return [embed(text) for text in input_data_list]


class NoReranker(CrossEncoderClient):
    async def rank(self, query, passages):
        raise AssertionError("the searches of this script need no reranker")


async def main():
    script = Script(None)
    runtime = LLMRuntime(LLMTransport(script).model("script"))
    memory = Graphiti(Neo4jDriver(URI, USER, PASSWORD), llm_runtime=runtime, embedder=Model(), cross_encoder=NoReranker())
    await memory.build_indices_and_constraints()

    async def learn(employer, year):
        script.employer, script.year = employer, year
        time = datetime(year, 1, 1, tzinfo=timezone.utc)
        await memory.add_episode(f"news of {year}", f"Ada Lovelace now works at {employer}.", "news", time, group_id="ada")

    await learn("Babbage Engines", 2020)
    (fact,) = (await memory.search("Where is Ada employed?", group_ids=["ada"])).edges
    assert fact.fact == "Ada Lovelace works at Babbage Engines" and fact.invalid_at is None

    await learn("Jacquard Looms", 2024)
    facts = {each.fact.split()[-2]: each for each in (await memory.search("Where does Ada work?", group_ids=["ada"])).edges}
    assert facts["Babbage"].invalid_at.year == 2024 and facts["Babbage"].expired_at
    assert facts["Jacquard"].invalid_at is None
    assert rows("MATCH (n:Entity) RETURN count(n)") == [[3]]
    assert (await memory.search("Where does Ada work?", group_ids=["bob"])).edges == []

    nodes = (await memory.search("Jacquard", group_ids=["ada"], scope="nodes")).nodes
    assert nodes[0].name == "Jacquard Looms"
    assert (await memory.search("Babbage", group_ids=["ada"], scope=["edges", "nodes", "episodes", "communities"])).episodes
    assert (await memory.search("works", reranker="node_distance", center_node_uuid=nodes[0].uuid, group_ids=["ada"])).edges
    await memory.close()


asyncio.run(main())
finish()
