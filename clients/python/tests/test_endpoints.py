"""Every endpoint of the server has a method, unless a reason is listed.

The client builds its paths from segments. So an endpoint counts as covered if one public function,
with the private functions that it calls, spells its HTTP method and all its constant segments.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).parents[3]
OPENAPI = "server/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml"

# By the reason. `Client.request` reaches all of them.
WITHOUT_METHOD = {
    "for the console": "beginSession endSession checkQuery compare listSlowQueries",
    "`branches` has the parent of each branch": "showBranchTree",
    "only `hedgerow import` writes skipped rows to a file": "skippedImportRows",
    "for the commands that serve an agent": "brief checkMerge",
    "the transport sends it when a query is cancelled or left": "cancelRunningQuery",
    "for servers that join a cluster": "joinCluster",
    "for the server of a clone, when `push` is called": "receivePush",
    "an operator's task, which has a command": """
        changeLeader changeRetention checksumMember createJoinToken listInstances
        listRanges listVolumes moveRange removeMember renameGraph retryOperation showLock version
        backUpLocally listRunningQueries
        deleteOidc setOidc showOidc
    """,
    "programs use tables through boto3": "useTables createKey listKeys revokeKey",
    "`query` and `load` do the same": "mutate",
    "`log` and `diff` show the same changes": "feed",
}


def words(function: ast.FunctionDef, private: dict[str, ast.FunctionDef]) -> set[str]:
    """The strings of a function and of the private ones that it reaches, split at slashes."""
    found: set[str] = set()
    pending, seen = [function], {function.name}
    while pending:
        nodes = list(ast.walk(pending.pop()))
        # a parameter is no part of a path
        keys = {key for node in nodes if isinstance(node, ast.Dict) for key in node.keys}
        for node in nodes:
            if isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in keys:
                found.update(node.value.split("/"))
            name = getattr(node, "attr", getattr(node, "id", ""))
            if name in private and name not in seen:
                seen.add(name)
                pending.append(private[name])
    return found


def functions(body: list[ast.stmt]) -> dict[str, ast.FunctionDef]:
    return {each.name: each for each in body if isinstance(each, ast.FunctionDef)}


def methods() -> Iterator[set[str]]:
    """The words of each public function, with those of the constructor of its class."""
    sources = ROOT / "clients/python/src/hedgerow"
    # the transport has the functions that page through lists and download files
    shared = functions(ast.parse((sources / "_transport.py").read_text(encoding="utf-8")).body)
    base_module = ast.parse((sources / "_graph_base.py").read_text(encoding="utf-8"))
    (graph_base,) = (each for each in base_module.body if isinstance(each, ast.ClassDef))
    for file in (*sources.glob("[a-z]*.py"), *sources.glob("_graph_*.py"), sources / "_loads.py"):
        module = ast.parse(file.read_text(encoding="utf-8"))
        classes = [each for each in module.body if isinstance(each, ast.ClassDef)]
        inherited = functions(graph_base.body) if "_graph_base" in ast.dump(module) else {}
        for own in (functions(module.body), *(functions(each.body) for each in classes)):
            visible = functions(module.body) | inherited | own
            private = shared | {name: each for name, each in visible.items() if name[0] == "_"}
            base = words(own["__init__"], private) if "__init__" in own else set()
            yield from (base | words(each, private) for name, each in own.items() if name[0] != "_")


def openapi_paths() -> Any:
    return yaml.load((ROOT / OPENAPI).read_bytes(), yaml.CSafeLoader)["paths"]


def test_every_endpoint_has_a_method_or_a_reason() -> None:
    spelled = list(methods())
    missing = set()
    for path, operations in openapi_paths().items():
        segments = {each for each in path.split("/")[2:] if each[0] != "{"}
        for method, operation in operations.items():
            needed = segments | {method.upper()}
            if path.startswith("/v1/") and not any(needed <= each for each in spelled):
                missing.add(operation["operationId"])

    assert missing == {name for names in WITHOUT_METHOD.values() for name in names.split()}
