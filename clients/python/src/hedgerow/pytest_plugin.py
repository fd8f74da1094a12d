"""Fixtures for pytest, which finds them by itself. All tests of a process share one server.

To change a fixture, define one with its name in ``conftest.py``.
"""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

import hedgerow


@pytest.fixture(scope="session")
def hedgerow_db() -> Iterator[hedgerow.Client]:
    """A database in a temporary directory."""
    with hedgerow.open() as db:
        yield db


@pytest.fixture(scope="session")
def hedgerow_schema() -> str | os.PathLike[str] | None:
    """The schema of ``hedgerow_graph``. ``None`` makes an open graph."""
    return None


@pytest.fixture
def hedgerow_graph(
    hedgerow_db: hedgerow.Client, hedgerow_schema: str | os.PathLike[str] | None
) -> Iterator[hedgerow.Graph]:
    """An empty graph for one test."""
    graph = hedgerow_db.create_graph(f"test-{os.urandom(6).hex()}", hedgerow_schema)
    yield graph
    graph.delete()


@pytest.fixture(scope="session")
def hedgerow_prepared() -> hedgerow.Graph:
    """The graph of ``hedgerow_branch``, which each project has to define."""
    raise pytest.UsageError(
        "hedgerow_branch needs a graph with data: define the session fixture hedgerow_prepared,"
        " which fills a graph of hedgerow_db and returns it"
    )


@pytest.fixture
def hedgerow_branch(hedgerow_prepared: hedgerow.Graph) -> Iterator[hedgerow.Draft]:
    """A branch of ``hedgerow_prepared`` for one test."""
    with hedgerow_prepared.branch(then="keep") as draft:
        yield draft
    hedgerow_prepared.delete_branch(draft.name)
