"""Each type, written by each route and read by each client, is equal and is found.

The files are those of Polars and of the csv module, Bolt is read by Neo4j's driver, and the Java
client by the command line. `PythonTest` starts the PostgreSQL that `TEST_POSTGRES` names.
"""

from __future__ import annotations

import base64
import csv
import io
import json
import os
import random
import socket
import struct
import subprocess
from collections.abc import Iterator
from datetime import UTC, date, datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from time import monotonic, sleep
from urllib.parse import urlsplit
from uuid import UUID
from zoneinfo import ZoneInfo

import neo4j
import numpy
import pandas
import polars
import pytest
from conftest import ROOT, Server

import hedgerow
from hedgerow._transport import Call

SEED = int(os.environ.get("SEED", "137"))
RANDOM = random.Random(SEED)
BERLIN = ZoneInfo("Europe/Berlin")
MOMENT = datetime(2026, 1, 1, tzinfo=UTC) + timedelta(microseconds=RANDOM.randrange(10**13))

#: The type in the schema, or none if only an open graph has it, and distinct values.
CASES = {
    "Text": ("String", ["a", " b ", '=1+"x",\n', "𝄞é", "'q'\\"]),
    "Truth": ("Bool", [True, False]),
    "Small": ("I32", [-(2**31), 2**31 - 1, RANDOM.randrange(10**6)]),
    "Whole": ("I64", [-(2**63), 2**63 - 1, 2**53 + 1, 2**53, 0]),
    "Unsigned": ("U32", [0, 2**32 - 1]),
    "Huge": ("U64", [2**64 - 1, 2**64 - 2]),
    "Single": ("F32", [52.5200066, 0.1, 1e-30, 100 + RANDOM.random()]),
    "Real": ("F64", [0.1 + 0.2, 0.3, 5e-324, 1.7976931348623157e308, -RANDOM.random()]),
    "Exact": (
        "Decimal(36,18)",
        [Decimal(n) for n in ("1234567890123456.78", "1.000000000000000001", "900719925474099.38")],
    ),
    "Day": ("Date", [date(1, 1, 1), date(9999, 12, 31), date(2024, 2, 29)]),
    "Berlin": ("DateTime", [datetime(2026, 3, 1, tzinfo=BERLIN), MOMENT.astimezone(BERLIN)]),
    "Utc": ("DateTime", [MOMENT.astimezone(ZoneInfo("UTC")), datetime(1969, 1, 1, tzinfo=UTC)]),
    "Offset": ("DateTime", [MOMENT.astimezone(timezone(timedelta(hours=-3, minutes=-30)))]),
    "Id": ("Uuid", [str(UUID(int=RANDOM.getrandbits(128))).upper()]),
    "Word": ("enum(a, b)", ["a", "b"]),
    "Binary": ("Blob", [b"\x00\xff", RANDOM.randbytes(9)]),
    "Several": ("[F32]", [[0.123456789, 2.5], [1.5]]),
    "Embedding": ("Vector(3)", [[0.123456789, 0.5, -1.5], [1.5, 2.5, 3.5]]),
    "Tree": ("Json", [{"a": [1, 2.5]}, {"a": "é"}]),
    "Local": (None, [datetime(2026, 3, 29, 2, 30, 0, 1)]),
    "Clock": (None, [time(23, 59, 59, 999999)]),
    "Span": (None, [timedelta(hours=-1), timedelta(days=2, microseconds=1)]),
    "Place": (None, [hedgerow.Point(4326, (10.7, 59.9))]),
}
ROUTES = ("literal", "parameter", "mutation", "csv", "parquet", "frame")
#: An open graph has no such values.
REFUSED_IF_OPEN = ("Huge", "Exact", "Tree")
#: CSV does not show these types to an open graph, and neither has an offset or Parquet these.
NOT_IN_OPEN_CSV = ("Huge", "Exact", "Tree", "Binary", "Clock", "Span", "Place", "Berlin")
NOT_IN_PARQUET = ("Tree", "Offset", "Span", "Place", "Clock")
POSTGRES = os.environ.get("TEST_POSTGRES")
#: The column of PostgreSQL for each type of the schema.
SQL_TYPES = {
    "String": "text",
    "Bool": "boolean",
    "I32": "integer",
    "I64": "bigint",
    "U32": "bigint",
    "U64": "numeric(20,0)",
    "F32": "real",
    "F64": "double precision",
    "Decimal(36,18)": "numeric(36,18)",
    "Date": "date",
    "DateTime": "timestamptz",
    "Uuid": "uuid",
    "enum(a, b)": "ab",
    "Blob": "bytea",
    "[F32]": "real[]",
    "Vector(3)": "real[]",
    "Json": "jsonb",
}
EVERYTHING = "MATCH (n) RETURN n.id AS id, n.v AS v"


