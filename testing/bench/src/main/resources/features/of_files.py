"""Imports and exports."""

from pathlib import Path

import pandas as pd
import pyarrow as pa
from people import Data, one
from servers import NAMES
from steps import Case, same, total, workload


def next_release(d: Data) -> tuple[pd.DataFrame, Path]:
    people, folder = d.people.assign(score=d.people.score + (d.people.index % 100 == 0)), d.path()
    folder.mkdir()
    people.to_csv(folder / "person.csv", index=False)
    return people, folder / "person.csv"


@workload
def imports(c: Case) -> None:
    d, db, (people, file), at = c.data, c.server.db, next_release(c.data), c.branch()
    with c.step("load again, 1 % changed"):
        c.load(c.graph, people, at)
        same(total(c.graph, at), people.score.sum())
    name = next(NAMES) if c.typed else db.create_graph(next(NAMES)).name
    refs = {"knows.csv": {"from": "person.csv", "to": "person.csv"}}
    with c.step("import (for comparison)"):
        db.import_files(name, *d.files, refs=refs, **({} if c.typed else {"at": "main"}))
        same(total(db.graph(name)), d.total)
    with c.step("import again, 1 % changed"):
        db.import_files(name, file, d.files[1], at="main", sync=True)
        same(total(db.graph(name)), people.score.sum())


@workload
def imports_peer(c: Case) -> None:
    d, (people, file) = c.data, next_release(c.data)
    assert d.files  # Writing them is no part of a step.
    for name in ("load (for comparison)", "import (for comparison)"):
        with c.step(name, "LadybugDB"):
            d.ladybug()
    for name, person, knows in (
        ("load again, 1 % changed", "new_people", "new_knows"),
        ("import again, 1 % changed", f"'{file}'", f"'{d.files[1]}'"),
    ):
        sql = d.duckdb()
        sql.register("new_people", pa.table(people)).register("new_knows", pa.table(d.knows))
        with c.step(name, "DuckDB"):
            sql.execute(
                f"MERGE INTO person USING (FROM {person} EXCEPT FROM person) USING (id) "
                "WHEN MATCHED THEN UPDATE WHEN NOT MATCHED THEN INSERT"
            )
            sql.execute(
                f'MERGE INTO knows USING (FROM {knows} EXCEPT FROM knows) USING ("from", "to") '
                "WHEN MATCHED THEN UPDATE WHEN NOT MATCHED THEN INSERT"
            )
            same(one(sql, "SELECT sum(score) FROM person"), people.score.sum())


@workload
def exports(c: Case) -> None:
    import pyarrow.parquet

    c.ensure_loaded()
    for format in ("parquet", "csv", "jsonl"):
        with c.step("export " + format):
            c.graph.export(path := c.data.path(), format=format)
        files = [path] if format == "jsonl" else list(path.rglob("*." + format))
        rows = sum(
            pyarrow.parquet.read_metadata(f).num_rows
            if format == "parquet"
            else f.read_bytes().count(b"\n") - (format == "csv")
            for f in files
        )
        assert 0 <= rows - 4 * c.data.n <= 1, rows


@workload
def exports_peer(c: Case) -> None:
    sql = c.data.duckdb()
    for format in ("parquet", "csv", "jsonl"):
        with c.step("export " + format, "DuckDB"):
            for table in ("person", "knows"):
                sql.execute(f"COPY {table} TO '{c.data.path('.' + format)}'")
