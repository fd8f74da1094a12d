"""The connection to a server or cluster."""

from __future__ import annotations

import logging
import os
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from datetime import date, datetime, timedelta
from getpass import getpass
from pathlib import Path
from types import TracebackType
from typing import IO, Any, Literal, TypeVar, Unpack, overload

from ._address import find
from ._durations import milliseconds
from ._frames import Frame
from ._graph_base import view
from ._json import build
from ._login import at_provider, begin, login_file
from ._remotes import address_of, token_for
from ._schemas import directory_texts, schema_text
from ._tables import write_records
from ._transport import Call, Transport, new_key, pages, path
from .access import Access
from .automation import Task, Webhooks, _body
from .errors import ConflictError, InvalidRequestError
from .fleet import Fleet
from .graph import Graph
from .imports import ImportOptions, run_import, tables_of, upload_names
from .memory import AgentTokens, Memory
from .models import (
    ArchivedBackup,
    ArchiveStatus,
    DeletedGraph,
    GraphInfo,
    GraphPlan,
    Import,
    RestoreReport,
    ResumedCredentials,
    Token,
    Usage,
)
from .operation import Operation, await_written, operation_of
from .sources import Sources, _filter

_Client = TypeVar("_Client", bound="Client")


class Client:
    """A connection to a server, or to all servers of a cluster. Thread-safe.

    :func:`connect` makes it. Close it with :meth:`close` or a ``with`` statement.
    """

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._agents = AgentTokens(transport)

    @property
    def urls(self) -> tuple[str, ...]:
        """The addresses of the servers."""
        return self._transport.address.urls

    def __repr__(self) -> str:
        return f"Client({', '.join(self.urls)})"

    def graph(self, name: str) -> Graph:
        """One graph, by name or id. This sends nothing."""
        graph, at, view = name.partition("@")
        if at:
            raise InvalidRequestError(
                f"Invalid graph name {name!r}",
                code="invalid_request",
                fix=f"use graph({graph!r}), and pass at={view!r} to its methods",
            )
        return Graph(self._transport, name)

    def memory(self, name: str, *, agent: str | None = None, scope: str | None = None) -> Memory:
        """An open graph as the memory of agents.

        Args:
            name: The graph. :func:`open` creates it if it is missing; a server must have it.
            agent: Acts under this name, with a token that is limited to the memory, so that other
                agents recall its facts only after a review. It is revoked by :meth:`close`.
            scope: The project: new facts belong to it, and those of others are not read.
        """
        return Memory(self._transport, self._agents, self.graph(name).name, agent, scope)

    def graphs(self) -> list[GraphInfo]:
        """All graphs, ordered by name."""
        return [build(GraphInfo, each) for each in pages(self._transport, path("graphs"), "graphs")]

    def deleted_graphs(self) -> list[DeletedGraph]:
        """The graphs that can be undeleted."""
        found = pages(self._transport, path("deleted-graphs"), "graphs")
        return [build(DeletedGraph, each) for each in found]

    def clone(
        self,
        address: str | os.PathLike[str],
        name: str | None = None,
        *,
        depth: int | None = None,
        follow: bool = False,
        token: str | None = None,
        progress: bool | None = None,
    ) -> Graph:
        """Copies a graph from another server or a publication, so that it can pull later commits.

        Preview: this is more likely to change.

        Args:
            address: ``https://SERVER/GRAPH``, ``https://HOST/PATH/manifest.json``,
                ``s3://BUCKET/PREFIX``, or a directory of the server.
            name: The name of the clone. Default: the origin's name.
            depth: From a server, the number of commits of history; by default 1,000.
            follow: Let the server keep pulling. It then stores the token.
            token: The origin's token. Default: ``HEDGEROW_SOURCE_PASSWORD``, or a login there.
                Except after :func:`open`, those need ``hedgerow auth forward``.
            progress: Whether to show a progress bar.
        """
        origin = address_of(address)
        given = {"name": name, "depth": depth, "token": token or token_for(origin, self._transport)}
        body = {"address": origin, "follow": follow}
        body.update({field: value for field, value in given.items() if value is not None})
        call = Call("POST", path("clones"), body=body, key=new_key())
        return Graph(
            self._transport, await_written(call, self._transport, "clone", progress)["graph"]
        )

    def usage(
        self,
        match: str | None = None,
        *,
        since: date | str | None = None,
        until: date | str | None = None,
        by: Literal["graph", "tenant"] = "graph",
        all_tenants: bool = False,
    ) -> list[Usage]:
        """Requests, execution time, rows written and stored bytes by day, from all cells.

        Args:
            match: A pattern of graph names, such as ``cust/*``.
            since: The first day in UTC; by default the last day.
            until: The last day; by default today.
            by: ``tenant`` adds up the matching graphs of each tenant.
            all_tenants: Report every tenant. Only the operator's administrators may.
        """
        query: dict[str, Any] = {
            "match": match,
            "since": since and str(since),
            "until": until and str(until),
            "by": by,
            "allTenants": "true" if all_tenants else None,
        }
        found = pages(self._transport, path("usage"), "usage", **query)
        return [build(Usage, each) for each in found]

    def back_up_cell(self, *, idempotency_key: str | None = None) -> Operation:
        """Backs the server's cell up to the archive location now."""
        call = Call("POST", path("backups"), key=idempotency_key or new_key())
        return operation_of(self._transport, self._transport.json(call))

    def check_cell_backup(
        self, backup: str | None = None, *, idempotency_key: str | None = None
    ) -> Operation:
        """Reads an archived backup of the server's cell completely, by default the newest."""
        body = {"backup": backup} if backup else {}
        call = Call("POST", path("backups", "check"), body=body, key=idempotency_key or new_key())
        return operation_of(self._transport, self._transport.json(call))

    def backups(self, graph: str | None = None) -> list[ArchivedBackup]:
        """The archived backups of a graph's name, or of the server's cell, newest first."""
        found = self._transport.json(Call("GET", path("backups"), {"graph": graph}))
        return [build(ArchivedBackup, each) for each in found["backups"]]

    def check_archive(self) -> ArchiveStatus:
        """Whether the server can read the archives of its cell, and the keys that they need."""
        return build(ArchiveStatus, self._transport.json(Call("GET", path("archive"))))

    def restore_backup(
        self,
        graph: str,
        *,
        backup: str | None = None,
        at: datetime | str | None = None,
        name: str | None = None,
        idempotency_key: str | None = None,
    ) -> Graph:
        """Creates a graph from a backup, by default the newest. ``name`` gives it another name.

        With ``at``, it takes the first backup after that time, and returns ``main`` to that state.
        ``restored`` of the result lists what the new graph lacks, such as the tokens of the
        original. ``graph.backups.restore`` keeps those.
        """
        body = {"graph": graph, "name": name or graph} | ({"backup": backup} if backup else {})
        if at is not None:
            body["at"] = view(at)
        call = Call("POST", path("restores"), body=body, key=idempotency_key or new_key())
        return self._restored(self._transport.json(call))

    def _restored(self, graph: Mapping[str, Any]) -> Graph:
        report = build(RestoreReport, graph["restored"])
        kinds = ", ".join(each.kind for each in report.omitted)
        logging.getLogger("hedgerow").warning("Not carried over to %s: %s", graph["name"], kinds)
        return Graph(self._transport, graph["name"], report)

    def undelete_graph(
        self, graph: str, *, name: str | None = None, idempotency_key: str | None = None
    ) -> Graph:
        """Brings a deleted graph back by its name or id. ``name`` gives it another name."""
        body = {"name": name} if name else {}
        call = Call(
            "POST", path("graphs", graph, "undelete"), body=body, key=idempotency_key or new_key()
        )
        return self.graph(self._transport.json(call)["name"])

    def create_graph(
        self,
        name: str,
        schema: str | os.PathLike[str] | None = None,
        *,
        tier: str | None = None,
        zone: str | None = None,
        cell: str | None = None,
        parent: str | None = None,
        exist_ok: bool = False,
        idempotency_key: str | None = None,
    ) -> Graph:
        """Creates a graph.

        Args:
            name: The name of the graph.
            schema: The path of a ``.pg`` file, or a string in the schema language. Without it
                the graph is open: it takes any labels and properties.
            tier: In a fleet, the tier of its cell.
            zone: A zone in which its cell has a server.
            cell: The cell to place it in.
            parent: A graph with which it stays in one cell.
            exist_ok: Returns a graph of this name as it is, unless it differs from ``schema``.
            idempotency_key: The idempotency key.
        """
        where = _body(tier=tier, zone=zone, cell=cell, parent=parent)
        body = {"name": name, "placement": where, **({} if schema is None else schema_text(schema))}
        try:
            self._transport.json(
                Call("POST", path("graphs"), body=body, key=idempotency_key or new_key())
            )
        except ConflictError as error:
            if not exist_ok or error.code != "already_exists":
                raise
            if schema is not None and self.graph(name).plan_schema(schema).details:
                raise ConflictError(
                    f"The graph {name} exists with another schema",
                    code=error.code,
                    fix="migrate it with apply_schema",
                ) from error
        return self.graph(name)

    def import_frames(
        self, name: str, frames: Mapping[str, Frame], **options: Unpack[ImportOptions]
    ) -> Import:
        """Makes a graph of frames without a schema, as ``hedgerow import`` does of files.

        The server infers types, keys and relationships from the names of the frames and from their
        values. If the graph exists, the frames are merged with the edits since the last import, on
        a new branch with a review, or on the branch ``at``.

        Args:
            name: The name of the graph.
            frames: The frames by table name.
            **options: See :class:`ImportOptions`.

        Raises:
            AnswerRequiredError: A table or column of the last import is missing.
            MergeConflictError: The frames and the graph changed the same values. Nothing was
                written: repeat the call with ``take`` or ``resolutions``.
        """
        files = {name: f"{each}.jsonl" for each in frames for name in (each, f"{each}.jsonl")}

        options["message"] = options.get("message") or "Import frames"
        with ExitStack() as stack:
            contents = {
                files[table]: stack.enter_context(tempfile.TemporaryFile()) for table in frames
            }
            types = {
                files[table]: write_records(table, data, contents[files[table]])
                for table, data in frames.items()
            }
            return run_import(self._transport, name, files, contents.items(), options, types=types)

    def import_files(
        self, name: str, *files: str | os.PathLike[str], **options: Unpack[ImportOptions]
    ) -> Import:
        """Makes a graph of files, directories or ZIP archives, as ``hedgerow import`` does.

        Tables are treated as by :meth:`import_frames`, whose options take the names of the files,
        or that of a directory of parts.
        Files that describe a graph, such as GML, an edge list or a Cypher script, become a new
        open graph, or are merged with one that exists.
        """
        paths = upload_names(files)

        def contents() -> Iterator[tuple[str, IO[bytes]]]:
            for upload, each in paths.items():
                with each.open("rb") as file:
                    yield upload, file

        return run_import(self._transport, name, tables_of(paths), contents(), options, paths)

    def load_dump(
        self, name: str, file: str | os.PathLike[str], *, idempotency_key: str | None = None
    ) -> Graph:
        """Creates a graph from a file of :meth:`Graph.dump`. Needs the right to administer.

        ``restored`` of the result lists what a dump does not carry over.
        """
        with Path(file).open("rb") as content:
            call = Call(
                "PUT",
                path("graphs", name, "dump"),
                content=content,
                key=idempotency_key or new_key(),
            )
            return self._restored(self._transport.json(call))

    @property
    def access(self) -> Access:
        """Users, their policy, and the audit log."""
        return Access(self._transport)

    def tokens(self) -> list[Token]:
        """The access tokens of the tenant, oldest first, without their secrets."""
        return [build(Token, each) for each in pages(self._transport, path("tokens"), "tokens")]

    def create_token(
        self,
        name: str,
        right: Literal["read", "write", "administer"],
        *,
        graphs: Sequence[str] | None = None,
        branches: str | None = None,
        queries: Sequence[str] | None = None,
        memory: str | None = None,
        scope: str | None = None,
        valid: timedelta | None = None,
        ownerless: bool | None = None,
        unmask: bool | None = None,
        idempotency_key: str | None = None,
    ) -> Token:
        """Creates an access token. Only this result has its ``secret``.

        Args:
            name: The actor of its commits.
            right: Each right includes those before it.
            graphs: The only graphs that it sees, or patterns such as ``cust/*``. Default: all.
            branches: The prefix of the branches that it can write, such as ``agent/``, or one
                name followed by ``$``.
            queries: Limits it to running these stored queries of its ``graphs``.
            memory: Limits it to :meth:`memory` of this graph, instead of ``graphs``.
            scope: Binds it to this scope of its ``memory``, such as the id of an end user.
            valid: How long it is valid. Default: until it is revoked. Required for users.
            ownerless: After a login, creates one that does not depend on the user.
            unmask: Lets it read hidden properties.
            idempotency_key: The idempotency key.
        """
        given = {
            "name": name,
            "right": right,
            "graphs": [graphs] if isinstance(graphs, str) else graphs,
            "branches": branches,
            "queries": [queries] if isinstance(queries, str) else queries,
            "memory": memory,
            "scope": scope,
            "validSeconds": None if valid is None else round(milliseconds(valid) / 1000),
            "ownerless": ownerless,
            "unmask": unmask,
        }
        body = {field: value for field, value in given.items() if value is not None}
        call = Call("POST", path("tokens"), body=body, key=idempotency_key or new_key())
        return build(Token, self._transport.json(call))

    def revoke_token(
        self, token: Token | str, *, force: bool = False, idempotency_key: str | None = None
    ) -> None:
        """Revokes a token, given it or its id. The next request with it is rejected.

        The last credential that administers the tenant needs ``force``.
        """
        address = path("tokens", token if isinstance(token, str) else token.id)
        query = {"force": force or None}
        self._transport.json(Call("DELETE", address, query, key=idempotency_key or new_key()))

    def resume_credentials(
        self, *, leave_out: str | Sequence[str] = (), dry_run: bool = False
    ) -> ResumedCredentials:
        """Lists and resumes the tokens, users and access keys that a restore has suspended.

        Args:
            leave_out: The ids or names of those that stay suspended.
            dry_run: Only lists them.
        """
        names = [leave_out] if isinstance(leave_out, str) else list(leave_out)
        body = {"except": names, "dryRun": dry_run}
        call = Call("POST", path("credentials", "resume"), body=body, is_idempotent=True)
        return build(ResumedCredentials, self._transport.json(call))

    def operations(
        self,
        graph: str | None = None,
        state: Literal["in-flight", "ended"] | None = None,
        *,
        table: str | None = None,
        instance: str | None = None,
        volume: str | None = None,
        all_tenants: bool = False,
        limit: int = 100,
    ) -> list[Operation]:
        """The newest operations, newest first: all, or those on one graph or other object.

        With ``all_tenants``, the operator gets those of every tenant.
        """
        found = pages(
            self._transport,
            path("operations"),
            "operations",
            limit,
            graph=graph,
            table=table,
            instance=instance,
            volume=volume,
            allTenants=all_tenants or None,
            state=state,
        )
        return [operation_of(self._transport, each) for each in found]

    @overload
    def apply(
        self,
        pattern: str,
        directory: str | os.PathLike[str],
        *,
        dry_run: Literal[False] = False,
        at: str = "main",
        where: tuple[str, str] | None = None,
        all_rows: bool = False,
        address: str | None = None,
        password: str | None = None,
        confirm: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation: ...
    @overload
    def apply(
        self,
        pattern: str,
        directory: str | os.PathLike[str],
        *,
        dry_run: Literal[True],
        at: str = "main",
        where: tuple[str, str] | None = None,
        all_rows: bool = False,
        address: str | None = None,
        password: str | None = None,
        confirm: bool = False,
    ) -> list[GraphPlan]: ...
    def apply(
        self,
        pattern: str,
        directory: str | os.PathLike[str],
        *,
        dry_run: bool = False,
        at: str = "main",
        where: tuple[str, str] | None = None,
        all_rows: bool = False,
        address: str | None = None,
        password: str | None = None,
        confirm: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation | list[GraphPlan]:
        """Deploys a directory of migrations, stored queries and checks, like ``hedgerow apply``.

        Each graph gets each migration once. If a graph fails, ``wait()`` raises an
        ``OperationError`` whose ``operation.output`` has the report, and another call continues.

        With ``dry_run``, it changes nothing and returns the graphs grouped by plan.

        Args:
            pattern: The name of a graph, in which ``*`` stands for any characters.
            directory: A directory with files such as ``001_shop.pg`` and ``002_fill.cypher``.
            at: The branch of each graph.
            where: The tenant column of ``source.json`` and its value for one graph, which is
                created if it does not exist. Default: each graph keeps its own value.
            all_rows: Like ``where``, for a ``source.json`` without a tenant column.
            address: Replaces that of ``source.json``.
            password: That of the database. Default: that of the other sources with the address.
            confirm: Accepts the ``confirmations`` of the plans. Without it, those graphs fail.
            idempotency_key: The idempotency key.
        """
        body: dict[str, Any] = {"graphs": pattern, "files": directory_texts(directory), "on": at}
        upstream = _body(address=address, password=password, where=_filter(where))
        if all_rows:
            upstream["allRows"] = True
        if confirm and "source.json" in body["files"]:
            upstream["confirm"] = True
        if upstream:
            body["upstream"] = upstream
        if dry_run:
            return self._plans(body)
        call = Call("POST", path("schema", "apply"), body=body, key=idempotency_key or new_key())
        return operation_of(self._transport, self._transport.json(call))

    def _plans(self, body: dict[str, Any]) -> list[GraphPlan]:
        """What :meth:`apply` would do, with the graphs grouped by plan. Changes nothing."""
        groups: dict[GraphPlan, list[str]] = {}
        while True:
            page = self._transport.json(Call("POST", path("schema", "plan"), body=body))
            for each in page["plans"]:
                plan = build(GraphPlan, {**each, "graphs": []})
                groups.setdefault(plan, []).extend(each["graphs"])
            if not page.get("next"):
                return [replace(plan, graphs=tuple(names)) for plan, names in groups.items()]
            body["after"] = page["next"]

    def start(self, *tasks: Task, idempotency_key: str | None = None) -> list[Operation]:
        """Queues all tasks or none, and returns their operations in the same order."""
        body = {"tasks": [each._json() for each in tasks]}
        call = Call("POST", path("operations"), body=body, key=idempotency_key or new_key())
        started = self._transport.json(call)["operations"]
        return [operation_of(self._transport, each) for each in started]

    @property
    def webhooks(self) -> Webhooks:
        """The receivers of events."""
        return Webhooks(self._transport)

    @property
    def sources(self) -> Sources:
        """The databases and directories that graphs are synchronized with."""
        return Sources(self._transport)

    @property
    def fleet(self) -> Fleet:
        """Cells, tiers and tenants.

        Preview: this is more likely to change.
        """
        return Fleet(self._transport)

    def operation(self, id: str) -> Operation:
        """An operation by its id."""
        return operation_of(
            self._transport, self._transport.json(Call("GET", path("operations", id)))
        )

    def request(
        self,
        method: str,
        address: str,
        body: Any = None,
        *,
        idempotency_key: str | None = None,
        **query: Any,
    ) -> Any:
        """Sends any request of the REST API, such as ``request("GET", "/v1/cluster")``.

        The server describes them in ``/openapi.yaml``. Returns the JSON of the response.
        """
        if method.upper() != "GET":
            idempotency_key = idempotency_key or new_key()
        return self._transport.json(Call(method.upper(), address, query, body, key=idempotency_key))

    def close(self) -> None:
        """Closes the connections."""
        self._agents.revoke()
        self._transport.close()

    def __enter__(self: _Client) -> _Client:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()


def connect(
    url: str | Sequence[str] | None = None,
    *,
    token: str | Callable[[], str] | None = None,
    data: str | os.PathLike[str] | None = None,
    ca: str | os.PathLike[str] | None = None,
    retry_seconds: float = 10.0,
) -> Client:
    """Connects to a server, or to a cluster, and checks the token.

    Without arguments, it finds the server like the command line does: from ``HEDGEROW_URL`` and
    ``HEDGEROW_TOKEN``, else that of :func:`login`, else the server that runs on this machine, with
    the token in its data directory.

    Args:
        url: The address, such as ``http://127.0.0.1:7420``. For a cluster, several addresses.
        token: The access token or a JWT, or a function that gives one for each request.
        data: The data directory of a server on this machine.
        ca: A PEM file with the authority that signed the certificates of the servers. Else
            ``HEDGEROW_CA``, else public authorities. Servers on this machine need none.
        retry_seconds: How long a call is repeated after a lost connection. 0 does not repeat.

    Raises:
        UnavailableError: No server answers.
        AccessError: The token is missing or not valid.
    """
    transport = Transport(find(url, token, data, ca), retry_seconds)
    try:
        transport.json(Call("GET", path("tokens", "self")))
    except BaseException:
        transport.close()
        raise
    return Client(transport)


def login(
    url: str,
    *,
    user: str | None = None,
    password: str | None = None,
    tenant: str = "default",
    ca: str | os.PathLike[str] | None = None,
) -> Client:
    """Signs in like ``hedgerow auth login``, also for later :func:`connect` calls and commands.

    Without a user, it prints the link to the identity provider, and waits for the sign-in there.
    """
    url = url.rstrip("/")
    with Client(Transport(replace(find(url, "-", None, ca), token=None), 10.0)) as server:
        send = server._transport.json
        if user is not None or password is not None:
            body = {"user": f"{tenant}/{user}", "password": password or getpass()}
            session = send(Call("POST", path("sign-in"), body=body))
            expires = int(build(datetime, session["expiresAt"]).timestamp())
            signed_in = {"url": url, "token": session["token"], "expires": expires}
        else:
            provider = send(Call("GET", path("sign-in"), {"tenant": tenant})).get("provider", {})
            if "deviceEndpoint" not in provider:
                raise InvalidRequestError(
                    "The tenant has no identity provider with the device flow",
                    code="invalid_request",
                    fix="pass a user",
                )
            signed_in = at_provider(url, provider)
        who = send(Call("GET", path("tokens", "self"), token=signed_in["token"]))
    tokens = begin(login_file(), signed_in, f"{who['tenant']}/{who['name']}")
    return connect(url, token=tokens, ca=ca)
