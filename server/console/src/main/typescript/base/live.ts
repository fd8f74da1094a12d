/** Reads again what an event of the server names. Without events, the views ask from time to time. */
import type { Query, QueryClient } from "@tanstack/react-query";
import type { Message, ServerEvent, Shown } from "./events";
import { secret } from "./secret";
import { workerScript } from "./workers";

const ASK_MS = 4000;
const ASK_RARELY_MS = 30_000;
/** A slow query delays the others that an event changes for no longer than this. */
const SLOW_READ_MS = 2000;

let worker: SharedWorker | undefined;
let live = false;
let shownGraph: string | null = null;

/** How often views ask for data that events can announce. */
export const refreshMs = (): number => (live ? ASK_RARELY_MS : ASK_MS);

/** Whether events announce every change, also those while the server did not answer. */
export const isLive = (): boolean => live;

/** The queries whose result an event changes, by the first part of their key. */
const affected: Record<string, string[]> = {
    branch: ["graph", "branches", "commits", "schema", "queries", "reviews", "review", "release"],
    branches: ["branches"],
    review: ["reviews", "review"],
    operation: ["operations", "operation", "graph", "release", "backups"],
};

/** The kinds of events whose queries are being read, and whether another such event has come since. */
const reading = new Map<string, boolean>();

/** An invalidation restarts a read, unless that is the first of its query. Its answer can be older than the event. */
async function readAgain(client: QueryClient, predicate: (query: Query) => boolean): Promise<void> {
    const first = client
        .getQueryCache()
        .findAll({ predicate, fetchStatus: "fetching" })
        .filter(({ state }) => state.data === undefined);
    await client.invalidateQueries({ predicate });
    await client.invalidateQueries({ predicate: (query) => first.includes(query) });
}

/** Thousands of branches can change at once, so events that come during a read become one more read. */
async function changed({ event, data }: ServerEvent, client: QueryClient): Promise<void> {
    const names = affected[event] ?? [];
    const kind = `${event} ${data.graph}`;
    const isReading = reading.has(kind);
    reading.set(kind, true);
    if (isReading) {
        return;
    }
    while (reading.get(kind)) {
        reading.set(kind, false);
        await Promise.race([
            readAgain(
                client,
                ({ queryKey: [name, graph] }) =>
                    name === "graphs" ||
                    (names.includes(String(name)) && (event === "operation" || graph === data.graph)),
            ),
            new Promise((resolve) => setTimeout(resolve, SLOW_READ_MS)),
        ]);
    }
    reading.delete(kind);
}

export function listen(client: QueryClient): void {
    try {
        worker = new SharedWorker(workerScript("events"), { type: "module", name: "hedgerow" });
    } catch {
        // this browser has none, so the views ask
        return;
    }
    worker.port.onmessage = ({ data }: MessageEvent<Message>) => {
        if ("live" in data) {
            // the stream also ends with its server or its graph, which the page must not show as alive
            if (live && !data.live) {
                void client.invalidateQueries({
                    predicate: ({ queryKey: [name] }) => name === "graph" || name === "operations",
                });
            }
            // a commit between the page's first read and the start of the stream has no event
            if (data.live && shownGraph) {
                void changed({ event: "branch", data: { graph: shownGraph } }, client);
            }
            live = data.live;
        } else {
            void changed(data, client);
        }
    };
    window.addEventListener("pagehide", () => send("closed"));
    // the browser can keep a page that was left, and show it again
    window.addEventListener("pageshow", () => showGraph());
}

const send = (shown: Shown): void => worker?.port.postMessage(shown);

/** Asks for the events of a graph, with the current session. */
export function showGraph(graph = shownGraph): void {
    shownGraph = graph;
    send({ graph, secret: secret() });
}
