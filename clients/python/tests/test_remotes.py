"""Clones of a server and of a publication."""

from __future__ import annotations

from pathlib import Path

import pytest
from conftest import Server

import hedgerow

NAMES = "MATCH (c:Customer) RETURN c.id_ AS name ORDER BY name"


def test_clone_pulls_a_publication(
    db: hedgerow.Client, shop: hedgerow.Graph, server: Server
) -> None:
    location = server.home / "exports" / shop.name
    shop.publications.publish(location).wait()
    copy = db.clone(location, shop.name + "-copy")
    shop.query("CREATE (:Customer {id_: 'ann'})")
    shop.publications.publish(location).wait()
    assert copy.origin.pull().commits == 1
    assert copy.query(NAMES).rows == shop.query(NAMES).rows
    [publication] = shop.publications.list()
    assert publication.commit == shop.log()[0].commit
    shop.publications.remove(publication.location).wait()
    assert shop.publications.list() == []
    db.sources.remove(copy.name)
    copy.query("CREATE (:Customer {id_: 'bob'})")


def test_clone_of_an_empty_graph_pushes_twice_to_one_review(
    shop: hedgerow.Graph, server: Server, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HEDGEROW_SOURCE_PASSWORD", (server.data / "token").read_text().strip())
    laptop = Server(tmp_path, "--source-hosts", f"127.0.0.1:{server.port}")
    try:
        with laptop.connect() as work:
            monkeypatch.setenv("HOME", str(tmp_path))
            with pytest.raises(hedgerow.AccessError, match=f"auth forward {server.url} --url"):
                work.clone(f"{server.url}/{shop.name}")
            confirmed = tmp_path / ".hedgerow/forwarding"
            confirmed.parent.mkdir(exist_ok=True)
            confirmed.write_text(f"{laptop.url} {server.url}\n")
            copy = work.clone(f"{server.url}/{shop.name}", depth=0)
            copy.create_branch("mine")
            for name in ("ann", "bob"):
                copy.query("CREATE (:Customer {id_: $name})", {"name": name}, at="mine")
                pushed = copy.origin.push("mine", message=name)
                assert (pushed.review, pushed.rows) == ("1", 1)
            assert copy.origin.pull().commits == 0
            confirmed.unlink()
            for refused in (copy.origin.pull, lambda: copy.origin.push("mine")):
                with pytest.raises(hedgerow.AccessError, match="could act as you there"):
                    refused()
    finally:
        laptop.kill()
