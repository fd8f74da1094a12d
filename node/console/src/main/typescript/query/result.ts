/** The result of the last query of a tab. Rows are added while they arrive. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { Json, QueryHeader, QuerySummary } from "../base/api";
import { type QueryText, ROWS_MAX, run } from "./run";

export interface Result {
    query: QueryText;
    header?: QueryHeader;
    /** Grows while the query runs; each change makes a new `Result`. */
    rows: Json[][];
    summary?: QuerySummary;
    error?: Error;
    running: boolean;
}

export interface Runner {
    result: Result | undefined;
    start: (query: QueryText) => void;
    stop: () => void;
}

/** Runs one query at a time. The former result stays until the first rows of the next one. */
export function useRunner(graph: string, onWritten: () => void): Runner {
    const [result, setResult] = useState<Result>();
    const control = useRef<AbortController>(null);
    const stop = useCallback(() => control.current?.abort(), []);
    useEffect(() => stop, [stop]);

    const start = (query: QueryText) => {
        stop();
        const own = new AbortController();
        control.current = own;
        const next: Result = { query, rows: [], running: true };
        let frame = 0;
        const show = () => {
            frame = 0;
            if (control.current === own) {
                setResult({ ...next });
            }
        };
        const change = () => {
            // many groups of rows can arrive between two frames
            frame ||= requestAnimationFrame(show);
        };
        setResult((before) => (before ? { ...before, running: true } : next));
        const listener = {
            header: (header: QueryHeader) => void (next.header = header),
            rows: (rows: Json[][]) => {
                next.rows.push(...rows);
                change();
            },
        };
        run(graph, query, ROWS_MAX, listener, own.signal)
            .then((summary) => {
                next.summary = summary;
                if (summary.written) {
                    onWritten();
                }
            })
            .catch((error: Error) => {
                next.error = own.signal.aborted ? new Error("The query was stopped.") : error;
            })
            .finally(() => {
                next.running = false;
                cancelAnimationFrame(frame);
                show();
            });
    };
    return { result, start, stop };
}
