"""Runs the workloads once on the build of this interpreter, and writes their figures as JSON.

Before each workload it prints an empty line, and waits for a line or the end of its input. So two
builds can take turns.
"""

import argparse
import contextlib
import gc
import importlib
import itertools
import json
import re
import sys
import tempfile
import traceback
from pathlib import Path


def measure(options: argparse.Namespace) -> int:
    """Returns the number of workloads that have failed."""
    with contextlib.suppress(ImportError):
        importlib.import_module("doltlite")  # It replaces SQLite, so it comes first.
    for file in sorted(Path(__file__).parent.glob("of_*.py")):
        importlib.import_module(file.stem)
    from people import Data
    from servers import Server
    from steps import WORKLOADS, Case

    names = [name for name in WORKLOADS if re.search(options.only, name)]
    if not names:
        sys.exit(f"--only must match one of {', '.join(WORKLOADS)}, got {options.only!r}")
    names.sort(key=lambda name: name == "erasure")
    records, failures = [], 0
    with tempfile.TemporaryDirectory() as folder:
        server, files = Server(Path(folder)), Path(folder, "files")
        try:
            small = Data(options.people, options.seed, files)
            sizes = {
                "warm": small,
                "small": small,
                "large": Data(10 * options.people, options.seed, files),
            }
            cases = [
                Case(server, data, system, size, records.append, options.typescript)
                for size, data in sizes.items()
                for system in options.systems.split(",")
            ]
            gc.freeze()
            for name, case in itertools.product(names, cases):
                if case is cases[0]:
                    print(flush=True)
                    sys.stdin.readline()
                part = WORKLOADS[name].get("peer" if case.system == "peer" else "ours")
                try:
                    if part:
                        part(case)
                except Exception as error:
                    if case.system == "peer" and is_missing_peer(error):
                        print(f"{name}: left out the peer: {error}", file=sys.stderr)
                    else:
                        failures += 1
                        print(f"FAILED: {name}, {case.system}, {case.size}", file=sys.stderr)
                        traceback.print_exc()
        finally:
            server.stop()
    options.record.write_text(json.dumps(records))
    return failures


def is_missing_peer(error: Exception) -> bool:
    return isinstance(error, ImportError | FileNotFoundError) or "no such function: dolt_" in str(
        error
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("record", type=Path)
    parser.add_argument("--only", default="")
    parser.add_argument("--people", type=int, default=5000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--systems", default="typed,open,peer")
    parser.add_argument("--typescript", type=Path)
    sys.exit(int(measure(parser.parse_args()) > 0))
