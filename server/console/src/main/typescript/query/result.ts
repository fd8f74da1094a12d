/** The results of the last query or script of a tab. Rows are added while they arrive. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { Json, QueryHeader, QuerySummary } from "hedgerow-client/api";
import { type QueryText, ROWS_MAX, check } from "./run";
import { run } from "./stream";

export interface Result {
    query: QueryText;
    header?: QueryHeader;
    /** Grows while the query runs; each change makes a new `Result`. */
    rows: Json[][];
    summary?: QuerySummary;
    error?: Error;
    running: boolean;
}

/**
 * Runs one statement at a time, each in its own transaction, and stops at the first failure. The former result stays
 * until the first rows of the next one. A statement that has not run has neither a summary nor an error.
 */
export function useRunner(graph: string, onWritten: () => void) {
    const [{ results, index }, setShown] = useState({ results: [] as Result[], index: 0 });
    const control = useRef<AbortController>(null);
    const stop = useCallback(() => control.current?.abort(), []);
    useEffect(() => stop, [stop]);

    const start = async (query: QueryText) => {
        stop();
        const own = new AbortController();
        control.current = own;
        const waiting = (cypher: string): Result => ({ query: { ...query, cypher }, rows: [], running: false });
        let all = [waiting(query.cypher)];
        let next = all[0]!;
        let frame = 0;
        const show = () => {
            cancelAnimationFrame(frame);
            frame = 0;
            if (control.current === own) {
                setShown({ results: all.map((each) => ({ ...each })), index: all.indexOf(next) });
            }
        };
        const listener = {
            header: (header: QueryHeader) => void (next.header = header),
            rows: (rows: Json[][]) => {
                next.rows.push(...rows);
                // many groups of rows can arrive between two frames
                frame ||= requestAnimationFrame(show);
            },
        };
        setShown((old) => ({ results: [{ ...(old.results[old.index] ?? next), running: true }], index: 0 }));
        try {
            if (query.cypher.includes(";")) {
                const {
                    statements,
                    problems: [problem],
                } = await check(graph, query.cypher, query.at, own.signal);
                if (problem) {
                    // a stray semicolon can separate a DELETE from its WHERE
                    const line = query.cypher.slice(0, problem.start).split("\n").length;
                    throw new Error(`Nothing has run, because of an error in line ${line}: ${problem.message}`);
                }
                all = statements.length > 1 ? statements.map(waiting) : all;
            }
            for (next of all) {
                next.running = true;
                if (all.length > 1) {
                    show();
                }
                next.summary = await run(graph, next.query, ROWS_MAX, listener, own.signal);
                next.running = false;
            }
        } catch (error) {
            next.error = own.signal.aborted
                ? new Error("The query was stopped. If it writes, it may have committed.")
                : (error as Error);
            next.running = false;
        }
        show();
        if (all.some((each) => each.summary?.written)) {
            onWritten();
        }
    };
    const choose = (index: number) => setShown((old) => ({ ...old, index }));
    return { results, result: results[index], choose, start: (query: QueryText) => void start(query), stop };
}
