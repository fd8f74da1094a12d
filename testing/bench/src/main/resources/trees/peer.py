"""DoltLite for `bench trees`: each line of the input is an SQL statement, each line of the output its rows.

An answer begins with the CPU time of all statements so far, in nanoseconds. An empty line reopens the database.
"""

import sys
import time

import doltlite  # noqa: F401  It replaces the library below sqlite3.
import sqlite3

database = sqlite3.connect(sys.argv[1], isolation_level=None)
nanos = 0
for statement in sys.stdin:
    if not statement.strip():
        database.close()
        database = sqlite3.connect(sys.argv[1], isolation_level=None)
    begin = time.process_time_ns()
    rows = database.execute(statement).fetchall()
    nanos += time.process_time_ns() - begin
    print(nanos, str([list(row) for row in rows]).replace("None", "null"), flush=True)
