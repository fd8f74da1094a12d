from __future__ import annotations

import pickle
from datetime import UTC, date, datetime, time, timedelta, timezone
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

import numpy
import pandas
import polars
import pytest

import hedgerow
from hedgerow import Duration, Graph, Node, Path, Relationship


@pytest.mark.parametrize(
    "value",
    [
        None,
        True,
        2**60,
        1.5,
        float("inf"),
        "tea\n\u2028",
        Decimal("1.50"),
        date(2026, 1, 31),
        datetime(2026, 1, 31, 12, 0, 0, 123456, UTC),
        datetime(2026, 7, 31, 12, tzinfo=ZoneInfo("Europe/Berlin")),
        datetime(2026, 1, 31, 12),
        time(12, 30),
        time(12, 30, tzinfo=timezone(timedelta(hours=2))),
        Duration(14, -3, -4, -500_000_000),
        hedgerow.Point(4326, (10.5, 60.0)),
        [1, "x", None, date(2026, 1, 31)],
        {"a": {"b": [date(2026, 1, 31)]}},
        {"$date": "no date"},
    ],
)
def test_value_returns_as_it_was_sent(shop: Graph, value: Any) -> None:
    got = shop.query("RETURN $value", {"value": value}).scalar()

    assert got == value
    assert type(got) is type(value)


def test_parameters_of_other_libraries(shop: Graph) -> None:
    values = {
        "delta": timedelta(days=1, seconds=5),
        "numpy": numpy.int64(5),
        "array": numpy.array([1, 2]),
        "series": polars.Series([date(2026, 1, 1)]),
        "timestamp": pandas.Timestamp("2026-01-31T12:00Z"),
    }
    row = shop.query(f"RETURN {', '.join('$' + name for name in values)}", values)[0]

    assert tuple(row) == (
        Duration(days=1, seconds=5),
        5,
        [1, 2],
        [date(2026, 1, 1)],
        datetime(2026, 1, 31, 12, tzinfo=UTC),
    )
    with pytest.raises(hedgerow.InvalidRequestError, match=r"\$a: object is not a type"):
        shop.query("RETURN $a", {"a": object()})


def test_nodes_edges_and_paths(shop: Graph) -> None:
    shop.load(
        {"Customer": [{"id_": "a", "born": date(1990, 5, 1)}, {"id_": "b"}]},
        {"Knows": [{"from": "a", "to": "b", "since": date(2020, 1, 1)}]},
    )
    row = shop.query("MATCH p = (a)-[k:Knows]->() RETURN a, k, p, collect(a) AS all")[0]

    node, edge, path, everyone = row
    assert (node.type, node.key, node["born"]) == ("Customer", "a", date(1990, 5, 1))
    assert isinstance(edge, Relationship)
    assert (edge.source, edge.target, edge["since"]) == ("a", "b", date(2020, 1, 1))
    assert isinstance(path, Path)
    assert str(path) == "a -[Knows]→ b"
    assert everyone == [node]
    assert isinstance(everyone[0], Node)


def test_row_has_names_and_positions(shop: Graph) -> None:
    row = shop.query("RETURN 1 AS one, 'x' AS text")[0]

    one, text = row
    assert (one, text) == (row["one"], row[1]) == (1, "x")
    assert row.to_dict() == {"one": 1, "text": "x"}
    assert pickle.loads(pickle.dumps(row))["text"] == "x"
    with pytest.raises(KeyError, match="no column 'two'; it has one, text"):
        row["two"]


COLUMNS = """
UNWIND [1, 2, null] AS i
RETURN i, toFloat(i) AS f, i > 1 AS b, toString(i) AS s, date('200' + toString(i)) AS d,
    datetime('200' + toString(i)) AS t, [i] AS l, 1 AS n
"""


def test_pandas_frame_keeps_types(shop: Graph) -> None:
    frame = shop.query(COLUMNS).to_pandas()

    assert [str(dtype) for dtype in frame.dtypes][:3] == ["Int64", "float64", "boolean"]
    assert [str(frame[name].dtype) for name in "dtn"] == [
        "datetime64[s]",
        "datetime64[us, UTC]",
        "int64",
    ]
    assert frame["t"][1] == pandas.Timestamp("2002-01-01T00:00Z")
    assert frame["s"].isna().tolist() == [False, False, True]
    empty = shop.query("MATCH (c:Customer) RETURN c.id_ AS id, c.email").to_pandas()
    assert list(empty.columns) == ["id", "c.email"]


def test_polars_frame_keeps_types(shop: Graph) -> None:
    frame = shop.query(COLUMNS).to_polars()

    assert dict(frame.schema) == {
        "i": polars.Int64(),
        "f": polars.Float64(),
        "b": polars.Boolean(),
        "s": polars.String(),
        "d": polars.Date(),
        "t": polars.Datetime("us", "UTC"),
        "l": polars.List(polars.Int64()),
        "n": polars.Int64(),
    }
    assert frame["i"].to_list() == [1, 2, None]
    mixed = shop.query("UNWIND [1, 'x', 2.5, null] AS m RETURN m").to_polars()
    assert mixed["m"].to_list() == ["1", "x", "2.5", None]
    times = shop.query("RETURN duration('PT5S') AS short, duration('P1M') AS month").to_polars()
    assert times.row(0) == (timedelta(seconds=5), "P1M")


