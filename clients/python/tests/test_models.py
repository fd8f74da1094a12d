"""The dataclasses of ``models`` agree with the OpenAPI schemas of the node."""

from __future__ import annotations

import dataclasses
import types
from datetime import datetime
from pathlib import Path
from typing import Any, Literal, Union, get_args, get_origin

import pytest
import yaml

from hedgerow import models
from hedgerow._json import _members

OPENAPI = "node/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml"
DOCUMENT = (Path(__file__).parents[3] / OPENAPI).read_text(encoding="utf-8")
SCHEMAS = yaml.safe_load(DOCUMENT)["components"]["schemas"]

# Models that are built from schemas of other names.
SOURCES = {
    "ClusterMember": ["Member"],
    "Commit": ["Commit", "WriteResult"],
    "Failure": ["OperationError"],
    "GraphInfo": ["Graph"],
    "Import": ["ImportProposal", "LoadedImport"],
    "ImportedGraph": ["ProposedGraph"],
    "SchemaStep": ["SchemaPlanStep"],
    "Side": ["ConflictSide"],
    "StoredQuery": ["GraphQuery"],
}
SCALARS = {str: "string", datetime: "string", int: "integer", float: "number", bool: "boolean"}
MODELS = [each for each in vars(models).values() if dataclasses.is_dataclass(each)]


def sources(model: Any) -> list[str]:
    return SOURCES.get(model.__name__, [model.__name__])


def fits(hint: Any, schema: dict[str, Any]) -> bool:
    """Whether the type can hold every value of the schema."""
    origin, arguments = get_origin(hint), get_args(hint)
    if hint is Any:
        return True
    if origin in (Union, types.UnionType):
        return fits(arguments[0], schema)
    if origin is Literal:
        return set(arguments) == set(schema.get("enum", ()))
    if origin is tuple:
        return "items" in schema and fits(arguments[0], schema["items"])
    if origin is dict:
        values = schema.get("additionalProperties", {})
        return schema.get("type") == "object" and fits(arguments[1], values)
    if dataclasses.is_dataclass(hint):
        return schema.get("$ref", "").rpartition("/")[2] in sources(hint)
    is_time = schema.get("format") == "date-time"
    return schema.get("type") == SCALARS[hint] and is_time == (hint is datetime)


@pytest.mark.parametrize("model", MODELS, ids=lambda model: model.__name__)
def test_model_agrees_with_its_schemas(model: Any) -> None:
    schemas = [SCHEMAS[name] for name in sources(model)]
    for field in dataclasses.fields(model):
        name, hint = _members(model)[field.name]
        described = [each["properties"][name] for each in schemas if name in each["properties"]]
        assert described, f"no schema has {name}"
        assert all(fits(hint, each) for each in described), f"{name} is not {hint}"
        if field.default is field.default_factory is dataclasses.MISSING:
            required = all(name in each.get("required", ()) for each in schemas)
            # the client creates resolutions, and never reads one
            assert required or model is models.Resolution, f"{name} can be absent"
