"""Stored queries and ``.gq`` files."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

import hedgerow

GQ = """
query add($id: String, $born: Date?) { insert Customer { id_: $id, born: $born } }
query born($day: Date) { match { $c: Customer { born: $day } } return { $c.id_ as id } }
"""


def test_limited_token_runs_only_its_queries(db: hedgerow.Client, shop: hedgerow.Graph) -> None:
    add = "CREATE (c:Customer {id_: $id, spent: $spent}) RETURN c.spent"
    types = {"id": "String", "spent": "Decimal(12,2)"}
    saved = shop.stored_queries.add(
        "add", add, types, parameters={"spent": Decimal(1)}, kind="mutation"
    )
    token = db.create_token("app", "write", graphs=[shop.name], queries=["add"])
    assert (saved.types, token.queries) == (types, ("add",))

    with hedgerow.connect(db.urls, token=token.secret) as app:
        graph = app.graph(shop.name)
        assert graph.run("add", {"id": "a"}).scalar() == Decimal("1.00")
        assert graph.run("add", {"id": "b", "spent": Decimal("2.5")}).scalar() == Decimal("2.50")
        assert [(each.name, each.cypher) for each in graph.stored_queries.list()] == [("add", None)]
        with pytest.raises(hedgerow.AccessError):
            graph.query("RETURN 1")

    shop.stored_queries.delete("add")
    assert shop.stored_queries.list() == ()


def test_gq_file_runs_and_is_stored(shop: hedgerow.Graph, tmp_path: Path) -> None:
    day = date(2000, 2, 29)
    file = tmp_path / "shop.gq"
    file.write_text(GQ, "utf-8")

    shop.run_gq(file, "add", {"id": "a", "born": day}, edition=2)

    assert [each.kind for each in shop.stored_queries.add_gq(GQ, edition=2)] == [
        "mutation",
        "saved",
    ]
    assert shop.run("born", {"day": day}).scalar() == "a"
    plan = shop.plan_schema(shop.schema().text.replace("born:", "birth:"))
    assert [each.place for each in plan.broken_queries] == ["add", "born"]
