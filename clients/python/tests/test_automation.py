"""Dependent operations, schedules, webhooks and the materialization lock."""

from datetime import timedelta

import pytest

import hedgerow
from hedgerow import Task


def test_tasks_run_in_order(db: hedgerow.Client, shop: hedgerow.Graph) -> None:
    promote, warm = db.start(
        Task("promote", shop.name, depends_on=["warm"], max_wait=timedelta(hours=1)),
        Task("warm", shop.name),
    )
    promote.wait()
    assert warm.refresh().state == "succeeded"


def test_lock_excludes_callers_without_its_token(shop: hedgerow.Graph) -> None:
    with shop.releases.lock("nightly") as lock:
        with pytest.raises(hedgerow.ConflictError, match="nightly"):
            shop.releases.promote()
        lock.renew()
        shop.releases.promote(lock_token=lock.token)
    with pytest.raises(hedgerow.HedgerowError, match="is lost"):
        shop.releases.follow(lock_token=lock.token)
    shop.releases.follow()


def test_schedule_is_paused_and_deleted(shop: hedgerow.Graph) -> None:
    assert shop.schedules.set("daily", "warm", every=timedelta(days=1)).every_ms == 86_400_000
    assert shop.schedules.pause("daily").next_at is None
    assert (shop.schedules.resume("daily"),) == shop.schedules.list()
    shop.schedules.delete("daily")
    assert shop.schedules.list() == ()


def test_string_is_not_a_duration(db: hedgerow.Client, shop: hedgerow.Graph) -> None:
    with pytest.raises(TypeError, match=r"must be a timedelta.*'7d'"):
        shop.create_branch("brief", ttl="7d")  # type: ignore[arg-type]
    with pytest.raises(TypeError, match=r"must be a timedelta.*'1d'"):
        db.create_token("brief", "read", valid="1d")  # type: ignore[arg-type]
    with pytest.raises(TypeError, match=r"number of seconds.*'10s'"):
        shop.query("RETURN 1", timeout="10s")  # type: ignore[arg-type]


def test_number_is_not_taken_for_milliseconds(shop: hedgerow.Graph) -> None:
    with pytest.raises(TypeError, match="timedelta"):
        shop.schedules.set("hourly", "warm", every=3600)  # type: ignore[arg-type]


def test_webhook_shows_its_secret_once(db: hedgerow.Client) -> None:
    assert db.webhooks.set("chat", "http://127.0.0.1:1/x", ["graph.stale"]).secret
    delivery = db.webhooks.test("chat")
    (listed,) = db.webhooks.list()
    assert listed.secret is None
    assert listed.last_operation
    assert listed.last_operation.cancel().id == delivery.id
    db.webhooks.delete("chat")
