# Generated from openapi.yaml and models.txt by GeneratedFilesTest. Do not edit.
"""Records of the REST API."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Literal

from . import _methods

counts_text = _methods.counts_text


@dataclass(frozen=True, slots=True)
class Violation:
    """One problem in an input."""

    #: The position as the user knows it: ``file:line:column``, ``row 12``, a property
    place: str
    #: What is wrong and what was expected, one sentence without a full stop
    problem: str
    #: What to do, or empty when the problem says it
    fix: str = ""

    __str__ = _methods.violation_str


@dataclass(frozen=True, slots=True)
class Counts:
    """The numbers of inserted, updated and deleted rows of one type."""

    inserted: int = 0
    updated: int = 0
    deleted: int = 0


@dataclass(frozen=True, slots=True)
class SourceFreshness:
    """How far an answer from main is behind the graph's source."""

    #: That of the source; also ``behind`` if a release hides its commits
    state: Literal["fresh", "stale", "behind", "paused", "lost"]
    #: How long changes have been missing; 0 while it is fresh, which allows the log to be 5 seconds
    #: late
    lag_ms: int
    #: The answer has every transaction before this position of the log. Absent if no log continues
    #: the graph
    position: str | None = None
    #: Why it is not fresh
    reason: str | None = None


@dataclass(frozen=True, slots=True)
class ErasedRow:
    """A row of an erasure."""

    row: str
    #: Those that lose their earlier values; empty if the whole row goes
    properties: tuple[str, ...]
    #: The stored versions that go or change
    versions: int


@dataclass(frozen=True, slots=True)
class Occurrence:
    """A string that remains in other rows, their history, messages or reviews."""

    value: str
    #: The number of places
    count: int
    #: The first ten
    places: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ErasurePlan:
    """What an erasure would remove, and where the strings of those rows would remain."""

    rows: tuple[ErasedRow, ...]
    #: The number of those that go, also with their nodes
    relationships: int
    #: The rarest first
    occurrences: tuple[Occurrence, ...]
    #: What the erasure or this search cannot reach
    notes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class AffectedReaders:
    """Those who read a graph without the right ``unmask``."""

    #: Each as its name and id
    tokens: tuple[str, ...]
    #: Those whom the policy gives access by name or by a group of their last sign-in
    users: tuple[str, ...]
    #: The readers of the graph's feed on this server in the last hour, each as its token and
    #: address. They stop.
    replicas: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class HiddenProperties:
    """The properties of a graph that only callers with the right ``unmask`` can read. Their names
    are not secret.
    """

    #: Those of ``main``, with their present names, and with all that is computed from them.
    #: ``*.name`` stands for all nodes and relationships.
    properties: tuple[str, ...]
    #: As they were set, or came with a copy. They cover all branches and commits.
    marks: tuple[str, ...]
    #: Who could read the graph's properties before the request, and cannot read these. Present if
    #: an administrator of the tenant hides something.
    losing: AffectedReaders | None = None
    #: About marks that match nothing yet
    warnings: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ValueCount:
    """A value and its frequency in a column."""

    #: ``text`` for a string, which has no quotes
    kind: Literal["text", "value"]
    #: The value, truncated with an ellipsis after 300 characters
    text: str
    rows: int
    #: Whether it is at least ten times less frequent than the column's typical value
    rare: bool
    #: The id of the first row with a rare value, or of a largest change; absent if the review is
    #: too large to select rows
    change: str | None = None


@dataclass(frozen=True, slots=True)
class ColumnSummary:
    """The values of one property in a group, after the change or before the deletion."""

    #: The rows that it describes: empty for the group's own, the type of the relationships that
    #: accompany its nodes, or ``old`` or ``new`` for the halves of moves. ``old`` also has the
    #: values that updates overwrite, if some are rare. ``largest changes`` has the updates that
    #: move a number farthest, each as one text.
    scope: str
    name: str
    #: False if ``name`` is ``node``, ``source``, ``target`` or ``labels`` of the row itself
    property: bool
    #: The number of rows that have it
    rows: int
    #: The number of rows in its scope
    total: int
    #: Most frequent first. Above 30 distinct values, only the most frequent and the rare ones.
    values: tuple[ValueCount, ...]
    #: The number of distinct values; absent if they were not counted
    distinct: int | None = None
    #: The smallest number, if it has only numbers
    min: str | None = None
    #: The largest number
    max: str | None = None


@dataclass(frozen=True, slots=True)
class ChangedEntity:
    """A changed node of an open graph."""

    #: Of a node that exists afterwards
    labels: tuple[str, ...] | None = None
    #: Of a node that existed
    labels_before: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True)
class ChangeView:
    """A changed row as people and models read it. In all of its texts, backslashes and characters
    that are invisible or control a display are escaped.
    """

    #: Names the row within a review
    id: str
    #: The labels, joined by colons, or the relationship type
    label: str
    #: The label and the captions as text
    subject: str
    #: The fields on one line. It names all of them. Long values are cut, except those of checks and
    #: stored queries, and some that say little are left out.
    details: str


