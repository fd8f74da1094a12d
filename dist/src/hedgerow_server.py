"""The distribution of Hedgerow inside its wheels. Programs import ``hedgerow`` instead."""

import os
import signal
import sys


def main() -> None:
    """The command ``hedgerow``."""
    if sys.platform == "win32":
        from .windows import run

        sys.exit(run(sys.argv[1:]))
    launcher = os.path.join(os.path.dirname(__file__), "bin", "hedgerow")
    # Agents start commands with few variables, and the shim needs bash.
    os.environ["PATH"] = os.pathsep.join(filter(None, [os.environ.get("PATH"), os.defpath]))
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    os.execv(launcher, [launcher, *sys.argv[1:]])
