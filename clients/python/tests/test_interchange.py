"""Branches in `with`, NetworkX, Arrow and drawings, on typed and open graphs."""

from __future__ import annotations

import gc
import itertools
import os
import subprocess
import sys
import uuid
from datetime import date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from xml.etree import ElementTree

import networkx
import pandas
import polars
import pytest
from conftest import DISTRIBUTION, Server

import hedgerow

NAMES = "MATCH (c:Customer) RETURN c.id_ AS id ORDER BY id"
#: Both types have the same keys, and edges can be parallel.
POSTS = """
node Person { id: I64 @key }
node Post { id: I64 @key  on: Date? }
edge LIKES: Person -> Post { stars: I64? }
edge LIKES: Person -> Person { stars: I64? }
edge WROTE: Person -> Post
"""
WRITE = """CREATE (p:Person {id: 1}), (t:Post {id: 1, on: date('2024-02-29')}),
    (p)-[:LIKES {stars: 5}]->(t), (p)-[:LIKES]->(p), (p)-[:WROTE]->(t), (:Post {id: 2})"""
CONTENT = """MATCH (a) OPTIONAL MATCH (a)-[r]->(b)
    RETURN labels(a) AS l, properties(a) AS p, type(r) AS t, properties(r), labels(b) AS m, b.id
    ORDER BY l, p.id, t, m"""

PAYMENTS = "node P { id: I64 @key  name: String }  edge PAYS: P -> P @multi { n: I64 }"
FILMS = """
node User { userId: I64 @key }
node Film { studio: String  on: Date  title: String  tags: [String]?  @key(studio, on) }
edge RATED: User -> Film { paid: Decimal(5,2) }
"""
RATE = """MERGE (u:User {userId: 1}) CREATE (u)-[:RATED {paid: $paid}]->
    (:Film {studio: 'A, B', on: date('2024-02-29'), title: 'The Pier', tags: ['a', 'b']})"""


def new(db: hedgerow.Client, schema: str | None = None) -> hedgerow.Graph:
    return db.create_graph(f"g{uuid.uuid4().hex}", schema)


def test_branch_is_merged_at_the_end_and_discarded_by_an_exception(shop: hedgerow.Graph) -> None:
    with shop.branch(message="Ada") as draft:
        draft.load({"Customer": [{"id_": "ada"}]})
        shop.query("CREATE (:Customer {id_: 'bob'})")
        assert [str(each) for each in draft.diff().changes] == ['insert Customer "ada"']
        assert shop.query(NAMES).column("id") == ["bob"]
    with pytest.raises(hedgerow.QueryError), shop.branch() as failed:  # noqa: PT012
        failed.query("CREATE (:Customer {id_: 'cy'})")
        failed.query("no Cypher")
    with shop.branch():
        pass

    assert draft.merged
    assert [(each.commit, each.message) for each in shop.log(limit=1)] == [
        (draft.merged.commit, "Ada")
    ]
    assert shop.query(NAMES).column("id") == ["ada", "bob"]
    assert [each.name for each in shop.branches()] == ["main"]


def test_branch_stays_after_a_conflict_and_for_a_review(shop: hedgerow.Graph) -> None:
    shop.query("CREATE (:Customer {id_: 'ada'})")
    visit = "MATCH (c:Customer) SET c.visits = $n"

    with pytest.raises(hedgerow.MergeConflictError, match="was kept"), shop.branch("mine") as draft:  # noqa: PT012
        draft.query(visit, {"n": 1})
        shop.query(visit, {"n": 2})
    with pytest.raises(hedgerow.ConflictError), shop.branch("mine"):
        pass
    with shop.branch("asked", then="review") as asked:
        asked.query(visit, {"n": 3})

    assert asked.review
    assert [
        shop.query("MATCH (c) RETURN c.visits", at=at).scalar() for at in ("mine", "main", "asked")
    ] == [1, 2, 3]


def test_discarded_branch_leaves_nothing(shop: hedgerow.Graph) -> None:
    with shop.branch(then="discard") as what_if:
        what_if.query("CREATE (:Customer {id_: 'ada'})")
        assert what_if.query(NAMES).column("id") == ["ada"]

    assert ([each.name for each in shop.branches()], len(shop.query(NAMES))) == (["main"], 0)
    with pytest.raises(hedgerow.InvalidRequestError), shop.branch(then="discard", message="lost"):
        pass


def test_graph_that_exists_is_returned_only_with_its_schema(db: hedgerow.Client) -> None:
    name = new(db, POSTS).name

    assert db.create_graph(name, POSTS, exist_ok=True).name == name
    with pytest.raises(hedgerow.ConflictError, match="another schema"):
        db.create_graph(name, POSTS + "node Tag { id: I64 @key }", exist_ok=True)
    with pytest.raises(hedgerow.ConflictError):
        db.create_graph(name, POSTS)


