/** Reads the response of a query: a header, a line for each row, and a summary or a problem. */
import type { Counts, Json, QueryHeader, QueryLine, QuerySummary, SourceFreshness } from "./api.js";
import { errorOf } from "./errors.js";
import { HedgerowError, NoAnswer } from "./http.js";
import { lineGroups } from "./lines.js";
import { type Call, Exchange, type Transport } from "./transport.js";
import { type Value, decode, parse } from "./values.js";

/** The values of a row by the names of their columns. */
export type Row = Record<string, Value>;

export interface Result<R = Row> {
    columns: string[];
    rows: R[];
    /** The commit that the query has read, or made. */
    commit: string;
    /** Whether there are more rows than `maxRows`. */
    truncated: boolean;
    /** What it has changed, by type. */
    counts: Record<string, Counts>;
    /** Whether an earlier call with the same key has made these changes. */
    replayed: boolean;
    warnings: string[];
    /** How far it is behind the graph's source, if that has one. */
    source?: SourceFreshness;
}

const exchangeOf = (transport: Transport, call: Omit<Call, "method">) =>
    new Exchange(transport, { ...call, method: "POST", query: { values: "typed" }, accept: "application/x-ndjson" });

/** Yields the rows in groups, and returns the rest of the result. */
async function* read<R>(response: Response, call: Call): AsyncGenerator<R[], Omit<Result, "rows">> {
    if (!response.headers.get("Content-Type")?.startsWith(call.accept!)) {
        throw new HedgerowError(response.status, {});
    }
    let header: QueryHeader | undefined;
    let summary: QuerySummary | undefined;
    for await (const lines of lineGroups(response)) {
        const rows: R[] = [];
        for (const line of lines.map(parse<Json[] | QueryLine>)) {
            if (Array.isArray(line)) {
                rows.push(Object.fromEntries(header!.columns.map(({ name }, i) => [name, decode(line[i])])) as R);
            } else if (line.problem) {
                if (header) {
                    yield rows;
                }
                // A write has ended before its response begins, so what times out here only reads.
                const isWrite = call.idempotencyKey !== undefined && line.problem.code !== "deadline_exceeded";
                throw errorOf(line.problem.status, line.problem, isWrite);
            } else {
                header = line.header ?? header;
                summary = line.summary;
            }
        }
        yield rows;
    }
    if (!header || !summary) {
        throw new NoAnswer();
    }
    const { truncated, written: { counts = {}, replayed = false } = {}, warnings = [], source } = summary;
    const columns = header.columns.map(({ name }) => name);
    if (replayed && columns.length > 0 && call.isKeyGenerated) {
        const detail =
            "The statement has committed, but its response was lost, and its rows cannot be sent again: read the data to learn them";
        throw errorOf(409, { code: "token_reused", detail, context: { lastCommit: header.commit } }, true);
    }
    return { columns, commit: header.commit, truncated, counts, replayed, warnings, ...(source && { source }) };
}

/** Reads all rows. If the response ends early, the query is repeated as a whole. */
export function result<R>(transport: Transport, call: Omit<Call, "method">): Promise<Result<R>> {
    const exchange = exchangeOf(transport, call);
    return exchange.run(async (response) => {
        const groups: R[][] = [];
        const reader = read<R>(response, exchange.call);
        let next;
        while (!(next = await reader.next()).done) {
            groups.push(next.value);
        }
        return { ...next.value, rows: groups.flat() };
    });
}

/** Yields the rows as they arrive. The query is repeated only until the first of them. */
export async function* stream<R>(transport: Transport, call: Omit<Call, "method">): AsyncGenerator<R, void> {
    const exchange = exchangeOf(transport, call);
    try {
        let [reader, next] = await exchange.begin(async (response) => {
            const begun = read<R>(response, exchange.call);
            return [begun, await begun.next()] as const;
        });
        while (!next.done) {
            for (const row of next.value) {
                // After an abort, the response is still read to its end, which tells the outcome.
                if (!call.signal?.aborted) {
                    yield row;
                }
            }
            next = await reader.next().catch((error: unknown) => Promise.reject(exchange.failed(error)));
        }
        exchange.complete();
    } finally {
        await exchange.end();
    }
}
