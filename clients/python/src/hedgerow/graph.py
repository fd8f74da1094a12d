"""One graph: queries, loads, branches, merges and releases."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, TypeVar
from zoneinfo import ZoneInfo

from . import _loads, _methods
from ._frames import Frame
from ._http import Response
from ._json import build
from ._remotes import address_of, token_for
from ._schemas import schema_text
from ._transport import Call, Transport, download, new_key, pages, path, unpack
from .automation import Lock, Schedules
from .draft import Draft, drafted
from .errors import HedgerowError, InvalidRequestError
from .imports import Datasets
from .models import (
    Branch,
    Commit,
    Diff,
    GraphInfo,
    GraphStorage,
    MergePreview,
    MovePlan,
    NodeChange,
    Pulled,
    Pushed,
    Release,
    Resolution,
    RestoreReport,
    Schema,
    SchemaPlan,
    Tag,
    ValueOrigin,
)
from .operation import Operation, await_written, operation_of
from .result import Result, ResultStream
from .reviews import Reviews
from .rules import Rules, lifetime_json
from .search import SearchResult, search_result
from .stored import StoredQueries, encode_parameters, gq_file
from .transaction import Transaction, run_retrying
from .values import Edge, Node, edge_address, node_address

if TYPE_CHECKING:
    import networkx

T = TypeVar("T")

#: A branch, a tag, the id of a commit, or a time.
View: TypeAlias = str | datetime | date


class _QueryBody:
    """The body of a query. Each attempt has its own id, because the one before may still run."""

    def __init__(self, values: Mapping[str, Any]) -> None:
        self._values = values
        self.id = ""

    def __call__(self) -> dict[str, Any]:
        self.id = new_key()
        return {**self._values, "id": self.id}


class Graph:
    """One graph of a server. ``at`` is a view: a branch, the id of a commit, or a time.

    Every method that writes makes one commit or changes nothing. It accepts a ``key``: a repeated
    call with the same key gets the first result. Without one, each call has its own key.

    Attributes:
        restored: What a restore did not carry over, if :meth:`Client.restore_backup` or
            :meth:`Client.load_dump` returned this object.
    """

    def __init__(
        self, transport: Transport, name: str, restored: RestoreReport | None = None
    ) -> None:
        self._transport = transport
        self.name = name
        self.restored = restored

    def __repr__(self) -> str:
        return f"Graph({self.name!r})"

    def info(self) -> GraphInfo:
        """The newest commit, and the number of rows by type."""
        return build(GraphInfo, self._get())

    def schema(self, at: View = "main") -> Schema:
        """The schema at a view, or what an open graph has in use. ``print`` shows its text."""
        return build(Schema, self._get("schema", at=view(at), counts="true"))

    def query(
        self,
        cypher: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        at: View = "main",
        timeout: float | None = None,
        max_rows: int | None = None,
        merged_with: str | None = None,
        min_commit: str | None = None,
        message: str | None = None,
        key: str | None = None,
        wait_for_vectors: bool = False,
    ) -> Result:
        """Runs a Cypher query and reads all rows. It can read or change the graph.

        Args:
            cypher: The query.
            parameters: The values of ``$name`` in the query. A frame is a list of maps.
            at: What the query reads. A query that changes the graph needs a branch.
            timeout: Seconds, at most 300. This is the default.
            max_rows: The result has at most so many rows, and ``truncated`` says if there are more.
            merged_with: A branch. The query reads the state after a merge of it, which is not made.
            min_commit: The query fails if its result cannot contain this commit.
            message: The message of the commit, if the query changes the graph.
            key: The idempotency key, if the query changes the graph.
            wait_for_vectors: First waits until the vectors of ``@embed`` are computed.
        """
        fields = {
            "cypher": cypher,
            "maxRows": max_rows,
            "merge": merged_with,
            "minCommit": min_commit,
            "message": message,
            "waitForVectors": wait_for_vectors or None,
        }
        return self._result(self._query(("query",), fields, parameters, at, timeout, key))

    def transaction(
        self, *, at: str = "main", message: str | None = None, lease: float = 10
    ) -> Transaction:
        """Begins a transaction for a ``with`` statement, whose end commits it.

        With other writers, use :meth:`run_transaction`, which repeats it after a conflict.

        Args:
            at: The branch.
            message: The message of the commit.
            lease: So many seconds after this process has died or frozen, the server rolls it back.
                At most 300. A thread renews it.
        """
        return Transaction(self._transport, self.name, at, message, lease)

    def run_transaction(
        self,
        function: Callable[[Transaction], T],
        *,
        at: str = "main",
        message: str | None = None,
        lease: float = 10,
        retry_seconds: float = 60,
    ) -> T:
        """Calls a function with a :meth:`transaction`, commits, and returns its result.

        After a conflict, a restart of the server, or while a large load locks the branch, it calls
        the function again, for at most ``retry_seconds``. So the function should change nothing but
        the graph. An unknown outcome is raised, and never repeated.
        """
        return run_retrying(
            lambda: self.transaction(at=at, message=message, lease=lease), function, retry_seconds
        )

    def run(
        self,
        name: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        at: View = "main",
        defined_at: View | None = None,
        timeout: float | None = None,
        max_rows: int | None = None,
        min_commit: str | None = None,
        message: str | None = None,
        wait_for_vectors: bool = False,
        key: str | None = None,
    ) -> Result:
        """Runs a stored query. Its parameters take their declared types.

        ``defined_at`` is the view whose text runs, by default ``at``. ``wait_for_vectors`` first
        waits for those of ``@embed``. The other arguments are those of :meth:`query`.
        """
        fields = {
            "definedAt": None if defined_at is None else view(defined_at),
            "maxRows": max_rows,
            "minCommit": min_commit,
            "message": message,
            "waitForVectors": wait_for_vectors,
        }
        route = ("queries", name, "run")
        return self._result(self._query(route, fields, parameters, at, timeout, key))

    def run_gq(
        self,
        gq: str | os.PathLike[str],
        name: str | None = None,
        parameters: Mapping[str, Any] | None = None,
        *,
        edition: int,
        at: View = "main",
        timeout: float | None = None,
        max_rows: int | None = None,
        min_commit: str | None = None,
        message: str | None = None,
        wait_for_vectors: bool = False,
        key: str | None = None,
    ) -> Result:
        """Runs one query of a ``.gq`` file or text. The name is optional if there is only one.

        Only ``edition=2`` is supported. The other arguments are those of :meth:`run`.
        """
        fields = {
            "file": gq_file(gq, edition),
            "name": name,
            "maxRows": max_rows,
            "minCommit": min_commit,
            "message": message,
            "waitForVectors": wait_for_vectors,
        }
        return self._result(self._query(("gq", "run"), fields, parameters, at, timeout, key))

    @property
    def datasets(self) -> Datasets:
        """What the graph remembers of its imports."""
        return Datasets(self._transport, self.name)

    @property
    def stored(self) -> StoredQueries:
        """The stored queries."""
        return StoredQueries(self._transport, self.name)

    def _result(self, call: Call) -> Result:
        def read(response: Response) -> Result:
            with ResultStream(response, self._transport, call.key) as rows:
                return rows.result()

        try:
            return self._transport.send(call, read)
        except KeyboardInterrupt:
            with suppress(HedgerowError):
                self._transport.json(Call("DELETE", path("queries", call.body.id)))
            raise
        except HedgerowError as error:
            if error.code == "request_too_large":
                error.fix = "write many rows with graph.load(), or pass the parameter in slices"
            raise

    def stream(
        self,
        cypher: str,
        parameters: Mapping[str, Any] | None = None,
        *,
        at: View = "main",
        timeout: float | None = None,
    ) -> ResultStream:
        """Runs a query, and returns its rows while the server computes them.

        The result can be larger than the memory. Use it in a ``with`` statement.
        """
        call = self._query(("query",), {"cypher": cypher}, parameters, at, timeout, None)
        return self._transport.send(
            call, lambda response: ResultStream(response, self._transport, call.key)
        )

    def search(
        self,
        text: str = "",
        *,
        at: View = "main",
        types: str | Iterable[str] = (),
        limit: int = 10,
        vector: Iterable[float] | None = None,
        model: str | None = None,
        text_weight: float = 1,
        vector_weight: float = 1,
        wait_for_vectors: bool = False,
        timeout: float = 300,
    ) -> SearchResult:
        """Finds nodes and edges by words and by meaning, in all full-text and vector indexes.

        Args:
            text: Plain words or a question.
            at: What the search reads.
            types: Only these types, interfaces or labels.
            limit: The most hits, at most 200.
            vector: Is compared instead of the vector of the text.
            model: Embeds the text for vector indexes without ``@embed``.
            text_weight: Of the ranking by words in the fusion. 0 leaves it out.
            vector_weight: Of the ranking by meaning.
            wait_for_vectors: First waits until the vectors of ``@embed`` are computed.
            timeout: Seconds, at most 300.
        """
        body = {
            "text": text,
            "at": view(at),
            "types": [types] if isinstance(types, str) else list(types),
            "limit": limit,
            "vector": None if vector is None else [float(each) for each in vector],
            "model": model,
            "textWeight": text_weight,
            "vectorWeight": vector_weight,
            "waitForVectors": wait_for_vectors,
            "timeoutMs": max(1, round(timeout * 1000)),
        }
        call = Call("POST", self._path("search"), {"values": "typed"}, _given(body), key=new_key())
        return search_result(self._transport.json(call))

    def _query(
        self,
        route: tuple[str, ...],
        fields: Mapping[str, Any],
        parameters: Mapping[str, Any] | None,
        at: View,
        timeout: float | None,
        key: str | None,
    ) -> Call:
        body = {
            "parameters": encode_parameters(parameters, packs=route[0] == "query"),
            "at": view(at),
            "timeoutMs": None if timeout is None else max(1, round(timeout * 1000)),
            **fields,
        }
        return Call(
            "POST",
            self._path(*route),
            {"values": "packed"},
            _QueryBody({name: value for name, value in body.items() if value is not None}),
            accept="application/x-ndjson",
            key=key or new_key(),
        )

    def load(
        self,
        nodes: Mapping[str, Frame] | None = None,
        edges: Mapping[str, Frame] | None = None,
        *,
        at: str = "main",
        mode: Literal["merge", "replace", "insert", "sync"] = "merge",
        keys: Mapping[str, str] | None = None,
        zone: str | ZoneInfo | None = None,
        preview: bool = False,
        message: str | None = None,
        progress: bool | None = None,
        key: str | None = None,
    ) -> Commit:
        """Writes frames as one commit, or nothing if one row is invalid.

        In an open graph, the names are labels and relationship types. Edges are named
        ``Source:TYPE:Target``, or only ``TYPE`` if the load has one label. ``merge`` and
        ``replace`` find an edge by its ends, and ``insert`` adds parallel ones.

        Args:
            nodes: The rows by node type: frames of pandas, Polars or Arrow, or dictionaries. Each
                column is a property.
            edges: The rows by edge type. ``from`` and ``to`` have the keys of the nodes.
                A type with several ends is ``Source:TYPE:Target``. The columns of properties that
                are called ``from`` or ``to`` have these names in backticks.
            at: The branch.
            mode: ``merge`` inserts and updates, and keeps properties without a column. ``replace``
                writes whole rows. ``insert`` refuses rows that exist. ``sync`` merges, and deletes
                the rows that the frame lacks.
            keys: In an open graph, the property that identifies the nodes of each label. Default:
                that of its uniqueness constraint, else ``id``. Nodes without one are only added.
                For a relationship type, the property that tells parallel edges apart.
            zone: In a typed graph, the zone of times that have none, such as ``Europe/Berlin``.
                Default: such times are refused.
            preview: Whether to return the changes and write nothing.
            message: The message of the commit.
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
            key: The idempotency key.
        """
        if not all(each is None or isinstance(each, Mapping) for each in (nodes, edges)):
            raise InvalidRequestError(
                "A load needs the name of the type or label of its rows",
                code="invalid_request",
                fix="pass them by name, as in load({'Customer': frame})",
            )
        load = _loads.Load(self, at, mode, preview, message, progress, key or new_key())
        name = None if zone is None else str(zone)
        return load.frames(nodes or {}, edges or {}, keys or {}, name)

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
        other properties. So does an edge, unless its type has generated ids.

        Args:
            graph: Of any of the four classes.
            label: Of the nodes without ``hedgerow_labels``; in a typed graph, their type.
            type: Of the edges without ``hedgerow_type``.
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
        """All nodes and edges of a view. See :meth:`Result.to_networkx`."""
        cypher = "MATCH (x) RETURN x UNION ALL MATCH ()-[x]->() RETURN x"
        return self.query(cypher, at=at).to_networkx(key, scalars=scalars)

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
            message: Of the merge or the review.

        Raises:
            ConflictError: The name is taken.
            MergeConflictError: ``of`` has changed the same properties. After any failure of the
                merge, the branch stays for :meth:`merge`.
        """
        yield from drafted(self, name, of, then, message)

    def branches(self) -> list[Branch]:
        """The branches, ordered by name."""
        return [
            build(Branch, each)
            for each in pages(self._transport, self._path("branches"), "branches")
        ]

    def create_branch(
        self,
        name: str | None,
        at: View = "main",
        *,
        ttl: timedelta | None = None,
        delete_on_merge: bool = False,
        key: str | None = None,
    ) -> Branch:
        """Creates a branch at a view. It ends ``ttl`` after its last commit, or with its merge.

        For the name ``None``, the server picks one that the caller may create.
        """
        body = {"name": name, "from": view(at), "lifetime": lifetime_json(ttl, delete_on_merge)}
        return build(Branch, self._post("branches", body, key))

    def protect(
        self, branch: str = "main", protected: bool = True, *, approvals: int | None = None
    ) -> Branch:
        """Lets only merged reviews and administrators change a branch, or ends that.

        With ``approvals``, so many other users must approve each review.
        """
        body = {"protected": protected, **({} if approvals is None else {"approvals": approvals})}
        call = Call("PUT", self._path("branches", branch), body=body, key=new_key())
        return build(Branch, self._transport.json(call))

    @property
    def rules(self) -> Rules:
        """Automatic merges, the lifetime of branches, and captions."""
        return Rules(self._transport, self.name)

    def delete_branch(self, name: str, *, key: str | None = None) -> Branch:
        """Deletes a branch, whose forks get its parent as theirs.

        Only the name and the head of the result have a meaning.
        """
        call = Call("DELETE", self._path("branches", name), key=key or new_key())
        return build(Branch, self._transport.json(call))

    def delete_branch_tree(self, name: str, *, key: str | None = None) -> int:
        """Deletes a branch with all its forks and theirs. Returns their number, with the branch.

        Nothing is deleted if one of them is protected, standing, under review, or not yours to
        delete.
        """
        call = Call("DELETE", self._path("branches", name, "tree"), key=key or new_key())
        return int(self._transport.json(call)["branches"])

    def commits(self, at: str = "main", *, limit: int = 100) -> list[Commit]:
        """The newest commits of a branch, newest first."""
        found = pages(self._transport, self._path("commits"), "commits", limit, on=at)
        return _methods.commit_list(build(Commit, each) for each in found)

    def history(
        self, node: Node | Edge | str, key: Any = None, *, at: str = "main", limit: int = 100
    ) -> list[NodeChange]:
        """The commits that changed a node or relationship, newest first.

        Pass a node or an edge of a result, or the type and the key of a node. A composite key is a
        tuple. In an open graph, the key is the ``elementId()``.
        """
        query = {}
        if isinstance(node, Edge):
            address = self._path("relationships", node.type, "history")
            query = edge_address(node, key)
        else:
            address = self._path("nodes", *node_address(node, key), "history")
        found = pages(self._transport, address, "commits", limit, on=at, **query)
        return _methods.history_list(build(NodeChange, each) for each in found)

    def blame(
        self, entity: Node | Edge | str, key: Any = None, *, at: View = "main"
    ) -> list[ValueOrigin]:
        """Who created a node or relationship, and who wrote each of its values.

        Pass a node or an edge of a result, or the type and the key of a node.
        """
        query: dict[str, Any] = {"at": view(at)}
        if not isinstance(entity, Edge):
            query["type"], query["key"] = node_address(entity, key)
        else:
            query |= {"type": entity.type, **edge_address(entity, key)}
        found = self._transport.json(Call("GET", self._path("blame"), query=query))
        return _methods.blame_list(build(ValueOrigin, each) for each in found["values"])

    def tags(self) -> list[Tag]:
        """The tags, ordered by name."""
        return [build(Tag, each) for each in pages(self._transport, self._path("tags"), "tags")]

    def create_tag(
        self, name: str, at: View = "main", *, message: str = "", key: str | None = None
    ) -> Tag:
        """Names a commit, and keeps it readable whatever the retention is."""
        body = {"name": name, "at": view(at), "message": message}
        return build(Tag, self._post("tags", body, key))

    def delete_tag(self, name: str, *, key: str | None = None) -> None:
        """Deletes a tag. This needs the right to administer."""
        self._transport.json(Call("DELETE", self._path("tags", name), key=key or new_key()))

    def revert_to(
        self,
        to: View,
        *,
        at: str = "main",
        preview: bool = False,
        if_head: str | None = None,
        message: str | None = None,
        progress: bool | None = None,
        key: str | None = None,
    ) -> Commit:
        """Gives the branch ``at`` the rows that it had at a commit, tag or time, as one commit.

        ``schema`` and ``queries`` of the result list the schema changes, checks and stored queries
        that it undoes, also with ``preview``.
        """
        body = {"at": view(to), "on": at, "ifHead": if_head, "message": message}
        if preview:
            return build(Commit, self._post("revert-to", _given(body | {"preview": True}), key))
        return self._written("revert-to", body, progress, key)

    def revert(
        self,
        commit: str,
        *,
        at: str = "main",
        policy: Literal["manual", "ours", "theirs"] = "manual",
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        progress: bool | None = None,
        key: str | None = None,
    ) -> Commit:
        """Undoes one commit of the branch ``at`` with a new commit. Later changes stay.

        Where they changed the same values, it raises a ``MergeConflictError`` as :meth:`merge`
        does. *Theirs* is then the state before the commit.
        """
        body = _pick(commit, at, policy, resolutions) | {"ifHead": if_head, "message": message}
        return self._written("revert", body, progress, key)

    def preview_revert(self, commit: str, *, at: str = "main") -> MergePreview:
        """What :meth:`revert` would change, and its conflicts. Changes nothing."""
        return build(MergePreview, self._post("revert/preview", {"commit": commit, "on": at}, None))

    def cherry_pick(
        self,
        commit: str,
        *,
        at: str = "main",
        policy: Literal["manual", "ours", "theirs"] = "manual",
        resolutions: Iterable[Resolution] = (),
        if_head: str | None = None,
        message: str | None = None,
        progress: bool | None = None,
        key: str | None = None,
    ) -> Commit:
        """Repeats one commit of any branch on the branch ``at``. Conflicts are as in a merge."""
        body = _pick(commit, at, policy, resolutions) | {"ifHead": if_head, "message": message}
        return self._written("cherry-pick", body, progress, key)

    def preview_cherry_pick(self, commit: str, *, at: str = "main") -> MergePreview:
        """What :meth:`cherry_pick` would change, and its conflicts. Changes nothing."""
        body = {"commit": commit, "on": at}
        return build(MergePreview, self._post("cherry-pick/preview", body, None))

    def fork(
        self, name: str, at: View = "main", *, progress: bool | None = None, key: str | None = None
    ) -> Graph:
        """Creates an independent graph with the schema and rows of a view, without history."""
        self._written("fork", {"name": name, "at": view(at)}, progress, key)
        return Graph(self._transport, name)

    def export(
        self,
        file: str | os.PathLike[str],
        at: View = "main",
        *,
        format: Literal["jsonl", "parquet", "csv"] = "jsonl",
    ) -> str:
        """Writes all nodes and edges of a view on this machine. Returns the commit.

        JSONL is one file. Parquet and CSV need an empty directory, and have one for each type.
        """
        if "://" in os.fspath(file):
            raise ValueError("export() writes on this machine: use start_export() for S3")
        call = Call("GET", self._path("export"), {"at": view(at), "format": format})
        write = download if format == "jsonl" else unpack
        return write(self._transport, call, file)["hedgerow-commit"]

    def pull(
        self,
        *,
        reset: bool = False,
        address: str | os.PathLike[str] | None = None,
        token: str | None = None,
        progress: bool | None = None,
    ) -> Pulled:
        """Brings the main of a clone up to date, and changes no other branch.

        Args:
            reset: Tag the present state, and follow an origin that was restored or replaced.
            address: The new address of the origin.
            token: As for :meth:`Client.clone`. A replica has its own, which this one replaces.
            progress: Whether to show a progress bar.
        """
        moved = None if address is None else address_of(address)
        if token is None:
            source = self._get("source")
            if moved or source["mode"] != "replica":
                token = token_for(moved or source["address"])
        body = _given({"reset": reset, "address": moved, "token": token})
        call = Call("POST", self._path("pull"), body=body)
        return build(Pulled, await_written(call, self._transport, f"pull {self.name}", progress))

    def push(
        self,
        branch: str,
        *,
        message: str | None = None,
        name: str | None = None,
        replace: bool = False,
        token: str | None = None,
    ) -> Pushed:
        """Proposes a branch of a clone to its origin. A later push adds to the same review.

        Args:
            branch: The local branch.
            message: For the review; by default those of the commits.
            name: Of the branch in the origin.
            replace: Close the review, delete its branch in the origin, and start a new one.
            token: As for :meth:`Client.clone`.
        """
        token = token or token_for(self._get("source")["address"])
        body = {"branch": branch, "message": message, "name": name, "replace": replace}
        call = Call("POST", self._path("push"), body=_given({**body, "token": token}))
        return build(Pushed, await_written(call, self._transport, f"push {branch}", None))

    def publish(
        self,
        location: str | os.PathLike[str],
        *,
        every: timedelta | None = None,
        replace: bool = False,
        key: str | None = None,
    ) -> Operation:
        """Creates or updates a publication in S3 or a directory of the server, for clones.

        ``every`` also sets a schedule. ``replace`` starts over in the place of a publication.
        """
        every_ms = None if every is None else every // timedelta(milliseconds=1)
        body = _given({"to": address_of(location), "everyMs": every_ms, "replace": replace})
        return operation_of(self._transport, self._post("publish", body, key))

    def start_export(
        self,
        to: str,
        at: View = "main",
        *,
        format: Literal["parquet", "csv"] = "parquet",
        key: str | None = None,
    ) -> Operation:
        """Lets the server write a view to ``s3://BUCKET/PREFIX`` or a directory of its machine."""
        body = {"to": to, "at": view(at), "format": format}
        return operation_of(self._transport, self._post("export", body, key))

    def dump(self, file: str | os.PathLike[str]) -> None:
        """Writes the graph with its history to a file for :meth:`Client.load_dump`."""
        download(self._transport, Call("GET", self._path("dump")), file)

    @property
    def reviews(self) -> Reviews:
        """The requests to merge a branch."""
        return Reviews(self._transport, self.name)

    def diff(self, before: View, after: View = "main", *, limit: int = 100) -> Diff:
        """The rows that differ between two views, with at most ``limit`` of them in detail."""
        return build(
            Diff, self._get("diff", **{"from": view(before), "to": view(after), "limit": limit})
        )

    def preview_merge(self, branch: str, into: str = "main") -> MergePreview:
        """What a merge would change, and its conflicts. Changes nothing."""
        return build(
            MergePreview, self._post("merge/preview", {"from": branch, "into": into}, None)
        )

    def unify(self, branch: str, into: str = "main", *, message: str | None = None) -> list[Commit]:
        """Resolves the conflicts ``duplicate`` and ``id-collision``, with commits on ``branch``.

        Its nodes take the ids that ``into`` has for the same unique values, and colliding entities
        get new ones. Only open graphs have these conflicts.
        """
        body = {"from": branch, "into": into, "message": message}
        commits: list[Commit] = []
        while (commit := build(Commit, self._post("merge/unify", body, new_key()))).counts:
            commits.append(commit)
        return commits

    def merge(
        self,
        branch: str,
        into: str = "main",
        *,
        policy: Literal["manual", "ours", "theirs"] = "manual",
        resolutions: Iterable[Resolution] = (),
        if_from: str | None = None,
        if_head: str | None = None,
        message: str | None = None,
        reason: str | None = None,
        progress: bool | None = None,
        key: str | None = None,
    ) -> Commit:
        """Merges a branch into another one.

        Args:
            branch: The merged branch: *theirs* in conflicts.
            into: The branch that gets the changes: *ours* in conflicts.
            policy: Settles the conflicts without a resolution. ``manual`` refuses them.
            resolutions: See :meth:`Conflict.take` and :meth:`Conflict.set`.
            if_from: The merge is refused unless this commit is the newest one of ``branch``.
            if_head: The merge is refused unless this commit is the newest one of ``into``.
            message: The message of the commit.
            reason: Why an administrator merges although ``branch`` brings another owner's commits.
            progress: Whether to show a progress bar. Default: on a terminal and in a notebook.
            key: The idempotency key.

        Raises:
            MergeConflictError: Both branches changed the same properties. It has the conflicts.
        """
        body = {
            "from": branch,
            "into": into,
            "policy": policy,
            "resolutions": [each._json() for each in resolutions],
            **({"ifFrom": if_from} if if_from else {}),
            **({"ifHead": if_head} if if_head else {}),
            **({"message": message} if message else {}),
            **({"reason": reason} if reason else {}),
        }
        call = Call("POST", self._path("merge"), body=body, key=key or new_key())
        return build(Commit, await_written(call, self._transport, f"merge {branch}", progress))

    def release(self, branch: str = "main") -> Release:
        """What readers of a branch see."""
        return build(Release, self._get("release", branch=branch))

    def promote(
        self,
        commit: str | None = None,
        *,
        branch: str = "main",
        reason: str | None = None,
        key: str | None = None,
        lock_token: str | None = None,
    ) -> Release:
        """Pins a commit, by default the newest one. Readers see it until the next change.

        If a check of the branch fails, this needs a ``reason`` and the right to administer.
        """
        return self._release("promote", branch, key, lock_token, commit=commit, reason=reason)

    def rollback(
        self, *, branch: str = "main", key: str | None = None, lock_token: str | None = None
    ) -> Release:
        """Returns readers to the release before."""
        return self._release("rollback", branch, key, lock_token)

    def follow(
        self, *, branch: str = "main", key: str | None = None, lock_token: str | None = None
    ) -> Release:
        """Lets readers see the newest commit again."""
        return self._release("follow", branch, key, lock_token)

    def _release(
        self, action: str, branch: str, key: str | None, token: str | None, **given: str | None
    ) -> Release:
        body = {"action": action, "branch": branch, **{k: v for k, v in given.items() if v}}
        key = key or new_key()
        call = Call("POST", self._path("release"), body=body, key=key, lock_token=token)
        return build(Release, self._transport.json(call))

    def lock(self, holder: str, lease: timedelta = timedelta(minutes=5)) -> Lock:
        """Takes the materialization lock. Then releases change only with its ``lock_token``."""
        return Lock(self._transport, self.name, holder, lease)

    @property
    def schedules(self) -> Schedules:
        """The actions that run regularly."""
        return Schedules(self._transport, self.name)

    def warm(self, *, key: str | None = None) -> Operation:
        """Reads the graph into memory, so that the first query does not have to."""
        return operation_of(self._transport, self._post("warm", None, key))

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
        key: str | None = None,
    ) -> Operation | None:
        """Migrates a branch to a schema. ``None`` if nothing changes.

        Args:
            schema: The path of a ``.pg`` file, or a text in the schema language.
            at: The branch.
            allow_data_loss: Erases what it drops from all history. A second operation does that;
                ``output["erasure"]`` is its id.
            key: The idempotency key.
        """
        body = {**schema_text(schema), "on": at, "allowDataLoss": allow_data_loss}
        plan = self._post("schema/apply", body, key)
        return operation_of(self._transport, plan["operation"]) if plan.get("operation") else None

    def storage(self) -> GraphStorage:
        """The retention, and the bytes of the state and of the history as last counted."""
        return build(GraphStorage, self._get("storage"))

    def retain(self, days: int | None, *, key: str | None = None) -> GraphStorage:
        """Sets how long old commits stay readable; ``None`` for ever."""
        body = {} if days is None else {"days": days}
        call = Call("PUT", self._path("retention"), body=body, key=key or new_key())
        return build(GraphStorage, self._transport.json(call))

    def compact(self, *, key: str | None = None) -> Operation:
        """Frees the disk space of history that the retention does not keep."""
        return operation_of(self._transport, self._post("compact", None, key))

    def move(self, to: str, *, key: str | None = None) -> Operation:
        """Moves the graph with its history and its subgraphs to another cell."""
        body = {"graph": self.name, "to": to}
        call = Call("POST", path("moves"), body=body, key=key or new_key())
        return operation_of(self._transport, self._transport.json(call))

    def plan_move(self, to: str) -> MovePlan:
        """Checks :meth:`move`. Changes nothing."""
        call = Call("POST", path("moves", "plan"), body={"graph": self.name, "to": to})
        return build(MovePlan, self._transport.json(call))

    def hibernate(self, *, key: str | None = None) -> Operation:
        """Keeps the rows in the archive location, until the next request for them."""
        return operation_of(self._transport, self._post("hibernate", None, key))

    def wake(self) -> GraphInfo:
        """Wakes a hibernated graph ahead of its next request."""
        return build(GraphInfo, self._post("wake", None, None))

    def back_up(self, *, key: str | None = None) -> Operation:
        """Backs the graph up to the archive location, incrementally."""
        return operation_of(self._transport, self._post("backup", None, key))

    def check_backup(self, backup: str | None = None, *, key: str | None = None) -> Operation:
        """Reads an archived backup of the graph completely, by default the newest."""
        body = _given({"backup": backup})
        return operation_of(self._transport, self._post("backup/check", body, key))

    def restore_in_place(
        self,
        backup: str | None = None,
        *,
        at: datetime | str | None = None,
        former_name: str | None = None,
        allow_erased: bool = False,
        key: str | None = None,
    ) -> RestoreReport:
        """Replaces the graph with one of its backups, atomically.

        It gets a new id, and keeps its name, tokens, grants, protections, schedules and webhooks.
        The earlier state becomes a deleted graph. Needs the right to administer all branches.

        Args:
            backup: Its id. Default: the newest, or the first after ``at``.
            at: A time. ``main`` returns to its state at that time.
            former_name: The name of the graph at the time of the backup.
            allow_erased: Accept a backup that is older than an erasure, and so brings the erased
                data back. Without it, that fails with the code ``precondition_failed``.
        """
        body = {"backup": backup, "formerName": former_name, "allowErased": allow_erased}
        done = self._post("restore", _given(body | {"at": None if at is None else view(at)}), key)
        self.name = done["name"]
        return build(RestoreReport, done["restored"])

    def erase(self, type: str, *node_key: str | int, key: str | None = None) -> Operation:
        """Erases a node and its edges from all history and files. The output is a report."""
        body = {"type": type, "key": [str(part) for part in node_key]}
        return operation_of(self._transport, self._post("erase", body, key))

    def delete(self, *, purge: bool = False, key: str | None = None) -> Operation:
        """Deletes the graph, for seven days reversibly. ``purge`` erases it from all files."""
        query = {"purge": "true"} if purge else {}
        call = Call("DELETE", self._path(), query, key=key or new_key())
        return operation_of(self._transport, self._transport.json(call))

    def _path(self, *segments: str) -> str:
        return path("graphs", self.name, *segments)

    def _written(
        self, action: str, body: Mapping[str, Any], progress: bool | None, key: str | None
    ) -> Commit:
        call = Call("POST", self._path(action), body=_given(body), key=key or new_key())
        return build(
            Commit, await_written(call, self._transport, f"{action} {self.name}", progress)
        )

    def _get(self, *segments: str, **query: Any) -> Any:
        return self._transport.json(Call("GET", self._path(*segments), query))

    def _post(self, segment: str, body: Any, key: str | None) -> Any:
        call = Call("POST", self._path(*segment.split("/")), body=body, key=key or new_key())
        return self._transport.json(call)


def _given(body: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in body.items() if value is not None}


def _pick(commit: str, at: str, policy: str, resolutions: Iterable[Resolution]) -> dict[str, Any]:
    settled = [each._json() for each in resolutions]
    return {"commit": commit, "on": at, "policy": policy, "resolutions": settled}


def view(at: View) -> str:
    """A view as the API writes it."""
    if isinstance(at, datetime):
        if at.tzinfo is None:
            raise InvalidRequestError(
                f"The time {at} has no zone", code="invalid_request", fix="use at.astimezone()"
            )
        return at.isoformat()
    return at.isoformat() if isinstance(at, date) else at
