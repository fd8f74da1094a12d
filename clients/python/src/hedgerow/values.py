"""Values of Cypher that Python does not have, and the JSON form of all values."""

from __future__ import annotations

import base64
import math
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from json import dumps
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from ._display import cut, one_line

_END_MAX = 40
_PATH_MAX = 300
_NESTED = frozenset({dict, list})


class _Entity(Mapping[str, Any]):
    """A node or a relationship, which is a mapping of its properties."""

    __slots__ = ()

    properties: dict[str, Any]

    def __getitem__(self, name: str) -> Any:
        return self.properties[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self.properties)

    def __len__(self) -> int:
        return len(self.properties)


@dataclass(frozen=True, slots=True)
class Node(_Entity):
    """A node of a result: ``node.type``, ``node.key``, and its properties as ``node["name"]``.

    Attributes:
        type: The name of its type.
        key: The value of its key. A tuple if the key has several properties.
        properties: The properties that have a value.
        labels: In an open graph, all labels. ``type`` is the first, and ``key`` the element id.
        caption: Its name for people, as in a diff. ``None`` if only its key names it.
        open: Whether it is of an open graph.
    """

    type: str
    key: Any
    properties: dict[str, Any]
    labels: tuple[str, ...] = field(default=(), repr=False)
    caption: str | None = field(default=None, repr=False, compare=False)
    open: bool = field(default=False, repr=False, compare=False)

    def __hash__(self) -> int:
        return hash((self.type, self.key))

    @one_line
    def __str__(self) -> str:
        return f"({self.type} {self.caption or _key_text(self.key)})"

    def _cell(self) -> str:
        return f"({cut(str(self)[1:-1], _END_MAX + 18)})"


@dataclass(frozen=True, slots=True)
class Relationship(_Entity):
    """A relationship of a result, with its properties as ``edge["flights"]``.

    Attributes:
        type: The name of its type.
        source: The key of the node where it begins.
        target: The key of the node where it ends.
        properties: The properties that have a value.
        edge: The type's name in rows, such as ``Person:LIKES:Post``, if it is not ``type``.
        id: Its element id.
        ends: In a typed graph, the types of the nodes ``source`` and ``target``.
        caption: Its name for people, if the rules of the graph choose one for its type.
    """

    type: str
    source: Any
    target: Any
    properties: dict[str, Any]
    edge: str | None = field(default=None, repr=False)
    id: str | None = field(default=None, repr=False)
    ends: tuple[str, ...] = field(default=(), repr=False, compare=False)
    _end_names: tuple[str, ...] = field(default=(), repr=False, compare=False)
    caption: str | None = field(default=None, repr=False, compare=False)

    def __hash__(self) -> int:
        return hash((self.type, self.source, self.target))

    @one_line
    def __str__(self) -> str:
        names = self._end_names or map(_key_text, (self.source, self.target))
        source, target = (cut(each, _END_MAX) for each in names)
        return f"({source})-[{self.type}]→({target})"

    _cell = __str__


@dataclass(frozen=True, slots=True)
class Path:
    """A path of a result: its nodes, and the relationships between them."""

    nodes: tuple[Node, ...]
    relationships: tuple[Relationship, ...]

    def __len__(self) -> int:
        """The number of relationships."""
        return len(self.relationships)

    def __bool__(self) -> bool:
        return True

    @one_line
    def __str__(self) -> str:
        names = [short_name(node) for node in self.nodes]
        text = names[0]
        for node, edge, name in zip(self.nodes, self.relationships, names[1:], strict=False):
            is_forward = edge.source == node.key and edge.ends[:1] in ((), (node.type,))
            text += f" -[{edge.type}]→ {name}" if is_forward else f" ←[{edge.type}]- {name}"
        return text

    def _cell(self) -> str:
        return cut(str(self), _PATH_MAX)


def short_name(node: Node) -> str:
    """For paths and drawings. A number says little without its type, and an element id nothing."""
    name = node.caption or ("" if node.open else _key_text(node.key))
    return name if name and not name.isdigit() else f"{node.type} {name}".rstrip()


def node_address(node: Node | str, key: Any) -> tuple[str, str]:
    """The type and the key of a node, as its address has them."""
    if isinstance(node, Node) == (key is not None):
        raise TypeError("Pass a node of a result, or the name of a type and a key")
    type, key = (node.type, node.key) if isinstance(node, Node) else (node, key)
    if isinstance(key, (tuple, list)):
        return type, dumps([untagged(each) for each in key])
    part = untagged(key)
    return type, part if isinstance(part, str) else dumps(part)


