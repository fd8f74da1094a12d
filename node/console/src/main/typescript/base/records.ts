/** Records of the REST API, as far as the console reads them. `openapi.yaml` describes them. */

export type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

export interface Counts {
    inserted: number;
    updated: number;
    deleted: number;
}

export interface Freshness {
    state: "fresh" | "behind";
    head: string;
    headAt: string;
    visible: string;
    commits: number;
    lagMs: number;
}

export interface Operation {
    id: string;
    kind: string;
    state: "waiting" | "ready" | "running" | "succeeded" | "failed" | "cancelled" | "expired";
    targets: { kind: string; id: string; name?: string }[];
    steps?: { name: string; state: "running" | "done" | "failed"; startedAt?: string; endedAt?: string }[];
    progress?: { done: number; total?: number; unit?: string; text?: string };
    failure?: { code: string; detail: string; step?: string; fix: string };
    blockedBy?: { id: string; kind: string }[];
    cancelRequested?: boolean;
    actor?: string;
    createdAt: string;
    startedAt?: string;
    endedAt?: string;
}

export interface Graph {
    id: string;
    name: string;
    tenant: string;
    createdAt: string;
    branch: string;
    commit: string;
    counts: Record<string, number>;
    freshness?: Freshness;
    lastOperation?: Operation;
}

export interface Property {
    name: string;
    type: string;
    nullable: boolean;
    description?: string;
}

export interface NodeType {
    name: string;
    key: string[];
    properties: Property[];
    description?: string;
}

export interface EdgeType extends NodeType {
    from: string;
    to: string;
}

export interface Schema {
    graph: string;
    branch: string;
    commit: string;
    version: number;
    text: string;
    nodes: NodeType[];
    edges: EdgeType[];
    counts?: Record<string, number>;
}

export interface Branch {
    name: string;
    commit: string;
    parent?: string;
    /** Whether only reviews change the branch. */
    protected: boolean;
    createdAt?: string;
    /** Commits that the parent does not contain. */
    ahead: number;
    behind: number;
    last?: Commit;
    may: ("write" | "merge")[];
}

export interface Commit {
    commit: string;
    branch: string;
    mergedFrom?: string;
    at: string;
    actor: string;
    message?: string;
    counts: Record<string, Counts>;
}

/** A changed row. An edge has `edge`, `from` and `to`, a node has `type` and `key`. */
export interface Change {
    op: "insert" | "update" | "delete";
    type?: string;
    edge?: string;
    key?: Json;
    from?: Json;
    to?: Json;
    before?: Record<string, Json>;
    data?: Record<string, Json>;
}

export interface NodeChange {
    commit: string;
    branch: string;
    at: string;
    actor: string;
    message?: string;
    changes: Change[];
    merged: NodeChange[];
}

/** A query that is saved with the graph. Reviews run checks and watched queries. */
export interface GraphQuery {
    name: string;
    kind: "saved" | "watched" | "check";
    cypher: string;
}

export interface Diff {
    counts: Record<string, Counts>;
    changes: Change[];
    next?: string;
}

export interface Caller {
    name: string;
    tenant: string;
    right: "read" | "write" | "administer";
    branches?: string;
}

export interface Column {
    name: string;
    type: string;
}

export interface QueryHeader {
    graph: string;
    at: string;
    commit: string;
    columns: Column[];
}

export interface QuerySummary {
    truncated: boolean;
    written?: { counts: Record<string, Counts> };
    statistics: { rows: number; executeMs: number; totalMs: number };
}

export interface QueryCheck {
    columns: string[];
    parameters: string[];
    writes: boolean;
    problems: { start: number; end: number; message: string }[];
}
