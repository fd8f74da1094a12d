"""The generated data, and the peers that hold it."""

import datetime
import functools
import json
import shutil
import sqlite3
import uuid
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
from servers import NAMES

SCHEMA = """node Person {
  id: String @key  name: String  email: String  city: String @index
  bio: String  born: Date  score: I32
}
edge KNOWS: Person -> Person { since: Date  weight: F64 }"""


class Data:
    """`n` people in communities of 100, and the peers that hold them."""

    def __init__(self, n: int, seed: int, folder: Path) -> None:
        self.n, self.fifth, self.folder, self.random = (
            n,
            n // 5,
            folder,
            np.random.default_rng(seed),
        )
        r = self.random
        self.words = np.array(
            ["".join(letters) for letters in r.choice(list("abcdefghiklmnoprstuw"), (5000, 7))]
        )

        def days(count):
            return pd.array(
                [
                    datetime.date(1960, 1, 1) + datetime.timedelta(int(d))
                    for d in r.integers(0, 20000, count)
                ],
                pd.ArrowDtype(pa.date32()),
            )

        self.ids = [str(uuid.UUID(bytes=r.bytes(16), version=4)) for _ in range(n)]
        self.people = pd.DataFrame(
            {
                "id": self.ids,
                "name": [" ".join(w) for w in r.choice(self.words, (n, 2))],
                "email": [f"user{i}@example.org" for i in range(n)],
                "city": r.choice(self.words[:200], n),
                "bio": [
                    " ".join(w) for w in self.words[(5000 * r.random((n, 12)) ** 3).astype(int)]
                ],
                "born": days(n),
                "score": r.integers(0, 1000, n),
            }
        )
        source = np.repeat(np.arange(n), 4)
        target = np.where(
            r.random(4 * n) < 0.8,
            np.minimum(source // 100 * 100 + r.integers(0, 100, 4 * n), n - 1),
            r.integers(0, n, 4 * n),
        )
        self.pairs = r.permutation(np.unique(np.c_[source, target][source != target], axis=0))[
            : 3 * n
        ]
        ends = np.array(self.ids)[self.pairs]
        self.knows = pd.DataFrame(
            {
                "from": ends[:, 0],
                "to": ends[:, 1],
                "since": days(3 * n),
                "weight": r.integers(1, 1000, 3 * n) / 8,
            }
        )
        self.total = int(self.people.score.sum())

    def path(self, suffix: str = "") -> Path:
        return self.folder / (next(NAMES) + suffix)

    @functools.cached_property
    def files(self) -> tuple[Path, Path]:
        folder = self.path()
        folder.mkdir()
        self.people.to_csv(folder / "person.csv", index=False)
        self.knows.to_csv(folder / "knows.csv", index=False)
        return folder / "person.csv", folder / "knows.csv"

    def duckdb(self) -> Any:
        import duckdb

        sql = duckdb.connect(str(self.path(".duckdb")), config={"threads": 1})
        sql.from_arrow(pa.table(self.people)).create("person")
        sql.from_arrow(pa.table(self.knows)).create("knows")
        sql.execute("CHECKPOINT")
        return sql

    def ladybug(self, path: Path | None = None) -> Any:
        import ladybug

        cypher = ladybug.Connection(
            ladybug.Database(
                str(path or self.path(".lbug")), max_num_threads=1, buffer_pool_size=1 << 30
            )
        )
        cypher.execute(
            "CREATE NODE TABLE Person (id STRING PRIMARY KEY, name STRING, email STRING, "
            "city STRING, bio STRING, born DATE, score INT64)"
        )
        cypher.execute("CREATE REL TABLE KNOWS (FROM Person TO Person, since DATE, weight DOUBLE)")
        for table, file in zip(("Person", "KNOWS"), self.files, strict=False):
            cypher.execute(f"COPY {table} FROM '{file}' (header=true)")
        return cypher

    @functools.cached_property
    def dolt_file(self) -> Path:
        sql = sqlite3.connect(path := self.path(".db"), isolation_level=None)
        sql.executescript("""
            CREATE TABLE person (id TEXT PRIMARY KEY, name TEXT, email TEXT, city TEXT, bio TEXT,
                born TEXT, score INT);
            CREATE TABLE knows (a TEXT, b TEXT, since TEXT, weight REAL, PRIMARY KEY (a, b));
            BEGIN""")
        sql.executemany(
            "INSERT INTO person VALUES (?,?,?,?,?,?,?)",
            self.people.astype({"born": str}).sort_values("id").values.tolist(),
        )
        sql.executemany(
            "INSERT INTO knows VALUES (?,?,?,?)",
            self.knows.astype({"since": str}).sort_values(["from", "to"]).values.tolist(),
        )
        sql.execute("COMMIT")
        sql.executescript(
            "CREATE INDEX city ON person (city); CREATE INDEX back ON knows (b); "
            "SELECT dolt_commit('-Am', 'load')"
        )
        sql.close()
        return path

    def dolt(self) -> sqlite3.Connection:
        return sqlite3.connect(shutil.copy(self.dolt_file, self.path(".db")), isolation_level=None)


def dolt_bump(sql: sqlite3.Connection, ids: list[str], by: int = 1) -> str:
    sql.execute(
        "UPDATE person SET score = score + ? WHERE id IN (SELECT value FROM json_each(?))",
        (by, json.dumps(ids)),
    )
    return one(sql, "SELECT dolt_commit('-Am', 'change')")


def one(sql: Any, statement: str, *parameters: Any) -> Any:
    return sql.execute(statement, parameters).fetchone()[0]
