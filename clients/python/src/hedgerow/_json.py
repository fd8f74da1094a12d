"""Builds dataclasses from the JSON objects of the server."""

from __future__ import annotations

import dataclasses
import functools
import types
from collections.abc import Mapping
from datetime import datetime
from typing import Any, Union, cast, get_args, get_origin, get_type_hints

from .values import parse_datetime


def build[T](kind: type[T], json: Any) -> T:
    """Converts JSON to a type: a dataclass, a date-time, or a tuple, dict or union of such types.

    Members that the dataclass does not have are ignored, so that newer servers can send more.
    """
    return cast(T, _build(kind, json))


def _build(kind: Any, json: Any) -> Any:
    origin = get_origin(kind)
    if json is None or kind is Any:
        return json
    if origin in (Union, types.UnionType):
        return _build(next(each for each in get_args(kind) if each is not type(None)), json)
    if origin is tuple:
        return tuple(_build(get_args(kind)[0], each) for each in json)
    if origin is dict:
        return {name: _build(get_args(kind)[1], each) for name, each in json.items()}
    if kind is datetime:
        return parse_datetime(json)
    if dataclasses.is_dataclass(kind) and isinstance(json, Mapping):
        members = _members(cast(type, kind))
        return cast(Any, kind)(
            **{
                name: _build(hint, json[member])
                for name, (member, hint) in members.items()
                if member in json
            }
        )
    return json


@functools.cache
def _members(kind: type) -> dict[str, tuple[str, Any]]:
    """The JSON name and the type of each field. ``created_at`` is ``createdAt`` in JSON."""
    hints = get_type_hints(kind)
    members = {}
    for field in dataclasses.fields(kind):
        if field.init:
            first, *rest = field.name.rstrip("_").split("_")
            name = field.metadata.get("json", first + "".join(word.title() for word in rest))
            members[field.name] = (name, hints[field.name])
    return members
