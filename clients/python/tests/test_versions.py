"""Tags, reverts, forks, dumps and reviews."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path

import pytest

import hedgerow

VISITS = "MATCH (c:Customer {id_: 'a'}) RETURN c.visits"


def visit(shop: hedgerow.Graph, visits: int, at: str = "main") -> str:
    return shop.load({"Customer": [{"id_": "a", "visits": visits}]}, at=at).commit


def test_revert_reports_conflicts_with_later_commits(shop: hedgerow.Graph) -> None:
    _, second, _ = (visit(shop, number) for number in (1, 2, 3))

    assert shop.revert(second, dry_run=True).in_conflict == 1
    with pytest.raises(hedgerow.MergeConflictError) as refused:
        shop.revert(second)
    shop.revert(second, resolutions=[each.take("theirs") for each in refused.value.conflicts])

    assert shop.query(VISITS).scalar() == 1


def test_cherry_pick_and_revert_to_a_tag(shop: hedgerow.Graph) -> None:
    visit(shop, 1)
    shop.tags.create("one")
    shop.create_branch("dev")
    picked = visit(shop, 2, at="dev")

    assert shop.cherry_pick(picked, dry_run=True).counts["Customer"].updated == 1
    shop.cherry_pick(picked)
    assert (shop.query(VISITS).scalar(), shop.query(VISITS, at="one").scalar()) == (2, 1)
    assert shop.revert_to("one", dry_run=True).dry_run
    shop.revert_to("one")
    assert shop.query(VISITS).scalar() == 1
    shop.tags.delete("one")
    assert shop.tags.list() == []


def test_dump_keeps_history_and_fork_does_not(
    db: hedgerow.Client, shop: hedgerow.Graph, tmp_path: Path
) -> None:
    first, second = visit(shop, 1), visit(shop, 2)
    shop.dump(tmp_path / "shop.dump")

    loaded = db.load_dump(f"{shop.name}-loaded", tmp_path / "shop.dump")
    fork = shop.fork(f"{shop.name}-fork", first)

    assert loaded.log() == shop.log()
    assert loaded.query(VISITS, at=first).scalar() == fork.query(VISITS).scalar() == 1
    assert len(fork.log()) == 1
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
    decided = reviews.resolve(review, conflict, "theirs")
    assert reviews.conflicts(review) == []
    assert reviews.changes(review).changes[0].key == "a"
    reviews.merge(decided)
    assert shop.query(VISITS).scalar() == 2
    undo = reviews.undo(review)
    assert reviews.request_changes(undo, "Why?").state == "changes_requested"
    assert reviews.close(undo).state == "closed"
    assert [each.id for each in reviews.list("merged")] == [review.id]


def test_rule_merges_a_small_review_and_a_person_a_part(shop: hedgerow.Graph) -> None:
    shop.protect()
    shop.rules.merge(rows=1, updates={"Customer": "visits"})
    shop.rules.caption("Customer", "id_")
    rules = shop.rules.lifetime("small", delete_on_merge=True)
    shop.create_branch("small")
    visit(shop, 1, at="small")
    assert shop.create_branch("large", ttl=timedelta(days=1)).expires_at
    shop.load({"Customer": [{"id_": "b", "visits": 1}, {"id_": "c", "visits": 1}]}, at="large")

    assert shop.reviews.open("small").state == "merged"
    review = shop.reviews.open("large")
    groups = shop.reviews.groups(review)
    unwanted = groups.groups[0].id
    rest = shop.reviews.leave_out(review, unwanted, reason="No")
    assert rest
    with pytest.raises(hedgerow.InvalidRequestError, match="complete version"):
        shop.reviews.merge(review, if_version=rest[:-1])
    with pytest.raises(hedgerow.HedgerowError) as stale:
        shop.reviews.merge(review)
    assert stale.value.code == "precondition_failed"
    shop.reviews.merge(review, if_version=rest)

    assert rules.merges["main"].rows_per_hour == 100
    assert rules.merges["main"].updates == {"Customer": ("visits",)}
    assert review.not_automatic
    assert f'{unwanted}  + Customer "b"' in repr(groups)
    assert shop.reviews.get(review).timeline[1].text == "No"
    assert shop.query("MATCH (c:Customer) RETURN c.id_ AS id ORDER BY id").column("id") == [
        "a",
        "c",
    ]
    assert [each.name for each in shop.branches()] == ["large", "main"]


def test_review_shows_a_dropped_constraint_before_and_after_its_merge(db: hedgerow.Client) -> None:
    site = db.create_graph("dropped-constraint")
    site.query("CREATE CONSTRAINT one_account FOR (u:User) REQUIRE u.email IS UNIQUE")
    site.create_branch("typo")
    site.query("DROP CONSTRAINT one_account", at="typo")
    review = site.reviews.open("typo", message="<b>Harmless")
    drop = "drop uniqueness constraint 'one_account'"

    assert drop in repr(review)
    assert "Review 1: &lt;b&gt;Harmless" in review._repr_html_()
    assert f"schema        - {drop}" in repr(site.reviews.groups(review))
    site.reviews.merge(review)
    assert site.reviews.groups(review.id).groups[0].steps[0].summary.startswith(drop)


def test_secret_of_a_token_is_not_printed(db: hedgerow.Client) -> None:
    token = db.create_token("reader", "read")

    assert token.secret
    assert token.secret not in repr(token)
    assert token.id in [each.id for each in db.tokens()]


def test_empty_schema_is_no_file(db: hedgerow.Client) -> None:
    with pytest.raises(
        hedgerow.InvalidDataError, match="the schema must declare at least one type"
    ):
        db.create_graph("without-types", "")


def test_take_resolves_conflicts_but_not_in_a_dry_run(shop: hedgerow.Graph) -> None:
    shop.load({"Customer": [{"id_": "a", "visits": 1}]})
    shop.create_branch("draft")
    shop.load({"Customer": [{"id_": "a", "visits": 2}]}, at="draft")
    head = shop.load({"Customer": [{"id_": "a", "visits": 3}]}).commit

    assert shop.merge("draft", dry_run=True, if_head=head).in_conflict == 1
    with pytest.raises(hedgerow.InvalidRequestError, match=r"omit take$"):
        shop.merge("draft", dry_run=True, take="theirs")  # type: ignore[call-overload]
    shop.merge("draft", take="theirs")

    assert shop.query("MATCH (c:Customer) RETURN c.visits").scalar() == 2
