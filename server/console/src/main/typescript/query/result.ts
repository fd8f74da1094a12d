/** The results of the last query or script of each tab. Rows are added while they arrive. */
import { useEffect, useSyncExternalStore } from "react";
import type { Json, QueryHeader, QuerySummary } from "hedgerow-client/api";
import { type QueryText, check } from "./run";
import { runStatement } from "./statement";

export interface Result {
    query: QueryText;
    header?: QueryHeader;
    /** Grows while the query runs; each change makes a new `Result`. */
    rows: Json[][];
    summary?: QuerySummary;
    error?: Error;
    running: boolean;
    /** Whether the statement ended by itself although the user had stopped it. */
    outranStop?: boolean;
}

interface Shown {
    results: Result[];
    index: number;
    /** The query of a run that has no rows yet, while `results` are still those of the run before. */
    pending?: QueryText;
}

const NOTHING: Shown = { results: [], index: 0 };

class Run {
    readonly stop = new AbortController();
    readonly abandon = new AbortController();

    constructor(readonly query: QueryText) {}

    /** Abandons a read whose result nobody waits for. A write continues, since only Stop reports its outcome. */
    leave(): void {
        if (this.query.readOnly) {
            this.abandon.abort();
        }
    }
}

/** By the id of a tab. A write outlasts the view, so that it is still shown when the user returns. */
const runs = new Map<string, Run>();
const byTab = new Map<string, Shown>();
const listeners = new Set<() => void>();

function change(id: string, next: (old: Shown) => Shown): void {
    byTab.set(id, next(byTab.get(id) ?? NOTHING));
    listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
}

/** Drops the result of a tab that is closed, or shows another version. */
function forget(id: string): void {
    runs.get(id)?.leave();
    runs.delete(id);
    change(id, () => NOTHING);
}

const isWriting = ({ results, pending }: Shown): boolean =>
    results.some((each) => each.running && !(pending ?? each.query).readOnly);

/** The statements of a script. None runs if one has an error, since a stray semicolon can cut a DELETE from its WHERE. */
async function statementsOf(graph: string, { cypher, at }: QueryText, signal: AbortSignal): Promise<string[]> {
    const found = cypher.includes(";") ? await check(graph, cypher, at, signal) : undefined;
    const problem = found?.problems[0];
    if (problem) {
        const line = cypher.slice(0, problem.start).split("\n").length;
        throw new Error(`Nothing has run, because of an error in line ${line}: ${problem.message}`);
    }
    return found && found.statements.length > 1 ? found.statements : [cypher];
}

/**
 * Runs one statement at a time, each in its own transaction, and stops at the first failure. The former result stays
 * until the first rows of the next one. A statement that has not run has neither a summary nor an error.
 *
 * @param tab the id of the open tab
 */
export function useRunner(graph: string, tab: string, onWritten: () => void) {
    const shown = useSyncExternalStore(subscribe, () => byTab.get(tab) ?? NOTHING);
    useEffect(() => () => byTab.forEach((each, id) => isWriting(each) || forget(id)), []);

    const start = async (query: QueryText, id: string) => {
        runs.get(id)?.leave();
        const own = new Run(query);
        runs.set(id, own);
        const waiting = (cypher: string): Result => ({ query: { ...query, cypher }, rows: [], running: false });
        let all = [waiting(query.cypher)];
        let next = all[0]!;
        let frame = 0;
        const show = () => {
            cancelAnimationFrame(frame);
            frame = 0;
            if (runs.get(id) === own) {
                change(id, () => ({ results: all.map((each) => ({ ...each })), index: all.indexOf(next) }));
            }
        };
        const listener = {
            // a repeated request begins again
            header: (header: QueryHeader) => void Object.assign(next, { header, rows: [] }),
            rows: (rows: Json[][]) => {
                next.rows.push(...rows);
                // many groups of rows can arrive between two frames
                frame ||= requestAnimationFrame(show);
            },
        };
        const first = next;
        change(id, (old) => ({
            results: [{ ...(old.results[old.index] ?? first), running: true }],
            index: 0,
            pending: query,
        }));
        const signals = { stop: own.stop.signal, abandon: own.abandon.signal };
        try {
            all = (await statementsOf(graph, query, signals.abandon)).map(waiting);
            for (next of all) {
                if (signals.stop.aborted) {
                    throw new Error("The query was stopped before this statement.");
                }
                next.running = true;
                if (all.length > 1) {
                    show();
                }
                next.summary = await runStatement(graph, next.query, listener, signals);
                next.outranStop = signals.stop.aborted;
                next.running = false;
            }
        } catch (error) {
            next.error = error as Error;
            next.running = false;
        }
        show();
        if (!query.readOnly) {
            onWritten();
        }
    };
    const { results, index } = shown;
    return {
        results,
        result: results[index],
        /** Whether the tab runs something that can write, which must not begin again meanwhile. */
        isWriting: isWriting(shown),
        choose: (chosen: number) => change(tab, (old) => ({ ...old, index: chosen })),
        start: (query: QueryText, id = tab) => void start(query, id),
        stop: () => runs.get(tab)?.stop.abort(),
        forget,
    };
}
