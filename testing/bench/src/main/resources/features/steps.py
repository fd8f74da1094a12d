"""Measures the steps of a workload, and keeps the list of workloads."""

import contextlib
import dataclasses
import functools
import resource
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pandas as pd
from people import SCHEMA
from servers import NAMES, TIMEOUT, Server

import hedgerow


def own_cpu() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def same(actual: Any, expected: Any) -> None:
    assert actual == expected, f"{str(actual)[:200]} instead of {str(expected)[:200]}"


@dataclasses.dataclass
class Case:
    """One size in one system: `typed`, `open` or `peer`."""

    server: Server
    data: Any
    system: str
    size: str
    record: Callable[[dict[str, Any]], None]
    typescript: Path | None = None

    @property
    def typed(self) -> bool:
        return self.system == "typed"

    @contextlib.contextmanager
    def step(self, name: str, peer: str = "", compacts: bool = False) -> Iterator[None]:
        """Measures its block.

        With `peer`, that is the figure which the step is compared with. With `compacts`, the
        store's compactions count.
        """
        local = self.system == "peer"
        server, began, own = 0 if local else self.server.idle_cpu(compacts), time.time(), own_cpu()
        yield
        own = own_cpu() - own
        server = 0 if local else self.server.idle_cpu(compacts) - server
        self.note(name, own, server, peer, began)

    def note(self, name: str, own: float, server: float, peer: str = "", began: float = 0) -> None:
        system = f"beside {self.system}" if peer and self.system != "peer" else self.system
        self.record(
            {
                "step": name,
                "system": system,
                "size": self.size,
                "peer": peer,
                "client": own,
                "server": server,
                "began": began,
                "ended": time.time(),
            }
        )

    def empty(self) -> hedgerow.Graph:
        graph = self.server.db.create_graph(next(NAMES), SCHEMA if self.typed else None)
        if not self.typed:
            graph.query("CREATE CONSTRAINT FOR (p:Person) REQUIRE p.id IS UNIQUE")
            graph.query("CREATE INDEX FOR (p:Person) ON p.city")
        return graph

    def load(self, graph: hedgerow.Graph, people: pd.DataFrame, at: str = "main") -> Any:
        return graph.load({"Person": people}, {"Person:KNOWS:Person": self.data.knows}, at=at)

    @functools.cached_property
    def graph(self) -> hedgerow.Graph:
        graph = self.empty()
        with self.step("load (for comparison)"):
            self.load(graph, self.data.people)
            same(total(graph), self.data.total)
        return graph

    def ensure_loaded(self) -> None:
        """Loads the graph before a step would, so that the step does not pay for it."""
        assert self.graph

    def branch(self, of: str = "main") -> str:
        return self.graph.create_branch(next(NAMES), of).name

    def ask(self, cypher: str, at: str = "main", **parameters: Any) -> hedgerow.Result:
        return self.graph.query(cypher, parameters, at=at, timeout=TIMEOUT)

    def get(self, route: str, **query: Any) -> Any:
        return self.server.db.request(
            "GET",
            f"/v1/graphs/{self.graph.name}/{route}",
            **{k: v for k, v in query.items() if v is not None},
        )

    def bump(self, at: str, count: int, by: int = 1) -> str:
        return self.ask(
            "UNWIND $ids AS id MATCH (p:Person {id: id}) SET p.score = p.score + $by",
            at,
            ids=self.data.ids[:count],
            by=by,
        ).commit


def total(graph: hedgerow.Graph, at: str = "main") -> int:
    return graph.query("MATCH (p:Person) RETURN sum(p.score)", at=at, timeout=TIMEOUT).scalar()


Part = Callable[[Case], None]


WORKLOADS: dict[str, dict[str, Part]] = {}


def workload(part: Part) -> Part:
    """Registers `NAME` as Hedgerow's part of a workload, and `NAME_peer` as the peers' part."""
    name, peer, _ = part.__name__.partition("_peer")
    WORKLOADS.setdefault(name, {})["peer" if peer else "ours"] = part
    return part