def test_stream_reads_batches(shop: Graph) -> None:
    query = "UNWIND range(1, 25000) AS i RETURN i, date('2026-01-01') AS day"
    with shop.stream(query) as rows:
        assert rows.columns == ("i", "day")
        assert next(rows)["i"] == 1
        batches = list(rows.batches(10_000))

    assert [len(batch) for batch in batches] == [10_000, 10_000, 4_999]
    assert batches[-1][-1] == (25_000, date(2026, 1, 1))


def test_stream_that_is_left_ends_its_query(db: hedgerow.Client, shop: Graph) -> None:
    with shop.stream("UNWIND range(1, 1000000000) AS i RETURN i AS endless") as rows:
        next(rows)

    assert _ends(db, "endless")


def _ends(db: hedgerow.Client, query: str) -> bool:
    """Whether a query ends within some time. It would need hours."""
    return any(query not in str(db.request("GET", "/v1/running-queries")) for _ in range(2000))


def test_error_in_the_middle_of_a_stream(shop: Graph) -> None:
    rows = shop.stream("UNWIND range(1, 25000) AS i RETURN 1 / (i - 20000)")

    with rows, pytest.raises(hedgerow.QueryError, match="Division by zero"):
        list(rows)


def test_misspelt_query_says_where(shop: Graph) -> None:
    with pytest.raises(hedgerow.QueryError) as caught:
        shop.query("MATCH (c:Customer) RETURN c.emial")

    assert str(caught.value) == "1:28: No node has the property 'emial'; did you mean `email`?"
    assert caught.value.code == "cypher_invalid"
    assert caught.value.took_effect is False


def test_interrupted_query_is_cancelled(
    db: hedgerow.Client, shop: Graph, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr("hedgerow.result.row_type", interrupt)  # when the first rows arrive
    with pytest.raises(KeyboardInterrupt):
        shop.query("UNWIND range(1, 1000000000) AS i RETURN i AS interrupted")

    assert _ends(db, "interrupted")


def test_limits(shop: Graph) -> None:
    result = shop.query("UNWIND range(1, 10) AS i RETURN i", max_rows=3)
    assert (len(result), result.truncated) == (3, True)
    with pytest.raises(hedgerow.UnavailableError):
        shop.query("UNWIND range(1, 1000000000) AS i RETURN count(i)", timeout=0.05)


def test_change_is_a_commit_that_a_key_makes_once(shop: Graph) -> None:
    query = "CREATE (c:Customer {id_: $id}) RETURN c.id_"
    first = shop.query(query, {"id": "a"}, idempotency_key="once", message="the first")
    second = shop.query(query, {"id": "a"}, idempotency_key="once")

    assert first.counts == {"Customer": hedgerow.Counts(inserted=1)}
    assert (first.replayed, second.replayed) == (False, True)
    assert second.commit == first.commit
    assert shop.log(limit=1)[0].message == "the first"


def test_view_is_a_commit_or_a_time(shop: Graph) -> None:
    before = shop.info().commit
    change = shop.query("CREATE (:Customer {id_: 'a'})")
    made = shop.log(limit=1)[0].at
    assert made is not None
    count = "MATCH (c:Customer) RETURN count(*)"

    assert shop.query(count, at=before).scalar() == 0
    assert shop.query(count, at=change.commit).scalar() == 1
    assert shop.query(count, at=made + timedelta(milliseconds=1)).scalar() == 1
    with pytest.raises(hedgerow.InvalidRequestError, match="must have a time zone"):
        shop.query(count, at=datetime(2026, 1, 1))


def test_result_shows_a_table(shop: Graph) -> None:
    result = shop.query("UNWIND range(1, 30) AS i RETURN i, '<b>' AS text")

    assert repr(result).splitlines()[:2] == [" i  text", " 1  <b>"]
    assert "first 20 of 30 rows at co_" in repr(result)
    html = result._repr_html_()
    assert html.count("<tr>") == 21
    assert "&lt;b&gt;" in html


def test_result_shows_the_dimensions_of_a_vector(shop: Graph) -> None:
    result = shop.query("WITH [i IN range(1, 384) | i / 7.0] AS v RETURN v, {e: v} AS m")

    assert repr(result).splitlines()[1] == "vector(384)  {'e': vector(384)}"
    assert ">vector(384)<" in result._repr_html_()
    assert len(result.rows[0][0]) == 384


def test_queries_share_a_connection(shop: hedgerow.Graph, monkeypatch: pytest.MonkeyPatch) -> None:
    shop.query("RETURN 1")
    monkeypatch.delattr("socket.create_connection")

    assert shop.query("RETURN 2").scalar() == 2
