"""Schemas as arguments."""

from __future__ import annotations

import os
from pathlib import Path

from .errors import InvalidRequestError


def schema_text(schema: str | os.PathLike[str]) -> dict[str, str]:
    """The text of a schema, with the name of its file."""
    if isinstance(schema, str) and (
        "\n" in schema or "{" in schema or schema.strip() in ("", "typed")
    ):
        return {"schema": schema}
    file = Path(schema)
    try:
        return {"schema": file.read_text("utf-8"), "file": file.name}
    except OSError as error:
        raise InvalidRequestError(
            f"The schema {file} cannot be read: {error.strerror}", code="input_output"
        ) from error
