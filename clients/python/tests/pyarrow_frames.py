"""Sends tables of Arrow through a typed and an open graph.

Arguments: the data directory of a running node, and the schema.
"""

import datetime
import sys

import pandas
import pyarrow as pa

import hedgerow

PAIRS = {
    "n": (pa.int64(), 2**63 - 1, -(2**63)),
    "x": (pa.float64(), 0.1, -1e300),
    "ok": (pa.bool_(), True, False),
    "s": (pa.string(), "é😀", ""),
    "day": (pa.date32(), datetime.date(1969, 12, 31), datetime.date(2024, 2, 29)),
    "at": (pa.timestamp("us", "Europe/London"), 1_769_860_800_123_456, -1),
    "b": (pa.binary(), b"\0\xff", b""),
    "l": (pa.list_(pa.int64()), [1, 2], []),
}
ONLY_OPEN = {
    "local": (pa.timestamp("ns"), 1, -1),
    "fixed": (pa.timestamp("us", "+05:30"), 1, 2),
    "clock": (pa.time64("us"), 1, 2),
    "d": (pa.duration("us"), -1, 2**40),
}

with hedgerow.connect(data=sys.argv[1]) as db:
    for name, schema in (("typed", sys.argv[2]), ("open", None)):
        graph = db.create_graph(f"arrow-{name}", schema)
        pairs = PAIRS | ({} if schema else ONLY_OPEN)
        arrays = {k: pa.array([None, *pair] * 500, kind) for k, (kind, *pair) in pairs.items()}
        # Slices have offsets into their buffers.
        whole = pa.table({"id": range(1500), **arrays})
        table = pa.concat_tables([whole.slice(1, 10), whole.slice(11)])
        graph.load({"T": table})
        assert not graph.load({"T": table.to_pandas(types_mapper=pandas.ArrowDtype)}).counts
        names = ", ".join(f"t.{each} AS {each}" for each in table.column_names)
        got = graph.query(f"MATCH (t:T) RETURN {names} ORDER BY id").to_arrow()
        if schema:
            table = table.set_column(6, "at", table["at"].cast(pa.timestamp("us", "UTC")))
        assert got.equals(table), (got, table)
        try:
            graph.load({"T": pa.table([[1], [2], [3]], ["id", "n", "n"])})
        except hedgerow.InvalidRequestError:
            continue
        raise AssertionError("one of two columns with the same name was dropped")
