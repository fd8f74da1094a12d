from pathlib import Path

import pytest

import hedgerow


def test_separator_applies_to_the_csv_files(db: hedgerow.Client, tmp_path: Path) -> None:
    links, towns = tmp_path / "links.txt", tmp_path / "towns.jsonl"
    links.write_text("source^target\na^b\nb^c\n")
    towns.write_text('{"id": 1}\n')

    imported = db.import_files("separated", links, towns, separator="^")

    assert "edge Link: Node -> Node" in imported.schema
    with pytest.raises(hedgerow.InvalidRequestError, match="there is none"):
        db.import_files("separated", towns, separator="^")


def test_error_has_its_only_reason(db: hedgerow.Client, tmp_path: Path) -> None:
    file = tmp_path / "a.gml"
    file.write_text("graph [ node [ id 1 ] node [ id 1 ] ]")

    with pytest.raises(hedgerow.InvalidDataError, match="gml:1: an earlier node"):
        db.import_files("unreadable", file)