@dataclass(frozen=True, slots=True)
class Change:
    """A changed row: ``data`` has the new values and ``before`` the old ones. In an open graph they
    have the properties, ``type`` is the first label, and ``key`` is the element id.
    """

    op: Literal["insert", "update", "delete"]
    view: ChangeView
    type: str = ""
    edge: str = ""
    key: Any = None
    source: Any = field(default=None, metadata={"json": "from"})
    target: Any = field(default=None, metadata={"json": "to"})
    data: dict[str, Any] | None = None
    before: dict[str, Any] | None = None
    #: Only for a node of an open graph
    entity: ChangedEntity | None = None

    __str__ = _methods.change_str
    _cells = _methods.change_cells


@dataclass(frozen=True, slots=True, repr=False)
class Commit:
    """One commit of a branch. Or: The result of a write: its commit and the changed rows."""

    branch: str
    commit: str
    #: The numbers of inserted, changed and deleted rows by type
    counts: dict[str, Counts] = field(default_factory=dict)
    at: datetime | None = None
    actor: str = ""
    message: str = ""
    #: The head of the merged branch
    merged_from: str | None = None
    #: False if its state is older than the retention of the graph
    readable: bool = True
    #: In a clone, the commit of the origin whose rows, time, actor and message it has
    origin: str | None = None
    #: Its effect in one line, if it has no message. It names the rows of a small commit among the
    #: first 100 of a log's page, and otherwise has the counts.
    summary: str | None = None
    #: Who wrote all its values, whereas the actor of a merge only merged them. Absent if several
    #: did, or if that is unknown.
    author: str | None = None
    #: The review that it merges
    review: str | None = None
    #: Whether it is a merge that brings a conversion of a property. It rewrites that type, so
    #: ``counts`` includes rows whose values stay the same. Only a log says so.
    converts: bool = False
    #: Whether this is the first response to a repeated request
    replayed: bool = False
    #: For a load, the number of rows read, also rows without a change
    read: int | None = None
    #: Whether this is a dry run. ``commit`` is then the head.
    dry_run: bool = False
    #: The changed rows, if the request asked for them. After a commit it is absent, and never
    #: partial, if they are more than 100,000 or do not fit into memory: read the diff of ``commit``
    #: then
    diff: tuple[Change, ...] = ()
    #: For a merge, a revert and its dry run, what changes in the schema, including indexes and
    #: constraints
    schema: tuple[str, ...] = ()
    #: For a revert to an earlier state and its dry run, what changes in the checks and stored
    #: queries
    queries: tuple[str, ...] = ()

    __repr__ = _methods.commit_repr
    __str__ = _methods.commit_str
    _repr_html_ = _methods.commit_repr_html


@dataclass(frozen=True, slots=True)
class Branch:
    """A branch and its head. Every branch except the first has its parent and the commit at which
    it starts.
    """

    name: str
    #: The head of the branch
    commit: str
    #: The parent branch
    parent: str | None = None
    #: The commit of the parent at which the branch starts
    forked_at: str | None = None
    created_at: datetime | None = None
    #: When its time to live ends, unless it gets a commit
    expires_at: datetime | None = None
    #: Whether its merge deletes it
    delete_on_merge: bool = False
    #: Whether only merges of reviews change it
    protected: bool = False
    #: How many other people must approve a review of it
    approvals: int = 0


@dataclass(frozen=True, slots=True)
class Tag:
    """A permanent name for a commit. It can be read wherever a branch can."""

    name: str
    commit: str
    created_at: datetime
    actor: str
    message: str


@dataclass(frozen=True, slots=True)
class ValueOrigin:
    """Who wrote a value. The author, commit, time and message are absent if they are unknown."""

    #: ``entity`` stands for the creation or deletion of the node or relationship
    kind: Literal["entity", "label", "property"]
    #: The name of the label or property; empty for the entity
    name: str
    #: The value of a property in short, safe to print
    text: str | None = None
    #: The actor of the commit, or who entered the value to resolve a conflict
    author: str | None = None
    #: The commit that wrote the value. Its branch may have been deleted.
    commit: str | None = None
    at: datetime | None = None
    #: The first line of its message, cut to 72 characters
    message: str | None = None
    #: The last merge that brought the value
    merge: str | None = None
    #: The last review that the value passed on its way
    review: str | None = None


@dataclass(frozen=True, slots=True)
class NodeChange:
    """A commit that changed a node."""

    commit: str
    #: The branch of the commit
    branch: str
    at: datetime
    actor: str
    message: str
    #: The change of the node
    changes: tuple[Change, ...]
    #: For a merge, up to 20 changes on other branches that it contains, newest first
    merged: tuple[NodeChange, ...]
    #: Who wrote each part of the change; empty within ``merged``
    blame: tuple[ValueOrigin, ...]
    #: Who wrote all of the change, whereas the actor of a merge only merged it. Absent if several
    #: did, if that is unknown, and within ``merged``.
    author: str | None = None
    #: The review that the commit merges
    review: str | None = None


@dataclass(frozen=True, slots=True, repr=False)
class Diff:
    """The difference between two views."""

    from_: str
    to: str
    #: The numbers of inserted, changed and deleted rows by type
    counts: dict[str, Counts]
    #: Whether ``counts`` is complete. It is not if more than 250,000 rows differ.
    counted: bool
    #: Nodes before relationships, ordered by type and key
    changes: tuple[Change, ...]
    #: Whether there are more changes after this page
    truncated: bool

    __repr__ = _methods.diff_repr
    __str__ = _methods.diff_str
    _repr_html_ = _methods.diff_repr_html


