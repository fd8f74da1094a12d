"""Retention, deleted graphs and erasure."""

from __future__ import annotations

import pytest

import hedgerow

COUNT = "MATCH (c:Customer {id_: 'gone'}) RETURN count(*)"


def test_retention_is_unlimited_until_it_is_set(shop: hedgerow.Graph) -> None:
    assert shop.storage.get().retention_days is None
    assert shop.storage.retain(30).retention_days == 30
    assert shop.storage.compact().wait().output["skipped"] == []
    assert shop.storage.retain(None).state_bytes > 0
    assert all(commit.readable for commit in shop.log())


def test_erased_node_is_in_no_commit(shop: hedgerow.Graph) -> None:
    commit = shop.load({"Customer": [{"id_": "gone"}]}).commit

    report = shop.erase("Customer", "gone").wait().output

    assert report["removed"]["row versions"] == 1
    assert shop.query(COUNT, at=commit).scalar() == 0


def test_erasure_by_query_is_planned_first(shop: hedgerow.Graph) -> None:
    commit = shop.load({"Customer": [{"id_": "gone"}]}).commit
    shop.query("MATCH (c:Customer) DELETE c")
    cypher = "MATCH (c:Customer {id_: $id}) RETURN c"

    plan = shop.plan_erasure(cypher, {"id": "gone"})
    assert [(each.row, each.versions) for each in plan.rows] == [("Customer[gone]", 1)]
    assert shop.query(COUNT, at=commit).scalar() == 1

    shop.erase_query(cypher, {"id": "gone"}).wait()
    assert shop.query(COUNT, at=commit).scalar() == 0


def test_hidden_property_is_listed_with_those_who_lose_it(db: hedgerow.Client) -> None:
    people = db.create_graph("hidden-people")
    people.query("CREATE (:Person {email: 'ada@example.org'})")
    agent = db.create_token("masked-agent", "read", graphs=["hidden-people"])
    assert db.create_token("trusted", "read", graphs=["hidden-people"], unmask=True).unmask

    losing = people.hide("email", dry_run=True).losing
    assert losing is not None
    assert f"masked-agent ({agent.id})" in losing.tokens
    assert not any(each.startswith("trusted") for each in losing.tokens)
    assert people.hidden().properties == ()
    assert people.hide("email").properties == ("*.email",)
    assert people.unhide("email").marks == ()


def test_deleted_graph_comes_back_until_it_is_purged(
    db: hedgerow.Client, shop: hedgerow.Graph
) -> None:
    id = shop.info().id
    shop.delete()
    assert id in [each.id for each in db.deleted_graphs()]

    db.undelete_graph(id).delete(purge=True).wait()

    assert id not in [each.id for each in db.deleted_graphs()]


def test_restore_in_place_needs_consent_to_undo_an_erasure(shop: hedgerow.Graph) -> None:
    shop.load({"Customer": [{"id_": "gone"}]})
    made = shop.backups.create().wait().output["backup"]
    shop.erase("Customer", "gone").wait()
    id = shop.info().id

    with pytest.raises(hedgerow.HedgerowError, match="older than the erasure"):
        shop.backups.restore()
    report = shop.backups.restore(allow_erased=True)

    assert (report.backup, report.replaced) == (made, id)
    assert "erasures" in [each.kind for each in report.omitted]
    assert shop.query(COUNT).scalar() == 1


def test_graph_hibernates_and_returns_from_its_backup(shop: hedgerow.Graph) -> None:
    shop.storage.hibernate().wait()
    assert shop.info().hibernated
    assert not shop.storage.wake().hibernated
    made = shop.backups.create().wait().output["backup"]
    with hedgerow.connect() as client:
        assert client.back_up_cell().wait().output["backup"] == client.backups()[0].id
        assert client.backups(shop.name)[0].id == made
        assert shop.backups.check(made).wait().output["backup"] == made
        assert client.check_cell_backup().wait().output["chunks"] > 0
        copy = client.restore_backup(shop.name, backup=made, name=shop.name + "-restored")
        assert copy.info().commit == shop.info().commit
        assert copy.restored
        assert "tokens" in [each.kind for each in copy.restored.omitted]
        with pytest.raises(hedgerow.NotFoundError, match="earlier time"):
            client.restore_backup(shop.name, at="2999-01-01T00:00:00Z", name="future")
        assert client.check_archive().problems == ()
    for move in (lambda to: shop.storage.move(to, dry_run=True), shop.storage.move):
        with pytest.raises(hedgerow.HedgerowError, match="already"):
            move("control")