@pytest.mark.parametrize("schema", [POSTS, None], ids=["typed", "open"])
def test_graph_survives_a_trip_through_networkx(db: hedgerow.Client, schema: str | None) -> None:
    first, second = new(db, schema), new(db, schema)
    first.query(WRITE)

    graph = first.to_networkx()
    second.load_networkx(graph)

    assert (len(graph), graph.size(), networkx.number_of_selfloops(graph)) == (3, 3, 1)
    assert second.query(CONTENT).rows == first.query(CONTENT).rows
    assert not first.load_networkx(graph).counts
    twice = first.query("MATCH p = ()-[r]->() RETURN p, [r], {r: r}").to_networkx()
    assert (len(twice), twice.size()) == (2, 3)
    with pytest.raises(hedgerow.InvalidRequestError, match="does not identify"):
        first.to_networkx(key="id")


@pytest.mark.parametrize("schema", [FILMS, None], ids=["typed", "open"])
def test_networkx_writes_files_from_which_a_load_restores_the_values(
    db: hedgerow.Client, schema: str | None, tmp_path: Path
) -> None:
    first, second = new(db, schema), new(db, schema)
    first.query(RATE, {"paid": Decimal("4.50") if schema else 4.5})
    graph = first.to_networkx()

    networkx.write_gexf(graph, tmp_path / "g.gexf")
    networkx.write_gml(graph, tmp_path / "g.gml", stringizer=str)
    networkx.write_graphml(graph, tmp_path / "g.graphml")
    read = networkx.read_graphml(tmp_path / "g.graphml", force_multigraph=True)
    second.load_networkx(read)

    everything = "MATCH (a)-[r]->(b) RETURN labels(b), properties(a), properties(r), properties(b)"
    assert second.query(everything).rows == first.query(everything).rows
    assert [paid for *_, paid in graph.edges(data="paid")] == [4.5]
    assert ["a", "b"] in dict(first.to_networkx(scalars=False).nodes(data="tags")).values()
    networkx.set_edge_attributes(read, 6, "paid")
    second.load_networkx(read)
    assert second.query("MATCH ()-[r]->() RETURN r.paid").scalar() == 6


def test_attribute_with_mixed_types_gets_one_type(db: hedgerow.Client, tmp_path: Path) -> None:
    first, second = new(db), new(db)
    first.query("CREATE (a {v: 1})-[:R {w: 9007199254740993}]->({v: true})-[:R {w: 0.5}]->(a)")
    graph = first.to_networkx()

    networkx.write_gexf(graph, tmp_path / "g.gexf")
    second.load_networkx(graph)

    assert {type(weight) for *_, weight in graph.edges(data="w")} == {float}
    values = "MATCH (a)-[r]->() RETURN a.v, r.w ORDER BY r.w"
    assert repr(second.query(values).rows) == repr(first.query(values).rows)


