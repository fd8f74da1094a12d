"""Converts rows to graphs of NetworkX, and those to the rows of a load."""

from __future__ import annotations

import gc
import hashlib
import json
import re
import uuid
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from ._frames import library
from .errors import InvalidRequestError
from .values import Duration, Node, Path, Relationship, decode, encode, untagged

if TYPE_CHECKING:
    import networkx

Tables = dict[str, list[dict[str, Any]]]

# GML allows only letters, digits and underscores in the name of an attribute.
LABELS, TYPE, ID, KEY, EXACT = _OURS = tuple(
    f"hedgerow_{each}" for each in ("labels", "type", "id", "key", "exact")
)
# XML has no such characters, or reads them as others.
_NOT_XML = re.compile("[\x00-\x08\x0b-\x1f\ufffe\uffff]")


def entities(values: Iterable[Any]) -> Iterator[Node | Relationship]:
    """The nodes and edges in values, at any depth."""
    for value in values:
        # isinstance is slow for a Mapping.
        if type(value) is Node or type(value) is Relationship:
            yield value
        elif isinstance(value, Path):
            yield from value.nodes
            yield from value.relationships
        elif isinstance(value, (list, tuple, dict)):
            yield from entities(value.values() if isinstance(value, dict) else value)


def identity(node: Node) -> Hashable:
    """What :func:`ends` has for a node."""
    return node.key if node.open else (node.type, node.key)


def ends(edge: Relationship) -> tuple[Hashable, Hashable]:
    """The identities of the nodes where an edge begins and ends."""
    if edge.ends:
        return (edge.ends[0], edge.source), (edge.ends[1], edge.target)
    return edge.source, edge.target


