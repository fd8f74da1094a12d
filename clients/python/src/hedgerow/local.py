"""A database in a directory, without a server to look after."""

from __future__ import annotations

import atexit
import os
import shutil
import sys
from contextlib import suppress
from pathlib import Path

from ._managed import ManagedServer
from ._open import Setting as Setting
from ._open import open as open
from ._transport import Call, Transport, path
from .client import Client
from .errors import HedgerowError, InvalidRequestError
from .memory import AgentTokens, Memory
from .models import Token

#: The clients that have a hold. One that nobody refers to keeps it, because a driver may use it.
_OPEN: set[LocalClient] = set()


class LocalClient(Client):
    """A :class:`Client` that holds the server of a directory. :func:`open` makes it."""

    def __init__(self, server: ManagedServer, is_temporary: bool) -> None:
        super().__init__(Transport(server.address(), 10.0, server.address))
        self._server = server
        self._is_temporary = is_temporary
        self._bolt_tokens: dict[str, Token] = {}
        self._memories: set[str] = set()
        _OPEN.add(self)

    @property
    def directory(self) -> Path:
        """The data directory."""
        return self._server.directory

    def __repr__(self) -> str:
        return f"LocalClient({str(self.directory)!r})"

    def memory(self, name: str, *, agent: str | None = None, scope: str | None = None) -> Memory:
        """:meth:`Client.memory`, which also creates the graph and its indexes."""
        if name not in self._memories:
            self.create_graph(name, exist_ok=True)
            self._transport.json(Call("PUT", path("graphs", name, "memory"), is_idempotent=True))
            self._memories.add(name)
        return super().memory(name, agent=agent, scope=scope)

    def bolt(self, address: str) -> tuple[str, str, str]:
        """The URI, user and password with which a driver for Neo4j works on a graph or branch.

        The password reads only this graph, and writes only to this branch.
        It is revoked by :meth:`close`.

        Args:
            address: ``shop``, or ``shop@agent/7``.

        Raises:
            NotFoundError: The graph or the branch does not exist.
        """
        port = self._server.bolt_port()
        if not port:
            raise InvalidRequestError(
                "Bolt is off", code="invalid_request", fix="open the directory without bolt_port"
            )
        graph, _, branch = address.partition("@")
        self.graph(graph).query("RETURN 1", at=branch or "main")
        if address not in self._bolt_tokens:
            self._bolt_tokens[address] = self.create_token(
                "bolt", "write", graphs=[graph], branches=f"{branch or 'main'}$"
            )
        return f"bolt://127.0.0.1:{port}", address, str(self._bolt_tokens[address].secret)

    def console(self, *, browser: bool = True) -> str:
        """A link that signs in to the console once. It is opened, unless ``browser`` is off."""
        code = self._transport.json(Call("POST", path("sign-in", "codes")))["code"]
        link = f"{self._server.address().urls[0]}/#code={code}"
        if browser:
            import webbrowser

            webbrowser.open(link)
        return link

    def close(self) -> None:
        """Ends the hold. The last holder returns when the server has exited."""
        _OPEN.discard(self)
        try:
            with suppress(HedgerowError):
                while self._bolt_tokens:
                    self.revoke_token(self._bolt_tokens.popitem()[1].id)
        finally:
            super().close()
            self._server.release()
            if self._is_temporary:
                shutil.rmtree(self.directory, ignore_errors=True)

    def _forked(self) -> None:
        self._is_temporary = False
        self._bolt_tokens = {}
        self._agents = AgentTokens(self._transport)
        self._server.forked()


def _close_all() -> None:
    for client in list(_OPEN):
        client.close()


def _after_fork() -> None:
    for client in _OPEN:
        client._forked()


atexit.register(_close_all)
if sys.platform != "win32":
    os.register_at_fork(after_in_child=_after_fork)
