"""The API of the shops: it writes to PostgreSQL, and reads from each shop's graph.

It signs nobody in. A real API takes the tenant from its caller's session, and not from the path.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg
from fastapi import FastAPI, HTTPException, Request
from pydantic import BaseModel, Field

from hedgerow import aio

ADD_ORDER = """
    WITH new AS (
        INSERT INTO orders (tenant_id, buyer_id)
        SELECT tenant_id, id FROM buyers WHERE tenant_id = $1 AND id = $2
        RETURNING id)
    INSERT INTO order_lines (order_id, product_id, quantity, price)
    SELECT new.id, p.id, $4, p.price FROM new, products p WHERE p.tenant_id = $1 AND p.id = $3
    RETURNING order_id"""

READ_BUYER = """
    MATCH (b:Buyer {id: $id})<-[:PlacedBy]-(o:Order)
    RETURN b.name AS buyer, count(o) AS orders, toString(b.lifetime_value) AS lifetime_value"""


class Order(BaseModel):
    buyer: int
    product: int
    quantity: int = Field(gt=0)


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[dict[str, object]]:
    # The variables PG… and HEDGEROW_… have the addresses and the credentials.
    async with asyncpg.create_pool(min_size=1) as postgres, aio.connect() as graphs:
        yield {"postgres": postgres, "graphs": graphs}


app = FastAPI(lifespan=lifespan)


@app.post("/shops/{tenant}/orders")
async def place_order(tenant: int, order: Order, request: Request) -> dict[str, object]:
    async with request.state.postgres.acquire() as sql:
        async with sql.transaction():
            if not await sql.fetchval(
                ADD_ORDER, tenant, order.buyer, order.product, order.quantity
            ):
                raise HTTPException(404, f"The buyer and the product must be of shop {tenant}")
        # Read after the commit, so that this position includes it.
        position = await sql.fetchval("SELECT pg_current_wal_lsn()::text")

    graph: aio.Graph = request.state.graphs.graph(f"cust/{tenant}")
    result = await graph.query(READ_BUYER, {"id": order.buyer}, min_source_position=position)
    return {**result.to_dicts()[0], "source": result.source and result.source.state}
