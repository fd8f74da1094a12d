from __future__ import annotations

import io
from types import SimpleNamespace

import pytest

import hedgerow
from hedgerow import Counts, Graph, operation
from hedgerow._transport import Call
from hedgerow.models import Conflict, Progress, Side
from hedgerow.progress import ProgressBar


def _set(graph: Graph, visits: int, at: str = "main") -> None:
    graph.load({"Customer": [{"id_": "a", "visits": visits}]}, at=at)


def _visits(graph: Graph, at: str = "main") -> object:
    return graph.query("MATCH (c:Customer) RETURN c.visits", at=at).scalar()


def test_branch_is_merged_after_a_preview(shop: Graph) -> None:
    _set(shop, 1)
    branch = shop.create_branch("draft")
    _set(shop, 2, at="draft")

    assert [each.name for each in shop.branches()] == ["draft", "main"]
    assert (branch.parent, _visits(shop), _visits(shop, "draft")) == ("main", 1, 2)
    difference = shop.diff("main", "draft")
    assert difference.counts == {"Customer": Counts(updated=1)}
    assert difference.changes[0].before is not None
    assert "visits: 1 → 2" in difference._repr_html_()
    assert shop.query("MATCH (c) RETURN c.visits", merged_with="draft").scalar() == 2
    preview = shop.merge("draft", dry_run=True)
    assert str(preview) == "draft into main: 1 Customer updated, no conflicts"
    merged = shop.merge("draft", message="done")
    assert (merged.counts, _visits(shop)) == (preview.counts, 2)
    shop.delete_branch("draft")
    with pytest.raises(hedgerow.NotFoundError, match="draft"):
        _visits(shop, "draft")


def test_conflict_names_a_missing_value() -> None:
    conflict = Conflict("Town[1]", "to-one", theirs=Side("Region[E]"), base=Side("Region[N]"))

    assert str(conflict) == "Town[1]: to-one (ours null, theirs Region[E], base Region[N])"


def test_conflict_of_a_whole_row_is_its_sentence() -> None:
    problem = "Road[1]->[2]: its end was deleted here"

    assert str(Conflict("Road[1]->[2]", "deleted-and-changed", problem=problem)) == problem


def test_merge_conflict_is_settled(shop: Graph) -> None:
    _set(shop, 1)
    shop.create_branch("draft")
    _set(shop, 2, at="draft")
    _set(shop, 3)

    with pytest.raises(hedgerow.MergeConflictError) as caught:
        shop.merge("draft")
    (conflict,) = caught.value.conflicts
    sides = (conflict.base.value, conflict.ours.value, conflict.theirs.value)
    assert (conflict.property, *sides) == ("visits", 1, 3, 2)
    assert "Customer[a]: both branches changed visits (ours 3, theirs 2, base 1)" in str(
        caught.value
    )
    assert "<td" in shop.merge("draft", dry_run=True)._repr_html_()

    shop.merge("draft", resolutions=[conflict.take("theirs")])
    assert _visits(shop) == 2


def test_log_shows_summaries_and_the_review_of_a_merge(shop: Graph) -> None:
    _set(shop, 1)
    shop.create_branch("draft")
    _set(shop, 2, at="draft")
    number = shop.reviews.open("draft", message="More visits").id
    shop.reviews.merge(shop.reviews.get(f"#{number}"))

    assert shop.log("main")[0].review == shop.history("Customer", "a")[0].review == number
    assert f"Review #{number}: More visits" in repr(shop.log())
    _set(shop, 3)
    assert 'Update Customer "a": visits' in repr(shop.log())


def test_log_says_that_a_merge_counts_converted_rows(db: hedgerow.Client) -> None:
    graph = db.create_graph("widened", "node Stop { id: I64 @key  x: I64 }")
    graph.query("CREATE (:Stop {id: 1, x: 1})")
    graph.create_branch("exact")
    change = graph.apply_schema("node Stop { id: I64 @key  x: F64 }", at="exact")
    assert change
    change.wait()
    graph.merge("exact")

    assert repr(graph.log()).count("including conversions") == 1


def test_blame_lists_the_nodes_of_an_ambiguous_caption(shop: Graph) -> None:
    shop.rules.caption("Customer", "visits")
    shop.query("UNWIND ['a', 'b'] AS id CREATE (:Customer {id_: id, visits: 7})")

    with pytest.raises(hedgerow.InvalidRequestError, match=r"(?s)Customer a.*Customer b"):
        shop.blame("Customer", "7")


def test_release_pins_what_readers_see(shop: Graph) -> None:
    _set(shop, 1)
    first = shop.releases.promote()
    _set(shop, 2)

    assert first.release is not None
    assert (_visits(shop), shop.releases.get().freshness.commits) == (1, 1)
    shop.releases.promote()
    assert _visits(shop) == 2
    shop.releases.rollback()
    assert _visits(shop) == 1
    shop.releases.follow()
    assert (_visits(shop), shop.releases.get().release) == (2, None)


