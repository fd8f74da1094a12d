from __future__ import annotations

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

import pandas
import polars
import pytest

import hedgerow
from hedgerow import Counts, Graph

ROWS: dict[str, list[Any]] = {
    "id_": ["a", "b"],
    "visits": [2**60, None],
    "spent": [Decimal("1.50"), None],
    "born": [date(1990, 5, 1), None],
    "seen": [datetime(2026, 1, 31, 12, tzinfo=UTC), None],
    "score": [0.1, None],
    "active": [True, None],
    "tags": [["x", "y"], None],
}


def _as_pandas() -> Any:
    frame = pandas.DataFrame(ROWS).astype({"visits": "Int64"})
    frame["born"] = pandas.to_datetime(frame["born"])
    return frame.set_index("id_")


@pytest.mark.parametrize(
    "data",
    [
        _as_pandas(),
        polars.DataFrame(ROWS),
        polars.DataFrame(ROWS).lazy(),
        [dict(zip(ROWS, row, strict=True)) for row in zip(*ROWS.values(), strict=True)],
    ],
    ids=["pandas", "polars", "lazy", "dictionaries"],
)
def test_frame_returns_as_it_was_loaded(shop: Graph, data: Any) -> None:
    commit = shop.load({"Customer": data}, message="the first")

    assert commit.counts == {"Customer": Counts(inserted=2)}
    assert commit.read == 2
    columns = ", ".join(f"c.{name} AS {name}" for name in ROWS)
    result = shop.query(f"MATCH (c:Customer) RETURN {columns} ORDER BY id_")
    assert {name: result.column(name) for name in ROWS} == ROWS


def test_small_decimal_becomes_its_plain_text(shop: Graph) -> None:
    shop.load({"Customer": [{"id_": Decimal("0.00000000")}]})

    assert shop.query("MATCH (c:Customer) RETURN c.id_")[0] == ("0.00000000",)


def test_modes(shop: Graph) -> None:
    shop.load({"Customer": [{"id_": "a", "email": "a@x.org", "visits": 1}, {"id_": "b"}]})

    preview = shop.load({"Customer": [{"id_": "a", "visits": 2}]}, sync=True, dry_run=True)
    assert preview.dry_run
    assert set(map(str, preview.diff)) == {'update Customer "a"', 'delete Customer "b"'}
    assert "visits: 1 → 2" in str(preview._repr_html_())
    with pytest.raises(hedgerow.InvalidDataError, match="already exists"):
        shop.load({"Customer": [{"id_": "a"}]}, mode="insert")
    with pytest.raises(hedgerow.InvalidRequestError, match="sync with mode='insert'"):
        shop.load({"Customer": []}, mode="insert", sync=True)
    replaced = shop.load({"Customer": [{"id_": "a", "visits": 2}]}, mode="replace")

    assert replaced.counts == {"Customer": Counts(updated=1)}
    assert shop.query("MATCH (c {id_: 'a'}) RETURN c.email, c.visits")[0] == (None, 2)


def test_invalid_rows_are_listed_and_nothing_is_written(shop: Graph) -> None:
    rows = polars.DataFrame({"id_": ["a", "b"], "visits": ["1", "many"], "name": ["A", "B"]})

    with pytest.raises(hedgerow.InvalidDataError) as caught:
        shop.load({"Customer": rows})

    assert caught.value.took_effect is False
    assert str(caught.value).splitlines()[0].endswith("nothing was written")
    assert "Customer:2: visits: expected an integer from" in str(caught.value)
    assert {each.place for each in caught.value.violations} == {"Customer:1", "Customer:2"}
    assert shop.info().counts.get("Customer", 0) == 0


@pytest.mark.parametrize(
    ("nodes", "edges", "message"),
    [
        ({}, {}, "Cannot load: there are no rows: pass nodes or relationships"),
        ({"Customer": "customers.csv"}, {}, "A str has no rows"),
        ({"Customer": [{"id_": object()}]}, {}, "Row 1 of Customer cannot be sent"),
        ({"Customer": [{"score": float("nan")}]}, {}, "Row 1 of Customer cannot be sent"),
        ({}, {"Knows": [{"a": 1, "b": 2}]}, "need the columns 'from' and 'to'.*there are a, b"),
    ],
)
def test_data_that_is_no_rows(shop: Graph, nodes: Any, edges: Any, message: str) -> None:
    with pytest.raises(hedgerow.InvalidRequestError, match=message):
        shop.load(nodes, edges)


def test_edges_with_several_ends_name_their_pair(db: hedgerow.Client) -> None:
    graph = db.create_graph(
        "several-ends",
        "node A { id: I64 @key } node B { id: I64 @key } edge R: A -> A | B { from: I64? }",
    )
    edge = [{"from": 1, "to": 1, "`from`": 1990}]
    graph.load({"A": [{"id": 1}], "B": [{"id": 1}]}, relationships={"A:R:A": edge, "A:R:B": edge})

    to_a, to_b = (row[0] for row in graph.query("MATCH ()-[r]->(n) RETURN r ORDER BY labels(n)"))

    assert (to_b.type, to_b.edge, to_b["from"]) == ("R", "A:R:B", 1990)
    assert to_a != to_b
    assert {each.relationship_type for each in graph.schema().edges} == {"R"}
