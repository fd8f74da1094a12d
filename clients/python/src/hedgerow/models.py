"""Records of the REST API."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Literal

from ._display import count_text, html_table, one_line, plain_lines, value_text


@dataclass(frozen=True, slots=True)
class Violation:
    """One problem of an input: its place, what is wrong, and what to do."""

    place: str
    problem: str
    fix: str = ""

    @one_line
    def __str__(self) -> str:
        return f"{self.place}: {self.problem}" + (f" ({self.fix})" if self.fix else "")


@dataclass(frozen=True, slots=True)
class Counts:
    """The numbers of inserted, updated and deleted rows of one type."""

    inserted: int = 0
    updated: int = 0
    deleted: int = 0


def counts_text(counts: Mapping[str, Counts]) -> str:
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


@dataclass(frozen=True, slots=True)
class ChangedEntity:
    """The labels of a changed node of an open graph."""

    labels: tuple[str, ...] | None = None
    labels_before: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True)
class ChangeView:
    """A changed row as the node presents it: with captions, word diffs and short vectors."""

    id: str
    label: str
    subject: str
    details: str


@dataclass(frozen=True, slots=True)
class Change:
    """A changed row. ``data`` has the new values and ``before`` the old ones."""

    op: Literal["insert", "update", "delete"]
    type: str = ""
    edge: str = ""
    key: Any = None
    source: Any = field(default=None, metadata={"json": "from"})
    target: Any = field(default=None, metadata={"json": "to"})
    data: dict[str, Any] | None = None
    before: dict[str, Any] | None = None
    entity: ChangedEntity | None = None
    view: ChangeView | None = None

    @one_line
    def __str__(self) -> str:
        if self.view:
            return f"{self.op} {self.view.subject}"
        row = (
            f"{self.type} {self.key}" if self.type else f"{self.edge} {self.source} → {self.target}"
        )
        return f"{self.op} {row}"

    def _cells(self) -> tuple[str, str, str]:
        return (
            self.op,
            str(self).removeprefix(f"{self.op} "),
            self.view.details if self.view else "",
        )


def _changes_html(head: str, changes: tuple[Change, ...], total: int) -> str:
    rows = [change._cells() for change in changes[:20]]
    return html_table(("change", "row", "properties"), rows, f"{head}, {count_text(total, 'row')}")


@dataclass(frozen=True, slots=True)
class Commit:
    """The result of a write, or a commit in the history of a branch.

    Attributes:
        commit: Its id. Queries accept it as ``at``.
        counts: The changed rows by type.
        readable: False if its state is older than the retention of the graph.
        replayed: Whether an earlier call with the same key made the commit.
        read: The number of rows of a load, also those without a change.
        preview: Whether nothing was written. ``commit`` is then the newest one.
        diff: The first 1,000 changes of a preview.
        schema: How a merge has changed the schema.
    """

    branch: str
    commit: str
    counts: dict[str, Counts] = field(default_factory=dict)
    at: datetime | None = None
    actor: str = ""
    message: str = ""
    merged_from: str | None = None
    readable: bool = True
    replayed: bool = False
    read: int | None = None
    preview: bool = False
    diff: tuple[Change, ...] = ()
    schema: tuple[str, ...] = ()

    @one_line
    def __str__(self) -> str:
        # a commit of the history can have changed the schema without saying so here
        is_unknown = self.schema or self.at is not None
        rows = "no row written" if is_unknown and not self.counts else counts_text(self.counts)
        what = "; ".join([f"{self.branch} at {self.commit}: {rows}", *self.schema])
        return f"preview, {what}" if self.preview else what

    def _repr_html_(self) -> str | None:
        if not self.preview:
            return None
        total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
        return _changes_html(str(self), self.diff, total)


@dataclass(frozen=True, slots=True)
class Branch:
    """A branch and its newest commit. A review of it needs so many ``approvals``."""

    name: str
    commit: str
    parent: str | None = None
    forked_at: str | None = None
    created_at: datetime | None = None
    expires_at: datetime | None = None
    delete_on_merge: bool = False
    protected: bool = False
    approvals: int = 0


@dataclass(frozen=True, slots=True)
class Tag:
    """A permanent name for a commit. Methods accept it as ``at``."""

    name: str
    commit: str
    created_at: datetime
    actor: str
    message: str


@dataclass(frozen=True, slots=True)
class NodeChange:
    """A commit that changed a node. For a merge, ``merged`` has the changes that it brought."""

    commit: str
    branch: str
    at: datetime
    actor: str
    message: str
    changes: tuple[Change, ...]
    merged: tuple[NodeChange, ...]


@dataclass(frozen=True, slots=True, repr=False)
class Diff:
    """The rows that differ between two views.

    Attributes:
        counts: The differences by type. Complete if ``counted``.
        changes: As many as the call asked for.
        truncated: Whether there are more changes.
    """

    from_: str
    to: str
    counts: dict[str, Counts]
    counted: bool
    changes: tuple[Change, ...]
    truncated: bool

    def __repr__(self) -> str:
        return f"Diff({self})"

    @one_line
    def __str__(self) -> str:
        return f"{self.from_} to {self.to}: {counts_text(self.counts)}"

    def _repr_html_(self) -> str:
        total = sum(each.inserted + each.updated + each.deleted for each in self.counts.values())
        return _changes_html(str(self), self.changes, total)


@dataclass(frozen=True, slots=True)
class Resolution:
    """Settles a conflict of a merge, see :meth:`Conflict.take` and :meth:`Conflict.set`."""

    entity: str
    property: str | None
    take: str | None = None
    value: Any = None

    def _json(self) -> dict[str, Any]:
        chosen = {"value": self.value} if self.take is None else {"take": self.take}
        return {
            "entity": self.entity,
            **({"property": self.property} if self.property else {}),
        } | chosen


@dataclass(frozen=True, slots=True)
class Side:
    """One side of a conflict: its value, and the commit that set it if that is known."""

    value: Any = None
    commit: str | None = None
    actor: str | None = None
    at: datetime | None = None
    message: str | None = None


@dataclass(frozen=True, slots=True)
class Conflict:
    """A property or row that both branches changed differently.

    Attributes:
        entity: The row, such as ``Airport ABE``.
        ours: The branch that receives the merge.
        theirs: The merged branch.
        base: The state before both changes.
    """

    entity: str
    kind: str
    id: str = ""
    property: str | None = None
    base: Side = Side()
    ours: Side = Side()
    theirs: Side = Side()
    caption: str | None = None
    problem: str = ""
    digest: str = ""

    def take(self, side: Literal["ours", "theirs", "base"]) -> Resolution:
        """Settles the conflict with the value of one side."""
        return Resolution(self.entity, self.property, take=side)

    def set(self, value: Any) -> Resolution:
        """Settles the conflict with another value."""
        return Resolution(self.entity, self.property, value=value)

    @one_line
    def __str__(self) -> str:
        sides = f"ours {value_text(self.ours.value)}, theirs {value_text(self.theirs.value)}"
        what = self.problem or f"{self.entity}: {self.kind}"
        return f"{what} ({sides}, base {value_text(self.base.value)})"


@dataclass(frozen=True, slots=True, repr=False)
class MergePreview:
    """What a merge would do. With violations or unsettled conflicts, it would be refused."""

    from_: str
    into: str
    from_commit: str
    into_commit: str
    counts: dict[str, Counts]
    changes: tuple[Change, ...]
    conflicts: tuple[Conflict, ...]
    violations: tuple[Violation, ...]
    truncated: bool
    schema: tuple[str, ...] = ()
    in_conflict: int = 0
    next: str | None = None

    def __repr__(self) -> str:
        return f"MergePreview({self})"

    @one_line
    def __str__(self) -> str:
        conflicts = count_text(self.in_conflict, "conflict") if self.in_conflict else "no conflicts"
        return f"{self.from_} into {self.into}: {counts_text(self.counts)}, {conflicts}"

    def _repr_html_(self) -> str:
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


@dataclass(frozen=True, slots=True)
class ReviewEffect:
    """What the merge of a review would do now, with its decisions."""

    from_commit: str
    into_commit: str
    decisions: str
    counts: dict[str, Counts]
    open_conflicts: int
    violations: tuple[Violation, ...]
    failed_checks: tuple[str, ...]
    checks_not_run: dict[str, str]
    objection: str | None = None


@dataclass(frozen=True, slots=True)
class ReviewReturn:
    """The message of a reviewer to the author."""

    actor: str
    at: datetime
    message: str


@dataclass(frozen=True, slots=True)
class LeftOut:
    """Rows that a reviewer has taken out of a review. ``changes`` has the first 100 as text."""

    actor: str
    reason: str
    rows: int
    changes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Approvals:
    """Who has approved what would be merged now or was merged, and how many the branch needs."""

    needed: int
    users: tuple[str, ...]
    overridden: bool = False


@dataclass(frozen=True, slots=True)
class Review:
    """A request to merge a branch. ``merged`` is the commit of the merge."""

    id: str
    from_: str
    into: str
    title: str
    message: str
    author: str
    created_at: datetime
    commit: str
    state: Literal["open", "returned", "merged", "closed"]
    effect: ReviewEffect | None = None
    returned: ReviewReturn | None = None
    reason: str | None = None
    merged: str | None = None
    left_out: tuple[LeftOut, ...] = ()
    not_automatic: str | None = None
    approvals: Approvals | None = None


@dataclass(frozen=True, slots=True)
class RowProblem:
    """Rows of an import that could not be loaded as they are, such as repeated keys."""

    kind: str
    table: str
    column: str
    rows: int
    examples: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ImportedGraph:
    """The open graph that some files describe, with the count of each label and type.

    Attributes:
        notes: What the graph keeps differently from the files.
    """

    format: str
    nodes: int
    relationships: int
    labels: dict[str, int]
    types: dict[str, int]
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Import:
    """The result of an import.

    Attributes:
        schema: What the node has inferred, in the schema language.
        review: For a graph that existed: the review that merges the rows into ``main``.
    """

    written: Commit | None = None
    schema: str = ""
    problems: tuple[RowProblem, ...] = ()
    review: str | None = None
    graph: ImportedGraph | None = None


@dataclass(frozen=True, slots=True)
class Token:
    """An access token. Only the response to its creation has the ``secret``."""

    id: str
    name: str
    right: Literal["read", "write", "administer"]
    created_at: datetime
    secret: str | None = field(default=None, repr=False, metadata={"json": "token"})
    graphs: tuple[str, ...] | None = None
    branches: str | None = None
    queries: tuple[str, ...] | None = None
    expires_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class StoredQuery:
    """A stored query. A token that is limited to queries sees neither ``cypher`` nor ``gq``."""

    name: str
    kind: Literal["saved", "watched", "check", "mutation"]
    commit: str
    parameters: dict[str, Any]
    types: dict[str, str] = field(default_factory=dict)
    cypher: str | None = None
    gq: str | None = None
    description: str | None = None


@dataclass(frozen=True, slots=True)
class Freshness:
    """The commit that readers of a branch see, compared with its newest one."""

    state: str
    head: str
    head_at: datetime
    visible: str
    visible_at: datetime
    commits: int
    lag_ms: int


@dataclass(frozen=True, slots=True)
class PinnedRelease:
    """The commit that readers see until the next change of the release."""

    commit: str
    actor: str
    since: datetime
    previous: str | None = None
    reason: str | None = None


@dataclass(frozen=True, slots=True)
class Release:
    """What readers of a branch see. ``release`` is ``None`` while they see the newest commit."""

    branch: str
    freshness: Freshness
    release: PinnedRelease | None = None


@dataclass(frozen=True, slots=True)
class GraphInfo:
    """A graph with its newest commit and the number of rows by type."""

    id: str
    name: str
    commit: str
    created_at: datetime
    schema_version: int
    branch: str = "main"
    counts: dict[str, int] = field(default_factory=dict)
    hibernated: bool = False


@dataclass(frozen=True, slots=True)
class MovePlan:
    """A graph with its subgraphs, the cell that can take them, and their size on disk."""

    graphs: tuple[str, ...]
    to: str
    bytes: int


@dataclass(frozen=True, slots=True)
class ArchivedBackup:
    """A backup in the archive location, with every commit before ``at``."""

    id: str
    at: datetime


@dataclass(frozen=True, slots=True)
class ArchiveStatus:
    """What a server can read of the archives of its cell. The first of ``keys`` writes."""

    keys: tuple[str, ...]
    needed_keys: tuple[str, ...]
    plaintext: bool
    checked: int
    skipped: int
    problems: tuple[str, ...]
    location: str | None = None


@dataclass(frozen=True, slots=True)
class GraphStorage:
    """The retention and the size of a graph.

    Attributes:
        state_bytes: Of the current rows, indexes and logs, before compression.
        history_bytes: Of older versions and deleted rows, before compression.
        disk_bytes: Of both on disk, approximately.
        retention_days: ``None`` if the whole history is kept.
        readable_since: ``None`` if the whole history is readable.
    """

    state_bytes: int
    history_bytes: int
    disk_bytes: int
    retention_days: int | None = None
    readable_since: datetime | None = None


@dataclass(frozen=True, slots=True)
class DeletedGraph:
    """A graph that can be undeleted until ``expires_at``."""

    id: str
    name: str
    deleted_at: datetime
    expires_at: datetime


@dataclass(frozen=True, slots=True)
class Property:
    """A property with its type in the schema language."""

    name: str
    type: str
    nullable: bool
    description: str = ""


@dataclass(frozen=True, slots=True)
class NodeType:
    """A node type."""

    name: str
    key: tuple[str, ...]
    properties: tuple[Property, ...]
    description: str = ""


@dataclass(frozen=True, slots=True)
class EdgeType:
    """The edges of one type between two node types.

    Rows use ``name``, which is ``Source:TYPE:Target`` if the type has several ends. Cypher uses
    ``relationship_type``.
    """

    name: str
    relationship_type: str
    source: str = field(metadata={"json": "from"})
    target: str = field(metadata={"json": "to"})
    properties: tuple[Property, ...] = ()
    key: tuple[str, ...] = ()
    description: str = ""
    multi: bool = False


@dataclass(frozen=True, slots=True)
class Schema:
    """The schema of a graph at a commit. ``text`` is in the schema language."""

    commit: str
    version: int
    text: str
    nodes: tuple[NodeType, ...]
    edges: tuple[EdgeType, ...]
    open: bool = False

    def __str__(self) -> str:
        return plain_lines(self.text)


@dataclass(frozen=True, slots=True)
class SchemaStep:
    """One step of a schema change, and the number of rows that it reads, rewrites or hides.

    ``category`` is ``additive``, ``checked``, ``converting``, ``soft drop`` or ``hard drop``.
    ``complete`` is false if there were too many rows to search all for obstacles.
    """

    step: str
    category: str
    rows: int
    obstacles: int
    complete: bool


@dataclass(frozen=True, slots=True)
class SchemaPlan:
    """What a schema change would do. ``refusals`` are the first rows that prevent each step."""

    version: int
    result: int
    details: tuple[SchemaStep, ...]
    refusals: tuple[Violation, ...]
    #: The stored queries that no longer work after it. The ``place`` of each is its name.
    broken_queries: tuple[Violation, ...] = ()


@dataclass(frozen=True, slots=True)
class Progress:
    """The progress of the running step. A total of 0 is unknown."""

    done: int
    total: int = 0
    unit: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class Step:
    """A step of an operation."""

    name: str
    state: Literal["running", "done", "failed"]
    ms: int | None = None


@dataclass(frozen=True, slots=True)
class Failure:
    """The reason why an operation failed, and the step."""

    code: str
    detail: str
    step: str | None = None


@dataclass(frozen=True, slots=True)
class Target:
    """An object on which an operation works."""

    kind: str
    id: str
    name: str | None = None


@dataclass(frozen=True, slots=True)
class CellMember:
    """A node of a cell."""

    instance: str
    url: str
    zone: str
    volumes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Cell:
    """One store of a fleet. Only a new one has the ``token`` for its first node."""

    name: str
    number: int
    state: Literal["joining", "ready", "cordoned", "removed"]
    silent: bool
    tier: str
    members: tuple[CellMember, ...]
    graphs: int
    slots: int
    stored_bytes: int
    free_bytes: int
    memory_bytes: int
    maintained_until: datetime | None = None
    replacement_blocked: str | None = None
    write_failure: str | None = None
    token: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class Tier:
    """A class of cells, with the limits of the graphs in them."""

    name: str
    slots: int
    graph_bytes: int | None = None
    query_bytes: int | None = None
    tenants: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True)
class Placement:
    """The cell of a graph."""

    graph: str
    name: str
    tenant: str
    cell: str
    tier: str
    state: Literal["reserved", "active", "moving", "deleted"]
    epoch: int
    route: tuple[str, ...]
    parent: str | None = None
    destination: str | None = None


@dataclass(frozen=True, slots=True)
class PlacementCandidate:
    """A cell that was considered for a new graph. The lowest ``load`` wins."""

    cell: str
    graphs: int
    free_bytes: int
    load: float
    refusal: str | None = None


@dataclass(frozen=True, slots=True)
class PlacementExplanation:
    """Where a new graph would go."""

    candidates: tuple[PlacementCandidate, ...]
    chosen: str | None = None


@dataclass(frozen=True, slots=True)
class Transfer:
    """So many graphs would move from one cell to another."""

    source: str
    destination: str
    graphs: int


@dataclass(frozen=True, slots=True)
class ClusterMember:
    """A node of a cluster: its ``leader``, a ``voter`` or a ``learner``."""

    node: str
    address: str
    role: str
    silent_millis: int | None = None


@dataclass(frozen=True, slots=True)
class Cluster:
    """The members of a replicated cell, and the ``format`` that they write."""

    id: str
    members: tuple[ClusterMember, ...]
    retention_days: int
    format: int


@dataclass(frozen=True, slots=True)
class Tenant:
    """A namespace of graphs and tokens."""

    name: str
    graphs: int
    token: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class VolumeSnapshot:
    """A copy of a volume at one moment."""

    name: str
    handle: str
    state: str
    created_at: datetime


@dataclass(frozen=True, slots=True)
class ProviderVolume:
    """A volume with the whole store of a cell."""

    id: str
    handle: str
    zone: str
    gibibytes: int
    epoch: int
    snapshots: tuple[VolumeSnapshot, ...]
    instance: str | None = None
    cell: str | None = None


@dataclass(frozen=True, slots=True)
class ProviderInstance:
    """A machine that is ``new``, ``spare``, ``silent``, ``attached`` or ``stopped``."""

    id: str
    handle: str
    zone: str
    state: str
    volumes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Provider:
    """What the provider has for a fleet, and what an operator has to repair."""

    name: str
    instances: tuple[ProviderInstance, ...]
    volumes: tuple[ProviderVolume, ...]
    problems: tuple[str, ...]
