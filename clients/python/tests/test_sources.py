"""A graph that is kept equal to a directory."""

from __future__ import annotations

from datetime import timedelta

from conftest import Server

import hedgerow


def test_source_is_added_steered_and_removed(server: Server, db: hedgerow.Client) -> None:
    folder = server.home / "exports" / "fed"
    folder.mkdir()
    (folder / "items.csv").write_text("id,n\n1,10\n2,10\n")
    upstream = hedgerow.Upstream(str(folder))
    sources = db.sources
    assert "node Item" in str(sources.plan(upstream).schema)
    graph = db.create_graph("fed", "typed")
    assert sources.wait(sources.add("fed", upstream, quiet=timedelta(0))).types == ("Item",)

    (folder / "items.csv").write_text("id\n3\n")
    failure = sources.wait(sources.touch("fed")).failure
    assert failure is not None
    assert "Item.n" in failure.detail
    assert "behind the source" in graph.query("RETURN 1").warnings[0]
    assert sources.wait(sources.migrate("fed")).state == "fresh"
    assert [row[0] for row in graph.query("MATCH (i:Item) RETURN i.id")] == [3]

    assert sources.pause("fed").state == "paused"
    assert sources.resume("fed").state == "fresh"
    assert [each.graph for each in sources.list()] == ["fed"]
    sources.remove("fed")
    assert sources.list() == ()
