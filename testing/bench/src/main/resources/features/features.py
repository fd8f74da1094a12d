#!/usr/bin/env python3
"""CPU time of about 100 steps of users, on one size and on ten times that. It needs Linux.

The interpreter needs the wheels of Hedgerow, pandas, pyarrow, httpx, neo4j, networkx and igraph.
The peers are ladybug, duckdb, doltlite, faiss-cpu, git and psql; a missing one leaves ratios empty.

One server runs all workloads of a round, and a second one holds the clones. Each workload runs on
`--people` people to warm up, again to be measured, and then on ten times as many. A person has a
UUID, four texts, a date, a number and three relationships. A step changes a fifth of the people,
unless its name gives a number.

Seconds are CPU time of the client, its commands and the server, until the server is idle again.
They leave out the server's JIT compiler and the store's compactions, which would fall to whichever
step comes next. Peers have one thread. Figures are medians of the rounds.

  growth  large / small: about 10 for bulk work, and 1 for the steps with `=`, whose work is equal
  ratio   large / peer, with 1 ms added to both
  change  large / the large run of the other build

The exit code is 1 if a step fails or an answer is wrong, and 2 without the wheels.

A new feature gets a step in one of the files `of_*.py`.
"""

import argparse
import collections
import contextlib
import importlib.util
import json
import math
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

# The summary leaves out shorter steps, and those that start a JVM.
NOTICED_SECONDS = 0.2
JVM_STARTS = ("command:", "start and first query", "backup, by command")


class Figures:
    """The seconds of one build, by step, system and size."""

    def __init__(self) -> None:
        self.seconds = collections.defaultdict(list)
        self.peers = {}

    def add(self, records: list[dict]) -> None:
        # Of a step that a workload repeats, the last run counts.
        for key, record in {(r["step"], r["system"], r["size"]): r for r in records}.items():
            self.seconds[key].append(record["client"] + record["server"])
            self.peers[key] = record["peer"]

    def median(self, step: str, system: str, size: str = "large") -> float:
        return statistics.median(self.seconds.get((step, system, size), [math.nan]))


def run_round(builds: list[tuple[Figures, str, list[str]]]) -> bool:
    """Runs the builds in turns, a workload at a time, because the speed of a machine drifts.

    Returns whether all steps have succeeded.
    """
    environment = {**os.environ, "OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1"}
    script = Path(__file__).with_name("measure.py")
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        files = [Path(folder, f"{number}.json") for number in range(len(builds))]
        workers = [
            stack.enter_context(
                subprocess.Popen(
                    [python, "-B", script, file, *arguments],
                    env=environment,
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    bufsize=0,
                )
            )
            for (_, python, arguments), file in zip(builds, files, strict=True)
        ]
        waiting = collections.deque(each for each in workers if each.stdout.readline())
        while waiting:
            worker = waiting.popleft()
            worker.stdin.write(b"\n")
            if worker.stdout.readline():
                waiting.append(worker)
        codes = [worker.wait() for worker in workers]
        for (figures, _, _), file in zip(builds, files, strict=True):
            figures.add(json.loads(file.read_text()) if file.exists() else [])
    return not any(codes)


def report(own: Figures, other: Figures) -> None:
    columns = ("small", "large", "growth", "peer", "ratio", "before", "change")
    print(f"{'step':44}{'graph':6}" + "".join(f"{name:>8}" for name in columns))
    noticed = []
    for step in dict.fromkeys(step for step, _, _ in own.seconds):
        for kind in (kind for kind in ("typed", "open") if (step, kind, "large") in own.seconds):
            beside = (
                f"beside {kind}" if (step, f"beside {kind}", "large") in own.seconds else "peer"
            )
            small, large = own.median(step, kind, "small"), own.median(step, kind)
            peer, before = own.median(step, beside), other.median(step, kind)
            ratio = (large + 0.001) / (peer + 0.001)
            figures = f"{small:8.3f}{large:8.3f}{large / small:8.1f}{peer:8.3f}{ratio:8.1f}"
            figures += f"{before:8.3f}{large / before:8.2f}"
            name = own.peers.get((step, beside, "large"), "")
            print(f"{step:44}{kind:6}{figures.replace('nan', '  -')}  {name}")
            if (
                large > NOTICED_SECONDS
                and not math.isnan(ratio)
                and not step.startswith(JVM_STARTS)
            ):
                noticed.append(ratio)
    if noticed:
        print(
            f"{len(noticed)} steps with a peer take more than {NOTICED_SECONDS} s. "
            f"{sum(ratio > 3 for ratio in noticed)} cost more than three times their peer. "
            f"The geometric mean of their ratios is {statistics.geometric_mean(noticed):.2f}."
        )


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--only", default="", metavar="PATTERN", help="of the workloads' names")
    parser.add_argument("--people", type=int, default=5000, help="in the small graph; at least 500")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument(
        "--before", metavar="PYTHON", help="has the wheels of another build, which runs in turns"
    )
    parser.add_argument(
        "--typescript",
        type=os.path.abspath,
        metavar="DIRECTORY",
        help="the unpacked package of the TypeScript client",
    )
    options = parser.parse_args()
    if not importlib.util.find_spec("hedgerow"):
        return 2
    arguments = [
        f"--{name}={value}"
        for name in ("only", "people", "seed")
        if (value := getattr(options, name)) != ""
    ]
    typescript = [f"--typescript={options.typescript}"] if options.typescript else []
    own, other = Figures(), Figures()
    builds = [(own, sys.executable, arguments + typescript)]
    if options.before:
        builds.append((other, options.before, [*arguments, "--systems=typed,open"]))
    succeeded = all([run_round(builds) for _ in range(options.rounds)])
    report(own, other)
    print(f"load average {os.getloadavg()[1]:.1f}")
    return int(not succeeded)


if __name__ == "__main__":
    sys.exit(main())
