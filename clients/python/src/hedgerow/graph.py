"""One graph: its schema, loads and exports. The ``_graph_*`` modules have its other methods."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Literal
from zoneinfo import ZoneInfo

from . import _loads
from ._frames import Frame
from ._graph_base import View, view
from ._graph_history import HistoryMethods
from ._graph_merges import MergeMethods
from ._graph_queries import QueryMethods
from ._json import build
from ._networkx import without_collections
from ._schemas import schema_text
from ._transport import Call, Transport, download, new_key, unpack
from .automation import Schedules
from .draft import Draft, drafted
from .errors import InvalidRequestError
from .imports import Datasets
from .models import (
    Commit,
    ErasurePlan,
    GraphInfo,
    HiddenProperties,
    RestoreReport,
    Schema,
    SchemaPlan,
)
from .operation import Operation, operation_of
from .releases import Releases
from .remotes import Origin, Publications
from .storage import Backups, Storage
from .stored import encode_parameters
from .tags import Tags

if TYPE_CHECKING:
    import networkx


class Graph(QueryMethods, HistoryMethods, MergeMethods):
    """One graph of a server. ``at`` is a view: a branch, the id of a commit, or a time.

    Every method that writes makes one commit or changes nothing. Repeating a call with the same
    ``idempotency_key`` returns the first result. By default, each call generates its own key.

    Attributes:
        restored: What a restore did not carry over, if :meth:`Client.restore_backup` or
            :meth:`Client.load_dump` returned this object.
    """

    def __init__(
        self, transport: Transport, name: str, restored: RestoreReport | None = None
    ) -> None:
        super().__init__(transport, name)
        self.restored = restored

    def __repr__(self) -> str:
        return f"Graph({self._name!r})"

    @property
    def name(self) -> str:
        """The name or id by which it was opened."""
        return self._name

    def info(self) -> GraphInfo:
        """The newest commit, and the number of rows by type."""
        return build(GraphInfo, self._get())

    def schema(self, at: View = "main") -> Schema:
        """The schema at a view, or what an open graph has in use. ``print`` shows its text."""
        return build(Schema, self._get("schema", at=view(at), counts="true"))

    @property
    def datasets(self) -> Datasets:
        """What the graph remembers of its imports."""
        return Datasets(self._transport, self._name)

    @property
    def tags(self) -> Tags:
        """The names of commits."""
        return Tags(self._transport, self._name)

    @property
    def releases(self) -> Releases:
        """What readers see, and the lock for changing that."""
        return Releases(self._transport, self._name)

    @property
    def schedules(self) -> Schedules:
        """The actions that run regularly."""
        return Schedules(self._transport, self._name)

    @property
    def storage(self) -> Storage:
        """Retention, hibernation and moves."""
        return Storage(self._transport, self._name)

    @property
    def backups(self) -> Backups:
        """The archived backups."""
        return Backups(self)

    @property
    def origin(self) -> Origin:
        """Pulls and pushes of a clone.

        Preview: this is more likely to change.
        """
        return Origin(self._transport, self._name)

    @property
    def publications(self) -> Publications:
        """Copies in files, which others can clone.

        Preview: this is more likely to change.
        """
        return Publications(self._transport, self._name)

    def load(
        self,
        nodes: Mapping[str, Frame] | None = None,
        relationships: Mapping[str, Frame] | None = None,
        *,
        at: str = "main",
        mode: Literal["merge", "replace", "insert"] = "merge",
        sync: bool = False,
        keys: Mapping[str, str] | None = None,
        time_zone: str | ZoneInfo | None = None,
        dry_run: bool = False,
        message: str | None = None,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Commit:
        """Writes frames as one commit, or nothing if one row is invalid.

        In an open graph, the names are labels and relationship types. Relationships are named
        ``Source:TYPE:Target``, or only ``TYPE`` if the load has one label. ``merge`` and
        ``replace`` find a relationship by its ends, and ``insert`` adds parallel ones.

        Args:
            nodes: The rows by node type: frames of pandas, Polars or Arrow, or dictionaries. Each
                column is a property.
            relationships: The rows by relationship type. ``from`` and ``to`` are node keys.
                A type with several ends is ``Source:TYPE:Target``. The columns of properties that
                are called ``from`` or ``to`` have these names in backticks.
            at: The branch.
            mode: ``merge`` inserts and updates, and keeps properties without a column. ``replace``
                writes whole rows. ``insert`` rejects rows that exist.
            sync: Whether a merge also deletes the rows that the frame lacks.
            keys: In an open graph, the property that identifies the nodes of each label. Default:
                that of its uniqueness constraint, else ``id``. Nodes without one are only added.
                For a relationship type, the property that tells parallel relationships apart.
            time_zone: In a typed graph, the zone of naive times, such as ``Europe/Berlin``.
                Default: such times are rejected.
            dry_run: Whether to return the changes and write nothing.
            message: The message of the commit.
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
            idempotency_key: The idempotency key.
        """
        if not all(each is None or isinstance(each, Mapping) for each in (nodes, relationships)):
            raise InvalidRequestError(
                "A load needs the name of the type or label of its rows",
                code="invalid_request",
                fix="pass them by name, as in load({'Customer': frame})",
            )
        if mode not in ("merge", "replace", "insert"):
            problem = f"mode must be merge, replace or insert, got {mode!r}"
            raise InvalidRequestError(problem, code="invalid_request")
        if sync and mode != "merge":
            raise InvalidRequestError(f"Cannot combine sync with {mode=}", code="invalid_request")
        key = idempotency_key or new_key()
        load = _loads.Load(self, at, "sync" if sync else mode, dry_run, message, progress, key)
        name = None if time_zone is None else str(time_zone)
        return load.frames(nodes or {}, relationships or {}, keys or {}, name)

    def load_networkx(
        self,
        graph: networkx.Graph,
        *,
        label: str = "Node",
        type: str = "RELATED_TO",
        key: str = "id",
        at: str = "main",
        message: str | None = None,
        progress: bool | None = None,
    ) -> Commit:
        """Writes a graph of NetworkX as one commit. Attributes become properties.

        An undirected edge is written once. A node that exists gets the attributes and keeps its
        other properties. So does a relationship, unless its type has generated ids.

        Args:
            graph: A NetworkX graph of any class.
            label: The label of nodes without ``hedgerow_labels``; in a typed graph, their type.
            type: The type of edges without ``hedgerow_type``.
            key: The property for the name of a node, unless that is from ``to_networkx``.
            at: The branch.
            message: The message of the commit.
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
        """
        load = _loads.Load(self, at, "merge", False, message, progress, new_key())
        return load.networkx(graph, label, type, key)

    def to_networkx(
        self, key: str | None = None, *, at: View = "main", scalars: bool = True
    ) -> networkx.MultiDiGraph:
        """All nodes and relationships of a view. See :meth:`Result.to_networkx`."""
        cypher = "MATCH (x) RETURN x UNION ALL MATCH ()-[x]->() RETURN x"
        call = self._query(("query",), {"cypher": cypher}, None, at, None, None)
        with without_collections():
            # A schema without relationship types would warn about a query that no user wrote.
            return self._result(call, logs_warnings=False).to_networkx(key, scalars=scalars)

    @contextmanager
    def branch(
        self,
        name: str | None = None,
        *,
        of: str = "main",
        then: Literal["merge", "review", "keep", "discard"] = "merge",
        message: str | None = None,
    ) -> Iterator[Draft]:
        """A new branch for a ``with`` statement. An exception or SIGTERM deletes it.

        Others see none of its writes before the merge, and then all. Its reads are not validated,
        so two branches can both turn 10 into 9: for that, use :meth:`run_transaction`.

        Args:
            name: By default the server picks one that the caller may create.
            of: The branch where it begins, and into which it is merged.
            then: ``merge`` merges and deletes it, ``discard`` deletes it, ``review`` asks to merge.
            message: The message of the merge or the review.

        Raises:
            ConflictError: The name is taken.
            MergeConflictError: ``of`` has changed the same properties. After any failure of the
                merge, the branch stays for :meth:`merge`.
        """
        yield from drafted(self, name, of, then, message)

    def fork(
        self,
        name: str,
        at: View = "main",
        *,
        progress: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Graph:
        """Creates an independent graph with the schema and rows of a view, without history."""
        self._written("fork", {"name": name, "at": view(at)}, progress, idempotency_key)
        return Graph(self._transport, name)

    def plan_schema(
        self, schema: str | os.PathLike[str], *, at: str = "main", allow_data_loss: bool = False
    ) -> SchemaPlan:
        """The steps that ``apply_schema`` would make, and the rows that prevent them."""
        body = {**schema_text(schema), "on": at, "allowDataLoss": allow_data_loss}
        call = Call("POST", self._path("schema", "plan"), body=body)
        return build(SchemaPlan, self._transport.json(call))

    def apply_schema(
        self,
        schema: str | os.PathLike[str],
        *,
        at: str = "main",
        allow_data_loss: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation | None:
        """Starts the migration of a branch to a schema. ``None`` if nothing changes.

        The branch has the new schema only after ``wait()`` of the result has returned.

        Args:
            schema: The path of a ``.pg`` file, or a string in the schema language.
            at: The branch.
            allow_data_loss: Erases what it drops from all history. A second operation does that;
                ``output["erasure"]`` is its id.
            idempotency_key: The idempotency key.
        """
        body = {**schema_text(schema), "on": at, "allowDataLoss": allow_data_loss}
        plan = self._post("schema/apply", body, idempotency_key)
        return operation_of(self._transport, plan["operation"]) if plan.get("operation") else None

    def export(
        self,
        file: str | os.PathLike[str],
        at: View = "main",
        *,
        format: Literal["jsonl", "parquet", "csv"] = "jsonl",
    ) -> str:
        """Writes all nodes and relationships of a view on this machine. Returns the commit.

        JSONL is one file. Parquet and CSV need an empty directory, and have one for each type.
        """
        if "://" in os.fspath(file):
            raise ValueError("export() supports only local paths: use start_export() for S3")
        call = Call("GET", self._path("export"), {"at": view(at), "format": format})
        write = download if format == "jsonl" else unpack
        return write(self._transport, call, file)["hedgerow-commit"]

    def start_export(
        self,
        to: str,
        at: View = "main",
        *,
        format: Literal["parquet", "csv"] = "parquet",
        idempotency_key: str | None = None,
    ) -> Operation:
        """Lets the server write a view to ``s3://BUCKET/PREFIX`` or a directory of its machine."""
        body = {"to": to, "at": view(at), "format": format}
        return operation_of(self._transport, self._post("export", body, idempotency_key))

    def dump(self, file: str | os.PathLike[str]) -> None:
        """Writes the graph with its history to a file for :meth:`Client.load_dump`."""
        download(self._transport, Call("GET", self._path("dump")), file)

    def erase(
        self,
        type: str,
        *node_key: str | int,
        allow_return: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation:
        """Erases a node and its relationships from all history and files, and outputs a report.

        Imports and pushes cannot create it again, unless ``allow_return`` is true.
        """
        body = {"type": type, "key": [str(part) for part in node_key], "allowReturn": allow_return}
        return operation_of(self._transport, self._post("erase", body, idempotency_key))

    def erase_query(
        self,
        cypher: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        texts: Sequence[str] = (),
        allow_return: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation:
        """Erases the nodes and relationships that a query returns, as :meth:`erase` does.

        The query also sees deleted rows, and those of other branches. A row that it returns as
        ``{row: n, earlier: ['name']}`` stays, and loses the earlier values of those properties.
        Messages and reviews that contain one of the ``texts`` are erased too.
        """
        body = _erasure(cypher, parameters, texts) | {"allowReturn": allow_return}
        return operation_of(self._transport, self._post("erase", body, idempotency_key))

    def plan_erasure(
        self, cypher: str, parameters: Mapping[str, Any] | None = None, *, texts: Sequence[str] = ()
    ) -> ErasurePlan:
        """Lists what :meth:`erase_query` would remove, and where the same strings would remain."""
        body = _erasure(cypher, parameters, texts)
        call = Call("POST", self._path("erase", "dry-run"), body=body)
        return build(ErasurePlan, self._transport.json(call))

    def hidden(self) -> HiddenProperties:
        """Lists the properties that only callers with the right ``unmask`` can read."""
        return build(HiddenProperties, self._transport.json(Call("GET", self._path("hidden"))))

    def hide(self, *properties: str, dry_run: bool = False) -> HiddenProperties:
        """Hides properties, as in ``hide("Customer.email", "salary")``, in all history.

        The result lists who loses access. Requires the right to administer.
        """
        call = Call("POST", self._path("hidden"), body={"hide": properties, "dryRun": dry_run})
        return build(HiddenProperties, self._transport.json(call))

    def unhide(self, *properties: str) -> HiddenProperties:
        """Lets all readers see hidden properties again. Requires the right to administer."""
        call = Call("POST", self._path("hidden"), body={"unhide": properties})
        return build(HiddenProperties, self._transport.json(call))

    def delete(self, *, purge: bool = False, idempotency_key: str | None = None) -> Operation:
        """Deletes the graph, for seven days reversibly. ``purge`` erases it from all files."""
        query = {"purge": "true"} if purge else {}
        call = Call("DELETE", self._path(), query, key=idempotency_key or new_key())
        return operation_of(self._transport, self._transport.json(call))


def _erasure(
    cypher: str, parameters: Mapping[str, Any] | None, texts: Sequence[str]
) -> dict[str, Any]:
    return {
        "cypher": cypher,
        "parameters": encode_parameters(parameters, packs=False),
        "texts": [texts] if isinstance(texts, str) else list(texts),
    }