@dataclass(frozen=True, slots=True)
class Resolution:
    """The resolution of one conflict."""

    entity: str
    property: str | None
    take: Literal["ours", "theirs", "base", "sum"] | None = None
    #: A value, instead of ``take``
    value: Any = None

    _json = _methods.resolution_json


@dataclass(frozen=True, slots=True)
class Side:
    """One side of a conflict: the state before both changes, the branch that gets the merge
    (``ours``), or the merged branch (``theirs``). It has the commit that set the value, if that is
    known, also if a merge brought it to the branch.
    """

    #: The value, or all properties of a row; null if there is none
    value: Any = None
    commit: str | None = None
    actor: str | None = None
    at: datetime | None = None
    message: str | None = None


@dataclass(frozen=True, slots=True)
class Conflict:
    """A conflict: both branches changed the same row or property, and one change would be lost."""

    #: The row. Repeat it in a resolution.
    entity: str
    #: ``duplicate`` has no resolution: its nodes must be unified
    kind: str
    #: The id of the conflict: the row, and the property after a dot
    id: str = ""
    property: str | None = None
    #: The state before both changes
    base: Side = Side()
    #: The branch that gets the merge
    ours: Side = Side()
    #: The merged branch
    theirs: Side = Side()
    #: The row for people, as a review names it. Absent if only keys name it.
    caption: str | None = None
    problem: str = ""
    #: A digest of the three values. A stored resolution applies while it stays the same.
    digest: str = ""

    take = _methods.conflict_take
    set = _methods.conflict_set
    __str__ = _methods.conflict_str


@dataclass(frozen=True, slots=True, repr=False)
class MergePreview:
    """The preview of a merge. With violations, the merge would be rejected."""

    from_: str
    into: str
    from_commit: str
    into_commit: str
    #: The numbers of inserted, changed and deleted rows by type
    counts: dict[str, Counts]
    changes: tuple[Change, ...]
    #: Ordered by id
    conflicts: tuple[Conflict, ...]
    #: The constraints that the merged rows violate. The merge is rejected.
    violations: tuple[Violation, ...]
    #: Whether there are more changes or conflicts than the response lists
    truncated: bool
    #: What changes in the schema
    schema: tuple[str, ...] = ()
    #: The number of all conflicts
    in_conflict: int = 0
    #: The ``after`` of the next page of conflicts; absent on the last one
    next: str | None = None
    #: The number of nodes and relationships that were deleted and created again with the same
    #: element id and equal values. They are merged too, but are neither in ``counts`` nor in
    #: ``changes``.
    recreated: int = 0
    #: That the target has checks, which a dry run does not run
    warnings: tuple[str, ...] = ()

    __repr__ = _methods.merge_preview_repr
    __str__ = _methods.merge_preview_str
    _repr_html_ = _methods.merge_preview_repr_html


@dataclass(frozen=True, slots=True)
class ReviewEffect:
    """What the merge of a review would do now, with its resolutions."""

    #: The newest merged commit of ``from``
    from_commit: str
    #: The head of ``into``
    into_commit: str
    #: A digest of the changes and the stored resolutions
    resolutions: str
    #: These three as ``RESOLUTIONS.FROM.INTO``, for the option ``--if-version`` of commands and
    #: ``if_version`` in Python
    version: str
    #: The numbers of rows that queries read differently afterwards, by type
    counts: dict[str, Counts]
    #: The number of conflicts without a resolution that applies
    open_conflicts: int
    #: Why the merge would be rejected otherwise
    violations: tuple[Violation, ...]
    #: Checks of ``into`` that have rows on the result, or cannot run on it
    failed_checks: tuple[str, ...]
    #: Why some of ``failed_checks`` could not run, by name
    checks_not_run: dict[str, str]
    #: Present if the caller may not read the graph's hidden properties. The counts are then those
    #: of the branch itself, and conflicts, violations, stale changes, digests and changes of the
    #: schema are left out.
    masked: bool = False
    #: Why the protection of ``into`` does not let the caller merge
    objection: str | None = None
    #: The number of nodes and relationships that were deleted and created again with the same
    #: element id and equal values. They are merged too, but are not in ``counts``.
    recreated: int = 0
    #: How the merge changes what later imports or migrations do, one sentence for each change
    datasets: tuple[str, ...] = ()
    #: How the merge changes the schema
    schema: tuple[SchemaChange, ...] = ()
    #: The changes whose nodes ``into`` has changed since they were written; absent if there are
    #: none
    stale: StaleChanges | None = None


@dataclass(frozen=True, slots=True)
class StaleChanges:
    """The stale changes of a review. No rule merges it, and its digest covers which they are."""

    #: The number of them, at most 10,000
    total: int
    #: False if there can be more than ``total``; ``summary`` says why
    complete: bool
    #: Their number and meaning, as a sentence
    summary: str
    #: The first 100
    changes: tuple[StaleChange, ...]


@dataclass(frozen=True, slots=True)
class StaleChange:
    """A change that was written before the target changed its node, its relationship, or an end of
    that.
    """

    #: The id of its row, to comment on it or leave it out
    id: str
    #: What the review does
    change: ChangeQuote
    #: What the target has done to those rows since, with the old and the new values
    on_target: tuple[ChangeQuote, ...]
    #: Both, formatted for a terminal
    text: str


