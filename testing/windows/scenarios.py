"""Uses the installed wheels on Windows, or under Wine. It needs only the standard library."""

import ctypes
import itertools
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import unittest
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import hedgerow
from hedgerow import _platform

COMMAND = Path(sys.executable).with_name("hedgerow.exe")
FLIGHTS = Path(__file__).resolve().parents[2] / "examples" / "flights"
KILLS = 50
WRITERS = 3
#: Sends Ctrl-C to the console of a process, as its user would.
CTRL_C = """
import ctypes, sys
kernel = ctypes.windll.kernel32
kernel.FreeConsole()
assert kernel.AttachConsole(int(sys.argv[1]))
kernel.SetConsoleCtrlHandler(None, True)
assert kernel.GenerateConsoleCtrlEvent(0, 0)
"""


def column(graph: hedgerow.Graph, cypher: str) -> list[Any]:
    return [row[0] for row in graph.query(cypher).rows]


@contextmanager
def running(*command: str | Path) -> Iterator[subprocess.Popen[str]]:
    """A process with a console of its own."""
    with subprocess.Popen(
        command,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        encoding="utf-8",
        creationflags=subprocess.CREATE_NO_WINDOW,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def tool(agent: subprocess.Popen[str], name: str, **arguments: object) -> Any:
    call = {"method": "tools/call", "params": {"name": name, "arguments": arguments}}
    print(json.dumps({"jsonrpc": "2.0", "id": 1, **call}), file=agent.stdin, flush=True)
    result = json.loads(agent.stdout.readline())["result"]
    assert not result.get("isError"), result
    return result["structuredContent"]


class Windows(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="Ελένη & 数据 "))
        self.data = self.folder / "my data"
        # The deletion fails if a process has kept a file.
        self.addCleanup(shutil.rmtree, self.folder)

    def command(self, *words: str | Path, fails: bool = False) -> str:
        done = subprocess.run(
            [COMMAND, *words], cwd=self.folder, input=b"", capture_output=True, check=False
        )
        output = (done.stdout + done.stderr).decode()
        self.assertEqual(done.returncode != 0, fails, output)
        return output

    def pid(self) -> int:
        return json.loads((self.data / "server.json").read_bytes())["pid"]

    def assert_ends(self, pid: int) -> None:
        self.assertFalse(_platform._runs_after(pid, 60_000))

    @contextmanager
    def server(self) -> Iterator[subprocess.Popen[str]]:
        with running(COMMAND, "up", "--data", self.data, "--port", "0", "--bolt-port", "0") as up:
            self.assertTrue(any("listening on" in line for line in up.stdout))
            pid = self.pid()
            yield up
        self.assert_ends(pid)

    def test_agents_share_a_memory_over_mcp(self) -> None:
        memory = [COMMAND, "mcp", "--memory", "--open", self.data, "--as"]
        with running(*memory, "robin") as robin:
            tool(robin, "remember", facts=[{"text": "Анна likes tea."}])
            review, pid = tool(robin, "propose", message="Tea")["review"], self.pid()
            with running(*memory, "wren") as wren:
                self.assertNotIn("Анна", str(tool(wren, "recall", query="tea")))
                # The server outlives the client that has started it.
                robin.kill()
                self.command("review", "merge", "memory", review, "--open", self.data)
                self.assertIn("Анна", str(tool(wren, "recall", query="tea")))
                self.assertEqual(self.pid(), pid)
                wren.communicate()
        self.assert_ends(pid)

    def test_import_survives_backup_and_restore(self) -> None:
        with self.server():
            files = [FLIGHTS / "airports.csv", FLIGHTS / "flights-airport.csv"]
            self.command("import", "sky", *files, "--yes")
            self.command("backup", "create", self.folder / "backup")
        self.command("backup", "restore", "backup", "--data", "restored")
        with hedgerow.open(self.folder / "restored") as db:
            self.assertEqual(column(db.graph("sky"), "MATCH ()-[f]->() RETURN count(f)"), [5366])

    def test_bulk_load_is_merged_dumped_and_backed_up(self) -> None:
        table, archive = self.folder / "notes.csv", self.folder / "archive"
        archive.mkdir()
        rows = (f"{uuid.UUID(int=i)},{f'word{i} ' * 40}\n" for i in range(50_000))
        table.write_text("id,text\n" + "".join(rows))
        with hedgerow.open(self.data, archive_location=archive) as db:
            db.import_files("notes", table)
            with db.graph("notes").branch("edit") as draft:
                draft.query("MATCH (n) WITH n LIMIT 100 DELETE n")
            db.graph("notes").dump(self.folder / "dump")
            db.load_dump("copy", self.folder / "dump")
            db.back_up_cell().wait()
            db.check_cell_backup().wait()
            db.graph("notes").delete(purge=True).wait()
        with hedgerow.open(self.data) as db:
            self.assertEqual(column(db.graph("copy"), "MATCH (n) RETURN count(n)"), [49_900])
            zoned = column(db.graph("copy"), "RETURN datetime('2026-01-01T12:00[Europe/Berlin]')")
            self.assertEqual(zoned[0].tzname(), "CET")

    def test_arguments_arrive_unchanged(self) -> None:
        (self.folder / "a file for the wildcard").touch()
        for word in ["*", 'a\\"b" %PATH% ^& 数据 🌳\\', "@file"]:
            self.assertIn(f"'{word}' is not a command", self.command(word, fails=True))

    def test_ctrl_c_stops_a_server_cleanly(self) -> None:
        with self.server() as up:
            with self.assertRaises(hedgerow.ConflictError):
                hedgerow.open(self.data)
            subprocess.run([sys.executable, "-c", CTRL_C, str(up.pid)], check=True)
            self.assertEqual(up.wait(60), 0)
        self.assertFalse((self.data / "server.json").exists())

    def test_ctrl_c_of_a_client_spares_the_node_which_ends_with_the_last_one(self) -> None:
        with running(COMMAND, "mcp", "--memory", "--open", self.data, "--as", "robin") as agent:
            tool(agent, "recall", query="tea")
            pid = self.pid()
            with hedgerow.open(self.data) as db:
                subprocess.run([sys.executable, "-c", CTRL_C, str(agent.pid)], check=True)
                agent.wait(60)
                db.create_graph("still")
                self.assertEqual(self.pid(), pid)
        self.assertFalse(_platform.is_alive(pid))

    def test_reserved_names_are_exported_and_archived(self) -> None:
        archive, export = self.folder / "archive", self.folder / "export"
        archive.mkdir()
        schema = "".join(f"node {name} {{ id: I64 @key }}\n" for name in ["Aux", "AUX", "Nul"])
        with hedgerow.open(self.data, archive_location=archive) as db:
            graph = db.create_graph("con", schema)
            graph.query("CREATE (:Aux {id: 1}), (:AUX {id: 2}), (:Nul {id: 3})")
            graph.storage.hibernate().wait()
            graph.storage.wake()
            db.back_up_cell().wait()
            db.check_cell_backup().wait()
            self.command("export", "con", "--format=parquet", "--to", export, "--open", self.data)
            copy = db.create_graph("prn", schema)
            self.command("load", "prn", export, "--open", self.data)
            self.assertEqual(column(copy, "MATCH (n) RETURN n.id ORDER BY n.id"), [1, 2, 3])

    def test_erasure_deletes_mapped_and_open_files(self) -> None:
        with hedgerow.open(self.data) as db:
            graph = db.create_graph("notes", "node Note { id: I64 @key  text: String @index(text) }")
            graph.load({"Note": [{"id": i, "text": f"word{i} " * 20} for i in range(20_000)]})
            self.assertEqual(len(graph.search("word7")), 1)
            segments = list(self.data.rglob("segments_*"))
            self.assertTrue(segments)
            graph.erase("Note", 7).wait()
            self.assertEqual([each for each in segments if each.exists()], [])
            self.assertEqual(len(graph.search("word7")), 0)
            graph.delete(purge=True).wait()

    def test_load_csv_reads_only_its_folders(self) -> None:
        allowed = self.folder / "csv"
        allowed.mkdir()
        for folder in [allowed, self.folder]:
            (folder / "a.csv").write_text("x\n")
        with hedgerow.open(self.data, csv_directories=allowed) as db:
            graph = db.create_graph("g")
            cypher = "LOAD CSV FROM '{}' AS line RETURN line[0]".format
            for url in ["file:///a.csv", (allowed / "a.csv").as_uri()]:
                self.assertEqual(column(graph, cypher(url)), ["x"])
            outside = (self.folder / "a.csv").as_uri().removeprefix("file:///")
            for path in [outside, "..%5Ca.csv", "%5C%5Chost%5Cshare%5Ca.csv", "a.csv::$DATA"]:
                with self.assertRaisesRegex(hedgerow.HedgerowError, "not found in the directories allowed"):
                    graph.query(cypher("file:///" + path))

    def test_what_cannot_run_says_so(self) -> None:
        for words in [["cluster", "init"], ["up", "--join", "http://127.0.0.1:1"]]:
            self.assertIn("do not run on Windows", self.command(*words, fails=True))
        with self.assertRaisesRegex(hedgerow.ServerError, "emoji"):
            hedgerow.open(self.folder / "🌳")

    def test_kills_lose_no_acknowledged_write(self) -> None:
        seed = int(os.environ.get("SEED", random.randrange(1 << 32)))
        print(f"SEED={seed}", flush=True)
        chance, ids, acknowledged = random.Random(seed), itertools.count(), set[int]()

        def write(graph: hedgerow.Graph, until: int, pid: int, killing: threading.Lock) -> None:
            # The others are in the middle of their writes when one of them kills the server.
            while not killing.locked():
                id_ = next(ids)
                try:
                    graph.query("CREATE (:Row {id: $id, text: $t})", {"id": id_, "t": "x" * 5000})
                except hedgerow.HedgerowError:
                    if killing.locked():
                        return
                    raise
                acknowledged.add(id_)
                if len(acknowledged) >= until and killing.acquire(blocking=False):
                    os.kill(pid, signal.SIGTERM)  # TerminateProcess

        for _ in range(KILLS):
            with hedgerow.open(self.data) as db:
                db.create_graph("rows", exist_ok=True)
                # Unlike db, this client does not start the server again.
                client = hedgerow.connect(data=self.data, retry_seconds=0)
                until, pid = len(acknowledged) + chance.randint(5, 100), self.pid()
                work = (client.graph("rows"), until, pid, threading.Lock())
                # Wine can keep a socket of a killed process open, so a writer may never return.
                for _ in range(WRITERS):
                    threading.Thread(target=write, args=work, daemon=True).start()
                self.assert_ends(pid)
                self.assertGreaterEqual(len(acknowledged), until)
        with hedgerow.open(self.data) as db:
            found = column(db.graph("rows"), "MATCH (r:Row) WHERE size(r.text) = 5000 RETURN r.id")
        self.assertEqual(acknowledged - set(found), set())
        print(f"{KILLS} kills lost none of {len(acknowledged)} acknowledged writes", flush=True)


# A runner may have turned Ctrl-C off, which processes inherit.
ctypes.windll.kernel32.SetConsoleCtrlHandler(None, False)
unittest.main(verbosity=2, warnings="ignore")
