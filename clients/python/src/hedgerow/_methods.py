"""The handwritten methods of the generated dataclasses in ``models``."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from html import escape
from typing import Any, Literal

from . import models
from ._display import (
    Listing,
    Verbatim,
    count_text,
    html_table,
    plain,
    plain_lines,
    text_table,
    value_text,
)

_Table = tuple[Sequence[str], Sequence[Sequence[Any]], str]


def violation_str(self: models.Violation) -> str:
    return plain(f"{self.place}: {self.problem}" + (f" ({self.fix})" if self.fix else ""))


def counts_text(counts: Mapping[str, models.Counts]) -> str:
    """The counts as text, such as ``3 Airport inserted, 1 Route deleted``."""
    parts = [
        f"{number:,} {name} {action}"
        for name, count in counts.items()
        for action, number in (
            ("inserted", count.inserted),
            ("updated", count.updated),
            ("deleted", count.deleted),
        )
        if number
    ]
    return ", ".join(parts) or "nothing changed"


def change_str(self: models.Change) -> str:
    return plain(f"{self.op} {self.view.subject}")


def change_cells(self: models.Change) -> tuple[str, str, str]:
    return (
        self.op,
        Verbatim(str(self).removeprefix(f"{self.op} ")),
        self.view.details,
    )


def _changes_html(head: str, changes: tuple[models.Change, ...], total: int) -> str:
    rows = [change._cells() for change in changes[:20]]
    return html_table(("change", "row", "properties"), rows, f"{head}, {count_text(total, 'row')}")


def commit_str(self: models.Commit) -> str:
    # A commit of the history can have changed the schema without saying so here.
    is_unknown = self.schema or self.at is not None
    rows = "no row written" if is_unknown and not self.counts else counts_text(self.counts)
    rows += ", including conversions" * self.converts
    what = "; ".join([f"{self.branch} at {self.commit}: {rows}", *self.schema, *self.queries])
    return plain(f"dry run, {what}" if self.dry_run else what)


def _commit_table(commit: models.Commit) -> _Table:
    rows = [(name, n.inserted, n.updated, n.deleted) for name, n in commit.counts.items()]
    if not rows:
        return (), rows, str(commit)
    what = [f"{commit.branch} at {commit.commit}", _time(commit.at), _by(commit), _title(commit)]
    what += ["including conversions" * commit.converts, *commit.schema, *commit.queries]
    foot = ", ".join(filter(None, ["dry run" if commit.dry_run else "", *what]))
    return ("type", "inserted", "updated", "deleted"), rows, foot


def _time(at: datetime | None) -> str:
    return "" if at is None else f"{str(at)[:19]} UTC"


def _by(commit: models.Commit) -> str:
    is_merged = commit.merged_from and commit.author not in (None, commit.actor)
    return f"{commit.author} (merged by {commit.actor})" if is_merged else commit.actor


def _title(commit: models.Commit) -> str:
    return commit.summary or _with_review(commit)


def _with_review(commit: models.Commit | models.NodeChange) -> str:
    return f"Review #{commit.review}: {commit.message}" if commit.review else commit.message


def _commit_rows(commit: models.Commit) -> list[Sequence[Any]]:
    counts = counts_text(commit.counts) if commit.counts else ""
    rows = Verbatim(counts + ", including conversions" * commit.converts)
    return [(commit.commit, _time(commit.at), _by(commit), _title(commit), rows)]


def commit_list(commits: Iterable[models.Commit]) -> list[models.Commit]:
    return Listing(commits, ("commit", "at", "actor", "message", "rows"), _commit_rows)


def _history_rows(commit: models.NodeChange) -> list[Sequence[Any]]:
    authors = ", ".join(dict.fromkeys(each.author or "(unknown)" for each in commit.blame))
    head = commit.commit, _time(commit.at), authors, commit.actor, _with_review(commit)
    cells = [each._cells() for each in commit.changes] or [("", "", "")]
    return [(*head, op, node, Verbatim(details)) for op, node, details in cells]


def history_list(commits: Iterable[models.NodeChange]) -> list[models.NodeChange]:
    columns = "commit", "at", "author", "actor", "message", "change", "node", "properties"
    return Listing(commits, columns, _history_rows)


def _blame_rows(origin: models.ValueOrigin) -> list[Sequence[Any]]:
    name = {"entity": "(created)", "label": f":{origin.name}"}.get(origin.kind, origin.name)
    head = name, Verbatim(origin.text or ""), origin.author or "(unknown)", origin.review or ""
    return [(*head, origin.commit or "", _time(origin.at) if origin.at else "")]


def blame_list(origins: Iterable[models.ValueOrigin]) -> list[models.ValueOrigin]:
    return Listing(origins, ("field", "value", "author", "review", "commit", "at"), _blame_rows)


def commit_repr(self: models.Commit) -> str:
    return text_table(*_commit_table(self))


def commit_repr_html(self: models.Commit) -> str:
    if not self.dry_run:
        return html_table(*_commit_table(self))
    total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
    return _changes_html(str(self), self.diff, total)


def _import_table(imported: models.Import) -> tuple[Any, ...]:
    columns, rows, foot = _commit_table(imported.written) if imported.written else ((), (), "")
    lines = [foot, f"review {imported.review}" if imported.review else ""]
    edits = {"kept": imported.kept_edits, "overwritten": imported.overwritten_edits}
    lines += [f"manual edits {what}: {count_text(n, 'row')}" for what, n in edits.items() if n]
    lines += [
        f"{p.table}, {p.column}: {p.kind}, {count_text(p.rows, 'row')}: {', '.join(p.examples)}"
        for p in imported.problems
    ]
    lines += imported.graph.notes if imported.graph else ()
    return columns, rows, *filter(None, lines)


def import_repr(self: models.Import) -> str:
    return text_table(*_import_table(self))


def import_repr_html(self: models.Import) -> str:
    return html_table(*_import_table(self))


def diff_repr(self: models.Diff) -> str:
    return f"Diff({self})"


def diff_str(self: models.Diff) -> str:
    return plain(f"{self.from_} to {self.to}: {counts_text(self.counts)}")


def diff_repr_html(self: models.Diff) -> str:
    total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
    return _changes_html(str(self), self.changes, total)


def resolution_json(self: models.Resolution) -> dict[str, Any]:
    chosen = {"value": self.value} if self.take is None else {"take": self.take}
    return {
        "entity": self.entity,
        **({"property": self.property} if self.property else {}),
    } | chosen


def conflict_take(
    self: models.Conflict, side: Literal["ours", "theirs", "base", "sum"]
) -> models.Resolution:
    """Settles the conflict with the value of one side, or with the differences of both."""
    return models.Resolution(self.entity, self.property, take=side)


def conflict_set(self: models.Conflict, value: Any) -> models.Resolution:
    """Settles the conflict with another value."""
    return models.Resolution(self.entity, self.property, value=value)


def conflict_str(self: models.Conflict) -> str:
    if self.problem and not self.property:
        # The sides are whole rows or absent, and the problem says what has happened to them.
        return plain(self.problem)
    ours, theirs, base = (
        "null" if side.value is None else value_text(side.value)
        for side in (self.ours, self.theirs, self.base)
    )
    what = self.problem or f"{self.entity}: {self.kind}"
    return plain(f"{what} (ours {ours}, theirs {theirs}, base {base})")


def merge_preview_repr(self: models.MergePreview) -> str:
    return f"MergePreview({self})"


def merge_preview_str(self: models.MergePreview) -> str:
    conflicts = count_text(self.in_conflict, "conflict") if self.in_conflict else "no conflicts"
    rows = counts_text(self.counts)
    if self.recreated:
        rows += f", {count_text(self.recreated, 'row')} deleted and created again with equal values"
    summary = f"{self.from_} into {self.into}: {rows}, {conflicts}"
    return plain(". ".join([summary, *self.warnings]))


def merge_preview_repr_html(self: models.MergePreview) -> str:
    total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
    html = _changes_html(str(self), self.changes, total)
    if self.conflicts:
        rows = [
            tuple(
                map(
                    value_text,
                    (
                        each.caption or each.entity,
                        each.property,
                        each.base.value,
                        each.ours.value,
                        each.theirs.value,
                    ),
                )
            )
            for each in self.conflicts[:20]
        ]
        names = ("conflict", "property", "base", "ours", "theirs")
        html += html_table(names, rows, count_text(len(self.conflicts), "conflict"))
    return html


def _review_lines(review: models.Review) -> list[str]:
    lines = [
        f"Review {review.id}: {review.title}",
        f"{review.author} asks for the merge of {review.from_} into {review.into} ({review.state})",
        *(f"> {line}" for line in review.description.splitlines()),
    ]
    if effect := review.effect:
        numbers = {
            "schema change": len(effect.schema),
            "import or migration change": len(effect.datasets),
            "recreated row": effect.recreated,
            "open conflict": effect.open_conflicts,
        }
        parts = [counts_text(effect.counts)] if effect.counts else []
        parts += [count_text(number, noun) for noun, number in numbers.items() if number]
        lines.append(", ".join(parts) or "nothing changed")
        lines += [f"! {each.change}" for each in effect.schema if each.kind != "add"]
        lines += [f"! the check {name} fails" for name in effect.failed_checks]
        lines += [f"! {each}" for each in (*effect.violations, effect.objection) if each]
        if stale := effect.stale:
            lines.append(f"! {stale.summary}")
            for each in stale.changes:
                own, *on_target = each.text.split("\n    since on ")
                lines += [f"  {each.id}  {own}", *(f"    since on {line}" for line in on_target)]
    for event in review.timeline[1:]:
        # the text of that event is the former title
        text = f": {event.text}" if event.text and event.kind != "retitled" else ""
        lines.append(f"{_time(event.at)}  {event.actor}, {event.kind}{text}")
        lines += [f"    {line}" for line in event.changes if event.change]
    return [*lines, f"All changes: reviews.groups({review.id})"]


def review_repr(self: models.Review) -> str:
    return "\n".join(map(plain, _review_lines(self)))


def review_repr_html(self: models.Review) -> str:
    return f'<pre style="white-space: pre-wrap">{escape(repr(self))}</pre>'


def schema_str(self: models.Schema) -> str:
    return plain_lines(self.text)


def _schema_table(schema: models.Schema) -> _Table:
    def row(name: str, type: models.NodeType | models.EdgeType) -> Sequence[Any]:
        properties = (
            f"{each.name}: {each.type}{'?' * each.nullable}{' @key' * (each.name in type.key)}"
            for each in type.properties
        )
        return Verbatim(name), schema.counts.get(type.name), Verbatim(", ".join(properties))

    rows = [row(f"({each.name})", each) for each in schema.nodes]
    rows += [row(f"({e.source})-[{e.relationship_type}]→({e.target})", e) for e in schema.edges]
    foot = f"{'open' if schema.open else 'typed'} graph at {schema.commit}"
    foot += "; print() also shows constraints and indexes"
    return ("type", "count", "properties"), rows, foot


def schema_repr(self: models.Schema) -> str:
    return text_table(*_schema_table(self))


def schema_repr_html(self: models.Schema) -> str:
    return html_table(*_schema_table(self))