@dataclass(frozen=True, slots=True)
class ChangeQuote:
    """A change as a review's timeline or its stale changes quote it. Long values end in an
    ellipsis.
    """

    #: That of a row, the title of a group, the kind of a memory's entry, or the id of a conflict
    label: str
    fields: tuple[ChangedField, ...]
    #: The number of further fields
    unlisted_fields: int


@dataclass(frozen=True, slots=True)
class ChangedField:
    """A property before and after the change; absent where the row has none."""

    name: str
    before: str | None = None
    after: str | None = None


@dataclass(frozen=True, slots=True)
class SchemaChange:
    """One change of the schema."""

    #: ``add``, ``change`` or ``remove``
    kind: Literal["add", "change", "remove"]
    #: As in the plan of a schema
    change: str
    #: What it does to existing rows and queries
    effect: str


@dataclass(frozen=True, slots=True)
class ChangeStep:
    """A change of the schema, an import mapping or a migration record, or a conflict's resolution.
    """

    summary: str
    #: The declaration in the schema before the merge
    before: str | None = None
    #: The declaration afterwards; absent if the summary contains it
    after: str | None = None
    #: What it does to existing rows and queries
    effect: str | None = None


@dataclass(frozen=True, slots=True)
class ReviewEvent:
    """One entry of a review's timeline."""

    review: str
    #: Its position, from 1
    id: int
    kind: str
    actor: str
    at: datetime
    #: Whether its actor could merge or reject the review. Only such texts reach agents.
    by_reviewer: bool
    #: The number of the rows or conflicts that it concerns
    count: int
    #: The first of them, an escaped line each; none after an erasure in the graph
    changes: tuple[str, ...]
    #: A comment or reason, as unescaped plain text; for ``retitled``, the former title
    text: str | None = None
    #: The commit of the branch that its actor had read, or that of the merge
    commit: str | None = None
    #: The id of the row or group that a comment refers to
    change: str | None = None
    #: The review that undoes this one; for ``opened``, the one that this undoes
    related: str | None = None
    #: Who has removed its text
    redacted_by: str | None = None


@dataclass(frozen=True, slots=True)
class Approvals:
    """Who has approved what would be merged now, or what was merged."""

    #: The number of approvals required by the target branch
    needed: int
    users: tuple[str, ...]
    #: Whether an administrator has merged it with fewer
    overridden: bool = False


@dataclass(frozen=True, slots=True, repr=False)
class Review:
    """A request to merge a branch, which waits for a reviewer."""

    #: Its number within the graph, from 1
    id: str
    from_: str
    into: str
    #: Stays the same over all rounds, unless an author sets another
    title: str
    description: str
    #: Who asked for the merge
    author: str
    created_at: datetime
    #: The newest commit of ``from`` when the author asked
    commit: str
    #: ``open``, ``changes_requested``, ``merged`` or ``closed``
    state: Literal["open", "changes_requested", "merged", "closed"]
    #: What the merge would do now, with the stored resolutions. Absent if the review has ended,
    #: while the server is too busy, and in lists.
    effect: ReviewEffect | None = None
    #: The commit of the merge
    merged: str | None = None
    #: All events, the oldest first; absent in lists
    timeline: tuple[ReviewEvent, ...] = ()
    #: How a reviewer has rejected earlier work of a branch with this name, or of its parent
    earlier: ReviewEvent | None = None
    #: The id of the event in which the caller last approved, trimmed, commented on or requested
    #: changes to this open review; send it as ``since``
    last_review: int | None = None
    #: The number of facts that a standing branch has proposed since ``commit``. They wait for an
    #: update or for the next review.
    newer_facts: int | None = None
    #: Why the rule of ``into`` has not merged it
    not_automatic: str | None = None
    #: Who has approved it; absent if there are none and none are needed, and in lists
    approvals: Approvals | None = None
    #: Whether ``from`` is the standing branch of an agent's memory. The review then covers it up to
    #: ``commit``, whatever its head is, and a reviewer who closes it reverts its rows.
    standing: bool = False

    __repr__ = _methods.review_repr
    _repr_html_ = _methods.review_repr_html


@dataclass(frozen=True, slots=True)
class RowProblem:
    """Rows that cannot be loaded as they are, and what happens to them."""

    kind: str
    #: The names of the files
    table: str
    #: The column, or the columns of a key
    column: str
    #: The number of rows
    rows: int
    #: Some values, each with its place
    examples: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ImportedGraph:
    """The open graph that some files describe."""

    #: The detected format, such as "an edge list"
    format: str
    nodes: int
    relationships: int
    #: The number of nodes by label
    labels: dict[str, int]
    #: The number of relationships by type
    types: dict[str, int]
    #: What the graph keeps differently from the files
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, repr=False)
class Import:
    """A proposal, with the first rows of each file. Or: The result of a load, with the id of the
    review that it opened.
    """

    written: Commit | None = None
    #: In the schema language
    schema: str = ""
    #: Rows that cannot be loaded as they are
    problems: tuple[RowProblem, ...] = ()
    #: What the import assumes or leaves out, and how to change that, such as times without a zone
    notes: tuple[str, ...] = ()
    #: The id of the review; absent for a new graph, with ``on``, and if the import changes nothing.
    #: If the same files and options already wait in a review, it is that one, and ``written`` is
    #: ``replayed``
    review: str | None = None
    #: In place of tables, for files that describe a graph
    graph: ImportedGraph | None = None
    #: The number of the files' rows that stay corrected or deleted in the graph
    kept_edits: int = 0
    #: The number of rows whose manual edits the files replace
    overwritten_edits: int = 0
    #: Whether the mapping or the baseline changes, which needs a commit even if no row does
    changes_dataset: bool = False

    __repr__ = _methods.import_repr
    _repr_html_ = _methods.import_repr_html


