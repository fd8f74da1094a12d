"""Lists have the items of all pages. ``PagesTest`` does the same for Java and the commands."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path

import pytest
from conftest import SCHEMA, Server
from test_endpoints import WITHOUT_METHOD, openapi_paths

import hedgerow
from hedgerow import _transport, access

# The paged endpoints that have a method and are not covered here, by the reason.
EXEMPT = {
    "the caller sets a limit, and the result says whether there is more": """
        diff listReviewChanges listReviewGroups
    """,
}

Lister = Callable[[hedgerow.Client, hedgerow.Graph], Iterable[object]]
LISTS: dict[str, Lister] = {
    "listGraphs": lambda db, _: db.graphs(),
    "listDeletedGraphs": lambda db, _: db.deleted_graphs(),
    "listUsage": lambda db, _: db.usage(),
    "listCellGraphs": lambda db, _: db.fleet.graphs_in("control"),
    "listSources": lambda db, _: db.sources.list(),
    "listOperations": lambda db, _: [each.targets for each in db.operations()],
    "listTenants": lambda db, _: db.fleet.tenants(),
    "listTokens": lambda db, _: db.tokens(),
    "listFacts": lambda db, _: db.memory("m", scope="ann").facts(),
    "listUsers": lambda db, _: db.access.users(),
    "listAudit": lambda db, _: db.access.audit(),
    "listBranches": lambda _, graph: graph.branches(),
    "listTags": lambda _, graph: graph.tags.list(),
    "showLog": lambda _, graph: graph.log(),
    "nodeHistory": lambda _, graph: graph.history("Customer", "c0"),
    "relationshipHistory": lambda _, graph: graph.history(
        graph.query("MATCH ()-[r]->() RETURN r").scalar()
    ),
    "listStoredQueries": lambda _, graph: graph.stored_queries.list(),
    "listReviews": lambda _, graph: graph.reviews.list(),
    "listReviewConflicts": lambda _, graph: graph.reviews.conflicts(graph.reviews.list()[0]),
}


def create(db: hedgerow.Client, graph: hedgerow.Graph, files: Path, name: str) -> None:
    """Creates an object of each kind, with the name in one of its fields."""
    db.create_graph(name, "typed")
    db.sources.add(name, hedgerow.Upstream(str(files)))
    db.create_graph(f"gone-{name}", SCHEMA).delete().wait()
    db.fleet.create_tenant(name)
    db.create_token(name, "read")
    db.memory("m", scope="ann").remember(name)
    db.access.create_user(f"u{name}", "12345678")
    graph.tags.create(f"v-{name}")
    graph.stored_queries.add(name, "RETURN 1")
    graph.create_branch(name)
    # Both branches create this node, so each later review has one more conflict.
    graph.query("CREATE (:Customer {id_: $name, email: 'main'})", {"name": name})
    graph.query("MATCH (c {id_: 'c0'}) SET c.email = $name", {"name": name}, message=name)
    graph.query("MATCH ()-[r]->() SET r.since = r.since + duration('P1D')", message=name)
    graph.query("CREATE (:Customer {id_: $name, email: 'other'})", {"name": name}, at="other")
    graph.query("CREATE (:Customer {id_: 'new'})", at=name)
    graph.reviews.open(name)


def test_lists_have_all_pages(password_server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
    files = password_server.home / "files"
    (files / "items.csv").write_text("id\n1\n")
    names = [f"item{number}" for number in range(5)]
    with password_server.connect() as db:
        graph = db.create_graph("g", SCHEMA)
        graph.query("CREATE (c:Customer {id_: 'c0'})-[:Knows {since: date()}]->(c)")
        graph.create_branch("other")
        db.create_graph("m")
        for name in names:
            create(db, graph, files, name)
        graph.reviews.open("other")

        monkeypatch.setattr(_transport, "_PAGE", 2)
        monkeypatch.setattr(access, "_PAGE", 2)
        for endpoint, lister in LISTS.items():
            found = repr(list(lister(db, graph)))
            assert all(name in found for name in names), f"{endpoint}: {found}"


@pytest.mark.parametrize("schema", [SCHEMA, None], ids=["typed", "open"])
def test_diff_reads_pages_up_to_its_limit_from_the_same_commits(
    db: hedgerow.Client, schema: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    graph = db.create_graph(f"paged-diff-{int(schema is None)}", schema)
    graph.create_branch("dev")
    graph.query("UNWIND range(1, 7) AS i CREATE (:Customer {id_: toString(i)})", at="dev")
    whole = graph.diff("main", "dev", limit=20_000)
    assert (len(whole.changes), whole.truncated) == (7, False)

    monkeypatch.setattr("hedgerow._graph_history._DIFF_PAGE", 2)
    part = graph.diff("main", "dev", limit=5)
    assert (part.changes, part.truncated) == (whole.changes[:5], True)

    get = hedgerow.Graph._get

    def get_and_delete(*arguments, **query):
        page = get(*arguments, **query)
        graph.query("MATCH (c:Customer) DELETE c", at="dev")
        return page

    monkeypatch.setattr(hedgerow.Graph, "_get", get_and_delete)
    assert graph.diff("main", "dev", limit=7) == whole


def test_every_paged_endpoint_is_covered_or_exempt() -> None:
    paged = {
        operation["operationId"]
        for operations in openapi_paths().values()
        for operation in operations.values()
        if any(each.get("name") == "after" for each in operation.get("parameters", ()))
    }
    without_method = {name for names in WITHOUT_METHOD.values() for name in names.split()}
    exempt = {name for names in EXEMPT.values() for name in names.split()}

    assert paged - without_method == set(LISTS) | exempt