def test_operation_is_awaited(db: hedgerow.Client, shop: Graph) -> None:
    _set(shop, 1)
    done = shop.storage.warm().wait(progress=True)

    assert done.state == "succeeded"
    assert done.steps
    assert db.operation(done.id).refresh().ended
    assert done.id in [each.id for each in db.operations(shop.name)]
    assert shop.apply_schema(shop.schema().text) is None
    drops = shop.plan_schema("node Extra { name: String @key }")
    assert {step.category for step in drops.details} == {"additive", "soft drop"}
    assert any(step.rows > 0 for step in drops.details)
    migration = shop.apply_schema(shop.schema().text + "\nnode Extra { name: String @key }")
    assert migration is not None
    migration.wait()
    assert "Extra" in [each.name for each in shop.schema().nodes]
    shop.delete().wait()
    with pytest.raises(hedgerow.NotFoundError):
        shop.info()


def test_progress_bar_shows_the_remaining_time_of_a_step(monkeypatch: pytest.MonkeyPatch) -> None:
    now = iter([0.0, 1.0, 2.0, 5.0, 6.0, 9.0])
    monkeypatch.setattr("time.monotonic", lambda: next(now))
    output = io.StringIO()
    bar = ProgressBar("load", True, output)
    for done in (100, 200, 500):
        bar.update(Progress(done, 1000, "rows read", "2 MB"))
    for done in (0, 250):
        bar.update(Progress(done, 1000, "rows written"))

    assert [line.split(" of ")[1].rstrip() for line in output.getvalue().split("\r")[1:]] == [
        "about 1,000 rows read, 2 MB  1 s",
        "about 1,000 rows read, 2 MB  2 s",
        "about 1,000 rows read, 2 MB  5 s, 5 s left",
        "1,000 rows written  6 s",
        "1,000 rows written  9 s, 9 s left",
    ]


def test_history_finds_a_key_with_a_comma(shop: Graph) -> None:
    node = shop.query("CREATE (c:Customer {id_: 'Byron, Ada'}) RETURN c").scalar()

    assert len(shop.history(node)) == len(shop.history("Customer", "Byron, Ada")) == 1


def test_progress_of_a_proposal_is_in_megabytes(monkeypatch: pytest.MonkeyPatch) -> None:
    event = {"done": 1_500_000, "total": 3_000_000, "unit": "types", "text": "9 rows"}
    monkeypatch.setattr(operation, "events", lambda _: [("progress", event), ("proposal", {})])
    now = iter(range(100))
    monkeypatch.setattr("time.monotonic", lambda: float(next(now)))
    output = io.StringIO()
    monkeypatch.setattr("sys.stderr", output)
    transport = SimpleNamespace(send=lambda _, read: read(io.BytesIO()))

    operation.await_written(Call("POST", "/v1/imports/a/proposal"), transport, "read", True)

    assert "50%  1.5 of 3.0 MB, types, 9 rows" in output.getvalue()


def test_progress_bar_leaves_an_empty_line(monkeypatch: pytest.MonkeyPatch) -> None:
    now = iter(range(100))
    monkeypatch.setattr("time.monotonic", lambda: float(next(now)))
    output = io.StringIO()
    with ProgressBar("load", True, output) as bar:
        bar.update(Progress(1000, 4000, "rows"))
        bar.update(Progress(5, 0, "files"))

    first, second, end = output.getvalue().split("\r")[1:4]
    assert first == "load  ██████░░░░░░░░░░░░░░░░░░  25%  1,000 of 4,000 rows  1 s"
    assert second.strip() == "load  5 files  2 s"
    assert not end.strip()


def test_branches_are_deleted_in_any_order_or_with_their_forks(shop: Graph) -> None:
    for name, parent in ("try/a", "main"), ("b", "try/a"), ("c", "b"), ("d", "c"):
        shop.create_branch(name, parent)

    shop.delete_branch("b")
    assert {each.name: each.parent for each in shop.branches()}["c"] == "try/a"

    assert shop.delete_branch_tree("try/a") == 3
    assert [each.name for each in shop.branches()] == ["main"]


@pytest.mark.parametrize(
    "schema", [None, "node P { k: I64 @key } edge R: P -> P @multi { w: I64 }"]
)
def test_blame_names_the_agent_whose_draft_was_merged(
    db: hedgerow.Client, schema: str | None
) -> None:
    graph = db.create_graph("blame-typed" if schema else "blame-open", schema)
    token = db.create_token("wren", "write", graphs=[graph.name], branches="agent/")
    with (
        hedgerow.connect(token=token.secret) as agent,
        agent.graph(graph.name).branch(then="review") as draft,
    ):
        draft.query("CREATE (p:P {k: 1})-[:R {w: 1}]->(p)-[:R {w: 2}]->(p)")
    assert draft.name.startswith("agent/draft/")
    assert draft.review
    graph.reviews.merge(draft.review)

    node = graph.query("MATCH (p) RETURN p").scalar()
    edge = graph.query("MATCH ()-[r {w: 2}]->() RETURN r").scalar()
    origins = [*graph.blame(node), *graph.blame(edge)]
    assert {(each.author, each.review) for each in origins} == {("wren", draft.review.id)}
    assert (origins[-1].name, origins[-1].text) == ("w", "2")
    assert "wren" in repr(graph.blame(edge))
    assert "wren" in repr(graph.history(node))
