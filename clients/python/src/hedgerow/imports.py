"""Imports of files and frames, and the datasets that remember them."""

from __future__ import annotations

import logging
import os
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import IO, Any, Literal, TypedDict
from zoneinfo import ZoneInfo

from ._json import build
from ._schemas import schema_text
from ._transport import Call, Transport, new_key, path
from .automation import _body
from .errors import HedgerowError, InvalidRequestError, NotFoundError
from .models import Commit, Dataset, Import, Resolution
from .operation import await_written

_NOT_CSV = re.compile(r"\.(jsonl|ndjson|json|parquet|pq|graphml)(\.gz|\.zst)?$", re.IGNORECASE)
_DATA = re.compile(r"\.(csv|tsv|jsonl|ndjson|json|parquet|pq)(\.gz|\.zst)?$", re.IGNORECASE)

# The hidden logs of Delta Lake and Hudi are uploaded, so that the server can refuse such tables.
_LOGS = {"_delta_log", ".hoodie"}


class ImportOptions(TypedDict, total=False):
    """The keyword arguments of :meth:`Client.import_files` and :meth:`Client.import_frames`.

    The dataset remembers the mapping and how its files are read, so later imports can omit these.

    Attributes:
        dataset: The series of imports to which the files belong. Default: ``default``.
        sync: Deletes the rows that the dataset created and that the files now lack.
        answers: What has become of a missing ``FILE`` or ``FILE.COLUMN``: ``dropped``, ``kept`` or
            ``renamed:NAME``. See :class:`AnswerRequiredError`.
        overwrite: Replaces all manual edits of the files' rows.
        take: Resolves all other conflicts: ``ours`` is the graph, ``theirs`` the files.
        resolutions: See :meth:`Conflict.take` and :meth:`Conflict.set`.
        at: A branch of an existing graph that gets the commit, without a review.
        dry_run: Reports what would change in an existing graph, and writes nothing.
        schema: The path of a ``.pg`` file, or a schema text, to use instead of an inferred one.
        refs: By table and column, what the values refer to: a table, ``table.column``, or
            ``None`` for nothing. A new type, such as ``Team``, gets a node for each value.
            ``[Team]`` splits strings such as ``"Reds, Blues"``.
        rename: By table and column, the name of the property, or ``None`` to omit the column.
        keys: By table, the columns that identify a row.
        strings: By table, the columns to read as strings. An existing property is widened.
        by: For an open graph, the property that identifies the nodes of each label.
        captions: By type, the property that names its rows in drawings and reviews.
        relationships: The tables of relationships, with their source and target columns.
        nodes: The tables whose rows are nodes, also if each connects two others.
        repeated: Which of several rows with the same key counts.
        missing: Whether a reference to an unknown key creates a node, or is skipped.
        nulls: Words that mean null in every column, also in strings.
        decimal_mark: The decimal separator, for ambiguous numbers such as 1.605.
        date_order: Whether 01/02/2026 is in February (``dmy``) or January (``mdy``).
        date_formats: By table and column, the pattern of its dates, such as ``d/M/yy``, or
            ``excel`` or ``excel-time`` for serial numbers.
        time_zone: The zone of times without one, such as ``Europe/Berlin``. Default: UTC.
        skip_lines: The number of lines above the header of CSV files, such as a title.
        skip_totals: Whether to omit the rows of CSV files with a label such as North Total.
        skip_bad_rows: Omits rows that cannot be read, or lack their key or an end, and counts
            them in ``problems``.
        pad_short_rows: Reads the fields that a row of a CSV file lacks as null.
        encoding: The encoding of CSV files, such as ``windows-1252``. Default: UTF-8.
        separator: The CSV field separator. Default: detected from the first line.
        header: Whether the first line of CSV files names the columns.
        columns: By table, the column names of a CSV file without a header.
        message: The message of the commit.
        progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
    """

    dataset: str
    sync: bool
    answers: Mapping[str, str]
    overwrite: bool
    take: Literal["ours", "theirs", "sum"]
    resolutions: Iterable[Resolution]
    at: str
    dry_run: bool
    schema: str | os.PathLike[str]
    refs: Mapping[str, Mapping[str, str | None]]
    rename: Mapping[str, Mapping[str, str | None]]
    keys: Mapping[str, str | Sequence[str]]
    strings: Mapping[str, str | Sequence[str]]
    by: Mapping[str, str]
    captions: Mapping[str, str]
    relationships: Mapping[str, tuple[str, str]]
    nodes: Collection[str]
    repeated: Literal["first", "last"]
    missing: Literal["create", "skip"]
    nulls: Collection[str]
    decimal_mark: Literal["point", "comma"]
    date_order: Literal["dmy", "mdy"]
    date_formats: Mapping[str, Mapping[str, str]]
    time_zone: str | ZoneInfo
    skip_lines: int
    skip_totals: bool
    skip_bad_rows: bool
    pad_short_rows: bool
    encoding: str
    separator: str
    header: bool
    columns: Mapping[str, Sequence[str]]
    message: str
    progress: bool | None


