"""Frames go in and out as columns, on typed and open graphs."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from datetime import UTC, date, datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import networkx
import pandas
import polars
import polars.testing
import pytest
from conftest import DISTRIBUTION, Server
from test_interchange import _run_with_pyarrow, new

import hedgerow
from hedgerow import Counts, Graph

TYPED = """node T {
    id: I64 @key  n: I64?  x: F64?  ok: Bool?  s: String?  day: Date?  at: DateTime?  b: Blob?
    l: [I64]?  price: Decimal(9,2)?
}"""
NOON = datetime(2026, 1, 31, 12, 0, 0, 123456)
#: With 1,000 copies, a column has several batches, and the first has only nulls.
COPIES = pytest.mark.parametrize("copies", [1, 1000])
KINDS = pytest.mark.parametrize("schema", [TYPED, None], ids=["typed", "open"])


def columns(copies: int, schema: str | None) -> dict[str, list[Any]]:
    common = {
        "n": (2**63 - 1, -(2**62) - 1),
        "x": (0.1, -1e300),
        "ok": (True, False),
        "s": ('é😀"\\\n', ""),
        "day": (date(1969, 12, 31), date(2024, 2, 29)),
        "at": (NOON, datetime(1901, 7, 1)),
        "b": (b"\0\xff", b""),
        "l": ([1, 2], []),
    }
    typed = {"price": (Decimal("1.50"), Decimal("-0.01"))}
    other = {"local": (NOON, NOON), "clock": (time(1, 2), time(0)), "d": (timedelta(-1, 5),) * 2}
    pairs = common | (typed if schema else other)
    rows = {name: [None] * copies + [*pair] * copies for name, pair in pairs.items()}
    return {"id": list(range(3 * copies)), **rows}


def trip(graph: Graph, frame: Any) -> hedgerow.Result:
    graph.load({"T": frame})
    names = ", ".join(f"t.{name} AS {name}" for name in frame.columns)
    return graph.query(f"MATCH (t:T) RETURN {names} ORDER BY id")


@COPIES
@KINDS
def test_pandas_frame_returns_equal(db: hedgerow.Client, schema: str | None, copies: int) -> None:
    types = {"n": "Int64", "ok": "boolean", "day": "M8[s]", "at": "M8[us]", "local": "M8[us]"}
    types["d"] = "m8[us]"
    data = columns(copies, schema)
    frame = pandas.DataFrame({k: pandas.Series(v, dtype=types.get(k)) for k, v in data.items()})
    frame["at"] = frame["at"].dt.tz_localize("UTC").dt.tz_convert("Europe/London")

    got = trip(new(db, schema), frame).to_pandas()

    if schema:
        frame["at"] = frame["at"].dt.tz_convert("UTC")
    pandas.testing.assert_frame_equal(got, frame, check_exact=True)


@COPIES
@KINDS
def test_polars_frame_returns_equal(db: hedgerow.Client, schema: str | None, copies: int) -> None:
    frame = polars.DataFrame(columns(copies, schema))
    frame = frame.with_columns(polars.col("at").dt.replace_time_zone("Europe/London"))

    got = trip(new(db, schema), frame).to_polars()

    if schema:
        frame = frame.with_columns(polars.col("at").dt.convert_time_zone("UTC"))
    polars.testing.assert_frame_equal(got, frame, check_exact=True)


def test_arrow_table_returns_equal(server: Server) -> None:
    _run_with_pyarrow(Path(__file__).with_name("pyarrow_frames.py"), server.data, TYPED)


def test_open_graph_keeps_nanoseconds_and_offsets(db: hedgerow.Client) -> None:
    times = pandas.Series([NOON] * 1500 + [pandas.Timestamp(1)], dtype="M8[ns]")
    zone = timezone(timedelta(hours=-3, minutes=-30))
    frame = pandas.DataFrame({"id": range(1501), "a": times, "b": times.dt.tz_localize(zone)})

    result = trip(new(db), frame)

    pandas.testing.assert_frame_equal(result.to_pandas(), frame, check_exact=True)
    assert result[0] == (0, NOON, NOON.replace(tzinfo=zone))


def test_typed_time_is_an_instant_in_microseconds(db: hedgerow.Client) -> None:
    graph = new(db, TYPED)
    for at, problem in (
        ("2026-01-31 12:00", "no offset"),
        ("2026-01-31 12:00:00.1234567Z", "finer"),
    ):
        with pytest.raises(hedgerow.InvalidDataError, match=f"T:1: at: .*{problem}"):
            graph.load({"T": pandas.DataFrame({"id": [1], "at": [pandas.Timestamp(at)]})})


def test_column_whose_type_changes_keeps_its_values(shop: Graph) -> None:
    query = "UNWIND range(1, 2500) AS i RETURN CASE WHEN i <= 1000 THEN i ELSE i / 2.0 END AS v"

    assert list(map(repr, shop.query(query).column("v")[999:1001])) == ["1000", "500.5"]
    assert shop.query("RETURN date({year: 10000})").scalar() == "+10000-01-01"


def test_wide_rows_and_composite_keys_are_loaded(db: hedgerow.Client) -> None:
    graph = new(db, "node A { a: I64 b: String s: String @key(a, b) } edge R: A -> A")
    nodes = pandas.DataFrame({"a": range(50), "b": "b", "s": "s" * 100_000})
    edges = pandas.DataFrame({"from": [(1, "b")], "to": [(2, "b")]})

    assert graph.load({"A": nodes}, {"R": edges}).counts == {"A": Counts(50), "R": Counts(1)}


PEOPLE = "MATCH (p:Person) RETURN properties(p) ORDER BY p.id"


def test_open_graph_takes_labels_and_types_from_the_names(db: hedgerow.Client) -> None:
    graph, odd = new(db), 'A `b` \\u0060 "%s'
    graph.query("CREATE CONSTRAINT FOR (t:Town) REQUIRE t.name IS UNIQUE")
    graph.query("CREATE (:Person {id: 1, age: 30})")
    nodes = {
        "Person": pandas.DataFrame({"id": [1, 2], "name": ["Ada", None]}),
        "Town": polars.DataFrame({"name": ["Bonn"]}),
        odd: [{odd: 7}],
    }
    edges = {
        "Person:LIVES_IN:Town": pandas.DataFrame({"from": [1, 2], "to": "Bonn"}),
        f"Person:HAS:{odd}": [{"from": 1, "to": 7, "`from`": 1990}],
    }

    commit = graph.load(nodes, edges, keys={odd: odd}, message="all")

    assert (commit.read, commit.commit) == (7, graph.log()[0].commit)
    assert not graph.load(nodes, edges, keys={odd: odd}).counts
    assert graph.query(PEOPLE).rows == [({"id": 1, "age": 30, "name": "Ada"},), ({"id": 2},)]
    found = graph.query(
        "MATCH (a)-[e]->(b) RETURN a.id, type(e), e.from, labels(b) ORDER BY a.id, type(e)"
    )
    assert found.rows == [
        (1, "HAS", 1990, [odd]),
        (1, "LIVES_IN", None, ["Town"]),
        (2, "LIVES_IN", None, ["Town"]),
    ]


def test_modes_of_an_open_graph(db: hedgerow.Client) -> None:
    graph = new(db)
    twice = {"KNOWS": [{"from": 1, "to": 2}] * 2}
    graph.load({"Person": [{"id": 1, "a": 1}, {"id": 2, "a": 1}]}, twice, mode="insert")

    preview = graph.load({"Person": [{"id": 3}]}, dry_run=True)
    graph.load({"Person": [{"id": 1, "b": 2}]}, mode="replace")

    assert (preview.dry_run, [each.op for each in preview.diff]) == (True, ["insert"])
    assert graph.query(PEOPLE).rows == [({"id": 1, "b": 2},), ({"id": 2, "a": 1},)]
    assert graph.query("MATCH ()-[e:KNOWS]->() RETURN count(e)").scalar() == 2
    one, edge = {"Person": [{"id": 1}]}, [{"from": 1, "to": 9}]
    refused: list[tuple[Any, Any, dict[str, Any], str]] = [
        (one, {}, {"mode": "insert"}, "Person with id '1' already exists"),
        (one, {}, {"keys": {"Persn": "id"}}, "the load has no such label or relationship type"),
        (one, {"R": edge}, {}, "cannot find Person with id '9'"),
        (one, twice, {}, "with these endpoints already appears in KNOWS:1"),
        ({"Person": [{"id": 4}, {"id": 4}]}, {}, {}, "id '4' already appears in Person:1"),
        ({"Person": [{"id": 4}, {"id": None}]}, {}, {}, "Person:2.* has no `id`"),
        ({"Log": [{"text": "a"}]}, {"R": edge}, {}, "without a key for Log"),
        (one | {"Town": [{"id": 1}]}, {"R": edge}, {}, "name them like 'Person:R:Town'"),
    ]
    head = graph.log()[0].commit
    for nodes, edges, options, message in refused:
        with pytest.raises(hedgerow.HedgerowError, match=message):
            graph.load(nodes, edges, **options)
    assert [(each.name, each.commit) for each in graph.branches()] == [("main", head)]


def test_parquet_keeps_its_types_in_an_open_graph(
    db: hedgerow.Client, server: Server, tmp_path: Path
) -> None:
    graph, path = new(db), tmp_path / "t.parquet"
    row = {
        "id": "7",
        "day": NOON.date(),
        "local": NOON,
        "instant": NOON.replace(tzinfo=UTC),
        "time": NOON.time(),
        "days": [NOON.date()],
        "blob": b"b",
        "floats": [0.1, 2.0],
    }
    polars.DataFrame([row | {"price": Decimal("1.50")}]).write_parquet(path)
    load = ["load", graph.name, "--node", f"T={path}", "--data", str(server.data)]
    subprocess.run([DISTRIBUTION / "bin/hedgerow", *load], check=True)

    assert graph.query("MATCH (t:T) RETURN properties(t)").scalar() == row | {"price": 1.5}


def test_open_sync_has_counts_by_label_and_dictionaries_keep_what_they_lack(
    db: hedgerow.Client,
) -> None:
    graph = new(db)
    graph.load({"Person": [{"id": id, "a": 1, "b": timedelta(1)} for id in range(3)]})

    rows = [{"id": 0, "a": None}, {"id": 1, "c": 2}]
    commit = graph.load({"Person": rows, "Town": []}, keys={"Town": "name"}, sync=True)

    assert commit.counts == {"Person": Counts(0, 2, 1)}
    found = graph.query("MATCH (p:Person) RETURN p.a, p.b.seconds + p.b.days > 0 ORDER BY p.id")
    assert found.rows == [(None, True), (1, True)]
    with pytest.raises(hedgerow.InvalidDataError, match="`id` cannot be the decimal"):
        graph.load({"Person": [{"id": Decimal("0.1234567890123456789")}]})


def test_large_open_load_is_one_commit(db: hedgerow.Client) -> None:
    graph = new(db)
    nodes = {"Person": pandas.DataFrame({"id": range(400), "text": "t" * 10_000})}
    before = len(graph.log())

    with pytest.raises(hedgerow.InvalidDataError):
        graph.load(nodes, {"R": [{"from": 0, "to": -1}]})
    first, again = (graph.load(nodes, mode="merge", idempotency_key="once") for _ in range(2))

    assert (first.read, again.commit, again.replayed) == (400, first.commit, True)
    assert (len(graph.log()), len(graph.branches())) == (before + 1, 1)


def test_no_message_names_the_stored_types(db: hedgerow.Client) -> None:
    change = {"ops": [{"type": "Person", "data": {}}]}

    with pytest.raises(hedgerow.InvalidDataError, match="the graph is open") as caught:
        db.request("POST", f"/v1/graphs/{new(db).name}/mutate", change)

    assert "RetiredId" not in str(caught.value)


@pytest.mark.parametrize(
    "schema",
    ["node P { id: I64 @key a: I64? b: I64? } edge R: P -> P { w: I64? }", None],
    ids=["typed", "open"],
)
def test_graphs_of_networkx_can_share_nodes(db: hedgerow.Client, schema: str | None) -> None:
    graph = new(db, schema)
    first, second = networkx.DiGraph([(1, 2)]), networkx.DiGraph([(1, 2, {"w": 5}), (2, 3)])
    first.nodes[2]["a"] = second.nodes[2]["b"] = 1
    graph.query("CREATE (:P {id: 3})")

    for each in (first, second):
        graph.load_networkx(each, label="P", type="R")

    nodes = graph.query("MATCH (p) RETURN p.id, p.a, p.b ORDER BY p.id")
    assert nodes.rows == [(1, None, None), (2, 1, 1), (3, None, None)]
    edges = graph.query("MATCH (a)-[e]->(b) RETURN a.id, b.id, e.w ORDER BY a.id")
    assert edges.rows == [(1, 2, 5), (2, 3, None)]


def test_agent_updates_its_branch_from_networkx(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query("CREATE (:P {id: 2, a: 1, b: 1})-[:R {v: 1}]->(:P {id: 1})")
    token = db.create_token("nx", "write", graphs=[graph.name], branches="agent/")
    undirected = networkx.Graph([(1, 2, {"w": 5})])
    undirected.nodes[2]["a"] = None

    with hedgerow.connect(db.urls, token=token.secret) as agent:
        own = agent.graph(graph.name)
        own.create_branch("agent/nx")
        own.load_networkx(undirected, label="P", type="R", at="agent/nx")

    found = graph.query("MATCH (a)-[e]->() RETURN properties(a), properties(e)", at="agent/nx")
    assert found.rows == [({"id": 2, "b": 1}, {"v": 1, "w": 5})]


def test_load_of_networkx_finds_only_the_nodes_with_its_key(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query("CREATE (:P:Q {id: 2})")
    one = networkx.DiGraph([(1, 2)])

    graph.load_networkx(one, label="P")
    graph.query("MATCH (p {id: 1}) SET p.id = 3")
    graph.load_networkx(one, label="P")
    graph.load_networkx(one, label="P", key="other")

    nodes = graph.query("MATCH (p) RETURN p.id, p.other ORDER BY p.id, p.other")
    assert nodes.rows == [(1, None), (2, None), (3, None), (None, 1), (None, 2)]
    assert not graph.load_networkx(graph.query("MATCH ()-[r]->() RETURN r").to_networkx()).counts


def test_parallel_edges_of_networkx_keep_their_values(db: hedgerow.Client) -> None:
    graph = new(db)
    parallel = networkx.MultiDiGraph([(1, 2, {f"k{i}": i, "w": i}) for i in range(4)])
    graph.load_networkx(parallel)

    parallel.remove_edge(1, 2, 0)

    assert not graph.load_networkx(parallel).counts


def test_nodes_without_a_key_survive_graphml(db: hedgerow.Client) -> None:
    graph = new(db, "node E { name: String } edge R: E -> E")
    graph.query("CREATE (:E {name: $a})-[:R]->(:E {name: $b})", {"a": "a\r\nb", "b": "\x01"})
    text = "\n".join(networkx.generate_graphml(graph.to_networkx()))

    assert not graph.load_networkx(networkx.parse_graphml(text)).counts


def test_load_of_networkx_loses_no_concurrent_write(
    db: hedgerow.Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    graph = new(db)
    graph.query("CREATE (:P {id: 1})")
    changed = networkx.Graph([(1, 2)])
    # The load asks for the direction after it has read the nodes.
    monkeypatch.setattr(changed, "is_directed", lambda: graph.query("MATCH (p) SET p.a = 1"))

    with pytest.raises(hedgerow.ConflictError):
        graph.load_networkx(changed, label="P")

    assert graph.query("MATCH (p) RETURN p.a").rows == [(1,)]


def test_parameter_that_is_too_large_names_the_load(shop: Graph) -> None:
    with pytest.raises(hedgerow.HedgerowError, match=r"graph\.load"):
        shop.query("RETURN size($rows)", {"rows": ["x" * 2**20] * 17})


def test_printed_result_shows_its_warnings(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query("CREATE (:Person)")

    result = graph.query("MATCH (p:Persn) RETURN p")

    assert "\nwarning: 1:" in str(result)
    assert "Persn" in result._repr_html_()


def test_impossible_comparison_is_logged(
    db: hedgerow.Client, caplog: pytest.LogCaptureFixture
) -> None:
    graph = db.create_graph("impossible", "node Race { day: Date @key }")

    graph.query("MATCH (r:Race) WHERE r.day > $t RETURN r", {"t": "2020-01-01"}).to_pandas()

    assert "r.day is a DATE and $t is a STRING" in caplog.text


def test_sigterm_deletes_the_branch_and_ends_the_process(server: Server, shop: Graph) -> None:
    code = f"""
