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
            f"Cannot read the schema {file}: {error.strerror}", code="input_output"
        ) from error


def directory_texts(directory: str | os.PathLike[str], prefix: str = "") -> dict[str, str]:
    """The texts of a directory by relative path, without hidden files."""
    texts: dict[str, str] = {}
    each = Path(directory)
    try:
        for each in sorted(Path(directory).iterdir()):
            if each.name.startswith("."):
                continue
            if each.is_dir():
                texts.update(directory_texts(each, f"{prefix}{each.name}/"))
            else:
                texts[prefix + each.name] = each.read_bytes().decode()
    except (OSError, UnicodeDecodeError) as error:
        raise InvalidRequestError(f"Cannot read {each}: {error}", code="input_output") from error
    return texts
