"""Exports as pyarrow and DuckDB read them."""

from __future__ import annotations

import pickle
import subprocess
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from conftest import ROOT, Server

import hedgerow

READ = """
import pickle, sys, duckdb, pyarrow.parquet
folder, sql = sys.argv[1:]
found = duckdb.sql(sql)
duck = [dict(zip(found.columns, row)) for row in found.fetchall()]
pickle.dump((pyarrow.parquet.read_table(folder).to_pylist(), duck), sys.stdout.buffer)
"""

TIME = datetime(1969, 12, 31, 23, 59, 59, 999999, UTC)
COLUMNS: dict[str, tuple[str, str, Any]] = {
    "text": ("String", "VARCHAR", 'a,"b"\n\U0001f600'),
    "empty": ("String", "VARCHAR", ""),
    "flag": ("Bool", "BOOLEAN", False),
    "i32": ("I32", "INTEGER", -(2**31)),
    "i64": ("I64", "BIGINT", -(2**63)),
    "u32": ("U32", "UINTEGER", 2**32 - 1),
    "u64": ("U64", "UBIGINT", 2**64 - 1),
    "f32": ("F32", "FLOAT", 1.5),
    "f64": ("F64", "DOUBLE", 0.1 + 0.2),
    "exact": ("Decimal(38,18)", "DECIMAL(38,18)", Decimal("-12345678901234567890.1234567890123")),
    "day": ("Date", "DATE", date(1, 1, 1)),
    "time": ("DateTime", "TIMESTAMPTZ", TIME),
    "uuid": ("Uuid", "VARCHAR", "123e4567-e89b-12d3-a456-426614174000"),
    "json": ("Json", "VARCHAR", '{"a":[1,null]}'),
    "blob": ("Blob", "VARCHAR", b"\x00\xff"),
    "vector": ("Vector(2)", "FLOAT[]", [0.25, -2.0]),
    "times": ("[DateTime]", "TIMESTAMPTZ[]", [TIME, TIME]),
    "none": ("[I64]", "BIGINT[]", []),
}


def read(folder: Path, sql: str = "") -> Any:
    """The rows of a directory of Parquet files by pyarrow, and those of a query by DuckDB."""
    python = ROOT / "testing/compatibility/target/readers/bin/python"
    sql = sql or f"FROM '{folder}/*.parquet'"
    return pickle.loads(subprocess.check_output([python, "-c", READ, folder, sql]))


def test_other_readers_see_equal_values(
    db: hedgerow.Client, server: Server, tmp_path: Path
) -> None:
    properties = " ".join(f"{name}: {column[0]}?" for name, column in COLUMNS.items())
    graph = db.create_graph(
        "exported", f"node T {{ id: I64 @key {properties} }} edge E: T -> T edge Unused: T -> T"
    )
    rows = [
        {"id": 1, **{name: column[2] for name, column in COLUMNS.items()}},
        {"id": 2, **dict.fromkeys(COLUMNS)},
    ]
    graph.load({"T": rows}, {"E": [{"from": 1, "to": 2}]})

    graph.export(tmp_path, format="parquet")
    graph.start_export(str(server.home / "exports/csv"), format="csv").wait()

    assert read(tmp_path / "nodes/T") == (rows, rows)
    assert read(tmp_path / "edges/E") == ([{"src": 1, "dst": 2}],) * 2
    assert read(tmp_path / "edges/Unused") == ([], [])
    types = {name: column[1] for name, column in COLUMNS.items()}
    csv = (
        "SELECT * REPLACE (from_base64(blob) AS blob) FROM read_csv("
        f"'{server.home}/exports/csv/nodes/T/*.csv', types={types}, allow_quoted_nulls=false)"
    )
    assert read(tmp_path / "nodes/T", csv) == (rows, rows)
    with pytest.raises(FileExistsError):
        graph.export(tmp_path, format="csv")