@dataclass(frozen=True, slots=True)
class DatasetTable:
    """The mapping of one table."""

    #: A type or label; empty for the entry that lists the graph files
    name: str
    of_nodes: bool
    #: The properties that identify a node, or a relationship among those with the same ends
    key: tuple[str, ...]
    #: The names of the files from which it was imported, at most 1,001
    files: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Dataset:
    """A named series of imports."""

    name: str
    tables: tuple[DatasetTable, ...]


@dataclass(frozen=True, slots=True)
class ImportAnswer:
    """A possible answer. To give it, add its ``answers`` and ``dataset`` to the request for the
    proposal.
    """

    #: What it means, for people
    text: str
    #: The option of ``hedgerow import`` that gives it
    option: str
    answers: dict[str, str]
    dataset: str | None = None


@dataclass(frozen=True, slots=True)
class ImportQuestion:
    """A question about files whose structure differs from the mapping of their dataset."""

    #: The file or column
    subject: str
    #: The question, for people
    text: str
    #: The possible answers, likely renames first
    answers: tuple[ImportAnswer, ...]


@dataclass(frozen=True, slots=True)
class Token:
    """An access token."""

    id: str
    #: The actor of its commits: ``USER via NAME`` if a user owns it, and with the suffix
    #: ``.scope-DIGEST`` if it is bound
    name: str
    #: ``write`` includes ``read``. ``administer`` includes both, and the deletion of graphs and the
    #: administration of tokens.
    right: Literal["read", "write", "administer"]
    created_at: datetime
    #: The secret. Only the first response to the request contains it.
    secret: str | None = field(default=None, repr=False, metadata={"json": "token"})
    #: The graphs that the token sees, as far as they exist. Absent: all graphs.
    graphs: tuple[str, ...] | None = None
    branches: str | None = None
    #: The stored queries to which the token is limited. Absent: it is not limited.
    queries: tuple[str, ...] | None = None
    #: Whether it can only use its graph as a memory. Absent: it is not limited.
    memory_only: bool = False
    #: The scope of that memory to which it is bound
    scope: str | None = None
    expires_at: datetime | None = None
    #: Whether it was given the right to read hidden properties
    unmask: bool = False


@dataclass(frozen=True, slots=True)
class Credential:
    """A token, a user or an access key, without its secret."""

    kind: Literal["token", "user", "key"]
    id: str
    name: str
    tenant: str
    created_at: datetime


@dataclass(frozen=True, slots=True)
class ResumedCredentials:
    """The credentials that were suspended."""

    #: Those that are valid again, or would be after a dry run
    resumed: tuple[Credential, ...]
    #: Those that were left out
    suspended: tuple[Credential, ...]


@dataclass(frozen=True, slots=True)
class Fact:
    """A fact with the time and the actor of the commit that wrote its text."""

    id: str
    #: Its first 2,000 characters
    text: str
    at: datetime | None = None
    #: Absent if that is the caller; ``(unknown)`` if blame finds none
    author: str | None = None
    scope: str | None = None
    when: str | None = None
    pinned: bool = False
    #: Up to five texts that it has replaced, the latest first
    earlier: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class MemoryLink:
    """A relationship between two entities, by their names."""

    source: str = field(metadata={"json": "from"})
    type: str
    target: str = field(metadata={"json": "to"})


@dataclass(frozen=True, slots=True)
class MemoryProposal:
    """The review of a standing branch."""

    #: The id of the review; absent if there is nothing to merge
    review: str | None = None
    #: ``merged`` if a rule has accepted it
    state: Literal["open", "changes_requested", "merged", "closed"] | None = None
    notices: tuple[ReviewEvent, ...] = ()


@dataclass(frozen=True, slots=True)
class MemoryWrite:
    """The result of remembering or forgetting. A request that is repeated with its idempotency key
    gets the same ids, also those that are known or deleted, but no hints at similar facts or
    entities.
    """

    #: The ids of the given facts, in their order
    ids: tuple[str, ...]
    #: Those of these ids whose text was there before
    known: tuple[str, ...]
    #: Up to three other facts that may repeat or contradict a new text
    similar: tuple[Fact, ...]
    #: The forgotten ones, with their other spellings and those joined to them
    entities: tuple[str, ...]
    #: Those that stay although their names resemble a forgotten one
    similar_entities: tuple[str, ...]
    #: The element ids of the deleted nodes, at most 100, the entities first; an erasure takes them
    deleted: tuple[str, ...]
    #: The number of all deleted facts
    deleted_facts: int
    notices: tuple[ReviewEvent, ...]
    warnings: tuple[str, ...]
    #: The review, if the request has opened a review
    proposal: MemoryProposal | None = None


