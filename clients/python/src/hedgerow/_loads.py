"""Loads of frames, which the server receives as files, and of graphs of NetworkX."""

from __future__ import annotations

import json
import re
import tempfile
import uuid
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import IO, TYPE_CHECKING, Any

from . import _networkx
from ._frames import Frame
from ._json import build
from ._tables import write_labelled, write_load
from ._transport import Call, path
from .errors import InvalidRequestError
from .models import Commit
from .operation import await_written

if TYPE_CHECKING:
    import networkx

    from .graph import Graph

_PAGE_ROWS = 1_000
_ESCAPED = re.compile(r'[\x00-\x1f"\\%]')


@dataclass(frozen=True)
class Load:
    """The options of :meth:`Graph.load`."""

    graph: Graph
    at: str
    mode: str
    dry_run: bool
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
            raise _invalid("Cannot load: there are no rows", "pass nodes or relationships")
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
        fields: dict[str, Any] = {} if zone is None else {"timeZone": zone}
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
                raise _invalid("Cannot load: there are no rows", "pass nodes or relationships")
            # The server learns the names from the rows, and refuses the key of any other.
            for name in sorted((keys or {}).keys() - (empty - named)):
                fields.setdefault("by", []).append(f"{_quoted(name)}={(keys or {})[name]}")
            return self._send(fields, files)

    def _send(self, fields: Mapping[str, Any], files: list[tuple[str, IO[bytes]]]) -> Commit:
        options = {
            "on": self.at,
            "mode": self.mode,
            "dryRun": str(self.dry_run).lower(),
            **({"message": self.message} if self.message else {}),
        }
        address = path("graphs", self.graph.name, "load")
        call = Call("POST", address, fields={**options, **fields}, files=files, key=self.key)
        title = f"load {self.graph.name}"
        return build(Commit, await_written(call, self.graph._transport, title, self.progress))

    def networkx(self, graph: networkx.Graph, label: str, type: str, key: str) -> Commit:
        schema = self.graph._get("schema", at=self.at)
        if not schema.get("open"):
            return self._files(*_networkx.typed_rows(graph, label, type, key, schema))
        if not graph:
            raise _invalid("Cannot load: there are no rows", "pass a graph with nodes")
        # Only stored rows can have several labels, and keep the ids of to_networkx.
        nodes = _networkx.open_nodes(graph, label, key)
        exact = {id for _, id in graph.nodes(data=_networkx.ID)}
        has_old = self._find_nodes(list(nodes.values()), key, exact)
        edges = _networkx.open_edges(graph, type, nodes)
        if has_old:
            self._find_edges(edges, graph.is_directed())
        with tempfile.SpooledTemporaryFile(1 << 24) as file:
            for row in (*nodes.values(), *edges):
                file.write(f"{json.dumps(row)}\n".encode())
            return self._send({"rows": "graph"}, [("graph", file)])

    def _stored(self, type: str) -> Iterator[dict[str, Any]]:
        request = {"type": type, "at": self.at, "limit": _PAGE_ROWS}
        page = self.graph._post("find", request, None)
        yield from page["rows"]
        while "next" in page:
            more = {"at": page["commit"], "after": page["next"]}
            page = self.graph._post("find", request | more, None)
            yield from page["rows"]

    def _find_nodes(self, nodes: list[dict[str, Any]], key: str, exact: set[str]) -> bool:
        """Turns those into updates that the graph has: by an ``exact`` id, or by labels and key."""
        by_id = {node["data"]["id"]: node for node in nodes}
        by_key = defaultdict(list)
        for id, node in by_id.items():
            if id not in exact and key in node["data"]["properties"]:
                by_key[_hashable(node["data"]["properties"][key])].append(id)
        keyed = {id for ids in by_key.values() for id in ids}
        found: dict[str, Any] = {}
        taken = set()
        for old in self._stored("Node"):
            if old["key"] in keyed:
                taken.add(old["key"])
            elif old["key"] in by_id:
                found[old["key"]] = old
            for id in by_key.get(_hashable(old["properties"].get(key)), ()):
                is_same = set(by_id[id]["data"]["labels"]) <= set(old["labels"])
                if is_same and found.setdefault(id, old) is not old:
                    message = f"Several nodes have {key} {old['properties'][key]!r}"
                    raise _invalid(message, "delete one of them, or pass a key that is unique")
        # The node with that id has got another key since.
        for id in taken - found.keys():
            by_id[id]["data"]["id"] = str(uuid.uuid4())
        for id, old in found.items():
            _update(by_id[id], old)
        return bool(found)

    def _find_edges(self, edges: list[dict[str, Any]], is_directed: bool) -> None:
        """Turns those into updates that the graph has by their id, or by type and ends."""

        def group(type: str, row: Mapping[str, Any]) -> Hashable:
            ends = row["from"], row["to"]
            return type, ends if is_directed else frozenset(ends)

        def is_equal(data: Mapping[str, Any], old: Mapping[str, Any]) -> bool:
            return "id" not in data and data["properties"].items() <= old["properties"].items()

        def only(data: Mapping[str, Any], same: Mapping[str, Any]) -> str | None:
            if len(same) > 1:
                message = f"An edge matches {len(same)} parallel {data['type']} relationships"
                raise _invalid(message, f"give it the {_networkx.ID} of one, or use Cypher")
            return next(iter(same), None)

        groups = [group(edge["data"]["type"], edge) for edge in edges]
        stored: dict[Hashable, dict[str, Any]] = {each: {} for each in groups}
        chosen = {edge["data"].get("id"): each for edge, each in zip(edges, groups, strict=True)}
        for old in self._stored("Relationship"):
            own = group(old["edge"], old)
            if chosen.get(old["key"], own) != own:
                message = f"Relationship {old['key']} already exists with another type or ends"
                raise _invalid(message, f"remove its attribute {_networkx.ID} to add a new one")
            stored.get(own, {})[old["key"]] = old
        # Of parallel edges, each first takes the row with its id, and then one with its values.
        choices: list[Callable[[Any, dict[str, Any]], Any]] = [
            lambda data, same: data.get("id"),
            lambda data, same: next((id for id, old in same.items() if is_equal(data, old)), None),
            lambda data, same: None if "id" in data else only(data, same),
        ]
        for choice in choices:
            for edge, each in zip(edges, groups, strict=True):
                if old := stored[each].pop(choice(edge["data"], stored[each]), None):
                    _update(edge, old)
                    edge |= {"from": old["from"], "to": old["to"]}


def _update(row: dict[str, Any], old: Mapping[str, Any]) -> None:
    """Makes the row an update of ``old`` that fails if another writer has changed ``old``."""
    row |= {"op": "update", "ifVersion": old["version"]}
    row["data"] |= {"id": old["key"]}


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
    if isinstance(value, bool):
        return bool, value
    if isinstance(value, dict):
        return tuple(map(_hashable, value.items()))
    return tuple(map(_hashable, value)) if isinstance(value, (list, tuple)) else value
