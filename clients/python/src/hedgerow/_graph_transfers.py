"""Exports, dumps and remotes."""

from __future__ import annotations

import os
from datetime import timedelta
from typing import Literal

from ._durations import milliseconds
from ._graph_base import GraphBase, View, given, view
from ._json import build
from ._remotes import address_of, token_for
from ._transport import Call, download, new_key, unpack
from .models import (
    Publication,
    Pulled,
    Pushed,
)
from .operation import Operation, await_written, operation_of


class TransferMethods(GraphBase):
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

    def pull(
        self,
        *,
        reset: bool = False,
        address: str | os.PathLike[str] | None = None,
        token: str | None = None,
        progress: bool | None = None,
    ) -> Pulled:
        """Brings the main of a clone up to date, and changes no other branch.

        Preview: this can change in any release.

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
                token = token_for(moved or source["address"], self._transport)
        body = given({"reset": reset, "address": moved, "token": token})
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

        Preview: this can change in any release.

        Args:
            branch: The local branch.
            message: The message for the review; by default those of the commits.
            name: The name of the branch in the origin.
            replace: Close the review, delete its branch in the origin, and start a new one.
            token: As for :meth:`Client.clone`.
        """
        token = token or token_for(self._get("source")["address"], self._transport)
        body = {"branch": branch, "message": message, "name": name, "replace": replace}
        call = Call("POST", self._path("push"), body=given({**body, "token": token}))
        return build(Pushed, await_written(call, self._transport, f"push {branch}", None))

    def publish(
        self,
        location: str | os.PathLike[str],
        *,
        every: timedelta | None = None,
        replace: bool = False,
        idempotency_key: str | None = None,
    ) -> Operation:
        """Creates or updates a publication in S3 or a directory of the server, for clones.

        Preview: this can change in any release.

        ``every`` also sets a schedule. ``replace`` starts over in the place of a publication.
        """
        every_ms = None if every is None else milliseconds(every)
        body = given({"to": address_of(location), "everyMs": every_ms, "replace": replace})
        return operation_of(self._transport, self._post("publish", body, idempotency_key))

    def publications(self) -> list[Publication]:
        """The locations to which the graph was published.

        Preview: this can change in any release.
        """
        return [build(Publication, each) for each in self._get("publications")["publications"]]

    def remove_publication(self, location: str | os.PathLike[str]) -> Operation:
        """Stops publishing to a location, and deletes the files that were written there.

        Preview: this can change in any release.
        """
        query = {"location": address_of(location)}
        call = Call("DELETE", self._path("publications"), query, key=new_key())
        return operation_of(self._transport, self._transport.json(call))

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
