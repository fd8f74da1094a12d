"""Loads of frames, which the node gets as files, and of graphs of NetworkX."""

from __future__ import annotations

import hashlib
import json
import re
import tempfile
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import IO, TYPE_CHECKING, Any

from . import _networkx
from ._frames import Frame
from ._json import build
from ._tables import write_labelled, write_load
from ._transport import Call, path
from .draft import unwinding
from .errors import HedgerowError, InvalidRequestError
from .models import Commit
from .operation import await_written
from .values import encode

if TYPE_CHECKING:
    import networkx

    from .graph import Graph

# Of one request. The node reads 16 MiB and 2 million values, and a value has at least two bytes.
_BYTES_MAX = 3 << 20
_ROWS_MAX = 20_000
_STEPS_MAX = 50
_ESCAPED = re.compile(r'[\x00-\x1f"\\%]')


@dataclass(frozen=True)
class _Step:
    """Cypher for each ``row``."""

    name: str
    cypher: str
    rows: list[dict[str, Any]]

    def slices(self) -> Iterator[tuple[Any, int, int]]:
        """Parameters that fit into a request, each with its numbers of rows and bytes."""
        first, step = 0, 100
        while first < len(self.rows):
            try:
                value = encode(self.rows[first : first + step])
            except TypeError as error:
                raise _invalid(f"The rows of {self.name} cannot be sent: {error}") from error
            count, size = len(value), len(json.dumps(value))
            if size <= _BYTES_MAX or count == 1:
                yield self.rows[first : first + count], count, size
                first += count
            step = max(1, min(_ROWS_MAX, count * _BYTES_MAX * 3 // 4 // size))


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
        types = [*schema["nodes"], *schema["edges"]]
        return self._files(nodes, edges, zone, keys, None if schema.get("open") else types)

    def _files(
        self,
        nodes: Mapping[str, Frame],
        edges: Mapping[str, Frame],
        zone: str | None = None,
        keys: Mapping[str, str] | None = None,
        types: Sequence[Mapping[str, Any]] | None = (),
    ) -> Commit:
        """``types`` is ``None`` if the names are the labels of an open graph."""
        fields: dict[str, Any] = {
            "on": self.at,
            "mode": self.mode,
            "preview": str(self.preview).lower(),
            **({"message": self.message} if self.message else {}),
            **({} if zone is None else {"zone": zone}),
        }
        with ExitStack() as stack:
            files: list[tuple[str, IO[bytes]]] = []
            named: set[str] = set()
            empty: set[str] = set()
            for kind, frames in (("type", nodes), ("edge", edges)):
                for name, data in frames.items():
                    file = stack.enter_context(tempfile.SpooledTemporaryFile(1 << 24))
                    if types is None:
                        field = write_labelled(kind, name, data, file)
                    else:
                        field = write_load(kind, name, data, file, _times(types, name))
                    # A label can have characters that a form would escape in the name of a file.
                    plain = _ESCAPED.sub(lambda found: f"%{ord(found[0]):02X}", name)
                    fields.setdefault(field, []).append(plain)
                    files.append((plain, file))
                    (named if file.tell() else empty).update(name.split(":"))
            if not files:
                raise _invalid("The load has no rows", "pass nodes or edges")
            # The node learns the names from the rows, and refuses the key of any other.
            for name in sorted((keys or {}).keys() - (empty - named)):
                fields.setdefault("by", []).append(f"{_quoted(name)}={(keys or {})[name]}")
            address = path("graphs", self.graph.name, "load")
            call = Call("POST", address, fields=fields, files=files, key=self.key)
            title = f"load {self.graph.name}"
            return build(Commit, await_written(call, self.graph._transport, title, self.progress))

    @contextmanager
    def _draft(self) -> Iterator[str]:
        """A temporary branch. A repeated load has the same name, as its key demands."""
        name = f"draft/load-{hashlib.sha256(self.key.encode()).hexdigest()[:12]}"
        with unwinding():
            self.graph.create_branch(name, self.at, ttl=timedelta(days=1))
            try:
                yield name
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
        new_nodes, new_edges = (
            {name: _networkx.stored(row for row in rows if row["id"] not in old)}
            for name, rows in (("Node", nodes.values()), ("Relationship", edges))
        )
        if not old:
            return replace(self, mode="insert")._files(new_nodes, new_edges)
        update = "WHERE elementId(x) = row.id SET x += row.properties"
        steps = [
            _Step("the nodes", f"MATCH (x) {update}", old_nodes),
            _Step("the edges", f"MATCH ()-[x]->() {update}", old_edges),
        ]
        with self._draft() as branch:
            part = replace(self, at=branch, mode="insert", key=f"{self.key}-new")
            part._files(new_nodes, new_edges)
            for statement in _statements(steps):
                self.graph.query(statement["cypher"], statement["parameters"], at=branch)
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
            parts.append(f"CALL () {{ UNWIND ${name} AS row {step.cypher} }}")
            rows, size = rows + more_rows, size + more
    yield {"cypher": "\n".join(parts) or "FINISH", "parameters": parameters}
