"""Directories of migrations."""

from __future__ import annotations

from pathlib import Path

import pytest

import hedgerow
from hedgerow.operation import OperationError


def test_apply_runs_each_migration_once_and_reports_failures(
    db: hedgerow.Client, tmp_path: Path
) -> None:
    db.create_graph("applied")
    (tmp_path / "checks").mkdir()
    (tmp_path / "checks" / "none.cypher").write_text("MATCH (b:B) RETURN b")
    (tmp_path / "1_add.cypher").write_text("CREATE (:A)")
    (tmp_path / ".DS_Store").write_bytes(b"\xff")

    (plan,) = db.apply("applied*", tmp_path, dry_run=True)
    assert (plan.graphs, plan.steps) == (("applied",), ("1_add.cypher", "store 'none'"))
    assert [db.apply("applied*", tmp_path).wait().output["changed"] for _ in range(2)] == [1, 0]

    (tmp_path / "1_add.cypher").write_text("CREATE (:B)")
    assert db.apply("applied", tmp_path, dry_run=True)[0].refusals
    with pytest.raises(OperationError) as raised:
        db.apply("applied", tmp_path).wait()
    assert raised.value.operation.output["failures"][0]["graphs"] == ["applied"]