def _names(given: Iterable[str]) -> list[str]:
    return [given] if isinstance(given, str) else list(given)


def _files_in(given: Path, hidden: list[Path], *, is_hidden: bool = False) -> Iterator[Path]:
    """A file, or those below a directory. Those that are hidden go to ``hidden``."""
    if given.is_dir():
        for each in sorted(given.iterdir()):
            hides = each.name.startswith((".", "_")) and each.name not in _LOGS
            yield from _files_in(each, hidden, is_hidden=is_hidden or hides)
    elif is_hidden:
        hidden.append(given)
    else:
        yield given


def upload_names(given: Iterable[str | os.PathLike[str]]) -> dict[str, Path]:
    """The files to send, by a unique name. The server finds their tables from their paths."""
    hidden: list[Path] = []
    paths = [
        Path(os.path.abspath(each)) for file in given for each in _files_in(Path(file), hidden)
    ]
    if hidden := [each for each in hidden if _DATA.search(each.name)]:
        message = "Left out %d hidden files, such as %s: to import one, name it"
        logging.getLogger("hedgerow").warning(message, len(hidden), hidden[0])
    if not paths:
        raise InvalidRequestError("An import requires at least one file", code="invalid_request")
    counts = Counter(each.name for each in paths)
    uploads = {}
    for number, each in enumerate(paths):
        stem, dot, endings = each.name.partition(".")
        is_unique = counts[each.name] == 1
        uploads[each.name if is_unique else f"{stem[:70]}.{number}{dot}{endings}"] = each
    return uploads


def tables_of(paths: Mapping[str, Path]) -> dict[str, list[str]]:
    """The uploads that an option can name: by a file's name or stem, or else by a directory."""
    files: dict[str, list[str]] = defaultdict(list)
    directories: dict[str, list[str]] = defaultdict(list)
    for upload, each in paths.items():
        for name in {each.name, each.stem}:
            files[name].append(upload)
        nearest = (up.name for up in each.parents if not re.fullmatch(r".+=.*|[-_\d]+", up.name))
        directories[next(nearest, "")].append(upload)
    return {**directories, **files}


def file_choices(
    files: Mapping[str, str | list[str]], given: Mapping[str, Any]
) -> dict[str, dict[str, Any]]:
    """The options that the server takes for each file, by its name."""
    tables: dict[tuple[str, ...], dict[str, Any]] = defaultdict(dict)

    def of(table: str) -> dict[str, Any]:
        if table not in files:
            message, fix = (
                f"Unknown table {table!r} in the import options",
                f"name one of {[*files]}",
            )
            raise InvalidRequestError(message, code="invalid_request", fix=fix)
        return tables[tuple(_names(files[table]))]

    for table, targets in given.get("refs", {}).items():
        of(table)["columns"] = {name: {"refersTo": to or ""} for name, to in targets.items()}
    for table, names in given.get("rename", {}).items():
        for column, name in names.items():
            choice = of(table).setdefault("columns", {}).setdefault(column, {})
            choice.update({"leftOut": True} if name is None else {"name": name})
    for table, columns in given.get("strings", {}).items():
        for column in _names(columns):
            of(table).setdefault("columns", {}).setdefault(column, {})["type"] = "String"
    for option, field in ("keys", "key"), ("relationships", "ends"), ("columns", "names"):
        for table, columns in given.get(option, {}).items():
            of(table)[field] = _names(columns)
    for table in _names(given.get("nodes", ())):
        of(table)["node"] = True
    for table, formats in given.get("date_formats", {}).items():
        of(table)["dateFormats"] = dict(formats)
    csv = _body(
        **{name: given.get(name) for name in ("encoding", "separator", "header")},
        skipLines=given.get("skip_lines"),
        skipTotals=given.get("skip_totals"),
    )
    choices: dict[str, dict[str, Any]] = {
        file: {} for names in files.values() for file in _names(names)
    }
    if csv and all(map(_NOT_CSV.search, choices)):
        message = f"Cannot use {', '.join(csv)}: it needs a CSV file, and there is none"
        raise InvalidRequestError(message, code="invalid_request")
    shared = _body(
        dateOrder=given.get("date_order"),
        timeZone=str(given["time_zone"]) if "time_zone" in given else None,
        skipBadRows=given.get("skip_bad_rows") or None,
        padShortRows=given.get("pad_short_rows") or None,
    )
    for file, choice in choices.items():
        choice.update(shared if _NOT_CSV.search(file) else shared | csv)
    for uploads, own in tables.items():
        for file in uploads:
            choices[file].update(own)
    return {file: choice for file, choice in choices.items() if choice}


