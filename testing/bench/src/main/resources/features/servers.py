"""Starts servers and reads their CPU time."""

import itertools
import os
import re
import subprocess
import sys
import time
import uuid
from pathlib import Path
from typing import Any

import hedgerow

COMMAND = str(Path(sys.executable).with_name("hedgerow"))


TIMEOUT = 300


NAMES = (f"w{uuid.uuid4().hex[:4]}{number}" for number in itertools.count())


class Server:
    """A server in `folder`, which may read `folder/files`."""

    def __init__(self, folder: Path, *settings: str) -> None:
        self.folder, self.settings = folder, settings
        self.second: Server | None = None
        (folder / "files").mkdir(parents=True)
        self.start()

    def start(self) -> None:
        with open(self.folder / "log", "w") as log:
            self.process = subprocess.Popen(
                [
                    COMMAND,
                    "up",
                    "--data",
                    self.folder / "data",
                    "--port",
                    "0",
                    "--bolt-port",
                    "0",
                    "--csv-directories",
                    self.folder / "files",
                    *self.settings,
                ],
                stdout=log,
                stderr=log,
                env={"HEDGEROW_HEAP": "3g", **os.environ},
            )
        for _ in range(TIMEOUT * 10):
            if (
                "listening on" in (self.folder / "log").read_text()
                or self.process.poll() is not None
            ):
                break
            time.sleep(0.1)
        self.connect(self.process.pid)

    def connect(self, pid: int) -> None:
        log = (self.folder / "log").read_text()
        self.pid, self.url, self.bolt = (
            pid,
            re.findall(r"listening on (\S+)", log)[0],
            re.findall(r"bolt://[\d.:]+", log)[0],
        )
        self.token = (self.folder / "data/token").read_text().strip()
        self.db = hedgerow.connect(self.url, token=self.token)
        self.environment = {**os.environ, "HEDGEROW_URL": self.url, "HEDGEROW_TOKEN": self.token}
        self.compilers, self.compactors = self.threads("CompilerThre"), self.threads("rocksdb:low")

    def threads(self, name: str) -> list[Path]:
        return [
            task for task in Path(f"/proc/{self.pid}/task").iterdir() if name in read(task / "comm")
        ]

    def process_cpu(self) -> float:
        # The id of a process's CPU clock, as clock_getcpuclockid(3) computes it on Linux.
        return time.clock_gettime(~self.pid << 3 | 2)

    def for_clones(self) -> hedgerow.Client:
        """Another server, which may clone from this one. Its CPU time counts as this one's."""
        self.second = self.second or Server(
            self.folder / next(NAMES), "--source-hosts", self.url.removeprefix("http://")
        )
        return self.second.db

    def stop(self) -> None:
        if self.second:
            self.second.stop()
        self.db.close()
        self.process.terminate()
        self.process.wait(TIMEOUT)

    def cpu(self, compacts: bool = False) -> float:
        excluded = (
            sum(
                int(read(task / "schedstat").partition(" ")[0] or 0)
                for task in self.compilers + ([] if compacts else self.compactors)
            )
            / 1e9
        )
        return self.process_cpu() - excluded + (self.second.cpu() if self.second else 0)

    def idle_cpu(self, compacts: bool) -> float:
        """The CPU time once background work has ended, or after three seconds."""
        now = self.cpu(compacts)
        for _ in range(100):
            time.sleep(0.03)
            before, now = now, self.cpu(compacts)
            if now - before < 0.002:
                break
        return now

    def run(self, *arguments: Any) -> bytes:
        done = subprocess.run(
            [str(a) for a in arguments],
            env=self.environment,
            cwd=self.folder,
            capture_output=True,
            timeout=TIMEOUT,
        )
        assert done.returncode == 0, done.stderr.decode()[-500:]
        return done.stdout


def read(path: Path) -> str:
    try:
        return path.read_text()
    except OSError:  # The thread has ended.
        return ""