def test_each_attribute_of_networkx_gets_one_type_of_scalar(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query(
        """CREATE (a {k: 1, day: date('2024-02-29'), n: 1, mix: true, text: $text, same: 1}),
        (b {k: 2, day: date('2024-02-29'), n: 2.5, mix: 'x', text: 'plain', same: 2}),
        ({k: 3, day: date('1999-01-01'), `é"`: [1, 2]}), ({k: 4}), (a)-[:R {key: 7}]->(b)""",
        {"text": "a\x01b"},
    )

    found = graph.to_networkx("k")

    leap = '"day": {"$date": "2024-02-29"}'
    for _, data in found.nodes(data=True):
        del data["hedgerow_id"], data["k"]
        assert data.pop("hedgerow_labels") == "[]"
    exact = {name: data.pop("hedgerow_exact") for name, data in found.nodes(data=True)}
    assert dict(found.nodes(data=True)) == {
        1: {"day": "2024-02-29", "n": 1.0, "mix": "True", "text": "a b", "same": 1},
        2: {"day": "2024-02-29", "n": 2.5, "mix": "x", "text": "plain", "same": 2},
        3: {"day": "1999-01-01", 'é"': "[1, 2]"},
        4: {},
    }
    assert exact == {
        1: f'{{{leap}, "mix": true, "n": 1, "text": "a\\u0001b", "hedgerow_labels": []}}',
        2: f'{{{leap}, "hedgerow_labels": []}}',
        3: '{"day": {"$date": "1999-01-01"}, "\\u00e9\\"": [1, 2], "hedgerow_labels": []}',
        4: '{"hedgerow_labels": []}',
    }
    [(source, target, id, data)] = found.edges(keys=True, data=True)
    assert (source, target, data) == (1, 2, {"key": 7, "hedgerow_type": "R", "hedgerow_id": id})


def test_conversion_to_networkx_restores_the_garbage_collector(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query("CREATE ()")
    with pytest.raises(hedgerow.InvalidRequestError):
        graph.to_networkx("missing")
    assert gc.isenabled()

    gc.disable()
    try:
        graph.to_networkx()
        assert not gc.isenabled()
    finally:
        gc.enable()


def test_distances_equal_those_of_networkx(db: hedgerow.Client) -> None:
    original = networkx.MultiGraph(networkx.les_miserables_graph())
    original.add_edge("Myriel", "Napoleon", since=date(1804, 12, 2), b=b"\0", d=timedelta(1))
    graph = new(db)

    graph.load_networkx(original, label="Character", key="name")

    found = graph.query(
        "MATCH p = ANY SHORTEST (:Character {name: 'Myriel'})--*(b) RETURN b.name, length(p)"
    )
    assert dict(list(found)) == networkx.shortest_path_length(original, "Myriel")
    assert graph.to_networkx("name").size() == original.size()
    [values] = graph.query("MATCH ()-[r]->() WHERE r.since IS NOT NULL RETURN r.b, r.d")
    assert values == (b"\0", hedgerow.Duration(days=1))


def test_frame_is_a_parameter(db: hedgerow.Client) -> None:
    graph = new(db)
    columns = {"a": [1, 2], "b": ["x", None]}

    for frame in (pandas.DataFrame(columns), polars.DataFrame(columns)):
        rows = graph.query("UNWIND $rows AS r RETURN r.a, r.b", {"rows": frame})
        assert rows.rows == [(1, "x"), (2, None)]
    midnight = pandas.DataFrame({"at": [datetime(2020, 1, 1)]})
    for value in (midnight, [{"at": midnight["at"].to_numpy()[0]}]):
        assert graph.query("RETURN $v[0].at", {"v": value}).scalar() == datetime(2020, 1, 1)


def _run_with_pyarrow(*arguments: str | Path) -> None:
    readers = next(Path(sys.prefix).parent.glob("readers/lib/*/site-packages"), None)
    if not readers:
        pytest.skip("testing/install-clients has not installed pyarrow")
    subprocess.run(
        [sys.executable, *arguments], env=os.environ | {"PYTHONPATH": str(readers)}, check=True
    )


@pytest.mark.parametrize("rows", [500, pytest.param(50_000, marks=pytest.mark.long)])
def test_loaded_values_equal_those_of_pyarrow(server: Server, tmp_path: Path, rows: int) -> None:
    script = Path(__file__).with_name("pyarrow_load.py")
    _run_with_pyarrow(script, DISTRIBUTION / "bin/hedgerow", server.data, tmp_path, str(rows))


def test_arrow_goes_in_and_out(shop: hedgerow.Graph, server: Server) -> None:
    code = f"""
import datetime, decimal, duckdb, hedgerow, pyarrow as pa
shop = hedgerow.connect(data={str(server.data)!r}).graph({shop.name!r})
table = pa.table({{
    "id_": ["a", "b"], "visits": [2**62, None], "tags": [["x"], []],
    "born": [datetime.date(2000, 2, 29), None],
    "spent": pa.array([decimal.Decimal("1.50"), None], pa.decimal128(3, 2)),
    "seen": [datetime.datetime(2020, 1, 1, tzinfo=datetime.timezone.utc), None],
}})
shop.load({{"Customer": table}})
columns = ", ".join(f"c.{{name}} AS {{name}}" for name in table.column_names)
result = shop.query(f"MATCH (c:Customer) RETURN {{columns}} ORDER BY id_")
assert result.to_arrow().equals(table), result.to_arrow()
assert duckdb.sql("SELECT max(visits) FROM result").fetchall() == [(2**62,)]
mixed = shop.query("UNWIND [date('2020-01-01'), 1] AS x RETURN x").to_arrow()
assert mixed["x"].to_pylist() == ["2020-01-01", "1"]
inner = shop.query("UNWIND [1.5, true] AS x RETURN {{a: x}} AS m").to_arrow()
assert inner.schema.types == [pa.string()]
"""
    _run_with_pyarrow("-c", code)


@pytest.mark.parametrize("schema", [POSTS, None], ids=["typed", "open"])
def test_connected_nodes_are_drawn(db: hedgerow.Client, schema: str | None) -> None:
    graph = new(db, schema)
    graph.query(WRITE)

    html = graph.query("MATCH p = ()-->() RETURN p")._repr_html_()

    drawing = ElementTree.fromstring(f"<all>{html}</all>")
    assert [len(drawing.findall(f".//{tag}")) for tag in ("rect", "path", "table")] == [2, 3, 1]
    assert "←" in str(graph.query("MATCH p = (:Post)<-[:WROTE]-() RETURN p").scalar())
    assert "<svg" not in graph.query("MATCH (n) RETURN n")._repr_html_()


@pytest.mark.parametrize("schema", [FILMS, None], ids=["typed", "open"])
def test_tables_show_captions(db: hedgerow.Client, schema: str | None) -> None:
    graph = new(db, schema)
    graph.query(RATE, {"paid": 4})

    assert "(User 1)-[RATED]→(Film The Pier)" in repr(graph.query("MATCH ()-[r]->() RETURN r"))
    assert "[(Film The Pier)]" in repr(graph.query("MATCH (f:Film) RETURN collect(f)"))
    assert "(User)-[RATED]→(Film)      1  paid: " in repr(graph.schema())
    assert repr(graph.log()[0]).split()[:4] == ["type", "inserted", "updated", "deleted"]
    assert graph.log()._repr_html_().count("<tr>") == 3
    graph.rules.caption("Film", "studio")
    film = graph.query("MATCH (f:Film) SET f.title = 'The Quay' RETURN f").scalar()
    assert film.caption == "A, B"
    assert [each.changes[0].op for each in graph.history(film)] == ["update", "insert"]
    assert 'title: "The[- Pier-]{+ Quay+}"' in repr(graph.history(film))
    deleted = graph.query("MATCH (u)-[r]->(f) DELETE r, u, f RETURN r")
    assert "-[RATED]→" in repr(deleted)


def test_no_caption_of_150_nodes_covers_another(db: hedgerow.Client) -> None:
    made = new(db).query(
        """UNWIND range(1, 3) AS u CREATE (a:User {id: u}) WITH a UNWIND range(1, 49) AS f
        CREATE p = (a)-[:RATED]->(:Film {title: 'The Long Pier, part ' + f}) RETURN p"""
    )

    drawing = ElementTree.fromstring(f"<all>{made._repr_html_()}</all>")

    sides = ("x", "y", "width", "height")
    boxes = [[float(each.attrib[side]) for side in sides] for each in drawing.iter("rect")]
    assert len(boxes) == 150
    for (x, y, width, height), (u, v, wide, high) in itertools.combinations(boxes, 2):
        assert x + width < u or u + wide < x or y + height < v or v + high < y
    assert float(next(drawing.iter("svg")).attrib["width"]) < 1000


@pytest.mark.parametrize("schema", [PAYMENTS, None], ids=["typed", "open"])
def test_parallel_edges_and_loops_are_drawn_apart(db: hedgerow.Client, schema: str | None) -> None:
    graph = new(db, schema)
    graph.query(
        "CREATE (a:P {id: 9007199254740993, name: 'שרה כהן'})-[:PAYS {n: 9}]->"
        "(b:P {id: 9007199254740992, name: $long})"
        " FOREACH (n IN range(1, 5) | CREATE (b)-[:PAYS {n: n}]->(a), (a)-[:PAYS {n: -n}]->(a))",
        {"long": "long " * 100},
    )
    graph.rules.caption("PAYS", "n")

    html = graph.query("MATCH p = ()-->() RETURN p")._repr_html_()
    edge = graph.query("MATCH ()-[r {n: 3}]->() SET r.n = 30 RETURN r").scalar()

    paths = ElementTree.fromstring(f"<all>{html}</all>").findall(".//path")
    assert len({each.get("d") for each in paths}) == 11
    assert edge.caption == "30"
    assert [each.changes[0].op for each in graph.history(edge)] == ["update", "insert"]


def test_text_in_a_drawing_is_never_html(db: hedgerow.Client) -> None:
    made = new(db).query("CREATE p = (:`<b>` {name: '<b>'})-[:`<b>`]->() RETURN p")

    assert "<svg" in made._repr_html_()
    assert "<b>" not in made._repr_html_()


def test_edge_that_matches_parallel_relationships_is_refused(db: hedgerow.Client) -> None:
    graph = new(db)
    graph.query("CREATE (a:P {id: 1})-[:PAYS {n: 1}]->(b:P {id: 2}), (a)-[:PAYS {n: 2}]->(b)")

    with pytest.raises(hedgerow.InvalidRequestError, match="2 parallel PAYS"):
        graph.load_networkx(networkx.DiGraph([(1, 2, {"n": 3})]), label="P", type="PAYS")

    assert graph.query("MATCH ()-[r]->() RETURN r.n AS n ORDER BY n").column("n") == [1, 2]


def test_graph_without_relationship_types_converts_without_a_warning(
    db: hedgerow.Client, caplog: pytest.LogCaptureFixture
) -> None:
    graph = new(db, "node P { id: I64 @key }")
    graph.query("CREATE (:P {id: 1})")

    assert list(graph.to_networkx("id")) == [1]
    assert caplog.text == ""
