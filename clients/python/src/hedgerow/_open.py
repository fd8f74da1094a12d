"""Like `_managed`, this imports little, so that a server starts before the client is loaded."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path

import hedgerow

from ._managed import ManagedServer

Setting = str | int | float | bool | os.PathLike[str] | Sequence[str | os.PathLike[str]]


def open(
    directory: str | os.PathLike[str] | None = None, **settings: Setting
) -> hedgerow.LocalClient:
    """Opens the database in a directory, and creates it if the directory is new or empty.

    This starts a server on loopback, or joins the one that another process has started. It ends
    with the last process that has it open, and is started again after a crash.

    Args:
        directory: Without it, a temporary one, which :meth:`LocalClient.close` deletes.
        settings: ``heap="4g"``, and the settings of a server with ``_`` for ``-``, such as
            ``csv_directories=["data"]``. ``HEDGEROW_*`` variables do not apply.

    Raises:
        InvalidRequestError: It is a file, or a directory of something else.
        AccessError: You may not use the directory.
        ConflictError: It is open with other settings, or by ``hedgerow up`` or a Java program.
        ServerError: The server did not start. The message has its reason.
    """
    texts = {name.replace("_", "-"): _text(name, value) for name, value in settings.items()}
    if fixed := sorted(texts.keys() & {"bind", "config", "data"}):
        raise hedgerow.InvalidRequestError(
            f"Cannot set {', '.join(fixed)}: open() controls this setting",
            code="invalid_request",
            fix="leave it out, or run 'hedgerow up'",
        )
    path = Path(tempfile.mkdtemp(prefix="hedgerow-") if directory is None else directory)
    try:
        server = ManagedServer(path.expanduser().absolute(), texts)
        return hedgerow.LocalClient(server, directory is None)
    except BaseException:
        if directory is None:
            shutil.rmtree(path, ignore_errors=True)
        raise


def _text(name: str, value: Setting) -> str:
    """Paths become absolute, because another process may restart the server."""
    if isinstance(value, (int, float)):
        return str(value).lower()
    if isinstance(value, str) and name.endswith(
        ("_folders", "_location", "_locations", "_drivers")
    ):
        return ",".join(
            each if "://" in each or each == "none" else os.path.abspath(each)
            for each in value.split(",")
        )
    if isinstance(value, (str, os.PathLike)):
        return value if isinstance(value, str) else os.path.abspath(value)
    if not isinstance(value, Sequence):
        raise hedgerow.InvalidRequestError(
            f"Invalid value for {name}: {value!r}",
            code="invalid_request",
            fix="pass a string, or omit it",
        )
    return ",".join(_text(name, each) for each in value)
