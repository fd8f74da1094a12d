"""Loads lists of numbers from each kind of frame, packed and as JSON, with the same outcome.

The argument is the data directory of a running node.
"""

import io
import json
import math
import random
import sys
from unittest.mock import patch

import numpy
import pandas
import polars
import pyarrow as pa

import hedgerow
from hedgerow import _tables

F32, F64 = pa.list_(pa.float32()), pa.list_(pa.float64())
#: The type on the wire, the type of Arrow, and the rows.
CASES = {
    "single": ("float32", F32, [[0.1, -0.0], None, [3e38, 1e-45]]),
    "half": ("float32", pa.list_(pa.float16()), [[0.5, -2.0], None, [1.0, 3.25]]),
    "double": ("float64", F64, [[0.1, 1 / 3], None, [12345678.0, -0.0]]),
    "whole": ("float64", pa.large_list(pa.float64()), [[1.0, 2.0], [0.0, -7.0]]),
    "halfway between floats": ("float64", F64, [[1 + 2**-24, 1 + 3 * 2**-24], [0.5, 2.0]]),
    "beyond floats": ("float64", F64, [[1.0, 2.0], [1.5e300, 0.0]]),
    "fixed": ("float32", pa.list_(pa.float32(), 2), [[0.1, 0.2], None, [0.3, 0.4]]),
    "ragged": ("float64", F64, [[], [0.5], None, [0.5, 1.5, 2.5]]),
    "small integers": ("int64", pa.list_(pa.int8()), [[1, -2], None, [0, 127]]),
    "large integers": ("int64", pa.list_(pa.int64()), [[2**63 - 1, -(2**63)], []]),
    "unsigned": (None, pa.list_(pa.uint64()), [[2**64 - 1, 1], [2, 3]]),
    "NaN": (None, F32, [[0.5, math.nan], [0.5, 1.5]]),
    "infinite": (None, F64, [[0.5, math.inf], [-math.inf, 1.5]]),
    "null element": (None, F64, [[0.5, None], [0.5, 1.5]]),
    "empty": (None, F64, [[], None, []]),
    "booleans": (None, pa.list_(pa.bool_()), [[True, False], [False, True]]),
}
TYPES = ["Vector(2)", "[F32]", "[F64]", "[I64]", "[Decimal(12,2)]", "Json", "F64", None]


def frames(kind, rows):
    # A slice has an offset into its buffers.
    table = pa.table({"id": range(-1, len(rows)), "v": pa.array([rows[0], *rows], kind)}).slice(1)
    yield table
    yield table.to_pandas()
    yield table.to_pandas(types_mapper=pandas.ArrowDtype)
    yield polars.from_arrow(table)


def outcome(graph, frame):
    graph.query("MATCH (t:T) DELETE t")
    try:
        graph.load({"T": frame})
    except hedgerow.HedgerowError as error:
        return type(error), str(error)
    return repr(graph.query("MATCH (t:T) RETURN t.v ORDER BY t.id").rows)


def wire_type(frame):
    file = io.BytesIO()
    _tables.write_labelled("type", "T", frame, file)
    column = json.loads(file.getvalue())["columns"]["v"]
    return column["type"] if isinstance(column, dict) else None


def as_json():
    return patch.multiple(_tables, lists_json=lambda _: None, _arrow_lists=lambda _: None)


def compare_with_json(db):
    for number, type in enumerate(TYPES):
        graph = db.create_graph(f"lists{number}", type and f"node T {{ id: I64 @key  v: {type}? }}")
        for name, (_, kind, rows) in CASES.items():
            # The kinds of frames differ only in the client.
            for frame in list(frames(kind, rows))[: 1 if type else 4]:
                with as_json():
                    expected = outcome(graph, frame)
                assert (found := outcome(graph, frame)) == expected, (name, type, found, expected)


def load_many_batches(db):
    dice = random.Random(5)
    points = numpy.random.default_rng(5).normal(size=(1500, 384)).astype("float32")
    rows = [None if dice.random() < 0.1 else each for each in points.tolist()]
    table = pa.table({"id": range(len(rows)), "v": pa.array(rows, pa.list_(pa.float32(), 384))})
    for name, schema in (("typed", "node T { id: I64 @key  v: Vector(384)? }"), ("open", None)):
        graph = db.create_graph(f"embeddings-{name}", schema)
        graph.load({"T": table})
        found = graph.query("MATCH (t:T) RETURN t.v ORDER BY t.id").column("t.v")
        assert (pa.array(found, F32).to_pylist() if schema else found) == rows
        for frame in (table.to_pandas(), polars.from_arrow(table), table.to_pylist()):
            assert not graph.load({"T": frame}).counts


def load_lists_as_keys(db):
    graph = db.create_graph("list-keys", "node T { a: I64  b: I64  @key(a, b) } edge E: T -> T")
    ends = pa.table({"from": [[1, 2], [3, 4]], "to": [[3, 4], [3, 4]]})
    graph.load({"T": pa.table({"a": [1, 3], "b": [2, 4]})}, {"E": ends})
    assert graph.query("MATCH (s)-->(t) RETURN s.b, t.a ORDER BY s.b").rows == [(2, 3), (4, 3)]


for name, (wire, kind, rows) in CASES.items():
    arrow, *others = map(wire_type, frames(kind, rows))
    assert arrow == wire, name
    assert all(bool(each) == bool(wire) for each in others), name

with hedgerow.connect(data=sys.argv[1]) as db:
    compare_with_json(db)
    load_many_batches(db)
    load_lists_as_keys(db)
