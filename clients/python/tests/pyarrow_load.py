"""Loads a table that pyarrow wrote as Parquet and as CSV, and compares the values with pyarrow's.

Arguments: the launcher, the data directory of a running node, a directory for the files, and
the number of rows.
"""

import decimal
import random
import subprocess
import sys
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pyarrow
import pyarrow.compute
import pyarrow.csv
import pyarrow.parquet

import hedgerow

SEED = 67
SCHEMA = """node Fact {
    id: Uuid @key  n: I64?  text: String?  day: Date?  at: DateTime?  coarse: DateTime?
    x: F64?  y: F32?  price: Decimal(9,2)?  ok: Bool?  vector: Vector(4)?  local: DateTime?
}"""


def facts(rows: int) -> pyarrow.Table:
    print("seed", SEED)
    dice = random.Random(SEED)
    letters = 'ab ,"\né😀'
    columns: dict[str, tuple[Any, Callable[[], object]]] = {
        "n": (pyarrow.int64(), lambda: dice.randint(-(2**63), 2**63 - 1) >> dice.randrange(64)),
        "text": (pyarrow.string(), lambda: "".join(dice.choices(letters, k=dice.randrange(90)))),
        "day": (pyarrow.date32(), lambda: dice.randint(-700_000, 2_900_000)),
        "at": (pyarrow.timestamp("us", "UTC"), lambda: dice.randint(-(2**55), 2**57)),
        "coarse": (pyarrow.timestamp("ms", "UTC"), lambda: dice.randint(-(2**40), 2**42)),
        "local": (pyarrow.timestamp("us"), lambda: dice.randint(-(2**55), 2**57)),
        "x": (pyarrow.float64(), lambda: dice.gauss(0, 1) * 10.0 ** dice.randint(-200, 9)),
        "y": (pyarrow.float32(), lambda: dice.gauss(0, 100)),
        "price": (pyarrow.decimal128(9, 2), lambda: decimal.Decimal(dice.randrange(10**9)) / 100),
        "ok": (pyarrow.bool_(), lambda: dice.random() < 0.5),
        "vector": (pyarrow.list_(pyarrow.float32()), lambda: [dice.gauss(0, 1) for _ in range(4)]),
    }
    table = {"id": sorted(str(uuid.UUID(int=dice.getrandbits(128))) for _ in range(rows))}
    for name, (kind, value) in columns.items():
        values = [value() if dice.random() < 0.9 else None for _ in range(rows)]
        table[name] = pyarrow.array(values, kind)
    return pyarrow.table(table)


def main(launcher: str, data: str, folder: Path, rows: int) -> None:
    table = facts(rows)
    pyarrow.parquet.write_table(table, folder / "facts.parquet", row_group_size=7_000)
    vectors = [None if each is None else str(each) for each in table["vector"].to_pylist()]
    flat = table.drop_columns("vector").append_column("vector", pyarrow.array(vectors))
    pyarrow.csv.write_csv(flat, folder / "facts.csv")
    with hedgerow.connect(data=data) as db:
        for kind in ("parquet", "csv"):
            graph = db.create_graph(f"facts-{kind}-{rows}", SCHEMA)
            mapping = f"Fact={folder}/facts.{kind}"
            load = [launcher, "--data", data, "load", graph.name, "--node", mapping]
            subprocess.run([*load, "--time-zone", "+02:00"], check=True)
            graph.export(folder / kind, format="parquet")
            found = pyarrow.parquet.read_table(folder / kind / "nodes" / "Fact")
            for name in table.column_names:
                values = found[name].to_pylist()
                values = [str(each) for each in values] if name == "id" else values
                given = table[name]
                if name == "local":
                    given = pyarrow.compute.assume_timezone(given, "Etc/GMT-2")
                assert values == given.to_pylist(), f"{name} of {kind}"


main(sys.argv[1], sys.argv[2], Path(sys.argv[3]), int(sys.argv[4]))
