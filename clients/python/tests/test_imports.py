import zipfile
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import polars
import pytest
from conftest import ROOT
from test_interchange import _run_with_pyarrow

import hedgerow

TABLE = ROOT / "server/server/src/test/resources/dev/hedgerow/server/live/cli/reimports.txt"
CASES = [each.splitlines() for each in TABLE.read_text("utf-8").split("\n\n")[1:]]


def test_separator_applies_to_the_csv_files(db: hedgerow.Client, tmp_path: Path) -> None:
    links, towns = tmp_path / "links.txt", tmp_path / "towns.jsonl"
    links.write_text("source^target\na^b\nb^c\n")
    towns.write_text('{"id": 1}\n')

    imported = db.import_files("separated", links, towns, separator="^")

    assert "edge Link: Node -> Node" in imported.schema
    with pytest.raises(hedgerow.InvalidRequestError, match="needs a CSV file, and there is none"):
        db.import_files("separated", towns, separator="^")


def test_error_has_its_only_reason(db: hedgerow.Client, tmp_path: Path) -> None:
    file = tmp_path / "a.gml"
    file.write_text("graph [ node [ id 1 ] node [ id 1 ] ]")

    with pytest.raises(hedgerow.InvalidDataError, match="gml:1: duplicate node id"):
        db.import_files("unreadable", file)


def arguments(words: list[str], folder: Path) -> tuple[list[Path], dict[str, Any]]:
    """The files and options of an import in the table of cases."""
    files: list[Path] = []
    options: dict[str, Any] = {}
    for word in words:
        if word.startswith("--key="):
            _, table, column = word.split("=")
            options["keys"] = {table: column}
        elif word.startswith("--answer="):
            _, subject, answer = word.split("=")
            options.setdefault("answers", {})[subject] = answer
        elif word.startswith("--"):
            name, _, value = word[2:].partition("=")
            options["nulls" if name == "null" else name] = value or True
        else:
            name, lines = word.split(":")
            files.append(folder / name)
            files[-1].write_text(lines.replace("|", "\n") + "\n", "latin-1")
    return files, options


@pytest.mark.parametrize("kind", ["typed", "open"])
@pytest.mark.parametrize("case", CASES, ids=lambda case: case[0])
def test_imports_behave_as_the_table_says(
    db: hedgerow.Client, tmp_path: Path, case: list[str], kind: str
) -> None:
    name = f"reimport-{kind}-{CASES.index(case)}"
    graph = db.create_graph(name) if kind == "open" else db.graph(name)
    conflicts: tuple[hedgerow.Conflict, ...] = ()
    for number, step in enumerate(case[1:]):
        action, _, expected = step.partition(" => ")
        verb, *words = action.split()
        if verb == "forget":
            graph.datasets.delete(words[0])
        elif verb == "datasets":
            assert ",".join(each.name for each in graph.datasets.list()) == expected
        elif verb != "import":
            rows = sorted(",".join(map(str, row)) for row in graph.query(action).rows)
            assert "|".join(rows) == expected, step
        else:
            files, options = arguments(words, tmp_path)
            if number > 0 or kind == "open":
                options["at"] = "main"
            if "resolve" in options:
                options["resolutions"] = [conflicts[0].take(options.pop("resolve"))]
            if not expected or expected.startswith("kept"):
                done = db.import_files(name, *files, **options)
                edits = f"kept {done.kept_edits} overwritten {done.overwritten_edits}"
                assert expected in ("", edits), step
                continue
            head = graph.info().commit
            with pytest.raises(hedgerow.HedgerowError) as failure:
                db.import_files(name, *files, **options)
            for word in expected.split():
                assert word in f"{failure.value.code} {failure.value}", step
            assert graph.info().commit == head
            conflicts = getattr(failure.value, "conflicts", ())