@dataclass(frozen=True, slots=True)
class Recalled:
    """Facts, the best first."""

    facts: tuple[Fact, ...]
    #: How many others match. With a query, that is a lower bound.
    more_facts: int
    #: The entities that the names in the request have matched
    about: tuple[str, ...]
    #: Those of the facts; without arguments, those with the most facts and links
    entities: tuple[str, ...]
    #: The links of these entities, and those that match the query, the best first
    links: tuple[MemoryLink, ...]
    #: A lower bound of the number of others
    more_links: int
    notices: tuple[ReviewEvent, ...]
    warnings: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class StoredQuery:
    """A stored query: one that belongs to a graph and is versioned with its branches. A token that
    is limited to queries sees neither texts nor constants.
    """

    name: str
    #: ``saved``: people and programs run it. ``mutation``: the same for a query that writes.
    #: ``watched``: reviews show how its result changes. ``check``: it must have no rows, and a
    #: merge that gives it rows needs a reason.
    kind: Literal["saved", "watched", "check", "mutation"]
    #: The commit that saved it
    commit: str
    #: The defaults of parameters with a type, and the constant values of the others
    parameters: dict[str, Any]
    #: The parameters that a caller gives, with their types in the schema language. Absent: none.
    types: dict[str, str] = field(default_factory=dict)
    #: Its text, if that is Cypher
    cypher: str | None = None
    #: Its text, if that is a declaration of a .gq file, in edition 2
    gq: str | None = None
    description: str | None = None


@dataclass(frozen=True, slots=True)
class Freshness:
    """The commit that readers of a branch see, compared with its newest commit."""

    #: ``behind`` when a release is pinned and the branch has newer commits
    state: Literal["fresh", "behind"]
    #: The newest commit
    head: str
    head_at: datetime
    #: The commit that readers see
    visible: str
    visible_at: datetime
    #: How many commits readers do not see, at most 1,000
    commits: int
    #: The age of the oldest commit that readers do not see
    lag_ms: int


@dataclass(frozen=True, slots=True)
class PinnedRelease:
    """A pinned release."""

    commit: str
    #: Who promoted it
    actor: str
    since: datetime
    #: The commit that a rollback returns to
    previous: str | None = None
    #: Why it was promoted although a check fails
    reason: str | None = None


@dataclass(frozen=True, slots=True)
class Release:
    """The commit that readers of a branch see."""

    branch: str
    freshness: Freshness
    #: Absent while readers follow the newest commit
    release: PinnedRelease | None = None


@dataclass(frozen=True, slots=True)
class GraphInfo:
    """A graph with its default branch, row counts and last operation."""

    id: str
    name: str
    #: The head of the default branch
    commit: str
    created_at: datetime
    schema_version: int
    #: The default branch
    branch: str = "main"
    #: The number of nodes or relationships by type
    counts: dict[str, int] = field(default_factory=dict)
    #: Whether its rows are in the archive location, until the next request for them
    hibernated: bool = False


@dataclass(frozen=True, slots=True)
class MovePlan:
    """What a move would do."""

    #: The graph and its subgraphs
    graphs: tuple[str, ...]
    to: str
    #: The approximate size on disk
    bytes: int


@dataclass(frozen=True, slots=True)
class ArchivedBackup:
    """A backup in the archive location."""

    id: str
    #: The backup contains every commit before this time
    at: datetime


@dataclass(frozen=True, slots=True)
class RestoreOmission:
    """Something that a restore did not carry over."""

    #: Such as ``tokens`` or ``schedules``
    kind: str
    #: What is missing, and what to do about it
    detail: str


@dataclass(frozen=True, slots=True)
class RestoreReport:
    """The report of a restore."""

    #: What the restore did not carry over
    omitted: tuple[RestoreOmission, ...]
    #: The id of the backup; absent for a dump
    backup: str | None = None
    #: After a restore in place, the id of the deleted graph that has the earlier state
    replaced: str | None = None


@dataclass(frozen=True, slots=True)
class ArchiveStatus:
    """What a server can read of the archives of its cell."""

    #: The ids of the server's keys; the first one writes
    keys: tuple[str, ...]
    #: Those of the cell's hibernated graphs and backups, and of the backups of its graphs
    needed_keys: tuple[str, ...]
    #: Whether some of these are not encrypted
    plaintext: bool
    #: The number of checks: one for each hibernated graph and series of backups, and one for writes
    checked: int
    #: The checks that were left after ten seconds or ten problems
    skipped: int
    problems: tuple[str, ...]
    #: Absent without the setting ``archive-location``
    location: str | None = None


@dataclass(frozen=True, slots=True)
class GraphStorage:
    """The retention of a graph, and its size on the server that answers. The sizes of a large graph
    can be some minutes old.
    """

    #: The size of the current rows, indexes and logs of all branches, before compression
    state_bytes: int
    #: The size of older versions and deleted rows, before compression
    history_bytes: int
    #: The approximate total size on disk, which counts against the tenant's quota; 0 while the
    #: graph is hibernated
    disk_bytes: int
    #: How long a commit stays readable after the next one; absent if history is kept forever
    retention_days: int | None = None
    #: Every state from this time on is readable; absent if the whole history is
    readable_since: datetime | None = None


