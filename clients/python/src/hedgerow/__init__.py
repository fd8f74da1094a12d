"""Python client for Hedgerow, a fleet of typed, versioned property graphs with Cypher.

>>> import hedgerow
>>> db = hedgerow.connect()
>>> db.graph("flights").query("MATCH (a:Airport) RETURN count(*)").scalar()
3376
"""

from .access import Access, AuditEntry, Explanation, Policy, User
from .automation import Lock, Schedule, Task, Webhook
from .client import Client, connect, login
from .draft import Draft
from .errors import (
    AccessError,
    CancelledError,
    ConflictError,
    HedgerowError,
    InvalidDataError,
    InvalidRequestError,
    MergeConflictError,
    NodeError,
    NotFoundError,
    QueryError,
    UnavailableError,
)
from .graph import Graph
from .local import LocalClient, open
from .models import (
    Approvals,
    ArchivedBackup,
    ArchiveStatus,
    Branch,
    Change,
    ChangedEntity,
    ChangeView,
    Commit,
    Conflict,
    Counts,
    DeletedGraph,
    Diff,
    GraphInfo,
    GraphStorage,
    Import,
    ImportedGraph,
    LeftOut,
    MergePreview,
    MovePlan,
    NodeChange,
    Release,
    Resolution,
    Review,
    Schema,
    SchemaPlan,
    SchemaStep,
    StoredQuery,
    Tag,
    Token,
    Violation,
)
from .operation import Operation, OperationError
from .result import Result, ResultStream, Row
from .reviews import ChangeGroup, ChangeGroups
from .rules import GraphRules, Lifetime, MergeRule
from .search import Hit, Passage, SearchResult
from .sources import Source, Upstream
from .transaction import Transaction
from .values import Duration, Edge, Node, Path, Point

__all__ = [
    "Access",
    "AccessError",
    "Approvals",
    "ArchiveStatus",
    "ArchivedBackup",
    "AuditEntry",
    "Branch",
    "CancelledError",
    "Change",
    "ChangeGroup",
    "ChangeGroups",
    "ChangeView",
    "ChangedEntity",
    "Client",
    "Commit",
    "Conflict",
    "ConflictError",
    "Counts",
    "DeletedGraph",
    "Diff",
    "Draft",
    "Duration",
    "Edge",
    "Explanation",
    "Graph",
    "GraphInfo",
    "GraphRules",
    "GraphStorage",
    "HedgerowError",
    "Hit",
    "Import",
    "ImportedGraph",
    "InvalidDataError",
    "InvalidRequestError",
    "LeftOut",
    "Lifetime",
    "LocalClient",
    "Lock",
    "MergeConflictError",
    "MergePreview",
    "MergeRule",
    "MovePlan",
    "Node",
    "NodeChange",
    "NodeError",
    "NotFoundError",
    "Operation",
    "OperationError",
    "Passage",
    "Path",
    "Point",
    "Policy",
    "QueryError",
    "Release",
    "Resolution",
    "Result",
    "ResultStream",
    "Review",
    "Row",
    "Schedule",
    "Schema",
    "SchemaPlan",
    "SchemaStep",
    "SearchResult",
    "Source",
    "StoredQuery",
    "Tag",
    "Task",
    "Token",
    "Transaction",
    "UnavailableError",
    "Upstream",
    "User",
    "Violation",
    "Webhook",
    "connect",
    "login",
    "open",
]