import hedgerow, signal
with hedgerow.connect(data={str(server.data)!r}).graph({shop.name!r}).branch("tea"):
    signal.raise_signal(signal.SIGTERM)
"""
    ended = subprocess.run([sys.executable, "-c", code], env=os.environ, check=False)

    assert ended.returncode == -signal.SIGTERM
    with shop.branch("tea"), pytest.raises(hedgerow.ConflictError, match="delete_branch"):
        shop.branch("tea").__enter__()
    assert signal.getsignal(signal.SIGTERM) == signal.SIG_DFL


@pytest.mark.parametrize(
    ("step", "zone"), [("ns", None), ("h", "Europe/Berlin")], ids=["nanos", "repeated hour"]
)
def test_keys_that_python_cannot_tell_apart_differ(
    db: hedgerow.Client, step: str, zone: str | None
) -> None:
    graph = new(db)
    times = pandas.date_range("2025-10-26 00:30", periods=2, freq=step, tz="UTC").tz_convert(zone)
    edges = pandas.DataFrame({"from": times, "to": times})

    graph.load({"T": pandas.DataFrame({"id": times})}, {"SELF": edges})

    assert graph.query("MATCH (t:T)-[:SELF]->(t) RETURN count(DISTINCT t)").scalar() == 2


def test_sparse_unsigned_integers_do_not_wrap_around(shop: Graph) -> None:
    frame = pandas.DataFrame({"n": [2**64 - 1]}, dtype="uint64").astype("Sparse[uint64]")

    assert shop.query("RETURN $rows[0].n", {"rows": frame}).scalar() == 2**64 - 1


def test_stored_query_takes_a_frame(shop: Graph) -> None:
    shop.stored_queries.add("echo", "RETURN $rows AS rows", {"rows": "Json"})

    assert shop.run("echo", {"rows": pandas.DataFrame({"n": [1]})}).scalar() == [{"n": 1}]


def test_each_type_is_kept_or_refused_or_converted_as_the_guide_says(server: Server) -> None:
    _run_with_pyarrow(Path(__file__).with_name("pyarrow_types.py"), server.data)


def test_open_graph_keeps_decimal_keys_apart(db: hedgerow.Client) -> None:
    graph = new(db)
    keys = [1_800_000_000_000_000_000 + i for i in range(3)]
    for _ in range(2):
        graph.load({"Post": [{"id": Decimal(key)} for key in keys]})
    assert graph.query("MATCH (p:Post) RETURN p.id AS id ORDER BY id").column("id") == keys
    for value in (Decimal(2**63), Decimal("0.1234567890123456789"), [Decimal(keys[1]), 0.5]):
        with pytest.raises(hedgerow.QueryError, match="cannot be the decimal"):
            graph.query("MERGE (:Post {id: $id})", {"id": value})


def test_zone_of_a_load_gives_local_times_their_instants(db: hedgerow.Client) -> None:
    graph = new(
        db,
        "node Day { at: DateTime @key  text: String?  more: [DateTime]? }\nedge NEXT: Day -> Day",
    )
    winter, summer = datetime(2026, 1, 1), datetime(2026, 7, 1)
    days = pandas.DataFrame({"at": [winter, summer], "text": ["2026-01-01T00:00:00", None]})
    edges = [{"from": winter, "to": summer}]
    graph.load({"Day": days}, {"NEXT": edges}, time_zone="Europe/Berlin")
    graph.load({"Day": [{"at": winter, "more": [summer]}]}, time_zone=ZoneInfo("Europe/Berlin"))
    first, second = (
        each.replace(tzinfo=timezone(timedelta(hours=hours)))
        for each, hours in ((winter, 1), (summer, 2))
    )
    found = graph.query("MATCH (a)-->(b) RETURN a.at, a.text, a.more, b.at")
    assert found[0] == (first, "2026-01-01T00:00:00", [second], second)
    for skipped_or_repeated in (datetime(2026, 3, 29, 2, 30), datetime(2026, 10, 25, 2, 30)):
        with pytest.raises(hedgerow.InvalidDataError, match="no offset from UTC"):
            graph.load({"Day": [{"at": skipped_or_repeated}]}, time_zone="Europe/Berlin")
    for target, zone in ((graph, "Mars"), (new(db), "UTC")):
        with pytest.raises(hedgerow.InvalidRequestError, match="zone"):
            target.load({"Day": days}, time_zone=zone)


def test_packed_lists_load_as_their_json_does(server: Server) -> None:
    _run_with_pyarrow(Path(__file__).with_name("pyarrow_lists.py"), server.data)
