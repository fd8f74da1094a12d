"""Tags, reverts, forks, dumps and reviews."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

import hedgerow

VISITS = "MATCH (c:Customer {id_: 'a'}) RETURN c.visits"


def visit(shop: hedgerow.Graph, visits: int, at: str = "main") -> str:
    return shop.load({"Customer": [{"id_": "a", "visits": visits}]}, at=at).commit


def test_revert_reports_conflicts_with_later_commits(shop: hedgerow.Graph) -> None:
    _, second, _ = (visit(shop, number) for number in (1, 2, 3))

    assert shop.preview_revert(second).in_conflict == 1
    with pytest.raises(hedgerow.MergeConflictError) as refused:
        shop.revert(second)
    shop.revert(second, resolutions=[each.take("theirs") for each in refused.value.conflicts])

    assert shop.query(VISITS).scalar() == 1


def test_cherry_pick_and_revert_to_a_tag(shop: hedgerow.Graph) -> None:
    visit(shop, 1)
    shop.create_tag("one")
    shop.create_branch("dev")
    picked = visit(shop, 2, at="dev")

    assert shop.preview_cherry_pick(picked).counts["Customer"].updated == 1
    shop.cherry_pick(picked)
    assert (shop.query(VISITS).scalar(), shop.query(VISITS, at="one").scalar()) == (2, 1)
    assert shop.revert_to("one", preview=True).preview
    shop.revert_to("one")
    assert shop.query(VISITS).scalar() == 1
    shop.delete_tag("one")
    assert shop.tags() == []


def test_dump_keeps_history_and_fork_does_not(
    db: hedgerow.Client, shop: hedgerow.Graph, tmp_path: Path
) -> None:
    first, second = visit(shop, 1), visit(shop, 2)
    shop.dump(tmp_path / "shop.dump")

    loaded = db.load_dump(f"{shop.name}-loaded", tmp_path / "shop.dump")
    fork = shop.fork(f"{shop.name}-fork", first)

    assert loaded.commits() == shop.commits()
    assert loaded.query(VISITS, at=first).scalar() == fork.query(VISITS).scalar() == 1
    assert len(fork.commits()) == 1
    assert loaded.export(tmp_path / "rows.jsonl") == second
    assert json.loads((tmp_path / "rows.jsonl").read_text())["data"]["visits"] == 2


def test_review_is_decided_merged_and_undone(shop: hedgerow.Graph) -> None:
    visit(shop, 1)
    shop.create_branch("dev")
    visit(shop, 2, at="dev")
    visit(shop, 3)
    reviews = shop.reviews
    review = reviews.open("dev", title="More visits")

    (conflict,) = reviews.conflicts(review)
    decided = reviews.decide(review, conflict, "theirs")
    assert reviews.conflicts(review) == []
    assert reviews.changes(review).changes[0].key == "a"
    reviews.merge(decided)
    assert shop.query(VISITS).scalar() == 2
    undo = reviews.undo(review)
    assert reviews.give_back(undo, "Why?").state == "returned"
    assert reviews.close(undo).state == "closed"
    assert [each.id for each in reviews.list("merged")] == [review.id]


def test_secret_of_a_token_is_not_printed(db: hedgerow.Client) -> None:
    token = db.create_token("reader", "read")

    assert token.secret
    assert token.secret not in repr(token)
    assert token.id in [each.id for each in db.tokens()]


def test_empty_schema_is_no_file(db: hedgerow.Client) -> None:
    with pytest.raises(hedgerow.InvalidDataError, match="there is no type in the schema"):
        db.create_graph("without-types", "")
