"""Compares the wheels with LadybugDB as libraries of a Python program. LibraryBench runs it, on Linux.

Each system gets a new process and a new directory in each round, so Hedgerow's JIT compiler counts. CPU time and memory
are those of Python and of all processes below it. The figures are medians of three rounds, after one that fills caches.
"""
import ctypes
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).parent
ROWS, LINKS, CALLS, ROUNDS = 200_000, 1_500_000, 1_000, 3
COUNT = "MATCH (i:Item) RETURN count(i)"
PR_SET_CHILD_SUBREAPER = 36


class Hedgerow:
    def __init__(self, folder, is_typed):
        import hedgerow
        self.db = hedgerow.open(folder)
        self.graph = self.db.create_graph("g", "node Item { id: I64 @key  name: String  score: F64 }" if is_typed else None)
        if not is_typed:
            self.graph.query("CREATE CONSTRAINT FOR (i:Item) REQUIRE i.id IS UNIQUE")

    def rows(self, cypher, **parameters):
        return [list(row) for row in self.graph.query(cypher, parameters)]

    def load(self, frame):
        self.graph.load({"Item": frame})

    def frame(self, cypher):
        return self.graph.query(cypher).to_pandas()

    def import_files(self):
        self.db.import_files("web", HERE / "pages.csv", HERE / "links.csv")
        self.graph = self.db.graph("web")


class Ladybug:
    def __init__(self, folder):
        import ladybug
        self.db = ladybug.Database(folder)
        self.execute = ladybug.Connection(self.db).execute
        self.execute("CREATE NODE TABLE Item(id INT64 PRIMARY KEY, name STRING, score DOUBLE)")

    def rows(self, cypher, **parameters):
        return self.execute(cypher, parameters).get_all()

    def load(self, frame):
        self.execute("COPY Item FROM $frame", {"frame": frame})

    def frame(self, cypher):
        return self.execute(cypher).get_as_df()

    def import_files(self):
        self.execute("CREATE NODE TABLE Page(id INT64 PRIMARY KEY, name STRING)")
        self.execute("CREATE REL TABLE Link(FROM Page TO Page)")
        self.execute(f"COPY Page FROM '{HERE}/pages.csv' (header=true)")
        self.execute(f"COPY Link FROM '{HERE}/links.csv' (header=true)")


def usage():
    """CPU seconds and resident MB of this process and its descendants, from proc_pid_stat(5)."""
    stats = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        try:
            stats[int(file.parent.name)] = [int(field) for field in file.read_text().rsplit(")", 1)[1].split()[1:]]
        except OSError:
            pass  # The process has ended.
    family = [os.getpid()]
    for pid in family:
        family += [child for child, stat in stats.items() if stat[0] == pid]
    return (sum(sum(stats[pid][10:14]) for pid in family) / os.sysconf("SC_CLK_TCK"),
            sum(stats[pid][20] for pid in family) * os.sysconf("SC_PAGE_SIZE") / 1e6)


def measure(system, folder):
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)  # The server detaches itself, and must stay a descendant.
    begin = time.perf_counter()
    db = Ladybug(folder) if system == "LadybugDB" else Hedgerow(folder, system == "typed")
    assert db.rows(COUNT) == [[0]]
    figures = {"first answer, elapsed s": time.perf_counter() - begin, "memory, MB": usage()[1]}

    def step(name, expected, work):
        time.sleep(2)  # The compilers finish the work of the last step.
        before = usage()[0]
        assert work() == expected, f"{system} has another answer in: {name}"
        figures[name + ", CPU s"] = usage()[0] - before

    def insert():
        for i in range(CALLS):
            db.rows("CREATE (:Item {id: $id, name: 'new', score: 0.5})", id=ROWS + i)
        return db.rows(COUNT)

    import pandas
    names = pandas.Series([f"item {i}" for i in range(ROWS)], dtype=object)
    frame = pandas.DataFrame({"id": range(ROWS), "name": names, "score": [i % 977 / 8 for i in range(ROWS)]})
    keys = random.Random(1).sample(range(ROWS), CALLS)
    step("frame in", [[ROWS]], lambda: db.load(frame) or db.rows(COUNT))
    step("frame out", (ROWS, 3), lambda: db.frame("MATCH (i:Item) RETURN i.id, i.name, i.score").shape)
    step("point queries", [[[f"item {key}"]] for key in keys],
         lambda: [db.rows("MATCH (i:Item {id: $id}) RETURN i.name", id=key) for key in keys])
    step("single inserts", [[ROWS + CALLS]], insert)
    if system != "open":  # Tables become a typed graph.
        step("import of CSV", [[LINKS]], lambda: db.import_files() or db.rows("MATCH ()-[l:Link]->() RETURN count(l)"))
    db.db.close()
    return figures


def main():
    pairs = random.Random(1).sample(range(ROWS * ROWS), LINKS)
    (HERE / "pages.csv").write_text("id,name\n" + "".join(f"{i},page {i}\n" for i in range(ROWS)))
    (HERE / "links.csv").write_text("source,target\n" + "".join(f"{i // ROWS},{i % ROWS}\n" for i in pairs))
    runs = {"typed": [], "open": [], "LadybugDB": []}
    for _ in range(1 + ROUNDS):
        for system, figures in runs.items():
            with tempfile.TemporaryDirectory(dir=HERE) as folder:
                figures.append(json.loads(subprocess.check_output([sys.executable, __file__, system, folder + "/db"])))
    print(" " * 26 + "".join(f"{system:>11}" for system in runs))
    for name in runs["typed"][0]:
        medians = (statistics.median(run.get(name, float("nan")) for run in each[1:]) for each in runs.values())
        print(f"{name:26}" + "".join(f"{median:11.2f}" for median in medians))


if __name__ == "__main__":
    print(json.dumps(measure(*sys.argv[1:]))) if sys.argv[1:] else main()
