"""`db.memory`: facts, their scopes, and the reviews of agents."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest
from conftest import DISTRIBUTION, Server

import hedgerow


def texts(found: hedgerow.Recalled) -> list[str]:
    return sorted(fact.text for fact in found.facts)


def test_facts_are_remembered_replaced_and_forgotten(db: hedgerow.Client) -> None:
    db.create_graph("diary")
    memory = db.memory("diary")
    written = memory.remember(
        "Anna lives in Oslo.",
        {"text": "Ben has a cat.", "about": "Ben", "when": date(2026, 3, 1), "pinned": True},
        about="Anna",
        links=[("Anna", "knows", "Ben")],
    )
    memory.remember("Anna lives in Bergen.", replaces=written.ids[0])

    found = memory.recall("Where does Anna live?")
    assert (found.facts[0].text, found.facts[0].earlier) == (
        "Anna lives in Bergen.",
        ("Anna lives in Oslo.",),
    )
    assert [(x.source, x.type, x.target) for x in found.links] == [("Anna", "KNOWS", "Ben")]
    (cat,) = memory.recall(about="Ben").facts
    assert (cat.when, cat.pinned) == ("2026-03-01", True)

    assert memory.forget(cat, links=found.links).deleted_facts == 1
    assert texts(memory.recall()) == ["Anna lives in Bergen."]
    with pytest.raises(hedgerow.InvalidRequestError, match="'when'"):
        memory.remember("It rained.", when="yesterday")


def test_agents_share_reviewed_facts_of_their_scope(db: hedgerow.Client, server: Server) -> None:
    graph = db.create_graph("team-memory")
    with server.connect() as client:
        robin = client.memory("team-memory", agent="robin", scope="shop")
        robin.remember("Run pnpm test.", {"text": "Be brief.", "everywhere": True})
        assert texts(client.memory("team-memory", agent="wren", scope="shop").recall()) == []

        review = robin.propose("The first day").review
        assert review is not None
        graph.reviews.merge(graph.reviews.get(review))

        (fact,) = client.memory("team-memory", agent="wren", scope="api").recall().facts
        assert (fact.text, fact.author) == ("Be brief.", "robin")
        assert [each.name for each in db.tokens() if each.memory_only] == ["robin", "wren"]
    assert not [each for each in db.tokens() if each.memory_only]

    token = db.create_token("owl", "read", memory="team-memory")
    with hedgerow.connect(db.urls, token=token.secret) as owl:
        assert len(owl.memory("team-memory", scope="shop").recall().facts) == 2
        with pytest.raises(hedgerow.AccessError, match="limited to one memory"):
            owl.graph("team-memory").query("RETURN 1")
    db.revoke_token(token)


def test_bound_token_lists_its_scope_until_that_is_erased(db: hedgerow.Client) -> None:
    db.create_graph("users")
    db.memory("users").remember("The shop opens at nine.")
    token = db.create_token("bot", "write", memory="users", scope="ann")
    assert token.scope == "ann"
    with hedgerow.connect(db.urls, token=token.secret) as ann:
        ann.memory("users").remember("Ann keeps bees.")
        assert [(x.text, x.scope) for x in ann.memory("users").facts()] == [
            ("Ann keeps bees.", "ann")
        ]
        with pytest.raises(hedgerow.AccessError, match="bound"):
            ann.memory("users", scope="bob").recall()

        db.memory("users").erase_scope("ann").wait()
        assert texts(ann.memory("users").recall()) == ["The shop opens at nine."]
    db.revoke_token(token)


def test_directory_gets_its_memory_at_first_use(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))
    with hedgerow.open(tmp_path / "memory") as db:
        memory = db.memory("memory", agent="robin")
        assert memory.remember("Anna keeps bees.").proposal is not None
        assert texts(memory.recall("bees")) == ["Anna keeps bees."]