@contextmanager
def without_collections() -> Iterator[None]:
    """Pauses the garbage collector, which would search a growing graph again and again."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


@without_collections()
def to_networkx(cells: Iterable[Any], key: str | None, scalars: bool) -> networkx.MultiDiGraph:
    graph = library("networkx").MultiDiGraph()
    found = list(entities(cells))
    names: dict[Hashable, Hashable] = {}
    nodes: dict[Hashable, dict[str, Any]] = {}
    for node in found:
        if type(node) is Node and (own_name := identity(node)) not in names:
            name = own_name if key is None else node.properties.get(key)
            name = tuple(name) if isinstance(name, list) else name
            if name is None or not isinstance(name, Hashable) or name in nodes:
                raise InvalidRequestError(
                    f"The property {key!r} does not identify the node {node}",
                    code="invalid_request",
                    fix="pass a unique property as key, or omit key",
                )
            names[own_name] = name
            labels = list(node.labels) if node.open else [node.type]
            own: dict[str, Any] = {LABELS: labels[0] if len(labels) == 1 else labels}
            own[ID if node.open else KEY] = node.key
            nodes[name] = node.properties | own
    graph.add_nodes_from(nodes.items())
    for edge in found:
        if type(edge) is Relationship:
            source, target = ends(edge)
            source, target = names.get(source, source), names.get(target, target)
            for end in (source, target):
                if end not in nodes:
                    only = {LABELS: end[0], KEY: end[1]} if isinstance(end, tuple) else {ID: end}
                    graph.add_node(end, **nodes.setdefault(end, only))
            # add_edges_from takes several times as long.
            data = graph.get_edge_data(source, target, graph.add_edge(source, target, edge.id))
            data |= edge.properties
            data[TYPE] = edge.type
            if not edge.ends:
                data[ID] = edge.id
    if scalars:
        _flatten([data for _, data in graph.nodes(data=True)])
        _flatten([data for _, _, data in graph.edges(data=True)])
    return graph


def _scalar(value: Any) -> Any:
    """The files of NetworkX have only strings, numbers and booleans."""
    if isinstance(value, str) and _NOT_XML.search(value):
        return _NOT_XML.sub(" ", value)
    if isinstance(value, (str, int, float)):
        return value
    if isinstance(value, Decimal):
        return float(value)
    text = untagged(value)
    return text if isinstance(text, str) else json.dumps(text, ensure_ascii=False)


def _flatten(rows: list[dict[str, Any]]) -> None:
    """Replaces values with scalars, and keeps the originals as JSON in the attribute ``EXACT``."""
    columns: dict[str, list[Any]] = defaultdict(list)
    for row in rows:
        for name, value in row.items():
            columns[name].append(value)
    flats = {name: _flat(name, each) for name, each in columns.items() if not _is_flat(each)}
    for row in rows if flats else ():
        members = []
        for name in row:
            if name in flats:
                row[name], member = next(flats[name])
                if member:
                    members.append(member)
        if members:
            row[EXACT] = f"{{{', '.join(members)}}}"


def _is_flat(column: list[Any]) -> bool:
    kinds = set(map(type, column))
    if kinds == {str}:
        return not _NOT_XML.search("".join(column))
    return kinds in ({int}, {float}, {bool})


def _flat(name: str, column: list[Any]) -> Iterator[tuple[Any, str]]:
    """For each value its scalar, and if that differs, the value as a member of a JSON object.

    GEXF has one type for each attribute, so mixed numbers become floats, and other mixes strings.
    """
    # Dates repeat. Equal values of other types can differ in their text, as 1.0 and 1.00 do.
    are_dates = set(map(type, column)) == {date}
    values = list(set(column)) if are_dates else column
    scalars = list(map(_scalar, values))
    if len(kinds := set(map(type, scalars))) > 1:
        scalars = list(map(float if kinds == {int, float} else str, scalars))
    prefix = f"{json.dumps(name)}: "
    pairs = (
        (scalar, "" if scalar is value else prefix + json.dumps(encode(value)))
        for scalar, value in zip(scalars, values, strict=True)
    )
    return map(dict(zip(values, pairs, strict=True)).__getitem__, column) if are_dates else pairs


def _stands_for(value: Any, exact: Any) -> bool:
    scalar = _scalar(exact)
    if isinstance(value, float):
        return isinstance(scalar, (int, float)) and value == float(scalar)
    return isinstance(value, str) and value == str(scalar)


def _restored(attributes: Mapping[str, Any]) -> Mapping[str, Any]:
    """Reverses :func:`_flatten` for the attributes that nobody has changed since."""
    if not attributes.get(EXACT):
        return attributes
    exact = {name: decode(value) for name, value in json.loads(attributes[EXACT]).items()}
    return {
        name: exact[name] if name in exact and _stands_for(value, exact[name]) else value
        for name, value in attributes.items()
    }


def typed_rows(
    graph: networkx.Graph, label: str, type: str, key: str, schema: Mapping[str, Any]
) -> tuple[Tables, Tables]:
    """The nodes and edges by type."""
    nodes: Tables = defaultdict(list)
    edges: Tables = defaultdict(list)
    # A type with several ends has names such as Person:LIKES:Post.
    known = {each["name"] for each in schema["edges"]}
    keyless = {each["name"] for each in schema["nodes"] if not each.get("key")}
    found = {}
    for name, data in graph.nodes(data=True):
        attributes = _restored(data)
        own_key = attributes.get(KEY, attributes.get(key, name))
        found[name] = (_labels(attributes, label) or [label])[0], own_key
        has_id = KEY in attributes and found[name][0] in keyless
        own_id = {"id": own_key} if has_id else {}
        nodes[found[name][0]].append(own_id | _properties(attributes, key, name))
    for source, target, attributes in graph.edges(data=True):
        (begin, first), (end, second) = found[source], found[target]
        name = attributes.get(TYPE, type)
        row = {
            f"`{k}`" if k in ("from", "to") else k: v
            for k, v in _own(_restored(attributes)).items()
        }
        table = f"{begin}:{name}:{end}"
        edges[table if table in known else name].append(row | {"from": first, "to": second})
    return nodes, edges


def open_nodes(graph: networkx.Graph, label: str, key: str) -> dict[Hashable, dict[str, Any]]:
    """Stored rows by name. Ids follow from names, so two concurrent loads cannot both add one."""
    nodes = {}
    for name, data in graph.nodes(data=True):
        attributes = _restored(data)
        # The end of an edge has only its id, and keeps its labels.
        labels = [] if attributes.keys() == {ID} else _labels(attributes, label)
        row = {
            "id": attributes.get(ID) or _id(sorted(labels), key, attributes.get(KEY, name)),
            "labels": labels,
            "properties": _stored(_properties(attributes, key, name)),
        }
        nodes[name] = {"op": "insert", "type": "Node", "data": row}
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
                **({"id": attributes[ID]} if ID in attributes else {}),
                "type": attributes.get(TYPE, type),
                "properties": _stored(_own(_restored(attributes))),
            },
        }
        for source, target, attributes in graph.edges(data=True)
    ]


def _labels(attributes: Mapping[str, Any], default: str) -> list[str]:
    labels = attributes.get(LABELS, default)
    return [labels] if isinstance(labels, str) else list(labels)


def _own(attributes: Mapping[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in attributes.items() if k not in _OURS}


def _properties(attributes: Mapping[str, Any], key: str, name: Hashable) -> dict[str, Any]:
    is_ours = ID in attributes or KEY in attributes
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
            f"Cannot send an attribute: {error}", code="invalid_request"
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
