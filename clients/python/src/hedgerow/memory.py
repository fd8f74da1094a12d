"""An open graph as the memory of agents."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from typing import Any

from ._json import build
from ._transport import Call, Transport, new_key, pages, path
from .errors import HedgerowError
from .models import Fact, MemoryLink, MemoryProposal, MemoryWrite, Recalled
from .operation import Operation, operation_of

Link = MemoryLink | tuple[str, str, str]

# A process that is killed cannot revoke its tokens.
_VALID_SECONDS = 86_400


class AgentTokens:
    """The tokens that a client has created for its agents, by memory and name. Thread-safe."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._lock = threading.Lock()
        self._current: dict[tuple[str, str], tuple[str, float]] = {}
        self._ids: list[str] = []

    def secret(self, graph: str, agent: str) -> str:
        """A token with at least half of its validity left."""
        with self._lock:
            secret, renewal = self._current.get((graph, agent), ("", 0.0))
            if time.time() >= renewal:
                user = self._transport.json(Call("GET", path("tokens", "self"))).get("user")
                body = {
                    "name": agent,
                    "memory": graph,
                    "branches": f"agent/{user}/" if user else "agent/",
                    "validSeconds": _VALID_SECONDS,
                }
                made = self._transport.json(Call("POST", path("tokens"), body=body, key=new_key()))
                self._ids.append(made["id"])
                if "token" not in made:
                    raise HedgerowError(
                        "The response with the agent's token was lost",
                        code="unavailable",
                        fix="try again",
                    )
                secret = made["token"]
                self._current[graph, agent] = secret, time.time() + _VALID_SECONDS / 2
            return secret

    def revoke(self) -> None:
        """Revokes all of them, if the server still allows that."""
        with self._lock, suppress(HedgerowError):
            self._current.clear()
            while self._ids:
                self._transport.json(Call("DELETE", path("tokens", self._ids.pop()), key=new_key()))


def _names(given: str | Fact | Iterable[str | Fact]) -> list[str]:
    several = [given] if isinstance(given, (str, Fact)) else given
    return [each.id if isinstance(each, Fact) else each for each in several]


def _links(links: Iterable[Link]) -> list[dict[str, str]]:
    triples = [(x.source, x.type, x.target) if isinstance(x, MemoryLink) else x for x in links]
    return [{"from": source, "type": kind, "to": target} for source, kind, target in triples]


def _given(fields: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: value.isoformat() if isinstance(value, date) else value
        for name, value in fields.items()
        if value is not None
    }


class Memory:
    """The facts that one agent recalls. :meth:`Client.memory` makes it. Thread-safe."""

    def __init__(
        self,
        transport: Transport,
        tokens: AgentTokens,
        name: str,
        agent: str | None,
        scope: str | None,
    ) -> None:
        self._transport = transport
        self._tokens = tokens
        self.name = name
        self.agent = agent
        self.scope = scope

    def __repr__(self) -> str:
        return f"Memory({self.name!r}, agent={self.agent!r}, scope={self.scope!r})"

    def remember(
        self,
        *facts: str | Mapping[str, Any],
        about: str | Sequence[str] = (),
        replaces: str | Fact | Sequence[str | Fact] = (),
        when: str | date | None = None,
        pinned: bool | None = None,
        everywhere: bool | None = None,
        links: Iterable[Link] = (),
        same: tuple[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> MemoryWrite:
        """Stores up to 100 facts and 100 links as one commit. A known text is not stored again.

        In a reviewed memory, it opens a review if none is open.

        Args:
            facts: Sentences that stand alone. A dict has ``text``, and its own values for the next
                five arguments.
            about: The names of the entities in them.
            replaces: Facts that are no longer true, or their ids.
            when: The time that they are about: a day, ``2026-03`` or ``2026-03-01/2026-03-07``.
            pinned: Whether they lead a :meth:`recall` without arguments.
            everywhere: Whether they hold outside of the scope.
            links: Links between entities, such as ``("Anna", "WORKS_AT", "Acme")``.
            same: Two names of one entity.
            idempotency_key: The idempotency key.
        """
        shared = {"when": when, "pinned": pinned, "everywhere": everywhere}
        given = [_given(shared | ({"text": x} if isinstance(x, str) else dict(x))) for x in facts]
        for each in given:
            each["about"] = _names(each.get("about", about))
            each["replaces"] = _names(each.get("replaces", replaces))
        body = {"facts": given, "links": _links(links), "same": same, "scope": self.scope}
        return build(MemoryWrite, self._post("remember", body, idempotency_key or new_key()))

    def recall(
        self,
        query: str | None = None,
        *,
        about: str | Sequence[str] = (),
        when: str | date | None = None,
        limit: int = 10,
        at: str | date | None = None,
        words_only: bool = False,
    ) -> Recalled:
        """The best facts and links. Without arguments, the pinned and the newest facts.

        Args:
            query: A question or some words.
            about: Only facts about these entities.
            when: Prefers the facts of this time.
            limit: The number of facts, at most 100.
            at: What the agent knew at this date or time.
            words_only: Does not use the embedding model.
        """
        body = {"query": query, "about": _names(about), "when": when, "limit": limit, "at": at}
        body |= {"wordsOnly": words_only, "scope": self.scope}
        return build(Recalled, self._post("recall", body))

    def forget(
        self,
        *facts: str | Fact,
        entities: str | Sequence[str] = (),
        links: Iterable[Link] = (),
        idempotency_key: str | None = None,
    ) -> MemoryWrite:
        """Deletes facts, given them or their ids, links, and entities with all facts about them."""
        body = {"facts": _names(facts), "entities": _names(entities), "links": _links(links)}
        written = self._post("forget", {**body, "scope": self.scope}, idempotency_key or new_key())
        return build(MemoryWrite, written)

    def propose(self, message: str | None = None) -> MemoryProposal:
        """Opens or updates the review of all that the agent has remembered and forgotten.

        A message answers the feedback of this scope, and resubmits its review.
        """
        body = {"message": message, "scope": self.scope}
        return build(MemoryProposal, self._post("propose", body))

    def facts(self) -> Iterator[Fact]:
        """All facts of the scope that this agent can recall, oldest first, without global ones.

        Without a scope, it lists that of a bound token, or else the global facts.
        """
        address = path("graphs", self.name, "memory", "facts")
        found = pages(self._transport, address, "facts", token=self._token(), scope=self.scope)
        return (build(Fact, each) for each in found)

    def erase_scope(self, scope: str, *, idempotency_key: str | None = None) -> Operation:
        """Erases the facts, entities and links of a scope from all branches, history and files.

        It needs the right to administer, which no ``agent`` has. The output is a report.
        """
        started = self._post("erase", {"scope": scope}, idempotency_key or new_key())
        return operation_of(self._transport, started)

    def _token(self) -> str | None:
        return None if self.agent is None else self._tokens.secret(self.name, self.agent)

    def _post(self, action: str, body: Mapping[str, Any], key: str | None = None) -> Any:
        address = path("graphs", self.name, "memory", action)
        call = Call("POST", address, body=_given(body), key=key, token=self._token())
        return self._transport.json(call)
