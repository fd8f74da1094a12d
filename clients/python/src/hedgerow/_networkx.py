"""Converts rows to graphs of NetworkX, and those to the rows of a load."""

from __future__ import annotations

import hashlib
import uuid
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from ._frames import library
from .errors import InvalidRequestError
from .values import Duration, Edge, Node, Path, encode

if TYPE_CHECKING:
    import networkx

Tables = dict[str, list[dict[str, Any]]]


def entities(values: Iterable[Any]) -> Iterator[Node | Edge]:
    """The nodes and edges in values, at any depth."""
    for value in values:
        if isinstance(value, (Node, Edge)):
            yield value
        elif isinstance(value, Path):
            yield from value.nodes
            yield from value.edges
        elif isinstance(value, (list, tuple, dict)):
            yield from entities(value.values() if isinstance(value, dict) else value)


def identity(node: Node) -> Hashable:
    """What :func:`ends` has for a node. Only the nodes of open graphs have captions."""
    return (node.type, node.key) if node.caption is None else node.key


def ends(edge: Edge) -> tuple[Hashable, Hashable]:
    """The identities of the nodes where an edge begins and ends."""
    if edge.ends:
        return (edge.ends[0], edge.source), (edge.ends[1], edge.target)
    return edge.source, edge.target


def to_networkx(rows: Iterable[Any], key: str | None) -> networkx.MultiDiGraph:
    graph = library("networkx").MultiDiGraph()
    found = list(entities(rows))
    names: dict[Hashable, Hashable] = {}
    for node in found:
        if isinstance(node, Node) and identity(node) not in names:
            name = identity(node) if key is None else node.get(key)
            name = tuple(name) if isinstance(name, list) else name
            if name is None or not isinstance(name, Hashable) or name in graph:
                raise InvalidRequestError(
                    f"The property {key!r} does not identify the node {node}",
                    code="invalid_request",
                    fix="name a property that is unique, or none",
                )
            names[identity(node)] = name
            if node.caption is None:
                own = {":labels": [node.type], ":key": node.key}
            else:
                own = {":labels": list(node.labels), ":id": node.key}
            graph.add_nodes_from([(name, node.properties | own)])
    for edge in found:
        if isinstance(edge, Edge):
            source, target = (names.get(each, each) for each in ends(edge))
            own = {":type": edge.type} | ({} if edge.ends else {":id": edge.id})
            graph.add_edges_from([(source, target, edge.id, edge.properties | own)])
    return graph


def typed_rows(
    graph: networkx.Graph, label: str, type: str, key: str, several_ends: Iterable[str]
) -> tuple[Tables, Tables]:
    """The nodes and edges by type. ``several_ends`` has names such as ``Person:LIKES:Post``."""
    nodes: Tables = defaultdict(list)
    edges: Tables = defaultdict(list)
    known = set(several_ends)
    found = {}
    for name, attributes in graph.nodes(data=True):
        own_key = attributes.get(":key", attributes.get(key, name))
        found[name] = (_labels(attributes, label) or [label])[0], own_key
        nodes[found[name][0]].append(_properties(attributes, key, name))
    for source, target, attributes in graph.edges(data=True):
        (begin, first), (end, second) = found[source], found[target]
        name = attributes.get(":type", type)
        row = {f"`{k}`" if k in ("from", "to") else k: v for k, v in _own(attributes).items()}
        table = f"{begin}:{name}:{end}"
        edges[table if table in known else name].append(row | {"from": first, "to": second})
    return nodes, edges


def open_nodes(graph: networkx.Graph, label: str, key: str) -> dict[Hashable, dict[str, Any]]:
    """Stored rows by name. Ids follow from names, so two concurrent loads cannot both add one."""
    nodes = {}
    for name, attributes in graph.nodes(data=True):
        labels = _labels(attributes, label)
        data = {
            "id": attributes.get(":id") or _id(sorted(labels), attributes.get(":key", name)),
            "labels": labels,
            "properties": _stored(_properties(attributes, key, name)),
        }
        nodes[name] = {"op": "insert", "type": "Node", "data": data}
    return nodes


def open_edges(
    graph: networkx.Graph, type: str, nodes: Mapping[Hashable, Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Stored rows. Only those from :func:`to_networkx` have an id; the server chooses others."""
    return [
        {
            "op": "insert",
            "edge": "Relationship",
            "from": nodes[source]["data"]["id"],
            "to": nodes[target]["data"]["id"],
            "data": {
                **({"id": attributes[":id"]} if ":id" in attributes else {}),
                "type": attributes.get(":type", type),
                "properties": _stored(_own(attributes)),
            },
        }
        for source, target, attributes in graph.edges(data=True)
    ]


def _labels(attributes: Mapping[str, Any], default: str) -> list[str]:
    labels = attributes.get(":labels", default)
    return [labels] if isinstance(labels, str) else list(labels)


def _own(attributes: Mapping[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in attributes.items() if k not in (":labels", ":type", ":id", ":key")}


def _properties(attributes: Mapping[str, Any], key: str, name: Hashable) -> dict[str, Any]:
    is_ours = ":id" in attributes or ":key" in attributes
    if not is_ours and attributes.get(key, name) != name:
        raise InvalidRequestError(
            f"The node {name!r} has an attribute {key!r} with another value",
            code="invalid_request",
            fix="pass another key",
        )
    return _own(attributes) if is_ours else {key: name} | _own(attributes)


def _stored(properties: Mapping[str, Any]) -> dict[str, Any]:
    try:
        return {str(k): _value(v) for k, v in properties.items()}
    except TypeError as error:
        raise InvalidRequestError(
            f"An attribute cannot be sent: {error}", code="invalid_request"
        ) from error


def _value(value: Any) -> Any:
    """Stored rows have other forms than parameters for durations."""
    if isinstance(value, timedelta):
        value = Duration.of(value)
    if isinstance(value, Duration):
        return {"$duration": [value.months, value.days, value.seconds, value.nanoseconds]}
    return [_value(each) for each in value] if isinstance(value, (list, tuple)) else encode(value)


def _id(*parts: Any) -> str:
    text = repr(_stored({"name": parts}))  # equal for the numbers of Python and NumPy
    return str(uuid.UUID(bytes=hashlib.sha256(text.encode()).digest()[:16]))
