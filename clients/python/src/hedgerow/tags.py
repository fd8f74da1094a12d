"""Names of commits."""

from __future__ import annotations

from ._graph_base import GraphBase, View, view
from ._json import build
from ._transport import Call, new_key, pages
from .models import Tag


class Tags(GraphBase):
    """The tags of a graph: :attr:`Graph.tags`."""

    def create(
        self, name: str, at: View = "main", *, message: str = "", idempotency_key: str | None = None
    ) -> Tag:
        """Names a commit, and keeps it readable whatever the retention is."""
        body = {"name": name, "at": view(at), "message": message}
        return build(Tag, self._post("tags", body, idempotency_key))

    def delete(self, name: str, *, idempotency_key: str | None = None) -> None:
        """Deletes a tag. This needs the right to administer."""
        self._transport.json(
            Call("DELETE", self._path("tags", name), key=idempotency_key or new_key())
        )

    def list(self) -> list[Tag]:
        """The tags, ordered by name."""
        return [build(Tag, each) for each in pages(self._transport, self._path("tags"), "tags")]
