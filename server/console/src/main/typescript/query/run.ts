/** Runs queries. Rows are shown while they arrive; closing the stream stops the query. */
import type { Json, QueryCheck, QueryHeader, QuerySummary } from "../base/api";
import { Problem, lineGroups, request, send } from "../base/request";

/** The page reads this many rows. `Export` reads all. */
export const ROWS_MAX = 10_000;

export interface QueryText {
    cypher: string;
    at: string;
    parameters: Record<string, Json>;
    readOnly?: boolean;
}

const path = (graph: string, action: string): string => `/v1/graphs/${encodeURIComponent(graph)}/query${action}`;

export interface Listener {
    header: (header: QueryHeader) => void;
    rows: (rows: Json[][]) => void;
}

/** Runs a query. Its rows go to the listener in groups. */
export async function run(
    graph: string,
    query: QueryText,
    rowsMax: number | null,
    listener: Listener,
    signal: AbortSignal,
): Promise<QuerySummary> {
    const body = rowsMax === null ? query : { ...query, maxRows: rowsMax };
    const response = await send("POST", path(graph, "?values=typed&numbers=safe"), {
        body,
        accept: "application/x-ndjson",
        signal,
    });
    let summary: QuerySummary | undefined;
    for await (const lines of lineGroups(response)) {
        const rows: Json[][] = [];
        for (const line of lines) {
            if (Array.isArray(line)) {
                rows.push(line);
                continue;
            }
            const named = line as { header?: QueryHeader; summary?: QuerySummary; problem?: Record<string, unknown> };
            if (named.problem) {
                throw new Problem(Number(named.problem.status), named.problem);
            }
            if (named.header) {
                listener.header(named.header);
            }
            summary = named.summary ?? summary;
        }
        if (rows.length > 0) {
            listener.rows(rows);
        }
    }
    if (!summary) {
        throw new Error("The result ended early: the connection broke. Run the query again.");
    }
    return summary;
}

type Answer = { commit: string; rows: Json[][]; truncated: boolean };

interface AskOptions {
    at?: string | undefined;
    parameters?: Record<string, Json>;
    maxRows?: number;
    timeoutMs?: number;
    signal?: AbortSignal;
}

/** The result of a small query that only reads, with the types of values. */
export function read(graph: string, cypher: string, options: AskOptions = {}): Promise<Answer> {
    const { at = "main", parameters = {}, maxRows = 1000, timeoutMs = 10_000, signal } = options;
    const body = { cypher, at, parameters, maxRows, timeoutMs, readOnly: true };
    return request<Answer>("POST", path(graph, "?values=typed&numbers=safe"), signal ? { body, signal } : { body });
}

export const ask = async (...given: Parameters<typeof read>): Promise<Json[][]> => (await read(...given)).rows;

export const check = (graph: string, cypher: string, at: string, signal: AbortSignal): Promise<QueryCheck> =>
    request<QueryCheck>("POST", path(graph, "/check"), { body: { cypher, at }, signal });
