"""The distribution of Hedgerow inside its wheels. Programs import ``hedgerow`` instead."""

import os
import signal
import sys
from pathlib import Path


def main() -> None:
    """The command ``hedgerow``."""
    launcher = Path(__file__).parent / "bin" / "hedgerow"
    # agents start commands with few variables, and the launcher needs bash and coreutils
    os.environ["PATH"] = os.pathsep.join(filter(None, [os.environ.get("PATH"), os.defpath]))
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    os.execv(launcher, [launcher, *sys.argv[1:]])