@pytest.fixture(scope="module")
def served(tmp_path_factory) -> Iterator[tuple[Server, hedgerow.Client, int]]:
    print("SEED", SEED)
    home = tmp_path_factory.mktemp("round-trips")
    (home / "files").mkdir()
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    flags = ["--bolt-port", str(port), "--source-locations", str(home / "files")]
    if POSTGRES:
        flags += "--source-hosts", urlsplit(POSTGRES).netloc.partition("@")[2]
    server = Server(home, *flags)
    with server.connect() as db:
        yield server, db, port
    server.kill()


@pytest.fixture(scope="module")
def typescript(tmp_path_factory) -> Path:
    """The compiled TypeScript client."""
    folder = tmp_path_factory.mktemp("typescript")
    (folder / "package.json").write_text('{"type": "module"}')
    compiler, project = ROOT / "server/console/node_modules/.bin/tsc", ROOT / "clients/typescript"
    options = "--noEmit", "false", "--noCheck", "--outDir", folder
    subprocess.run([compiler, "--project", project, *options], check=True)
    return folder / "index.js"


def literal(value):
    match value:
        case datetime(tzinfo=None):
            return f"localdatetime('{value.isoformat()}')"
        case datetime():
            zone = "[Europe/Berlin]" if value.tzinfo is BERLIN else ""
            return f"datetime('{value.isoformat()}{zone}')"
        case date():
            return f"date('{value}')"
        case time():
            return f"localtime('{value}')"
        case timedelta():
            return f"duration('{hedgerow.Duration.of(value)}')"
        case hedgerow.Point():
            return "point({{longitude: {}, latitude: {}}})".format(*value.coordinates)
        case Decimal():
            return str(value)
        case dict():
            return "{a: " + json.dumps(value["a"]) + "}"
    return json.dumps(value, ensure_ascii=False).replace("e+", "e")


def cell(value):
    match value:
        case str():
            return value
        case date():
            return value.isoformat()
        case Decimal():
            return str(value)
        case bytes():
            return base64.b64encode(value).decode()
    return json.dumps(value)


def table(name, rows):
    types = {"Huge": polars.UInt64, "Exact": polars.Decimal(36, 18)}
    return polars.DataFrame(rows, schema_overrides={"v": types[name]} if name in types else None)


def write(graph, name, route, rows, is_open):
    keys = {name: "id"} if is_open else None
    if route in ("literal", "parameter"):
        for row in rows:
            value = "$v" if route == "parameter" else literal(row["v"])
            graph.query(f"CREATE (:{name} {{id: $id, route: $route, v: {value}}})", row)
    elif route == "mutation":
        graph.load({name: rows}, keys=keys, progress=False)
    elif route == "frame":
        graph.load({name: table(name, rows)}, keys=keys, progress=False)
    else:
        file = io.BytesIO()
        if route == "parquet":
            table(name, rows).write_parquet(file)
        else:
            text = io.StringIO()
            csv.writer(text).writerows([rows[0], *(map(cell, row.values()) for row in rows)])
            file.write(text.getvalue().encode())
        file.seek(0)
        fields, files = {"node": [f"{name}=t.{route}"]}, [(f"t.{route}", file)]
        address = f"/v1/graphs/{graph.name}/load"
        graph._transport.json(Call("POST", address, fields=fields, files=files))


def applies(name, route, is_open):
    if CASES[name][0] is None and not is_open:
        return False
    if route == "literal":
        return name not in ("Binary", "Huge") and not (is_open and name == "Exact")
    if route == "csv":
        return not is_open or name not in NOT_IN_OPEN_CSV
    if route == "parquet" and is_open and name == "Berlin":
        return False
    return route not in ("parquet", "frame") or name not in NOT_IN_PARQUET