@dataclass(frozen=True, slots=True)
class DeletedGraph:
    """A graph that can be undeleted."""

    id: str
    name: str
    deleted_at: datetime
    #: It is removed within an hour after this time
    expires_at: datetime


@dataclass(frozen=True, slots=True)
class Usage:
    """What a graph, or a tenant, used on one day."""

    #: The date in UTC, such as ``2030-01-31``
    day: str
    tenant: str
    #: Authorized REST requests for the graph, and Bolt statements
    requests: int
    #: The time for which they held a CPU slot
    execution_ms: float
    #: Inserted, updated and deleted on any branch
    rows_written: int
    #: The day's last estimate of the size on disk, with history, on one server
    stored_bytes: int
    #: Its latest name; absent in the sum of a tenant
    graph: str | None = None
    #: Absent in the sum of a tenant
    graph_id: str | None = None


@dataclass(frozen=True, slots=True)
class Pulled:
    """The result of a clone or pull."""

    graph: str
    #: The origin's commit that main now has
    origin: str
    #: The number of the origin's commits that were replayed
    commits: int
    #: Whether all rows were downloaded
    snapshot: bool
    counts: dict[str, Counts]
    #: The size of all downloads
    bytes: int
    #: What the caller should know, such as the branches that delay an erasure
    notes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Pushed:
    """The origin's review after a push."""

    #: Its name in the origin
    branch: str
    review: str
    #: ``merged`` if a rule has merged it at once
    state: str
    #: Its page in the origin's console
    url: str
    #: The number of changes that this push has sent
    rows: int


@dataclass(frozen=True, slots=True)
class Publication:
    """A location to which a graph was published."""

    location: str
    #: The one that was published last; absent before the first run has succeeded, and after a
    #: withdrawal
    commit: str | None = None
    #: The interval of its schedule, if it has one
    every_ms: int | None = None
    #: Why an erasure has deleted its files. Publishing again restores it.
    withdrawn: str | None = None


@dataclass(frozen=True, slots=True)
class Property:
    """A property with its type in the schema language."""

    name: str
    type: str
    nullable: bool
    description: str = ""


@dataclass(frozen=True, slots=True)
class NodeType:
    """A node type. Nodes of a type without a key have generated ids."""

    name: str
    key: tuple[str, ...]
    properties: tuple[Property, ...]
    description: str = ""


@dataclass(frozen=True, slots=True)
class EdgeType:
    """The relationships of one type between two node types. A type with several ends is listed once
    for each pair of them.
    """

    #: The name in rows, changes and counts: the relationship type, or ``Source:TYPE:Target`` if
    #: another pair or type has that name too
    name: str
    #: The name in Cypher
    relationship_type: str
    source: str = field(metadata={"json": "from"})
    target: str = field(metadata={"json": "to"})
    properties: tuple[Property, ...] = ()
    key: tuple[str, ...] = ()
    description: str = ""
    #: Whether parallel relationships have generated ids
    multi: bool = False


@dataclass(frozen=True, slots=True, repr=False)
class Schema:
    """A graph's schema at a commit."""

    commit: str
    version: int
    #: The schema in the schema language
    text: str
    nodes: tuple[NodeType, ...]
    edges: tuple[EdgeType, ...]
    #: Whether the graph takes any labels and properties. Then ``nodes`` and ``edges`` are what its
    #: entities look like, if ``counts`` was requested: each label, and each relationship type
    #: between two first labels.
    open: bool = False
    #: The number of nodes or relationships by type
    counts: dict[str, int] = field(default_factory=dict)

    __repr__ = _methods.schema_repr
    __str__ = _methods.schema_str
    _repr_html_ = _methods.schema_repr_html


@dataclass(frozen=True, slots=True)
class SchemaStep:
    """One step of a migration."""

    #: Its line in the plan
    step: str
    #: ``checked`` and ``converting`` steps read all rows first. After a ``soft drop``, only earlier
    #: commits have the values, and after a ``hard drop`` none.
    category: Literal["additive", "checked", "converting", "soft drop", "hard drop"]
    #: The number of rows that it reads, rewrites or hides
    rows: int
    #: The number of problems that prevent it
    obstacles: int
    #: False if there were too many rows to search all for obstacles
    complete: bool


@dataclass(frozen=True, slots=True)
class GraphPlan:
    """The graphs with the same plan. Without steps and refusals, they are up to date."""

    #: Their names
    graphs: tuple[str, ...]
    steps: tuple[str, ...]
    refusals: tuple[Violation, ...]
    #: What a changed source gives or takes only with ``confirm``. Absent: nothing.
    confirmations: tuple[Violation, ...] = ()


@dataclass(frozen=True, slots=True)
class SchemaPlan:
    """The migration of a branch to a schema."""

    #: The version that the branch follows
    version: int
    #: The version after the migration
    result: int
    #: What the steps do to stored rows. Empty after a request to apply it.
    details: tuple[SchemaStep, ...]
    #: The first rows that prevent each step
    refusals: tuple[Violation, ...]
    #: The stored queries of the branch that no longer work after it, each with its name as the
    #: place. They do not prevent it. Absent: none, or after a request to apply it.
    broken_queries: tuple[Violation, ...] = ()


