/** Runs small queries, and checks their text. */
import type { Json, QueryCheck } from "hedgerow-client/api";
import { request } from "../base/request";

/** The page reads this many rows. `Export` reads all. */
export const ROWS_MAX = 10_000;

export interface QueryText {
    cypher: string;
    at: string;
    parameters: Record<string, Json>;
    readOnly?: boolean;
}

export const path = (graph: string, action: string): string => `/v1/graphs/${encodeURIComponent(graph)}/query${action}`;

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
    return request<Answer>("POST", path(graph, "?values=typed"), signal ? { body, signal } : { body });
}

export const ask = async (...given: Parameters<typeof read>): Promise<Json[][]> => (await read(...given)).rows;

export const check = (graph: string, cypher: string, at: string, signal: AbortSignal): Promise<QueryCheck> =>
    request<QueryCheck>("POST", path(graph, "/check"), { body: { cypher, at }, signal });