def relationship_address(edge: Relationship, key: Any) -> dict[str, Any]:
    """The query parameters that name a relationship."""
    if key is not None:
        raise TypeError("key must be omitted for a relationship")
    source, target = (node_address("", each)[1] for each in (edge.source, edge.target))
    return {"key": edge.id, "from": source, "to": target}


def untagged(value: Any) -> Any:
    """The JSON of a value without its type, such as ``2024-02-29`` for a date."""
    json = encode(value)
    if isinstance(json, list):
        return [untagged(each) for each in value]
    return next(iter(json.values())) if isinstance(json, dict) and len(json) == 1 else json


def _key_text(key: Any) -> str:
    return ", ".join(map(str, key)) if isinstance(key, tuple) else str(key)


_DURATION = re.compile(
    r"P(?:(-?\d+)Y)?(?:(-?\d+)M)?(?:(-?\d+)D)?"
    r"(?:T(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?)(\d+)(?:\.(\d{1,9}))?S)?)?"
)


@dataclass(frozen=True, slots=True)
class Duration:
    """A duration of Cypher. A month has no fixed number of days, so the parts stay separate."""

    months: int = 0
    days: int = 0
    seconds: int = 0
    nanoseconds: int = 0

    @classmethod
    def parse(cls, text: str) -> Duration:
        """Parses ISO 8601, such as ``P1Y2M3DT4H5.5S``."""
        match = _DURATION.fullmatch(text)
        if match is None or text in ("P", "PT"):
            raise ValueError(f"Invalid duration {text!r}: expected a form such as P1Y2M3DT4H5.5S")
        years, months, days, hours, minutes, sign, seconds, fraction = match.groups()
        negative = -1 if sign else 1
        return cls(
            int(years or 0) * 12 + int(months or 0),
            int(days or 0),
            int(hours or 0) * 3600 + int(minutes or 0) * 60 + negative * int(seconds or 0),
            negative * int((fraction or "").ljust(9, "0")),
        )

    @classmethod
    def of(cls, delta: timedelta) -> Duration:
        """The duration of a ``timedelta``, in days, seconds and nanoseconds."""
        finer = getattr(delta, "nanoseconds", 0)  # a Timedelta of pandas
        days, seconds, nanoseconds = delta.days, delta.seconds, delta.microseconds * 1000 + finer
        # Python's minus one hour is -1 day and 23 hours, but a day of Cypher can have 23 hours.
        if days < 0 and (seconds or nanoseconds):
            days, seconds = days + 1, seconds - 86_400
        return cls(0, days, seconds, nanoseconds)

    def timedelta(self) -> timedelta:
        """The duration as ``timedelta``, to the microsecond. Fails if it has months."""
        if self.months:
            raise ValueError(f"{self} has months, which have no fixed number of days")
        return timedelta(self.days, self.seconds, self.nanoseconds // 1000)

    def __str__(self) -> str:
        nanoseconds = self.seconds * 1_000_000_000 + self.nanoseconds
        whole, fraction = divmod(abs(nanoseconds), 1_000_000_000)
        sign = "-" if nanoseconds < 0 else ""
        rest = f".{fraction:09d}".rstrip("0") if fraction else ""
        date_part = "".join(
            f"{value}{unit}" for value, unit in ((self.months, "M"), (self.days, "D")) if value
        )
        time_part = f"T{sign}{whole}{rest}S" if nanoseconds or not date_part else ""
        return f"P{date_part}{time_part}"


@dataclass(frozen=True, slots=True)
class Point:
    """A point with two or three coordinates.

    Attributes:
        srid: 4326 or 4979 for WGS 84, 7203 or 9157 for Cartesian coordinates.
        coordinates: x or longitude, y or latitude, and perhaps z or height.
    """

    srid: int
    coordinates: tuple[float, ...]


def parse_datetime(text: str) -> datetime:
    """Parses a time with an offset, and with a zone in brackets if there is one."""
    moment, _, zone = text.removesuffix("]").partition("[")
    parsed = datetime.fromisoformat(moment)
    return parsed.astimezone(ZoneInfo(zone)) if zone else parsed


def _key(json: Any) -> Any:
    if type(json) is str:
        return json
    value = decode(json)
    return tuple(value) if isinstance(value, list) else value


def _properties(json: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: decode(value) if type(value) in _NESTED else value
        for name, value in json["properties"].items()
    }


def _path(json: Mapping[str, Any]) -> Path:
    return Path(tuple(map(decode, json["nodes"])), tuple(map(decode, json["edges"])))


_DECODERS: dict[str, Callable[[Any], Any]] = {
    "$date": date.fromisoformat,
    "$datetime": parse_datetime,
    "$localdatetime": datetime.fromisoformat,
    "$time": time.fromisoformat,
    "$localtime": time.fromisoformat,
    "$duration": Duration.parse,
    "$point": lambda json: Point(json[0], tuple(json[1:])),
    "$decimal": Decimal,
    "$bytes": base64.b64decode,
    "$float": lambda text: float(text.replace("Infinity", "inf")),
    "$node": lambda json: Node(
        json["type"],
        _key(json["key"]),
        _properties(json),
        tuple(json.get("labels", ())),
        json.get("name"),
        "labels" in json,
    ),
    "$edge": lambda json: Relationship(
        json["type"],
        _key(json.get("from")),
        _key(json.get("to")),
        _properties(json),
        json.get("edge"),
        json.get("id"),
        tuple(json.get("ends", ())),
        tuple(json.get("endNames", ())),
        json.get("name"),
    ),
    "$path": _path,
    "$map": lambda json: {name: decode(value) for name, value in json.items()},
}


def decode(json: Any) -> Any:
    """Converts the typed JSON of a result to Python.

    Times are cut to microseconds. Dates outside the years 1 to 9999 stay text, because Python has
    no value for them.
    """
    if isinstance(json, list):
        return [decode(each) for each in json]
    if not isinstance(json, dict):
        return json
    if len(json) == 1:
        [(name, value)] = json.items()
        decoder = _DECODERS.get(name)
        if decoder is not None:
            try:
                return decoder(value)
            except ValueError:
                return value
    return {name: decode(value) for name, value in json.items()}


def encode(value: Any) -> Any:
    """Converts a parameter of a query to typed JSON. Fails with ``TypeError`` for other types."""
    match value:
        case None | bool() | int() | str():
            return value
        case float():
            if value == 0 and math.copysign(1, value) < 0:  # the server reads a decimal number
                return {"$float": "-0.0"}
            return value if math.isfinite(value) else {"$float": _float_text(value)}
        case Decimal():
            return {"$decimal": str(value)}
        case _ if is_missing(value):
            return None
        case date() | time() | timedelta() | Duration():
            return _temporal(value)
        case Point():
            return {"$point": [value.srid, *value.coordinates]}
        case UUID():
            return str(value)
        case bytes():
            return {"$bytes": encode_bytes(value)}
        case Node() | Relationship() | Path():
            kind = type(value).__name__.lower()
            raise TypeError(f"A parameter cannot be a {kind}: pass the key, and MATCH it")
        case Mapping():
            members = {str(name): encode(each) for name, each in value.items()}
            tagged = len(members) == 1 and next(iter(members)).startswith("$")
            return {"$map": members} if tagged else members
        case list() | tuple() | set() | frozenset():
            return [encode(each) for each in value]
    return encode(plain(value))


def is_missing(value: Any) -> bool:
    """Whether it is ``None``, or ``NA`` or ``NaT`` of pandas, which claims to be a datetime."""
    return value is None or type(value).__name__ in ("NAType", "NaTType")


def _temporal(value: date | time | timedelta | Duration) -> dict[str, str]:
    match value:
        case datetime() if value.tzinfo is None:
            return {"$localdatetime": value.isoformat()}
        case datetime():
            # Cypher tells the zone UTC from Z, in which it returns times.
            name = value.tzinfo.key if isinstance(value.tzinfo, ZoneInfo) else "UTC"
            zone = "" if name in ("UTC", "Etc/UTC") else f"[{name}]"
            return {"$datetime": value.isoformat() + zone}
        case date():
            return {"$date": value.isoformat()}
        case time():
            return {"$localtime" if value.tzinfo is None else "$time": value.isoformat()}
        case timedelta():
            return {"$duration": str(Duration.of(value))}
    return {"$duration": str(value)}


def encode_bytes(value: bytes) -> str:
    """Bytes as base64, which the server accepts for a ``Blob``."""
    return base64.b64encode(value).decode()


def plain(value: Any) -> Any:
    """The Python value of a scalar, array or series of NumPy, pandas or Polars."""
    if str(getattr(value, "dtype", "")) in ("datetime64[ns]", "timedelta64[ns]"):
        value = value.astype(str(value.dtype).replace("ns", "us"))  # or they become integers
    for name in ("tolist", "to_list", "item"):
        convert = getattr(value, name, None)
        if callable(convert) and type(converted := convert()) is not type(value):
            return converted
    raise TypeError(f"{type(value).__name__} is not a type that Hedgerow can store")


def _float_text(value: float) -> str:
    return "NaN" if math.isnan(value) else "Infinity" if value > 0 else "-Infinity"