def normal(name, value, is_open):
    """What must be equal of a value, whichever client has read it."""
    if isinstance(value, neo4j.time.Duration):
        return timedelta(value.days, value.seconds, value.nanoseconds // 1000)
    if isinstance(value, neo4j.spatial.Point):
        return hedgerow.Point(value.srid, tuple(value))
    if isinstance(value, neo4j.vector.Vector):
        value = value.to_native()
    if isinstance(value, (neo4j.time.Date, neo4j.time.DateTime, neo4j.time.Time)):
        value = value.to_native()
    if isinstance(value, hedgerow.Duration):
        return value.timedelta()
    if is_open:
        return value
    if name in ("Single", "Several", "Embedding"):
        return [struct.pack("f", each) for each in ([value] if name == "Single" else value)]
    return {"Id": str.lower, "Exact": Decimal, "Huge": int}.get(name, lambda same: same)(value)


def parsed(name, value):
    """A value that JSON lacks, from its text in the output of a client."""
    match CASES[name][1][0]:
        case datetime():
            return datetime.fromisoformat(value.removesuffix("[Europe/Berlin]"))
        case date() | time() as example:
            return example.fromisoformat(value)
        case timedelta():
            return hedgerow.Duration.parse(value)
        case bytes():
            return base64.b64decode(value)
        case hedgerow.Point():
            return hedgerow.Point(value[0], tuple(value[1:]))
    return value


def check_read(served, typescript, graph, written, is_open, **others):
    """Each client reads the values of ``written``, which has the case and the value of each id."""
    server, _, port = served
    token = (server.data / "token").read_text().strip()
    with neo4j.GraphDatabase.driver(f"bolt://127.0.0.1:{port}", auth=("", token)) as driver:
        over_bolt = driver.execute_query(EVERYTHING, database_=graph.name).records
    readers = {"python": graph.query(EVERYTHING).rows, "bolt": over_bolt, **others}
    script = Path(__file__).with_name("round_trips.mjs")
    for reader, output in {
        "typescript": server.run("node", script, typescript, graph.name, EVERYTHING),
        "java": server.command("query", graph.name, EVERYTHING, "--format", "jsonl"),
    }.items():
        rows = map(json.loads, output.strip().split("\n"))
        readers[reader] = [(row["id"], parsed(written[row["id"]][0], row["v"])) for row in rows]

    def compared(rows):
        return {id: normal(written[id][0], value, is_open) for id, value in rows}

    expected = compared((id, value) for id, (_, value) in written.items())
    for reader, rows in readers.items():
        assert compared(rows) == expected, reader


def check_found(graph, name, row, route, *, merges=True):
    """Each way to find the original value gives exactly its row."""
    for value in ("$v", *([literal(row["v"])] if applies(name, "literal", False) else [])):
        tests = [f"n.v = {value}", f"n.v IN [{value}]", f"n.v >= {value} AND n.v <= {value}"]
        for query in (
            *(f"MATCH (n:{name} {{route: $route}}) WHERE {each}" for each in tests),
            f"MATCH (n:{name} {{route: $route, v: {value}}})",
            *([f"MERGE (n:{name} {{route: $route, v: {value}}})"] if merges else []),
        ):
            found = graph.query(query + " RETURN n.id", row)
            # On a busy machine, a source can be late at any moment.
            warnings = [each for each in found.warnings if "behind the source" not in each]
            assert (found.rows, warnings) == ([(row["id"],)], []), (route, query, row)


@pytest.mark.parametrize("is_open", [False, True])
def test_written_value_is_equal_and_found(served, typescript, is_open, tmp_path):
    server, db, _ = served
    schema = "\n".join(
        f"node {name} {{ id: I64 @key  route: String  v: {type} }}"
        for name, (type, _) in CASES.items()
        if type
    )
    graph = db.create_graph("loose" if is_open else "strict", None if is_open else schema)
    written = {}
    for name, (_, values) in CASES.items():
        for route in (each for each in ROUTES if applies(name, each, is_open)):
            rows = [{"id": len(written) + i, "route": route, "v": v} for i, v in enumerate(values)]
            if is_open and name in REFUSED_IF_OPEN:
                with pytest.raises(hedgerow.HedgerowError, match=r"cannot be|Cannot|must"):
                    write(graph, name, route, rows, is_open)
                continue
            write(graph, name, route, rows, is_open)
            for row in rows:
                written[row["id"]] = name, row["v"]
                check_found(graph, name, row, route)

    exports = {}
    for format in ("jsonl", "parquet", "csv"):
        target = tmp_path / ("all.jsonl" if format == "jsonl" else format)
        graph.export(target, format=format)
        exports[format] = reloaded(server, db, f"{graph.name}-{format}", target, graph)
    check_read(served, typescript, graph, written, is_open, **exports)


def reloaded(server, db, name, export, original):
    """The rows of a graph that the command has loaded from an export."""
    copy = db.create_graph(name, None if original.name == "loose" else original.schema().text)
    server.command("load", name, str(export))
    return copy.query(EVERYTHING).rows


def sql(statements):
    password = {"PGPASSWORD": os.environ["TEST_POSTGRES_PASSWORD"], "PGCLIENTENCODING": "UTF8"}
    command = "psql", "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", POSTGRES
    script = ";".join(statements).encode()
    subprocess.run(command, input=script, env=os.environ | password, check=True)


def sql_literal(value):
    match value:
        case bytes():
            return f"'\\x{value.hex()}'"
        case list():
            return f"ARRAY{value}"
    return "'" + cell(value).replace("'", "''") + "'"


@pytest.mark.skipif(not POSTGRES, reason="TEST_POSTGRES names no database")
def test_values_of_postgres_are_equal_and_found(served, typescript):
    db = served[1]
    columns = {name: SQL_TYPES[type] for name, (type, _) in CASES.items() if type}
    sql(
        [
            "CREATE TYPE ab AS ENUM ('a', 'b')",
            *(
                f'CREATE TABLE "{name}" (id bigint PRIMARY KEY, route text, v {type})'
                for name, type in columns.items()
            ),
        ]
    )
    graph = db.create_graph("followed", "typed")
    written = {}
    for route in ("snapshot", "log"):
        rows = [(name, value) for name in columns for value in CASES[name][1]]
        added = dict(enumerate(rows, len(written)))
        written |= added
        inserts = (
            f"""INSERT INTO "{name}" VALUES ({id}, '{route}', {sql_literal(value)})"""
            for id, (name, value) in added.items()
        )
        sql(["BEGIN", *inserts, "COMMIT"])
        if route == "snapshot":
            upstream = hedgerow.Upstream(POSTGRES, os.environ["TEST_POSTGRES_PASSWORD"], "follow")
            source = db.sources.wait(db.sources.add(graph.name, upstream))
            assert source.state == "fresh", source
        deadline = monotonic() + 60
        while graph.query("MATCH (n) RETURN count(*)").scalar() < len(written):
            assert monotonic() < deadline, db.sources.get(graph.name)
            sleep(0.05)
        for id, (name, value) in added.items():
            # The rows of a source are read-only.
            check_found(graph, name, {"id": id, "route": route, "v": value}, route, merges=False)

    check_read(served, typescript, graph, written, False)


def test_values_of_a_source_are_equal_and_found(served):
    server, db, _ = served
    folder = server.home / "files" / "fed"
    folder.mkdir()
    names = [name for name in CASES if applies(name, "parquet", False)]
    rows = {
        name: [{"id": i, "route": name, "v": v} for i, v in enumerate(CASES[name][1])]
        for name in names
    }
    for name in names:
        table(name, rows[name]).write_parquet(folder / f"{name}.parquet")
    graph = db.create_graph("fed", "typed")
    source = db.sources.wait(db.sources.add("fed", hedgerow.Upstream(str(folder))))
    assert source.state == "fresh", source

    for name in names:
        (label,) = graph.query(
            "MATCH (n {id: 0, route: $route}) RETURN labels(n)", rows[name][0]
        ).scalar()
        for row in rows[name]:
            found = graph.query(f"MATCH (n:{label}) WHERE n.v = $v RETURN n.id, n.v", row)
            assert [(id, normal(name, value, False)) for id, value in found] == [
                (row["id"], normal(name, row["v"], False))
            ], (name, row)


def test_command_keeps_the_digits_of_a_decimal(served):
    server, db, _ = served
    graph = db.create_graph("ledger", "node Entry { amount: Decimal(36,18) }")
    amounts = CASES["Exact"][1]
    for amount in amounts:
        create = "CREATE (:Entry {amount: $a})"
        server.command("query", "ledger", create, "-p", f"a={amount}", "--format", "csv")

    assert graph.query("MATCH (e) RETURN e.amount AS a ORDER BY a").column("a") == sorted(amounts)


def test_merge_stores_and_finds_the_digits_in_json(served, tmp_path):
    graph = served[1].create_graph("trees", "node Tree { v: Json }")
    pi = Decimal("3.14159265358979323846")
    for _ in range(2):
        graph.query("MERGE (:Tree {v: {a: $pi}})", {"pi": pi})

    graph.export(tmp_path / "all.jsonl", format="jsonl")
    assert (tmp_path / "all.jsonl").read_text().count(str(pi)) == 1


def test_load_into_an_open_graph_rounds_no_digits(served):
    graph = served[1].create_graph("wallets")
    amounts = {"Long": "12.345678901234567891", "Printed": "0.10000000000000001"}
    for name, amount in amounts.items():
        write(graph, name, "csv", [{"id": len(name), "v": amount}], True)

    assert graph.query("MATCH (n) RETURN n.v ORDER BY n.id").rows == [(amounts["Long"],), (0.1,)]


def test_hour_before_is_an_hour_when_the_clocks_change(served):
    graph = served[1].create_graph("clocks")
    hour = "RETURN (datetime('2026-03-29T12:00[Europe/Vienna]') + $d).hour"

    assert graph.query(hour, {"d": timedelta(hours=-1)}).scalar() == 11


@pytest.mark.parametrize("is_open", [False, True])
def test_import_of_frames_keeps_their_types(served, is_open):
    db, name = served[1], f"frames-{int(is_open)}"
    items = pandas.DataFrame(
        {
            "item_id": [1, 2, 3],
            "price": [Decimal("9.50"), Decimal("120.00"), None],
            "kg": [7.0, 3.0, 5.0],
            "raw": [b"\x00", b"a", b"b"],
            "parts": [2, None, 3],
            "place": [[10.7, 59.9, 0.1]] * 3,
            "embedding": [numpy.array([0.5, 0.25, each], "float32") for each in (1, 2, 3)],
        }
    )
    if is_open:
        db.create_graph(name)
    for _ in range(2):
        db.import_frames(name, {"items": items}, **({"at": "main"} if is_open or _ else {}))
        items["price"] = [Decimal("9.50"), Decimal("120.00"), Decimal("30.25")]

    graph = db.graph(name)
    first = "MATCH (i {item_id: 1}) RETURN i.kg / 2, i.raw, i.parts / 4, i.place, i.embedding"
    assert graph.query(first).rows == [(3.5, b"\x00", 0, [10.7, 59.9, 0.1], [0.5, 0.25, 1.0])]
    assert graph.query("MATCH (i) RETURN max(i.price)").scalar() == 120
    assert is_open or "embedding: Vector(3)" in graph.schema().text
    with pytest.raises(hedgerow.InvalidRequestError, match="column ratio"):
        db.import_frames("ratios", {"rows": [{"id": 1, "ratio": float("inf")}]})


def test_import_of_frames_keeps_the_types_that_the_graph_has(served):
    db = served[1]
    db.import_frames("earlier", {"items": [{"item_id": 1, "price": "9.50 €", "kg": 7}]})
    later = [{"item_id": 2, "price": Decimal("1.50"), "kg": 7.5}]

    db.import_frames("earlier", {"items": later}, at="main")

    found = db.graph("earlier").query("MATCH (i) RETURN i.price, i.kg ORDER BY i.item_id")
    assert found.rows == [("9.50 €", 7), ("1.50", 7.5)]


def test_import_keeps_narrow_wide_and_mixed_values(served):
    db = served[1]
    items = pandas.DataFrame(
        {
            "item_id": [1, 2],
            "share": numpy.array([0.1, 0.5], "float32"),
            "count": numpy.array([2**64 - 1, 1], "uint64"),
            "prices": [[Decimal("1.50")], []],
            "note": ["[1]", ["a"]],
        }
    )

    db.import_frames("widths", {"items": items})

    found = db.graph("widths").query("MATCH (i:Item {share: 0.1}) RETURN i.count, i.prices, i.note")
    assert found.rows == [(2**64 - 1, [Decimal("1.50")], "[1]")]


def test_long_number_is_a_decimal_only_in_a_graph_with_decimals(served):
    server, db, _ = served
    exact = db.create_graph("exact", "node A { n: Decimal(36,18) }")
    plain = db.create_graph("plain")
    for graph in exact, plain:
        create = "UNWIND $list + $n AS n CREATE (:A {n: n})"
        numbers = "-p", "n=3.141592653589793238", "-p", "list=[123456789012345678.12]"
        server.command("query", graph.name, create, *numbers)

    both = "MATCH (a) RETURN a.n AS n ORDER BY n"
    digits = [Decimal("3.141592653589793238"), Decimal("123456789012345678.12")]
    assert exact.query(both).column("n") == digits
    assert plain.query(both).column("n") == list(map(float, digits))