def test_preview_writes_nothing_and_a_review_lists_dataset_changes(db: hedgerow.Client) -> None:
    frames = {"towns": [{"id": 1, "name": "Bon"}, {"id": 2, "name": "Kiel"}]}
    with pytest.raises(hedgerow.NotFoundError, match="require an existing graph"):
        db.import_frames("previewed", frames, dry_run=True)
    with pytest.raises(TypeError, match="synk"):
        db.import_frames("previewed", frames, synk=True)  # type: ignore[call-arg]
    db.import_frames("previewed", frames, dataset="atlas")
    graph = db.graph("previewed")
    graph.query("MATCH (t {id: 1}) SET t.name = 'Bonn'")
    head = graph.info().commit

    preview = db.import_frames("previewed", frames, dataset="atlas", overwrite=True, dry_run=True)

    assert "manual edits overwritten: 1 row" in repr(preview)
    assert [each.commit for each in graph.branches()] == [head]
    graph.create_branch("forget")
    graph.datasets.delete("atlas", at="forget")
    assert graph.datasets.list("forget") == ()
    assert "atlas" in repr(graph.reviews.get(graph.reviews.open("forget").id).effect)


def test_error_has_the_arguments_that_answer_its_question(db: hedgerow.Client) -> None:
    db.import_frames("asked", {"towns": [{"id": 1, "people": 330}, {"id": 2, "people": 24}]})
    release = {"towns": [{"id": 1, "size": 336}, {"id": 2, "size": 24}]}

    with pytest.raises(hedgerow.AnswerRequiredError, match=r"answers=.*renamed:size") as stop:
        db.import_frames("asked", release, at="main")
    renamed = stop.value.questions[0].answers[0]
    db.import_frames("asked", release, at="main", answers=renamed.answers)

    assert db.graph("asked").query("MATCH (t) RETURN sum(t.people)").rows == [(360,)]


def test_options_say_how_a_file_is_read(db: hedgerow.Client, tmp_path: Path) -> None:
    file = tmp_path / "fares.csv"
    file.write_text("1;1.605;01/02/2026;x\n2;2.000;03/04/2026;y\n3;1;2;3;4\n")

    db.import_files(
        "fares",
        file,
        header=False,
        columns={"fares": ["id", "fare", "day", "note"]},
        rename={"fares": {"fare": "price", "note": None}},
        decimal_mark="comma",
        date_order="dmy",
        skip_bad_rows=True,
    )

    found = db.graph("fares").query("MATCH (f {id: 1}) RETURN f.price, f.day.month, size(keys(f))")
    assert found.rows == [(1605, 2, 3)]


def test_unknown_date_order_is_rejected(db: hedgerow.Client, tmp_path: Path) -> None:
    file = tmp_path / "days.csv"
    file.write_text("id,day\n1,01/02/2026\n")
    with pytest.raises(hedgerow.InvalidRequestError, match="must be dmy or mdy, got 'ymd'"):
        db.import_files("days", file, date_order="ymd")  # type: ignore[call-overload]


def test_partitioned_directory_is_one_table(db: hedgerow.Client, tmp_path: Path) -> None:
    rows = [(1, 2025, "a/b c+d"), (2, 2025, None), (3, 2026, "süd"), (4, 2026, "50%")]
    write = f"""
import sys, pyarrow, pyarrow.dataset
table = pyarrow.table(list(map(list, zip(*{rows!a}))), ["n", "year", "region"])
layout = dict(partitioning=["year", "region"], partitioning_flavor="hive")
pyarrow.dataset.write_dataset(table, sys.argv[1], format="parquet", **layout)
"""
    _run_with_pyarrow("-c", write, tmp_path / "lake/deep/sales")

    db.import_files("partitioned", tmp_path / "lake", keys={"sales": "n"})

    found = db.graph("partitioned").query(
        "MATCH (s:Sale) RETURN s.n, s.year, s.region ORDER BY s.n"
    )
    assert found.rows == rows


def test_delta_table_is_refused(db: hedgerow.Client, tmp_path: Path) -> None:
    (tmp_path / "_delta_log").mkdir()
    (tmp_path / "_delta_log/0.json").write_text("{}")
    (tmp_path / "part-0.csv").write_text("id\n1\n")
    with pytest.raises(hedgerow.InvalidDataError, match="Delta Lake"):
        db.import_files("delta", tmp_path)


