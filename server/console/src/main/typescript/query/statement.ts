/** Runs one statement of the editor until its outcome is known, also if the user stops it or its answer is lost. */
import type { QuerySummary } from "hedgerow-client/api";
import { HedgerowError, newKey } from "hedgerow-client/http";
import { pause } from "hedgerow-client/retry";
import { short } from "../base/format";
import { request } from "../base/request";
import { untilKnown } from "../base/write";
import { type QueryText, ROWS_MAX } from "./run";
import { type Listener, run } from "./stream";

const CANCEL_AGAIN_MS = 200;

export interface Signals {
    /** Asks the server to cancel the statement. Its answer then tells whether it has committed. */
    stop: AbortSignal;
    /** Closes the connection, if nobody waits for the answer. */
    abandon: AbortSignal;
}

/** The server does not know a statement whose request is still on its way, so this asks until it has ended. */
async function cancel(id: string, ended: AbortSignal): Promise<void> {
    while (!ended.aborted) {
        try {
            await request("DELETE", `/v1/running-queries/${id}`);
            return;
        } catch {
            await pause(CANCEL_AGAIN_MS, ended);
        }
    }
}

function stopped({ context: { lastCommit } }: HedgerowError): Error {
    const left =
        typeof lastCommit === "string"
            ? `Its batches up to ${short(lastCommit)} are committed.`
            : "It changed nothing.";
    return new Error(`The query was stopped. ${left}`);
}

export async function runStatement(
    graph: string,
    query: QueryText,
    listener: Listener,
    { stop, abandon }: Signals,
): Promise<QuerySummary> {
    const key = newKey();
    const attempt = async () => {
        const id = newKey();
        const ended = new AbortController();
        const onStop = () => void cancel(id, ended.signal);
        if (stop.aborted) {
            onStop();
        }
        stop.addEventListener("abort", onStop, { signal: ended.signal });
        try {
            return await run(graph, { ...query, id, maxRows: ROWS_MAX }, listener, abandon, key);
        } finally {
            ended.abort();
        }
    };
    try {
        return await untilKnown(attempt, (error) => {
            // the user can repeat a read, and a stopped write must not begin again
            if (query.readOnly) {
                throw error;
            }
            if (stop.aborted) {
                throw new Error("The server did not answer. If the query writes, History shows whether it committed.");
            }
        });
    } catch (error) {
        throw stop.aborted && error instanceof HedgerowError && error.code === "cancelled" ? stopped(error) : error;
    }
}
