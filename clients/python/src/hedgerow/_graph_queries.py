"""Cypher queries, transactions, stored queries and search."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar

from ._durations import timeout_milliseconds
from ._graph_base import GraphBase, View, given, view
from ._http import Response
from ._transport import Call, new_key
from .errors import HedgerowError
from .result import Result, ResultStream
from .search import SearchResult, search_result
from .stored import StoredQueries, encode_parameters, gq_file
from .transaction import Transaction, run_retrying

T = TypeVar("T")


class _QueryBody:
    """The body of a query. Each attempt has its own id, because the one before may still run."""

    def __init__(self, values: Mapping[str, Any]) -> None:
        self._values = values
        self.ids: list[str] = []

    def __call__(self) -> dict[str, Any]:
        self.ids.append(new_key())
        return {**self._values, "id": self.ids[-1]}


class QueryMethods(GraphBase):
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
        min_source_position: str | None = None,
        message: str | None = None,
        idempotency_key: str | None = None,
        wait_for_vectors: bool = False,
    ) -> Result:
        """Runs a Cypher query and reads all rows. It can read or change the graph.

        Args:
            cypher: The query.
            parameters: The values of ``$name`` in the query. A frame is a list of maps.
            at: What the query reads. A query that changes the graph needs a branch.
            timeout: Seconds, at most 300. This is the default.
            max_rows: The maximum number of rows. ``truncated`` tells whether there are more.
            merged_with: A branch. The query reads the state after a merge of it, which is not made.
            min_commit: The query fails if its result cannot contain this commit.
            min_source_position: First waits until the graph has this position of its PostgreSQL
                source, such as ``pg_current_wal_lsn()`` after a commit.
            message: The message of the commit, if the query changes the graph.
            idempotency_key: The idempotency key, if the query changes the graph.
            wait_for_vectors: First waits until the vectors of ``@embed`` are computed.
        """
        fields = {
            "cypher": cypher,
            "maxRows": max_rows,
            "merge": merged_with,
            "minCommit": min_commit,
            "minSourcePosition": min_source_position,
            "message": message,
            "waitForVectors": wait_for_vectors or None,
        }
        return self._result(
            self._query(("query",), fields, parameters, at, timeout, idempotency_key)
        )

    def transaction(
        self, *, at: str = "main", message: str | None = None, lease: float = 10
    ) -> Transaction:
        """Begins a transaction for a ``with`` statement, whose end commits it.

        With other writers, use :meth:`run_transaction`, which repeats it after a conflict.

        Args:
            at: The branch.
            message: The message of the commit.
            lease: The seconds after which the server rolls it back if this process dies or hangs.
                At most 300. A thread renews it.
        """
        return Transaction(self._transport, self._name, at, message, lease)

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
        min_source_position: str | None = None,
        message: str | None = None,
        wait_for_vectors: bool = False,
        idempotency_key: str | None = None,
    ) -> Result:
        """Runs a stored query. Its parameters take their declared types.

        ``defined_at`` is the view whose text runs, by default ``at``. ``wait_for_vectors`` first
        waits for those of ``@embed``. The other arguments are those of :meth:`query`.
        """
        fields = {
            "definedAt": None if defined_at is None else view(defined_at),
            "maxRows": max_rows,
            "minCommit": min_commit,
            "minSourcePosition": min_source_position,
            "message": message,
            "waitForVectors": wait_for_vectors,
        }
        route = ("stored-queries", name, "run")
        return self._result(self._query(route, fields, parameters, at, timeout, idempotency_key))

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
        idempotency_key: str | None = None,
    ) -> Result:
        """Runs one query of a ``.gq`` file or text. The name is optional if there is only one.

        Preview: this is more likely to change.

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
        return self._result(
            self._query(("gq", "run"), fields, parameters, at, timeout, idempotency_key)
        )

    @property
    def stored_queries(self) -> StoredQueries:
        """The stored queries."""
        return StoredQueries(self._transport, self._name)

    def _result(self, call: Call, *, logs_warnings: bool = True) -> Result:
        def read(response: Response) -> Result:
            with ResultStream(response, self._transport, call) as rows:
                rows._logs_warnings = logs_warnings
                return rows.result()

        try:
            return self._transport.send(call, read)
        except KeyboardInterrupt:
            self._transport.cancel(call)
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
            call, lambda response: ResultStream(response, self._transport, call)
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
        """Searches nodes and relationships in all full-text and vector indexes.

        Args:
            text: Plain words or a question.
            at: What the search reads.
            types: Only these types, interfaces or labels.
            limit: The maximum number of hits, at most 200.
            vector: A vector to use instead of the embedding of the text.
            model: Embeds the text for vector indexes without ``@embed``.
            text_weight: The weight of the full-text ranking. 0 disables it.
            vector_weight: The weight of the vector ranking.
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
            "timeoutMs": timeout_milliseconds(timeout),
        }
        call = Call("POST", self._path("search"), {"values": "typed"}, given(body))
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
            "timeoutMs": None if timeout is None else timeout_milliseconds(timeout),
            **fields,
        }
        attempts = _QueryBody(given(body))
        return Call(
            "POST",
            self._path(*route),
            {"values": "packed"},
            attempts,
            accept="application/x-ndjson",
            key=key or new_key(),
            is_key_generated=not key,
            running=lambda: [f"/v1/running-queries/{each}" for each in attempts.ids],
        )
