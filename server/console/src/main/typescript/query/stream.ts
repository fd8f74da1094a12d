/** Streams the rows of a query, which are shown while they arrive. Closing the stream stops the query. */
import type { Json, Query, QueryHeader, QuerySummary } from "hedgerow-client/api";
import { HedgerowError, NoAnswer } from "hedgerow-client/http";
import { lineGroups } from "hedgerow-client/lines";
import { parse, send } from "../base/request";
import { path } from "./run";

export interface Listener {
    header: (header: QueryHeader) => void;
    rows: (rows: Json[][]) => void;
}

/** Runs a query. Its rows go to the listener in groups. */
export async function run(
    graph: string,
    body: Query,
    listener: Listener,
    signal: AbortSignal,
    key?: string,
): Promise<QuerySummary> {
    const response = await send("POST", path(graph, "?values=typed"), {
        body,
        key,
        accept: "application/x-ndjson",
        signal,
    });
    let summary: QuerySummary | undefined;
    for await (const lines of lineGroups(response, signal)) {
        const rows: Json[][] = [];
        for (const line of lines.map(parse)) {
            if (Array.isArray(line)) {
                rows.push(line);
                continue;
            }
            const named = line as { header?: QueryHeader; summary?: QuerySummary; problem?: Record<string, unknown> };
            if (named.problem) {
                throw new HedgerowError(Number(named.problem.status), named.problem);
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
        throw new NoAnswer();
    }
    return summary;
}
