"""Loads of frames and of graphs of NetworkX.

A typed graph gets the rows as files. An open graph has no keys by which a file could name a node,
so its frames are the parameters of Cypher, which finds nodes by their properties.
"""

from __future__ import annotations

import hashlib
import json
import tempfile
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import IO, TYPE_CHECKING, Any, TypeAlias

from . import _networkx
from ._columns import Column, Packed, Table, length, rows_json, values
from ._frames import Frame
from ._json import build
from ._tables import records, tables, take_ends, whole, write_load
from ._transport import Call, path
from .draft import unwinding
from .errors import HedgerowError, InvalidDataError, InvalidRequestError
from .models import Commit, Progress
from .operation import await_written
from .progress import ProgressBar
from .result import Result
from .values import encode, is_missing

if TYPE_CHECKING:
    import networkx

    from .graph import Graph

#: A table, or dictionaries, which can differ in their names.
Rows: TypeAlias = Table | list[dict[str, Any]]

# Of one request. The node reads 16 MiB and 2 million values, and a value has at least two bytes.
_BYTES_MAX = 3 << 20
_ROWS_MAX = 20_000
_STEPS_MAX = 50
_REFUSAL = "java.lang.RuntimeException: "


@dataclass(frozen=True)
class _Step:
    """Cypher for each ``row``, and for edges with the keys in ``ends``."""

    name: str
    cypher: str
    rows: Rows
    ends: Table | None = None

    @property
    def size(self) -> int:
        return len(self.rows) if isinstance(self.rows, list) else length(self.ends or self.rows)

    def slices(self) -> Iterator[tuple[Any, int, int]]:
        """Parameters that fit into a request, each with its numbers of rows and bytes."""
        first, step = 0, 100
        while first < self.size:
            rows = slice(first, min(self.size, first + step))
            try:
                value = {"rows": _json(self.rows, rows), "ends": _json(self.ends or {}, rows)}
            except TypeError as error:
                raise _invalid(f"The rows of {self.name} cannot be sent: {error}") from error
            count, size = rows.stop - first, len(json.dumps(value))
            if size <= _BYTES_MAX or count == 1:
                yield value, count, size
                first = rows.stop
            step = max(1, min(_ROWS_MAX, count * _BYTES_MAX * 3 // 4 // size))

    def subquery(self, parameter: str) -> str:
        rows = f"UNWIND ${parameter}.rows AS row"
        if self.ends:
            rows = (
                f"UNWIND range(0, size(${parameter}.ends) - 1) AS i"
                f" WITH ${parameter}.ends[i] AS ends, coalesce(${parameter}.rows[i], {{}}) AS row"
            )
        return f"CALL () {{ {rows} {self.cypher} }}"


@dataclass(frozen=True)
class Load:
    """The options of :meth:`Graph.load`."""

    graph: Graph
    at: str
    mode: str
    preview: bool
    message: str | None
    progress: bool | None
    key: str

    def frames(
        self,
        nodes: Mapping[str, Frame],
        edges: Mapping[str, Frame],
        keys: Mapping[str, str],
        zone: str | None,
    ) -> Commit:
        if not nodes and not edges:
            raise _invalid("The load has no rows", "pass nodes or edges")
        schema = self.graph._get("schema", at=self.at)
        if schema.get("open"):
            if zone is not None:
                problem = f"The open graph {self.graph.name} keeps times without a zone as they are"
                raise _invalid(problem, "leave zone out")
            return self._run(self._steps(nodes, edges, keys))
        if keys:
            raise _invalid(f"The schema of {self.graph.name} has the keys", "leave keys out")
        return self._files(nodes, edges, zone=zone, types=[*schema["nodes"], *schema["edges"]])

    def _files(
        self,
        nodes: Mapping[str, Frame],
        edges: Mapping[str, Frame],
        *,
        zone: str | None = None,
        types: Sequence[Mapping[str, Any]] = (),
    ) -> Commit:
        fields: dict[str, Any] = {
            "on": self.at,
            "mode": self.mode,
            "preview": str(self.preview).lower(),
            **({"message": self.message} if self.message else {}),
            **({} if zone is None else {"zone": zone}),
        }
        with ExitStack() as stack:
            files: list[tuple[str, IO[bytes]]] = []
            for kind, frames in (("type", nodes), ("edge", edges)):
                for name, data in frames.items():
                    file = stack.enter_context(tempfile.SpooledTemporaryFile(1 << 24))
                    field = write_load(kind, name, data, file, _times(types, name))
                    fields.setdefault(field, []).append(name)
                    files.append((name, file))
            if not files:
                raise _invalid("The load has no rows", "pass nodes or edges")
            address = path("graphs", self.graph.name, "load")
            call = Call("POST", address, fields=fields, files=files, key=self.key)
            title = f"load {self.graph.name}"
            return build(Commit, await_written(call, self.graph._transport, title, self.progress))

    def _steps(
        self, nodes: Mapping[str, Frame], edges: Mapping[str, Frame], given: Mapping[str, str]
    ) -> list[_Step]:
        if self.mode not in ("merge", "replace", "insert"):
            raise _invalid(
                f"The open graph {self.graph.name} has no mode {self.mode!r}",
                "use merge, replace or insert, and delete with Cypher",
            )
        rows = {label: _rows(data) for label, data in nodes.items()}
        ends = {name: _ends(name, list(nodes)) for name in edges}
        labels = [*nodes, *(label for each in ends.values() for label in (each[0], each[2]))]
        if unused := [label for label in given if label not in labels]:
            raise _invalid(f"keys has {unused[0]!r}, which is no label of the load", "leave it out")
        unique = self._unique()
        keys = {label: _key(label, rows.get(label), given, unique[label]) for label in labels}
        return [
            *(_node_step(label, each, keys[label], self.mode) for label, each in rows.items()),
            *(_edge_step(n, _rows(data), ends[n], keys, self.mode) for n, data in edges.items()),
        ]

    def _unique(self) -> dict[str, list[str]]:
        """The properties that are unique on their own, by label."""
        unique = defaultdict(list)
        for each in self.graph.query("SHOW CONSTRAINTS", at=self.at):
            is_key = "UNIQUENESS" in each["type"] or "KEY" in each["type"]
            if is_key and each["entityType"] == "NODE" and len(each["properties"]) == 1:
                unique[each["labelsOrTypes"][0]].append(each["properties"][0])
        return unique

    def _run(self, steps: Sequence[_Step]) -> Commit:
        """One statement, or several on a branch whose merge is the one commit."""
        statements, read = list(_statements(steps)), sum(step.size for step in steps)
        if len(statements) == 1 and not self.preview:
            done = self._execute(statements[0], self.at, self.key)
            return Commit(self.at, done.commit, done.counts, replayed=done.replayed, read=read)
        with self._draft() as (branch, base):
            with ProgressBar(f"load {self.graph.name}", self.progress) as bar:
                for number, statement in enumerate(statements, 1):
                    self._execute(statement, branch)
                    bar.update(Progress(number, len(statements), "parts"))
            if not self.preview:
                return replace(self._merge(branch), read=read)
            diff = self.graph.diff(base, branch, limit=1000)
            return Commit(self.at, base, diff.counts, read=read, preview=True, diff=diff.changes)

    def _execute(self, statement: Mapping[str, Any], at: str, key: str | None = None) -> Result:
        fields = {**statement, "message": self.message}
        try:
            return self.graph._result(self.graph._query(("query",), fields, None, at, None, key))
        except HedgerowError as error:
            if _REFUSAL not in error.message:
                raise
            problem = error.message.partition(_REFUSAL)[2]
            raise InvalidDataError(f"{problem}; nothing was written", code="rows_invalid") from None

    @contextmanager
    def _draft(self) -> Iterator[tuple[str, str]]:
        """A branch and its first commit. A repeated load has the same name, as its key demands."""
        name = f"draft/load-{hashlib.sha256(self.key.encode()).hexdigest()[:12]}"
        with unwinding():
            base = self.graph.create_branch(name, self.at, ttl=timedelta(days=1)).commit
            try:
                yield name, base
            finally:
                with suppress(HedgerowError):
                    self.graph.delete_branch(name)

    def _merge(self, branch: str) -> Commit:
        return self.graph.merge(
            branch, self.at, message=self.message, progress=self.progress, key=self.key
        )

    def networkx(self, graph: networkx.Graph, label: str, type: str, key: str) -> Commit:
        schema = self.graph._get("schema", at=self.at)
        if not schema.get("open"):
            names = [each["name"] for each in schema["edges"]]
            return self._files(*_networkx.typed_rows(graph, label, type, key, names))
        # Only stored rows can keep the ids of to_networkx, and only Cypher can update properties.
        nodes = _networkx.open_nodes(graph, label, key)
        exact = {id for _, id in graph.nodes(data=":id")}
        old_nodes = self._existing_nodes(list(nodes.values()), key, exact)
        edges = _networkx.open_edges(graph, type, nodes)
        old_edges = self._existing_edges(edges, old_nodes, graph.is_directed())
        old = {row["id"] for row in (*old_nodes, *old_edges)}
        new = [
            {name: _networkx.stored(row for row in rows if row["id"] not in old)}
            for name, rows in (("Node", nodes.values()), ("Relationship", edges))
        ]
        if not old:
            return replace(self, mode="insert")._files(*new)
        update = "WHERE elementId(x) = row.id SET x += row.properties"
        steps = [
            _Step("the nodes", f"MATCH (x) {update}", old_nodes),
            _Step("the edges", f"MATCH ()-[x]->() {update}", old_edges),
        ]
        with self._draft() as (branch, _):
            replace(self, at=branch, mode="insert", key=f"{self.key}-new")._files(*new)
            for statement in _statements(steps):
                self._execute(statement, branch)
            return self._merge(branch)

    def _existing_nodes(
        self, nodes: list[dict[str, Any]], key: str, exact: set[str]
    ) -> list[dict[str, Any]]:
        """Those that the graph has, which get the stored id. Only ``exact`` ids hide the key."""
        ids, named = set(), {}
        cypher = f"MATCH (n) RETURN elementId(n), labels(n), n.{_quoted(key)}"
        wanted = {node["id"] for node in nodes}
        names = {_hashable(node["properties"].get(key)) for node in nodes} - {None}
        with self.graph.stream(cypher, at=self.at) as rows:
            for id, labels, name in rows:
                if id in wanted:
                    ids.add(id)
                elif _hashable(name) in names:
                    named[frozenset(labels), _hashable(name)] = id
        for node in nodes:
            identity = frozenset(node["labels"]), _hashable(node["properties"].get(key))
            if node["id"] not in ids and node["id"] not in exact and identity in named:
                node["id"] = named[identity]
                ids.add(node["id"])
        return [node for node in nodes if node["id"] in ids]

    def _existing_edges(
        self, edges: list[dict[str, Any]], nodes: list[dict[str, Any]], is_directed: bool
    ) -> list[dict[str, Any]]:
        """Those that the graph has by their id, or by type and ends. They get the stored id."""
        ids = [node["id"] for node in nodes]
        cypher = (
            "UNWIND $ids AS id MATCH (a)-[e]->(b) WHERE elementId(a) = id"
            " RETURN elementId(e), type(e), id, elementId(b)"
        )
        stored = defaultdict(list)
        for first in range(0, len(ids), _ROWS_MAX):
            part = {"ids": ids[first : first + _ROWS_MAX]}
            for id, type, *ends in self.graph.query(cypher, part, at=self.at):
                stored[(type, *(ends if is_directed else sorted(ends)))].append(id)
        found = []
        for edge in edges:
            ends = [edge["from"], edge["to"]]
            same = stored[(edge["type"], *(ends if is_directed else sorted(ends)))]
            if same and (edge["id"] is None or edge["id"] in same):
                edge["id"] = same.pop(same.index(edge["id"]) if edge["id"] else 0)
                found.append(edge)
        return found


def _invalid(message: str, fix: str = "") -> InvalidRequestError:
    return InvalidRequestError(message, code="invalid_request", fix=fix)


def _times(types: Sequence[Mapping[str, Any]], name: str) -> set[str]:
    """The ``DateTime`` properties of a type, whose name can be ``Source:TYPE:Target``."""
    parts = name.split(":")
    own = [each for each in types if each["name"] in (name, parts[len(parts) // 2])]
    return {p["name"] for each in own for p in each["properties"] if p["type"] == "DateTime"}


def _quoted(name: str) -> str:
    return "`" + name.replace("`", "``") + "`"


def _hashable(value: Any) -> Hashable:
    if isinstance(value, (list, tuple)):
        return tuple(map(_hashable, value))
    return value if isinstance(value, Hashable) else repr(value)


def _rows(data: Frame) -> Rows:
    parts = tables(data, dates=("s",))
    return list(records(data)) if parts is None else whole(parts)


def _json(rows: Rows, part: slice) -> Any:
    if isinstance(rows, list):
        return encode(rows[part])
    return rows_json({name: column[part] for name, column in rows.items()})


def _statements(steps: Iterable[_Step]) -> Iterator[dict[str, Any]]:
    """The ``cypher`` and ``parameters`` of as few requests as possible."""
    parts: list[str] = []
    parameters: dict[str, Any] = {}
    rows = size = 0
    for step in steps:
        for value, more_rows, more in step.slices():
            is_full = rows + more_rows > 2 * _ROWS_MAX or size + more > _BYTES_MAX
            if parts and (is_full or len(parts) == _STEPS_MAX):
                yield {"cypher": "\n".join(parts), "parameters": parameters}
                parts, parameters, rows, size = [], {}, 0, 0
            parameters[name := f"p{len(parts)}"] = value
            parts.append(step.subquery(name))
            rows, size = rows + more_rows, size + more
    yield {"cypher": "\n".join(parts) or "FINISH", "parameters": parameters}


def _ends(name: str, labels: Sequence[str]) -> tuple[str, str, str]:
    parts = name.split(":")
    if len(parts) == 3 and all(parts):
        return parts[0], parts[1], parts[2]
    if len(parts) == 1 and len(labels) == 1:
        return labels[0], name, labels[0]
    source, target = (labels[0], labels[-1]) if labels else ("Source", "Target")
    raise _invalid(
        f"The edges {name} do not say which labels they connect",
        f"name them like '{source}:{parts[0]}:{target}'",
    )


def _key(label: str, rows: Rows | None, given: Mapping[str, str], unique: list[str]) -> str | None:
    """The property that identifies the nodes of a label, which may only be the end of edges."""
    if label in given:
        return given[label]
    names = {name for row in rows for name in row} if isinstance(rows, list) else rows
    usable = [name for name in unique if not names or name in names]
    if len(usable) > 1 and "id" not in usable:
        raise _invalid(
            f"{' and '.join(usable)} are unique for {label}",
            f"choose one with keys={{{label!r}: {usable[0]!r}}}",
        )
    if len(usable) == 1:
        return usable[0]
    return "id" if not names or "id" in names else None


def _require_distinct(name: str, what: str, columns: Sequence[Column], fix: str) -> None:
    # Python's times lack nanoseconds, and are equal in the hour that a zone repeats.
    parts = [each.numbers() if isinstance(each, Packed) else each for each in columns]
    keys = parts[0] if len(parts) == 1 else list(zip(*parts, strict=True))
    if row := next((row for row, key in enumerate(keys, 1) if is_missing(key)), 0):
        problem = f"Row {row} of {name} has no {what}"
        raise InvalidDataError(problem, code="rows_invalid", fix="give it one, or leave it out")
    [(key, count)] = Counter(map(_hashable, keys)).most_common(1) or [(None, 0)]
    if count > 1:
        row = list(map(_hashable, keys)).index(key)
        shown = tuple(values(each[row : row + 1])[0] for each in columns)
        problem = f"{count} rows of {name} have the {what} {shown if shown[1:] else shown[0]!r}"
        raise InvalidDataError(problem, code="rows_invalid", fix=fix)


def _refusing(condition: str, label: str, key: str, value: str, problem: str) -> str:
    texts = ", ".join(json.dumps(each, ensure_ascii=False) for each in (label, key))
    return f'apoc.util.validatePredicate({condition}, "{problem}", [{texts}, {value}])'


def _node_step(label: str, rows: Rows, key: str | None, mode: str) -> _Step:
    create = f"CREATE (n:{_quoted(label)}) SET n = row"
    if key is None:
        if mode == "replace":
            raise _invalid(f"The nodes {label} have no key to replace them by", _keys_fix(label))
        return _Step(label, create, rows)
    if isinstance(rows, list):
        keys: Column = [row.get(key) for row in rows]
    else:
        keys = rows[key] if key in rows else [None] * length(rows)
    _require_distinct(label, key, [keys], f"drop the duplicates, or {_keys_fix(label)}")
    value = f"row.{_quoted(key)}"
    node = f"{_quoted(label)} {{{_quoted(key)}: {value}}}"
    if mode == "insert":
        is_new = _refusing("old IS NOT NULL", label, key, value, "%s with %s %s exists already")
        cypher = f"OPTIONAL MATCH (old:{node}) WITH row, old WHERE {is_new} CREATE (n:{node})"
        return _Step(label, f"{cypher} SET n = row", rows)
    return _Step(label, f"MERGE (n:{node}) SET n {'+=' if mode == 'merge' else '='} row", rows)


def _keys_fix(label: str) -> str:
    return f"name the column that identifies a node with keys={{{label!r}: …}}"


def _edge_step(
    name: str, rows: Rows, labels: tuple[str, str, str], keys: Mapping[str, str | None], mode: str
) -> _Step:
    ends: Table
    if isinstance(rows, list):
        taken = [take_ends(name, row) for row in rows]
        ends = {end: [each[end] for each in taken] for end in ("from", "to")}
    else:
        ends = take_ends(name, rows) if length(rows) else {}
    if mode != "insert" and ends:
        pairs = [ends["from"], ends["to"]]
        _require_distinct(name, "ends", pairs, "add parallel edges with mode='insert'")
    matches, checks = [], []
    for node, end, label in (("a", "from", labels[0]), ("b", "to", labels[2])):
        if (key := keys[label]) is None:
            raise _invalid(f"The edges {name} need a key of {label}", _keys_fix(label))
        value = f"ends.`{end}`"
        matches.append(f"OPTIONAL MATCH ({node}:{_quoted(label)} {{{_quoted(key)}: {value}}})")
        problem = f"There is no %s with %s %s, which an edge has as '{end}'"
        checks.append(_refusing(f"{node} IS NULL", label, key, value, problem))
    write = f"{'CREATE' if mode == 'insert' else 'MERGE'} (a)-[e:{_quoted(labels[1])}]->(b)"
    cypher = f"{' '.join(matches)} WITH a, b, row, ends WHERE {' AND '.join(checks)} {write}"
    return _Step(name, f"{cypher} SET e {'+=' if mode == 'merge' else '='} row", rows, ends)