def run_import(
    transport: Transport,
    graph: str,
    files: Mapping[str, str | list[str]],
    contents: Iterable[tuple[str, IO[bytes]]],
    options: ImportOptions,
    paths: Mapping[str, Path] | None = None,
    types: Mapping[str, Mapping[str, str]] | None = None,
) -> Import:
    """Sends, proposes and loads ``contents``. ``files`` has the file names of each table."""
    if unknown := sorted(options.keys() - ImportOptions.__annotations__.keys()):
        raise TypeError(f"Unknown import option {unknown[0]!r}: see help(hedgerow.ImportOptions)")
    given = _body(**options)
    by_file = file_choices(files, given)
    for file, columns in ({} if "schema" in given else types or {}).items():
        for column, type in columns.items():
            choice = by_file.setdefault(file, {}).setdefault("columns", {}).setdefault(column, {})
            if choice.keys() <= {"name"}:
                choice["type"] = type
    choices = _body(
        files=by_file,
        on=given.get("at"),
        schema=schema_text(given["schema"])["schema"] if "schema" in given else None,
        nulls=_names(given["nulls"]) if "nulls" in given else None,
        decimalMark=given["decimal_mark"].upper() if "decimal_mark" in given else None,
        **{name: given[name].upper() for name in ("repeated", "missing") if name in given},
        **{name: given.get(name) for name in ("dataset", "sync", "answers", "by", "captions")},
    )
    load = _body(
        graph=graph,
        on=given.get("at"),
        take=given.get("take"),
        resolutions=[each._json() for each in given.get("resolutions", ())] or None,
        **{name: given.get(name) for name in ("message", "overwrite")},
        dryRun=given.get("dry_run"),
    )
    address, route, progress = path("imports", new_key()), {"graph": graph}, given.get("progress")
    try:
        transport.json(Call("GET", path("graphs", graph)))
    except NotFoundError as error:
        if "at" in given or given.get("dry_run"):
            error.fix = "dry_run and at require an existing graph; omit them to create it"
            raise
        route, load["create"] = {}, True
    try:
        for file, content in contents:
            part = path("files", file).removeprefix("/v1")
            is_archive = file.lower().endswith(".zip")
            origin = {} if paths is None or is_archive else {"path": paths[file].as_posix()}
            transport.json(Call("PUT", address + part, route | origin, content=content))
        call = Call("POST", address + "/proposal", route, body=route | choices)
        proposal = await_written(call, transport, f"read {graph}", progress)
        for note in proposal.get("notes", ()):
            logging.getLogger("hedgerow").warning("%s", note)
        call = Call("POST", address + "/load", route, body=load, key=new_key())
        return build(Import, proposal | await_written(call, transport, f"import {graph}", progress))
    finally:
        with suppress(HedgerowError):
            transport.json(Call("DELETE", address, route))


class Datasets:
    """The datasets of one graph: named series of imports, which are versioned with its branches."""

    def __init__(self, transport: Transport, graph: str) -> None:
        self._transport = transport
        self._graph = graph

    def list(self, at: str = "main") -> tuple[Dataset, ...]:
        """The datasets of a branch, ordered by name."""
        call = Call("GET", path("graphs", self._graph, "datasets"), {"on": at})
        return tuple(build(Dataset, each) for each in self._transport.json(call)["datasets"])

    def delete(self, name: str, *, at: str = "main", idempotency_key: str | None = None) -> Commit:
        """Deletes the mapping and the baseline of a dataset, as one commit. Its rows stay."""
        address = path("graphs", self._graph, "datasets", name)
        call = Call("DELETE", address, {"on": at}, key=idempotency_key or new_key())
        return build(Commit, self._transport.json(call))