def test_options_skip_titles_and_read_dates(db: hedgerow.Client, tmp_path: Path) -> None:
    file = tmp_path / "shops.csv"
    file.write_text("Shops\nid,opened,staff\n1,15-Mar-2026,2\nTotal,,2\n")
    formats = {"shops": {"opened": "dd-MMM-yyyy"}}

    db.import_files("titled", file, skip_lines=1, skip_totals=True, date_formats=formats)

    assert db.graph("titled").query("MATCH (s) RETURN s.id, s.opened.month").rows == [(1, 3)]


@pytest.mark.parametrize("is_open", [False, True])
def test_times_without_a_zone_get_a_note_or_the_chosen_zone(db, tmp_path, caplog, is_open) -> None:
    seen = datetime(2026, 7, 1, 9, 5)
    frame = polars.DataFrame({"id": [1], "seen": [seen], "sent": [seen.replace(tzinfo=UTC)]})
    frame.write_parquet(tmp_path / "visits.parquet")
    for number, (zone, hour) in enumerate([(None, 9), (ZoneInfo("Europe/Berlin"), 7)] * 2):
        name = f"zoned-{int(is_open)}-{number}"
        options = {"time_zone": zone} | ({"at": "main"} if is_open else {})
        if is_open:
            db.create_graph(name)
        if number < 2:
            notes = db.import_files(name, tmp_path, **options).notes
        else:
            notes = db.import_frames(name, {"visits": frame}, **options).notes

        assert db.graph(name).query("MATCH (v) RETURN v.seen.hour, v.sent.hour").rows == [(hour, 9)]
        assert ["seen has times without a zone" in each for each in notes] == [True] * (not zone)
    assert "read as UTC" in caplog.text


def test_parts_with_other_scales_stay_decimals(db: hedgerow.Client, tmp_path: Path) -> None:
    prices = {(10, 2): Decimal("12345678.10"), (5, 3): Decimal("0.125")}
    (tmp_path / "sales").mkdir()
    for number, (digits, price) in enumerate(prices.items()):
        column = polars.Series([price], dtype=polars.Decimal(*digits))
        frame = polars.DataFrame({"id": [number], "n": column})
        frame.write_parquet(tmp_path / f"sales/part-{number}.parquet")

    assert "n: Decimal(11,3)" in db.import_files("scales", tmp_path).schema
    assert db.graph("scales").query("MATCH (s) RETURN sum(s.n)").scalar() == sum(prices.values())


@pytest.mark.parametrize(
    ("number", "files", "note"),
    [
        (0, ["sales/2025/part-0.csv", "sales/2026/part-0.csv"], "COLUMN=VALUE"),
        (1, ["sales/north/part-0.csv", "sales/south/part-0.csv"], "COLUMN=VALUE"),
        (2, ["sales/north/rows.csv", "sales/south/rows.csv"], "COLUMN=VALUE"),
        (3, ["sales/y=2025/part-0.csv", "sales/y=2026/part-0.csv"], None),
    ],
)
def test_partitions_without_a_column_get_a_note(db, server, tmp_path, number, files, note) -> None:
    folder = server.home / "exports" / tmp_path.name
    for id, file in enumerate(files):
        (folder / file).parent.mkdir(parents=True)
        (folder / file).write_text(f"id,n\n{id},5\n")

    imported = db.import_files(f"unnamed-{number}", folder)

    for notes in imported.notes, db.sources.plan(hedgerow.Upstream(str(folder))).notes:
        assert [note in each for each in notes] == ([True] if note else [])


def test_hidden_file_of_an_archive_gets_a_note(db: hedgerow.Client, tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "shop.zip", "w") as archive:
        for name in "items.csv", "_more.csv":
            archive.writestr(name, "id,n\n1,5\n")

    (note,) = db.import_files("zipped-hidden", tmp_path / "shop.zip").notes

    assert note.startswith("shop.zip: Left out 1 hidden file, such as _more.csv")
