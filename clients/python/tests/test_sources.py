"""A graph that is kept equal to a directory."""

from __future__ import annotations

import json
from datetime import date, timedelta
from pathlib import Path

import pytest
from conftest import Server

import hedgerow


def test_source_is_added_steered_and_removed(server: Server, db: hedgerow.Client) -> None:
    folder = server.home / "exports" / "fed"
    folder.mkdir()
    (folder / "items.csv").write_text("id,n\n1,10\n2,10\n")
    upstream = hedgerow.Upstream(str(folder))
    sources = db.sources
    assert "node Item" in str(sources.plan(upstream).schema)
    with pytest.raises(TypeError, match="where must be a pair"):
        sources.plan(hedgerow.Upstream(str(folder), where="id=1"))
    graph = db.create_graph("fed", "typed")
    assert sources.wait(sources.add("fed", upstream, quiet=timedelta(0))).types == ("Item",)

    (folder / "items.csv").write_text("id\n3\n")
    failure = sources.wait(sources.touch("fed")).failure
    assert failure is not None
    assert "Item.n" in failure.detail
    assert "behind the source" in graph.query("RETURN 1").warnings[0]
    assert graph.query("RETURN 1").source.state == "paused"
    assert sources.wait(sources.migrate("fed")).state == "fresh"
    fresh = hedgerow.SourceFreshness(state="fresh", lag_ms=0)
    assert graph.query("RETURN 1").source == graph.search("a").source == fresh
    with pytest.raises(hedgerow.ConflictError, match="follows PostgreSQL"):
        graph.query("RETURN 1", min_source_position="0/1")
    assert [row[0] for row in graph.query("MATCH (i:Item) RETURN i.id")] == [3]

    (folder / "items.csv").write_text("id\n3\n4\n")
    verification = sources.wait(sources.verify("fed")).verification
    assert verification is not None
    assert verification.differences["Item"].inserted == 1
    with pytest.raises(hedgerow.ConflictError, match="nothing to confirm"):
        sources.confirm("fed")
    with pytest.raises(hedgerow.NotFoundError, match="No source has this address"):
        sources.change_password("postgresql://shop@db/shop", "new")

    other = hedgerow.Upstream(str(folder.rename(folder.with_name("other"))))
    with pytest.raises(hedgerow.InvalidDataError, match="instead of") as refusal:
        sources.add("fed", other, replace=True)
    assert refusal.value.code == "confirmation_required"
    assert sources.wait(sources.add("fed", other, replace=True, confirm=True)).state == "fresh"

    assert sources.pause("fed").state == "paused"
    assert sources.resume("fed").state == "fresh"
    assert [each.graph for each in sources.list()] == ["fed"]
    sources.remove("fed")
    assert sources.list() == ()


def test_apply_creates_a_graph_with_its_source_and_asks_before_another_address(
    server: Server, db: hedgerow.Client, tmp_path: Path
) -> None:
    folders = [server.home / "exports" / name for name in ("staging", "production")]
    for number, folder in enumerate(folders):
        folder.mkdir()
        (folder / "items.csv").write_text(f"id,n\n1,{number}\n")
    (tmp_path / "source.json").write_text(json.dumps({"address": str(folders[1])}))
    (tmp_path / "1.pg").write_text("node Item { note: String? }")
    db.apply("deployed", tmp_path, all_rows=True, address=str(folders[0])).wait()
    assert [each.address for each in db.sources.list("deploy*")] == [str(folders[0])]
    assert db.sources.list("other*") == ()

    (plan,) = db.apply("deploy*", tmp_path, dry_run=True)
    assert "production" in plan.confirmations[0].problem
    assert db.apply("deploy*", tmp_path, confirm=True).wait().output["changed"] == 1
    rows = db.graph("deployed").query("MATCH (i:Item) RETURN i.n, i.note")
    assert [(row[0], row[1]) for row in rows] == [(1, None)]


def test_source_has_notes_and_takes_date_options(server: Server, db: hedgerow.Client) -> None:
    folder = server.home / "exports" / "dated"
    folder.mkdir()
    (folder / "visits.csv").write_text("id,seen,paid_on\n1,2026-07-01 09:05,46096\n")
    (folder / "shops.csv").write_text("shop_id,opened\n7,3/15/26\n")
    (folder / "_late.csv").write_text("id\n2\n")
    upstream = hedgerow.Upstream(str(folder))
    notes = "\n".join(db.sources.plan(upstream).notes)
    assert "1 hidden file, such as _late.csv" in notes
    assert '{"timeZone": "ZONE"} in a file _import.json' in notes
    assert '{"dateFormats": {"COLUMN": "excel"}} in a file _import.json' in notes

    (folder / "_import.json").write_text('{"dateFormats": {"closed": "M/d/yy"}}')
    with pytest.raises(hedgerow.InvalidRequestError, match="must name columns of the files"):
        db.sources.plan(upstream)
    options = {"timeZone": "Europe/Berlin", "dateFormats": {"opened": "M/d/yy", "paid_on": "excel"}}
    (folder / "_import.json").write_text(json.dumps(options))
    graph = db.create_graph("dated", "typed")
    assert db.sources.wait(db.sources.add("dated", upstream)).state == "fresh"

    found = graph.query("MATCH (v:Visit), (s:Shop) RETURN v.seen.hour, v.paid_on, s.opened")
    assert found.rows == [(7, date(2026, 3, 15), date(2026, 3, 15))]
