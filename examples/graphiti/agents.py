"""Two agents keep their memory with Graphiti, each on its own branch. A person merges one of them.

From the root of a clone:

    ./hedgerow package
    pip install dist/target/wheels/*.whl graphiti-core httpx
    python examples/graphiti/agents.py

The agents store entities and their vectors directly, so that this runs without the key of a model.
With one, `Graphiti(graph_driver=driver).add_episode(…)` writes to the same branch.
"""

import asyncio
import logging

from graphiti_core.driver.neo4j_driver import Neo4jDriver
from graphiti_core.nodes import EntityNode

import hedgerow

logging.getLogger("neo4j.notifications").disabled = True

LEARNED = {
    "robin": ("Ada Lovelace", "Wrote the first program", [0.9, 0.1]),
    "wren": ("Charles Babbage", "Finished the Analytical Engine", [0.2, 0.8]),
}


async def remember(db: hedgerow.LocalClient, branch: str, entity: EntityNode) -> None:
    driver = Neo4jDriver(*db.bolt(f"memory@{branch}"))  # its password reaches only this branch
    await driver.entity_node_ops.save(driver, entity)
    await driver.close()


async def main() -> None:
    with hedgerow.open() as db:
        memory = db.create_graph("memory")
        driver = Neo4jDriver(*db.bolt("memory"))
        await driver.build_indices_and_constraints()  # on main, so that every branch has them
        await driver.close()

        for agent, (name, summary, vector) in LEARNED.items():
            entity = EntityNode(name=name, summary=summary, name_embedding=vector, group_id="team")
            with memory.branch(f"agent/{agent}", then="review") as draft:
                await remember(db, draft.name, entity)
                print(f"{agent} proposes:", *draft.diff().changes)

        # db.console() shows the reviews. Wren is wrong, so only the other one is merged.
        for review in memory.reviews.list():
            if review.from_ == "agent/robin":
                memory.reviews.merge(memory.reviews.get(review))
        print("main knows:", memory.query("MATCH (e:Entity) RETURN e.name").column("e.name"))


asyncio.run(main())