@dataclass(frozen=True, slots=True)
class Progress:
    """The progress of the running step. A total that is absent or 0 is unknown."""

    done: int
    total: int = 0
    unit: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class Step:
    """A step with its state (``running``, ``done`` or ``failed``) and duration."""

    name: str
    state: Literal["running", "done", "failed"]
    ms: int | None = None


@dataclass(frozen=True, slots=True)
class Failure:
    """The reason of a failure, and the step in which it happened."""

    code: str
    detail: str
    step: str | None = None


@dataclass(frozen=True, slots=True)
class Target:
    """An object on which the operation works."""

    kind: str
    id: str
    #: The name of the graph, while it exists or can be undeleted
    name: str | None = None


@dataclass(frozen=True, slots=True)
class CellMember:
    """A server of a cell."""

    instance: str
    url: str
    zone: str
    volumes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Cell:
    """One store of a fleet: a server, or a cluster. The sizes are those of one member at the last
    heartbeat.
    """

    name: str
    #: 0 for the control cell
    number: int
    state: Literal["joining", "ready", "cordoned", "removed"]
    #: Whether its heartbeats are missing
    silent: bool
    tier: str
    members: tuple[CellMember, ...]
    #: The number of occupied slots, including deleted and arriving graphs but not subgraphs
    graphs: int
    slots: int
    stored_bytes: int
    free_bytes: int
    #: The memory use of the graphs that are loaded for queries
    memory_bytes: int
    #: Until then, its instance is not replaced automatically
    maintained_until: datetime | None = None
    #: The rule that keeps its silent instance from being replaced
    replacement_blocked: str | None = None
    #: Why it could not commit at its last heartbeat; it then gets no new graphs
    write_failure: str | None = None
    #: The token for ``hedgerow up --cell-token``, valid once within an hour. Only the first
    #: response to the creation contains it.
    token: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class Tier:
    """A class of cells, with the limits of the graphs in them."""

    name: str
    #: The maximum number of graphs in one cell
    slots: int
    #: The maximum size of one graph on disk, with its history; absent for no limit
    graph_bytes: int | None = None
    #: The working memory of one token on one server; absent for the limit of the server
    query_bytes: int | None = None
    #: The tenants that may create graphs in it; absent for all. Only the operator sees them.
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
    #: Grows with each attempt to move it
    epoch: int
    #: The URLs of the cell's servers. Every other server forwards to them.
    route: tuple[str, ...]
    parent: str | None = None
    #: The cell to which it is moving
    destination: str | None = None


@dataclass(frozen=True, slots=True)
class PlacementCandidate:
    """A cell that was considered."""

    cell: str
    graphs: int
    free_bytes: int
    #: Its graphs with the new one, divided by the free GiB of its disk. The lowest wins.
    load: float
    #: Why the cell cannot take the graph; absent if it can
    refusal: str | None = None


@dataclass(frozen=True, slots=True)
class PlacementExplanation:
    """Where a new graph would go."""

    candidates: tuple[PlacementCandidate, ...]
    #: The chosen cell; absent if no cell can take it
    chosen: str | None = None


@dataclass(frozen=True, slots=True)
class Transfer:
    """The number of graphs that would move from one cell to another."""

    source: str
    destination: str
    graphs: int


@dataclass(frozen=True, slots=True)
class ClusterMember:
    """A member."""

    #: The id of its instance
    id: str
    #: The address at which other members reach it, as ``HOST:PORT``
    address: str
    #: ``leader``, ``voter``, or ``learner``, which has a copy of the data and does not vote
    role: Literal["leader", "voter", "learner"]
    #: The time since its last answer to the leader
    silent_millis: int | None = None


@dataclass(frozen=True, slots=True)
class Cluster:
    """A cluster with its members."""

    id: str
    members: tuple[ClusterMember, ...]
    #: How long old versions of tables, operations and tokens are kept
    retention_days: int
    #: The format version of the data and messages that the members write
    format: int


@dataclass(frozen=True, slots=True)
class Tenant:
    """A namespace of graphs and tokens."""

    name: str
    graphs: int
    #: The secret of a new administrator. Only the first response to the request contains it.
    token: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class VolumeSnapshot:
    """A copy of a volume at one moment. It can be used when its state is ``completed``."""

    name: str
    handle: str
    state: str
    created_at: datetime


@dataclass(frozen=True, slots=True)
class ProviderVolume:
    """A volume of the provider, with the whole store of a cell."""

    id: str
    handle: str
    zone: str
    gibibytes: int
    #: Grows with each attachment
    epoch: int
    snapshots: tuple[VolumeSnapshot, ...]
    instance: str | None = None
    cell: str | None = None


@dataclass(frozen=True, slots=True)
class ProviderInstance:
    """An instance of the provider."""

    id: str
    #: The provider's name for it
    handle: str
    zone: str
    #: ``new`` waits for an empty volume, and ``spare`` for that of another instance; ``silent``
    #: runs, but its process does not wait
    state: Literal["new", "spare", "silent", "attached", "stopped"]
    volumes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Provider:
    """The machines and volumes that the provider has for this fleet."""

    #: Its setting; ``none`` without a provider
    name: str
    instances: tuple[ProviderInstance, ...]
    volumes: tuple[ProviderVolume, ...]
    #: What an operator has to repair
    problems: tuple[str, ...]
