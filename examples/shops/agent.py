"""An agent that proposes a shop's best buyer as a VIP: `python agent.py cust/1`.

It calls the tools that a model would call. HEDGEROW_TOKEN decides which graph it reaches.
"""

import asyncio
import os
import sys
import uuid
from typing import Any

import httpx2
from mcp import Client
from mcp.client.streamable_http import streamable_http_client
from mcp.types import TextContent

BEST_BUYER = """
    MATCH (b:Buyer) WHERE b.lifetime_value IS NOT NULL AND b.segment IS NULL
    RETURN b.id, b.name, b.lifetime_value ORDER BY b.lifetime_value DESC LIMIT 1"""
ANNOTATE = "MATCH (b:Buyer {id: $id}) SET b.segment = 'vip'"


class ToolError(Exception):
    """A tool has refused a call. The message says why."""


async def propose(client: Client, graph: str) -> None:
    async def call(tool: str, arguments: dict[str, object]) -> Any:
        result = await client.call_tool(tool, {"graph": graph, **arguments})
        if result.is_error:
            raise ToolError(
                *(each.text for each in result.content if isinstance(each, TextContent))
            )
        return result.structured_content

    found = await call("query", {"cypher": BEST_BUYER})
    if not found["rows"]:
        print("Every buyer with an order has a segment")
        return
    buyer, name, spent = found["rows"][0]

    branch = f"agent/vip-{uuid.uuid4().hex[:8]}"
    await call("start_branch", {"name": branch, "delete_on_merge": True})
    await call("write", {"branch": branch, "cypher": ANNOTATE, "parameters": {"id": buyer}})
    # The token cannot write to main, so this opens a review.
    merge = await call("merge", {"from": branch, "message": f"{name} has spent {spent}"})
    print(f"Proposed {name} as a VIP: {merge['link']}")


async def main(graph: str) -> str | None:
    url = os.environ.get("HEDGEROW_URL", "http://127.0.0.1:7420")
    headers = {"Authorization": f"Bearer {os.environ['HEDGEROW_TOKEN']}"}
    async with (
        httpx2.AsyncClient(headers=headers, timeout=60) as http,
        Client(streamable_http_client(f"{url}/mcp", http_client=http)) as client,
    ):
        try:
            await propose(client, graph)
        except ToolError as error:
            return str(error)
    return None


if __name__ == "__main__":
    sys.exit(asyncio.run(main(sys.argv[1])))
