"""The handwritten methods of the generated dataclasses in ``models``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

from . import models
from ._display import count_text, html_table, plain, plain_lines, value_text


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
    if self.view:
        return plain(f"{self.op} {self.view.subject}")
    row = f"{self.type} {self.key}" if self.type else f"{self.edge} {self.source} → {self.target}"
    return plain(f"{self.op} {row}")


def change_cells(self: models.Change) -> tuple[str, str, str]:
    return (
        self.op,
        str(self).removeprefix(f"{self.op} "),
        self.view.details if self.view else "",
    )


def _changes_html(head: str, changes: tuple[models.Change, ...], total: int) -> str:
    rows = [change._cells() for change in changes[:20]]
    return html_table(("change", "row", "properties"), rows, f"{head}, {count_text(total, 'row')}")


def commit_str(self: models.Commit) -> str:
    # A commit of the history can have changed the schema without saying so here.
    is_unknown = self.schema or self.at is not None
    rows = "no row written" if is_unknown and not self.counts else counts_text(self.counts)
    what = "; ".join([f"{self.branch} at {self.commit}: {rows}", *self.schema])
    return plain(f"preview, {what}" if self.preview else what)


def commit_repr_html(self: models.Commit) -> str | None:
    if not self.preview:
        return None
    total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
    return _changes_html(str(self), self.diff, total)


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
    self: models.Conflict, side: Literal["ours", "theirs", "base"]
) -> models.Resolution:
    """Settles the conflict with the value of one side."""
    return models.Resolution(self.entity, self.property, take=side)


def conflict_set(self: models.Conflict, value: Any) -> models.Resolution:
    """Settles the conflict with another value."""
    return models.Resolution(self.entity, self.property, value=value)


def conflict_str(self: models.Conflict) -> str:
    sides = f"ours {value_text(self.ours.value)}, theirs {value_text(self.theirs.value)}"
    what = self.problem or f"{self.entity}: {self.kind}"
    return plain(f"{what} ({sides}, base {value_text(self.base.value)})")


def merge_preview_repr(self: models.MergePreview) -> str:
    return f"MergePreview({self})"


def merge_preview_str(self: models.MergePreview) -> str:
    conflicts = count_text(self.in_conflict, "conflict") if self.in_conflict else "no conflicts"
    rows = counts_text(self.counts)
    if self.recreated:
        rows += f", {count_text(self.recreated, 'row')} deleted and created again with equal values"
    return plain(f"{self.from_} into {self.into}: {rows}, {conflicts}")


def merge_preview_repr_html(self: models.MergePreview) -> str:
    total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
    html = _changes_html(str(self), self.changes, total)
    if self.conflicts:
        rows = [
            tuple(
                map(
                    value_text,
                    (
                        each.entity,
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


def schema_str(self: models.Schema) -> str:
    return plain_lines(self.text)
