"""The result of a search by words and by meaning."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ._json import build
from .models import SourceFreshness
from .values import Node, Relationship, decode


@dataclass(frozen=True, slots=True)
class Passage:
    """The part of a property that matches best. ``text[start:end]`` is each of ``matches``."""

    property: str
    text: str
    matches: tuple[tuple[int, int], ...]


@dataclass(frozen=True, slots=True)
class Hit:
    """A node or a relationship, without its vectors.

    Attributes:
        score: The sum of weight / (60 + rank) over the rankings.
        text_rank: From 1. ``None`` if it is not among the best matches of the words.
        vector_rank: The rank by vector similarity, from 1.
    """

    entity: Node | Relationship
    score: float
    text_rank: int | None
    vector_rank: int | None
    passage: Passage | None


@dataclass(frozen=True, slots=True)
class SearchResult:
    """The hits, best first.

    Attributes:
        missing_vectors: Rows whose vector is not computed yet. Only their words can find them.
        warnings: Name the indexes that are missing or could not be searched.
        source: How far the hits are behind the graph's source, if that has one.
    """

    commit: str
    hits: tuple[Hit, ...]
    missing_vectors: int
    warnings: tuple[str, ...]
    source: SourceFreshness | None = None

    def __iter__(self) -> Iterator[Hit]:
        return iter(self.hits)

    def __len__(self) -> int:
        return len(self.hits)

    def __getitem__(self, index: int) -> Hit:
        return self.hits[index]


def search_result(json: Mapping[str, Any]) -> SearchResult:
    """Converts the typed JSON of a search."""
    hits = tuple(_hit(each) for each in json["hits"])
    source = build(SourceFreshness, json["source"]) if "source" in json else None
    warnings = tuple(json["warnings"])
    return SearchResult(json["commit"], hits, json["missingVectors"], warnings, source)


def _hit(json: Mapping[str, Any]) -> Hit:
    entity = decode({"$node": json["node"]} if "node" in json else {"$edge": json["edge"]})
    passage = _passage(json["passage"]) if "passage" in json else None
    return Hit(entity, json["score"], json.get("textRank"), json.get("vectorRank"), passage)


def _passage(json: Mapping[str, Any]) -> Passage:
    units = json["text"].encode("utf-16-le", "surrogatepass")

    def index(offset: int) -> int:
        """The server counts UTF-16 units, and Python code points."""
        return len(units[: 2 * offset].decode("utf-16-le", "surrogatepass"))

    matches = tuple((index(start), index(end)) for start, end in json["matches"])
    return Passage(json["property"], json["text"], matches)
