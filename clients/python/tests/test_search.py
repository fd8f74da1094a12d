"""Searches by words and by vectors."""

from __future__ import annotations

from datetime import date

import pytest

import hedgerow

SCHEMA = """
node Note {
    code: String @key
    body: String @index(text)
    day: Date?
    v: Vector(2)? @index(metric: cosine)
}
edge Cites: Note -> Note { why: String @index(text) }
"""


def test_hits_have_typed_entities_and_python_offsets(db: hedgerow.Client) -> None:
    graph = db.create_graph("searched", SCHEMA)
    graph.query(
        "CREATE (:Note {code: 'a', body: '🦔 likes hedges', day: date('2026-01-31'), v: [1, 0]})"
        "-[:Cites {why: 'hedges'}]->(:Note {code: 'b', body: 'other', v: [0, 1]})"
    )

    [hit] = graph.search("hedges", types="Note")
    assert dict(hit.entity) == {"code": "a", "body": "🦔 likes hedges", "day": date(2026, 1, 31)}
    assert hit.passage is not None
    assert [hit.passage.text[start:end] for start, end in hit.passage.matches] == ["hedges"]
    assert isinstance(graph.search("hedges", types=["Cites"])[0].entity, hedgerow.Relationship)

    near = graph.search(vector=(0, 1))
    assert [(each.entity["code"], each.vector_rank) for each in near] == [("b", 1), ("a", 2)]
    assert near.missing_vectors == 0
    with pytest.raises(hedgerow.InvalidRequestError, match="2 dimensions"):
        graph.search(vector=[1, 2, 3])
